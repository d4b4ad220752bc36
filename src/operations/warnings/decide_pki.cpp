#include "decide_pki.hpp"

#include "decide_issuing.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

/// A warning must not end just when a role that names its issuer begins to fail.
constexpr std::chrono::days kAfterItsEnd{30};

void keep_earliest(std::optional<Time>& earliest, Time time) {
  earliest = std::min(earliest.value_or(time), time);
}

std::int64_t unix_time(Time time) {
  return std::max<std::int64_t>(std::chrono::system_clock::to_time_t(time), 0);
}

/// The certificate with which the chain above `start` ends. Where a CA was renewed or
/// cross-signed, the way that lasts longest counts.
const pki::Certificate& weakest_link(const pki::Certificate& start,
                                     const std::vector<pki::Certificate>& chain) {
  constexpr int kLongestChain = 8;  // CAs may have signed each other
  const pki::Certificate* weakest = &start;
  const pki::Certificate* link = &start;
  for (int depth = 0; depth < kLongestChain && link->subject != link->issuer; ++depth) {
    const pki::Certificate* parent = nullptr;
    for (const pki::Certificate& one : chain) {
      if (one.subject == link->issuer && (parent == nullptr || one.not_after > parent->not_after)) {
        parent = &one;
      }
    }
    if (parent == nullptr) {
      break;
    }
    link = parent;
    weakest = link->not_after < weakest->not_after ? link : weakest;
  }
  return *weakest;
}

Time end_of(const Issuer& issuer) {
  return weakest_link(issuer.certificate, issuer.chain).not_after;
}

bool is_in_use(const Issuer& issuer, const PkiMount& mount, Time now) {
  const Time end = end_of(issuer);
  const auto succeeds = [&](const Issuer& other) {
    const bool took_over =
        other.is_default && other.certificate.not_before >= issuer.certificate.not_before;
    return other.has_key && end_of(other) > end &&
           (took_over || other.certificate.subject == issuer.certificate.subject);
  };
  const bool is_all_there_is = std::ranges::none_of(
      mount.issuers, [&](const Issuer& other) { return other.has_key && end_of(other) > end; });
  return issuer.is_default || (issuer.has_key && (is_all_there_is || now < end + kAfterItsEnd) &&
                               std::ranges::none_of(mount.issuers, succeeds));
}

/// From when on people are warned. A CA that lives for a week must not be named from its start.
Time notice_of(const pki::Certificate& certificate, const api::WarningSettings& settings) {
  const auto third = (certificate.not_after - certificate.not_before) / 3;
  return certificate.not_after - (settings.issuer_notice
                                      ? *settings.issuer_notice
                                      : std::min<Time::duration>(kUsualNotice, third));
}

std::string consequence_of(const std::optional<IssuingEnd>& issuing, Time expiry) {
  if (!issuing || issuing->at >= expiry) {
    return "No certificate below it is valid for longer.";
  }
  return fmt::format(
      "From {} on, certificates of {}{} would outlive the issuer, and by default OpenBao refuses "
      "those.",
      format_rfc3339(issuing->at),
      rough_duration(issuing->ttl),
      issuing->role.empty() ? "" : " (role " + api::shown_name(issuing->role) + ")");
}

api::Warning issuer_warning(const PkiMount& mount,
                            const Issuer& issuer,
                            const api::WarningSettings& settings,
                            Time now) {
  const pki::Certificate& link = weakest_link(issuer.certificate, issuer.chain);
  const bool expired = link.not_after <= now;
  std::string what = fmt::format("{} {} of PKI mount {}",
                                 issuer.is_default ? "default issuer" : "issuer",
                                 api::shown_name(issuer.name.empty() ? issuer.id : issuer.name),
                                 api::shown_name(mount.path));
  what = &link == &issuer.certificate
             ? fmt::format("The {} ({})", what, api::shown_name(link.subject))
             : fmt::format("The CA {} above the {}", api::shown_name(link.subject), what);
  return {
      expired ? Reason("IssuerExpired") : Reason("IssuerExpiring"),
      api::shown_name(mount.path),
      fmt::format("{} {} at {}. {} Give the mount a new issuer{}.",
                  what,
                  expired ? "expired" : "expires",
                  format_rfc3339(link.not_after),
                  expired ? "Clients refuse its certificates."
                          : consequence_of(issuing_end(mount, issuer, settings), link.not_after),
                  issuer.is_default ? ", and make that its default" : ""),
      now,
      unix_time(link.not_after)};
}

