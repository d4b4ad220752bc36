// Policies that OpenBao does not parse. It says nothing until one is used, and then every request
// of every token that has the policy fails.
#include "judge.hpp"
#include "policy_text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::mover::vault_checks {
namespace {

/// The move would lock itself out, or nearly everybody.
bool is_indispensable(const std::string& name, const json::object& token) {
  return name == "default" ||
         std::ranges::count(texts_in(array_at(token, {"policies"})), name) > 0 ||
         std::ranges::count(texts_in(array_at(token, {"identity_policies"})), name) > 0;
}

}  // namespace

void judge_policies(const VaultFacts& facts, const Wish& wish, Verdict& verdict) {
  const char* check = "PoliciesParse";
  const std::string version = wish.cluster.version();
  for (const auto& [name, data] : facts.policies.items) {
    const auto mended = mend_policy(text_at(data, {"policy"}));
    if (!mended) {
      verdict.findings.push_back(unknown(
          check, "OpenBao parses the policy " + name, "this check does not understand its text"));
      verdict.findings.back().skip = "policy:" + name;
      continue;
    }
    if (!mended->removed.empty()) {
      verdict.findings.push_back(
          {Grade::Blocks,
           check,
           fmt::format("The policy {} has {}, which OpenBao {} does not parse. Every request of "
                       "every token that has this policy would fail. Write it without.",
                       name,
                       fmt::join(mended->removed, ", "),
                       version),
           policy_command(name, mended->text),
           is_indispensable(name, facts.token.data()) ? "" : "policy:" + name});
    }
    if (mended->removed.contains("control_group")) {
      verdict.findings.back().words +=
          " From 2.7 on OpenBao parses some control groups, and then enforces what Vault without a "
          "license ignores.";
    }
  }
  if (!facts.policies.unknown.empty()) {
    verdict.findings.push_back(
        unknown(check, "OpenBao parses every policy", facts.policies.unknown));
  }
  verdict.pass(check,
               fmt::format("No policy has a capability or a key that OpenBao {} lacks.", version));
}

}  // namespace baokeeper::mover::vault_checks
