// Raft autopilot settings: sent when they changed, not on every pass. What was accepted is
// remembered in status by its hash. Where the operator has no login, a person sends them, and says
// so in an annotation.
#include "../health/active_server.hpp"
#include "../login/recovery_login.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/autopilot.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Without a leader's answer, nothing shows that the last problem is over.
void keep_autopilot_problem(Pass& pass) {
  pass.problems.unchanged("AutopilotNotSent");
  pass.problems.unchanged("AutopilotRefused");
  pass.problems.unchanged("AutopilotConfigJWTPrerequisitesMissing");
}

bao::AutopilotConfiguration wanted(const api::Autopilot& settings) {
  bao::AutopilotConfiguration configuration;
  configuration.cleanup_dead_servers = settings.cleanup_dead_servers;
  configuration.dead_server_last_contact_threshold = settings.dead_server_last_contact_threshold;
  configuration.last_contact_threshold = settings.last_contact_threshold;
  configuration.max_trailing_logs = settings.max_trailing_logs;
  configuration.min_quorum = settings.min_quorum;
  configuration.server_stabilization_time = settings.server_stabilization_time;
  return configuration;
}

/// The settings are not with the servers and the operator cannot bring them there; `why` is a
/// clause.
void ask_to_send(Pass& pass,
                 const api::Autopilot& settings,
                 const std::string& hash,
                 const std::string& why) {
  pass.problem(degrading(
      "AutopilotNotSent",
      fmt::format("The operator cannot send the changed Raft autopilot settings, because {}.", why),
      {way::run_bao(fmt::format("operator raft autopilot set-config "
                                "-cleanup-dead-servers={} -dead-server-last-contact-threshold={} "
                                "-last-contact-threshold={} -max-trailing-logs={} -min-quorum={} "
                                "-server-stabilization-time={}",
                                settings.cleanup_dead_servers,
                                settings.dead_server_last_contact_threshold,
                                settings.last_contact_threshold,
                                settings.max_trailing_logs,
                                settings.min_quorum,
                                settings.server_stabilization_time)),
       way::annotate(api::kAutopilotSentAnnotation, hash, "After that, to say that they were sent"),
       way::create_login("Or, to let the operator send them")}));
}

/// The operator has no token for the servers.
void note_no_login(Pass& pass,
                   const api::Autopilot& settings,
                   const std::string& hash,
                   const Error& error) {
  if (is_transient(error.kind)) {
    keep_autopilot_problem(pass);
    pass.poll_after(std::chrono::seconds{2});
    return;
  }
  pass.poll_after(std::chrono::minutes{1});
  if (!pass.workload.self_initialized && !pass.cluster.oidc()) {
    const std::string why =
        fmt::format("it has no token in Secret {}", api::root_token_name(pass.cluster));
    ask_to_send(pass, settings, hash, why);
    return;
  }
  pass.problem(degrading(
      "AutopilotConfigJWTPrerequisitesMissing",
      "The operator cannot log in to send the Raft autopilot settings: " + excerpt(error.message),
      {way::create_login()}));
}

/// The servers did not take them.
void note_refusal(Pass& pass,
                  const api::Autopilot& settings,
                  const std::string& hash,
                  const Error& error) {
  if (is_transient(error.kind)) {
    keep_autopilot_problem(pass);
    pass.poll_after(std::chrono::seconds{2});
    return;
  }
  pass.poll_after(std::chrono::minutes{5});
  if (error.kind != ErrorKind::Forbidden) {
    pass.problem(
        stalling("AutopilotRefused",
                 "OpenBao refuses the Raft autopilot settings: " + excerpt(error.message, 180),
                 {way::edit("spec.configuration.raft.autopilot")}));
  } else if (pass.workload.self_initialized) {
    pass.problem(degrading("AutopilotConfigJWTPrerequisitesMissing",
                           "The operator cannot send the Raft autopilot settings, because its "
                           "policy lacks update on sys/storage/raft/autopilot/configuration.",
                           {way::create_login()}));
  } else {
    const std::string why =
        fmt::format("OpenBao refuses the token in Secret {}", api::root_token_name(pass.cluster));
    ask_to_send(pass, settings, hash, why);
  }
}

}  // namespace

async::Task<Next> step_autopilot(Pass& pass) {
  if (!pass.workload.initialized || is_frozen(pass.cluster) || awaits_rebinding(pass)) {
    co_return Next::Continue;  // what an upgrade counts on stays as it is
  }
  const api::Autopilot settings = api::autopilot(pass.cluster);
  std::string& known = pass.derived().autopilot_hash;
  if (known.empty()) {
    known = sha256_hex(kube::canonical_text(api::to_json(settings))).substr(0, 16);
  }
  const std::string hash = known;
  if (pass.workload.autopilot_hash == hash) {
    co_return Next::Continue;
  }
  if (pass.cluster.annotation(api::kAutopilotSentAnnotation) == hash) {
    pass.workload.autopilot_hash = hash;
    co_return Next::Continue;
  }
  const bool no_login = pass.workload.self_initialized && !pass.cluster.oidc();
  const bool restored = !pass.cluster.annotation(api::kRestoreTargetAnnotation).empty();
  if (pass.workload.autopilot_hash.empty() && (no_login || restored)) {
    pass.workload.autopilot_hash = hash;  // the self-init file carried them, or the snapshot does
    co_return Next::Continue;
  }
  if (no_login) {
    ask_to_send(pass, settings, hash, "it has no login to OpenBao");
    co_return Next::Continue;
  }
  const Observation& seen = pass.observe();
  const auto active = active_pod(seen);
  if (!active) {
    keep_autopilot_problem(pass);
    pass.poll_after(std::chrono::seconds{1});
    co_return Next::Continue;
  }
  auto token = co_await operator_token(pass, pass.endpoint(*active));
  if (!token) {
    note_no_login(pass, settings, hash, token.error());
    co_return Next::Continue;
  }
  const auto sent = co_await pass.services.bao.configure_autopilot(
      pass.endpoint(*active), std::move(token).value(), wanted(settings));
  if (sent) {
    pass.workload.autopilot_hash = hash;
  } else {
    note_refusal(pass, settings, hash, sent.error());
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
