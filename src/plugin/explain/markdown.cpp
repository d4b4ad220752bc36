#include "markdown.hpp"

#include "../output/text.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <utility>

namespace baokeeper::plugin::markdown {
namespace {

constexpr auto kNowhere = std::string_view::npos;

struct Link {
  std::string_view words;
  std::string_view target;
  std::size_t length = 0;
};

/// The link that `text` begins with.
std::optional<Link> link_at(std::string_view text) {
  if (!text.starts_with('[')) {
    return std::nullopt;
  }
  std::size_t close = 0;
  for (int depth = 0; close < text.size(); ++close) {
    depth += text[close] == '[' ? 1 : text[close] == ']' ? -1 : 0;
    if (depth == 0) {
      break;
    }
  }
  const auto end = text.find(')', close);
  if (end == kNowhere || !text.substr(close).starts_with("](")) {
    return std::nullopt;
  }
  return Link{text.substr(1, close - 1), text.substr(close + 2, end - close - 2), end + 1};
}

/// "" for a link that leaves the manual.
std::string topic_of(std::string_view target, std::string_view page) {
  const auto file = target.substr(0, target.find('#'));
  const std::string anchor(target.substr(file.size()));
  if (file.empty()) {
    return std::string(page) + anchor;
  }
  auto path = (std::filesystem::path(page).parent_path() / file).lexically_normal();
  const bool leaves = !file.ends_with(".md") || file.contains("://") || *path.begin() == "..";
  return leaves ? "" : path.replace_extension().string() + anchor;
}

bool is_fence(std::string_view line) { return trimmed_view(line).starts_with("```"); }

struct Heading {
  std::size_t at = 0;
  std::size_t level = 0;
  std::string anchor;
};

std::size_t level_of(std::string_view line) {
  const auto marks = line.find_first_not_of('#');
  return marks != kNowhere && line[marks] == ' ' ? marks : 0;
}

std::string anchor_of(std::string_view words) {
  std::string anchor;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const auto letter = static_cast<unsigned char>(words[at]);
    if (const auto link = link_at(words.substr(at))) {
      anchor += anchor_of(link->words);
      at += link->length - 1;
    } else if (letter == ' ') {
      anchor += '-';
    } else if (std::isalnum(letter) != 0 || letter == '-' || letter == '_') {
      anchor += lower(words[at]);
    }
  }
  return anchor;
}

std::vector<Heading> headings_of(std::string_view text) {
  std::vector<Heading> found;
  std::map<std::string, int> times;
  bool in_code = false;
  for (const auto line : lines_of(text)) {
    in_code = in_code != is_fence(line);
    if (const auto level = level_of(line); level > 0 && !in_code) {
      const std::string anchor = anchor_of(trimmed_view(line.substr(level)));
      const int before = times[anchor]++;
      found.push_back({static_cast<std::size_t>(line.data() - text.data()),
                       level,
                       before == 0 ? anchor : anchor + "-" + std::to_string(before)});
    }
  }
  return found;
}

/// The length of "- " or "12. " with the blanks before it; 0 where the line begins no item.
std::size_t item_mark(std::string_view line) {
  const auto start = std::min(line.find_first_not_of(' '), line.size());
  const auto digits = std::min(line.find_first_not_of("0123456789", start), line.size());
  return line.substr(digits).starts_with(digits == start ? "- " : ". ") ? digits + 2 : 0;
}

/// Takes the lines of a text one after the other.
class Renderer {
 public:
  explicit Renderer(std::string_view page) : page_(page) {}

  void take(std::string_view line) {
    const auto words = trimmed_view(line);
    if (is_fence(line)) {
      end_paragraph();
      in_code_ = !in_code_;
    } else if (in_code_) {
      text_ += (words.empty() ? "" : "    ") + std::string(line) + "\n";
    } else if (words.empty() || words.starts_with("<!--")) {
      end_paragraph();
      columns_.clear();
      text_ += text_.empty() || text_.ends_with("\n\n") ? "" : "\n";
    } else if (const auto level = level_of(line); level > 0) {
      end_paragraph();
      const std::string title = plain(line.substr(level + 1), page_);
      text_ += title + "\n" + std::string(title.size(), level == 1 ? '=' : '-') + "\n";
    } else if (words.starts_with('|')) {
      take_row(words);
    } else if (words_.empty() && line.starts_with("    ")) {
      text_ += std::string(line) + "\n";
    } else if (const auto mark = item_mark(line); mark > 0) {
      end_paragraph();
      label_ = line.substr(0, mark);
      words_ = line.substr(mark);
    } else {
      if (words_.empty()) {
        label_.assign(line.find_first_not_of(' '), ' ');
      }
      words_.append(words_.empty() ? "" : " ").append(words);
    }
  }

