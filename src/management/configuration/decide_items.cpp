#include "decide_items.hpp"

#include "../decide_values.hpp"
#include "decide_traits.hpp"
#include "names/names.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::management {
namespace {

constexpr std::array<std::string_view, 3> kKindNames{"Policy", "Mount", "Write"};
constexpr std::string_view kDelete = "Delete";
constexpr std::string_view kRetain = "Retain";

std::string_view name_of(Kind kind) { return kKindNames.at(static_cast<std::size_t>(kind)); }

int rank_of(const Item& item) {
  if (item.kind != Kind::Write) {
    return static_cast<int>(item.kind);
  }
  // A mount's first CA must be there before a further one, or it would take that one for its own.
  const bool is_further_ca =
      !item.label.empty() && item.name.find("/generate/") != std::string::npos;
  // A login may need a secret ID that the same comparison replaces.
  const bool is_login = item.name.starts_with("auth/") && item.name.ends_with("/login");
  if (rotates_password(item.name) || is_further_ca || is_login) {
    return 5;
  }
  if (item.name.starts_with("sys/quotas/")) {
    return -1;  // a quota that is too low would hold up all that comes before it
  }
  if (item.name.starts_with("sys/")) {
    return 2;
  }
  const auto config = ("/" + item.name + "/").find("/config/");
  const bool of_key = item.name.find("/keys/") < config;  // transit/keys/NAME/config needs its key
  return config != std::string::npos && !of_key ? 3 : 4;
}

Item make_item(Kind kind,
               const kube::Object& configuration,
               std::string_view name,
               const kube::Object& element,
               const schema::Text& policy) {
  constexpr std::size_t kDigestDigits = 16;
  const auto ns = plain_name(text_at(configuration, schema::kOpenBaoConfiguration.spec.namespace_));
  Item item{place_named(kind, ns == "root" ? "" : ns, name), element};
  item.name = kind == Kind::Write
                  ? name_of_write(item.name, object_at(element, schema::kDeclaredWrite.data))
                  : plain_name(name);
  item.deletes = text_at(element, policy) == kDelete;
  item.retains = text_at(element, policy) == kRetain;
  erase_at(item.written, policy);
  item.digest = sha256_hex(kube::canonical_text(item.written)).substr(0, kDigestDigits);
  return item;
}

void put_text(kube::Object& object, const schema::Text& field, std::string_view text) {
  if (!text.empty()) {
    put_at(object, field) = text;
  }
}

void put_list(kube::Object& object, const schema::List& field, const std::set<std::string>& list) {
  if (!list.empty()) {
    put_at(object, field) = kube::json::value_from(list);
  }
}

std::optional<api::WallTime> time_in(std::string_view text) {
  const auto time = parse_rfc3339(text);
  return time ? std::optional<api::WallTime>(*time) : std::nullopt;
}

}  // namespace

std::string Place::text() const {
  return fmt::format("{} {}{}{}", lower(name_of(kind)), root(), name, label);
}

Place place_named(Kind kind, std::string_view ns, std::string_view name) {
  const std::size_t end = std::min(kind == Kind::Write ? name.find('#') : name.size(), name.size());
  return {kind, std::string(ns), std::string(name.substr(0, end)), std::string(name.substr(end))};
}

std::string Place::endpoint() const {
  return root() + (kind == Kind::Policy  ? "sys/policies/acl/" + name
                   : kind == Kind::Mount ? mount_endpoint(name)
                                         : name);
}

