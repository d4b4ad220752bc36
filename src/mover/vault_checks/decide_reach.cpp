// What the new servers have to reach: the files and sockets of audit devices, and whatever mounts
// connect to. A server that can open no audit device seals itself after the restore.
#include "judge.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/resources/reachability.hpp"
#include "baokeeper/servers/mount_needs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::mover::vault_checks {
namespace {

constexpr const char* kAuditCheck = "AuditDevicesMatch";

/// The manifest's own rule decides, so that the move never writes one that is refused.
bool can_be_provided(std::string_view file, api::Cluster cluster) {
  put_at(cluster.spec, schema::kSpec.formerAuditFiles) = json::array(1, json::value(file));
  return std::ranges::none_of(api::broken_rules(cluster), [](const auto& problem) {
    return problem.path.starts_with("spec.formerAuditFiles");
  });
}

struct AuditDevices {
  bool has_file = false;  // that works, also in a copy without a network
  bool has_socket = false;
  std::vector<std::string> useless{};  // paths
  std::vector<std::string> reasons{};
};

/// Gives why the new servers cannot use the device, or "".
std::string judge_file(const std::string& path,
                       const json::object& options,
                       const Wish& wish,
                       AuditDevices& all,
                       Verdict& verdict) {
  const std::string file(text_at(options, {options.contains("file_path") ? "file_path" : "path"}));
  if (const auto format = text_at(options, {"format"}); !format.empty() && format != "json") {
    return fmt::format("has the format {}, and OpenBao writes only JSON", format);
  }
  constexpr std::string_view kStreams[] = {
      "stdout", "discard", "/dev/stdout", "/dev/stderr", "/dev/null"};
  if (std::ranges::count(kStreams, file) > 0) {
    all.has_file = true;
    return {};
  }
  if (!can_be_provided(file, wish.cluster)) {
    return fmt::format("writes to {}, where the new servers can have no volume", file);
  }
  all.has_file = true;
  verdict.audit_files.push_back(file);
  const auto storage = api::audit_storage(wish.cluster);
  if (!(storage && storage->holds(file)) && !file.starts_with("/bao/data/")) {
    verdict.findings.push_back(
        {Grade::Warning,
         kAuditCheck,
         fmt::format("The audit device {} goes on writing to {}, in a directory that ends with "
                     "each pod. To keep the log, set spec.auditFileStorage with mountPath {}.",
                     path,
                     file,
                     file.substr(0, file.rfind('/')))});
  }
  return {};
}

std::string judge_socket(const std::string& path,
                         const json::object& options,
                         const Wish& wish,
                         AuditDevices& all,
                         Verdict& verdict) {
  const std::string_view kind = text_at(options, {"socket_type"});
  const std::string_view address = text_at(options, {"address"});
  const HostAndPort place = split_host_and_port(address);
  if (kind.starts_with("unix") || place.host.empty() || place.host == "localhost" ||
      place.host == "::1" || place.host.starts_with("127.")) {
    return fmt::format("sends to {}, which is beside Vault and not beside the new servers",
                       address);
  }
  all.has_socket = true;
  if (kind.starts_with("udp")) {
    if (api::policy_mode(wish.cluster) == api::PolicyMode::Enabled) {
      verdict.findings.push_back(
          {Grade::Warning,
           kAuditCheck,
           fmt::format(
               "The audit device {} sends to {} over UDP. It is unknown whether "
               "spec.network.egressRules allows that; if not, its lines are lost without a word.",
               path,
               address)});
    }
    return {};
  }
  const api::Destination to{
      "the audit device " + path, std::string(place.host), place.port.value_or(0)};
  if (auto why = resources::why_mounts_are_cut_off(wish.cluster, {&to, 1}, nullptr); !why.empty()) {
    verdict.findings.push_back({Grade::Blocks, kAuditCheck, std::move(why), "", kAuditCheck});
  }
  return {};
}

bool is_declared(const api::Cluster& cluster, std::string_view path) {
  return std::ranges::any_of(
      array_at(cluster.spec, schema::kSpec.audit), [path](const auto& device) {
        const std::string name(
            device.is_object() ? text_at(device.get_object(), schema::kAuditDevice.path) : "");
        return name == path || name + "/" == path;
      });
}

void judge_devices_together(const AuditDevices& all, Verdict& verdict) {
  const std::string add = "vault audit enable -path=baokeeper-stdout file file_path=stdout";
  if (all.useless.empty()) {
    if (all.has_socket && !all.has_file) {
      verdict.findings.push_back(
          {Grade::Blocks,
           kAuditCheck,
           "Every audit device is a socket. The copy of the rehearsal reaches none, and would "
           "refuse every request. Add a device that writes to standard output.",
           add});
    }
    return;
  }
  std::vector<std::string> commands(all.has_file ? 0 : 1, add);
  for (const std::string& path : all.useless) {
    commands.push_back("vault audit disable " + shell_word(path));
  }
  verdict.findings.push_back(
      {Grade::Blocks,
       kAuditCheck,
       fmt::format("{} {}",
                   fmt::join(all.reasons, " "),
                   all.has_file
                       ? "Disable that; another device goes on logging."
                       : "Without a device that works, the new servers cannot serve. Log to "
                         "standard output instead; the hashes in the log will be others."),
       fmt::format("{}", fmt::join(commands, " &&\n")),
       all.has_file ? kAuditCheck : ""});
}

void judge_token_review(const servers::MountNeeds& needs, const Wish& wish, Verdict& verdict) {
  const char* check = "TokenReviewAllowed";
  if (!needs.review_with_pod.empty() &&
      !flag_at(wish.cluster.spec, schema::kSpec.serviceAccount.tokenReview)) {
    verdict.findings.push_back(
        {Grade::Blocks,
         check,
         fmt::format("Logins at {} would fail, because the new servers may not review tokens. Set "
                     "spec.serviceAccount.tokenReview: true.",
                     fmt::join(needs.review_with_pod, ", ")),
         "",
         check});
  }
  if (!needs.review_with_stored.empty()) {
    verdict.findings.push_back(
        {Grade::Warning,
         check,
         fmt::format("{} has a token_reviewer_jwt. If that is the token of a Vault pod, it ends "
                     "with that pod or release: write the configuration without it, and set "
                     "spec.serviceAccount.tokenReview: true.",
                     fmt::join(needs.review_with_stored, ", "))});
  }
  if (!needs.review_with_pod.empty()) {
    verdict.pass(check, "spec.serviceAccount.tokenReview lets the new servers review tokens.");
  }
}

}  // namespace