  std::string finish() {
    end_paragraph();
    text_.erase(text_.find_last_not_of('\n') + 1);
    return text_ + "\n";
  }

 private:
  void end_paragraph() {
    if (!words_.empty()) {
      text_ += paragraph(label_, plain(std::exchange(words_, {}), page_), label_.size());
    }
  }

  void take_row(std::string_view row) {
    end_paragraph();
    const auto cells = cells_of(row);
    if (columns_.empty()) {
      columns_ = cells;
      return;
    }
    if (row.find_first_not_of("|-: ") == kNowhere) {
      return;
    }
    std::string_view mark = "- ";
    for (std::size_t i = 0; i < std::min(cells.size(), columns_.size()); ++i) {
      if (!cells[i].empty()) {
        const std::string words = columns_[i] + (columns_[i].empty() ? "" : ": ") + cells[i];
        text_ += paragraph(std::exchange(mark, ""), plain(words, page_), 2);
      }
    }
  }

  std::string_view page_;
  std::string text_;
  std::string label_;  // of the paragraph that is being read
  std::string words_;
  std::vector<std::string> columns_;  // of the table that is being read
  bool in_code_ = false;
};

}  // namespace

std::vector<std::string_view> lines_of(std::string_view text) {
  std::vector<std::string_view> lines;
  while (!text.empty()) {
    lines.push_back(text.substr(0, text.find('\n')));
    text.remove_prefix(std::min(lines.back().size() + 1, text.size()));
  }
  return lines;
}

std::vector<std::string> cells_of(std::string_view row) {
  std::vector<std::string> cells;
  std::string cell;
  for (std::size_t at = 1; at < row.size(); ++at) {
    if (row[at] == '|') {
      cells.push_back(trimmed(std::exchange(cell, {})));
    } else {
      at += row.substr(at).starts_with("\\|") ? 1 : 0;
      cell += row[at];
    }
  }
  return cells;
}

std::optional<std::string_view> section_of(std::string_view text, std::string_view anchor) {
  const auto headings = headings_of(text);
  auto first = std::ranges::find(headings, anchor, &Heading::anchor);
  if (first == headings.end()) {
    // An anchor that is written out stands for the section that it is in.
    const auto mark = text.find("<a id=\"" + std::string(anchor) + "\"");
    first = std::ranges::upper_bound(headings, mark, {}, &Heading::at);
    if (mark == kNowhere || first == headings.begin()) {
      return std::nullopt;
    }
    --first;
  }
  const auto next = std::find_if(
      first + 1, headings.end(), [&](const Heading& one) { return one.level <= first->level; });
  return text.substr(first->at, next == headings.end() ? kNowhere : next->at - first->at);
}

std::string_view introduction_of(std::string_view text) {
  const auto headings = headings_of(text);
  return headings.size() < 2 ? text : text.substr(0, headings[1].at);
}

std::vector<std::string> links_of(std::string_view text, std::string_view page) {
  std::vector<std::string> topics;
  for (auto at = text.find('['); at != kNowhere; at = text.find('[', at + 1)) {
    const auto link = link_at(text.substr(at));
    std::string topic = link ? topic_of(link->target, page) : "";
    if (!topic.empty() && std::ranges::count(topics, topic) == 0) {
      topics.push_back(std::move(topic));
    }
  }
  return topics;
}

std::string plain(std::string_view text, std::string_view page) {
  std::string words;
  while (!text.empty()) {
    std::size_t taken = 1;
    if (const auto link = link_at(text)) {
      const std::string topic = topic_of(link->target, page);
      words += plain(link->words, page);
      words += !topic.empty()                 ? " [" + topic + "]"
               : link->target.contains("://") ? " (" + std::string(link->target) + ")"
                                              : "";
      taken = link->length;
    } else if (text.starts_with('`') && text.find('`', 1) != kNowhere) {
      taken = text.find('`', 1) + 1;
      words += text.substr(0, taken);
    } else if (text.starts_with("**")) {
      taken = 2;
    } else if (text.starts_with("<br>")) {
      words += "; ";
      taken = 4;
    } else if (text.starts_with("<a id=") && text.contains("</a>")) {
      taken = text.find("</a>") + 4;
    } else {
      words += text.front();
    }
    text.remove_prefix(taken);
  }
  return words;
}

std::string rendered(std::string_view text, std::string_view page) {
  Renderer renderer(page);
  for (const auto line : lines_of(text)) {
    renderer.take(line);
  }
  return renderer.finish();
}

}  // namespace baokeeper::plugin::markdown
