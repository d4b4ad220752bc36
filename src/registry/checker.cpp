// Resolves the tag, looks for signatures in both places where cosign puts them, and says what it
// found.
#include "baokeeper/registry/checker.hpp"

#include "session.hpp"
#include "signature.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/json.hpp"

#include <boost/json.hpp>
#include <fmt/format.h>

#include <algorithm>
#include <set>
#include <utility>

namespace baokeeper::registry {
namespace {

namespace json = boost::json;

constexpr std::chrono::seconds kTime{30};    // for one image, with every login
constexpr std::size_t kMostSignatures = 50;  // of an image: whoever may push may add them
constexpr std::size_t kLargestAnswer = 4 << 20;
constexpr int kNotAcceptable = 406;  // how Artifactory says that it has no referrers API

constexpr std::string_view kImages =
    "application/vnd.oci.image.index.v1+json, "
    "application/vnd.docker.distribution.manifest.list.v2+json, "
    "application/vnd.oci.image.manifest.v1+json, "
    "application/vnd.docker.distribution.manifest.v2+json";
constexpr std::string_view kPayload = "application/vnd.dev.cosign.simplesigning.v1+json";
constexpr std::string_view kSignature = "dev.cosignproject.cosign/signature";
constexpr std::string_view kBundle = "application/vnd.dev.sigstore.bundle";

net::HttpClientLimits limits() {
  net::HttpClientLimits limits;
  limits.connections = 8;
  limits.connections_per_group = 4;
  limits.body = kLargestAnswer;
  return limits;
}

std::string text_in(const json::object& object, std::string_view name) {
  return std::string(json_members::text_at(object, {name}));
}

/// The objects of an array in a JSON text, at most as many as are looked at.
std::vector<json::object> entries_in(const std::string& text, std::string_view name) {
  boost::system::error_code error;
  const json::value parsed = json::parse(text, error);
  const auto* object = error ? nullptr : parsed.if_object();
  const auto* member = object == nullptr ? nullptr : object->if_contains(name);
  std::vector<json::object> found;
  if (member != nullptr && member->is_array()) {
    for (const auto& entry : member->get_array()) {
      if (entry.is_object() && found.size() < kMostSignatures) {
        found.push_back(entry.get_object());
      }
    }
  }
  return found;
}

/// Nothing where the registry has no such thing.
Result<std::string> or_nothing(Result<std::string> answer) {
  return answer.is(ErrorKind::NotFound) ? Result<std::string>(std::string()) : std::move(answer);
}

/// What was found: how many signatures there are, and whether one is the key's.
struct Signatures {
  std::size_t seen = 0;
  bool fits = false;
};

/// One image in its registry, with one login.
class Look {
 public:
  Look(Session& session, const ImageName& image, const pki::PublicKey& key)
      : session_(session), image_(image), key_(key) {}

  async::Task<Result<std::string>> digest() {
    if (!image_.digest.empty()) {
      std::string named = image_.digest;
      co_return named;
    }
    std::string path = "manifests/" + image_.tag;
    const auto manifest = co_await session_.read(std::move(path), std::string(kImages));
    CO_RETURN_IF_ERROR(manifest);
    co_return "sha256:" + sha256_hex(*manifest);
  }

  async::Task<Result<Signatures>> signatures(std::string digest) {
    Signatures found;
    std::string tag = digest;
    std::replace(tag.begin(), tag.end(), ':', '-');
    const auto beside = co_await look_beside(tag, digest, found);
    if (!beside || found.fits) {
      co_return beside ? Result<Signatures>(found) : beside.error();
    }
    const auto referring = co_await look_at_referrers(tag, digest, found);
    co_return referring ? Result<Signatures>(found) : referring.error();
  }

 private:
  /// Tag sha256-DIGEST.sig: a layer for each signature.
  async::Task<Result<Done>> look_beside(std::string tag, std::string digest, Signatures& found) {
    std::string path = "manifests/" + tag + ".sig";
    const auto manifest = or_nothing(co_await session_.read(std::move(path), std::string(kImages)));
    CO_RETURN_IF_ERROR(manifest);
    for (const auto& layer : entries_in(*manifest, "layers")) {
      const auto* notes = layer.if_contains("annotations");
      if (text_in(layer, "mediaType") != kPayload || notes == nullptr || !notes->is_object()) {
        continue;
      }
      const auto payload = co_await session_.blob(text_in(layer, "digest"));
      CO_RETURN_IF_ERROR(payload);
      ++found.seen;
      found.fits =
          payload_vouches(key_, *payload, text_in(notes->get_object(), kSignature), digest);
      if (found.fits) {
        break;
      }
    }
    co_return Done{};
  }

