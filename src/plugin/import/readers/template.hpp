// Evaluates the Go templates that the charts allow in some values, with the functions that people
// use there. What cannot be known outside of Helm becomes kFillIn. Pure.
#pragma once

#include "cursor.hpp"

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::plugin::chart {

/// Stands for a value that only the person knows. The page names each field that has it.
inline constexpr std::string_view kFillIn = "FILL_IN";

struct TemplateScope {
  json::value root;  // .Values, .Release and .Chart
  Object helpers;    // the chart's named templates, without "openbao." or "vault."
};

struct Rendered {
  std::string text;
  std::vector<std::string> read;  // such as "Values.server.ha.replicas"
  bool guessed = false;           // a condition or a loop was unknown, and its body was taken once
};

/// Malformed: the message never quotes the template.
Result<Rendered> render_template(std::string_view text, const TemplateScope& scope);

/// Nothing stands for a value that is unknown.
using Known = std::optional<json::value>;

/// One function of Go's templates, Sprig or Helm. Unknown for any other.
Known call_function(std::string_view name,
                    const std::vector<Known>& arguments,
                    const TemplateScope& scope);
bool is_truthy(const json::value& value);
/// As a template prints it.
std::string printed(const json::value& value);

}  // namespace baokeeper::plugin::chart
