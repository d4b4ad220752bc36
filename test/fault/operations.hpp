// What the fault tier has to know of each operation and each action: the phases that it must cover,
// the stories that pass through them, and how a person asks. Each row of the product's registry
// needs a row here, and each action a request.
#pragma once

#include "fault/desk.hpp"

#include "baokeeper/api/activity/activity.hpp"

#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::fault {

struct Operation {
  std::string name;
  std::vector<std::string> stories{};  // together they pass through all phases
  std::vector<std::string> phases{};

  /// As phases.hpp names them.
  std::vector<std::string> named_phases() const;
};
void PrintTo(const Operation& operation, std::ostream* out);

const std::vector<Operation>& operations();

struct Request {
  /// Asks for the action, or brings about what calls for it.
  void (*ask)(Desk& desk) = nullptr;
  /// The action has begun with this change of an object, or with an Event that has these words.
  bool (*begins)(const Desk& desk, const sim::Change& change) = nullptr;
  std::string_view event{};
  /// It has to begin in the end, unless the table refuses it. An edit of spec need not say so: the
  /// cluster is not Ready before it is carried out.
  bool is_owed = false;
  /// A refusal ends it. Other requests stay in spec or in an annotation, and begin later.
  bool is_asked_once = false;
};

Request request_for(api::Action action);

}  // namespace baokeeper::fault
