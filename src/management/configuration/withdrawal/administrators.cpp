// Finds the ways in which an administrator logs in, as OpenBao has them now. A way is all that it
// needs: a policy, a user or role, and the groups, entity and alias between them. It begins at what
// manifests declare, because a root token or a user made by hand may be one that nobody has.
#include "withdrawal.hpp"

#include <ranges>

namespace baokeeper::management {
namespace {

using Way = std::vector<Place>;

/// A group may have thousands of members, and one that stays is enough.
constexpr std::size_t kMostSteps = 256;

struct Search {
  Comparison& run;
  std::vector<Place> known;                       // the writes that are declared, or leave now
  std::map<std::string, bool> policies;           // whether each is an administrator's
  std::vector<std::pair<Way, std::string>> open;  // a way so far, and the path that continues it
  std::vector<Way> ways;
};

Way and_write(Way way, std::string path) {
  way.push_back({Kind::Write, {}, std::move(path)});
  return way;
}

std::vector<std::string> policies_in(const kube::Object& fields) {
  auto names = words_of(kube::at(fields, {"token_policies"}));
  std::ranges::move(words_of(kube::at(fields, {"policies"})), std::back_inserter(names));
  std::ranges::transform(names, names.begin(), folded);
  return names;
}

async::Task<Result<std::set<std::string>>> administrators_among(Search& search,
                                                                std::vector<std::string> names) {
  std::set<std::string> found;
  for (const std::string& name : names) {
    if (!search.policies.contains(name) && api::is_declarable_path(name)) {
      const auto shown = co_await search.run.pass.find("sys/policies/acl/" + name);
      CO_RETURN_IF_ERROR(shown);
      search.policies[name] = is_administrators_policy(kube::text_at(*shown, {"policy"}));
    }
    if (search.policies[name]) {
      found.insert(name);
    }
  }
  co_return found;
}

void follow_alias(Search& search, Way way, const kube::Object& alias, std::string_view kind) {
  const std::string mount(kube::text_at(alias, {"mount_path"}));
  const std::string_view name = kube::text_at(alias, {"name"});
  way = and_write(std::move(way), fmt::format("identity/{}-alias/name/{}", kind, name));
  if (kube::text_at(alias, {"mount_type"}) == "userpass") {
    search.open.emplace_back(std::move(way), fmt::format("{}users/{}", mount, name));
    return;
  }
  const std::size_t before = search.open.size();
  for (const Place& place : search.known) {
    if (is_one_of(place.name, fmt::format("{0}role/+ {0}certs/+", mount))) {
      search.open.emplace_back(way, place.name);
    }
  }
  if (search.open.size() == before &&
      !mount.empty()) {  // its logins are made by hand, or need none
    search.ways.push_back(and_write(std::move(way), mount + "login"));
  }
}

Effect follow(Search& search, Way way, std::string path) {
  const auto shown = co_await search.run.pass.find(path);
  CO_RETURN_IF_ERROR(shown);
  if (shown->empty() || kube::flag_at(*shown, {"disabled"})) {
    co_return Done{};
  }
  if (path.starts_with("auth/")) {
    search.ways.push_back(and_write(std::move(way), path));
    co_return Done{};
  }
  const std::string_view kind = path.starts_with("identity/group/") ? "group" : "entity";
  way = and_write(std::move(way),
                  fmt::format("identity/{}/name/{}", kind, kube::text_at(*shown, {"name"})));
  for (const kube::Object& alias : shown_aliases(*shown)) {
    follow_alias(search, way, alias, kind);
  }
  for (const std::string_view member : {"group", "entity"}) {
    for (const std::string& id :
         words_of(kube::at(*shown, {fmt::format("member_{}_ids", member)}))) {
      if (kube::at(*shown, {"type"}) != "external") {
        search.open.emplace_back(way, fmt::format("identity/{}/id/{}", member, id));
      }
    }
  }
  co_return Done{};
}

/// One that is declared is read only if its manifest makes it an administrator.
Effect begin_at(Search& search, Place place) {
  const auto& declared = search.run.owners.writes();
  if (const auto found = declared.find(place); found != declared.end()) {
    const auto named = co_await administrators_among(search, policies_in(found->second));
    if (!named || named->empty()) {
      co_return done_or_error(named);
    }
  }
  const bool is_part = place.name.ends_with("/policies") && place.name.starts_with("auth/");
  const std::string path = is_part ? place.name.substr(0, place.name.rfind('/')) : place.name;
  const auto shown = co_await search.run.pass.read(path);
  if (!shown) {
    co_return means_no_value(shown.error(), {}) ? Result<Done>(Done{}) : shown.error();
  }
  const auto held = co_await administrators_among(search, policies_in(*shown));
  CO_RETURN_IF_ERROR(held);
  for (const std::string& policy : *held) {
    search.open.emplace_back(Way{{Kind::Policy, {}, policy}, place}, path);
  }
  co_return Done{};
}

/// Those of `left` that take a part of `way` with them.
std::vector<Place> leaving_of(const Way& way, const std::vector<Line>& left) {
  std::vector<Place> leaving;
  for (const Line& line : left) {
    const auto takes = [&line](const Place& part) {
      return line.kind == Kind::Mount
                 ? is_within(part, line)
                 : line.kind == part.kind && folded(line.name) == folded(part.name);
    };
    if (line.deletes && line.ns.empty() && std::ranges::any_of(way, takes)) {
      leaving.push_back(line);
    }
  }
  return leaving;
}

}  // namespace

/// In HCL and in JSON alike, a quoted path comes before its quoted capabilities.
bool is_administrators_policy(std::string_view rules) {
  std::string_view path;
  for (auto at = rules.find_first_of("\"#/"); at != std::string_view::npos;
       at = rules.find_first_of("\"#/", at)) {
    const bool is_text = rules[at] == '"';
    const std::string_view end_mark = is_text                              ? "\""
                                      : rules.substr(at).starts_with("/*") ? "*/"
                                                                           : "\n";
    const std::size_t end = std::min(rules.find(end_mark, at + 1), rules.size());
    const std::string_view word = rules.substr(at + 1, end - at - 1);
    if (is_text && is_one_of(word, "update write") &&
        (is_one_of("sys/policies/acl/any", path) || is_one_of("sys/policy/any", path))) {
      return true;
    }
    if (is_text && word.find_first_of("*/") != std::string_view::npos) {
      path = word.substr(word.starts_with('/') ? 1 : 0);
    }
    at = end + end_mark.size();
  }
  return false;
}

async::Task<Result<std::set<Place>>> find_last_logins(Comparison& run) {
  Search search{run};
  const auto add = [&search](const Place& place) {
    if (place.kind == Kind::Write && place.ns.empty() && api::is_declarable_path(place.name) &&
        is_one_of(place.name, "auth/* identity/group/* identity/entity/*") &&
        !place.name.ends_with("secret-id") && place.name.find("/login") == std::string::npos) {
      search.known.push_back(place);
    }
  };
  std::ranges::for_each(run.owners.writes() | std::views::keys, add);
  std::ranges::for_each(run.left | std::views::filter(&Line::deletes), add);
  for (const Place& place : search.known) {
    const auto begun = co_await begin_at(search, place);
    CO_RETURN_IF_ERROR(begun);
  }
  for (std::size_t next = 0; next < std::min(search.open.size(), kMostSteps); ++next) {
    const auto followed =
        co_await follow(search, search.open[next].first, search.open[next].second);
    CO_RETURN_IF_ERROR(followed);
  }
  std::set<Place> last;
  for (const Way& way : search.ways) {
    const std::vector<Place> leaving = leaving_of(way, run.left);
    if (leaving.empty()) {
      co_return std::set<Place>();
    }
    last.insert(leaving.begin(), leaving.end());
  }
  co_return last;
}

}  // namespace baokeeper::management
