#include "neighbours.hpp"

#include "../own_pod.hpp"
#include "../server_notes.hpp"
#include "measurements.hpp"
#include "peers.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/json.hpp"
#include "baokeeper/base/lost_pod.hpp"
#include "baokeeper/base/server_report.hpp"

#include <algorithm>

namespace baokeeper::pod {
namespace {

constexpr Elapsed kBetweenKnocks{900};
constexpr Elapsed kKnockTimeout{1500};
/// Short, because one of several API servers may have died with the node.
constexpr std::chrono::seconds kApiTimeout{2};
constexpr int kApiTries = 3;
/// For so long a silence is news. After that, DNS and Kubernetes are asked less often.
constexpr std::chrono::seconds kSilenceIsNews{30};
constexpr std::chrono::seconds kAfterTheNews{10};
constexpr std::chrono::seconds kClockSkew{5};

Elapsed period_after(Elapsed silence) {
  return silence < kSilenceIsNews ? kBetweenKnocks : Elapsed{kAfterTheNews};
}

/// For a child process. Gives the pod's address, which DNS may not know yet, or kFailed while the
/// API server is away.
std::string mark_if_lost(const std::string& name,
                         const Neighbourhood& site,
                         const Target& server,
                         const std::string& account) {
  const auto pod = read_pod(name, account, Countdown(kApiTimeout));
  if (pod.is(ErrorKind::Timeout) || pod.is(ErrorKind::Unreachable)) {
    return std::string(kFailed);
  }
  std::string address(pod ? json_members::text_at(*pod, {"status", "podIP"}) : "");
  if (!address.empty() && is_in_services(*pod) && !server_answers(server, address, kKnockTimeout) &&
      !(site.leads && measure_role(server).starts_with("standby"))) {
    // What fails is tried again while the pod stays Ready.
    [[maybe_unused]] const auto status =
        patch_pod(name + "/status",
                  boost::json::serialize(mark_as_lost(*pod, site.name, time_of_day())),
                  account,
                  Countdown(kApiTimeout));
  }
  return address;
}

/// For a child process of a pod that has reached no majority for `alone`. Either the others have
/// died, and it is the last server, or its own network has failed.
bool others_go_on(const std::string& name, Elapsed alone, const std::string& account) {
  for (int tries = 0; tries < kApiTries; ++tries) {
    const auto own = read_pod(name, account, Countdown(kApiTimeout));
    if (own.is(ErrorKind::Timeout) || own.is(ErrorKind::Unreachable)) {
      continue;
    }
    const auto marked_by = reported_since(
        own ? json_members::text_at(*own, {"metadata", "annotations", kUnreachableAnnotation}) : "",
        format_rfc3339(time_of_day() - alone - kClockSkew));
    if (!marked_by) {
      return false;
    }
    const auto leader = read_pod(*marked_by, account, Countdown(kApiTimeout));
    return leader && is_in_services(*leader);
  }
  return true;  // no client reaches it either; or no API server runs, and no Service changes
}

}  // namespace

void Neighbours::find_newcomers(Elapsed now) {
  if (const auto hosts = listing_.collect(now); hosts && *hosts != kFailed) {
    for (const auto& [host, peer] : peers_in_hosts(*hosts)) {
      outsiders_[host] = peer;
    }
  }
  if (listing_.waiting(now) == Elapsed{} && std::exchange(has_to_list_, false)) {
    listing_.repeat(now, {}, [this] {
      const auto pods = list_other_pods(cluster_, "", account_, Countdown(kApiTimeout));
      return pods ? hosts_with_peers("", peers_among(*pods, {}, domain_)) : std::string(kFailed);
    });
  }
}

void Neighbours::follow(const std::vector<Member>& members, Elapsed now) {
  const auto own = std::ranges::find(members, site_.name, &Member::name);
  // A leader still calls a member that it has removed. And a server that joins again replays its
  // own removal, in which it has no neighbours.
  outsiders_ = addresses();
  std::map<std::string, Contact> before = std::exchange(contacts_, {});
  if (own == members.end()) {
    return;
  }
  site_.votes = own->votes;
  for (const Member& member : members) {
    if (member.name != own->name && is_of_same_site(member, *own)) {
      contacts_.insert(before.extract(member.name));
      const auto [entry, is_new] = contacts_.try_emplace(member.name, Contact{member, now, now});
      Contact& contact = entry->second;
      contact.member = member;
      if (const auto known = outsiders_.extract(member.host); is_new && known) {
        contact.address = known.mapped().address;
        contact.socket = socket_to_peer(contact.address);
      }
    }
  }
  if (site_.dns_answers) {
    outsiders_.clear();
  }
}

Neighbour Neighbours::listen(Contact& contact, Elapsed now) {
  const Greeting greeting = greet(contact.socket, contact.member.name);
  if (greeting.kind == Greeting::Refused) {
    contact.refused_at = now;
  } else if (greeting.kind != Greeting::None) {
    contact.heard_at = contact.reached_at = now;
    contact.passes = greeting.kind == Greeting::Passes;
    contact.index = greeting.index;
  }
  if (contact.knock.collect(now) == kPassed) {
    contact.reached_at = now;
  }
  if (const auto role = contact.role.collect(now)) {
    contact.index = role->starts_with("leader") ? std::stoull(role->substr(role->find(' '))) : 0;
  }
  for (Check* source : {&contact.lookup, &contact.reading, &contact.marking}) {
    const auto result = source->collect(now);
    if (result && source == &contact.lookup) {
      contact.dns_knows_it = !result->empty();
    } else if (result && source == &contact.marking) {
      contact.api_answered = *result != kFailed;
    }
    const std::string address = result && *result != kFailed ? *result : "";
    // While its watchdog answers, another address can only be an old one from a cache.
    if (!address.empty() && (address != contact.address || !contact.socket) &&
        contact.heard_at != now) {
      contact.address = address;
      contact.socket = socket_to_peer(address);
    }
  }
  return {.name = contact.member.name,
          .votes = contact.member.votes,
          .unreachable = now - contact.reached_at,
          .silent = now - contact.heard_at,
          .passes = contact.passes,
          .refuses = now - contact.refused_at < kTimeToLose,
          .leads = contact.index != 0};
}

void Neighbours::ask(Contact& contact, const Neighbour& heard, Elapsed now) const {
  const bool is_silent = heard.silent >= kBetweenKnocks;
  // While /etc/hosts has the name, a lookup could only bring back an address that was replaced.
  if (contact.address.empty() || !keeps_address(site_, heard)) {
    contact.lookup.repeat(
        now, period_after(heard.silent), [&] { return address_of_peer(contact.member.host); });
  }
  // Either of DNS and the API server is enough to find a new pod.
  const bool dns_fails = !site_.dns_answers || !contact.dns_knows_it;
  const bool is_new = contact.address.empty() && contact.lookup.waiting(now) >= kBetweenKnocks;
  if ((is_new || (heard.unreachable >= kTimeToLose && dns_fails)) && knows_own_pod()) {
    contact.reading.repeat(now, std::max<Elapsed>(period_after(heard.silent), kApiTimeout), [&] {
      const auto pod = read_pod(heard.name, account_, Countdown(kApiTimeout));
      return std::string(pod ? json_members::text_at(*pod, {"status", "podIP"}) : "");
    });
  }
  // Datagrams may be blocked, and pods of earlier releases do not answer these.
  if (is_silent && !contact.address.empty()) {
    contact.knock.repeat(now, kBetweenKnocks, [&] {
      return std::string(server_answers(server_, contact.address, kKnockTimeout) ? kPassed : "");
    });
  }
  // Whatever blocks the datagrams often blocks Raft as well, because both have the same port.
  if (is_silent && heard.unreachable < std::min<Elapsed>(heard.silent, kTimeToLose) &&
      !site_.leads) {
    contact.role.repeat(now, period_after(heard.silent), [&] {
      Target other = server_;
      other.host = contact.address;
      return measure_role(other);
    });
  }
  if (gives_up(site_, heard) && knows_own_pod()) {
    // Clients wait for the mark as soon as the API server is back.
    const Elapsed period = contact.api_answered ? period_after(heard.unreachable) : kBetweenKnocks;
    contact.marking.repeat(
        now, period, [&] { return mark_if_lost(heard.name, site_, server_, account_); });
  }
}

/// It asks for the headless Service, because /etc/hosts would answer for a pod.
void Neighbours::check_dns(Elapsed now) {
  const auto result = dns_.collect(now);
  auto latest_silence = outsiders_.empty() ? std::nullopt : std::optional(Elapsed{});
  for (const Neighbour& other : site_.others) {
    if (other.silent >= kBetweenKnocks) {
      latest_silence = std::min(other.silent, latest_silence.value_or(other.silent));
    }
  }
  site_.dns_answers = latest_silence && dns_.waiting(now) < kKnockTimeout &&
                      (result ? !result->empty() : site_.dns_answers);
  if (latest_silence) {
    dns_.repeat(now, period_after(*latest_silence), [this] { return address_of_peer(domain_); });
  }
}

void Neighbours::check_isolation(Elapsed now) {
  const auto result = isolation_.collect(now);
  // Raft's word counts for more than ours.
  if (site_.leads || reaches_majority(site_) || !knows_own_pod()) {
    in_majority_at_ = now;
    cut_off_ = false;
    return;
  }
  cut_off_ = result ? *result == kFailed : cut_off_;
  const Elapsed alone = now - in_majority_at_;
  isolation_.repeat(now, period_after(alone), [&] {
    return std::string(others_go_on(site_.name, alone, account_) ? kFailed : kPassed);
  });
}

void Neighbours::tick(const std::vector<Member>& members, bool leads, Elapsed now) {
  find_newcomers(now);
  follow(members, now);
  site_.leads = leads;
  site_.others.clear();
  for (auto& [name, contact] : contacts_) {
    site_.others.push_back(listen(contact, now));
  }
  check_dns(now);
  for (const Neighbour& other : site_.others) {
    ask(contacts_.at(other.name), other, now);
  }
  check_isolation(now);
}

std::string Neighbours::way_to(const Member& member) const {
  const auto contact = contacts_.find(member.name);
  return contact == contacts_.end() || contact->second.address.empty() ? member.host
                                                                       : contact->second.address;
}

PeerAddresses Neighbours::addresses() const {
  PeerAddresses found = outsiders_;
  for (const Neighbour& other : site_.others) {
    if (const Contact& contact = contacts_.at(other.name); !contact.address.empty()) {
      found[contact.member.host] = {contact.address, keeps_address(site_, other)};
    }
  }
  return found;
}

std::uint64_t Neighbours::leader_index(Elapsed now) const {
  std::uint64_t index = 0;
  for (const auto& [name, contact] : contacts_) {
    index = std::max(index, now - contact.reached_at < kTimeToLose ? contact.index : 0);
  }
  return index;
}

bool Neighbours::expects_election() const {
  return std::ranges::any_of(site_.others, [](const Neighbour& other) {
    return other.unreachable > kKnockTimeout && other.unreachable < kSilenceIsNews;
  });
}

}  // namespace baokeeper::pod
