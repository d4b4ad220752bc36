// `baokeeper job rehearse STAGE`: the examiner of a rehearsal, one pod with a container for each
// stage. The operator restarts the copy after the first and upgrades it after the second, and each
// stage waits for the leadership that follows. So the examiner needs no right in Kubernetes.
//
// Of the live cluster it only takes a snapshot, with the login of backups. The copy is read with a
// root token from the copy's own recovery key (snapshot/graft.hpp), which opens nothing else.
// Lifetime: what it is given outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/job/login_inputs.hpp"
#include "baokeeper/job/one_secret.hpp"
#include "baokeeper/job/rehearsal_report.hpp"

namespace baokeeper::job {

struct RehearsalFlags {
  std::string stage;  // load, before or after
  ReaderFlags reader;
  LoginFlags login;
  std::string scratch = "/var/lib/openbao-rehearsal";  // the stages share it
  bool without_leases = false;                         // the copy is not known to be isolated
};

struct Examiner {
  boost::asio::io_context& context;
  async::Clock& clock;
  bao::Client& client;
  SendRequest send;
};

async::Task<RehearsalReport> rehearse(const Examiner& examiner, RehearsalFlags flags);

}  // namespace baokeeper::job
