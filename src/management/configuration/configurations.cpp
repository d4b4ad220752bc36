#include "configurations.hpp"

#include "../access/accesses.hpp"
#include "finalizer.hpp"

#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <numeric>

namespace baokeeper::management {
namespace {

constexpr std::chrono::seconds kCompareEvery{60};

/// Who declares each item of a cluster: the oldest configuration that names it.
using Owners = std::map<Place, std::string>;

/// OpenBao turns the names of most roles and users into lower case.
Place folded(Place place) {
  place.name = lower(place.name);
  return place;
}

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
    for (const Item& item : read_items(configuration)) {
      owners.try_emplace(item, kube::key_of(configuration).name);
    }
  }
  return owners;
}

async::Task<Outcome> sync_item(Comparison& run, const Owners& owners, Item item, Line& line) {
  if (auto refused = why_refused(item, item.deletes)) {
    co_return std::move(*refused);
  }
  const auto owner = owners.find(item);
  if (owner != owners.end() && owner->second != run.declared.ref().key.name) {
    line.applied.clear();
    co_return Outcome{
        "ItemDeclaredTwice",
        fmt::format(
            "OpenBaoConfiguration {} declares this too, and is older. Remove one of the two.",
            owner->second)};
  }
  if (&*std::ranges::find_if(run.lines, [&item](const Place& one) { return one == item; }) !=
      &line) {
    co_return Outcome{"ItemDeclaredTwice",
                      "The manifest declares this twice. Remove one of the two."};
  }
  if (item.kind == Kind::Policy) {
    co_return co_await sync_policy(run, std::move(item), line);
  }
  if (item.kind == Kind::Mount) {
    co_return co_await sync_mount(run, std::move(item), line);
  }
  co_return co_await sync_write(run, std::move(item), line);
}

/// An item that OpenBao refuses may need one that comes later, so it gets another try.
async::Task<void> sync_items(Comparison& run, const Owners& owners, std::vector<Item> items) {
  std::vector<std::size_t> open(items.size());
  std::iota(open.begin(), open.end(), 0);
  while (!open.empty()) {
    std::vector<std::size_t> refused;
    bool wrote_later = false;
    for (const std::size_t index : open) {
      Line& line = run.lines[index];
      const std::size_t writes = run.pass.writes;
      Outcome outcome = co_await sync_item(run, owners, items[index], line);
      if (run.pass.stopped) {
        co_return;
      }
      wrote_later =
          wrote_later || (!refused.empty() && outcome.good() && run.pass.writes != writes);
      if (outcome.reason == "RefusedByOpenBao") {
        refused.push_back(index);
      }
      // A moment without the API server is no news about the item.
      line.outcome = outcome.waits() && line.applied == items[index].digest ? line.outcome
                                                                            : std::move(outcome);
      line.deletes = items[index].deletes && !line.applied.empty() && !why_refused(line, true);
      if (run.pass.memory.access.has_news) {
        Declared* const unconfirmed = std::exchange(run.pass.unconfirmed, nullptr);
        co_await reconcile_accesses(run.pass);
        run.pass.unconfirmed = unconfirmed;
      }
    }
    open = wrote_later ? std::move(refused) : std::vector<std::size_t>();
  }
}

std::optional<Outcome> why_removal_waits(const Comparison& run,
                                         const Owners& owners,
                                         const Line& line,
                                         std::size_t declared) {
  // A mistake in the same edit may be why the item is no longer there.
  for (std::size_t index = 0; index < declared; ++index) {
    if (!run.lines[index].outcome.good()) {
      return Outcome{"DeletionWaits",
                     fmt::format("It has left the manifest, and is deleted once {} is in sync.",
                                 run.lines[index].text())};
    }
  }
  for (const auto& [place, owner] : owners) {
    if (line.kind == Kind::Mount && place.kind == Kind::Write &&
        place.endpoint().starts_with(line.root() + line.name + "/")) {
      return Outcome{"DeletionWaits",
                     fmt::format("It has left the manifest, and OpenBaoConfiguration {} still "
                                 "declares {}. Remove that, or declare the mount again.",
                                 owner,
                                 place.text())};
    }
  }
  return std::nullopt;
}

