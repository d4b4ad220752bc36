#include "topics.hpp"

#include "../output/text.hpp"
#include "markdown.hpp"
#include "pages.hpp"

#include "baokeeper/api/diagnosis/ranking.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace baokeeper::plugin {
namespace {

/// dev/schema renders it from the catalog, with a row of a table for each reason.
constexpr std::string_view kReasonsPage = "reference/reasons";

const ManualPage* find_manual_page(std::string_view name) {
  const auto pages = manual_pages();
  const auto found = std::ranges::find(pages, name, &ManualPage::name);
  return found == pages.end() ? nullptr : &*found;
}

struct Topic {
  std::string_view page;
  std::string_view anchor;
};

Topic split_topic(std::string_view topic) {
  const auto mark = std::min(topic.find('#'), topic.size());
  Topic made{topic.substr(0, mark), topic.substr(std::min(mark + 1, topic.size()))};
  made.page.remove_prefix(made.page.starts_with("docs/") ? 5 : 0);
  made.page.remove_suffix(made.page.ends_with(".md") ? 3 : 0);
  return made;
}

std::optional<std::string_view> markdown_of(const Topic& topic) {
  const ManualPage* page = find_manual_page(topic.page);
  if (page == nullptr) {
    return std::nullopt;
  }
  return topic.anchor.empty() ? page->text : markdown::section_of(page->text, lower(topic.anchor));
}

std::string_view class_in_words(api::ProblemClass kind) {
  switch (kind) {
    case api::ProblemClass::DataAtRisk:
      return "data at risk";
    case api::ProblemClass::Outage:
      return "outage";
    case api::ProblemClass::StoppedOperation:
      return "stopped operation";
    case api::ProblemClass::ReducedRedundancy:
      return "reduced redundancy";
    case api::ProblemClass::Notice:
      break;
  }
  return "notice";
}

/// What the entry of a reason links. A runbook is about one problem, so all of it is shown. Other
/// whole pages are about much more, and would bury the answer.
std::string linked_text(const std::string& link) {
  const Topic topic = split_topic(link);
  const auto text = markdown_of(topic);
  if (!text || topic.page == kReasonsPage) {
    return {};
  }
  const bool is_whole = !topic.anchor.empty() || topic.page.starts_with("recovery/") ||
                        topic.page.starts_with("runbooks/");
  const auto shown = is_whole ? *text : markdown::introduction_of(*text);
  return "\nFrom the manual [" + link + "]:\n\n" + markdown::rendered(shown, topic.page) +
         (shown.size() < text->size() ? "\nThe rest: kubectl baokeeper explain " + link + "\n"
                                      : "");
}

std::optional<std::string> reason_text(std::string_view typed) {
  constexpr std::size_t kColumn = 12;
  const std::string wanted = lower(typed);
  const auto* name =
      std::ranges::find_if(kReasonNames, [&](const char* one) { return lower(one) == wanted; });
  const std::string_view page = find_manual_page(kReasonsPage)->text;
  const auto mark = page.find("<a id=\"" + wanted + "\">");
  if (name == std::end(kReasonNames) || mark == std::string_view::npos) {
    return std::nullopt;
  }
  const auto start = page.rfind('\n', mark) + 1;
  const auto row = page.substr(start, page.find('\n', mark) - start);
  auto cells = markdown::cells_of(row);
  cells.resize(3);
  std::string text = std::string(*name) + "\n\n";
  if (cells[0].contains("<br>Class: ")) {
    const auto kind = api::ranking_of(Reason::from_text(*name)).problem_class;
    text += paragraph("Class", class_in_words(kind), kColumn);
  }
  text += paragraph("Meaning", markdown::plain(cells[1], kReasonsPage), kColumn);
  if (!cells[2].empty()) {
    text += paragraph("What to do", markdown::plain(cells[2], kReasonsPage), kColumn);
  }
  // One page is enough to begin with. The runbook of a blue-green upgrade helps only there, so it
  // is shown only where the entry has no other advice.
  const std::string own = cells[2].substr(0, cells[2].find("[Blue-green runbook]"));
  auto links = markdown::links_of(trimmed_view(own).empty() ? cells[2] : own, kReasonsPage);
  links = links.empty() ? markdown::links_of(cells[1], kReasonsPage) : links;
  text += links.empty() ? "" : linked_text(links.front());
  return text;
}

/// How many letters have to be added, removed or replaced.
std::size_t edit_distance(std::string_view one, std::string_view other) {
  std::vector<std::size_t> row(other.size() + 1);
  std::iota(row.begin(), row.end(), std::size_t{0});
  for (const char letter : one) {
    std::size_t diagonal = row[0]++;
    for (std::size_t i = 1; i < row.size(); ++i) {
      const std::size_t replaced = diagonal + (letter == other[i - 1] ? 0 : 1);
      diagonal = std::exchange(row[i], std::min({replaced, row[i] + 1, row[i - 1] + 1}));
    }
  }
  return row.back();
}

}  // namespace

std::optional<std::string> explanation(std::string_view topic) {
  const Topic place = split_topic(topic);
  if (auto reason = place.page == kReasonsPage ? reason_text(place.anchor) : std::nullopt) {
    return reason;
  }
  if (const auto text = markdown_of(place)) {
    return markdown::rendered(*text, place.page);
  }
  return reason_text(topic);
}

std::vector<std::string_view> all_topics() {
  std::vector<std::string_view> topics(std::begin(kReasonNames), std::end(kReasonNames));
  std::erase(topics, std::string_view());
  for (const ManualPage& page : manual_pages()) {
    topics.push_back(page.name);
  }
  return topics;
}

std::vector<std::string_view> similar_topics(std::string_view typed) {
  constexpr std::size_t kMostOffered = 8;
  const std::string wanted = lower(split_topic(typed).page);
  std::vector<std::pair<std::size_t, std::string_view>> close;
  for (const auto topic : all_topics()) {
    const std::string name = lower(topic);
    const std::size_t distance = name.ends_with("/" + wanted) ? 0 : edit_distance(wanted, name);
    if (distance <= 1 + wanted.size() / 5 || (wanted.size() > 2 && name.contains(wanted))) {
      close.emplace_back(distance, topic);
    }
  }
  std::ranges::sort(close);
  std::vector<std::string_view> offered;
  for (std::size_t i = 0; i < std::min(close.size(), kMostOffered); ++i) {
    offered.push_back(close[i].second);
  }
  return offered;
}

}  // namespace baokeeper::plugin
