#include "external_certificates.hpp"

#include "../secrets.hpp"
#include "../ways.hpp"
#include "certificate_names.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/pki/chain.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

struct Found {
  std::string chain;  // tls.crt
  std::string authority;
  std::string own_authority;  // ca.crt beside tls.crt: probes and joining servers trust that one
  Sensitive<std::string> key;
};

/// A cluster whose certificate is awaited, or serves in spite of this, goes on. `missing_keys`:
/// those of a Secret that does not exist.
void say(Pass& pass,
         Reason reason,
         std::string message,
         const std::string& secret,
         std::string missing_keys = {}) {
  CertificateMemory& memory = pass.memory.tls.certificates;
  if (memory.trouble_reason.empty()) {
    memory.trouble_reason = reason;
    memory.trouble_message = message;
  }
  const bool stuck = !pass.tls.ready && reason != "TLSSecretMissing";
  Ways ways{missing_keys.empty() ? way::repair("secret/" + secret)
                                 : way::create_secret(secret, std::move(missing_keys))};
  if (!pass.tls.ready && ways.front().action == api::Remedy::Repair) {
    ways.push_back(way::edit("spec.tls", "If the certificate is right and spec is not"));
  }
  pass.problem({.reason = std::move(reason),
                .message = std::move(message),
                .needs_person = stuck,
                .ways = std::move(ways)});
}

/// Both Secrets, or nothing, and it was said what is missing.
async::Task<std::optional<Found>> read_both(Pass& pass) {
  const std::string server = api::tls_server_secret_name(pass.cluster);
  const std::string authority = api::tls_ca_name(pass.cluster);
  std::string asked = server;
  const SecretRead pair = co_await read_secret(pass, std::move(asked));
  asked = authority;
  const SecretRead ca = co_await read_secret(pass, std::move(asked));
  if (pair.state == SecretRead::State::Failed || ca.state == SecretRead::State::Failed) {
    co_return std::nullopt;
  }
  const auto chain = secret_value(pair.object, "tls.crt");
  auto key = secret_value(pair.object, "tls.key");
  const auto beside = secret_value(pair.object, "ca.crt");
  const auto trusted = secret_value(ca.object, "ca.crt");
  if (!chain || !key || !beside || !trusted) {
    const bool has_pair = chain && key && beside;
    const char* keys = has_pair ? "ca.crt" : "tls.crt tls.key ca.crt";
    say(pass,
        "TLSSecretMissing",
        has_pair
            ? fmt::format(
                  "spec.tls.mode is External, so the servers need Secret {} with the key ca.crt.",
                  authority)
            : fmt::format("spec.tls.mode is External, so the servers need Secret {} with tls.crt, "
                          "tls.key and ca.crt. {}.",
                          server,
                          !chain && !key ? "Create it"
                          : !chain       ? "It lacks tls.crt"
                          : !key         ? "It lacks tls.key"
                                         : "It lacks ca.crt"),
        has_pair ? authority : server,
        (has_pair ? ca : pair).object.empty() ? keys : "");
    co_return std::nullopt;
  }
  co_return Found{chain->reveal(), trusted->reveal(), beside->reveal(), std::move(*key)};
}

/// The wanted names that the certificate is not taken for, up to three.
std::string missing_names(const pki::Certificate& certificate, const api::Cluster& cluster) {
  std::string text;
  int count = 0;
  for (const auto& name : api::server_names(cluster).dns) {
    const bool counts = name != "localhost" && name.front() != '*' && !name.ends_with(".local");
    if (counts && !pki::covers(certificate.names, name) && ++count <= 3) {
      text += (text.empty() ? "" : ", ") + name;
    }
  }
  return count > 3 ? fmt::format("{} and {} more", text, count - 3) : text;
}

/// What keeps clients, or the servers among themselves, from taking it. "" for nothing.
std::string unusable(const Found& found, const api::Cluster& cluster, WallTime now) {
  const auto certificate = pki::parse_certificate(found.chain);
  if (!certificate) {
    return "tls.crt is no certificate in PEM";
  }
  if (!pki::key_belongs_to(found.chain, found.key)) {
    return "tls.key is no private key in PEM, or not that of tls.crt";
  }
  if (std::string why = pki::why_refused(found.chain, found.authority, now); !why.empty()) {
    return fmt::format(
        "tls.crt cannot be verified with ca.crt of Secret {}: {}", api::tls_ca_name(cluster), why);
  }
  if (found.own_authority != found.authority) {
    if (std::string why = pki::why_refused(found.chain, found.own_authority, now); !why.empty()) {
      return fmt::format("tls.crt cannot be verified with the ca.crt beside it: {}", why);
    }
  }
  const std::string own = api::tls_server_name(cluster);
  return pki::covers(certificate->names, own)
             ? std::string()
             : fmt::format("tls.crt lacks the name {}, which the servers use among themselves",
                           own);
}

/// The CA or intermediate that ends first, and the Secret whose ca.crt leads to it.
struct EndingIssuer {
  pki::Certificate certificate;
  std::string secret;
};