void judge_issuers(const PkiMount& mount,
                   const api::WarningSettings& settings,
                   Time now,
                   PkiVerdict& verdict) {
  const Issuer* first = nullptr;
  for (const Issuer& issuer : mount.issuers) {
    if (!is_in_use(issuer, mount, now)) {
      continue;
    }
    const pki::Certificate& link = weakest_link(issuer.certificate, issuer.chain);
    const auto issuing = issuing_end(mount, issuer, settings);
    const Time notice =
        std::min(notice_of(link, settings), issuing ? issuing->notice : Time::max());
    keep_earliest(verdict.first_issuer_end, link.not_after);
    if (now < link.not_after) {
      keep_earliest(verdict.next_threshold, now < notice ? notice : link.not_after);
    } else if (now < link.not_after + kAfterItsEnd) {
      keep_earliest(verdict.next_threshold, link.not_after + kAfterItsEnd);
    }
    if (now >= std::min(notice, link.not_after) &&
        (first == nullptr || link.not_after < end_of(*first))) {
      first = &issuer;
    }
  }
  if (first != nullptr) {
    verdict.issuers.push_back(issuer_warning(mount, *first, settings, now));
  }
}

/// How long before its end a CRL should have been rebuilt.
Time::duration crl_notice(const PkiMount& mount, Time::duration lifetime) {
  using Duration = Time::duration;
  if (!mount.crl_settings) {
    // Half of OpenBao's usual grace period, in case it does rebuild.
    return std::min<Duration>(lifetime / 12, std::chrono::hours{6});
  }
  if (mount.crl_settings->auto_rebuild) {
    // OpenBao looks once a minute.
    return std::max<Duration>(mount.crl_settings->grace / 2 - std::chrono::minutes{1}, {});
  }
  return std::min<Duration>(lifetime / 3, std::chrono::days{7});
}

std::string crl_advice(const PkiMount& mount) {
  const std::string rotate = "bao read " + shell_word(api::shown_name(mount.path) + "crl/rotate");
  if (mount.crl_settings && mount.crl_settings->auto_rebuild) {
    return "OpenBao has not rebuilt it despite auto_rebuild. This shows why: " + rotate;
  }
  // auto_rebuild is not simply better, so no command turns it on.
  return fmt::format(
      "{} Rebuild it regularly, or set auto_rebuild in its config/crl, with which a "
      "revocation no longer reaches the CRL at once. To rebuild it now: {}",
      mount.crl_settings ? "OpenBao rebuilds it only when a certificate is revoked."
                         : "That does not matter if the mount's CRL is disabled.",
      rotate);
}

void judge_crl(const PkiMount& mount, Time now, PkiVerdict& verdict) {
  const Issuer* signer = signing_issuer(mount);
  if (signer == nullptr || end_of(*signer) <= now || !mount.crl || !mount.crl->next_update ||
      (mount.crl_settings && mount.crl_settings->disabled)) {
    return;
  }
  const Time end = *mount.crl->next_update;
  const Time notice = end - crl_notice(mount, end - std::min(mount.crl->this_update, end));
  keep_earliest(verdict.first_crl_end, end);
  if (now < end) {
    keep_earliest(verdict.next_threshold, now < notice ? notice : end);
  }
  if (now < notice) {
    return;
  }
  verdict.crls.push_back({now < end ? Reason("CRLExpiring") : Reason("CRLExpired"),
                          api::shown_name(mount.path),
                          fmt::format("The CRL of PKI mount {} {} at {}. {}",
                                      api::shown_name(mount.path),
                                      now < end ? "expires" : "expired",
                                      format_rfc3339(end),
                                      crl_advice(mount)),
                          now,
                          unix_time(end)});
}

}  // namespace

const Issuer* signing_issuer(const PkiMount& mount) {
  const Issuer* found = nullptr;
  for (const Issuer& issuer : mount.issuers) {
    if (issuer.has_key && (found == nullptr || issuer.is_default ||
                           (!found->is_default && end_of(issuer) > end_of(*found)))) {
      found = &issuer;
    }
  }
  return found;
}

void judge_mount(const PkiMount& mount,
                 const api::WarningSettings& settings,
                 Time now,
                 PkiVerdict& verdict) {
  if (settings.wants(api::WarningCheck::Issuers, mount.path)) {
    judge_issuers(mount, settings, now, verdict);
  }
  if (settings.wants(api::WarningCheck::CRLs, mount.path)) {
    judge_crl(mount, now, verdict);
  }
}

}  // namespace baokeeper::operations::warnings
