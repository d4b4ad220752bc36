// What the operator remembers of a cluster between two looks inside it. Losing it costs a login
// and delays the next change of a warning; what was found is in status. Lifetime: owned by the
// operation's Memories, for as long as the cluster exists. Reactor thread only.
#pragma once

#include "decide_pki.hpp"
#include "history.hpp"

#include "baokeeper/servers/ask.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::warnings {

/// Requests that keep failing.
struct Failing {
  std::optional<async::TimePoint> since;
  async::TimePoint next_try{};

  /// Tries become rarer. Gives for how long it has been failing.
  async::Duration note(async::TimePoint now);
};

/// When something was last read, in time and in the Raft log.
struct LastRead {
  std::optional<async::TimePoint> at;
  std::uint64_t index = 0;
};

struct MetricsWatch {
  History history;
  LastRead last;
  /// Metrics are up to 20 s old, so the writes before a reading show only in a later one.
  std::optional<async::TimePoint> follow_up;
  Failing failing;
};

/// One round through all PKI mounts, which may take many turns.
struct PkiScan {
  struct Place {
    std::string ns;     // without a slash at its end; "" is the root
    std::string mount;  // with one; "" stands for the namespace's list of mounts
    MountTtls ttls{};
  };

  std::vector<Place> left;
  PkiVerdict verdict;
  std::vector<std::string> unread;  // paths below which nothing is known
  std::vector<std::string> judged;  // mounts whose issuers were read
  std::string refused;              // the first path that the login may not read
  std::string refused_settings;     // the same of a mount's config/crl
  std::string failure;              // the first other one, and its error
  std::uint64_t index = 0;          // at its beginning
  int requests = 0;
  int timeouts = 0;
  bool is_cut = false;  // there is more than a scan reads
};

struct PkiWatch {
  std::optional<PkiScan> scan;
  LastRead last;
  int requests = 0;  // of the last scan
  std::optional<Time> next_threshold;
  std::optional<Time> first_issuer_end;
  std::optional<Time> first_crl_end;
  Failing failing;
};

struct PlacementWatch {
  std::optional<std::size_t> judged;  // hash of where the servers were
  std::optional<api::Warning> warning;
  Failing failing;
};

struct Memory : servers::Access {
  std::string uid;
  std::string version;               // of the cluster's object at the last turn
  std::optional<std::size_t> asked;  // hash of spec.warnings and the annotations
  async::TimePoint next_look{};
  async::TimePoint hurry_until{};              // a person has just asked, and waits
  std::optional<api::WarningsStatus> unsaved;  // found, and not in status yet
  std::size_t term = 0;                        // hash of who leads, and since when
  bool logs_in = true;  // false: it uses the root token, which writes nothing
  Failing leader;
  Failing login;
  MetricsWatch metrics;
  PkiWatch pki;
  PlacementWatch placement;
  std::vector<std::size_t> listened;  // hashes of the starts whose server has answered
};

}  // namespace baokeeper::operations::warnings
