#include "text.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/sentences.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

/// Characters and not bytes: continuation bytes of UTF-8 take no room.
std::size_t length(std::string_view words) {
  return static_cast<std::size_t>(std::count_if(words.begin(), words.end(), [](char letter) {
    return (static_cast<unsigned char>(letter) & 0xC0U) != 0x80U;
  }));
}

std::string cut(std::string_view words, std::size_t room) {
  if (length(words) <= room) {
    return std::string(words);
  }
  std::string kept;
  for (const char letter : words) {
    if ((static_cast<unsigned char>(letter) & 0xC0U) != 0x80U && length(kept) + 3 >= room) {
      break;
    }
    kept += letter;
  }
  return kept + "...";
}

/// The end of a sentence, and not a dot in "2.6.2" or "spec.version".
bool ends_sentence(std::string_view text, std::size_t at) {
  return text[at] == '.' && (at + 1 == text.size() || text[at + 1] == ' ' || text[at + 1] == '\n');
}

struct Piece {
  std::string text;
  bool command = false;
};

/// Words, and whole commands without the full stop behind them: a command that is torn apart, or
/// that ends with a dot, cannot be copied.
std::vector<Piece> pieces_of(std::string_view text) {
  std::vector<Piece> pieces;
  while (!text.empty()) {
    std::size_t end = std::min(text.find(' '), text.size());
    const bool introduced = pieces.empty() || pieces.back().text.back() == ':';
    const bool command = introduced && begins_command(text);
    if (command) {
      for (end = 0; end < text.size() && !ends_sentence(text, end);) {
        ++end;
      }
    }
    if (text.starts_with("\"kubectl baokeeper explain ")) {  // as manual_page() writes it
      end = std::min(text.find(' ', std::min(text.find('"', 1), text.size())), text.size());
    }
    if (end > 0) {
      pieces.push_back({std::string(text.substr(0, end)), command});
    }
    text.remove_prefix(end);
    text.remove_prefix(command && text.starts_with(".") ? 1 : 0);
    text.remove_prefix(text.starts_with(" ") ? 1 : 0);
  }
  return pieces;
}

}  // namespace

std::string Style::painted(std::string_view code, std::string_view words) const {
  if (!colour || words.empty()) {
    return std::string(words);
  }
  return "\x1b[" + std::string(code) + "m" + std::string(words) + "\x1b[0m";
}

std::string table(const std::vector<std::vector<std::string>>& rows, std::size_t width) {
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) {
      widths[i] = std::max(widths[i], length(row[i]));
    }
  }
  std::string text;
  for (const auto& row : rows) {
    std::string line;
    std::size_t at = 0;
    for (std::size_t i = 0; i < row.size(); ++i) {
      const bool last = i + 1 == row.size();
      // Names that fill the line by themselves are worth a longer one.
      line += last ? cut(row[i], std::max<std::size_t>(width > at ? width - at : 0, 20)) : row[i];
      if (!last) {
        line.append(widths[i] - length(row[i]) + 2, ' ');
      }
      at += widths[i] + 2;
    }
    line.erase(line.find_last_not_of(' ') + 1);
    text += line + "\n";
  }
  return text;
}

std::string paragraph(std::string_view label,
                      std::string_view words,
                      std::size_t indent,
                      std::size_t width) {
  std::string text(label);
  std::size_t column = std::max(length(label), indent);
  text.append(column - length(label), ' ');
  text.append(length(label) > indent ? 1 : 0, ' ');
  column += length(label) > indent ? 1 : 0;
  bool begins = true;  // nothing stands on this line yet but the label
  while (true) {
    const auto end = std::min(words.find('\n'), words.size());
    bool after_command = false;
    const auto line = words.substr(0, end);
    const bool is_command = line.starts_with("  kubectl ");
    text += is_command ? line : "";
    for (const auto& piece : pieces_of(is_command ? "" : line)) {
      const auto more = length(piece.text) + (begins ? 0 : 1);
      if (!begins && (after_command || column + more > width)) {
        text += "\n" + std::string(indent, ' ') + piece.text;
        column = indent + length(piece.text);
      } else {
        text += (begins ? "" : " ") + piece.text;
        column += more;
      }
      begins = false;
      after_command = piece.command;
    }
    if (end == words.size()) {
      return text + "\n";
    }
    words.remove_prefix(end + 1);
    text += "\n" + std::string(words.empty() ? 0 : indent, ' ');
    column = indent;
    begins = true;
  }
}

std::string first_sentence(std::string_view words) {
  for (std::size_t at = 0; at < words.size(); ++at) {
    if (ends_sentence(words, at)) {
      return std::string(words.substr(0, at));
    }
  }
  return std::string(words);
}

std::string span(std::chrono::system_clock::duration length) {
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(length).count();
  if (seconds < 120) {
    return std::to_string(std::max<std::int64_t>(seconds, 0)) + "s";
  }
  if (seconds < 2 * 3600) {
    return std::to_string(seconds / 60) + "m";
  }
  if (seconds < 48 * 3600) {
    return std::to_string(seconds / 3600) + "h";
  }
  return std::to_string(seconds / 86400) + "d";
}

std::string since(std::string_view rfc3339, Time now) {
  const auto then = parse_rfc3339(rfc3339);
  return then ? span(now - *then) : "";
}

std::string bytes(std::int64_t count) {
  constexpr std::string_view kUnits[] = {"B", "KiB", "MiB", "GiB", "TiB"};
  auto tenths = count * 10;
  std::size_t unit = 0;
  for (; tenths >= 10240 && unit + 1 < std::size(kUnits); ++unit) {
    tenths /= 1024;
  }
  std::string text = std::to_string(tenths / 10);
  if (unit > 0 && tenths < 100 && tenths % 10 != 0) {
    text += "." + std::to_string(tenths % 10);
  }
  return text + " " + std::string(kUnits[unit]);
}

std::string counted(std::int64_t count, std::string_view noun) {
  return std::to_string(count) + " " + std::string(noun) + (count == 1 ? "" : "s");
}

std::string harmless(std::string_view words) {
  std::string text(words);
  std::replace_if(
      text.begin(),
      text.end(),
      [](char letter) {
        return (static_cast<unsigned char>(letter) < 0x20 && letter != '\n') || letter == 0x7F;
      },
      ' ');
  return text;
}

std::string printable(std::string_view words) {
  std::string text(words);
  std::replace_if(
      text.begin(),
      text.end(),
      [](char letter) { return static_cast<unsigned char>(letter) < 0x20 || letter == 0x7F; },
      ' ');
  return text;
}

}  // namespace baokeeper::plugin