std::vector<Item> read_items(const kube::Object& configuration) {
  const auto& spec = schema::kOpenBaoConfiguration.spec;
  std::multimap<int, Item> ranked;  // equal ranks keep their order
  const auto add = [&](Kind kind, const schema::List& list, const auto& name, const auto& policy) {
    for (const auto& element : array_at(configuration, list)) {
      if (const auto* object = element.if_object()) {
        const Item item = make_item(kind, configuration, text_at(*object, name), *object, policy);
        ranked.emplace(rank_of(item), item);
      }
    }
  };
  const auto& policy = schema::kDeclaredPolicy;
  add(Kind::Policy, spec.policies, policy.name, policy.deletionPolicy);
  add(Kind::Mount, spec.mounts, schema::kDeclaredMount.path, schema::kDeclaredMount.deletionPolicy);
  add(Kind::Write, spec.writes, schema::kDeclaredWrite.path, schema::kDeclaredWrite.deletionPolicy);
  std::vector<Item> items;
  items.reserve(ranked.size());
  for (auto& [rank, item] : ranked) {
    items.push_back(std::move(item));
  }
  return items;
}

std::vector<Line> read_lines(const kube::json::array& stored) {
  const auto& key = schema::kItemStatus;
  std::vector<Line> lines;
  for (const auto& element : stored) {
    const kube::Object& object = element.is_object() ? element.get_object() : kube::Object();
    const auto* kind = std::ranges::find(kKindNames, text_at(object, key.kind));
    if (kind == kKindNames.end()) {
      continue;
    }
    Line line{place_named(static_cast<Kind>(kind - kKindNames.begin()),
                          text_at(object, key.namespace_),
                          text_at(object, key.name))};
    line.outcome = {Reason::from_text(text_at(object, key.state)),
                    std::string(text_at(object, key.message))};
    line.applied = text_at(object, key.applied);
    line.uuid = text_at(object, key.uuid);
    line.made = text_at(object, key.made);
    line.revision = text_at(object, key.revision);
    read_into(line.reported, at(object, key.reported));
    read_into(line.fields, at(object, key.fields));
    read_into(line.baseline, at(object, key.baseline));
    read_into(line.not_taken, at(object, key.notTaken));
    line.grants = flag_at(object, key.grantsAccess);
    line.by_default = line.grants && text_at(object, key.deletionPolicy).empty();
    line.deletes = line.grants || text_at(object, key.deletionPolicy) == kDelete;
    line.retains = text_at(object, key.deletionPolicy) == kRetain;
    line.left_at = time_in(text_at(object, key.leftAt));
    line.snapshot_requested = time_in(text_at(object, key.snapshotRequestedAt));
    lines.push_back(std::move(line));
  }
  return lines;
}

kube::json::array to_json(const std::vector<Line>& lines) {
  const auto& key = schema::kItemStatus;
  kube::json::array all;
  for (const Line& line : lines) {
    kube::Object object;
    put_text(object, key.kind, name_of(line.kind));
    put_text(object, key.namespace_, line.ns);
    put_text(object, key.name, line.name + line.label);
    put_text(object, key.state, line.outcome.reason.text());
    put_text(object, key.message, line.outcome.message);
    put_text(object, key.applied, line.applied);
    put_text(object, key.uuid, line.uuid);
    put_text(object, key.made, line.made);
    put_text(object, key.revision, line.revision);
    put_list(object, key.reported, line.reported);
    put_list(object, key.fields, line.fields);
    put_list(object, key.notTaken, line.not_taken);
    put_text(object,
             key.deletionPolicy,
             line.deletes && !line.by_default ? kDelete
             : line.retains                   ? kRetain
                                              : "");
    if (line.grants) {
      put_at(object, key.grantsAccess) = true;
    }
    put_text(object, key.leftAt, line.left_at ? format_rfc3339(*line.left_at) : "");
    put_text(object,
             key.snapshotRequestedAt,
             line.snapshot_requested ? format_rfc3339(*line.snapshot_requested) : "");
    if (!line.baseline.empty()) {
      put_at(object, key.baseline) = kube::json::value_from(line.baseline);
    }
    all.emplace_back(std::move(object));
  }
  return all;
}

