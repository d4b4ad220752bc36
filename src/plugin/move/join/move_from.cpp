#include "move_from.hpp"

#include "baokeeper/base/base64.hpp"

namespace baokeeper::plugin::moving::joining {
namespace {

std::string token_secret(const Move& move) { return move.name + "-move-token"; }
std::string ca_secret(const Move& move) { return move.name + "-move-ca"; }
std::string keys_secret(const Move& move) { return move.name + "-move-keys"; }

Result<Done> verify_token(Move& move) {
  Object order = order_for_old(move);
  order["path"] = "sys/storage/raft/configuration";
  const auto answer = run_step(move, "request", order);
  RETURN_IF_ERROR(answer);
  // When no server answers, a new token may be what the operator needs to mend that.
  if (kube::number_at(*answer, {"status"}) == 403) {
    return stopped(
        "The servers refuse this token. Run the command again with the token of an "
        "administrator.");
  }
  return Done{};
}

Result<Done> verify_keys(Move& move) {
  Object order = order_for_old(move);
  order["keys"] = keys_json(move);
  const auto answer = run_step(move, "verify-keys", order);
  RETURN_IF_ERROR(answer);
  return Done{};
}

/// `verify` is asked before other data replaces what is there.
Result<Done> put_secret(Move& move,
                        const std::string& name,
                        const Object& data,
                        Result<Done> (*verify)(Move&)) {
  const auto found = read_object(move, move.namespace_, "secret", name);
  RETURN_IF_ERROR(found);
  if (kube::same(kube::object_at(*found, {"data"}), data)) {
    return Done{};
  }
  if (verify != nullptr) {
    const auto verified = verify(move);
    RETURN_IF_ERROR(verified);
  }
  return apply_object(move,
                      {{"apiVersion", "v1"},
                       {"kind", "Secret"},
                       {"metadata", Object{{"name", name}, {"namespace", move.namespace_}}},
                       {"data", data}});
}

}  // namespace

Object joining_manifest(const Move& move) {
  Object from;
  from["addresses"] = json::array(move.old.addresses.begin(), move.old.addresses.end());
  kube::make_at(from, {"tokenSecretRef"})["name"] = token_secret(move);
  if (!move.ca.empty()) {
    kube::make_at(from, {"caSecretRef"})["name"] = ca_secret(move);
  }
  if (!move.old.server_name.empty()) {
    from["tlsServerName"] = move.old.server_name;
  }
  if (move.old.shamir) {
    kube::make_at(from, {"unsealKeysSecretRef"})["name"] = keys_secret(move);
  }
  Object manifest = move.manifest;
  kube::make_at(manifest, {"metadata"})["namespace"] = move.namespace_;
  kube::make_at(manifest, {"spec"})["moveFrom"] = std::move(from);
  return manifest;
}

Result<Done> provide_move_secrets(Move& move, bool needs_keys) {
  if (!move.ca.empty()) {
    const auto put =
        put_secret(move, ca_secret(move), Object{{"ca.crt", base64_encode(move.ca)}}, nullptr);
    RETURN_IF_ERROR(put);
  }
  if (!move.token.empty()) {
    const auto put = put_secret(move,
                                token_secret(move),
                                Object{{"token", base64_encode(move.token.reveal())}},
                                verify_token);
    RETURN_IF_ERROR(put);
  }
  if (move.keys.empty() || !needs_keys) {
    return Done{};
  }
  Object keys;
  for (const auto& key : move.keys) {
    keys["key-" + std::to_string(keys.size() + 1)] = base64_encode(key.reveal());
  }
  return put_secret(move, keys_secret(move), keys, verify_keys);
}

Result<Done> remove_move_secrets(Move& move) {
  return remove_objects(
      move,
      move.namespace_,
      {"secret/" + token_secret(move), "secret/" + keys_secret(move), "secret/" + ca_secret(move)});
}

}  // namespace baokeeper::plugin::moving::joining
