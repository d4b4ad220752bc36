// What a declared role or group may still have given: after a change by hand that somebody has
// undone, under a former alias, or under an earlier release, which revoked nothing.
#include "../../revocation/revocation.hpp"
#include "../writes.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

/// Somebody who changes a role again and again must not fill its record.
constexpr std::size_t kMostStates = 8;

/// Nothing says when a person will undo a change, so the record keeps the rights meanwhile.
Effect follow_changes_by_hand(
    Pass& pass, Duty duty, kube::Object shown, Record& record, Outcome outcome) {
  if (outcome.reason == "UndeclaredChange" || outcome.reason == "Drifted") {
    const kube::json::value rights = rights_in(duty, shown);
    if (std::ranges::count(record.wider, rights) == 0) {
      record.wider.resize(std::min(record.wider.size(), kMostStates - 1));
      record.wider.push_back(rights);
    }
  }
  for (; outcome.good() && !record.wider.empty(); record.wider.pop_back()) {
    read_into(duty.before, record.wider.back());
    const auto taken = co_await take_on(pass, duty);
    CO_RETURN_IF_ERROR(taken);
  }
  co_return Done{};
}

}  // namespace

std::optional<Duty> duty_of(const Comparison& run, const WriteView& view) {
  const Mount mount{view.mount, {{"type", view.mount_type}}};
  auto duty = duty_for(view.item, mount, view.live.value_or(kube::Object()));
  if (duty) {
    duty->configuration = run.name;
  }
  return duty;
}

std::optional<Outcome> why_former_tokens_are_listed(api::WallTime time,
                                                    api::WallTime now,
                                                    std::string_view way_out) {
  if (now >= time + kLongestLease) {
    return std::nullopt;
  }
  return told("LeftBehind",
              "Tokens or leases from before {} may have its former rights, because an earlier "
              "release did not revoke them. To revoke them, {}.",
              format_rfc3339(time),
              way_out);
}

async::Task<Outcome> follow_former_rights(
    Comparison& run, const WriteView& view, Record& record, Outcome outcome, bool is_revised) {
  const kube::Object shown = view.live.value_or(kube::Object());
  auto duty = duty_of(run, view);
  const bool shows_role = duty && (view.mount == "identity" ? !listed_item(view.item.name)
                                                            : duty->role == view.item.name);
  if (shows_role) {
    const auto followed = co_await follow_changes_by_hand(run.pass, *duty, shown, record, outcome);
    CO_REFUSE_IF_ERROR(followed, "store which tokens it has to revoke");
  }
  if (duty && is_revised && !record.narrowed.empty()) {
    duty->until = std::exchange(record.narrowed, {});
    const auto taken = co_await take_on(run.pass, *duty);
    CO_REFUSE_IF_ERROR(taken, "store which tokens it has to revoke");
  }
  if (const auto time = parse_rfc3339(record.narrowed)) {
    const auto listed =
        why_former_tokens_are_listed(*time, run.pass.wall_now(), "give the item a new revision");
    outcome = listed ? outcome.and_also(*listed) : outcome;
  }
  std::set<std::string> members;
  read_into(members, kube::at(shown, {"member_entity_ids"}));
  std::erase_if(record.earlier, [&members](const auto& id) { return !members.contains(id); });
  if (!record.earlier.empty()) {
    outcome = outcome.and_also({"LeftBehind",
                                "It keeps the members of an alias that it had under an earlier "
                                "release. Delete the group in OpenBao, and the operator makes it "
                                "again without them."});
  }
  co_return outcome;
}

/// OpenBao drops a member only when it logs in at the mount of the group's alias, and lets nobody
/// write the members of an external group.
Problem drop_former_members(Comparison& run, WriteView& view, Line& line) {
  if (!view.live || view.aliases.empty() || kube::at(*view.live, {"type"}) != "external" ||
      is_zero(kube::at(*view.live, {"member_entity_ids"})) ||
      kube::text_at(*view.live, {"alias", "mount_accessor"}) == view.aliases.front().accessor ||
      !may_overwrite(view.item, view.line, view.corrects, true)) {
    co_return std::nullopt;
  }
  auto done =
      co_await with_duty(run.pass, duty_of(run, view), run.pass.remove(view.item.endpoint()));
  CO_REFUSE_IF_ERROR(done, "delete it with the members of its former alias");
  run.event(view.item,
            {"WriteWarning",
             "Its alias moves to another mount, so it is made again without its former members. It "
             "gets a new ID: correct what names the former one outside of manifests."});
  run.resolved.clear();
  for (auto& [name, memory] : run.pass.memory.configurations) {
    memory.is_outdated = true;
  }
  run.pass.requeue_at(run.pass.now());
  line.uuid = view.line.uuid = "";
  done = co_await read_live(run.pass, view);
  CO_REFUSE_IF_ERROR(done, "read it");
  co_return std::nullopt;
}

}  // namespace baokeeper::management
