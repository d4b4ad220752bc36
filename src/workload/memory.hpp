// What the operator remembers of a cluster between passes: things that are not watched (Secrets,
// the servers' answers). Losing it costs a few reads, never correctness: whatever must survive is
// in status.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/base/sensitive.hpp"
#include "baokeeper/resources/accepted.hpp"
#include "baokeeper/workload/observation.hpp"

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>

namespace baokeeper::workload {

/// One server, as long as the same container runs.
struct ServerMemory {
  std::string start;  // PodView::start()
  ServerView view;
  std::optional<async::TimePoint> uninitialized_since;
  std::optional<async::TimePoint> ready_since;  // as far as a restart under way has seen
  std::uint64_t index_before = 0;  // its applied index at a slow pass; 0 = not noted yet
  async::TimePoint index_at{};
  std::optional<bool> outsider;  // not in the leader's Raft configuration; nothing = not judged yet
};

struct CertificateMemory {
  std::shared_ptr<const std::string> ca_pem;  // null: not read yet
  std::uint64_t checked_names =
      0;                    // hash of the names that the server certificate was checked against
  WallTime rotation_due{};  // when the server certificate is to be issued anew
  std::string serial;
  std::string not_after;  // RFC 3339
  Reason trouble_reason;  // set while the Secrets cannot be used
  std::string trouble_message;
  std::shared_ptr<const std::string> measured_ca;  // whose end the metrics tell
};

/// A trouble that is looked at until it has lasted.
struct Lasting {
  std::string what;  // another one starts anew
  async::TimePoint since;
  async::TimePoint inherited_until = async::TimePoint::min();  // another `what` does not start anew
  bool acted = false;                                          // what helps was tried
};

/// The leader restarts last, and hands over before: how that went for one changed template.
struct HandOverMemory {
  std::string revision;
  std::optional<WallTime> asked_at;  // the leader; none once it is known what came of it
  int returns = 0;                   // how often it led again afterwards
};

/// What keeps the login from learning the API server's signing keys, until it is tried again.
struct LoginTrouble {
  Reason reason;  // "": none
  std::string message;
  async::TimePoint next_try{};
};

/// The Secret with the credentials of a seal that a person brings.
struct SealCredentials {
  std::string secret;
  std::vector<std::string> keys;  // names alone
};

struct ReadReplicaMemory {
  std::set<std::string> in_raft;  // names, as the leader listed them last
  std::set<std::string> checked;  // PodView::start() of those that answered and were listed
  bool asked = false;             // a leader has answered this operator
  bool unlisted = false;          // the operator cannot read the Raft configuration
  bool in_doubt = false;          // the next pass asks them and the leader again
};

struct Memory {
  std::string uid;  // of the OpenBaoCluster; another UID is another cluster
  CertificateMemory certificates;
  Sensitive<std::string> seal_key;  // kept so that a deleted Secret can come back as it was
  std::string seal_key_id;          // as in WorkloadStatus
  std::string seal_key_owner;       // UID of the cluster that it was made for; "" = not told
  bool seal_key_known = false;
  bool seal_key_changed = false;  // its Secret holds another one now
  bool key_of_another = false;    // its Secret was made for an earlier cluster of this name
  bool seal_key_is_new = false;   // made by this process, and no copy of it yet
  bool key_replaced = false;      // by the one of a rotation under way
  std::string seen_previous;      // Secret with an earlier key that spec names, found right
  bool previous_kept = false;     // its Secret for the time after a rotation is there
  bool key_copied = false;        // the second Secret with it was seen, or made
  std::optional<SealCredentials> seal_credentials;  // as they were found right
  std::optional<kube::Object>
      unseal_before;                      // spec.unseal that the servers have, while another waits
  std::uint64_t written_credentials = 0;  // hash of those in spec that a Secret has by now
  bool labels_refused = false;  // what keeps others from deleting a Secret could not be written
  async::TimePoint next_copy_look{};
  async::TimePoint next_secrets_look{};  // for pods that wait for what they mount
  /// What ConfigMap <c>-members was last made to say: an edit by somebody else lets nobody in.
  std::optional<std::string> members;
  std::set<std::string> called;    // pods that were named for later and are named now, until told
  std::set<std::string> admitted;  // pods that may start on an empty volume, until they are Ready
  Sensitive<std::string> new_root_token;  // of sys/init, for one login: its Secret need not be read
  bool root_token_gone = false;           // its Secret was not there when it was last looked for
  async::TimePoint next_token_look{};
  bool start_told = false;         // the audit knows that the initialization began
  bool completion_untold = false;  // ... and not yet that it is over
  bool returned = false;           // with the data of an earlier cluster of this name
  /// By revision: templates that pods keep although today's rendering differs.
  std::map<std::string, std::optional<resources::Accepted>> accepted;
  std::map<int, ServerMemory> servers;
  std::map<int, ServerMemory> green_servers;  // of an upgrade under way
  ReadReplicaMemory read_replicas;
  std::vector<servers::Peer> peers;
  std::map<std::string, async::TimePoint> left_services;  // pods that are to leave Raft next
  async::TimePoint next_step_down{};
  unsigned hand_overs = 0;  // in a row, each from a leader without room
  HandOverMemory restart_hand_over;
  async::TimePoint next_room_look{};
  std::optional<async::TimePoint> next_index_look;  // at a server that was behind the leader
  bool asked_servers = false;                       // this process has, at least once
  async::TimePoint next_full_pass{};
  std::uint64_t seen_annotations = 0;                 // their hash: a change asks for a full pass
  std::int64_t seen_generation = 0;                   // of the last pass that did its work
  std::optional<async::TimePoint> stateful_set_gone;  // while the cluster is deleted
  bool troubled = false;                              // the last pass found a problem
  bool restarted = false;  // servers were, for changed settings; that it is over was not told yet
  std::set<int> served;    // ordinals that were Ready while this process ran
  bool blind_restarts = false;  // the operator cannot log in to see who follows
  std::map<std::string, Lasting, std::less<>> lasting;  // by reason
  std::map<std::string_view, int> kind_versions;        // by plural: which of a kind's is served
  std::set<std::uint64_t> made;  // hashes of the rendered objects that were there, by kind and name
  std::uint64_t routes = 0;      // hash of the Gateway API's objects that are as wanted
  std::uint64_t monitors = 0;    // the same of the ServiceMonitor
  std::uint64_t cilium_policies = 0;  // and of the CiliumNetworkPolicy
  std::string given_account;          // the service account of spec, where somebody else owns it
  std::uint64_t standing = 0;         // of the last pass, see calm.hpp
  async::TimePoint standing_since{};
  LoginTrouble login_trouble;
  std::set<std::string> failed_jobs;         // UIDs, as the last pass saw them
  std::optional<std::string> old_authority;  // CA of the servers that spec.moveFrom names
  bool others_sign_in = false;    // the cluster has logins that spec.selfInit did not ask for
  std::string unwritten;          // why status could not be written last, once that is told
  bool cluster_is_known = false;  // this process has read or written it, beside what lists showed
  std::string acme_leader;        // start of the leader that was seen with an ACME certificate
  unsigned waits = 0;  // passes in a row that waited for a server; spaces the questions out
};

}  // namespace baokeeper::workload
