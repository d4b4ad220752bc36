// The forms that a single value has in YAML. Pure.
#pragma once

#include "cursor.hpp"

namespace baokeeper::plugin::chart {

/// At "---" or "..." in the first column.
bool at_document_edge(const Cursor& in);

/// At ' or ".
std::string read_quoted(Cursor& in);
/// At | or >. `parent` is the indentation of the key or dash that it belongs to.
std::string read_block_scalar(Cursor& in, int parent);
/// The part of a value without quotes that is on this line.
std::string_view read_plain_line(Cursor& in, bool in_flow);
/// The same with its further lines.
std::string read_plain(Cursor& in, int parent, bool in_flow);

/// What a value without quotes means: null, a flag, a whole number or text.
json::value typed_scalar(std::string_view text);

}  // namespace baokeeper::plugin::chart
