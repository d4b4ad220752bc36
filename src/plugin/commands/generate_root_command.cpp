// kubectl baokeeper generate-root: a root token from the recovery key, when nobody can log in.
// Since OpenBao 2.6 `bao operator generate-root` needs a login itself, so this talks to the older
// endpoints, which a listener with allowGenerateRoot serves. Keys go through kubectl's standard
// input, and only the token goes to standard output.
#include "../openbao/session.hpp"
#include "../run.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/root_token.hpp"
#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"

#include <istream>
#include <optional>
#include <ostream>

namespace baokeeper::plugin {
namespace {

constexpr const char* kRootAttempt = "sys/generate-root/attempt";

/// One on the loopback address is best: the others may demand a proxy's headers.
std::optional<api::ExtraListener> listener_for_root(const api::Cluster& cluster) {
  std::optional<api::ExtraListener> found;
  for (const api::ExtraListener& listener : api::extra_listeners(cluster)) {
    if (listener.allows_generate_root && (!found || listener.loopback)) {
      found = listener;
    }
  }
  return found;
}

/// "" where the Secret is missing, has no key, or may not be read.
std::string stored_recovery_key(World& world, const api::Cluster& cluster) {
  const auto answer =
      world.kubectl.run({"get", "secret", api::root_token_name(cluster), "--output=json"});
  const auto secret = kube::parse_or_null(answer.out);
  if (!answer.ok() || !secret.is_object()) {
    return {};
  }
  const auto key = base64_decode(kube::text_at(secret.get_object(), {"data", "recovery-key"}));
  return key ? std::string(trimmed_view(*key)) : std::string();
}

/// A terminal does not show it. "" at the end of the input.
std::string ask_for_share(World& world, std::int64_t number, std::int64_t required) {
  return read_hidden(world,
                     "Share " + std::to_string(number) + " of " + std::to_string(required) +
                         " of the recovery key");
}

/// These endpoints answer without "data", and bao puts their answer there for some formats.
const kube::Object& fields_of_attempt(const BaoReply& reply) {
  return reply.data().empty() ? reply.body : reply.data();
}

/// `stored`: the first share, or "" to ask for all. The error is a sentence.
Result<Sensitive<std::string>> give_shares(World& world,
                                           BaoSession& session,
                                           const kube::Object& attempt,
                                           const std::string& stored) {
  const std::int64_t required = kube::number_at(attempt, {"required"});
  for (std::int64_t number = 1; number <= required; ++number) {
    const bool is_stored = required == 1 && !stored.empty();
    kube::Object body;
    body["key"] = is_stored ? stored : ask_for_share(world, number, required);
    body["nonce"] = kube::text_at(attempt, {"nonce"});
    if (kube::text_at(body, {"key"}).empty()) {
      return make_error(ErrorKind::Invalid,
                        "A share of the recovery key is missing. Type each when you are asked, or "
                        "give them on standard input, one a line.");
    }
    const BaoReply reply = session.post("sys/generate-root/update", body);
    if (!reply.ok()) {
      return make_error(
          ErrorKind::Invalid,
          "OpenBao did not accept the recovery key: " + as_sentence(reply.error) +
              (is_stored ? " The Secret may be from other data. Add --shares to type the key."
                         : ""));
    }
    const auto encoded = kube::text_at(fields_of_attempt(reply), {"encoded_token"});
    if (auto token = decode_root_token(std::string(encoded), kube::text_at(attempt, {"otp"}))) {
      return token;
    }
  }
  return make_error(ErrorKind::Invalid,
                    "OpenBao gave no token that can be decoded. A cluster with spec.selfInit has a "
                    "recovery key only with spec.recoveryKeys.");
}

}  // namespace

int run_generate_root(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string status = command_for("status", name, repeated_flags(request));
  const auto object = read_cluster(world, request, name);
  if (!object) {
    return kNotDone;
  }
  const auto cluster = api::parse_cluster(*object);
  const auto listener = cluster ? listener_for_root(*cluster) : std::nullopt;
  if (!listener) {
    return fail(
        world,
        "No listener of " + name +
            " takes the recovery key. Add {name: recovery, port: 8210, loopback: true, "
            "tls: {disabled: true}, allowGenerateRoot: true} to "
            "spec.configuration.extraListeners, and wait until the servers have restarted.");
  }
  const std::string leader = leader_of(world, *object);
  if (leader.empty()) {
    return fail(world, why_no_leader(*object, repeated_flags(request)));
  }
  // Certificates that people bring need not name the loopback address.
  const bool external = cluster->tls_mode() == api::TlsMode::External;
  BaoSession session(world.kubectl,
                     {leader},
                     has_our_tools(world, {leader}),
                     loopback_variables(listener->tls && cluster->tls_enabled(),
                                        external ? api::tls_server_name(*cluster) : "",
                                        listener->port));
  const BaoReply earlier = session.read(kRootAttempt);
  if (!earlier.ok()) {
    return fail(world,
                earlier.right.empty()
                    ? "Listener " + listener->name + " of " + leader +
                          " cannot be used: " + as_sentence(earlier.error) +
                          " If it is new, wait until the servers have restarted: " + status
                    : "You may not " + earlier.right + " in this namespace.");
  }
  // Only whoever began an attempt has its password, so one that was interrupted is of no use.
  if (kube::flag_at(fields_of_attempt(earlier), {"started"})) {
    world.err << "An earlier attempt was not finished. It is cancelled.\n";
    session.remove(kRootAttempt);
  }
  const BaoReply begun = session.post(kRootAttempt, {});
  if (!begun.ok()) {
    return fail(world, "OpenBao did not begin: " + as_sentence(begun.error));
  }
  const std::string stored = request.has("shares") ? "" : stored_recovery_key(world, *cluster);
  const auto token = give_shares(world, session, fields_of_attempt(begun), stored);
  if (!token) {
    session.remove(kRootAttempt);
    return fail(world, token.error().message);
  }
  world.out << token->reveal() << "\n" << std::flush;
  world.err << "This root token never expires. Revoke it when you are done, and remove listener "
            << listener->name << ".\n";
  return kDone;
}

}  // namespace baokeeper::plugin
