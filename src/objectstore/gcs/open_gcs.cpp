#include "gcs/gcs_store.hpp"
#include "origin_of.hpp"

#include "baokeeper/objectstore/problem.hpp"

namespace baokeeper::objectstore {
namespace {

/// The source of tokens for each kind of credentials.
struct Tokens {
  boost::asio::io_context& context;
  async::Clock& clock;
  const Target& target;

  using Made = Result<std::unique_ptr<TokenFetcher>>;

  Made operator()(const Anonymous&) const { return std::unique_ptr<TokenFetcher>(); }
  Made operator()(const GoogleCredentialsFile& file) const {
    return google_file_tokens(context, clock, target, file);
  }
  Made operator()(const GoogleMetadata& metadata) const {
    return google_metadata_tokens(context, clock, target, metadata);
  }
  template <class T>
  Made operator()(const T&) const {
    return make_problem(Problem::CredentialsMissing,
                        "the credentials of the object store are not those of Google");
  }
};

}  // namespace

Result<GcsStore::Way> gcs_way(const Target& target) {
  const std::string url =
      target.endpoint.empty() ? "https://storage.googleapis.com" : target.endpoint;
  const Result<Endpoint> endpoint = parse_endpoint(url, target.rules);
  RETURN_IF_ERROR(endpoint);
  std::string base = endpoint->path;
  constexpr std::string_view kApi = "/storage/v1";
  if (base.ends_with(kApi)) {
    base.resize(base.size() - kApi.size());
  }
  Result<net::Origin> origin = origin_of(target, *endpoint);
  RETURN_IF_ERROR(origin);
  const std::string bucket = "/storage/v1/b/" + percent_encoded(target.bucket) + "/o";
  GcsStore::Way way{std::move(*origin), {}, base + bucket, base + "/upload" + bucket};
  way.place = Place{way.origin.host_header(), target.bucket};
  return way;
}

Result<std::unique_ptr<Store>> open_gcs(boost::asio::io_context& context,
                                        async::Clock& clock,
                                        Target target) {
  Result<GcsStore::Way> way = gcs_way(target);
  RETURN_IF_ERROR(way);
  Tokens::Made tokens = std::visit(Tokens{context, clock, target}, target.credentials);
  RETURN_IF_ERROR(tokens);
  return std::unique_ptr<Store>(std::make_unique<GcsStore>(
      context, clock, std::move(target), std::move(*way), std::move(*tokens)));
}

}  // namespace baokeeper::objectstore
