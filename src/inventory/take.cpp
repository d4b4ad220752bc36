// Each part is read by a task of its own, from the row that sources.cpp has for it.
#include "baokeeper/inventory/take.hpp"

#include "sources.hpp"

#include "baokeeper/base/json.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::inventory {
namespace {

constexpr std::size_t kFewestReads = 50;
/// Answers are much larger than the facts that are kept of them.
constexpr std::size_t kAnswersAtOnce = 512;

/// What the tasks of one inventory share.
struct Taking {
  Reader& reader;
  Bounds bounds;
  Inventory inventory{};
  std::size_t names_left = bounds.names_of_all_parts;
};

/// One part that is to be read.
struct Errand {
  Source source;
  std::string name_space;
  std::string place;
  std::size_t reads = 0;
};

void keep_names(Part& part, std::vector<std::string> sorted, std::size_t most) {
  part.count = std::ssize(sorted);
  if (sorted.size() > most) {
    part.below = sorted[most];
    sorted.resize(most);
  }
  for (std::string& name : sorted) {
    part.items[std::move(name)];
  }
}

void keep_tree(Part& part, Tree tree, bool with_names) {
  part.unknown = std::move(tree.unknown);
  part.count = tree.count;
  part.counted_all = tree.counted_all || !part.unknown.empty();
  if (with_names) {
    part.below = std::move(tree.below);
    for (std::string& name : tree.names) {
      part.items[std::move(name)];
    }
  }
  for (auto& [folder, why] : tree.unread) {
    part.items[folder][fact::kUnread] = std::move(why);
  }
}

void keep_key_set(Part& part, const Reply& reply) {
  for (const auto& key : json_members::array_at(reply.body, {"keys"})) {
    if (const auto* members = key.if_object()) {
      const std::string id(json_members::text_at(*members, {"kid"}));
      part.items[id][fact::kAlgorithm] = json_members::text_at(*members, {"alg"});
    }
  }
  part.count = std::ssize(part.items);
}

/// For the shapes that take one request.
void keep_reply(Part& part, const Errand& errand, const Reply& reply, std::size_t most) {
  using enum Source::Shape;
  const Source& source = errand.source;
  // An SSH mount that has no CA says so with status 400.
  const bool unset = source.kind == Kind::SshAuthority && reply.status == 400;
  if (!reply.ok()) {
    part.unknown = is_absent(reply) || unset ? "" : why_unread(reply);
    return;
  }
  if (source.shape == KeySet) {
    return keep_key_set(part, reply);
  }
  std::vector<std::string> names = keys_of(reply);
  if (source.shape == Single) {
    names.assign(1, "");
  } else if (source.shape == Map) {
    for (const auto& member : reply.data()) {
      names.emplace_back(member.key());
    }
  } else if (source.kind == Kind::Policies) {
    std::erase(names, "root");  // it has no text, and cannot be changed
  }
  std::ranges::sort(names);
  keep_names(part, std::move(names), most);
  for (auto& [name, facts] : part.items) {
    if (source.shape == Single) {
      facts = source.facts(reply.data());
    } else if (source.shape == Map) {
      facts = source.facts(json_members::object_at(reply.data(), {name}));
    } else if (source.shape == Table) {
      facts = source.facts(json_members::object_at(reply.data(), {"key_info", name}));
      facts[fact::kMount].insert(0, errand.name_space);
    }
  }
}

/// Leaves the part as many names as the inventory has room for.
void keep_within(Part& part, std::size_t& names_left) {
  if (part.items.size() > names_left) {
    const auto first = std::next(part.items.begin(), static_cast<std::ptrdiff_t>(names_left));
    part.below = part.below ? std::min(*part.below, first->first) : first->first;
    part.items.erase(first, part.items.end());
  }
  names_left -= part.items.size();
}

/// Reads the first items one by one.
async::Task<void> add_details(Reader& reader, Part& part, std::string folder, Errand errand) {
  std::vector<std::string> names;
  for (const auto& [name, facts] : part.items) {
    if (names.size() == errand.reads) {
      part.detailed = std::ssize(names);
      break;
    }
    if (facts.empty()) {
      names.push_back(name);
    }
  }
  for (std::size_t done = 0; done < names.size();) {
    std::vector<std::string> paths;
    while (paths.size() < kAnswersAtOnce && done + paths.size() < names.size()) {
      paths.push_back(folder + escaped(names[done + paths.size()]));
    }
    const auto replies = co_await reader.get_all(std::move(paths));
    for (const Reply& reply : replies) {
      const std::string& name = names[done++];
      if (reply.ok()) {
        part.items[name] = errand.source.facts(reply.data());
      } else if (is_absent(reply)) {  // deleted since it was listed
        part.items.erase(name);
        --part.count;
      } else {
        part.items[name][fact::kUnread] = why_unread(reply);
      }
    }
  }
}

async::Task<void> take_part(Taking& taking, Errand errand) {
  using enum Source::Shape;
  const Source& source = errand.source;
  const std::string path = escaped(errand.name_space + source.path);
  Part part{source.kind, errand.place};
  if (source.shape == Tree || source.shape == Count) {
    const bool named = source.shape == Tree;
    auto tree = co_await taking.reader.walk(path, errand.reads, named ? taking.bounds.names : 0);
    keep_tree(part, std::move(tree), named);
  } else {
    const std::string asked =
        source.shape == List || source.shape == Table ? path + "?list=true" : path;
    const Reply reply = co_await taking.reader.get(asked);
    keep_reply(part, errand, reply, taking.bounds.names);
  }
  keep_within(part, taking.names_left);
  if (source.facts != nullptr && (source.shape == List || source.shape == Tree)) {
    std::string folder = source.shape == Tree ? path : path + "/";
    if (!source.item_path.empty()) {
      folder = escaped(errand.name_space + source.item_path);
    }
    co_await add_details(taking.reader, part, std::move(folder), errand);
  }
  taking.inventory.parts.push_back(std::move(part));
}

/// `help` is the answer to a request for help on a path that no plugin has. That takes no right,
/// and only the plugin can say that it does not know the path.
Facts mount_facts(const Mount& mount, const Reply& help) {
  Facts facts{
      {fact::kType, mount.type}, {fact::kUuid, mount.uuid}, {fact::kAccessor, mount.accessor}};
  if (help.ok() || is_absent(help) || help.error.find("unsupported path") != std::string::npos) {
    facts[fact::kAnswers] = "yes";
  } else if (help.error.find("backend is nil") != std::string::npos) {
    facts[fact::kAnswers] = "no";
  } else {
    facts[fact::kUnread] = why_unread(help);
  }
  return facts;
}

/// Adds the errands of the mounts in sys/mounts or sys/auth.
async::Task<void> take_mounts(Taking& taking,
                              std::string name_space,
                              Kind kind,
                              std::vector<Errand>& errands) {
  const bool auth = kind == Kind::AuthMethods;
  const std::string table_path = escaped(name_space) + (auth ? "sys/auth" : "sys/mounts");
  const Reply table = co_await taking.reader.get(table_path);
  const std::vector<Mount> mounts = mounts_in(table, auth ? "auth/" : "");
  Part part{kind, name_space, mounts.empty() ? why_unread(table) : ""};
  part.count = std::ssize(mounts);
  std::vector<std::string> paths;
  for (const Mount& mount : mounts) {
    paths.push_back(escaped(name_space + mount.path) + "baokeeper-inventory?help=1");
  }
  const auto helps = co_await taking.reader.get_all(std::move(paths));
  const std::size_t share =
      taking.bounds.reads_of_all_mounts / std::max<std::size_t>(mounts.size(), 1);
  const std::size_t reads = std::min(taking.bounds.reads, std::max(share, kFewestReads));
  for (std::size_t index = 0; index < mounts.size(); ++index) {
    const std::string place = name_space + mounts[index].path;
    const Facts& facts = part.items[place] = mount_facts(mounts[index], helps[index]);
    const auto answers = facts.find(fact::kAnswers);
    if (answers == facts.end() || answers->second == "yes") {
      for (Source& source : sources_of(mounts[index])) {
        errands.push_back({std::move(source), name_space, place, reads});
      }
    }
    if (auto leases = source_of_leases(mounts[index])) {
      errands.push_back({std::move(*leases), name_space, place, reads});
    }
  }
  taking.inventory.parts.push_back(std::move(part));
}

async::Task<void> take_children(Taking& taking,
                                std::string name_space,
                                std::vector<std::string>& waiting) {
  const Reply listed = co_await taking.reader.list(escaped(name_space) + "sys/namespaces");
  // Vault without a license has no namespaces, and says so with 404 and words.
  Part part{
      Kind::Namespaces, name_space, listed.ok() || listed.status == 404 ? "" : why_unread(listed)};
  for (const std::string& key : keys_of(listed)) {
    waiting.push_back(name_space + key + (key.ends_with('/') ? "" : "/"));
    part.items[waiting.back()];
    ++part.count;
  }
  taking.inventory.parts.push_back(std::move(part));
}

async::Task<void> take_cluster(Taking& taking) {
  const Reply health = co_await taking.reader.get("sys/health");
  taking.inventory.version = json_members::text_at(health.body, {"version"});
  const std::string id(json_members::text_at(health.body, {"cluster_id"}));
  Part part{Kind::Cluster, "", id.empty() ? why_unread(health) : ""};
  if (!id.empty()) {
    part.items[""][fact::kId] = id;
    part.count = 1;
  }
  taking.inventory.parts.push_back(std::move(part));
}

}  // namespace

