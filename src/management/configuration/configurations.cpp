#include "configurations.hpp"

#include "../access/accesses.hpp"
#include "writes.hpp"

#include <numeric>

namespace baokeeper::management {
namespace {

constexpr std::chrono::seconds kCompareEvery{60};
constexpr std::string_view kMayNeedLaterItem =
    "RefusedByOpenBao ValueMissing PolicyMissing CannotIssue EnforcementMissing AliasTaken";

Owners owners_of(const Pass& pass) {
  std::multimap<std::string, kube::Object> by_age;
  for (const auto* cached :
       pass.services.declarations.of_cluster(pass.cluster->key, kube::kOpenBaoConfigurations)) {
    if (const kube::Object one = kube::Store::parse(*cached); !cached->deleting()) {
      by_age.emplace(kube::text_at(one, {"metadata", "creationTimestamp"}), one);
    }
  }
  Owners owners;
  for (const auto& [created, configuration] : by_age) {
    owners.add(configuration);
  }
  return owners;
}

async::Task<Outcome> sync_item(Comparison& run, Item item, Line& line) {
  CO_RETURN_IF_PROBLEM(why_refused(item, item.deletes));
  const Claim claim{
      item, run.declared.ref().key.name, static_cast<std::size_t>(&line - run.lines.data())};
  const bool ignores_case = co_await has_other_spelling(run, item);
  if (auto twice = run.owners.why_declared_twice(item, claim, ignores_case)) {
    line.applied.clear();
    co_return std::move(*twice);
  }
  CO_RETURN_IF_PROBLEM(co_await restore_records_mount(run));
  run.ignored.clear();
  const bool is_new = line.applied != item.digest;
  auto syncing = item.kind == Kind::Write ? sync_write(run, item, line)
                                          : sync_policy_or_mount(run, item, line);
  const Outcome outcome = co_await std::move(syncing);
  if (run.ignored.empty() || !outcome.good()) {
    co_return outcome;
  }
  const Outcome ignored = told("Unverified",
                               "OpenBao has no field {} here, so that has no effect.",
                               fmt::join(run.ignored, ", "));
  if (is_new) {
    run.event(item, {"WriteWarning", ignored.message});
  }
  co_return outcome.and_also(ignored);
}

/// An item that fails may need one that comes later, so it gets another try. It begins at
/// `progress.done`, and counts there how far it has come.
async::Task<void> sync_items(Comparison& run, std::vector<Item> items, Progress& progress) {
  std::vector<std::size_t> open(items.size());
  std::iota(open.begin(), open.end(), 0);
  std::erase_if(open, [&](std::size_t index) {
    return index < progress.done && run.lines[index].outcome.good();
  });
  while (!open.empty()) {
    std::vector<std::size_t> refused;
    bool wrote_later = false;
    for (const std::size_t index : open) {
      Line& line = run.lines[index];
      const std::size_t writes = run.pass.writes;
      const bool was_applied = line.applied == items[index].digest;
      Outcome outcome = co_await sync_item(run, items[index], line);
      if (run.pass.stopped) {
        co_return;
      }
      progress.done = std::max(progress.done, index + 1);
      const bool is_news = run.pass.writes != writes ||
                           (!run.protections.empty() && line.name.starts_with("identity/") &&
                            (!line.outcome.good() || !was_applied));
      wrote_later = wrote_later || (!refused.empty() && outcome.good() && is_news);
      if (is_one_of(outcome.reason, kMayNeedLaterItem)) {
        refused.push_back(index);
      }
      // A moment without the API server is no news about the item.
      line.outcome = outcome.waits() && was_applied ? line.outcome : std::move(outcome);
      if (!line.applied.empty()) {
        line.reported.clear();
      } else if (line.outcome.reason == "Drifted") {
        line.reported = hashes_of_fields(items[index]);
      }
      line.deletes = items[index].deletes && !line.applied.empty() && !why_refused(line, true);
      line.retains = items[index].retains;
      if (run.pass.memory.access.has_news) {
        Declared* const unconfirmed = std::exchange(run.pass.unconfirmed, nullptr);
        co_await reconcile_accesses(run.pass);
        run.pass.unconfirmed = unconfirmed;
      }
    }
    open = wrote_later ? std::move(refused) : std::vector<std::size_t>();
  }
}

async::Task<void> compare_configuration(Pass& pass,
                                        Declared& declared,
                                        ConfigurationMemory& memory) {
  const Services& services = pass.services;
  const bool deleting = kube::is_deleting(declared.object);
  if (deleting) {
    const bool due = co_await may_delete_items(pass, declared, memory);
    if (!due) {
      co_return;
    }
  }
  const std::vector<Item> items = deleting ? std::vector<Item>() : read_items(declared.object);
  const std::vector<Line> before = stored_lines(declared.object);
  Result<Done> written =
      co_await set_finalizer(services, declared, any_deletes(items) || any_deletes(before));
  if (!written) {
    memory.retry.later(pass.now());
    co_return;
  }
  Comparison run{pass,
                 declared,
                 text_at(declared.object, schema::kOpenBaoConfiguration.spec.drift) != "Report"};
  Progress& progress = pass.memory.progress[declared.ref().key.name];
  if (std::exchange(progress.spec, spec_version(declared.object)) != progress.spec ||
      progress.lines.size() != items.size()) {
    progress.done = 0;
  }
  for (const Item& item : items) {
    const std::size_t index = run.lines.size();
    run.lines.push_back(index < progress.done ? progress.lines[index] : line_of(item, before));
    if (item.name.starts_with("sys/quotas/rate-limit/")) {
      pass.memory.quotas.insert(item.name.substr(item.name.rfind('/') + 1));
    }
  }
  run.owners = owners_of(pass);
  run.protections = protections_among(items);
  pass.manifests_were_edited();                             // from now on
  for (auto& [name, other] : pass.memory.configurations) {  // the edit may be what one waits for
    other.retry = declared.observed() || other.retry.pause.count() == 0 ? other.retry : Retry();
  }
  pass.unconfirmed = &declared;
  run.writes_before = pass.writes;
  run.left = lines_that_have_left(run, before);
  run.deleted = read_lines(array_at(declared.object, schema::kOpenBaoConfiguration.status.deleted));
  co_await sync_items(run, items, progress);
  progress.lines = pass.stopped_by_quota ? run.lines : std::vector<Line>();
  co_await remove_left(run);
  co_await find_left_behind(run);
  pass.unconfirmed = nullptr;
  if (pass.stopped) {
    co_return;
  }
  progress.compared = pass.now();
  const Outcome outcome = summary(run.lines);
  const bool is_news = outcome != declared.outcome();
  if (!deleting || !run.lines.empty()) {
    written =
        co_await report(services, declared, outcome, to_json(run.lines), to_json(run.deleted));
  }
  if (written && is_news && outcome.reason != "InSync" && !outcome.waits()) {
    emit_event(services, declared, outcome);
  }
  if (written) {
    written =
        co_await set_finalizer(services, declared, any_deletes(items) || any_deletes(run.lines));
  }
  memory.awaited_cluster = run.awaits_snapshot ? pass.cluster_digest() : 0;
  memory.retry.later(pass.now());
  memory.retry = written && outcome.good() ? Retry{pass.now() + kCompareEvery} : memory.retry;
  memory.retry = run.due == async::TimePoint::max() ? memory.retry : Retry{run.due};
}

/// Where a quota lets only a part through, an edit comes first, and then what has waited longest.
void sort_by_urgency(Pass& pass, std::vector<ObjectKey>& keys) {
  if (keys.size() < 2 || !pass.memory.has_met_quota) {
    return;
  }
  std::multimap<async::TimePoint, ObjectKey> ranked;
  for (const ObjectKey& key : keys) {
    const Progress& progress = pass.memory.progress[key.name];
    const kube::Cached* cached = pass.services.declarations.find(kube::kOpenBaoConfigurations, key);
    const bool edited = progress.spec != 0 && cached != nullptr &&
                        progress.spec != spec_version(kube::Store::parse(*cached));
    ranked.emplace(edited ? async::TimePoint::min() : progress.compared, key);
  }
  std::ranges::transform(ranked, keys.begin(), [](const auto& one) { return one.second; });
}

}  // namespace

async::Task<bool> has_other_spelling(Comparison& run, Place item) {
  if (!run.owners.has_other_spelling(item)) {
    co_return false;
  }
  const auto mounts = co_await run.mounts_of(item);
  const Mount* mount = mounts ? (*mounts)->serving(item.name) : nullptr;
  if (item.kind != Kind::Write || mount == nullptr || !ignores_case(*mount, item.name)) {
    co_return item.kind == Kind::Policy;
  }
  if (mount->type() != "ldap") {
    co_return true;
  }
  const auto config = co_await run.pass.read(item.root() + mount->path + "/config");
  co_return !config || !kube::flag_at(*config, {"case_sensitive_names"});
}

async::Task<void> reconcile_configurations(Pass& pass) {
  const Declarations& declarations = pass.services.declarations;
  auto& memories = pass.memory.configurations;
  std::vector<ObjectKey> keys;
  for (const auto* cached :
       declarations.of_cluster(pass.cluster->key, kube::kOpenBaoConfigurations)) {
    keys.push_back(cached->key());
  }
  pass.memory.looks_for_gone |=
      0 < std::erase_if(memories, [&keys](const auto& one) {
        return std::ranges::find(keys, one.first, &ObjectKey::name) == keys.end();
      });
  std::erase_if(pass.memory.progress,
                [&memories](const auto& one) { return !memories.contains(one.first); });
  sort_by_urgency(pass, keys);
  for (const ObjectKey& key : keys) {
    const kube::Cached* cached = declarations.find(kube::kOpenBaoConfigurations, key);
    if (cached == nullptr || (pass.stopped && !cached->deleting())) {
      continue;
    }
    ConfigurationMemory& memory = memories[key.name];
    if (memory.digest != cached->digest() ||
        (memory.awaited_cluster != 0 && memory.awaited_cluster != pass.cluster_digest())) {
      memory = {};
    }
    if (pass.now() >= memory.retry.at) {
      Declared declared(*cached);
      co_await compare_configuration(pass, declared, memory);
      memory.digest = pass.stopped ? 0 : declared.digest;
    }
    if (!pass.stopped) {
      pass.requeue_at(memory.retry.at);
    }
  }
  if (pass.memory.looks_for_gone && !pass.stopped) {
    const auto done = co_await report_gone_configurations(pass, owners_of(pass));
    pass.memory.looks_for_gone = !done;
  }
  if (pass.memory.access.retry.at == async::TimePoint() && !pass.stopped) {
    co_await reconcile_accesses(pass);
  }
}

}  // namespace baokeeper::management
