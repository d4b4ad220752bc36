#include "pod_demand.hpp"

#include "baokeeper/base/quantity.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cmath>

namespace baokeeper::operations::blue_green {
namespace {

using kube::Object;
using kube::text_at;

std::optional<double> thousandths(const kube::json::value& value) {
  if (const auto* text = value.if_string()) {
    const auto parsed = parse_milli_quantity({text->data(), text->size()});
    return parsed.ok() ? std::optional(*parsed) : std::nullopt;
  }
  return value.is_number() ? std::optional(std::ceil(value.to_number<double>() * 1000))
                           : std::nullopt;
}

void add(Amounts& to, const Amounts& more) {
  for (const auto& [resource, amount] : more) {
    to[resource] += amount;
  }
}

void raise(Amounts& to, const Amounts& least) {
  for (const auto& [resource, amount] : least) {
    double& there = to[resource];
    there = std::max(there, amount);
  }
}

Amounts sum(Amounts one, const Amounts& other) {
  add(one, other);
  return one;
}

bool counts_in_bytes(std::string_view resource) {
  return resource.find("memory") != std::string_view::npos ||
         resource.find("storage") != std::string_view::npos ||
         resource.find("hugepages") != std::string_view::npos;
}

std::string shown_bytes(double bytes) {
  constexpr std::array<std::string_view, 5> kUnits{"", "Ki", "Mi", "Gi", "Ti"};
  constexpr std::size_t kMebi = 2;
  std::size_t unit = 0;
  // Digits below a mebibyte say nothing to anybody.
  while (unit + 1 < kUnits.size() && bytes >= 1024 &&
         (std::fmod(bytes, 1024) == 0 || unit < kMebi)) {
    bytes = std::ceil(bytes / 1024);
    ++unit;
  }
  return fmt::format("{:.0f}{}", bytes, kUnits.at(unit));
}

const Object& container_named(const Object& pod_spec, const char* list, std::string_view name) {
  static const Object kNone;
  for (const auto& entry : kube::array_at(pod_spec, {list})) {
    const auto* container = entry.if_object();
    if (container != nullptr && text_at(*container, {"name"}) == name) {
      return *container;
    }
  }
  return kNone;
}

/// A limit without a request is one, too.
void request_what_is_limited(Object& container) {
  const Object limits = kube::object_at(container, {"resources", "limits"});
  for (const auto& limit : limits) {
    Object& requests = kube::make_at(container, {"resources", "requests"});
    if (!requests.contains(limit.key())) {
      requests[limit.key()] = limit.value();
    }
  }
}

/// Fills in what `twin` has more than the template it was made from.
void fill_in(Object& container, Object twin_template, const Object& twin) {
  request_what_is_limited(twin_template);
  for (const char* part : {"limits", "requests"}) {
    for (const auto& amount : kube::object_at(twin, {"resources", part})) {
      const bool was_filled_in =
          !kube::object_at(twin_template, {"resources", part}).contains(amount.key());
      Object& ours = kube::make_at(container, {"resources", part});
      if (was_filled_in && !ours.contains(amount.key())) {
        ours[amount.key()] = amount.value();
      }
    }
  }
}

}  // namespace

Amounts amounts_of(const Object& quantities) {
  Amounts amounts;
  for (const auto& entry : quantities) {
    if (const auto value = thousandths(entry.value())) {
      amounts[std::string(entry.key())] = *value;
    }
  }
  return amounts;
}

std::string shown_amount(std::string_view resource, double thousandths) {
  if (counts_in_bytes(resource)) {
    return shown_bytes(std::ceil(thousandths / 1000));
  }
  const bool whole = std::fmod(thousandths, 1000) == 0;
  return whole ? fmt::format("{:.0f}", thousandths / 1000) : fmt::format("{:.0f}m", thousandths);
}

Amounts pod_amounts(const Object& pod_spec, std::string_view part) {
  const auto of = [part](const kube::json::value& container) {
    const auto* object = container.if_object();
    return object == nullptr ? Amounts{}
                             : amounts_of(kube::object_at(*object, {"resources", part}));
  };
  Amounts running;  // side by side
  for (const auto& container : kube::array_at(pod_spec, {"containers"})) {
    add(running, of(container));
  }
  Amounts beside;  // init containers that stay
  Amounts starting;
  for (const auto& container : kube::array_at(pod_spec, {"initContainers"})) {
    const auto* object = container.if_object();
    const bool stays = object != nullptr && text_at(*object, {"restartPolicy"}) == "Always";
    if (stays) {
      add(beside, of(container));
    }
    raise(starting, stays ? beside : sum(of(container), beside));
  }
  add(running, beside);
  raise(running, starting);
  for (const auto& [resource, amount] : amounts_of(kube::object_at(pod_spec, {"overhead"}))) {
    if (part == "requests" || running.contains(resource)) {
      running[resource] += amount;
    }
  }
  return running;
}

Object as_admitted(Object pod_spec, const Object& twin_template, const Object& twin) {
  for (const char* list : {"initContainers", "containers"}) {
    const auto found = pod_spec.find(list);
    if (found == pod_spec.end() || !found->value().is_array()) {
      continue;
    }
    for (auto& entry : found->value().get_array()) {
      if (auto* container = entry.if_object()) {
        request_what_is_limited(*container);
        const auto name = text_at(*container, {"name"});
        fill_in(*container,
                container_named(twin_template, list, name),
                container_named(twin, list, name));
      }
    }
  }
  if (!pod_spec.contains("overhead") && !kube::object_at(twin, {"overhead"}).empty()) {
    pod_spec["overhead"] = kube::object_at(twin, {"overhead"});
  }
  return pod_spec;
}

}  // namespace baokeeper::operations::blue_green
