// Writes the status of an OpenBaoAccess or OpenBaoConfiguration, when it differs. Reactor thread
// only.
#include "pass.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

std::int64_t generation_of(const kube::Object& object) {
  return kube::number_at(object, {"metadata", "generation"});
}

}  // namespace

Declared::Declared(const kube::Cached& cached)
    : resource(cached.resource()), object(kube::Store::parse(cached)), digest(cached.digest()) {}

bool Declared::observed() const {
  return kube::number_at(object, {"status", "observedGeneration"}, -1) == generation_of(object);
}

Outcome Declared::outcome() const {
  auto ready = api::read_condition(kube::object_at(object, {"status"}), api::condition::kReady);
  return ready ? Outcome{std::move(ready->reason), std::move(ready->message)} : Outcome();
}

Effect patch_declared(const Services& services,
                      Declared& declared,
                      kube::Object patch,
                      std::string subresource) {
  kube::make_at(patch, {"metadata"})["resourceVersion"] =
      kube::resource_version_of(declared.object);
  kube::WriteOptions options{.field_manager = kFieldManager, .subresource = std::move(subresource)};
  auto written =
      co_await services.api.merge_patch(declared.ref(), std::move(patch), std::move(options));
  CO_RETURN_IF_ERROR(written);
  declared.digest = services.declarations.write_through(declared.resource, *written);
  declared.object = std::move(written).value();
  co_return Done{};
}

Effect report(const Services& services,
              Declared& declared,
              Outcome outcome,
              std::optional<kube::json::array> items,
              std::optional<kube::json::array> deleted) {
  const bool same_deleted =
      !deleted || *deleted == kube::array_at(declared.object, {"status", "deleted"});
  const bool same_items = !items || *items == kube::array_at(declared.object, {"status", "items"});
  if (same_items && same_deleted && declared.observed() && declared.outcome() == outcome) {
    co_return Done{};
  }
  const std::int64_t generation = generation_of(declared.object);
  auto conditions = api::parse_conditions(kube::at(declared.object, {"status", "conditions"}));
  const auto set = [&](std::string_view type, bool holds) {
    api::set_condition(conditions,
                       {std::string(type),
                        holds ? api::ConditionStatus::True : api::ConditionStatus::False,
                        outcome.reason,
                        outcome.message},
                       generation,
                       format_rfc3339(services.clock.wall_now()));
  };
  set(api::condition::kReady, outcome.good());
  if (outcome.stalls()) {
    set(api::condition::kStalled, true);
  } else {
    api::remove_condition(conditions, api::condition::kStalled);
  }
  kube::Object patch;
  kube::Object& status = kube::make_at(patch, {"status"});
  status["observedGeneration"] = generation;
  status["conditions"] = api::to_json(conditions);
  if (items) {
    status["items"] = std::move(*items);
  }
  if (!same_deleted) {
    status["deleted"] = std::move(*deleted);
  }
  co_return co_await patch_declared(services, declared, std::move(patch), "status");
}

void emit_event(const Services& services, const Declared& declared, Outcome what) {
  const std::string uid(kube::uid_of(declared.object));
  services.notify({declared.ref(), uid, what.warns(), what.reason, "Configure", what.message});
}

}  // namespace baokeeper::management
