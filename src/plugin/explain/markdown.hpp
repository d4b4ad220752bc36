// The Markdown that the manual is written in, as text for a terminal. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin::markdown {

std::vector<std::string_view> lines_of(std::string_view text);

/// Of one row of a table.
std::vector<std::string> cells_of(std::string_view row);

/// The heading with this anchor, as GitHub makes it, and all below it.
std::optional<std::string_view> section_of(std::string_view text, std::string_view anchor);

/// What stands before the second heading.
std::string_view introduction_of(std::string_view text);

/// Where the links of a text on `page` lead within the manual, each once: "operations/backup#keys".
std::vector<std::string> links_of(std::string_view text, std::string_view page);

/// One paragraph without markup. A link is followed by its target in brackets.
std::string plain(std::string_view text, std::string_view page);

/// Wrapped, but for code. A table becomes a list, because its cells are too long for columns.
std::string rendered(std::string_view text, std::string_view page);

}  // namespace baokeeper::plugin::markdown
