// Getting in at the old servers: their CA, a token, and their unseal keys.
#include "move.hpp"

#include "baokeeper/base/sentences.hpp"

#include <fstream>
#include <iterator>

namespace baokeeper::plugin::moving {
namespace {

Result<Object> ask_server(Move& move,
                          const std::string& address,
                          const std::string& path,
                          const Object& body = {}) {
  Object order = order_for_old(move);
  order["addresses"] = json::array{address};
  order["method"] = body.empty() ? "GET" : "PUT";
  order["path"] = path;
  order["body"] = body;
  return run_step(move, "request", order);
}

/// Without one the system's roots count, as for a public certificate.
Result<Done> find_ca(Move& move) {
  if (move.request.has("ca-file")) {
    std::ifstream file(move.request.flag("ca-file"));
    move.ca.assign(std::istreambuf_iterator<char>(file), {});
    if (!chart::has_text(move.ca, "BEGIN CERTIFICATE") || chart::has_text(move.ca, "PRIVATE KEY")) {
      return make_error(ErrorKind::Misconfigured,
                        "--ca-file must name a file with certificates in PEM, and no key.");
    }
  } else if (move.ca.empty() && !move.old.ca.secret.empty()) {
    const auto value = secret_value(move, move.old.ca);
    RETURN_IF_ERROR(value);
    move.ca = certificates_in(value->reveal());
  }
  return Done{};
}

/// The seal as the servers tell it counts, whatever the values say.
Result<Done> learn_seal(Move& move) {
  std::string errors;
  for (const std::string& address : move.old.addresses) {
    const auto answer = ask_server(move, address, "sys/seal-status");
    RETURN_IF_ERROR(answer);
    const Object& status = kube::object_at(*answer, {"body"});
    if (kube::flag_at(status, {"initialized"})) {
      move.old.shamir = kube::text_at(status, {"type"}) == "shamir";
      move.progress["threshold"] = kube::number_at(status, {"t"});
      return Done{};
    }
    errors += " " + address + ": " +
              (status.contains("initialized")
                   ? "it is not initialized."
                   : as_sentence(printable(kube::text_at(*answer, {"error"}))));
  }
  const bool of_tls = chart::has_text(errors, "TLS") || chart::has_text(errors, "certificate");
  return stopped("No old server answers pod " + move.mover_pod + "." + errors +
                 (of_tls ? " Name the CA of their certificates with --ca-file, and a name that "
                           "those have with --server-name."
                         : " Start them, and let their network policies admit pods with the label "
                           "app.kubernetes.io/name=baokeeper-mover."));
}

/// "" where the servers take no keys.
Result<std::string> digest_of_keys(Move& move) {
  if (move.keys.empty()) {
    return std::string();
  }
  const auto answer = run_step(move, "digest-keys", {{"keys", keys_json(move)}});
  RETURN_IF_ERROR(answer);
  return std::string(kube::text_at(*answer, {"digest"}));
}

Result<Done> check_same_keys(Move& move) {
  if (!move.progress.contains("files") && !kube::flag_at(move.progress, {"vault", "frozen"})) {
    return Done{};
  }
  const auto digest = digest_of_keys(move);
  RETURN_IF_ERROR(digest);
  if (*digest == kube::text_at(move.progress, {"keysDigest"})) {
    return Done{};
  }
  return stopped(
      "These keys do not unseal the old servers, so nothing was changed. Give the unseal keys from "
      "before the move, not recovery keys that were rotated since.");
}

Result<Done> ask_for_token(Move& move) {
  const char* first = move.old.vault ? "VAULT_TOKEN" : "BAO_TOKEN";
  for (const char* name : {first, "BAO_TOKEN", "VAULT_TOKEN"}) {
    if (const std::string token = move.world.variable(name); !token.empty()) {
      move.token = Sensitive<std::string>(token);
      say(move, "The token is that of " + std::string(name) + ".");
      return Done{};
    }
  }
  auto typed = ask_hidden(move, "Token of an administrator of the old servers");
  RETURN_IF_ERROR(typed);
  move.token = std::move(*typed);
  return Done{};
}

}  // namespace

std::string certificates_in(std::string_view pem) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  constexpr std::string_view kEnd = "-----END CERTIFICATE-----";
  std::string found;
  for (auto from = pem.find(kBegin); from != std::string_view::npos;
       from = pem.find(kBegin, from + 1)) {
    if (const auto to = pem.find(kEnd, from); to != std::string_view::npos) {
      found += std::string(pem.substr(from, to - from + kEnd.size())) + "\n";
    }
  }
  return found;
}

Result<Done> sign_in(Move& move) {
  const auto ca = find_ca(move);
  RETURN_IF_ERROR(ca);
  // A move that has begun may have stopped the servers.
  const auto seal = move.begun ? Done{} : learn_seal(move);
  RETURN_IF_ERROR(seal);
  const auto token = ask_for_token(move);
  RETURN_IF_ERROR(token);
  const auto threshold = move.old.shamir ? kube::number_at(move.progress, {"threshold"}) : 0;
  for (std::int64_t number = 1; number <= threshold; ++number) {
    auto key = ask_hidden(
        move, "Unseal key " + std::to_string(number) + " of " + std::to_string(threshold));
    if (!key && number == 1 && move.request.has("check")) {
      break;  // whoever only checks need not have the keys
    }
    RETURN_IF_ERROR(key);
    move.keys.push_back(std::move(*key));
  }
  return check_same_keys(move);
}

Result<Done> remember_keys(Move& move) {
  const auto digest = digest_of_keys(move);
  RETURN_IF_ERROR(digest);
  move.progress["keysDigest"] = *digest;
  return Done{};
}

json::array keys_json(const Move& move) {
  json::array keys;
  for (const auto& key : move.keys) {
    keys.emplace_back(key.reveal());
  }
  return keys;
}

Result<Done> unseal(Move& move, const std::string& address) {
  Object order = order_for_old(move);
  order["addresses"] = json::array{address};
  order["keys"] = keys_json(move);
  return await(move, [&]() -> Result<std::string> {
    const auto answer = run_step(move, "unseal", order);
    RETURN_IF_ERROR(answer);
    return std::string(kube::text_at(*answer, {"waiting"}));
  });
}

}  // namespace baokeeper::plugin::moving
