// Follows hclwrite.Format: lines are cut into what stands before and after `=`, runs of lines with
// an `=` are aligned, and indentation counts lines that open brackets, not brackets.

#include "baokeeper/resources/hcl.hpp"

#include "decimal_text.hpp"

#include <algorithm>
#include <array>
#include <cstdio>

namespace baokeeper::resources {
namespace {

namespace json = boost::json;

constexpr std::array<std::string_view, 2> kPlaceholders{"${HOSTNAME}", "${POD_IP}"};

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

bool is_identifier(std::string_view text) {
  return !text.empty() && is_letter(text.front()) &&
         std::all_of(text.begin(), text.end(), [](char c) {
           return is_letter(c) || c == '-' || (c >= '0' && c <= '9');
         });
}

std::string key_text(std::string_view key) {
  return is_identifier(key) ? std::string(key) : hcl_quoted(key, Placeholders::Literal);
}

std::size_t columns(std::string_view text) {
  return static_cast<std::size_t>(std::count_if(text.begin(), text.end(), [](char c) {
    return (static_cast<unsigned char>(c) & 0xc0) != 0x80;
  }));
}

}  // namespace

std::string hcl_quoted(std::string_view text, Placeholders placeholders) {
  std::string quoted = "\"";
  for (std::size_t i = 0; i < text.size(); ++i) {
    const char c = text[i];
    const auto rest = text.substr(i);
    if (c == '"' || c == '\\') {
      quoted += '\\';
      quoted += c;
    } else if (c == '\n') {
      quoted += "\\n";
    } else if (c == '\r') {
      quoted += "\\r";
    } else if (c == '\t') {
      quoted += "\\t";
    } else if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) {
      std::array<char, 8> escape;
      std::snprintf(escape.data(), escape.size(), "\\u%04x", static_cast<unsigned>(c));
      quoted += escape.data();
    } else if (rest.starts_with("${")) {
      const bool kept = placeholders == Placeholders::Kept &&
                        std::any_of(kPlaceholders.begin(), kPlaceholders.end(), [&](auto name) {
                          return rest.starts_with(name);
                        });
      quoted += kept ? "$$" : "\\u0024";
    } else {
      quoted += c;
    }
  }
  return quoted + "\"";
}

/// Collects the tokens of one attribute, line by line.
class HclWriter::Tokens {
 public:
  Tokens(std::vector<Line>& lines, Placeholders placeholders)
      : lines_(lines), placeholders_(placeholders) {}

  void attribute(std::string_view name, const json::value& value) {
    line_.lead = key_text(name);
    assigned_ = true;
    put(value);
    finish();
  }

 private:
  void put(const json::value& value) {
    switch (value.kind()) {
      case json::kind::object:
        put_object(value.get_object());
        break;
      case json::kind::array:
        put_array(value.get_array());
        break;
      case json::kind::string:
        line_.value += hcl_quoted(value.get_string(), placeholders_);
        break;
      case json::kind::bool_:
        line_.value += value.get_bool() ? "true" : "false";
        break;
      case json::kind::null:
        line_.value += "null";
        break;
      default:
        line_.value += decimal_text(value);
    }
  }

  void put_object(const json::object& object) {
    std::vector<const json::key_value_pair*> members;
    for (const auto& member : object) {
      if (!member.value().is_null()) {
        members.push_back(&member);
      }
    }
    std::sort(members.begin(), members.end(), [](const auto* a, const auto* b) {
      return a->key() < b->key();
    });
    open('{');
    if (!members.empty()) {
      finish();
    }
    for (const auto* member : members) {
      line_.lead = key_text(member->key());
      assigned_ = true;
      put(member->value());
      finish();
    }
    close('}');
  }

  void put_array(const json::array& array) {
    open('[');
    bool first = true;
    for (const auto& element : array) {
      if (element.is_null()) {
        continue;
      }
      line_.value += first ? "" : ", ";
      first = false;
      put(element);
    }
    close(']');
  }

  void open(char bracket) {
    line_.value += bracket;
    ++line_.brackets;
  }

  void close(char bracket) {
    line_.value += bracket;
    --line_.brackets;
  }

  /// Ends the line. Only an attribute that is whole keeps its value apart and is aligned.
  void finish() {
    if (!assigned_ || line_.brackets != 0) {
      line_.lead += (assigned_ ? " = " : "") + line_.value;
      line_.value.clear();
    }
    lines_.push_back(std::move(line_));
    line_ = {};
    assigned_ = false;
  }

  std::vector<Line>& lines_;
  Placeholders placeholders_;
  Line line_;
  bool assigned_ = false;
};

void HclWriter::attribute(std::string_view name, std::string_view text) {
  note_name(name);
  lines_.push_back({key_text(name), hcl_quoted(text, placeholders_), 0});
}

void HclWriter::attribute(std::string_view name, bool flag) {
  note_name(name);
  lines_.push_back({key_text(name), flag ? "true" : "false", 0});
}

void HclWriter::attribute(std::string_view name, std::int64_t number) {
  note_name(name);
  lines_.push_back({key_text(name), std::to_string(number), 0});
}

void HclWriter::attribute(std::string_view name, const std::vector<std::string>& list) {
  note_name(name);
  std::string value = "[";
  for (const auto& text : list) {
    value += (value.size() > 1 ? ", " : "") + hcl_quoted(text, placeholders_);
  }
  lines_.push_back({key_text(name), value + "]", 0});
}

void HclWriter::attribute(std::string_view name, const json::value& value) {
  note_name(name);
  Tokens(lines_, placeholders_).attribute(name, value);
}

void HclWriter::begin(std::string_view type, const std::vector<std::string>& labels) {
  std::string lead(type);
  for (const auto& label : labels) {
    lead += " " + hcl_quoted(label, placeholders_);
  }
  lines_.push_back({lead + " {", "", 1});
  const std::string path(labels.empty() ? std::string(type) : std::string(type) + "." + labels[0]);
  note_name(path);
  open_blocks_.push_back(open_blocks_.empty() ? path : open_blocks_.back() + "." + path);
}

void HclWriter::end() {
  lines_.push_back({"}", "", -1});
  if (!open_blocks_.empty()) {
    open_blocks_.pop_back();
  }
}

void HclWriter::note_name(std::string_view name) {
  names_.insert(open_blocks_.empty() ? std::string(name)
                                     : open_blocks_.back() + "." + std::string(name));
}

std::string HclWriter::text() const {
  std::string text;
  std::vector<int> open;  // one entry per indented line, holding the brackets it opened
  for (std::size_t i = 0; i < lines_.size();) {
    std::size_t run_end = i;
    std::size_t widest = 0;
    while (run_end < lines_.size() && !lines_[run_end].value.empty()) {
      widest = std::max(widest, columns(lines_[run_end].lead));
      ++run_end;
    }
    for (; i < run_end; ++i) {
      const auto& line = lines_[i];
      text += std::string(open.size() * 2, ' ') + line.lead +
              std::string(widest - columns(line.lead), ' ') + " = " + line.value + "\n";
    }
    if (i == lines_.size()) {
      break;
    }
    const auto& line = lines_[i++];
    for (int closed = -line.brackets; closed > 0 && !open.empty();) {
      const int here = std::min(closed, open.back());
      closed -= here;
      open.back() -= here;
      if (open.back() == 0) {
        open.pop_back();
      }
    }
    text += std::string(open.size() * 2, ' ') + line.lead + "\n";
    if (line.brackets > 0) {
      open.push_back(line.brackets);
    }
  }
  return text;
}

}  // namespace baokeeper::resources
