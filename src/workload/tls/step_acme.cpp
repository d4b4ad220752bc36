// tls.mode ACME: whether the leader has the certificate that clients ask for. A server gets one
// when somebody asks for the name. So this question also brings it, after each change of the
// leader, before a client has to wait for it.
#include "../health/active_server.hpp"
#include "../seal/startup_secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/acme.hpp"
#include "baokeeper/async/deadline.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr Reason kMissing = "ACMECertificateMissing";
/// A directory takes seconds to check a name, and asks for it again when it failed.
constexpr std::chrono::seconds kAnswer{8};
constexpr std::chrono::seconds kPatience{60};
constexpr std::chrono::seconds kNextQuestion{20};

/// Its certificate is refused here, because a public CA signed it: that it has one is enough.
bool has_certificate(const Result<bao::Health>& answer) {
  return answer.ok() || answer.error().reason == "CertificateRefused";
}

/// A Secret that is missing or unreadable is left to the pods, which say that they wait for it.
async::Task<void> note_directory_authority(Pass& pass, std::string name) {
  const auto secret = co_await pass.services.api.get(pass.ref(kube::kSecrets, std::move(name)));
  if (secret) {
    note_startup_secret(pass, describe_startup_secret(*secret));
  }
}

}  // namespace

async::Task<Next> step_acme(Pass& pass) {
  const auto acme = api::acme(pass.cluster);
  const auto leader = active_pod(pass.observe());
  if (acme && !leader) {
    pass.problems.unchanged(kMissing);
  }
  if (!acme || !leader || !leader->serves_acme) {
    pass.memory.tls.acme_leader.clear();
    pass.memory.timers.reset(kMissing);
    co_return Next::Continue;
  }
  // Not at rest: only for a new leader, one without a certificate, or when a person asks.
  if (!acme->ca_secret.empty() && (pass.memory.tls.acme_leader != leader->start() || pass.asked)) {
    co_await note_directory_authority(pass, acme->ca_secret);
  }
  if (pass.memory.tls.acme_leader != leader->start() || pass.full) {
    bao::Endpoint at = pass.endpoint(*leader);
    at.port = api::kAcmePort;
    at.server_name = acme->domains.front();
    const async::TimePoint deadline = pass.services.clock.now() + kAnswer;
    auto asking = pass.services.bao.health(std::move(at));
    const auto answer = co_await async::with_deadline<bao::Health>(
        pass.services.clock, deadline, std::move(asking));
    pass.memory.tls.acme_leader = has_certificate(answer) ? leader->start() : "";
  }
  const bool missing = pass.memory.tls.acme_leader.empty();
  if (missing) {
    pass.poll_after(kNextQuestion);
  }
  if (pass.debounce(kMissing, missing ? acme->domains.front() : "", kPatience)) {
    pass.problem(stalling(
        kMissing,
        fmt::format("Clients cannot connect, because ACME has issued no certificate for {}. Port "
                    "443 of that name must lead to Service {}-acme.",
                    acme->domains.front(),
                    pass.cluster.key.name),
        {way::read_log(leader->name),
         way::repair({}, fmt::format("The servers must also reach {}", acme->directory))}));
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
