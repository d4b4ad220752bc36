// Makes YAML of a values file that is itself a template of Terraform, Jinja or Helm. Pure.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::plugin::chart {

struct WithoutDirectives {
  std::string text;            // with as many lines as before
  std::size_t first_line = 0;  // that had a directive; 0 where there is none
};

/// Empties each line that is one directive or placeholder, and the lines of every else branch. So
/// each condition holds, and each loop runs once.
WithoutDirectives without_directives(std::string_view text);

}  // namespace baokeeper::plugin::chart
