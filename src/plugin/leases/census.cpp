#include "census.hpp"

#include "../output/text.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <deque>
#include <map>

namespace baokeeper::plugin::leases {
namespace {

// Each request is a run of kubectl, which takes a fifth of a second.
constexpr int kMostLists = 300;
constexpr std::size_t kTokensSampled = 24;
constexpr std::int64_t kTokensOfOne = 6;
constexpr std::size_t kNamespacesSampled = 2;
constexpr double kMetricsSeconds = 10;

std::int64_t count_in(const kube::Object& entry, std::string_view member) {
  constexpr double kMost = 1e15;
  const auto& value = kube::at(entry, {member});
  return value.is_number()
             ? static_cast<std::int64_t>(std::clamp(value.to_number<double>(), 0.0, kMost))
             : 0;
}

void note_gap(Census& census,
              std::string_view what,
              const std::string& path,
              const BaoReply& reply) {
  constexpr std::size_t kMostGaps = 5;
  if (census.gaps.size() < kMostGaps) {
    census.gaps.push_back(std::string(what) + ": " +
                          (reply.status == 403 ? "the token may not use " + printable(path) + "."
                                               : printable(path) + " failed: " + reply.error));
  }
}

void read_inflows(const kube::Object& metrics, Census& census) {
  for (const auto& entry : kube::array_at(metrics, {"Gauges"})) {
    const auto* gauge = entry.if_object();
    if (gauge != nullptr && kube::text_at(*gauge, {"Name"}).ends_with(".expire.num_leases")) {
      census.total = count_in(*gauge, "Value");
    }
  }
  std::map<std::string, double> rates;
  for (const auto& entry : kube::array_at(metrics, {"Counters"})) {
    const auto* counter = entry.if_object();
    if (counter == nullptr || kube::text_at(*counter, {"Labels", "token_type"}) == "batch") {
      continue;
    }
    const auto name = kube::text_at(*counter, {"Name"});
    if (name.ends_with(".token.creation") || name.ends_with(".secret.lease.creation")) {
      const std::string ns(kube::text_at(*counter, {"Labels", "namespace"}));
      const std::string mount(kube::text_at(*counter, {"Labels", "mount_point"}));
      rates[ns == "root" ? mount : (ns + "/").append(mount)] +=
          static_cast<double>(count_in(*counter, "Sum")) / kMetricsSeconds;
    }
  }
  for (const auto& [mount, rate] : rates) {
    census.inflows.push_back({mount, rate});
  }
  std::ranges::sort(census.inflows, std::greater<>(), &Inflow::per_second);
}

/// The paths of all namespaces, the root first. Many administrators' policies have list, and not
/// scan, which gives all levels at once.
std::vector<std::string> list_namespaces(BaoSession& session, Census& census) {
  constexpr std::size_t kMostParents = 50;
  std::vector<std::string> all{""};
  BaoReply reply = session.read("sys/namespaces", BaoQuery::Scan);
  const bool has_all = reply.status != 403;
  for (std::size_t at = 0; at < (has_all ? 1 : std::min(all.size(), kMostParents)); ++at) {
    const std::string parent = all[at];
    reply = has_all ? reply : session.read(parent + "sys/namespaces", BaoQuery::List);
    if (!reply.ok() && reply.status != 404) {
      note_gap(census, "Other namespaces are not counted", parent + "sys/namespaces", reply);
    }
    for (const std::string& path : strings_in(kube::array_at(reply.data(), {"keys"}))) {
      all.push_back(parent + path + (path.ends_with('/') ? "" : "/"));
    }
  }
  if (!has_all && all.size() > kMostParents) {
    census.gaps.emplace_back(
        "Nested namespaces may be missing: the token may not scan sys/namespaces.");
  }
  return all;
}

/// Policy `default` names sys/leases/lookup exactly, and so takes the top folder away even from an
/// administrator with "*". Its entries are then guessed from the mounts.
void add_top_folders(BaoSession& session,
                     const std::string& ns,
                     Census& census,
                     std::deque<Group>& left) {
  left.push_back({ns, "auth/"});
  const BaoReply mounts = session.read(ns + "sys/mounts");
  if (!mounts.ok()) {
    note_gap(census, "Leases of secrets engines are not counted", ns + "sys/mounts", mounts);
  }
  for (const auto& mount : mounts.data()) {
    if (mount.key() != "cubbyhole/" && mount.key() != "identity/") {
      left.push_back({ns, std::string(mount.key())});
    }
  }
}

/// Walks the folders of sys/leases/lookup, level by level, so that one wide tree cannot use up all
/// requests. Those of mounts that create leases now come first.
void count_groups(BaoSession& session, Census& census) {
  std::deque<Group> left;
  for (std::string& ns : list_namespaces(session, census)) {
    left.push_back({std::move(ns), ""});
  }
  const auto is_active = [&census](const Group& folder) {
    const std::string path = folder.ns + folder.path;
    return std::ranges::any_of(census.inflows, [&path](const Inflow& inflow) {
      return inflow.mount.starts_with(path) || path.starts_with(inflow.mount);
    });
  };
  for (int lists = 0; !left.empty() && lists < kMostLists; ++lists) {
    auto next = std::ranges::find_if(left, is_active);
    next = next == left.end() ? left.begin() : next;
    Group folder = *next;
    left.erase(next);
    const std::string path = folder.ns + "sys/leases/lookup/" + folder.path;
    const BaoReply reply = session.read(path, BaoQuery::List);
    if (reply.status == 403 && folder.path.empty()) {
      add_top_folders(session, folder.ns, census, left);
      continue;
    }
    if (reply.status == 0 || (reply.status == 403 && folder.ns.empty() && folder.path == "auth/")) {
      census.failure = reply;
      return;
    }
    if (!reply.ok() && reply.status != 404) {
      note_gap(census, "Some leases are not counted", path, reply);
    }
    for (const auto& key : kube::array_at(reply.data(), {"keys"})) {
      if (key.is_string() && key.get_string().ends_with('/')) {
        left.push_back({folder.ns, folder.path + std::string(key.get_string())});
      } else {
        ++folder.count;
      }
    }
    if (folder.count > 0 && !folder.path.empty()) {
      folder.path.pop_back();
      census.groups.push_back(std::move(folder));
    }
  }
  if (!left.empty()) {
    census.gaps.push_back("The count stopped after " + std::to_string(kMostLists) + " lists; " +
                          counted(static_cast<std::int64_t>(left.size()), "path") +
                          " were not counted.");
  }
  std::ranges::sort(census.groups, std::greater<>(), &Group::count);
}

/// OpenBao lists accessors in the order of their hashes, so the first ones are a fair sample.
void sample_tokens(BaoSession& session, const std::string& ns, Census& census) {
  constexpr std::string_view kUnnamed = "The holders of tokens are not named";
  const std::string tokens = ns + "auth/token/";
  const BaoReply listed = session.read(tokens + "accessors", BaoQuery::List);
  if (!listed.ok()) {
    note_gap(census, kUnnamed, tokens + "accessors", listed);
    return;
  }
  const auto& accessors = kube::array_at(listed.data(), {"keys"});
  std::map<api::TokenHolder, std::int64_t> counts;
  std::int64_t sample = 0;
  for (std::size_t at = 0; at < std::min(accessors.size(), kTokensSampled); ++at) {
    BaoReply found = session.post(tokens + "lookup-accessor", {{"accessor", accessors[at]}});
    // A token may have expired since it was listed, which OpenBao also answers with 403.
    if (found.status == 0 ||
        (found.status == 403 && found.error.find("invalid accessor") == std::string::npos)) {
      found.error = "status " + std::to_string(found.status);
      note_gap(census, kUnnamed, tokens + "lookup-accessor", found);
      break;
    }
    // A token that never expires, such as the root token, has no lease.
    if (found.ok() && !kube::text_at(found.data(), {"expire_time"}).empty()) {
      ++counts[api::token_holder(found.data())];
      ++sample;
    }
    if (sample >= kTokensOfOne && counts.size() == 1) {
      break;  // under a flood each request takes seconds, and the answer is plain
    }
  }
  for (const auto& [holder, count] : counts) {
    census.holdings.push_back({ns, holder, count, sample});
  }
}

}  // namespace

Census take_census(BaoSession& session) {
  Census census;
  const BaoReply metrics = session.read("sys/metrics");
  if (metrics.status == 0) {
    census.failure = metrics;
    return census;
  }
  if (!metrics.ok()) {
    note_gap(census, "How fast they grow is not known", "sys/metrics", metrics);
  }
  read_inflows(metrics.body, census);
  count_groups(session, census);
  std::vector<std::string> sampled;
  for (const Group& group : census.groups) {
    if (!census.failure && group.path.starts_with("auth/") && sampled.size() < kNamespacesSampled &&
        std::ranges::count(sampled, group.ns) == 0 &&
        (sampled.empty() || group.count * 10 >= census.groups.front().count)) {
      sampled.push_back(group.ns);
      sample_tokens(session, group.ns, census);
    }
  }
  std::ranges::sort(census.holdings, std::greater<>(), &Holding::count);
  return census;
}

}  // namespace baokeeper::plugin::leases
