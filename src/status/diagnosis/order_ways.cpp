#include "order_ways.hpp"

#include "baokeeper/api/diagnosis/ranking.hpp"

#include <algorithm>
#include <span>

namespace baokeeper::status {
namespace {

using api::Remedy;
using api::WayOut;
using Ways = std::vector<WayOut>;

bool deletes_volume(const WayOut& way) {
  return way.action == Remedy::Delete && way.subject.contains("pvc/");
}

bool needs_all_servers(const WayOut& way) {
  return way.action == Remedy::Retry || way.action == Remedy::Promote ||
         way.action == Remedy::Restart || (way.action == Remedy::Replace && way.subject.empty());
}

bool needs_leader(const WayOut& way) {
  return way.action == Remedy::Retry || way.action == Remedy::Promote ||
         way.action == Remedy::Replace || way.action == Remedy::Backup ||
         way.action == Remedy::SaveSnapshot || way.action == Remedy::CreateLogin ||
         way.action == Remedy::ListLeases || way.action == Remedy::RunBao;
}

bool is_lost_quorum(const Finding& finding) {
  const Reason& reason = finding.problem.reason;
  return finding.kind == Finding::Kind::Fault &&
         (reason == "QuorumLost" || reason == "NoLeaderElected" || reason == "DataLost" ||
          reason == "RaftKnowsOldNames" || reason == "PrimaryUnreachable");
}

bool is_outage(const Finding& finding) {
  return finding.kind == Finding::Kind::Fault &&
         api::ranking_of(finding.problem.reason).problem_class == api::ProblemClass::Outage;
}

bool keeps_server_away(const Finding& finding) {
  return finding.kind == Finding::Kind::Fault &&
         api::ranking_of(finding.problem.reason).keeps_server_away;
}

bool shares_subject(const api::Problem& one, const api::Problem& other) {
  return std::ranges::find_first_of(one.subjects, other.subjects) != one.subjects.end();
}

/// Under another problem, a way has to say whose it is.
WayOut lent_by(const api::Problem& problem, WayOut way, std::string_view words = "For ") {
  way.when = way.when.empty() ? std::string(words) + problem.reason : way.when;
  return way;
}

void append(Ways& ways, const WayOut& way) {
  const bool is_there = std::ranges::any_of(ways, [&way](const WayOut& other) {
    return other.action == way.action && other.subject == way.subject && other.value == way.value;
  });
  if (!is_there) {
    ways.push_back(way);
  }
}

void drop_contradicted(Finding& finding, const Situation& situation) {
  Ways& ways = finding.problem.ways;
  if (is_lost_quorum(finding) && !situation.recovery.empty()) {
    ways = situation.recovery;
  }
  if (!situation.is_leaderless || is_outage(finding) || is_lost_quorum(finding)) {
    return;
  }
  // Without a leader, the volume of any server may be the last copy.
  std::erase_if(ways, [](const WayOut& way) { return needs_leader(way) || deletes_volume(way); });
  if (ways.empty()) {
    ways.push_back({Remedy::BringBack});
  }
}

/// How soon a way helps. One server may be enough for a quorum, so what needs only a command comes
/// first, and what has to come back last.
int delay_of(const WayOut& way) {
  return way.action == Remedy::Delete && way.when.empty() ? 0
         : way.action == Remedy::BringBack                ? 2
                                                          : 1;
}

/// The first way of each problem that keeps one of the servers away, and its edits of spec.
Ways ways_to_servers(const api::Problem& problem, std::span<const Finding> others) {
  Ways found;
  for (const int delay : {0, 1, 2}) {
    for (const Finding& other : others) {
      const Ways& ways = other.problem.ways;
      const bool is_cause =
          keeps_server_away(other) || (other.is_fault() && shares_subject(problem, other.problem));
      const bool helps =
          ways.front().action != Remedy::Wait && ways.front() != WayOut{Remedy::BringBack};
      if (!is_cause || !helps || delay != delay_of(ways.front())) {
        continue;
      }
      append(found, lent_by(other.problem, ways.front()));
      if (ways.size() > 1 && ways[1].action == Remedy::EditSpec) {
        append(found, lent_by(other.problem, ways[1]));
      }
    }
  }
  return found;
}

/// No server can start while it lasts, also none that a recovery creates.
bool stops_every_start(const Finding& finding) {
  const Reason& reason = finding.problem.reason;
  return finding.kind == Finding::Kind::Fault &&
         (reason == "TLSSecretMissing" || reason == "TLSSecretInvalid" ||
          reason == "SealUnavailable" || reason == "SealCredentialsInvalid" ||
          reason == "ReferenceNotUsable");
}

void replace_bring_back(api::Problem& problem, std::span<const Finding> others) {
  const Ways causes = ways_to_servers(problem, others);
  Ways ways;
  for (const WayOut& way : problem.ways) {
    const bool is_replaced = way.action == Remedy::BringBack && !causes.empty();
    for (const WayOut& one : is_replaced ? causes : Ways{way}) {
      append(ways, one);
    }
  }
  problem.ways = std::move(ways);
}

void put_in_front(api::Problem& problem, const api::Problem& obstacle) {
  Ways ways;
  for (const WayOut& way : obstacle.ways) {
    append(ways, lent_by(obstacle, way, "First, for "));
  }
  for (WayOut way : problem.ways) {
    const bool is_later =
        needs_leader(way) || needs_all_servers(way) || way.action == Remedy::Recover;
    way.when = is_later && way.when.empty() ? "Afterwards" : way.when;
    if (way.action != Remedy::Wait && way != WayOut{Remedy::BringBack}) {
      append(ways, way);
    }
  }
  problem.ways = std::move(ways);
}

}  // namespace

void order_ways(std::vector<Finding>& ranked, const Situation& situation) {
  if (ranked.empty()) {
    return;
  }
  for (Finding& finding : ranked) {
    drop_contradicted(finding, situation);
  }
  const std::span all(ranked);
  const auto outage = std::ranges::find_if(all, is_outage);
  if (outage != all.end()) {
    replace_bring_back(outage->problem, {outage + 1, all.end()});
  }
  api::Problem& first = all.front().problem;
  const auto others = all.subspan(1);
  const WayOut best = first.ways.front();
  const auto away = std::ranges::find_if(others, keeps_server_away);
  // An upgrade that begins again by itself waits for its servers.
  const bool awaits_servers =
      needs_all_servers(best) || (best == WayOut{Remedy::BringBack} && outage == all.end()) ||
      (best.action == Remedy::Wait && all.front().kind == Finding::Kind::Stop);
  const auto urgent = std::ranges::find_if(others, [](const Finding& other) {
    return other.is_fault() && other.problem.ways.front().action != Remedy::Wait;
  });
  const auto unstartable = std::ranges::find_if(others, stops_every_start);
  if (!situation.recovery.empty() && is_lost_quorum(all.front()) && unstartable != others.end()) {
    put_in_front(first, unstartable->problem);
  } else if (outage != all.end() && outage != all.begin() && best == WayOut{Remedy::BringBack}) {
    put_in_front(first, outage->problem);
  } else if (awaits_servers && away != others.end() && outage != all.begin()) {
    put_in_front(first, away->problem);
  } else if (best.action == Remedy::Wait && outage == all.end() && urgent != others.end()) {
    first.ways.insert(first.ways.begin() + 1,
                      lent_by(urgent->problem, urgent->problem.ways.front(), "Meanwhile, for "));
  }
}

}  // namespace baokeeper::status
