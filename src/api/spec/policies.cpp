#include "baokeeper/api/policies.hpp"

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
    {"sys/step-down", R"("sudo", "update")"},
    {"sys/storage/raft/autopilot/configuration", R"("read", "update")"},
    {"sys/storage/raft/autopilot/state", R"("read")"},
    {"sys/storage/raft/configuration", R"("read")"},
    {"sys/storage/raft/remove-peer", R"("update")"},
    // The API server's signing keys, when they change.
    {"auth/jwt-operator/config", R"("update")"},
    // Other ServiceAccounts, in a cluster that starts from a snapshot of this one.
    {"auth/jwt-operator/role/*", R"("update")", kBinding},
    {"auth/jwt-operator-discovery/role/openbao-operator", R"("update")", kBinding},
    // What an upgrade has to know before it begins: which versions have led, and what is mounted
    // that the next one may lack. `+` is one namespace; deeper ones than three stay unread, and the
    // check says so.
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
    // Whom mounts connect to, for the check of the network policy. These answers hold no password.
    // Databases only at the usual path: a pattern would also match secrets of a KV mount.
    {"auth/+/config", R"("read")"},
    {"database/config/*", R"("read", "list")"},
};

constexpr Rule kBackup[] = {{"sys/storage/raft/snapshot", R"("read")"}};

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

std::string backup_policy() { return policy_text(kBackup); }

std::string upgrade_policy() { return policy_text(kUpgrade); }

std::string restore_policy() { return policy_text(kRestore); }

std::vector<Policy> policies_to_replace() {
  return {{"openbao-operator", operator_policy()},
          {"openbao-operator-upgrade", upgrade_policy()},
          {"openbao-operator-restore", restore_policy()}};
}

}  // namespace baokeeper::api
