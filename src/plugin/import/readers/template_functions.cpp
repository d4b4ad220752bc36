// The functions that a template may call.
#include "template.hpp"

#include "baokeeper/base/text.hpp"

#include <charconv>

namespace baokeeper::plugin::chart {
namespace {

/// Of a loop, an indentation or an operand, so that nothing overflows or fills the memory.
constexpr std::int64_t kLargestCount = 1000;
constexpr std::int64_t kLargestOperand = std::int64_t{1} << 31U;
constexpr std::size_t kLongestArgument = std::size_t{1} << 16U;

std::int64_t as_integer(const json::value& value) {
  const std::string text = printed(value);
  std::int64_t number = 0;
  std::from_chars(text.data(), text.data() + text.size(), number);
  return std::clamp(number, -kLargestOperand, kLargestOperand);
}

std::string replaced(std::string_view text, std::string_view old, std::string_view with) {
  std::string made;
  for (auto at = text.find(old);
       !old.empty() && at != std::string_view::npos && made.size() <= kLongestArgument;
       at = text.find(old)) {
    made.append(text.substr(0, at)).append(with);
    text.remove_prefix(at + old.size());
  }
  return made.append(text);
}

json::value counted_up(std::int64_t from, std::int64_t to, std::int64_t step) {
  json::array numbers;
  for (; step > 0 && from < to && std::ssize(numbers) < kLargestCount; from += step) {
    numbers.emplace_back(from);
  }
  return numbers;
}

Known formatted(const json::array& given) {
  const std::string format = printed(given[0]);
  std::string text;
  std::size_t next = 1;
  for (std::size_t at = 0; at < format.size(); ++at) {
    if (format[at] != '%' || format[++at] == '%') {
      text += format[at];
    } else if (next == given.size() || std::string_view("sdvq").find(format[at]) > 3) {
      return std::nullopt;
    } else {
      text += format[at] == 'q' ? json::serialize(given[next]) : printed(given[next]);
      ++next;
    }
  }
  return json::value(text);
}

Known of_one(std::string_view name, const json::value& value) {
  std::string text = printed(value);
  if (name == "not" || name == "empty") {
    return json::value(!is_truthy(value));
  }
  if (name == "int" || name == "int64" || name == "atoi" || name == "add1") {
    return json::value(as_integer(value) + (name == "add1" ? 1 : 0));
  }
  if (name == "until") {
    return counted_up(0, as_integer(value), 1);
  }
  if (name == "len" && value.is_array()) {
    return json::value(std::ssize(value.get_array()));
  }
  if (name == "toJson" || name == "toYaml") {  // JSON is YAML, too
    text = json::serialize(value);
  } else if (name == "quote") {
    text = json::serialize(json::value(text));
  } else if (name == "squote") {
    text = "'" + text + "'";
  } else if (name == "lower" || name == "trim") {
    text = name == "lower" ? lower(text) : trimmed(text);
  } else if (name != "toString" && name != "print") {
    return std::nullopt;
  }
  return json::value(text);
}

Known of_two(std::string_view name, const json::value& first, const json::value& second) {
  const auto a = as_integer(first);
  const auto b = as_integer(second);
  const std::string part = printed(first);
  const std::string text = printed(second);
  const std::pair<std::string_view, bool> comparisons[] = {
      {"eq", part == text},
      {"ne", part != text},
      {"lt", a < b},
      {"le", a <= b},
      {"gt", a > b},
      {"ge", a >= b},
      {"contains", text.find(part) != std::string::npos}};
  for (const auto& [known, holds] : comparisons) {
    if (name == known) {
      return json::value(holds);
    }
  }
  if (name == "add" || name == "sub" || name == "mul") {
    return json::value(name == "add" ? a + b : name == "sub" ? a - b : a * b);
  }
  if (name == "default" || name == "required") {
    return name == "required" || is_truthy(second) ? second : first;
  }
  if (name == "indent" || name == "nindent") {
    const auto width = static_cast<std::size_t>(std::clamp<std::int64_t>(a, 0, kLargestCount));
    const std::string line = "\n" + std::string(width, ' ');
    return json::value(line.substr(name == "indent" ? 1 : 0) + replaced(text, "\n", line));
  }
  if (name == "trimPrefix") {
    return json::value(text.substr(text.starts_with(part) ? part.size() : 0));
  }
  if (name == "trimSuffix") {
    return json::value(text.substr(0, text.size() - (text.ends_with(part) ? part.size() : 0)));
  }
  if (name == "trunc" && a >= 0) {
    return json::value(text.substr(0, static_cast<std::size_t>(a)));
  }
  if (name == "index" && first.is_object()) {
    return kube::at(first.get_object(), {text});
  }
  return std::nullopt;
}

}  // namespace

bool is_truthy(const json::value& value) {
  return !value.is_null() && value != false && value != 0 && value != "" &&
         value != json::array() && value != Object();
}

std::string printed(const json::value& value) {
  return value.is_string() ? std::string(value.get_string())
         : value.is_null() ? ""
                           : json::serialize(value);
}

Known call_function(std::string_view name,
                    const std::vector<Known>& arguments,
                    const TemplateScope& scope) {
  if ((name == "include" || name == "template") && !arguments.empty() && arguments[0]) {
    const std::string helper = printed(*arguments[0]);
    const auto* found = scope.helpers.if_contains(helper.substr(helper.find('.') + 1));
    return found == nullptr ? Known() : Known(*found);
  }
  json::array given;
  for (const Known& argument : arguments) {
    if (!argument || json::serialize(*argument).size() > kLongestArgument) {
      // The quotes stay, or the HCL around the value would change its meaning.
      return name == "quote" ? Known(json::value('"' + std::string(kFillIn) + '"')) : Known();
    }
    given.push_back(*argument);
  }
  if (given.empty()) {
    return std::nullopt;
  }
  if (name == "and" || name == "or") {
    const auto decides = [&](const json::value& one) { return is_truthy(one) == (name == "or"); };
    return *std::find_if(given.begin(), given.end() - 1, decides);
  }
  if (name == "printf") {
    return formatted(given);
  }
  if (given.size() == 3 && name == "untilStep") {
    return counted_up(as_integer(given[0]), as_integer(given[1]), as_integer(given[2]));
  }
  if (given.size() == 3 && name == "replace") {
    return json::value(replaced(printed(given[2]), printed(given[0]), printed(given[1])));
  }
  if (given.size() == 3 && name == "ternary") {
    return given[is_truthy(given[2]) ? 0 : 1];
  }
  return given.size() == 1   ? of_one(name, given[0])
         : given.size() == 2 ? of_two(name, given[0], given[1])
                             : Known();
}

}  // namespace baokeeper::plugin::chart