void judge_audit(const VaultFacts& facts, const Wish& wish, Verdict& verdict) {
  if (!facts.audit.ok()) {
    verdict.findings.push_back(unknown(kAuditCheck,
                                       "the new servers can use Vault's audit devices",
                                       inventory::why_unread(facts.audit)));
    return;
  }
  AuditDevices all;
  for (const auto& device : facts.audit.data()) {
    const std::string path(device.key());
    const std::string_view type = text_at(facts.audit.data(), {path, "type"});
    const json::object& options = object_at(facts.audit.data(), {path, "options"});
    const std::string why =
        type == "file" ? judge_file(path, options, wish, all, verdict)
        : type == "socket"
            ? judge_socket(path, options, wish, all, verdict)
            : fmt::format("needs {}, which the new servers' containers do not have", type);
    if (!why.empty()) {
      all.useless.push_back(path);
      all.reasons.push_back(fmt::format("The audit device {} {}.", path, why));
    }
    if (is_declared(wish.cluster, path)) {
      verdict.findings.push_back(
          {Grade::Blocks,
           kAuditCheck,
           fmt::format(
               "The audit device {} is in Vault's data and in spec.audit, and then no new server "
               "could lead. Take it out of spec.audit, or give it another path there.",
               path)});
    }
  }
  judge_devices_together(all, verdict);
  verdict.pass(kAuditCheck,
               facts.audit.data().empty() ? "Vault has no audit device."
                                          : "The new servers can use every audit device.");
}

void judge_network(const VaultFacts& facts, const Wish& wish, Verdict& verdict) {
  const char* check = "MountsReachable";
  const auto not_known = [&](const std::string& what, std::string_view why) {
    verdict.findings.push_back(
        unknown(check, "the new servers reach what " + what + " connects to", why));
    verdict.findings.back().skip = check;
  };
  if (!facts.mounts_unknown.empty()) {
    not_known("each mount", facts.mounts_unknown);
  }
  servers::MountNeeds needs;
  for (const MountFacts& one : facts.mounts) {
    const inventory::Mount& mount = one.mount;
    if (verdict.leaves_out(mount.path)) {
      continue;
    }
    const servers::MountView view{
        "",
        mount.path.substr(mount.is_auth() ? std::string_view("auth/").size() : 0),
        mount.is_auth() ? "auth" : "secret",
        mount.type};
    for (const auto& config : one.configs.items) {
      servers::add_mount_needs(needs, view, config.second);
    }
    if (!one.configs.unknown.empty()) {
      not_known(mount.path, one.configs.unknown);
    }
  }
  if (auto why = resources::why_mounts_are_cut_off(
          wish.cluster, needs.destinations, nullptr, needs.destinations.size());
      !why.empty()) {
    verdict.findings.push_back({Grade::Blocks, check, std::move(why), "", check});
  }
  verdict.pass(check, "The network policy cuts off no Kubernetes, OIDC, LDAP or database mount.");
  judge_token_review(needs, wish, verdict);
  if (!resources::admits_clients(wish.cluster)) {
    verdict.findings.push_back(
        {Grade::Warning,
         "ClientsAdmitted",
         "The operator's network policy admits no client to the new servers. Unless a policy of "
         "your own does, name them in spec.network.trustedIngressPeers."});
  }
}

}  // namespace baokeeper::mover::vault_checks
