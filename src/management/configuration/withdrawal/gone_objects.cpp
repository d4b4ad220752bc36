// The records of configurations that Kubernetes no longer has. Such an object may only be late, as
// in a cluster that starts from a backup. So nothing of it is deleted, unless a person has approved
// that for this very object.
#include "withdrawal.hpp"

namespace baokeeper::management {
namespace {

/// Takes those out of `left` that are gone now.
Effect delete_again(Comparison& run, std::vector<Line>& left) {
  for (Line line : std::vector(left.rbegin(), left.rend())) {
    const auto is_respelt = co_await has_other_spelling(run, line);
    CO_RETURN_IF_ERROR(is_respelt);
    if (!line.grants || *is_respelt) {
      continue;
    }
    if (const auto problem = co_await remove_item(run, line)) {
      co_return make_error(ErrorKind::Invalid, line.text() + ": " + problem->message);
    }
    std::erase_if(left, [&line](const Place& one) { return one == line && line.deletes; });
  }
  co_return Done{};
}

Effect follow_gone(Comparison& run) {
  const auto record = co_await read_record(run.pass, kOfConfiguration + run.name);
  CO_RETURN_IF_ERROR(record);
  run.listed = *record;
  std::vector<Line> left = read_lines(record->items);
  std::erase_if(left, [&run](const Line& line) { return run.owners.declares(line); });
  if (std::ranges::any_of(left, &Line::grants)) {
    const auto approved = co_await was_deletion_approved(run.pass, record->uuid);
    CO_RETURN_IF_ERROR(approved);
    if (*approved) {
      const auto deleted = co_await delete_again(run, left);
      CO_RETURN_IF_ERROR(deleted);
    }
  }
  // Somebody has removed the finalizer to keep them, so a later object of that name deletes none.
  std::ranges::for_each(left, &Line::keep);
  Record kept = *record;
  kept.items = to_json(left);
  const auto stored = co_await store_item_list(run, std::move(kept));
  CO_RETURN_IF_ERROR(stored);
  if (!left.empty()) {
    run.pass.event(
        told("LeftBehind",
             "OpenBaoConfiguration {} is deleted, and OpenBao still has {} of its items, "
             "such as {}. Apply an empty one of that name to list them.",
             run.name,
             left.size(),
             left.back().text()));
  }
  co_return Done{};
}

}  // namespace

Effect follow_gone_configurations(Pass& pass) {
  auto all = co_await read_record(pass, kOfAll);
  CO_RETURN_IF_ERROR(all);
  for (const std::string& name : std::set(all->seen)) {
    const ObjectKey key{pass.cluster->key.namespace_, name};
    const kube::Cached* cached =
        pass.services.store.find(kube::kOpenBaoClusters, pass.cluster->key);
    if (cached == nullptr ||
        pass.services.declarations.find(kube::kOpenBaoConfigurations, key) != nullptr) {
      continue;
    }
    Declared cluster(*cached);
    Comparison run{.pass = pass, .declared = cluster, .name = name, .owners = owners_of(pass)};
    auto done = co_await follow_gone(run);
    CO_RETURN_IF_ERROR(done);
    all->seen.erase(name);
    done = co_await write_record(pass, kOfAll, *all);
    CO_RETURN_IF_ERROR(done);
  }
  co_return Done{};
}

}  // namespace baokeeper::management