async::Task<void> remove_left(Comparison& run, const Owners& owners, std::vector<Line> before) {
  const std::size_t declared = run.lines.size();
  const bool adds_mount = std::ranges::any_of(run.lines, [&before](const Place& line) {
    return line.kind == Kind::Mount &&
           std::ranges::none_of(before, [&line](const Place& one) { return one == line; });
  });
  std::erase_if(before, [&](const Line& line) {
    const auto is_same = [&line](const auto& owner) { return folded(owner.first) == folded(line); };
    return !line.deletes || why_refused(line, true) || std::ranges::any_of(owners, is_same);
  });
  std::ranges::reverse(before);  // what needs another item goes before it
  for (Line& line : before) {
    const bool has_just_left = !line.outcome.waits() && line.outcome.reason != "SnapshotImpossible";
    if (line.kind == Kind::Mount && adds_mount && has_just_left && !run.pass.stopped) {
      run.event(true,
                "MountDiffers",
                line,
                "It stays, because the same edit adds another mount and may be a changed path. To "
                "delete it, declare it again "
                "and remove it in an edit of its own.");
      continue;
    }
    std::optional<Outcome> outcome = why_removal_waits(run, owners, line, declared);
    if (!outcome) {
      run.pass.unconfirmed = &run.declared;
      outcome = co_await remove_item(run, line);
    }
    if (outcome) {
      line.outcome = run.pass.stopped ? line.outcome : std::move(*outcome);
      run.lines.push_back(std::move(line));
    }
  }
  std::reverse(run.lines.begin() + static_cast<std::ptrdiff_t>(declared), run.lines.end());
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
  for (const Item& item : items) {
    const auto known =
        std::ranges::find_if(before, [&item](const Place& line) { return line == item; });
    run.lines.push_back(known == before.end() ? Line{item} : *known);
    run.lines.back().snapshot_requested.reset();
  }
  const Owners owners = owners_of(pass);
  pass.unconfirmed = &declared;
  co_await sync_items(run, owners, items);
  co_await remove_left(run, owners, before);
  pass.unconfirmed = nullptr;
  if (pass.stopped) {
    co_return;
  }
  const Outcome outcome = summary(run.lines);
  const bool is_news = outcome != declared.outcome();
  if (!deleting || !run.lines.empty()) {
    written = co_await report(services, declared, outcome, to_json(run.lines));
  }
  if (written && is_news && !outcome.good() && !outcome.waits()) {
    emit_event(services, declared, true, outcome);
  }
  if (written) {
    written =
        co_await set_finalizer(services, declared, any_deletes(items) || any_deletes(run.lines));
  }
  memory.awaited_cluster = run.awaits_snapshot ? pass.cluster_digest() : 0;
  if (written && outcome.good()) {
    memory.retry = {.at = pass.now() + kCompareEvery};
  } else {
    memory.retry.later(pass.now());
  }
}

}  // namespace

async::Task<void> reconcile_configurations(Pass& pass) {
  const Declarations& declarations = pass.services.declarations;
  auto& memories = pass.memory.configurations;
  std::vector<ObjectKey> keys;
  for (const auto* cached :
       declarations.of_cluster(pass.cluster->key, kube::kOpenBaoConfigurations)) {
    keys.push_back(cached->key());
  }
  std::erase_if(memories, [&keys](const auto& one) {
    return std::ranges::find(keys, one.first, &ObjectKey::name) == keys.end();
  });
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
  if (pass.memory.access.retry.at == async::TimePoint() && !pass.stopped) {
    co_await reconcile_accesses(pass);
  }
}

}  // namespace baokeeper::management
