#include "baokeeper/api/conditions.hpp"

#include <algorithm>

namespace baokeeper::api {

std::string_view to_string(ConditionStatus status) {
  switch (status) {
    case ConditionStatus::True:
      return "True";
    case ConditionStatus::False:
      return "False";
    case ConditionStatus::Unknown:
      return "Unknown";
  }
  return "Unknown";
}

namespace {

ConditionStatus parse_status(std::string_view text) {
  return text == "True"    ? ConditionStatus::True
         : text == "False" ? ConditionStatus::False
                           : ConditionStatus::Unknown;
}

Condition parse_condition(const kube::Object& object) {
  return {std::string(kube::text_at(object, {"type"})),
          parse_status(kube::text_at(object, {"status"})),
          Reason::from_text(kube::text_at(object, {"reason"})),
          std::string(kube::text_at(object, {"message"})),
          kube::number_at(object, {"observedGeneration"}),
          std::string(kube::text_at(object, {"lastTransitionTime"}))};
}

}  // namespace

void set_condition(std::vector<Condition>& list,
                   Condition condition,
                   std::int64_t generation,
                   std::string_view now_text) {
  condition.observed_generation = generation;
  const auto place = std::lower_bound(
      list.begin(), list.end(), condition, [](const Condition& a, const Condition& b) {
        return a.type < b.type;
      });
  const bool known = place != list.end() && place->type == condition.type;
  if (known && place->status == condition.status && !place->last_transition_time.empty()) {
    condition.last_transition_time = place->last_transition_time;
  } else {
    condition.last_transition_time = now_text;
  }
  if (known) {
    *place = std::move(condition);
  } else {
    list.insert(place, std::move(condition));
  }
}

void remove_condition(std::vector<Condition>& list, std::string_view type) {
  std::erase_if(list, [type](const Condition& condition) { return condition.type == type; });
}

const Condition* find(const std::vector<Condition>& list, std::string_view type) {
  const auto found = std::find_if(list.begin(), list.end(), [type](const Condition& condition) {
    return condition.type == type;
  });
  return found == list.end() ? nullptr : &*found;
}

std::vector<Condition> parse_conditions(const kube::json::value& list) {
  std::vector<Condition> conditions;
  const auto* elements = list.if_array();
  if (elements == nullptr) {
    return conditions;
  }
  for (const auto& element : *elements) {
    const auto* object = element.if_object();
    if (object == nullptr || kube::text_at(*object, {"type"}).empty()) {
      continue;
    }
    // One entry of a type: what set_condition() builds on.
    if (find(conditions, kube::text_at(*object, {"type"})) != nullptr) {
      continue;
    }
    conditions.push_back(parse_condition(*object));
  }
  std::sort(conditions.begin(), conditions.end(), [](const Condition& a, const Condition& b) {
    return a.type < b.type;
  });
  return conditions;
}

std::optional<Condition> read_condition(const kube::Object& status, std::string_view type) {
  for (const auto& element : kube::array_at(status, {"conditions"})) {
    if (element.is_object() && kube::text_at(element.get_object(), {"type"}) == type) {
      return parse_condition(element.get_object());
    }
  }
  return std::nullopt;
}

kube::json::array to_json(const std::vector<Condition>& list) {
  kube::json::array elements;
  for (const auto& condition : list) {
    elements.push_back({{"type", condition.type},
                        {"status", to_string(condition.status)},
                        {"reason", condition.reason},
                        {"message", condition.message},
                        {"observedGeneration", condition.observed_generation},
                        {"lastTransitionTime", condition.last_transition_time}});
  }
  return elements;
}

}  // namespace baokeeper::api
