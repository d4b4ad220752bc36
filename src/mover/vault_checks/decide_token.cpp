// Whether the token lasts through the move and may do all of it. It travels in the snapshot, and is
// the operator's first way into the new cluster.
#include "../inventory/steps.hpp"
#include "judge.hpp"

#include "baokeeper/api/names.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::mover::vault_checks {
namespace {

constexpr std::int64_t kShortestTokenSeconds = 3600;

/// A narrower policy would protect nothing: the token has to write policies and logins.
std::string token_command() {
  return policy_command(
             "baokeeper-move",
             R"(path "*" { capabilities = ["create", "read", "update", "delete", "list", "sudo"] })") +
         " && vault token create -orphan -policy=baokeeper-move -ttl=24h -field=token";
}

Finding bad_token(std::string check, std::string_view trouble) {
  return {Grade::Blocks,
          std::move(check),
          fmt::format("{} Make another token as an administrator, and put it into VAULT_TOKEN.",
                      trouble),
          token_command()};
}

std::vector<std::string> lifetime_troubles(const json::object& token, const Verdict& verdict) {
  std::vector<std::string> troubles;
  if (number_at(token, {"num_uses"}) != 0) {
    troubles.emplace_back("The token has a limited number of uses, and each use is a write.");
  }
  if (!array_at(token, {"bound_cidrs"}).empty()) {
    troubles.emplace_back(
        "The token is bound to certain addresses, and the move uses it from several pods.");
  }
  const std::int64_t left = number_at(token, {"ttl"});
  if ((left > 0 || !text_at(token, {"expire_time"}).empty()) && left < kShortestTokenSeconds) {
    troubles.push_back(fmt::format("The token ends within the hour, in {} s.", left));
  }
  for (const std::string& mount : verdict.left_out_mounts) {
    if (text_at(token, {"path"}).starts_with(mount)) {
      troubles.push_back(
          fmt::format("The token comes from {}, and ends where that is left out.", mount));
    }
  }
  return troubles;
}

void judge_rights(const VaultFacts& facts, Verdict& verdict) {
  const char* check = "TokenRights";
  if (!facts.granted.ok()) {
    verdict.findings.push_back(bad_token(
        check,
        fmt::format("What the token may do is unknown, because sys/capabilities-self failed: {}.",
                    inventory::why_unread(facts.granted))));
    return;
  }
  constexpr std::size_t kMostNamedRights = 8;
  std::vector<std::string> lacking;
  for (const inventory::Right& right : facts.needed) {
    const auto granted = texts_in(array_at(facts.granted.data(), {probe_path(right)}));
    std::vector<std::string> missing = right.capabilities;
    std::erase_if(missing, [&granted](const std::string& one) {
      return std::ranges::count(granted, one) + std::ranges::count(granted, "root") > 0;
    });
    if (!missing.empty()) {
      lacking.push_back(fmt::format("{} ({})", right.path, fmt::join(missing, ", ")));
    }
  }
  if (const std::size_t all = lacking.size(); all > 0) {
    lacking.resize(std::min(all, kMostNamedRights));
    const std::string more =
        all > lacking.size() ? fmt::format(" and {} more", all - lacking.size()) : "";
    verdict.findings.push_back(bad_token(
        check, fmt::format("The token lacks rights at {}{}.", fmt::join(lacking, ", "), more)));
  }
  verdict.pass(check,
               "The token may take the inventory and the snapshot, write in the copy, and make the "
               "operator's login.");
}

}  // namespace

std::vector<inventory::Right> rights_to_move(const std::vector<inventory::Mount>& mounts,
                                             const Wish& wish) {
  const std::vector<std::string> write{"create", "read", "update"};
  std::vector<inventory::Right> rights{
      {"sys/storage/raft/snapshot", {"read"}},
      {"sys/quotas/rate-limit/*", {"read"}},
      // For the operator's login and the rehearsal's trials, and to disable what is left out.
      {fmt::format("{}/*", kTrialName), write},
      {fmt::format("auth/{}/*", kTrialName), write},
      {"sys/policies/acl/*", {"create", "update", "delete"}},
      {"sys/auth/*", {"update", "delete", "sudo"}},
      {"sys/mounts/*", {"update", "delete"}},
      {fmt::format("auth/{}/*", api::kLoginMount), write},
      {fmt::format("auth/{}/*", api::kDiscoveryMount), write},
      // For the operator, while it has no other login.
      {"sys/storage/raft/configuration", {"read"}},
      {"sys/storage/raft/autopilot/state", {"read"}},
      {"sys/storage/raft/autopilot/configuration", {"read", "update"}},
      {"sys/plugins/catalog", {"read"}},
  };
  if (wish.freezes) {
    rights.push_back({"sys/quotas/config", {"read", "update"}});
    rights.push_back({"sys/quotas/rate-limit/*", {"create", "update", "delete"}});
  }
  const auto reading = inventory::rights_to_take(mounts);
  rights.insert(rights.end(), reading.begin(), reading.end());
  return rights;
}

std::string probe_path(const inventory::Right& right) {
  const std::string& path = right.path;
  return path.ends_with('*') ? path.substr(0, path.size() - 1) + "baokeeper-move" : path;
}

void judge_token(const VaultFacts& facts, Verdict& verdict) {
  const char* check = "TokenLasts";
  if (!facts.token.ok()) {
    verdict.findings.push_back(
        bad_token(check,
                  fmt::format("Vault does not let the token look itself up: {}. It may be wrong, "
                              "expired, or bound to other addresses.",
                              inventory::why_unread(facts.token))));
    return;
  }
  if (const auto troubles = lifetime_troubles(facts.token.data(), verdict); !troubles.empty()) {
    verdict.findings.push_back(bad_token(check, fmt::format("{}", fmt::join(troubles, " "))));
  }
  verdict.pass(check, "The token lasts for an hour at least, from any address.");
  if (facts.read_on) {
    judge_rights(facts, verdict);
  }
}

}  // namespace baokeeper::mover::vault_checks
