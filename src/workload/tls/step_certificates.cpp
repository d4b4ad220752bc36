// CA and server certificate (tls.mode OperatorManaged). Read on the slow pass, reissued when a name
// is missing, the CA changed or the rotation period begins. A CA that we made is renewed a year
// before its end, with its own key; one that somebody brought is theirs to renew. A Secret that
// cannot be used is said and never crashes anything; what the pods have keeps working.
#include "../report/measure.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../ways.hpp"
#include "certificate_names.hpp"
#include "external_certificates.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/pki/issue.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// How long before its end a person is told of a CA that they have to renew.
constexpr std::chrono::hours kNotice{24 * 30};
constexpr Reason kExpiring = "TLSAuthorityExpiring";

void trouble(Pass& pass, Reason reason, std::string message) {
  pass.memory.tls.certificates.trouble_reason = reason;
  pass.memory.tls.certificates.trouble_message = message;
  const std::string secret = "secret/" + api::tls_ca_name(pass.cluster);
  pass.problem(stalling(
      std::move(reason),
      std::move(message),
      {way::repair(secret, "To keep a CA of your own, put it into the keys ca.crt and ca.key"),
       way::remove(secret, "To have a new CA made, which clients then have to trust")}));
}

async::Task<std::optional<pki::KeyPair>> make_authority(Pass& pass) {
  auto made = pki::generate_ca(pass.cluster.key.name, pass.services.clock.wall_now());
  if (!made) {
    pass.failed(made.error(), "A CA could not be made");
    co_return std::nullopt;
  }
  resources::Desired desired =
      resources::tls_ca_secret(pass.cluster, made->certificate_pem, made->key_pem);
  const auto created = co_await create_secret(pass, std::move(desired));
  if (created.state == SecretRead::State::Ours) {
    co_return std::move(made).value();
  }
  if (created.state == SecretRead::State::Missing) {
    pass.outdated = true;  // the name is taken: the next round reads it
  }
  co_return std::nullopt;
}

/// The CA of a Secret of ours: its certificate, and its key when that can be used.
std::optional<pki::KeyPair> parse_authority(Pass& pass, const kube::Object& secret) {
  const std::string name = api::tls_ca_name(pass.cluster);
  auto certificate = secret_value(secret, "ca.crt");
  if (!certificate) {
    trouble(
        pass,
        "TLSSecretInvalid",
        fmt::format("Secret {} has no ca.crt, so the operator cannot issue certificates.", name));
    return std::nullopt;
  }
  const auto parsed = pki::parse_certificate(certificate->reveal());
  if (!parsed || !parsed->is_authority) {
    trouble(pass,
            "TLSSecretInvalid",
            fmt::format("ca.crt of Secret {} is not a CA certificate in PEM, so the operator "
                        "cannot issue certificates.",
                        name));
    return std::nullopt;
  }
  pki::KeyPair authority{certificate->reveal(), {}};
  auto key = secret_value(secret, "ca.key");
  if (!key || !pki::key_belongs_to(authority.certificate_pem, *key)) {
    trouble(pass,
            "TLSSecretInvalid",
            fmt::format("ca.key of Secret {} is missing or not the key of ca.crt, so the operator "
                        "cannot issue certificates.",
                        name));
    return authority;
  }
  authority.key_pem = std::move(*key);
  return authority;
}

/// A CA that cannot sign any more, or soon, and is not ours to renew.
void note_end(Pass& pass, pki::KeyPair& authority, WallTime not_after) {
  const std::string name = api::tls_ca_name(pass.cluster);
  const WallTime now = pass.services.clock.wall_now();
  if (now >= not_after) {
    trouble(pass,
            "TLSAuthorityExpired",
            fmt::format("The CA in Secret {} expired at {}, so clients refuse the servers.",
                        name,
                        format_rfc3339(not_after)));
    authority.key_pem = {};  // what it would sign is worth nothing
  } else if (not_after - now < kNotice) {
    trouble(pass,
            kExpiring,
            fmt::format("The CA in Secret {} expires at {}. The operator did not make it, and does "
                        "not renew it.",
                        name,
                        format_rfc3339(not_after)));
  }
}

