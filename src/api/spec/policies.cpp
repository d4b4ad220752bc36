#include "baokeeper/api/policies.hpp"

#include "baokeeper/base/hash.hpp"

#include <span>

namespace baokeeper::api {
namespace {

struct Rule {
  std::string_view path;
  std::string_view capabilities;  // as they stand between the brackets
  std::string_view parameters{};  // the only ones that a request may have; "" = any
};

std::string policy_text(std::span<const Rule> rules) {
  std::string text;
  for (const auto& rule : rules) {
    text += text.empty() ? "" : "\n";
    text += "path \"" + std::string(rule.path) + "\" { capabilities = [" +
            std::string(rule.capabilities) + "]";
    if (!rule.parameters.empty()) {
      text += " allowed_parameters = { " + std::string(rule.parameters) + " }";
    }
    text += " }";
  }
  return text;
}

/// Whose tokens a role takes, and not what it grants. Who may set the signing keys decides that
/// already.
constexpr std::string_view kBinding =
    R"("role_type" = ["jwt"], "user_claim" = ["sub"], )"
    R"("bound_audiences" = [], "bound_subject" = [], "bound_claims" = [])";

constexpr Rule kOperator[] = {
    {"sys/health", R"("read")"},
    // Leases and unused space, for the warnings and after a server was killed for memory.
    {"sys/metrics", R"("read")"},
    {"sys/step-down", R"("sudo", "update")"},
    {"sys/storage/raft/autopilot/configuration", R"("read", "update")"},
    {"sys/storage/raft/autopilot/state", R"("read")"},
    {"sys/storage/raft/configuration", R"("read")"},
    {"sys/storage/raft/remove-peer", R"("update")"},
    // For a switch-over between a primary and its standby.
    {"sys/storage/raft/promote", R"("update")"},
    {"sys/storage/raft/demote", R"("update")"},
    // The API server's signing keys, when they change; and to see whether somebody added others.
    {"auth/jwt-operator/config", R"("read", "update")"},
    // The cluster's own audience, and other ServiceAccounts in a cluster that starts from a
    // snapshot of this one.
    {"auth/jwt-operator/role/*", R"("read", "update")", kBinding},
    {"auth/jwt-operator-discovery/role/openbao-operator", R"("read", "update")", kBinding},
    // To see whether backup Jobs may read the recovery login.
    {"sys/policies/acl/openbao-operator-backup", R"("read")"},
    // What an upgrade has to know before it begins: which versions have led, and what is mounted
    // that the next one may lack. `+` is one namespace; deeper ones than three stay unread, and the
    // check says so. `+` also matches the name of a mount or a folder (docs/security.md).
    {"sys/version-history", R"("list")"},
    {"sys/plugins/catalog", R"("read")"},
    {"sys/namespaces", R"("scan")"},
    {"sys/mounts", R"("read")"},
    {"+/sys/mounts", R"("read")"},
    {"+/+/sys/mounts", R"("read")"},
    {"+/+/+/sys/mounts", R"("read")"},
    {"sys/auth", R"("read")"},
    {"+/sys/auth", R"("read")"},
    {"+/+/sys/auth", R"("read")"},
    {"+/+/+/sys/auth", R"("read")"},
    // Whom auth mounts connect to, for the check of the network policy. Not the connections of a
    // database mount: OpenBao shows their client keys, and passwords that are no part of a URL.
    {"auth/+/config", R"("read")"},
    // Whether a PKI mount rebuilds its CRL, for the warning. Its issuers and CRLs are public.
    {"+/config/crl", R"("read")"},
    {"+/+/config/crl", R"("read")"},
    {"+/+/+/config/crl", R"("read")"},
    {"+/+/+/+/config/crl", R"("read")"},
};

constexpr Rule kBackup[] = {
    {"sys/storage/raft/snapshot", R"("read")"},
    // The recovery login's salt, for the manifest. A pattern can only end with `*`.
    {"auth/jwt-operator/config", R"("read")"},
    {"auth/jwt-site-*", R"("read")"},
};

constexpr Rule kUpgrade[] = {
    {"sys/health", R"("read")"},
    {"sys/step-down", R"("sudo", "update")"},
    {"sys/storage/raft/snapshot", R"("read")"},
    {"sys/storage/raft/autopilot/state", R"("read")"},
    // For blue-green upgrades, whatever strategy spec asks for when this is written: it may be
    // switched later. A join needs no right: it is asked of a server that is not in yet.
    {"sys/storage/raft/configuration", R"("read")"},
    {"sys/storage/raft/remove-peer", R"("update")"},
    {"sys/storage/raft/promote", R"("update")"},
    {"sys/storage/raft/demote", R"("update")"},
};

constexpr Rule kRestore[] = {{"sys/storage/raft/snapshot-force", R"("update")"},
                             {"sys/storage/raft/snapshot", R"("update")"}};

}  // namespace

std::string operator_policy() { return policy_text(kOperator); }

std::string site_policy(std::string_view mount) {
  const std::string path = "auth/" + std::string(mount) + "/config";
  const std::string roles = "auth/" + std::string(mount) + "/role/*";
  const Rule rules[] = {{path, R"("read", "update")"}, {roles, R"("read", "update")", kBinding}};
  return policy_text(rules);
}

std::string backup_policy() { return policy_text(kBackup); }

std::string upgrade_policy() { return policy_text(kUpgrade); }

std::string restore_policy() { return policy_text(kRestore); }

std::vector<Policy> policies_to_replace() {
  return {{"openbao-operator", operator_policy()},
          {"openbao-operator-upgrade", upgrade_policy()},
          {"openbao-operator-restore", restore_policy()}};
}

std::vector<Policy> policies_to_renew() {
  return {{"openbao-operator-backup", backup_policy()}, {"openbao-operator", operator_policy()}};
}

bool is_policy_of_earlier_release(std::string_view text) {
  const std::string hash = sha256_hex(text);
  return hash == "0e37f9371328244f70ac999d88685257495b754af620ed837661f91bb17b3885" ||  // operator
         hash == "2aaca8f89199ffd92e5b621b682887f92835679ef744371eaab75ef33ca13328" ||  // the next
         hash == "bf00f28128327440706c81402b5abdf44a9ae69964b18cbf28f6a6116b873af6";    // backup
}

bool reads_recovery_login(std::string_view policy) {
  return policy.find(policy_text(std::span(kBackup).subspan(1))) != std::string_view::npos;
}

}  // namespace baokeeper::api
