#include "leftovers.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/objectstore/problem.hpp"
#include "baokeeper/snapshot/object_key.hpp"

namespace baokeeper::job {
namespace {

constexpr std::chrono::seconds kPause{1};

}  // namespace

void Leftovers::note_object(bool ours) {
  object_ = true;
  ours_ = ours_ || ours;
}

async::Task<Result<Done>> Leftovers::remove(async::TimePoint deadline) {
  auto removing = remove_patiently();
  const auto removed = co_await async::with_deadline(clock_, deadline, std::move(removing));
  co_return removed;
}

async::Task<Result<Done>> Leftovers::remove_patiently() {
  for (;;) {
    auto removing = remove_once();
    const auto removed = co_await std::move(removing);
    if (removed.ok() ||
        (!is_transient(removed.error().kind) && !is_unknown_outcome(removed.error().kind))) {
      co_return removed;
    }
    co_await clock_.sleep_for(kPause);
  }
}

async::Task<Result<Done>> Leftovers::remove_once() {
  if (object_ && !ours_) {
    const auto found = co_await store_.head(key_);
    if (!found.ok() &&
        objectstore::problem_of(found.error()) != objectstore::Problem::ObjectMissing) {
      co_return found.error();
    }
    const auto run =
        found.ok() ? found->metadata.find(kRunName) : objectstore::Metadata::const_iterator{};
    ours_ = found.ok() && run != found->metadata.end() && run->second == run_;
    object_ = ours_;
  }
  if (manifest_) {
    const auto removed = co_await store_.remove(snapshot::manifest_key(key_));
    if (!removed.ok()) {
      co_return removed;
    }
    manifest_ = false;
  }
  if (object_) {
    const auto removed = co_await store_.remove(key_);
    if (!removed.ok()) {
      co_return removed;
    }
    object_ = false;
  }
  co_return Done{};
}

}  // namespace baokeeper::job
