#include "baokeeper/job/result.hpp"

#include "message_text.hpp"

#include "baokeeper/base/reason.hpp"

#include <boost/json.hpp>

#include <array>

namespace baokeeper::job {
namespace {

namespace json = boost::json;

// A sentence of this length, every character of it escaped as \u00xx, still fits beside the rest.
constexpr std::size_t kTextLimit = 512;
// Where it names a leader there is more beside it.
constexpr std::size_t kTextLimitWithLeader = 448;

constexpr std::array kOutcomes{
    WordName{Outcome::Succeeded, "Succeeded"},
    WordName{Outcome::NothingToDo, "NothingToDo"},
    WordName{Outcome::Failed, "Failed"},
};

struct ReasonName {
  Reason word;
  baokeeper::Reason text;  // checked against config/reasons at compile time
};

constexpr std::array kReasons{
    ReasonName{Reason::None, ""},
    ReasonName{Reason::NotLeader, "NotLeader"},
    ReasonName{Reason::BadInput, "BadInput"},
    ReasonName{Reason::LoginRefused, "LoginRefused"},
    ReasonName{Reason::Forbidden, "Forbidden"},
    ReasonName{Reason::Unreachable, "Unreachable"},
    ReasonName{Reason::NoAnswer, "NoAnswer"},
    ReasonName{Reason::ServerError, "ServerError"},
    ReasonName{Reason::StillLeader, "StillLeader"},
    ReasonName{Reason::NobodyLeads, "NobodyLeads"},
    ReasonName{Reason::TwoLeaders, "TwoLeaders"},
    ReasonName{Reason::AlreadyVoter, "AlreadyVoter"},
    ReasonName{Reason::OldData, "OldData"},
    ReasonName{Reason::NotJoined, "NotJoined"},
    ReasonName{Reason::NotVoter, "NotVoter"},
    ReasonName{Reason::StrangeVoter, "StrangeVoter"},
    ReasonName{Reason::NoIndex, "NoIndex"},
    ReasonName{Reason::NotSynced, "NotSynced"},
    ReasonName{Reason::QuorumAtRisk, "QuorumAtRisk"},
    ReasonName{Reason::NotTakenUp, "NotTakenUp"},
    ReasonName{Reason::IsLeader, "IsLeader"},
    ReasonName{Reason::BelowQuorum, "BelowQuorum"},
    ReasonName{Reason::OneWay, "OneWay"},
    ReasonName{Reason::WrongLeader, "WrongLeader"},
    ReasonName{Reason::Timeout, "Timeout"},
    ReasonName{Reason::Interrupted, "Interrupted"},
};

}  // namespace

std::string_view to_string(Outcome outcome) { return word_text(kOutcomes, outcome); }

std::string_view to_string(Reason reason) { return word_text(kReasons, reason); }

std::string to_termination_message(const JobResult& result) {
  const bool led = is_printable(result.leader, kWordLimit);
  json::object body{
      {"operation", shortened(result.operation, kWordLimit)},
      {"action", shortened(result.action, kWordLimit)},
      {"outcome", to_string(result.outcome)},
      {"error", to_string(result.reason)},
      {"message", shortened(result.message, led ? kTextLimitWithLeader : kTextLimit)}};
  if (led) {
    body["leader"] = result.leader;
    body["leaderIndex"] = result.leader_index;
    body["elections"] = result.elections;
  }
  if (result.data_bytes > 0) {
    body["dataBytes"] = result.data_bytes;
  }
  return json::serialize(body);
}

std::optional<JobResult> parse_termination_message(std::string_view text) {
  const auto message_body = message_object(text);
  if (!message_body) {
    return std::nullopt;
  }
  const auto& body = *message_body;
  auto operation = text_at(body, "operation");
  auto action = text_at(body, "action");
  auto message = text_at(body, "message");
  const auto outcome = word_of(kOutcomes, text_at(body, "outcome").value_or("?"));
  const auto reason = word_of(kReasons, text_at(body, "error").value_or("?"));
  const bool led = body.contains("leader");
  auto leader = led ? text_at(body, "leader") : std::optional(std::string());
  const auto index = number_at(body, "leaderIndex");
  const auto elections = number_at(body, "elections");
  if (!operation || !action || !message || !outcome || !reason || !leader || !index || !elections ||
      (led && !is_printable(*leader, kWordLimit))) {
    return std::nullopt;
  }
  return JobResult{.operation = std::move(*operation),
                   .action = std::move(*action),
                   .outcome = *outcome,
                   .reason = *reason,
                   .message = std::move(*message),
                   .leader = std::move(*leader),
                   .leader_index = *index,
                   .elections = *elections,
                   .data_bytes = number_at(body, "dataBytes").value_or(0)};
}

}  // namespace baokeeper::job
