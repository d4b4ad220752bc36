// OpenBao policies of the operator and its executors: what each may do, and nothing more. Measured
// against the real server.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

std::string operator_policy();
/// Beside the operator's policy, for one that logs in at `mount`: it may pass signing keys on
/// there, and rebind its roles.
std::string site_policy(std::string_view mount);
std::string backup_policy();
std::string upgrade_policy();
std::string restore_policy();

struct Policy {
  std::string_view name;  // in OpenBao
  std::string text;
};
/// Those that other operators of this API wrote with fewer rights.
std::vector<Policy> policies_to_replace();
/// Those that differ from an earlier release's.
std::vector<Policy> policies_to_renew();
/// Whether that is the text of one of them as that release wrote it, so that nobody has edited it.
bool is_policy_of_earlier_release(std::string_view text);
/// Whether a policy has the rules with which a backup Job reads the recovery login.
bool reads_recovery_login(std::string_view policy);

}  // namespace baokeeper::api
