#include "secret_page.hpp"

#include "../output/text.hpp"

#include "baokeeper/kube/object.hpp"

namespace baokeeper::plugin {
namespace {

using api::SecretState;

constexpr std::size_t kBelowPath = 4;

std::string state_words(const api::SecretOutcome& secret) {
  switch (secret.state) {
    case SecretState::Same:
      return "is as it was";
    case SecretState::Differs:
      return "has changed";
    case SecretState::Missing:
      return "is gone";
    case SecretState::DeletedThen:
      return "is left out: it was deleted already in this snapshot";
    case SecretState::Forbidden:
      return "is left out: your token may not read it";
    case SecretState::Written:
      return secret.version > 0 ? "is back, as version " + std::to_string(secret.version)
                                : "is back";
    case SecretState::NotWritten:
      break;
  }
  return "is not back";
}

std::string keys_line(std::string_view what, const std::vector<std::string>& keys) {
  std::string line;
  for (const auto& key : keys) {
    line += (line.empty() ? "" : ", ") + printable(key);
  }
  return line.empty() ? line : std::string(kBelowPath, ' ') + std::string(what) + line + "\n";
}

std::string secret_lines(const api::SecretOutcome& secret) {
  std::string lines = printable(secret.path) + " " + state_words(secret) + "\n";
  lines += keys_line("gets its old value: ", secret.changed);
  lines += keys_line("comes back:         ", secret.added);
  lines += keys_line("is removed:         ", secret.removed);
  for (const auto& note : secret.notes) {
    lines += paragraph("", printable(note), kBelowPath);
  }
  return secret.obstacle.empty() ? lines
                                 : lines + paragraph("", printable(secret.obstacle), kBelowPath);
}

std::string unnamed_line(const api::SecretAnswer& answer) {
  return answer.unnamed == 0 ? ""
                             : "Left out: " + counted(answer.unnamed, "secret") +
                                   " that your token may neither read nor list.\n";
}

}  // namespace

std::string secrets_page(const api::SecretAnswer& answer) {
  std::string page;
  std::int64_t same = 0;
  for (const auto& secret : answer.secrets) {
    // In a subtree these would bury the few that matter.
    if (secret.state == SecretState::Same && secret.notes.empty() && answer.secrets.size() > 1) {
      ++same;
    } else {
      page += secret_lines(secret);
    }
  }
  if (same > 0) {
    page += "Unchanged: " + counted(same, "secret") + ".\n";
  }
  return page + unnamed_line(answer);
}

std::string left_out_page(const api::SecretAnswer& answer) {
  std::string page;
  for (const auto& secret : answer.secrets) {
    page += secret.value.empty() ? secret_lines(secret) : "";
  }
  return page + unnamed_line(answer);
}

std::string old_values(const api::SecretAnswer& answer) {
  std::string members;
  for (const auto& secret : answer.secrets) {
    if (!secret.value.empty()) {
      members += (members.empty() ? "  " : ",\n  ") +
                 kube::json::serialize(kube::json::string_view(secret.path)) + ": " +
                 secret.value.reveal();
    }
  }
  return members.empty() ? members : "{\n" + members + "\n}\n";
}

}  // namespace baokeeper::plugin
