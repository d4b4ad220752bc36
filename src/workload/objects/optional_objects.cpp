#include "optional_objects.hpp"

#include "../ways.hpp"
#include "write_object.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdint>

namespace baokeeper::workload {
namespace {

using resources::OptionalKind;

constexpr async::Duration kLookForKinds = std::chrono::minutes{1};

std::uint64_t hash_of(const std::vector<resources::Desired>& wanted) {
  std::uint64_t hash = fnv1a("objects");
  for (const auto& object : wanted) {
    hash = fnv1a(fmt::format("{} {:x}", object.ref.text(), object.hash), hash);
  }
  return hash;
}

/// The object under this version of its kind, made or repaired. Nothing: there is no such kind.
async::Task<std::optional<Result<kube::Object>>> put(Pass& pass,
                                                     resources::Desired object,
                                                     kube::Resource version) {
  object.ref.resource = version;
  object.body["apiVersion"] = version.api_version();
  auto live = co_await pass.services.api.get(object.ref);
  if (live) {
    if (!is_ours(live.value(), pass.cluster)) {
      note_foreign(pass, std::string(object.ref.resource.kind), object.ref.key.name);
      co_return live;
    }
    kube::Object fields = object.body;
    fields.erase("apiVersion");
    fields.erase("kind");
    if (kube::contains(live.value(), fields)) {
      co_return live;
    }
  } else if (!live.is(ErrorKind::NotFound)) {
    co_return live;
  }
  auto written = co_await pass.services.api.apply(
      std::move(object.ref),
      std::move(object.body),
      kube::WriteOptions{std::string(status::kWorkloadManager), {}, true, false});
  if (written.is(ErrorKind::NotFound)) {
    co_return std::nullopt;
  }
  co_return written;
}

enum class Placed : std::uint8_t { Well, Unsettled, KindMissing };

async::Task<Placed> place(Pass& pass,
                          resources::Desired object,
                          OptionalKind kind,
                          const OptionalObjects& all) {
  // First the version that was there before.
  const int known = pass.memory.objects.kind_versions[kind.versions.front().plural];
  const int count = static_cast<int>(kind.versions.size());
  for (int tried = 0; tried < count; ++tried) {
    const int index = (known + tried) % count;
    kube::Resource asked = kind.versions[static_cast<std::size_t>(index)];
    const auto written = co_await put(pass, object, asked);
    if (!written) {
      continue;
    }
    pass.memory.objects.kind_versions[kind.versions.front().plural] = index;
    if (!*written && is_transient(written->error().kind)) {
      pass.failed(written->error(), object.ref.text() + " could not be written");
    } else if (!*written) {
      pass.problem(stalling(all.refused,
                            fmt::format("Kubernetes refuses {}: {}",
                                        object.ref.text(),
                                        excerpt(written->error().message, 180)),
                            {way::repair(), way::edit("spec", "If the error names a setting")}));
    }
    const bool well = *written && is_ours(written->value(), pass.cluster) &&
                      (all.check_status == nullptr || all.check_status(pass, written->value()));
    co_return well ? Placed::Well : Placed::Unsettled;
  }
  co_return Placed::KindMissing;
}

async::Task<void> remove_one(Pass& pass, OptionalKind kind) {
  for (const kube::Resource& version : kind.versions) {
    kube::Ref ref = pass.ref(version, pass.cluster.key.name + std::string(kind.ending));
    const auto live = co_await pass.services.api.get(ref);
    if (live && is_ours(live.value(), pass.cluster)) {
      std::string uid(kube::uid_of(live.value()));
      co_await remove_object(pass, std::move(ref), std::move(uid));
      co_return;
    }
    if (!live && is_transient(live.error().kind)) {  // it may be there
      pass.failed(live.error(), ref.text() + " could not be read");
      co_return;
    }
  }
}

}  // namespace

async::Task<std::string> place_optional(Pass& pass, OptionalObjects objects, std::uint64_t& done) {
  const std::uint64_t hash = hash_of(objects.wanted);
  const bool changed = hash != done;
  std::string missing;
  if (!changed && !pass.full) {
    co_return missing;
  }
  bool settled = true;
  for (const OptionalKind& kind : objects.kinds) {
    const auto wanted =
        std::find_if(objects.wanted.begin(), objects.wanted.end(), [&kind](const auto& one) {
          return one.ref.resource == kind.versions.front();
        });
    if (wanted == objects.wanted.end()) {
      if (changed) {
        co_await remove_one(pass, kind);
      }
      continue;
    }
    const Placed placed = co_await place(pass, *wanted, kind, objects);
    settled = settled && placed == Placed::Well;
    if (placed == Placed::KindMissing) {
      missing += (missing.empty() ? "" : ", ") + std::string(kind.versions.front().kind);
    }
  }
  if (!settled) {
    done = 0;  // a pass that does not read the objects would report that the problem is over
    pass.requeue_after(kLookForKinds);
  } else if (!pass.error) {
    done = hash;
  }
  co_return missing;
}

async::Task<std::string> place_marked(Pass& pass,
                                      Marker marker,
                                      OptionalObjects objects,
                                      std::uint64_t& done) {
  const auto* made = pass.services.store.find(marker.ref.resource, marker.ref.key);
  const bool ours = made != nullptr && made->controller_uid() == pass.cluster.uid;
  const bool ends = objects.wanted.empty();
  if (ends && !ours) {
    co_return std::string();
  }
  std::string made_uid(ours ? made->uid() : std::string_view());
  if (!ends) {
    resources::Desired desired = marker.render(pass.cluster);
    if (const NeededWrite needed = needed_write(pass, desired); needed != NeededWrite::None) {
      co_await write_object(pass, std::move(desired), needed);
    }
  }
  std::string missing = co_await place_optional(pass, std::move(objects), done);
  if (ends && !pass.error) {
    co_await remove_object(pass, std::move(marker.ref), std::move(made_uid));
  }
  co_return missing;
}

}  // namespace baokeeper::workload
