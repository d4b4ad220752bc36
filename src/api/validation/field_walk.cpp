#include "field_walk.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

using kube::json::value;

bool has_effect(const value& wanted) {
  switch (wanted.kind()) {
    case kube::json::kind::null:
      return false;
    case kube::json::kind::bool_:
      return wanted.get_bool();
    case kube::json::kind::string:
      return !wanted.get_string().empty();
    case kube::json::kind::array:
      return !wanted.get_array().empty();
    case kube::json::kind::object: {
      const auto& members = wanted.get_object();
      return std::any_of(members.begin(), members.end(), [](const auto& member) {
        return has_effect(member.value());
      });
    }
    default:
      return wanted.to_number<double>() != 0;
  }
}

bool is_integer(const value& number) {
  boost::system::error_code error;
  return number.is_number() && (number.to_number<std::int64_t>(error), !error);
}

/// What a field of this shape must be, when `found` is not; else "".
std::string_view shape_problem(Shape shape, const value& found) {
  const auto all_elements = [&](auto is_right) {
    const auto* list = found.if_array();
    return list != nullptr && std::all_of(list->begin(), list->end(), is_right);
  };
  switch (shape) {
    case Shape::Text:
      return found.is_string() ? "" : "must be a string";
    case Shape::Flag:
      return found.is_bool() ? "" : "must be true or false";
    case Shape::Integer:
      return is_integer(found) ? "" : "must be a whole number";
    case Shape::Texts:
      return all_elements([](const value& element) { return element.is_string(); })
                 ? ""
                 : "must be a list of strings";
    case Shape::TextMap: {
      const auto* map = found.if_object();
      const bool right = map != nullptr && std::all_of(map->begin(), map->end(), [](const auto& m) {
                           return m.value().is_string();
                         });
      return right ? "" : "must map strings to strings";
    }
    case Shape::Tree:
      return found.is_object() ? "" : "must be an object";
    case Shape::Trees:
    case Shape::Objects:
      return all_elements([](const value& element) { return element.is_object(); })
                 ? ""
                 : "must be a list of objects";
    case Shape::Object:
      return found.is_object() ? "" : "must be an object";
    case Shape::Any:
      break;
  }
  return "";
}

bool is_one_of(std::string_view text, std::string_view allowed) {
  while (!text.empty() && !allowed.empty()) {
    const auto bar = allowed.find('|');
    if (allowed.substr(0, bar) == text) {
      return true;
    }
    allowed.remove_prefix(bar == std::string_view::npos ? allowed.size() : bar + 1);
  }
  return text.empty();
}

std::string listed(std::string_view allowed) {
  std::string list;
  for (const char c : allowed) {
    list += c == '|' ? std::string(", ") : std::string(1, c);
  }
  return list;
}

class Walk {
 public:
  Walk(const FieldTable& table, Problems& problems) : table_(table), problems_(problems) {}

  void object(const Object& object, const std::string& pattern, const std::string& shown) {
    for (const auto& member : object) {
      if (member.value().is_null()) {
        continue;
      }
      const std::string name(member.key());
      field(member.value(), pattern.empty() ? name : pattern + "." + name, shown + "." + name);
    }
  }

 private:
  void field(const value& found, const std::string& pattern, const std::string& shown) {
    const FieldRow* row = table_.find(pattern);
    if (row == nullptr) {
      not_supported(problems_, shown, std::string(kUnknownField));
      problems_.back().unknown_field = true;
      return;
    }
    if (row->refused) {
      if (has_effect(found)) {
        not_supported(problems_, shown, std::string(row->message));
      }
      return;
    }
    if (const auto problem = shape_problem(row->shape, found); !problem.empty()) {
      invalid(problems_, shown, std::string(problem));
      return;
    }
    contents(*row, found, pattern, shown);
  }

  void contents(const FieldRow& row,
                const value& found,
                const std::string& pattern,
                const std::string& shown) {
    if (row.shape == Shape::Object) {
      if (row.always_counts || kube::flag_at(found.get_object(), {"enabled"}, true)) {
        object(found.get_object(), pattern, shown);
      }
    } else if (row.shape == Shape::Objects) {
      std::size_t index = 0;
      for (const auto& element : found.get_array()) {
        object(element.get_object(), pattern + "[]", shown + "[" + std::to_string(index) + "]");
        ++index;
      }
    } else if (!row.one_of.empty() && !is_one_of(found.get_string(), row.one_of)) {
      if (row.message.empty()) {
        invalid(problems_, shown, "must be one of: " + listed(row.one_of));
      } else {
        not_supported(problems_, shown, std::string(row.message));
      }
    } else if (row.check != nullptr && has_effect(found)) {
      if (auto problem = row.check(found); !problem.empty()) {
        invalid(problems_, shown, std::move(problem));
      }
    }
  }

  const FieldTable& table_;
  Problems& problems_;
};

}  // namespace

void walk_fields(const FieldTable& table,
                 const Object& object,
                 std::string_view shown,
                 Problems& problems) {
  Walk(table, problems).object(object, "", std::string(shown));
}

}  // namespace baokeeper::api
