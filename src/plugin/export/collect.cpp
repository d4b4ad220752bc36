#include "collect.hpp"

#include "items.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::plugin::exported {
namespace {

/// From so many requests on, a person would wonder whether anything goes on.
constexpr std::size_t kWorthTelling = 30;

std::vector<std::string> sorted_keys(const BaoReply& reply) {
  auto keys = strings_in(kube::array_at(reply.data(), {"keys"}));
  std::ranges::sort(keys);
  return keys;
}

class Collector {
 public:
  Collector(BaoSession& session,
            Manifest& manifest,
            const std::function<void(const std::string&)>& progress)
      : session_(session), manifest_(manifest), progress_(progress) {}

  Collected run();

 private:
  /// Whether the reply has a value. A 404 is none and no gap: nothing is configured there.
  bool has_value(const BaoReply& reply, const std::string& path, std::vector<Item>& list);
  /// Those of `names` that a manifest can declare, as queries.
  std::vector<BaoQuery> queries_below(const std::string& folder,
                                      const std::vector<std::string>& names,
                                      std::vector<Item>& list);
  void read_policies();
  void read_endpoint(const std::string& path, const Endpoint& endpoint);
  void mention_namespaces();

  BaoSession& session_;
  Manifest& manifest_;
  const std::function<void(const std::string&)>& progress_;
  Collected collected_;
};

bool Collector::has_value(const BaoReply& reply, const std::string& path, std::vector<Item>& list) {
  if (reply.status == 0) {
    collected_.failure = reply;
  } else if (!reply.ok() && reply.status != 404) {
    collected_.gaps.push_back(printable(path) + " could not be read: " + as_sentence(reply.error));
    list.push_back({{}, {collected_.gaps.back()}});
  }
  return reply.ok();
}

std::vector<BaoQuery> Collector::queries_below(const std::string& folder,
                                               const std::vector<std::string>& names,
                                               std::vector<Item>& list) {
  std::vector<BaoQuery> queries;
  for (const auto& name : names) {
    if (!is_declarable(folder + name)) {
      list.push_back(undeclarable(folder + name));
    } else if (!api::reserved_for_operator(folder + name)) {
      queries.push_back({folder + name});
    }
  }
  if (queries.size() >= kWorthTelling) {
    progress_("Reading " + std::to_string(queries.size()) + " items of " + folder);
  }
  return queries;
}

void Collector::read_policies() {
  const std::string folder = "sys/policies/acl/";
  const auto listed = session_.read(folder, BaoQuery::List);
  if (!has_value(listed, folder, manifest_.policies)) {
    return;
  }
  auto names = sorted_keys(listed);
  std::erase_if(names, [](const auto& name) { return !is_own_policy(name); });
  const auto queries = queries_below(folder, names, manifest_.policies);
  const auto replies = session_.read(queries);
  for (std::size_t i = 0; i < queries.size(); ++i) {
    if (!has_value(replies[i], queries[i].path, manifest_.policies)) {
      continue;
    }
    if (auto item = policy_item(queries[i].path.substr(folder.size()), replies[i].data())) {
      manifest_.policies.push_back(std::move(*item));
    }
  }
}

void Collector::read_endpoint(const std::string& path, const Endpoint& endpoint) {
  std::vector<BaoQuery> queries{{path}};
  if (path.ends_with('/')) {
    const auto listed = session_.read(path, BaoQuery::List);
    if (!has_value(listed, path, manifest_.writes)) {
      return;
    }
    auto names = sorted_keys(listed);
    if (endpoint.type == "identity") {  // OpenBao makes such an entity for everybody who logs in
      std::erase_if(names, [](const auto& name) { return name.starts_with("entity_"); });
    }
    queries = queries_below(path, names, manifest_.writes);
  }
  if (queries.empty()) {
    return;
  }
  // All items of a folder have one schema.
  queries.push_back({queries.front().path, BaoQuery::Help});
  const auto replies = session_.read(queries);
  if (!has_value(replies.back(), "The schema of " + path, manifest_.writes)) {
    return;
  }
  const Object fields = request_fields(replies.back().body);
  for (std::size_t i = 0; i + 1 < queries.size(); ++i) {
    if (!has_value(replies[i], queries[i].path, manifest_.writes)) {
      continue;
    }
    if (auto item = write_item(queries[i].path, endpoint, replies[i].data(), fields)) {
      manifest_.writes.push_back(std::move(*item));
    }
  }
}

void Collector::mention_namespaces() {
  const std::string parent = manifest_.bao_namespace.empty() ? "" : manifest_.bao_namespace + "/";
  for (const auto& child : sorted_keys(session_.read("sys/namespaces", BaoQuery::List))) {
    manifest_.comments.push_back("A namespace needs its own export: --bao-namespace " + parent +
                                 child.substr(0, child.find('/')));
  }
}

Collected Collector::run() {
  const auto lists = session_.read(std::vector<BaoQuery>{{"sys/mounts"}, {"sys/auth"}});
  for (const auto& list : lists) {
    if (!list.ok()) {
      return {list, {}};
    }
  }
  mention_namespaces();
  read_policies();
  for (const Mount& mount : mounts_in(lists[0].data(), lists[1].data())) {
    if (!is_declarable(mount.path)) {
      manifest_.mounts.push_back(undeclarable(mount.path));
      continue;
    }
    if (!mount.built_in()) {
      manifest_.mounts.push_back(mount_item(mount));
    }
    for (const Endpoint& endpoint : endpoints()) {
      const bool elsewhere = endpoint.only_in_root && !manifest_.bao_namespace.empty();
      if (endpoint.type == mount.kind && !elsewhere && !collected_.failure) {
        read_endpoint(mount.path + "/" + std::string(endpoint.path), endpoint);
      }
    }
  }
  return std::move(collected_);
}

}  // namespace

Collected collect(BaoSession& session,
                  Manifest& manifest,
                  const std::function<void(const std::string&)>& progress) {
  return Collector(session, manifest, progress).run();
}

}  // namespace baokeeper::plugin::exported
