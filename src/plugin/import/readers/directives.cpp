#include "directives.hpp"

#include "cursor.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::chart {
namespace {

bool is_directive(std::string_view line) {
  return (line.starts_with("{%") && line.ends_with("%}")) ||
         (!line.empty() && placeholder_length(line) == line.size());
}

}  // namespace

WithoutDirectives without_directives(std::string_view text) {
  const std::string plain = with_plain_lines(text);
  WithoutDirectives made;
  int open = 0;
  int in_else_of = 0;  // the level whose else branch is being left out
  std::size_t number = 0;
  for (Cursor in{plain}; !in.ended(); in.take("\n"), made.text += '\n') {
    const auto line = in.until("\n");
    ++number;
    if (!is_directive(trimmed_view(line))) {
      made.text += in_else_of == 0 ? line : "";
      continue;
    }
    made.first_line = made.first_line == 0 ? number : made.first_line;
    Cursor words{line};
    words.skip(" \t%{~-");
    const auto keyword = words.until(" \t(~-%}");
    if (keyword == "if" || keyword == "for" || keyword == "range" || keyword == "with") {
      ++open;
    } else if ((keyword == "else" || keyword == "elif") && in_else_of == 0) {
      in_else_of = open;
    } else if ((keyword == "end" || keyword == "endif" || keyword == "endfor") && open > 0) {
      in_else_of = in_else_of == open ? 0 : in_else_of;
      --open;
    }
  }
  return made;
}

}  // namespace baokeeper::plugin::chart