/// Nothing where `certificate`, the servers' own, ends no later than any of them.
std::optional<EndingIssuer> issuer_ending_before(const pki::Certificate& certificate,
                                                 const Found& found,
                                                 const api::Cluster& cluster) {
  std::optional<EndingIssuer> first;
  const auto consider = [&](const std::string& authority, std::string secret) {
    auto issuer = pki::first_issuer_to_end(found.chain, authority);
    if (issuer && issuer->not_after < (first ? first->certificate : certificate).not_after) {
      first = EndingIssuer{std::move(*issuer), std::move(secret)};
    }
  };
  consider(found.authority, api::tls_ca_name(cluster));
  if (found.own_authority != found.authority) {
    consider(found.own_authority, api::tls_server_secret_name(cluster));
  }
  return first;
}

void note_issuer_validity(Pass& pass, const EndingIssuer& issuer) {
  const auto left = issuer.certificate.not_after - pass.services.clock.wall_now();
  if (left >= kRenewalNotice) {
    return;
  }
  const bool over = left <= WallTime::duration::zero();
  say(pass,
      over ? Reason("TLSAuthorityExpired") : Reason("TLSAuthorityExpiring"),
      fmt::format(
          "The CA of the servers' certificate, {}, {} at {}. Put a new chain into Secret {}.",
          excerpt(issuer.certificate.subject, 70, ""),
          over ? "expired" : "expires",
          format_rfc3339(issuer.certificate.not_after),
          issuer.secret),
      issuer.secret);
}

void note_validity(Pass& pass, const pki::Certificate& certificate) {
  const std::string name = api::tls_server_secret_name(pass.cluster);
  const WallTime now = pass.services.clock.wall_now();
  const std::string end = format_rfc3339(certificate.not_after);
  if (now >= certificate.not_after) {
    say(pass,
        "TLSCertificateExpired",
        fmt::format("The certificate in Secret {} expired at {}, so clients refuse the servers. "
                    "Put a new one there.",
                    name,
                    end),
        name);
  } else if (certificate.not_after - now < kRenewalNotice) {
    say(pass,
        "TLSCertificateExpiring",
        fmt::format("The certificate in Secret {} expires at {}, and the operator does not renew "
                    "it. Put a new one there.",
                    name,
                    end),
        name);
  }
}

}  // namespace

async::Task<void> look_at_external(Pass& pass) {
  CertificateMemory& memory = pass.memory.tls.certificates;
  pass.tls.ready = false;
  const auto found = co_await read_both(pass);
  if (!found) {
    co_return;
  }
  if (memory.ca_pem == nullptr && pki::parse_certificate(found->authority)) {
    // After a restart of the operator: what the servers have loaded is signed by it.
    memory.ca_pem = std::make_shared<const std::string>(found->authority);
  }
  const WallTime now = pass.services.clock.wall_now();
  const auto certificate = pki::parse_certificate(found->chain);
  const auto issuer =
      certificate ? issuer_ending_before(certificate.value(), *found, pass.cluster) : std::nullopt;
  const WallTime end = issuer        ? issuer->certificate.not_after
                       : certificate ? certificate->not_after
                                     : WallTime::max();
  // A chain that has ended is judged as it was before: its end has a reason of its own.
  const WallTime judged_at = std::min(now, end - std::chrono::seconds{1});
  if (const std::string why = unusable(*found, pass.cluster, judged_at); !why.empty()) {
    say(pass,
        "TLSSecretInvalid",
        fmt::format("No server can start with Secret {}: {}",
                    api::tls_server_secret_name(pass.cluster),
                    excerpt(why, 190)),
        api::tls_server_secret_name(pass.cluster));
    co_return;
  }
  if (memory.ca_pem == nullptr || *memory.ca_pem != found->authority) {
    memory.ca_pem = std::make_shared<const std::string>(found->authority);
  }
  if (!memory.serial.empty() && memory.serial != certificate->serial) {
    pass.event(false,
               "CertificateChanged",
               "Rotate",
               "The server certificate was changed. The servers load it within a minute.");
  }
  memory.serial = certificate->serial;
  memory.not_after = format_rfc3339(end);
  memory.checked_names = hash_names(wanted_names(pass));
  const WallTime notice = end - kRenewalNotice;
  memory.rotation_due = now < notice ? notice : end;
  pass.tls.ready = now < end;
  const auto& key = pass.cluster.key;
  pass.services.metrics.set("openbao_tls_cert_expiry_timestamp",
                            {key.namespace_, key.name, "External"},
                            static_cast<double>(std::chrono::system_clock::to_time_t(end)));
  const auto note_ends = [&] {
    if (issuer) {
      note_issuer_validity(pass, *issuer);
    }
    note_validity(pass, certificate.value());
  };
  if (!pass.tls.ready) {
    note_ends();  // the first reason is that of condition TLSReady
    co_return;
  }
  if (const std::string names = missing_names(certificate.value(), pass.cluster); !names.empty()) {
    say(pass,
        "TLSNamesMissing",
        fmt::format("The certificate in Secret {} lacks names that clients use: {}",
                    api::tls_server_secret_name(pass.cluster),
                    excerpt(names, 190)),
        api::tls_server_secret_name(pass.cluster));
  }
  note_ends();
}

}  // namespace baokeeper::workload
