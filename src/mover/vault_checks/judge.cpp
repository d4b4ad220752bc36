#include "judge.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::mover::vault_checks {

bool Wish::skips(std::string_view name) const {
  return !name.empty() && std::ranges::count(skip, name) > 0;
}

bool Verdict::leaves_out(std::string_view mount) const {
  return std::ranges::count(left_out_mounts, mount) > 0;
}

void Verdict::pass(std::string check, std::string passed) {
  if (std::ranges::count(findings, check, &Finding::check) == 0) {
    findings.push_back({Grade::Passed, std::move(check), std::move(passed)});
  }
}

Finding unknown(std::string check, std::string_view what, std::string_view why) {
  return {Grade::Blocks, std::move(check), fmt::format("It is unknown whether {}: {}.", what, why)};
}

std::string policy_command(std::string_view name, std::string_view text) {
  // On one line, because a here-document does not survive being indented.
  std::string line;
  for (const char letter : text) {
    const auto code = static_cast<unsigned char>(letter);
    if (letter == '\n' || letter == '\\') {
      line += letter == '\n' ? "\\n" : "\\\\";
    } else {
      line += code < ' ' || code == 0x7F ? fmt::format("\\0{:03o}", code) : std::string(1, letter);
    }
  }
  return fmt::format("printf %b {} | vault policy write {}{} -",
                     shell_word(line),
                     name.starts_with('-') ? "-- " : "",
                     shell_word(name));
}

Verdict judge(const VaultFacts& facts, const Wish& wish) {
  Verdict verdict;
  judge_servers(facts, wish, verdict);
  if (facts.leader && !facts.read_on) {
    judge_token(facts, verdict);
  }
  if (!facts.read_on) {
    verdict.findings.push_back(
        {Grade::Blocks, "VaultRead", "Vault's data is checked once the above is mended."});
    return verdict;
  }
  judge_peers(facts, verdict);
  judge_plugins(facts, wish, verdict);  // before those that pass over what it leaves out
  judge_token(facts, verdict);
  judge_static_roles(facts, verdict);
  judge_policies(facts, wish, verdict);
  judge_audit(facts, wish, verdict);
  judge_network(facts, wish, verdict);
  judge_settings(facts, verdict);
  for (Finding& finding : verdict.findings) {
    if (finding.grade == Grade::Blocks && wish.skips(finding.skip)) {
      finding.grade = Grade::Warning;
    }
  }
  return verdict;
}

json::object to_json(const Verdict& verdict) {
  const auto list = [](const auto& texts) { return json::array(texts.begin(), texts.end()); };
  json::object answer;
  answer["findings"] = mover::to_json(verdict.findings);
  answer["version"] = verdict.version;
  answer["clusterId"] = verdict.cluster_id;
  answer["sealType"] = verdict.seal_type;
  answer["threshold"] = verdict.threshold;
  answer["leaveOut"] = list(verdict.leave_out);
  answer["leftOutMounts"] = list(verdict.left_out_mounts);
  answer["auditFiles"] = list(verdict.audit_files);
  return answer;
}

}  // namespace baokeeper::mover::vault_checks
