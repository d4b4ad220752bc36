// What the move says to the person, and what it asks.
#include "move.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>
#include <istream>
#include <ostream>

namespace baokeeper::plugin::moving {

namespace {

/// An answer may take so long that another run has finished the move, or has taken it back.
Result<Done> is_still_open(Move& move) {
  if (move.run.empty()) {
    return Done{};
  }
  const auto record = read_object(move, {}, "configmap", record_name(move));
  RETURN_IF_ERROR(record);
  if (record->empty()) {
    return make_error(
        ErrorKind::AlreadyExists,
        "ConfigMap " + record_name(move) + " is gone, as after --back, so this run ends.");
  }
  return check_claim(move);
}

}  // namespace

void say(Move& move, std::string_view words) {
  move.world.out << paragraph("", harmless(words), 0) << std::flush;
}

Result<Done> confirm(Move& move, std::string_view question) {
  say(move, question);
  if (move.request.has("yes")) {
    return Done{};
  }
  if (!move.world.terminal) {
    return make_error(ErrorKind::Misconfigured,
                      "There is no terminal on which to answer that. To say yes to every "
                      "question: " +
                          command_again(move, move.request.has("back") ? "--back --yes" : "--yes"));
  }
  move.world.out << "Type yes to go on: " << std::flush;
  std::string line;
  std::getline(move.world.in, line);
  if (trimmed_view(line) == "yes") {
    return is_still_open(move);
  }
  return make_error(ErrorKind::Cancelled, "The answer was not yes, so that step was not taken.");
}

Result<Sensitive<std::string>> ask_hidden(Move& move, std::string_view what) {
  Sensitive<std::string> line(read_hidden(move.world, what));
  if (line.empty()) {
    return make_error(ErrorKind::NotFound,
                      std::string(what) +
                          " is missing. Type it when you are asked, or give the answers on "
                          "standard input, one a line.");
  }
  return line;
}

bool is_skipped(const Move& move, std::string_view name) {
  return !name.empty() &&
         std::ranges::count(chart::split_at(move.request.flag("skip"), ','), name) > 0;
}

Findings findings_in(const Object& answer) {
  Findings found;
  for (const auto& item : kube::array_at(answer, {"findings"})) {
    const Object& one = item.is_object() ? item.get_object() : Object();
    const auto grade = kube::text_at(one, {"grade"});
    const auto lesser = grade == "Warning" ? Finding::Grade::Warning : Finding::Grade::Blocks;
    found.push_back({grade == "Passed" ? Finding::Grade::Passed : lesser,
                     std::string(kube::text_at(one, {"check"})),
                     std::string(kube::text_at(one, {"words"})),
                     std::string(kube::text_at(one, {"command"})),
                     std::string(kube::text_at(one, {"skip"}))});
  }
  return found;
}

std::size_t show_findings(Move& move, const Findings& findings) {
  constexpr std::size_t kColumn = 9;
  constexpr std::array kLabels{"ok", "note", "warning", "STOP"};
  std::size_t blocking = 0;
  for (const Finding& finding : findings) {
    const bool skipped = is_skipped(move, finding.skip);
    const bool blocks = finding.grade == Finding::Grade::Blocks && !skipped;
    const char* label = kLabels.at(static_cast<std::size_t>(finding.grade));
    const bool accepted = skipped && finding.grade == Finding::Grade::Blocks;
    blocking += blocks ? 1 : 0;
    move.world.out << paragraph(
        accepted ? "skipped" : label, finding.check + ": " + harmless(finding.words), kColumn);
    for (const std::string& line : chart::split_at(harmless(finding.command), '\n')) {
      move.world.out << (line.empty() ? "" : std::string(kColumn + 2, ' ') + line + "\n");
    }
    if (blocks && !finding.skip.empty()) {
      move.world.out << std::string(kColumn, ' ') << "To accept it instead, add: --skip "
                     << printable(finding.skip) << "\n";
    }
  }
  move.world.out << std::flush;
  return blocking;
}

std::string command_again(const Move& move, std::string_view more) {
  std::string text = "kubectl baokeeper move" + (move.release.empty() ? "" : " " + move.release);
  for (const auto& [flag, value] : move.request.flags) {
    const bool once = flag == "check" || flag == "back" || flag == "yes";
    for (const std::string& one : chart::split_at(once ? "" : value, '\n')) {
      text += one.empty() ? "" : " --" + flag + " " + shell_word(one);
    }
  }
  return text + repeated_flags(move.request) + (more.empty() ? "" : " ") + std::string(more);
}

}  // namespace baokeeper::plugin::moving