/// Our own CA, once more.
async::Task<std::optional<pki::KeyPair>> renew_authority(Pass& pass,
                                                         kube::Object secret,
                                                         pki::KeyPair authority) {
  auto renewed = pki::renew_ca(authority, pass.cluster.key.name, pass.services.clock.wall_now());
  if (!renewed) {
    pass.failed(renewed.error(), "The CA could not be renewed");
    co_return authority;
  }
  const std::string name = api::tls_ca_name(pass.cluster);
  kube::Object patch;
  kube::Object& metadata = kube::make_at(patch, {"metadata"});
  metadata["uid"] = kube::uid_of(secret);
  metadata["resourceVersion"] = kube::resource_version_of(secret);
  kube::make_at(patch, {"data"})["ca.crt"] = base64_encode(renewed->certificate_pem);
  const auto written = co_await pass.patch(pass.ref(kube::kSecrets, name), std::move(patch));
  if (!written) {
    pass.failed(written.error(), "The renewed CA could not be written");
    co_return authority;
  }
  pass.event(
      false,
      "AuthorityRenewed",
      "Rotate",
      fmt::format("The operator renewed the CA in Secret {} with the same key, so existing "
                  "certificates stay valid. Clients that keep a copy of ca.crt need the new one.",
                  name));
  co_return std::move(renewed).value();
}

/// The CA as it is to be used, with what its age asks for.
async::Task<std::optional<pki::KeyPair>> look_at_authority(Pass& pass, kube::Object secret) {
  auto authority = parse_authority(pass, secret);
  if (!authority || authority->key_pem.empty()) {
    co_return authority;
  }
  const auto parsed = pki::parse_certificate(authority->certificate_pem);
  const auto left = parsed->not_after - pass.services.clock.wall_now();
  if (left < pki::kServerValidity && pki::is_generated_ca(parsed.value(), pass.cluster.key.name)) {
    pki::KeyPair old = std::move(*authority);
    auto renewed = co_await renew_authority(pass, std::move(secret), std::move(old));
    co_return renewed;
  }
  note_end(pass, *authority, parsed->not_after);
  co_return authority;
}

async::Task<std::optional<pki::KeyPair>> find_authority(Pass& pass) {
  if (pass.first_life) {
    co_return co_await make_authority(pass);
  }
  const std::string name = api::tls_ca_name(pass.cluster);
  const auto read = co_await read_secret(pass, name);
  kube::Object found;
  switch (read.state) {
    case SecretRead::State::Missing:
      co_return co_await make_authority(pass);
    case SecretRead::State::Ours:
      found = read.object;
      break;
    case SecretRead::State::Foreign:
      note_foreign(pass, "Secret", name);
      co_return std::nullopt;
    case SecretRead::State::Failed:
      co_return std::nullopt;
  }
  const bool released = co_await keep_secret(pass, found);
  if (!released) {
    co_return std::nullopt;
  }
  co_return co_await look_at_authority(pass, std::move(found));
}

/// Why a certificate is issued anew that names servers which an upgrade retired; "" where it names
/// none. Nobody else may ever answer under their names.
std::string retired_name(const api::Cluster& cluster,
                         const std::string& certificate_pem,
                         const pki::SubjectNames& wanted) {
  const auto parsed = pki::parse_certificate(certificate_pem);
  if (!parsed) {
    return {};
  }
  for (const auto& name : parsed->names.dns) {
    if (std::find(wanted.dns.begin(), wanted.dns.end(), name) == wanted.dns.end() &&
        api::is_retired_server_name(cluster, name)) {
      return "it names " + name + ", which is gone";
    }
  }
  return {};
}

/// True when a new certificate could live no longer than this one, because their CA does not.
bool ends_with_authority(const pki::Certificate& certificate, const pki::KeyPair& authority) {
  const auto parsed = pki::describe(authority);
  return parsed && certificate.not_after >= parsed->not_after;
}

