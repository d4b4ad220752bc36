// The page of `kubectl baokeeper takeover`, and the same as data.
#include "takeover.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

constexpr std::size_t kWidestName = 56;

std::string_view to_string(Fate::Outcome outcome) {
  switch (outcome) {
    case Fate::Outcome::Stays:
      return "Stays";
    case Fate::Outcome::Replaced:
      return "Replaced";
    case Fate::Outcome::Gone:
      return "Gone";
    case Fate::Outcome::Waits:
      return "Waits";
    case Fate::Outcome::Refused:
      return "Refused";
  }
  return "";
}

std::string painted(const Fate& fate, const Style& style) {
  const bool bad = fate.outcome == Fate::Outcome::Refused;
  const bool warn = fate.outcome == Fate::Outcome::Waits;
  return bad ? style.bad(fate.name) : warn ? style.warn(fate.name) : fate.name;
}

}  // namespace

std::string fates_text(std::string_view heading, const Fates& fates, const Style& style) {
  if (fates.empty()) {
    return {};
  }
  std::size_t widest = 0;
  for (const auto& fate : fates) {
    widest = std::max(widest, std::min(fate.name.size(), kWidestName));
  }
  std::string text = "\n" + style.strong(heading) + "\n";
  for (const auto& fate : fates) {
    // A long name has its line to itself, so that the others stay beside their words.
    const bool alone = fate.name.size() > kWidestName;
    const std::size_t indent = 2 + widest + 2;
    std::string words = paragraph("", fate.words, indent);
    if (!alone) {
      words.erase(0, 2 + fate.name.size());
    }
    text += "  " + painted(fate, style) + (alone ? "\n" : "") + words;
  }
  return text;
}

kube::json::array fates_json(const Fates& fates) {
  kube::json::array all;
  for (const auto& fate : fates) {
    Object one;
    one["name"] = fate.name;
    one["outcome"] = to_string(fate.outcome);
    one["message"] = fate.words;
    all.emplace_back(std::move(one));
  }
  return all;
}

}  // namespace baokeeper::plugin
