#include "baokeeper/base/sentences.hpp"

#include <algorithm>
#include <array>
#include <string_view>

namespace baokeeper {
namespace {

/// A command that somebody copies: a full stop behind it would be a part of it.
bool ends_with_command(std::string_view text) {
  for (auto at = text.find(": "); at != std::string_view::npos; at = text.find(": ", at + 1)) {
    if (begins_command(text.substr(at + 2)) && text.find(". ", at) == std::string_view::npos) {
      return true;
    }
  }
  return false;
}

/// Several messages often end with the same advice, which is given once. A sentence in the middle
/// stays, because the next one may speak of it.
std::string_view without_known_end(std::string_view message, const std::string& said) {
  for (auto at = message.rfind(". "); at != std::string_view::npos; at = message.rfind(". ")) {
    const std::string_view last = message.substr(at + 1);  // with the blank before it
    const auto known = said.find(last);
    const auto end = known + last.size();
    if (!last.ends_with('.') || known == std::string::npos ||
        (end < said.size() && said[end] > ' ')) {
      break;
    }
    message = message.substr(0, at + 1);
  }
  return message;
}

}  // namespace

std::string sentences(const std::vector<std::string>& messages, std::size_t limit) {
  std::string text;
  std::size_t left_out = 0;
  const char* between = "";
  for (auto one = messages.begin(); one != messages.end(); ++one) {
    if (one->empty() || std::find(messages.begin(), one, *one) != one) {
      continue;
    }
    if (!text.empty() && text.size() + one->size() > limit) {
      ++left_out;
      continue;
    }
    const std::string_view news = without_known_end(*one, text);
    text.append(between).append(news);
    const bool whole = text.find_last_of(".!?") == text.size() - 1;
    const bool command = ends_with_command(news);
    if (command && text.back() == '.') {
      text.pop_back();
    } else if (!command && !whole) {
      text += ".";
    }
    between = command ? "\n" : " ";
  }
  return left_out == 0 ? text : text + between + "And " + std::to_string(left_out) + " more.";
}

std::string some_of(const std::vector<std::string>& names) {
  constexpr std::size_t kMostNames = 3;
  const bool are_many = names.size() > kMostNames;
  std::string text;
  for (std::size_t i = 0; i < std::min(names.size(), kMostNames); ++i) {
    text += i == 0 ? "" : i + 1 == names.size() ? " and " : ", ";
    text += names[i];
  }
  return are_many ? text + " and " + std::to_string(names.size() - kMostNames) + " more" : text;
}

bool begins_command(std::string_view text) {
  constexpr std::array kStarts{"kubectl ", "bao ", "printf ", "(bao ", "for ", "echo '", "helm "};
  return std::ranges::any_of(kStarts, [&](const char* start) { return text.starts_with(start); });
}

std::string as_sentence(std::string_view words) {
  const auto last = words.find_last_not_of(" \n\r\t");
  if (last == std::string_view::npos) {
    return {};
  }
  const bool ends = words[last] == '.' || words[last] == '!' || words[last] == '?';
  return std::string(words.substr(0, last + 1)) + (ends ? "" : ".");
}

std::string abridged(std::string_view text, std::size_t limit) {
  constexpr std::string_view kCut = "...";
  if (text.size() <= limit) {
    return std::string(text);
  }
  if (limit <= kCut.size()) {
    return {};
  }
  if (const auto stop = text.rfind(". ", limit - 1); stop != std::string_view::npos) {
    return std::string(text.substr(0, stop + 1));
  }
  std::size_t end = text.rfind(' ', limit - kCut.size());
  if (end == std::string_view::npos) {
    const auto is_inside_character = [](char c) {
      return (static_cast<unsigned char>(c) & 0xC0) == 0x80;
    };
    for (end = limit - kCut.size(); end > 0 && is_inside_character(text[end]);) {
      --end;
    }
  }
  return std::string(text.substr(0, end)).append(kCut);
}

}  // namespace baokeeper
