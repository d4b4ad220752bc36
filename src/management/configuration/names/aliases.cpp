// Gives a group or an entity the aliases that its item declares, and reads them back. An alias says
// who somebody is, and whoever has it may be disabled or have an MFA key. So it is never taken from
// a group or entity that no manifest has had.
#include "../../revocation/revocation.hpp"
#include "../writes.hpp"

namespace baokeeper::management {
namespace {

Outcome alias_taken(std::string_view alias, std::string_view holder) {
  return told("AliasTaken",
              "The alias {} belongs to {}. Declare that one in this item's place, or delete its "
              "alias in OpenBao.",
              alias,
              holder);
}

/// "identity/group" or "identity/entity".
std::string folder_of(const Place& item) { return item.name.substr(0, item.name.find("/name/")); }

/// It keeps its ID, and so its MFA keys and memberships.
Problem adopt_holder(Comparison& run, WriteView& view, kube::Object holder, Line former) {
  CO_RETURN_IF_PROBLEM(co_await inherit(run.pass, view, std::move(former)));
  const std::string folder = folder_of(view.item);
  const std::string path = fmt::format("{}/id/{}", folder, kube::text_at(holder, {"id"}));
  kube::Object body{{"name", view.item.name.substr((folder + "/name/").size())}};
  auto done = co_await run.pass.write(view.item.root() + path, std::move(body));
  CO_REFUSE_IF_ERROR(done, "give it its name");
  run.event(view.item, told("ItemAdopted", "It had the name {}.", kube::text_at(holder, {"name"})));
  done = co_await read_live(run.pass, view);
  CO_REFUSE_IF_ERROR(done, "read it");
  co_return std::nullopt;
}

}  // namespace

Problem resolve_aliases(Comparison& run, WriteView& view) {
  view.aliases = declared_aliases(view.item).value_or(view.aliases);
  for (Alias& alias : view.aliases) {
    kube::json::value name = kube::json::string(alias.name);
    CO_RETURN_IF_PROBLEM(co_await resolve_references(run, view.item, name));
    alias.name = name.get_string();
  }
  const auto mounts = co_await run.mounts_of(view.item);
  CO_REFUSE_IF_ERROR(mounts, "read the mounts");
  co_return declared_aliases(view.item) ? complete_aliases(view.item, **mounts, view.aliases)
                                        : std::nullopt;
}

Answer find_renamed(Comparison& run, Line line) {
  const std::string folder = folder_of(line);
  if (line.uuid.empty() || !is_one_of(folder, "identity/group identity/entity")) {
    co_return kube::Object();
  }
  const auto own = co_await run.pass.find(line.root() + folder + "/id/" + line.uuid);
  CO_RETURN_IF_ERROR(own);
  const Place now{
      line.kind, line.ns, fmt::format("{}/name/{}", folder, kube::text_at(*own, {"name"}))};
  co_return folded(now.name) == folded(line.name) || run.owners.declares(now) ? kube::Object()
                                                                              : own;
}

Problem claim_aliases(Comparison& run, WriteView& view) {
  const kube::json::value& owner = kube::at(view.fields, {"canonical_id"});
  if (view.live && listed_item(view.item.name) && owner.is_string() &&
      kube::text_at(*view.live, {"id"}) != view.line.uuid &&
      kube::at(*view.live, {"canonical_id"}) != owner && view.corrects) {
    co_return alias_taken(kube::text_at(*view.live, {"name"}),
                          kube::text_at(*view.live, {"canonical_id"}));
  }
  if (!view.live || kube::text_at(*view.live, {"id"}) != view.line.uuid) {
    const auto own = co_await find_renamed(run, view.line);
    CO_REFUSE_IF_ERROR(own, "read it");
    if (!own->empty() && (view.live || !view.corrects)) {
      co_return told("UndeclaredChange",
                     "Somebody has renamed it to {}. Delete that, or undo the change.",
                     kube::text_at(*own, {"name"}));
    }
    if (!own->empty()) {
      CO_RETURN_IF_PROBLEM(co_await adopt_holder(run, view, *own, view.line));
    }
  }
  const std::string folder = folder_of(view.item);
  for (Alias& alias : view.aliases) {
    if (view.live && !shown_alias(*view.live, alias).empty()) {
      continue;
    }
    kube::Object question{{"alias_name", alias.name}, {"alias_mount_accessor", alias.accessor}};
    const std::string path = "identity/lookup" + folder.substr(folder.find('/'));
    const auto answer = co_await run.pass.look_up(view.item.root() + path, std::move(question));
    CO_REFUSE_IF_ERROR(answer, "look for its alias");
    const kube::Object& holder = kube::object_at(*answer, {"data"});
    const std::string_view name = kube::text_at(holder, {"name"});
    const Place place{Kind::Write, view.item.ns, fmt::format("{}/name/{}", folder, name)};
    const bool is_free = !run.owners.declares(place);
    const Line* former = line_at(place, run.owners.lines());
    const bool was_ours = is_free && (former != nullptr || line_at(place, run.deleted) != nullptr);
    const bool is_of_login = is_free && view.corrects && name.starts_with("entity_") &&
                             shown_aliases(holder).size() == 1;
    const bool has_drifted = view.live && view.line.applied == view.item.digest &&
                             view.line.fields.contains(std::string(kAliasesField));
    if (!view.live && (was_ours || is_of_login)) {
      CO_RETURN_IF_PROBLEM(
          co_await adopt_holder(run, view, holder, former ? *former : Line{place}));
    } else if (was_ours || has_drifted) {
      alias.id = kube::text_at(shown_alias(holder, alias), {"id"});
    } else if (!holder.empty()) {
      co_return view.corrects
          ? alias_taken(alias.name, place.name)
          : drifted(fmt::format("has the alias {} at {}", alias.name, place.name));
    }
  }
  co_return std::nullopt;
}

Problem drop_former_aliases(Comparison& run, WriteView& view) {
  if (!view.live || !may_overwrite(view.item, view.line, view.corrects, true)) {
    co_return std::nullopt;
  }
  for (const AliasRequest& request : decide_aliases(view.item, *view.live, view.aliases)) {
    if (!request.body) {
      const auto done =
          co_await with_duty(run.pass, duty_of(run, view), run.pass.remove(request.path));
      CO_REFUSE_IF_ERROR(done, "delete an alias");
    }
  }
  co_return std::nullopt;
}

Problem sync_aliases(Comparison& run, WriteView& view, Line& line, bool existed) {
  const std::string field(kAliasesField);
  const std::vector<AliasRequest> requests = decide_aliases(view.item, *view.live, view.aliases);
  line.fields.insert(field);
  if (!requests.empty() && !may_overwrite(view.item, view.line, view.corrects, existed) &&
      !edited_since_reported(view.item, view.line).contains(field)) {
    line.applied = view.line.applied;
    co_return drifted("has other aliases");
  }
  for (const AliasRequest& request : requests) {
    auto sending = request.body
                       ? run.pass.write(request.path, *request.body)
                       : with_duty(run.pass, duty_of(run, view), run.pass.remove(request.path));
    auto done = co_await std::move(sending);
    CO_REFUSE_IF_ERROR(done, request.body ? "write its alias" : "delete an alias");
    done = co_await read_live(run.pass, view);
    CO_REFUSE_IF_ERROR(done, "read it");
  }
  if (!view.live || !decide_aliases(view.item, *view.live, view.aliases).empty()) {
    co_return value_not_taken({field});
  }
  if (!declared_aliases(view.item)) {
    line.fields.erase(field);
  }
  if (!requests.empty() && existed && view.line.applied == view.item.digest &&
      (view.line.outcome.good() || view.line.outcome.reason == "Drifted")) {
    run.drift_corrected(view.item);
  }
  co_return std::nullopt;
}

}  // namespace baokeeper::management