void accept(Pass& pass,
            const pki::KeyPair& pair,
            const pki::KeyPair& authority,
            std::uint64_t names) {
  const auto parsed = pki::describe(pair);
  if (!parsed) {
    return;
  }
  CertificateMemory& memory = pass.memory.tls.certificates;
  memory.checked_names = names;
  // Never more than two thirds of its life: a longer period would issue a new one on every pass
  // (pki::needs_reissue has the same rule).
  const std::chrono::nanoseconds life = parsed->not_after - parsed->not_before;
  const auto period =
      std::min<std::chrono::nanoseconds>(pass.cluster.rotation_period(), life / 3 * 2);
  memory.rotation_due =
      ends_with_authority(parsed.value(), authority)
          ? parsed->not_after
          : parsed->not_after - std::chrono::duration_cast<WallTime::duration>(period);
  memory.serial = parsed->serial;
  memory.not_after = format_rfc3339(parsed->not_after);
  pass.tls.ready = true;
  const auto& key = pass.cluster.key;
  pass.services.metrics.set(
      "openbao_tls_cert_expiry_timestamp",
      {key.namespace_, key.name, "OperatorManaged"},
      static_cast<double>(std::chrono::system_clock::to_time_t(parsed->not_after)));
}

/// Issues and writes the server certificate. `exclusive`: nobody has one of that name.
async::Task<void> issue(
    Pass& pass, pki::KeyPair authority, pki::SubjectNames names, bool exclusive, std::string why) {
  auto issued = pki::issue_server_certificate(
      authority, names, pass.cluster.key.name + ".openbao.svc", pass.services.clock.wall_now());
  if (!issued) {
    pass.failed(issued.error(), "A server certificate could not be issued");
    co_return;
  }
  resources::Desired desired = resources::tls_server_secret(
      pass.cluster, issued->certificate_pem, issued->key_pem, authority.certificate_pem);
  if (exclusive) {
    kube::make_at(desired.body, {"metadata"})["resourceVersion"] = "1";
  }
  kube::WriteOptions options{std::string(status::kWorkloadManager), {}, !exclusive, false};
  const auto written =
      co_await pass.services.api.apply(desired.ref, std::move(desired.body), std::move(options));
  if (exclusive && pass.first_life && written.is(ErrorKind::Conflict)) {
    pass.outdated = true;  // the name is taken: the next round reads it
    co_return;
  }
  if (!written) {
    pass.failed(written.error(), desired.ref.text() + " could not be applied");
    co_return;
  }
  accept(pass, issued.value(), authority, hash_names(names));
  if (!why.empty()) {
    const auto& key = pass.cluster.key;
    pass.services.metrics.add("openbao_tls_rotation_total", {key.namespace_, key.name});
    pass.event(false,
               "CertificateReissued",
               "Rotate",
               fmt::format("The server certificate was issued anew: {}", why));
  }
}

async::Task<void> look_at_server_certificate(Pass& pass, pki::KeyPair authority) {
  const pki::SubjectNames names = wanted_names(pass);
  const bool can_issue = !authority.key_pem.empty();
  if (pass.first_life) {
    std::string silently;
    co_await issue(pass, std::move(authority), names, true, std::move(silently));
    co_return;
  }
  const std::string name = api::tls_server_secret_name(pass.cluster);
  const auto read = co_await read_secret(pass, name);
  if (read.state == SecretRead::State::Foreign) {
    note_foreign(pass, "Secret", name);
    co_return;
  }
  if (read.state == SecretRead::State::Failed) {
    co_return;
  }
  const bool missing = read.state == SecretRead::State::Missing;
  std::string why;
  if (missing) {
    const bool had_one = pass.workload.initialized || !pass.memory.tls.certificates.serial.empty();
    why = had_one ? "its Secret was deleted." : "";
  } else {
    const auto certificate = secret_value(read.object, "tls.crt");
    const auto key = secret_value(read.object, "tls.key");
    const auto reissue = pki::needs_reissue(certificate ? certificate->reveal() : std::string(),
                                            key ? *key : Sensitive<std::string>(),
                                            names,
                                            pass.cluster.rotation_period(),
                                            authority.certificate_pem,
                                            pass.services.clock.wall_now());
    if (!reissue && can_issue) {
      why = retired_name(pass.cluster, certificate->reveal(), names);
    }
    const auto trusted = secret_value(read.object, "ca.crt");
    if (reissue) {
      why = reissue->message;
      if (reissue->reason == pki::ReissueReason::RotationDue) {
        const auto now_used = pki::parse_certificate(certificate->reveal());
        why = ends_with_authority(now_used.value(), authority) ? "" : why;
      }
    }
    if (why.empty() && (!trusted || trusted->reveal() != authority.certificate_pem)) {
      why = "ca.crt in its Secret was of another CA";
    }
    if (why.empty()) {
      accept(pass, {certificate->reveal(), {}}, authority, hash_names(names));
      co_return;
    }
  }
  if (!can_issue) {
    // What is there may still serve.
    const auto certificate = secret_value(read.object, "tls.crt");
    const auto key = secret_value(read.object, "tls.key");
    pass.tls.ready = certificate && key && pki::key_belongs_to(certificate->reveal(), *key);
    co_return;
  }
  co_await issue(pass, std::move(authority), names, missing, std::move(why));
}

