#include "collect.hpp"

#include "items.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::plugin::exported {
namespace {

/// From so many requests on, a person would wonder whether anything goes on.
constexpr std::size_t kWorthTelling = 30;
/// A cluster may have an entity for each of thousands of people, and each costs a request.
constexpr std::size_t kMostEntitiesOfLogins = 200;

std::vector<std::string> sorted_keys(const BaoReply& reply) {
  auto keys = strings_in(kube::array_at(reply.data(), {"keys"}));
  std::ranges::sort(keys);
  return keys;
}

class Collector {
 public:
  Collector(BaoSession& session,
            const Source& source,
            Manifest& manifest,
            const std::function<void(const std::string&)>& progress)
      : session_(session), source_(source), manifest_(manifest), progress_(progress) {}

  Collected run();

 private:
  /// Whether the reply has a value. A 404 is none and no gap: nothing is configured there.
  bool has_value(const BaoReply& reply, const std::string& path, std::vector<Item>& list);
  /// Those of `names` that a manifest can declare, as queries.
  std::vector<BaoQuery> queries_below(const std::string& folder,
                                      const std::vector<std::string>& names,
                                      std::vector<Item>& list);
  void read_policies();
  void allow_missing_policies();
  void read_endpoint(const std::string& path, const Endpoint& endpoint);
  void read_items(const std::string& folder,
                  std::vector<BaoQuery> queries,
                  const Endpoint& endpoint,
                  std::vector<Item>& list);
  void read_entities_of_logins(const Endpoint& endpoint);
  void mention_namespaces();

