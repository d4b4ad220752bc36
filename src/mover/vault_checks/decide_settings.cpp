// Settings of Vault that OpenBao does not have, and reads without a word.
#include "judge.hpp"

#include "baokeeper/base/digits.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <sstream>

namespace baokeeper::mover::vault_checks {
namespace {

constexpr const char* kNoSchedule = "NoRotationSchedule";
constexpr const char* kSettingsKept = "SettingsKept";

Finding scheduled_role(const inventory::Mount& mount,
                       const std::string& name,
                       const json::object& role) {
  const std::string_view schedule = text_at(role, {"rotation_schedule"});
  const std::string path =
      mount.path + (mount.type == "database" ? "static-roles/" : "static-role/") + name;
  std::string command = "vault write " + shell_word(path);
  for (const char* member : {"db_name", "username"}) {
    // The command line would read a value that begins with @ from a file.
    if (const auto value = text_at(role, {member}); !value.empty()) {
      command += " " + shell_word(fmt::format(
                           "{}={}{}", member, value.starts_with('@') ? "\\" : "", value));
    }
  }
  return {Grade::Blocks,
          kNoSchedule,
          fmt::format("{} has the rotation_schedule \"{}\". OpenBao reads that as a period of 0, "
                      "and would change the password without pause. Give the role a "
                      "rotation_period. It counts from the last rotation.",
                      path,
                      schedule),
          command + " rotation_period=" + period_of(schedule)};
}

/// Warns of the items in which `member` is set, and is not `usual`.
void warn_of(const Folder& folder,
             const std::string& place,
             std::string_view member,
             std::string_view usual,
             std::string_view effect,
             Verdict& verdict) {
  std::vector<std::string> names;
  for (const auto& [name, data] : folder.items) {
    if (const auto value = text_at(data, {member}); !value.empty() && value != usual) {
      names.push_back(name);
    }
  }
  if (!names.empty()) {
    verdict.findings.push_back({Grade::Warning,
                                kSettingsKept,
                                fmt::format("OpenBao ignores {}, which is set for {} in {}. {}",
                                            member,
                                            fmt::join(names, ", "),
                                            place,
                                            effect)});
  }
  if (!folder.unknown.empty()) {
    verdict.findings.push_back(
        unknown(kSettingsKept, fmt::format("{} is set in {}", member, place), folder.unknown));
    verdict.findings.back().grade = Grade::Warning;
  }
}

}  // namespace

std::string period_of(std::string_view schedule) {
  std::vector<std::string> fields;
  std::istringstream words{std::string(schedule)};
  for (std::string word; words >> word;) {
    if (word.find("TZ=") == std::string::npos) {
      fields.push_back(word);
    }
  }
  if (fields.size() != 5) {
    return "24h";
  }
  // From the longest unit down: the field, the minutes of its unit, and those of its whole round.
  constexpr long kHour = 60, kDay = 24 * kHour;
  constexpr long kUnits[][3] = {{3, 30 * kDay, 365 * kDay},
                                {2, kDay, 30 * kDay},
                                {4, kDay, 7 * kDay},
                                {1, kHour, kDay},
                                {0, 1, kHour}};
  long minutes = 1;
  for (const auto& [index, unit, round] : kUnits) {
    const std::string& field = fields[static_cast<std::size_t>(index)];
    if (field == "*" || field == "?") {
      continue;
    }
    const std::string step = field.starts_with("*/") ? field.substr(2) : "";
    const bool stepped = !step.empty() && step.size() <= 2 && is_digits(step);
    const bool several = field.find_first_of(",-/") != std::string::npos;
    // Of several times in a round, the shortest possible distance: rotating early is the safe side.
    minutes = stepped ? unit * std::max(std::stol(step), 1L) : several ? unit : round;
    break;
  }
  return minutes % kHour == 0 ? fmt::format("{}h", minutes / kHour) : fmt::format("{}m", minutes);
}

void judge_static_roles(const VaultFacts& facts, Verdict& verdict) {
  if (!facts.mounts_unknown.empty()) {
    verdict.findings.push_back(
        unknown(kNoSchedule, "a static role has a rotation_schedule", facts.mounts_unknown));
  }
  for (const MountFacts& mount : facts.mounts) {
    if (verdict.leaves_out(mount.mount.path)) {
      continue;
    }
    for (const auto& [name, role] : mount.static_roles.items) {
      if (!text_at(role, {"rotation_schedule"}).empty()) {
        verdict.findings.push_back(scheduled_role(mount.mount, name, role));
      }
    }
    if (!mount.static_roles.unknown.empty()) {
      verdict.findings.push_back(
          unknown(kNoSchedule,
                  "a static role in " + mount.mount.path + " has a rotation_schedule",
                  mount.static_roles.unknown));
    }
  }
  verdict.pass(kNoSchedule, "No static role has a rotation_schedule.");
}

void judge_settings(const VaultFacts& facts, Verdict& verdict) {
  for (const MountFacts& mount : facts.mounts) {
    if (mount.mount.type == "pki") {
      warn_of(mount.roles,
              mount.mount.path + "roles",
              "serial_number_source",
              "json-csr",
              "It may take the subject's serial number from a CSR, as far as "
              "allowed_serial_numbers lets it.",
              verdict);
    }
  }
  warn_of(facts.quotas,
          "sys/quotas/rate-limit",
          "group_by",
          "ip",
          "It counts the requests of each address apart.",
          verdict);
  verdict.findings.push_back(
      {Grade::Warning,
       "TokenPrefix",
       "Vault's tokens go on working, and new ones begin with s. in place of hvs. Look for "
       "programs and secret scanners that test the prefix."});
}

}  // namespace baokeeper::mover::vault_checks
