// Whether, and how, the cluster is initialised now. Pure. A cluster is initialised exactly once in
// its life: a second time would put a new, empty cluster beside the data. Everything doubtful waits
// for a person, and says what that person can do.
//
// Whether a cluster of this name lived before is read from its volumes and its seal key. They carry
// the UID of the OpenBaoCluster that they were made for (annotation openbao.org/owner-uid). Where
// that is another UID, all servers start with the data that they have, and nothing is initialised.
#pragma once

#include "../ways.hpp"

#include "baokeeper/base/reason.hpp"
#include "baokeeper/workload/observation.hpp"

#include <string>

namespace baokeeper::workload {

/// What is known of the Secret <c>-root-token. Stale: it was made for this very cluster, and for a
/// volume of server 0 that is gone.
enum class TokenSecret { Unread, Missing, Ours, Stale, Foreign };

struct InitializationDecision {
  enum class Kind {
    Initialized,    // nothing to do: status says so
    Wait,           // for the server; `reason`, `message`
    ReadSecret,     // the answer depends on <c>-root-token, which has not been read
    PersistIntent,  // write status.workload.initialization before the request is sent
    Send,           // PUT sys/init at server 0
    VerifyToken,    // the server is initialised and a token is kept: try it, then accept
    AcceptSelf,     // self-initialisation is complete: status.initialized and selfInitialized
    AcceptReturn,   // a server leads with the data of an earlier cluster of this name
    StartOver,      // nobody has server 0's keys: it gets an empty volume and is asked again
    DropToken,      // delete the stale Secret
    AskPerson,      // cannot go on without one; `reason`, `message`
  };
  Kind kind = Kind::Wait;
  Reason reason;
  std::string message;
  Ways ways{};  // of AskPerson
};

InitializationDecision decide_initialization(const Observation& seen, TokenSecret secret);

/// True while server 0 may be given the `initialize` block: the cluster wants self-initialisation,
/// was never initialised, and nothing of an earlier life is there.
bool wants_initialize_block(const Observation& seen);

}  // namespace baokeeper::workload
