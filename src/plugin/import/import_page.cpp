// What import tells the person, beside the manifest.
#include "../output/text.hpp"
#include "convert.hpp"
#include "secrets.hpp"

#include "baokeeper/base/manual.hpp"

#include <algorithm>

namespace baokeeper::plugin::chart {
namespace {

/// A key of the values may be anything, also a secret that lost its place.
std::string shown_path(const std::string& path) {
  std::string text;
  for (const std::string& key : split_at(path, '.')) {
    text += (text.empty() ? "" : ".") + shown(key);
  }
  return looks_secret(text) ? shown(text) : text;
}

/// Two columns. Values with the same reason share it.
std::string rows_of(const Imported& imported, Fate fate, std::string_view heading) {
  constexpr std::size_t kColumn = 44;
  std::vector<std::pair<std::string, std::vector<std::string>>> groups;
  for (const Row& row : imported.rows) {
    if (row.fate != fate) {
      continue;
    }
    auto group = std::ranges::find(groups, row.why, &decltype(groups)::value_type::first);
    group = group != groups.end() ? group : groups.insert(group, {row.why, {}});
    group->second.push_back("  " + shown_path(row.path));
  }
  std::string text = groups.empty() ? "" : paragraph(heading, "WHY", kColumn);
  for (const auto& [why, paths] : groups) {
    for (std::size_t index = 0; index < paths.size(); ++index) {
      const std::string reason = index == 0 ? printable(why) : "The same.";
      text += paths[index].size() + 2 > kColumn
                  ? paths[index] + "\n" + paragraph("", reason, kColumn)
                  : paragraph(paths[index], reason, kColumn);
    }
  }
  return text.empty() ? text : text + "\n";
}

std::string list_of(std::string_view heading, const std::vector<std::string>& items) {
  std::string text;
  for (const std::string& item : items) {
    text += paragraph("  -", printable(item), 4);
  }
  return text.empty() ? text : std::string(heading) + "\n" + text + "\n";
}

std::string steps_of(const Imported& imported) {
  std::string text;
  int number = 0;
  for (const Step& step : imported.steps) {
    text += paragraph("  " + std::to_string(++number) + ".", printable(step.words), 5);
    text += step.command.empty() ? "" : "       " + step.command + "\n";
  }
  return text.empty() ? text : "BEFORE YOU APPLY IT\n" + text + "\n";
}

std::string closing_line(const Imported& imported) {
  const auto some = [](std::size_t count, std::string_view noun) {
    return counted(static_cast<std::int64_t>(count), noun);
  };
  const std::string subject =
      imported.old.pods.empty() ? "A release with these values" : "This release";
  if (!imported.immovable.empty()) {
    return subject + " cannot move as it is: see THE DATA CANNOT BE MOVED IN.\n";
  }
  std::string left;
  const auto add = [&left](const std::string& words) {
    left += (left.empty() ? "" : " and ") + words;
  };
  if (!imported.to_fill.empty()) {
    add("filled in " + some(imported.to_fill.size(), "field"));
  }
  if (!imported.refused.empty()) {
    add("changed what is refused");
  }
  const auto lost = imported.count(Fate::Lost);
  return subject + " can move" + (left.empty() ? "" : " once you have " + left) +
         (lost > 0       ? ", without " + some(lost, "value") + " under NOT CARRIED OVER"
          : left.empty() ? " with all its settings"
                         : "") +
         ". " + (left.empty() ? "Next: " : "Then: ") + imported.move_command +
         (left.empty() || imported.old.pods.empty() ? "" : " --manifest FILE") + "\n";
}

}  // namespace

std::string import_page(const Imported& imported) {
  std::vector<std::string> immovable;
  if (!imported.immovable.empty()) {
    immovable.push_back(imported.immovable +
                        " There is no spec.moveFrom, so the cluster starts empty. See " +
                        manual_page("docs/switch.md"));
  }
  return rows_of(imported, Fate::Lost, "NOT CARRIED OVER") +
         rows_of(imported, Fate::Beside, "STAYS BESIDE THE CLUSTER") +
         rows_of(imported, Fate::Otherwise, "DONE IN ANOTHER WAY") +
         rows_of(imported, Fate::NoEffect, "WITHOUT EFFECT") +
         list_of("ASSUMED OR DIFFERENT", imported.notes) +
         list_of("THE DATA CANNOT BE MOVED IN", immovable) +
         list_of("PLACEHOLDERS TO FILL IN", imported.to_fill) +
         list_of("REFUSED UNTIL YOU CHANGE IT", imported.refused) + steps_of(imported) +
         closing_line(imported);
}

}  // namespace baokeeper::plugin::chart