  BaoSession& session_;
  const Source& source_;
  Manifest& manifest_;
  const std::function<void(const std::string&)>& progress_;
  std::vector<std::string> policies_;  // all names, sorted; empty where they cannot be listed
  Collected collected_;
  std::vector<Mount> mounts_;
  References references_;
};

bool Collector::has_value(const BaoReply& reply, const std::string& path, std::vector<Item>& list) {
  if (reply.status == 0) {
    collected_.failure = reply;
  } else if (!reply.ok() && reply.status != 404) {
    collected_.refused = true;
    list.push_back(
        {{}, {printable(path) + " could not be read: " + as_sentence(reply.error)}, true});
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
  policies_ = names;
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
    if (path == "identity/entity/name/") {
      std::erase_if(names, is_entity_of_login);
    }
    queries = queries_below(path, names, manifest_.writes);
  }
  read_items(path, std::move(queries), endpoint, manifest_.writes);
}

void Collector::read_items(const std::string& folder,
                           std::vector<BaoQuery> queries,
                           const Endpoint& endpoint,
                           std::vector<Item>& list) {
  if (queries.empty()) {
    return;
  }
  // All items of a folder have one schema.
  queries.push_back({queries.front().path, BaoQuery::Help});
  const auto replies = session_.read(queries);
  if (!has_value(replies.back(), "The schema of " + folder, list)) {
    return;
  }
  Object fields = request_fields(replies.back().body);
  if (endpoint.type == "transit") {
    // Of the key's config. Its lowest versions would not fit the new key of another cluster.
    fields["deletion_allowed"] = Object{{"type", "boolean"}};
  }
  for (std::size_t i = 0; i + 1 < queries.size(); ++i) {
    if (!has_value(replies[i], queries[i].path, list)) {
      continue;
    }
    const IdentityContext context{source_, manifest_.bao_namespace, mounts_, references_};
    auto item = endpoint.type == "identity"
                    ? identity_item(queries[i].path, endpoint, replies[i].data(), fields, context)
                    : write_item(queries[i].path, endpoint, replies[i].data(), fields);
    if (item) {
      list.push_back(std::move(*item));
    }
  }
}

/// Such an entity counts once somebody has made it a member, given it a policy, or disabled it.
/// REQUIRES: all other items are read.
void Collector::read_entities_of_logins(const Endpoint& endpoint) {
  const std::string folder = "identity/entity/name/";
  const auto listed = session_.read("identity/entity/id/", BaoQuery::List);
  if (!has_value(listed, "identity/entity/id/", manifest_.writes)) {
    return;
  }
  const std::string others = manifest_text(manifest_);
  std::set<std::string> named;
  std::vector<std::string> names;
  for (const auto& id : sorted_keys(listed)) {
    const Object& entity = kube::object_at(listed.data(), {"key_info", id});
    const std::string name(kube::text_at(entity, {"name"}));
    if (is_entity_of_login(name) && others.find(id) != std::string::npos) {
      named.insert(name);
    } else if (is_entity_of_login(name) && !is_entity_of_operator(entity)) {
      names.push_back(name);
    }
  }
  if (names.size() > kMostEntitiesOfLogins) {
    manifest_.comments.push_back(
        std::to_string(names.size()) +
        " entities that OpenBao made at logins were not read. If one has policies or is disabled, "
        "give it a name that does not begin with entity_.");
    names.clear();
  }
  names.insert(names.end(), named.begin(), named.end());
  std::ranges::sort(names);
  std::vector<Item> items;
  auto queries = queries_below(folder, names, items);
  read_items(folder, std::move(queries), endpoint, items);
  std::erase_if(items, [&](const Item& item) {
    return !says_more_than_login(item) &&
           !named.contains(std::string(
               text_at(item.fields, schema::kDeclaredWrite.path).substr(folder.size())));
  });
  // Groups come behind their members.
  const auto first = std::ranges::find_if(manifest_.writes, [](const Item& item) {
    return text_at(item.fields, schema::kDeclaredWrite.path).starts_with("identity/");
  });
  manifest_.writes.insert(first, items.begin(), items.end());
}

void Collector::mention_namespaces() {
  const std::string parent = manifest_.bao_namespace.empty() ? "" : manifest_.bao_namespace + "/";
  for (const auto& child : sorted_keys(session_.read("sys/namespaces", BaoQuery::List))) {
    manifest_.comments.push_back("A namespace needs its own export: --bao-namespace " + parent +
                                 child.substr(0, child.find('/')));
  }
}

/// In an empty cluster, a role would otherwise wait for a policy that this one does not have
/// either.
void Collector::allow_missing_policies() {
  for (Item& item : manifest_.writes) {
    const Object data = object_at(item.fields, schema::kDeclaredWrite.data);
    for (const std::string_view field : {"token_policies", "policies"}) {
      for (const std::string& name : strings_in(kube::array_at(data, {field}))) {
        if (!policies_.empty() && !std::ranges::binary_search(policies_, name)) {
          put_at(item.fields, schema::kDeclaredWrite.allowMissingPolicies) = true;
        }
      }
    }
  }
}

Collected Collector::run() {
  const auto lists = session_.read(std::vector<BaoQuery>{{"sys/mounts"}, {"sys/auth"}});
  for (const auto& list : lists) {
    if (!list.ok()) {
      return {list};
    }
  }
  mention_namespaces();
  read_policies();
  mounts_ = mounts_in(lists[0].data(), lists[1].data());
  for (const auto& method : lists[1].data()) {
    const std::string path = "auth/" + std::string(method.key().substr(0, method.key().size() - 1));
    if (is_declarable(path)) {
      references_.add_accessor(kube::text_at(lists[1].data(), {method.key(), "accessor"}), path);
    }
  }
  for (const Mount& mount : mounts_) {
    if (!is_declarable(mount.path)) {
      manifest_.mounts.push_back(undeclarable(mount.path));
      continue;
    }
    if (Item item = mount_item(mount);
        !mount.built_in() || (mount.kind == "auth/token" &&
                              at(item.fields, schema::kDeclaredMount.config).is_object())) {
      manifest_.mounts.push_back(std::move(item));
    }
    for (const Endpoint& endpoint : endpoints()) {
      const bool elsewhere = endpoint.only_in_root && !manifest_.bao_namespace.empty();
      if (endpoint.type == mount.kind && !elsewhere && !collected_.failure) {
        read_endpoint(mount.path + "/" + std::string(endpoint.path), endpoint);
      }
    }
  }
  if (!collected_.failure) {
    read_entities_of_logins(*std::ranges::find(endpoints(), "entity/name/", &Endpoint::path));
  }
  allow_missing_policies();
  references_.put_into(manifest_);
  return std::move(collected_);
}

}  // namespace

Collected collect(BaoSession& session,
                  const Source& source,
                  Manifest& manifest,
                  const std::function<void(const std::string&)>& progress) {
  return Collector(session, source, manifest, progress).run();
}

}  // namespace baokeeper::plugin::exported