std::optional<Outcome> why_refused(const Place& place, bool deletes) {
  const auto refused = [](std::string message) {
    return Outcome{"ItemInvalid", std::move(message)};
  };
  if (!place.ns.empty() && !api::is_plain_path(place.ns)) {
    return refused("spec.namespace: write a path such as team-a or team-a/dev.");
  }
  if (!api::is_declarable_path(place.name) ||
      (place.kind == Kind::Mount && place.name.ends_with("/tune"))) {
    return refused(
        "This is no path. Write names between single slashes, without ? # % \\ * and without a "
        "space at either end.");
  }
  if (!place.label.empty() && !api::is_plain_path(place.label.substr(1))) {
    return refused("Write letters, digits and hyphens after the #, as in pki/issue/web#shop.");
  }
  if (place.kind == Kind::Write && place.name.starts_with("auth/token/create")) {
    return refused(
        "The operator's own login may create no token. Declare an AppRole role with the token's "
        "policies and period, its secret-id, and a write to auth/approle/login with toSecret.");
  }
  const std::string endpoint = place.endpoint();
  if (api::reserved_for_operator(endpoint) ||
      api::reserved_for_operator(endpoint.substr(place.root().size()))) {
    return refused("This belongs to the operator, and no manifest may touch it. Use another name.");
  }
  if (place.kind != Kind::Write) {
    return std::nullopt;
  }
  if (!listed_item(place.name) && !references_in(kube::json::string(place.name)).empty()) {
    return refused("A path takes no reference. Write the name itself.");
  }
  const std::string path = lower(place.name) + "/";
  if (path.starts_with("sys/policies/acl/") || path.starts_with("sys/policy/")) {
    return refused("This is a policy. Declare it in spec.policies.");
  }
  if (path.starts_with("sys/mounts/") || path.starts_with("sys/auth/")) {
    return refused("This is a mount. Declare it in spec.mounts.");
  }
  if (path.starts_with("sys/audit/")) {
    return refused("This is an audit device. Declare it in the cluster's spec.audit.");
  }
  if (deletes && path.starts_with("sys/namespaces/")) {
    return refused(
        "The operator deletes no namespace, because its mounts and secrets would go too. Remove "
        "deletionPolicy.");
  }
  return std::nullopt;
}

const Line* line_at(const Place& place, const std::vector<Line>& lines) {
  const auto found = std::ranges::find_if(lines, [&](const Place& line) { return line == place; });
  return found == lines.end() ? nullptr : &*found;
}

Line line_of(const Item& item, const std::vector<Line>& before) {
  // An earlier version has called it by the path as it is written.
  const auto renamed = std::ranges::find_if(before, [&item](const Line& line) {
    return line.kind == item.kind && line.ns == item.ns && line.applied == item.digest;
  });
  const Line* known = line_at(item, before);
  Line line = known != nullptr ? *known : renamed != before.end() ? *renamed : Line();
  static_cast<Place&>(line) = item;
  line.left_at.reset();
  line.snapshot_requested.reset();
  return line;
}

Outcome summary(const std::vector<Line>& lines) {
  enum Rank { NeedsPerson, Revokes, Waits, LeftBehind, Unverified, InSync };
  const auto rank = [](const Line& line) {
    const Outcome& is = line.outcome;
    return !is.good()                  ? (is.waits()                ? Waits
                                          : is.reason == "Revoking" ? Revokes
                                                                    : NeedsPerson)
           : is.reason == "InSync"     ? InSync
           : is.reason == "Unverified" ? Unverified
                                       : LeftBehind;
  };
  const auto first = std::ranges::min_element(lines, {}, rank);
  if (first == lines.end() || rank(*first) == InSync) {
    return {"InSync", "OpenBao has every item as declared."};
  }
  const auto count = std::ranges::count_if(
      lines, [&](const Line& line) { return rank(line) <= std::max(rank(*first), Waits); });
  if (rank(*first) == Unverified) {
    return told("InSync",
                "OpenBao has every item as declared, except for what is Unverified. status.items "
                "has {} with that state, and says why.",
                count);
  }
  // The message may end with a command.
  const std::string more =
      count > 1 ? fmt::format(" (and {} more in status.items)", count - 1) : "";
  return told(first->outcome.reason, "{}{}: {}", first->text(), more, first->outcome.message);
}

}  // namespace baokeeper::management
