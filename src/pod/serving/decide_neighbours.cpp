#include "decide_neighbours.hpp"

#include <algorithm>

namespace baokeeper::pod {
namespace {

/// Longer than a pod takes to be replaced, so that a restart causes no report.
constexpr std::chrono::seconds kTimeToReport{20};
/// Without a majority nobody marks any pod, so the operator learns of it only from the report.
constexpr std::chrono::seconds kTimeToReportAlone{5};
/// After three greetings without an answer, DNS may know a better address.
constexpr Elapsed kTimeToDoubt{1900};

bool has_voters(const Neighbourhood& site) {
  return site.votes || std::ranges::any_of(site.others, &Neighbour::votes);
}

std::string_view stateful_set_of(std::string_view pod) { return pod.substr(0, pod.rfind('-')); }

}  // namespace

bool reaches_majority(const Neighbourhood& site) {
  const bool all_count = !has_voters(site);
  int members = site.votes || all_count ? 1 : 0;
  int reached = members;
  for (const Neighbour& other : site.others) {
    if (other.votes || all_count) {
      ++members;
      reached += other.unreachable < kTimeToLose ? 1 : 0;
    }
  }
  return 2 * reached > members;
}

bool gives_up(const Neighbourhood& site, const Neighbour& other) {
  // A leader that is cut off may not have noticed that yet, and would give up the next leader.
  return other.unreachable >= kTimeToLose && (site.leads || !has_voters(site)) &&
         reaches_majority(site);
}

bool keeps_address(const Neighbourhood& site, const Neighbour& other) {
  // One question to a silent DNS holds up all of OpenBao's later connections to that name for half
  // a minute, because Go lets them wait for the same answer.
  return other.silent < kTimeToDoubt || !site.dns_answers;
}

bool leaves_services(const Neighbourhood& site, const Fault& fault) {
  // Service <c>-active has no other server.
  if (site.leads && fault.answers_reads) {
    return false;
  }
  return std::ranges::any_of(site.others, [&](const Neighbour& other) {
    // Read replicas and the new servers of an upgrade are not in the same Services.
    const bool is_alike = stateful_set_of(other.name) == stateful_set_of(site.name);
    // Where only its server answers, nobody knows whether it passes. It cannot do worse than one
    // that answers no reads, and a leader has newer data than one that is behind it.
    const bool cannot_do_worse = !fault.answers_reads || (fault.is_behind && other.leads);
    const bool does_better = other.silent < kTimeToLose
                                 ? other.passes
                                 : cannot_do_worse && other.unreachable < kTimeToLose;
    return does_better && (is_alike || !fault.answers_reads);
  });
}

std::string silent_neighbours(const Neighbourhood& site) {
  const bool alone = !reaches_majority(site);
  std::string names;
  for (const Neighbour& other : site.others) {
    const bool only_restarts = other.refuses && other.unreachable >= kTimeToLose;
    const bool lasts = alone ? other.unreachable >= kTimeToReportAlone
                             : site.leads && other.silent >= kTimeToReport;
    if (lasts && !only_restarts) {
      names += (names.empty() ? "" : " ") + other.name;
    }
  }
  return names;
}

}  // namespace baokeeper::pod
