#include "baokeeper/api/supported.hpp"

#include <algorithm>
#include <charconv>

namespace baokeeper::api {
namespace {

/// Removes "a.b[2].c"; what is not there is removed already.
void erase_at(Object& object, std::string_view path) {
  const auto dot = path.find('.');
  const std::string_view step = path.substr(0, dot);
  const auto bracket = step.find('[');
  auto* member = object.if_contains(step.substr(0, bracket));
  if (member == nullptr) {
    return;
  }
  if (bracket != std::string_view::npos) {
    std::size_t index = 0;
    std::from_chars(step.data() + bracket + 1, step.data() + step.size(), index);
    auto* list = member->if_array();
    member = list != nullptr && index < list->size() ? &(*list)[index] : nullptr;
  }
  if (dot == std::string_view::npos) {
    object.erase(step.substr(0, bracket));
  } else if (member != nullptr && member->is_object()) {
    erase_at(member->get_object(), path.substr(dot + 1));
  }
}

}  // namespace

std::optional<Object> without_unsupported(const Cluster& cluster,
                                          const std::vector<FieldProblem>& problems) {
  constexpr std::string_view kSpec = "spec.";
  Cluster rest = cluster;
  for (const FieldProblem& problem : problems) {
    const std::string_view path = problem.path;
    if (problem.reason != kFieldNotSupported || !path.starts_with(kSpec) ||
        path.starts_with("spec.tls") || path.starts_with("spec.unseal")) {
      return std::nullopt;
    }
    erase_at(rest.spec, path.substr(kSpec.size()));
  }
  return validate(rest).empty() ? std::optional(std::move(rest.spec)) : std::nullopt;
}

}  // namespace baokeeper::api
