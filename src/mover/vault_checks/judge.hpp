// Whether a Vault can move to the cluster of a manifest, and what has to be mended first. Pure.
#pragma once

#include "../step.hpp"
#include "facts.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/text.hpp"

#include <span>

namespace baokeeper::mover::vault_checks {

using Grade = Finding::Grade;

/// What the person asks for.
struct Wish {
  api::Cluster cluster;
  std::vector<std::string> skip{};
  bool file_storage = false;  // it is migrated to Raft first
  bool freezes = false;       // quotas hold its clients off, because the move cannot stop it

  bool skips(std::string_view name) const;
};

struct Verdict {
  std::vector<Finding> findings{};
  std::string version{};
  std::string cluster_id{};
  std::string seal_type{};
  std::int64_t threshold = 0;
  std::vector<std::string> leave_out{};  // beginnings of keys in the snapshot
  std::vector<std::string> left_out_mounts{};
  std::vector<std::string> audit_files{};  // for spec.formerAuditFiles

  bool leaves_out(std::string_view mount) const;
  /// Adds `passed` unless the check has a finding already.
  void pass(std::string check, std::string passed);
};

Verdict judge(const VaultFacts& facts, const Wish& wish);
json::object to_json(const Verdict& verdict);

// Its parts, in their order. Each adds to the verdict.
void judge_servers(const VaultFacts& facts, const Wish& wish, Verdict& verdict);
void judge_peers(const VaultFacts& facts, Verdict& verdict);
void judge_plugins(const VaultFacts& facts, const Wish& wish, Verdict& verdict);
void judge_token(const VaultFacts& facts, Verdict& verdict);
void judge_static_roles(const VaultFacts& facts, Verdict& verdict);
void judge_policies(const VaultFacts& facts, const Wish& wish, Verdict& verdict);
void judge_audit(const VaultFacts& facts, const Wish& wish, Verdict& verdict);
void judge_network(const VaultFacts& facts, const Wish& wish, Verdict& verdict);
void judge_settings(const VaultFacts& facts, Verdict& verdict);

/// All that the token needs in a Vault with these mounts, until the move is over.
std::vector<inventory::Right> rights_to_move(const std::vector<inventory::Mount>& mounts,
                                             const Wish& wish);
/// The path whose capabilities stand for a right.
std::string probe_path(const inventory::Right& right);

/// Whether OpenBao of `version` has the plugin. `kind`: "secret", "auth" or "database".
bool is_built_in(std::string_view kind, std::string_view name, std::string_view version);
/// Whether the new servers have the program of the mount and of each of its connections.
bool has_plugins(const MountFacts& mount, const Wish& wish);
/// The usual time between two runs of a cron schedule, as a duration.
std::string period_of(std::string_view schedule);

/// Blocks: it is not known whether `what` is so.
Finding unknown(std::string check, std::string_view what, std::string_view why);
/// One line that writes `text` as a policy.
std::string policy_command(std::string_view name, std::string_view text);

}  // namespace baokeeper::mover::vault_checks