void wake_for_rotation(Pass& pass) {
  const auto left = pass.memory.tls.certificates.rotation_due - pass.services.clock.wall_now();
  if (left < std::chrono::hours{24}) {
    pass.requeue_after(std::max<async::Duration>(left, std::chrono::seconds{1}));
  }
}

async::Task<void> look_at_own(Pass& pass) {
  CertificateMemory& memory = pass.memory.tls.certificates;
  auto authority = co_await find_authority(pass);
  if (!authority) {
    co_return;
  }
  if (memory.ca_pem == nullptr || *memory.ca_pem != authority->certificate_pem) {
    memory.ca_pem = std::make_shared<const std::string>(authority->certificate_pem);
  }
  pki::KeyPair pair = std::move(*authority);
  co_await look_at_server_certificate(pass, std::move(pair));
}

/// Clients are served as before, and a person has something to do.
bool is_notice(const Reason& reason) {
  return reason == kExpiring || reason == "TLSCertificateExpiring";
}

}  // namespace

bool certificate_names_all(const Pass& pass) {
  return !pass.cluster.tls_enabled() ||
         pass.memory.tls.certificates.checked_names == hash_names(wanted_names(pass));
}

async::Task<Next> step_certificates(Pass& pass) {
  if (!pass.cluster.tls_enabled()) {
    pass.tls.ready = true;
    pass.facts.tls_reason = "Disabled";
    pass.facts.tls_message = "spec.tls.enabled is false: servers and clients talk in clear text.";
    const auto& key = pass.cluster.key;
    pass.services.metrics.drop("openbao_tls_cert_expiry_timestamp",
                               {key.namespace_, key.name, "OperatorManaged"});
    measure_certificates(pass);
    co_return Next::Continue;
  }
  CertificateMemory& memory = pass.memory.tls.certificates;
  auto& names = pass.derived().certificate_names;
  if (!names) {
    names = hash_names(wanted_names(pass));
  }
  const bool known = memory.ca_pem != nullptr && memory.trouble_reason.empty() &&
                     memory.checked_names == *names &&
                     pass.services.clock.wall_now() < memory.rotation_due;
  // An edit may restart servers, and those start with what people have put there by now.
  const bool edited = pass.cluster.tls_mode() == api::TlsMode::External &&
                      pass.memory.seen_generation != pass.cluster.generation;
  if (known && !edited && !pass.reads_secrets) {
    pass.tls.ready = true;
    pass.facts.tls_valid_until = memory.not_after;
    wake_for_rotation(pass);
    co_return Next::Continue;
  }
  memory.trouble_reason.clear();
  if (pass.cluster.tls_mode() == api::TlsMode::External) {
    co_await look_at_external(pass);
  } else {
    co_await look_at_own(pass);
  }
  measure_certificates(pass);
  pass.facts.tls_valid_until = memory.not_after;
  if (is_notice(memory.trouble_reason)) {
    pass.poll_after(std::chrono::minutes{5});  // clients are served as before
    if (pass.services.clock.wall_now() < memory.rotation_due) {
      wake_for_rotation(pass);
    }
  } else if (!memory.trouble_reason.empty()) {
    pass.facts.tls_reason = memory.trouble_reason;
    pass.facts.tls_message = memory.trouble_message;
    // Who brings a certificate often does so after the cluster.
    const bool awaited = memory.trouble_reason == "TLSSecretMissing" && !pass.workload.initialized;
    const bool serves = memory.trouble_reason == "TLSNamesMissing";
    pass.poll_after(awaited  ? std::chrono::seconds{5}
                    : serves ? std::chrono::minutes{5}
                             : std::chrono::minutes{2});
  } else if (!pass.tls.ready) {
    pass.facts.tls_reason = "TLSSecretMissing";
    pass.facts.tls_message = "The server certificate is not there yet.";
  } else {
    wake_for_rotation(pass);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
