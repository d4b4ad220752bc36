// Keeps in touch with the other members of Raft at this site, and takes the pod of one that is lost
// out of the Services (base/lost_pod.hpp). At rest that costs two datagrams a second for each, and
// asks neither DNS nor Kubernetes: both may have died with the same node. All times are the
// machine's uptime. Lifetime: a member of the watchdog.
#pragma once

#include "check.hpp"
#include "decide_neighbours.hpp"
#include "peer_hosts.hpp"
#include "server_files.hpp"

#include <map>
#include <string>
#include <utility>
#include <vector>

namespace baokeeper::pod {

class Neighbours {
 public:
  /// `name`: of this pod. `account`: the directory with its token. `config`: of its server.
  /// `earlier`: what the container before this one knew.
  Neighbours(std::string name,
             std::string account,
             const WatchedConfig& config,
             PeerAddresses earlier)
      : account_(std::move(account)),
        server_(config.server),
        cluster_(config.cluster),
        domain_(config.domain),
        site_{std::move(name)},
        outsiders_(std::move(earlier)) {}

  /// Reads the answers, asks again, and acts. It never blocks.
  void tick(const std::vector<Member>& members, bool leads, Elapsed now);
  /// The addresses of the pods that are no members yet will be among addresses().
  void expect_newcomer() { has_to_list_ = true; }

  const Neighbourhood& site() const { return site_; }
  /// Its address where that is known, else its host name.
  std::string way_to(const Member& member) const;
  PeerAddresses addresses() const;
  /// What the leader says that it has applied; 0 while no leader answers.
  std::uint64_t leader_index(Elapsed now) const;
  /// Somebody has just stopped answering, so who leads may be about to change.
  bool expects_election() const;
  /// The others go on without this server, although its kubelet may see nothing wrong.
  bool is_cut_off() const { return cut_off_; }

 private:
  struct Contact {
    Member member;
    Elapsed heard_at{};    // from its watchdog
    Elapsed reached_at{};  // ... or from its server
    Elapsed refused_at{};
    bool passes = false;
    bool dns_knows_it = true;
    bool api_answered = true;  // when the pod was last to be marked
    std::uint64_t index = 0;   // only a leader has one
    std::string address{};
    Descriptor socket{};
    Check lookup{}, reading{}, knock{}, role{}, marking{};
  };

  void find_newcomers(Elapsed now);
  void follow(const std::vector<Member>& members, Elapsed now);
  static Neighbour listen(Contact& contact, Elapsed now);
  void ask(Contact& contact, const Neighbour& heard, Elapsed now) const;
  void check_dns(Elapsed now);
  void check_isolation(Elapsed now);

  std::string account_;
  Target server_;
  std::string cluster_;
  std::string domain_;
  Neighbourhood site_;
  PeerAddresses outsiders_;  // pods that are not known as members, until DNS answers
  std::map<std::string, Contact> contacts_;  // by name
  Elapsed in_majority_at_{};
  Check dns_, isolation_, listing_;
  bool has_to_list_ = false;
  bool cut_off_ = false;
};

}  // namespace baokeeper::pod
