#include "page.hpp"

#include "../view.hpp"

#include <algorithm>
#include <cctype>
#include <cmath>
#include <map>

namespace baokeeper::plugin::leases {
namespace {

constexpr std::size_t kMostRows = 15;

bool is_of_operator(const Group& group) {
  return group.ns.empty() &&
         (group.path.starts_with("auth/jwt-operator") || group.path.starts_with("auth/jwt-site-"));
}

/// The role that holds most sampled tokens of the group, if a quota can tell its logins apart.
std::string main_role(const Census& census, const Group& group) {
  std::map<std::string, std::int64_t> by_role;
  std::int64_t all = 0;
  for (const Holding& holding : census.holdings) {
    if (holding.ns == group.ns && holding.holder.path == group.path) {
      by_role[holding.holder.role] += holding.count;
      all += holding.count;
    }
  }
  const auto most =
      std::ranges::find_if(by_role, [all](const auto& one) { return one.second * 2 > all; });
  return most != by_role.end() && group.path.ends_with("/login") ? most->first : "";
}

Remedy remedy_for(const Census& census, const Group& group, const Subject& subject) {
  constexpr std::string_view kLogin = "login";
  Remedy remedy;
  remedy.path = group.ns + group.path;
  remedy.role = main_role(census, group);
  std::string name = "slow-" + remedy.path + (remedy.role.empty() ? "" : "-" + remedy.role);
  std::ranges::replace_if(
      name, [](char letter) { return std::isalnum(static_cast<unsigned char>(letter)) == 0; }, '-');
  const std::string bao = command_for("exec", subject.cluster, subject.flags) + " -- bao ";
  const std::string quota = "sys/quotas/rate-limit/" + name;
  const std::string limited =
      remedy.role.empty()
          ? shell_word("path=" + remedy.path)
          : shell_word("path=" + remedy.path.substr(0, remedy.path.size() - kLogin.size())) + " " +
                shell_word("role=" + remedy.role);
  remedy.slow = bao + "write " + quota + " " + limited + " rate=1 interval=10s";
  remedy.undo = bao + "delete " + quota;
  // The slash keeps creds/shop from matching creds/shop-admin.
  remedy.revoke = bao + "lease revoke -prefix " +
                  (group.ns.empty() ? "" : shell_word("-namespace=" + group.ns) + " ") +
                  shell_word(group.path + "/");
  // A request ends after a minute, in which a busy leader gets through a few thousand. What it has
  // revoked by then stays so.
  constexpr std::int64_t kPerRequest = 1000;
  if (group.count > kPerRequest) {
    remedy.revoke = "for try in $(seq " + std::to_string((group.count / kPerRequest) + 5) +
                    "); do " + remedy.revoke + " && break; done";
  }
  return remedy;
}

std::int64_t all_leases(const Census& census) {
  std::int64_t listed = 0;
  for (const Group& group : census.groups) {
    listed += group.count;
  }
  // The leader's own figure is up to 20 s old, but it includes what could not be listed.
  return census.gaps.empty() ? listed : std::max(listed, census.total.value_or(0));
}

std::string heading(const Census& census, const Subject& subject) {
  const auto capacity = api::lease_capacity(subject.memory_limit);
  return subject.cluster + " has " + counted(all_leases(census), "lease") + ". " +
         (capacity ? "About " + std::to_string(*capacity) + " fit into its memory limit of " +
                         printable(subject.memory_limit) + "."
                   : "Each takes about 8 KiB of the leader's memory, which has no limit.") +
         "\n";
}

std::string tables(const Census& census) {
  using Rows = std::vector<std::vector<std::string>>;
  Rows groups{{"LEASES", "MADE AT"}};
  for (const Group& group : census.groups) {
    groups.push_back({std::to_string(group.count), printable(group.ns + group.path)});
  }
  Rows holdings{{"TOKENS SAMPLED", "MADE AT", "HELD BY"}};
  for (const Holding& holding : census.holdings) {
    const std::string holder = holding.holder.text();
    holdings.push_back({std::to_string(holding.count) + " of " + std::to_string(holding.sample),
                        printable(holding.ns + holding.holder.path),
                        holder.empty() ? "-" : holder});
  }
  Rows inflows{{"NEW A MINUTE", "MOUNT"}};
  for (const Inflow& inflow : census.inflows) {
    inflows.push_back(
        {std::to_string(std::llround(inflow.per_second * 60)), printable(inflow.mount)});
  }
  std::string text;
  for (Rows* rows : {&groups, &holdings, &inflows}) {
    const std::size_t hidden = rows->size() - std::min(rows->size(), kMostRows + 1);
    rows->resize(rows->size() - hidden);
    text += rows->size() > 1 ? "\n" + table(*rows, 2 * kWidth) : "";
    text += hidden > 0 ? "and " + std::to_string(hidden) + " more; -o json has all\n" : "";
  }
  return text;
}

std::string remedy_text(const Remedy& remedy) {
  const std::string path = printable(remedy.path);
  const bool of_tokens = remedy.path.find("auth/") != std::string::npos;
  return "\n" +
         paragraph("",
                   "To slow " + path + (remedy.role.empty() ? "" : " for role " + remedy.role) +
                       " to one request in 10 s from each address, and to undo that:",
                   0) +
         "  " + printable(remedy.slow) + "\n  " + printable(remedy.undo) + "\n" +
         paragraph(
             "",
             "To revoke all leases of " + path + ", also those that are in use" +
                 (of_tokens ? ", of every role, and with all that these tokens have made:" : ":"),
             0) +
         "  " + printable(remedy.revoke) + "\n";
}

}  // namespace

std::vector<Remedy> remedies_for(const Census& census, const Subject& subject) {
  std::vector<Remedy> remedies;
  const auto largest = std::ranges::find_if_not(census.groups, is_of_operator);
  if (largest == census.groups.end()) {
    return remedies;
  }
  remedies.push_back(remedy_for(census, *largest, subject));
  const auto fastest = std::ranges::find_if(census.groups, [&census](const Group& group) {
    return !census.inflows.empty() && !is_of_operator(group) &&
           (group.ns + group.path).starts_with(census.inflows.front().mount);
  });
  if (fastest != census.groups.end() && fastest != largest) {
    remedies.push_back(remedy_for(census, *fastest, subject));
  }
  return remedies;
}

std::string census_page(const Census& census, const Subject& subject) {
  std::string text = heading(census, subject) + tables(census);
  for (const std::string& gap : census.gaps) {
    text += "\n" + paragraph("", gap, 0);
  }
  constexpr std::int64_t kMoreThanOurs = 100;
  if (!census.groups.empty() && is_of_operator(census.groups.front()) &&
      census.groups.front().count > kMoreThanOurs) {
    text += "\n" +
            paragraph("",
                      "There is no command for " + printable(census.groups.front().path) +
                          ", because the operator and its Jobs log in there. Stop the client, and "
                          "give its role a mount of its own.",
                      0);
  }
  const auto remedies = remedies_for(census, subject);
  for (const Remedy& remedy : remedies) {
    text += remedy_text(remedy);
  }
  if (!remedies.empty()) {
    text += "\n" + paragraph("",
                             "Nothing was changed. These commands need an administrator's token in "
                             "BAO_TOKEN. The lasting cure is a client that keeps its token, a "
                             "shorter TTL, or token_type=batch in its role.",
                             0);
  }
  return text;
}

kube::Object census_json(const Census& census, const Subject& subject) {
  kube::Object all{{"leases", all_leases(census)}};
  if (const auto capacity = api::lease_capacity(subject.memory_limit)) {
    all["capacity"] = *capacity;
  }
  kube::json::array groups;
  for (const Group& group : census.groups) {
    groups.emplace_back(
        kube::Object{{"namespace", group.ns}, {"path", group.path}, {"leases", group.count}});
  }
  kube::json::array holders;
  for (const Holding& holding : census.holdings) {
    holders.emplace_back(kube::Object{{"namespace", holding.ns},
                                      {"path", holding.holder.path},
                                      {"role", holding.holder.role},
                                      {"who", holding.holder.who},
                                      {"tokens", holding.count},
                                      {"sample", holding.sample}});
  }
  kube::json::array inflows;
  for (const Inflow& inflow : census.inflows) {
    inflows.emplace_back(
        kube::Object{{"mount", inflow.mount}, {"perMinute", std::llround(inflow.per_second * 60)}});
  }
  kube::json::array commands;
  for (const Remedy& remedy : remedies_for(census, subject)) {
    commands.emplace_back(kube::Object{{"path", remedy.path},
                                       {"slow", remedy.slow},
                                       {"undo", remedy.undo},
                                       {"revoke", remedy.revoke}});
  }
  all["paths"] = std::move(groups);
  all["holders"] = std::move(holders);
  all["new"] = std::move(inflows);
  all["commands"] = std::move(commands);
  all["gaps"] = kube::json::value_from(census.gaps);
  return all;
}

}  // namespace baokeeper::plugin::leases
