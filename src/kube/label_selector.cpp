#include "baokeeper/kube/label_selector.hpp"

#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::kube {
namespace {

/// At commas; those in parentheses belong to a list of values.
std::vector<std::string_view> split(std::string_view text) {
  std::vector<std::string_view> parts;
  std::size_t begin = 0;
  int depth = 0;
  for (std::size_t i = 0; i <= text.size(); ++i) {
    if (i == text.size() || (text[i] == ',' && depth == 0)) {
      parts.push_back(trimmed_view(text.substr(begin, i - begin)));
      begin = i + 1;
    } else if (text[i] == '(') {
      ++depth;
    } else if (text[i] == ')') {
      --depth;
    }
  }
  return parts;
}

bool is_alphanumeric(char c) {
  return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
}

bool is_name(std::string_view text) {
  return !text.empty() && text.size() <= 63 && is_alphanumeric(text.front()) &&
         is_alphanumeric(text.back()) && std::all_of(text.begin(), text.end(), [](char c) {
           return is_alphanumeric(c) || c == '-' || c == '_' || c == '.';
         });
}

bool is_key(std::string_view text) {
  const auto slash = text.find('/');
  if (slash == std::string_view::npos) {
    return is_name(text);
  }
  const auto prefix = text.substr(0, slash);
  return !prefix.empty() && prefix.size() <= 253 && is_name(text.substr(slash + 1)) &&
         std::all_of(prefix.begin(), prefix.end(), [](char c) {
           return (is_alphanumeric(c) && (c < 'A' || c > 'Z')) || c == '-' || c == '.';
         });
}

bool is_value(std::string_view text) { return text.empty() || is_name(text); }

}  // namespace

Result<LabelSelector::Requirement> LabelSelector::read(std::string_view text) {
  Requirement found;
  bool ok = true;
  if (text.ends_with(')') && text.find('(') != std::string_view::npos) {
    const auto open = text.find('(');
    const auto before = trimmed_view(text.substr(0, open));
    const auto space = before.find_first_of(" \t");
    const auto word =
        space == std::string_view::npos ? std::string_view() : trimmed_view(before.substr(space));
    ok = word == "in" || word == "notin";
    found.key = before.substr(0, space);
    found.op = word == "in" ? Operator::In : Operator::NotIn;
    for (const auto value : split(text.substr(open + 1, text.size() - open - 2))) {
      found.values.emplace_back(value);
    }
  } else if (const auto equals = text.find('='); equals != std::string_view::npos) {
    const bool differs = equals > 0 && text[equals - 1] == '!';
    const bool twice = text.substr(equals).starts_with("==");
    found.key = trimmed_view(text.substr(0, equals - (differs ? 1 : 0)));
    found.op = differs ? Operator::NotIn : Operator::In;
    found.values.emplace_back(trimmed_view(text.substr(equals + (twice ? 2 : 1))));
  } else {
    const bool absent = text.starts_with('!');
    found.key = trimmed_view(text.substr(absent ? 1 : 0));
    found.op = absent ? Operator::DoesNotExist : Operator::Exists;
  }
  if (!ok || !is_key(found.key) ||
      !std::all_of(found.values.begin(), found.values.end(), is_value)) {
    return make_error(
        ErrorKind::Misconfigured,
        fmt::format("\"{}\" is none of KEY=VALUE, KEY!=VALUE, KEY in (VALUE, VALUE), KEY notin "
                    "(VALUE, VALUE), KEY and !KEY",
                    text));
  }
  return found;
}

Result<LabelSelector> LabelSelector::parse(std::string_view text) {
  LabelSelector selector;
  if (trimmed_view(text).empty()) {
    return selector;
  }
  for (const auto part : split(text)) {
    auto requirement = read(part);
    RETURN_IF_ERROR(requirement);
    selector.requirements_.push_back(std::move(requirement).value());
  }
  return selector;
}

bool LabelSelector::holds(const Requirement& requirement, const kube::Object& labels) {
  const bool there = labels.contains(requirement.key);
  const auto value = kube::text_at(labels, {requirement.key});
  const auto& values = requirement.values;
  const bool listed = there && std::find(values.begin(), values.end(), value) != values.end();
  switch (requirement.op) {
    case Operator::In:
      return listed;
    case Operator::NotIn:
      return !listed;
    case Operator::Exists:
      return there;
    case Operator::DoesNotExist:
      break;
  }
  return !there;
}

bool LabelSelector::matches(const kube::Object& object) const {
  const kube::Object& labels = kube::object_at(object, {"metadata", "labels"});
  return std::all_of(requirements_.begin(), requirements_.end(), [&labels](const auto& one) {
    return holds(one, labels);
  });
}

std::map<std::string, std::string> LabelSelector::labels() const {
  std::map<std::string, std::string> labels;
  for (const auto& one : requirements_) {
    if (one.op == Operator::In) {
      labels[one.key] = one.values.front();
    } else if (one.op == Operator::Exists) {
      labels.try_emplace(one.key, "true");
    }
  }
  return labels;
}

}  // namespace baokeeper::kube