async::Task<Inventory> take(Reader& reader, Bounds bounds) {
  Taking taking{reader, bounds};
  std::vector<Errand> errands;
  std::vector<async::Task<void>> tasks;
  tasks.push_back(take_cluster(taking));
  for (std::vector<std::string> waiting(1); !waiting.empty();) {
    for (const std::string& name_space : std::exchange(waiting, {})) {
      tasks.push_back(take_children(taking, name_space, waiting));
      tasks.push_back(take_mounts(taking, name_space, Kind::Engines, errands));
      tasks.push_back(take_mounts(taking, name_space, Kind::AuthMethods, errands));
      for (Source& source : sources_of_namespace(name_space.empty())) {
        const std::size_t reads = source.kind == Kind::Policies ? bounds.names : bounds.reads;
        errands.push_back({std::move(source), name_space, name_space, reads});
      }
    }
    co_await reader.together(std::move(tasks));
    tasks.clear();
  }
  for (Errand& errand : errands) {
    tasks.push_back(take_part(taking, std::move(errand)));
  }
  co_await reader.together(std::move(tasks));
  std::ranges::sort(taking.inventory.parts, [](const Part& one, const Part& other) {
    return std::tie(one.kind, one.place) < std::tie(other.kind, other.place);
  });
  co_return std::move(taking.inventory);
}

}  // namespace baokeeper::inventory
