#include "yaml_scalars.hpp"

#include "baokeeper/base/text.hpp"

#include <charconv>

namespace baokeeper::plugin::chart {
namespace {

/// Passes line breaks and the blanks around them. One break is a blank, and of more one is lost.
std::string folded_breaks(Cursor& in) {
  const auto from = in.at;
  in.skip(" \t\n");
  const auto breaks = std::ranges::count(in.text.substr(from, in.at - from), '\n');
  return breaks <= 1 ? " " : std::string(static_cast<std::size_t>(breaks - 1), '\n');
}

struct BlockHeader {
  bool folds = false;
  char chomps = ' ';
  int indent = -1;  // that of the first line, unless the header has a digit
};

BlockHeader read_block_header(Cursor& in, int parent) {
  BlockHeader header{.folds = in.peek() == '>'};
  for (++in.at; !in.blank(); ++in.at) {
    if (in.peek() == '-' || in.peek() == '+') {
      header.chomps = in.peek();
    } else if (in.peek() >= '1' && in.peek() <= '9') {
      header.indent = std::max(parent, 0) + (in.peek() - '0');
    } else {
      in.stop("has text after | or >");
    }
  }
  in.skip(" \t");
  if (in.peek() != '#' && in.peek() != '\n') {
    in.stop("has text after | or >");
  }
  in.until("\n");
  return header;
}

}  // namespace

bool at_document_edge(const Cursor& in) {
  return (in.sees("---") || in.sees("...")) && in.blank(3) &&
         (in.at == 0 || in.text[in.at - 1] == '\n');
}

std::string read_quoted(Cursor& in) {
  const Cursor begin = in;
  const char quote = in.peek();
  std::string text;
  for (++in.at; !in.ended();) {
    if (quote == '\'' && in.take("''")) {
      text += quote;
    } else if (in.peek() == quote) {
      ++in.at;
      return text;
    } else if (quote == '"' && in.take("\\\n")) {
      in.skip(" \t");
    } else if (quote == '"' && in.take("\\")) {
      read_escape(in, text);
    } else if (in.blank()) {
      const auto from = in.at;
      in.skip(" \t");
      text += in.peek() == '\n' ? folded_breaks(in) : in.text.substr(from, in.at - from);
    } else {
      text += in.text[in.at++];
    }
  }
  begin.stop("opens a quote that is never closed");
}

std::string read_block_scalar(Cursor& in, int parent) {
  BlockHeader header = read_block_header(in, parent);
  std::string text;
  std::size_t breaks = 0;  // since the last line with text
  bool may_fold = false;
  while (in.at + 1 < in.text.size()) {
    Cursor next = in;
    ++next.at;
    if (at_document_edge(next)) {
      break;
    }
    const auto line = next.until("\n");
    const auto blanks = static_cast<int>(std::min(line.find_first_not_of(' '), line.size()));
    const bool empty = blanks == static_cast<int>(line.size());
    header.indent = header.indent < 0 && !empty ? std::max(blanks, parent + 1) : header.indent;
    if (!empty && blanks < header.indent) {
      break;
    }
    in.at = next.at;
    if (empty && (header.indent < 0 || blanks <= header.indent)) {
      ++breaks;
      continue;
    }
    const auto content = line.substr(static_cast<std::size_t>(header.indent));
    const bool flush = header.folds && content.front() != ' ' && content.front() != '\t';
    text += !(may_fold && flush) ? std::string(breaks, '\n')
            : breaks == 1        ? " "
                                 : std::string(breaks - 1, '\n');
    text += content;
    may_fold = flush;
    breaks = 1;
  }
  const std::size_t one = text.empty() || in.ended() ? 0 : 1;
  return text.append(header.chomps == '+' ? breaks : header.chomps == '-' ? 0 : one, '\n');
}

std::string_view read_plain_line(Cursor& in, bool in_flow) {
  const auto ends_flow = [in_flow](char letter) {
    return in_flow && std::string_view(",[]{}").find(letter) != std::string_view::npos;
  };
  const auto from = in.at;
  while (in.peek() != '\n') {
    if (const auto length = placeholder_length(in.rest()); length > 0) {
      in.at += length;
    } else if ((in.peek() == ':' && (in.blank(1) || ends_flow(in.peek(1)))) ||
               (in.blank() && in.peek(1) == '#') || ends_flow(in.peek())) {
      break;
    } else {
      ++in.at;
    }
  }
  return trimmed_view(in.text.substr(from, in.at - from));
}

std::string read_plain(Cursor& in, int parent, bool in_flow) {
  std::string text(read_plain_line(in, in_flow));
  while (!in.ended() && in.peek() == '\n') {
    Cursor next = in;
    const std::string breaks = folded_breaks(next);
    const auto column = static_cast<int>(next.at - next.text.rfind('\n', next.at - 1)) - 1;
    if (next.ended() || next.peek() == '#' || at_document_edge(next) ||
        (!in_flow && column <= parent)) {
      break;
    }
    const auto more = read_plain_line(next, in_flow);
    if (more.empty()) {
      break;
    }
    text.append(breaks).append(more);
    in.at = next.at;
  }
  return text;
}

json::value typed_scalar(std::string_view text) {
  const std::string word = text.size() <= 5 ? lower(text) : "-";
  if (word.empty() || word == "~" || word == "null") {
    return nullptr;
  }
  if (word == "true" || word == "yes" || word == "y" || word == "on") {
    return true;
  }
  if (word == "false" || word == "no" || word == "n" || word == "off") {
    return false;
  }
  const int base = text.starts_with("0x") ? 16 : text.starts_with('0') ? 8 : 10;
  const auto digits = text.substr(text.starts_with("0x") || text.starts_with("0o") ? 2 : 0);
  std::int64_t number = 0;
  const auto read = std::from_chars(digits.data(), digits.data() + digits.size(), number, base);
  if (read.ec == std::errc() && read.ptr == digits.data() + digits.size()) {
    return number;
  }
  return json::value(text);
}

}  // namespace baokeeper::plugin::chart