  /// What refers to the image. Where a registry lacks that part of the API, cosign keeps a list
  /// under a tag. Registries say that in many ways, some with 200, and may get the API later: so
  /// the tag is read whenever the API gave no signature that fits.
  async::Task<Result<Done>> look_at_referrers(std::string tag,
                                              std::string digest,
                                              Signatures& found) {
    std::set<std::string> read;
    std::string path = "referrers/" + digest;
    const auto listed = co_await look_at_list(std::move(path), digest, read, found);
    if (found.fits || (!listed && listed.error().http_status != kNotAcceptable)) {
      co_return listed;
    }
    path = "manifests/" + tag;
    co_return co_await look_at_list(std::move(path), digest, read, found);
  }

  /// `read`: the manifests that an earlier list named.
  async::Task<Result<Done>> look_at_list(std::string path,
                                         std::string digest,
                                         std::set<std::string>& read,
                                         Signatures& found) {
    const auto list = or_nothing(co_await session_.read(path, std::string(kImages)));
    CO_RETURN_IF_ERROR(list);
    for (const auto& entry : entries_in(*list, "manifests")) {
      path = "manifests/" + text_in(entry, "digest");
      if (!read.insert(path).second) {
        continue;
      }
      const auto manifest =
          or_nothing(co_await session_.read(std::move(path), std::string(kImages)));
      CO_RETURN_IF_ERROR(manifest);
      const auto looked = co_await look_at_bundles(*manifest, digest, found);
      if (!looked || found.fits) {
        co_return looked;
      }
    }
    co_return Done{};
  }

  async::Task<Result<Done>> look_at_bundles(std::string manifest,
                                            std::string digest,
                                            Signatures& found) {
    for (const auto& layer : entries_in(manifest, "layers")) {
      if (!text_in(layer, "mediaType").starts_with(kBundle)) {
        continue;
      }
      const auto bundle = co_await session_.blob(text_in(layer, "digest"));
      CO_RETURN_IF_ERROR(bundle);
      ++found.seen;
      found.fits = found.fits || bundle_vouches(key_, *bundle, digest);
    }
    co_return Done{};
  }

  Session& session_;
  const ImageName& image_;
  const pki::PublicKey& key_;
};

Error about(const std::string& image, Error error) {
  error.message = fmt::format("image {}: {}", image, error.message);
  return error;
}

class RegistryChecker : public Checker {
 public:
  RegistryChecker(boost::asio::io_context& context, async::Clock& clock, CheckerOptions options)
      : clock_(clock), http_(context, clock, limits()), options_(std::move(options)) {}

  async::Task<Result<std::string>> check(Question question) override {
    const auto image = parse_image(question.image);
    if (!image) {
      co_return make_error(ErrorKind::Misconfigured,
                           fmt::format("\"{}\" {}", question.image, image.error().message));
    }
    const auto key = pki::load_public_key(question.public_key);
    if (!key) {
      co_return make_error(ErrorKind::Misconfigured, "publicKey " + key.error().message);
    }
    std::vector<Login> logins;
    for (const auto& file : question.login_files) {
      for (auto& login : logins_for(*image, file)) {
        logins.push_back(std::move(login));
      }
    }
    logins.emplace_back();  // what everybody may read needs none
    const async::TimePoint deadline = clock_.now() + kTime;
    Result<std::string> answer;
    for (const auto& login : logins) {
      Session session(http_, options_, question.ca_pem, *image, login, deadline);
      auto next = co_await ask(session, *image, *key);
      const bool refused = next.is(ErrorKind::Unauthorized) || next.is(ErrorKind::NotFound);
      if (!refused || &login == &logins.front()) {
        answer = std::move(next);  // of several refusals, that of the fitting login is told
      }
      if (!refused) {
        break;
      }
    }
    if (!answer) {
      co_return about(question.image, answer.error());
    }
    co_return answer;
  }

 private:
  static async::Task<Result<std::string>> ask(Session& session,
                                              const ImageName& image,
                                              const pki::PublicKey& key) {
    Look look(session, image, key);
    auto digest = co_await look.digest();
    if (!digest) {
      co_return digest;
    }
    const auto found = co_await look.signatures(*digest);
    CO_RETURN_IF_ERROR(found);
    if (found->fits) {
      co_return digest;
    }
    co_return make_error(
        ErrorKind::Forbidden,
        found->seen == 0
            ? fmt::format("{} has no cosign signature", *digest)
            : fmt::format("none of the {} signatures of {} was made with the key that belongs to "
                          "publicKey",
                          found->seen,
                          *digest),
        kNotSigned);
  }

  async::Clock& clock_;
  net::HttpClient http_;
  CheckerOptions options_;
};

}  // namespace

std::unique_ptr<Checker> make_checker(boost::asio::io_context& context,
                                      async::Clock& clock,
                                      CheckerOptions options) {
  return std::make_unique<RegistryChecker>(context, clock, std::move(options));
}

}  // namespace baokeeper::registry
