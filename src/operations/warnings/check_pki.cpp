// Finds the PKI mounts of all namespaces, and reads their issuers and CRLs. Those are public; only
// the lists, roles and a CRL's settings need the token. The work is bounded three times: for each
// turn, so that other operations do not wait; for each scan; and by a pause that grows with the
// scan.
#include "checks.hpp"
#include "decide_issuing.hpp"
#include "next_status.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/server_report.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

namespace baokeeper::operations::warnings {
namespace {

using Check = api::WarningCheck;

constexpr std::array kChecksOfPki{Check::Issuers, Check::CRLs};
constexpr int kMostRequests = 5000;
constexpr std::size_t kMostIssuers = 100;
constexpr int kMostTimeouts = 3;

std::string path_of(const PkiScan::Place& place) {
  return (place.ns.empty() ? "" : place.ns + "/") + place.mount;
}

bool wants_pki(const Visit& visit, std::string_view path) {
  return visit.settings.wants(Check::Issuers, path) || visit.settings.wants(Check::CRLs, path);
}

bool is_scan_due(const Visit& visit) {
  const PkiWatch& watch = visit.memory.pki;
  if (!watch.last.at) {
    return visit.now() >= watch.failing.next_try;
  }
  const async::Duration passed = visit.now() - *watch.last.at;
  // A CRL may have been rebuilt since, so a threshold is a reason to read, and not to warn.
  const bool is_threshold =
      watch.next_threshold && visit.services.clock.wall_now() >= *watch.next_threshold;
  if (passed >= watch.requests * std::chrono::seconds{1} &&
      (is_threshold || (watch.failing.since && visit.now() >= watch.failing.next_try))) {
    return true;
  }
  // About two lines of the audit log a minute, with any number of mounts.
  const auto pause = std::clamp<async::Duration>(
      watch.requests * std::chrono::seconds{30}, std::chrono::minutes{2}, std::chrono::hours{6});
  const bool is_warned = !found_by(Check::Issuers, visit.status).empty() ||
                         !found_by(Check::CRLs, visit.status).empty();
  return passed >= (visit.hurries() ? watch.requests * std::chrono::seconds{1} : pause) &&
         visit.has_news(watch.last, is_warned);
}

/// Notes that `path` was not read, and that nothing is known below `place`.
void note_unread(PkiScan& scan, std::string place, const std::string& path, const Error& error) {
  scan.unread.push_back(std::move(place));
  scan.timeouts += error.kind == ErrorKind::Timeout || error.kind == ErrorKind::Unreachable ? 1 : 0;
  if (error.kind == ErrorKind::Forbidden && scan.refused.empty()) {
    scan.refused = path;
  } else if (error.kind != ErrorKind::Forbidden && scan.failure.empty()) {
    scan.failure = fmt::format("{}: {}", api::shown_name(path), without_secrets(error.message));
  }
}

async::Task<Result<kube::Object>> read_in_mount(Visit& visit,
                                                PkiScan& scan,
                                                const PkiScan::Place& place,
                                                std::string path,
                                                bao::Token token = {}) {
  ++scan.requests;
  co_return co_await visit.services.bao.read_at(
      visit.at, std::move(token), percent_encoded(place.mount, "/") + path, place.ns);
}

/// Issuers without a key sign nothing; they count as links of the others' chains.
std::vector<Issuer> issuers_in(const kube::Object& listed) {
  std::vector<Issuer> issuers;
  for (const auto& entry : kube::object_at(listed, {"key_info"})) {
    const kube::Object& about = kube::object_at(listed, {"key_info", entry.key()});
    Issuer issuer{std::string(entry.key()),
                  std::string(kube::text_at(about, {"issuer_name"})),
                  kube::flag_at(about, {"is_default"}),
                  !kube::text_at(about, {"key_id"}).empty()};
    if (issuer.is_default || issuer.has_key) {
      issuers.insert(issuer.is_default ? issuers.begin() : issuers.end(), std::move(issuer));
    }
  }
  return issuers;
}

Result<Done> take_certificates(Issuer& issuer, const kube::Object& answer) {
  auto own = pki::parse_certificate(kube::text_at(answer, {"certificate"}));
  RETURN_IF_ERROR(own);
  issuer.certificate = std::move(own).value();
  for (const auto& pem : kube::array_at(answer, {"ca_chain"})) {
    if (auto link = pki::parse_certificate(pem.is_string() ? pem.get_string().subview() : "")) {
      issuer.chain.push_back(std::move(link).value());
    }
  }
  return Done{};
}

CrlSettings crl_settings_in(const kube::Object& answer) {
  const auto grace = parse_duration(kube::text_at(answer, {"auto_rebuild_grace_period"}));
  return {kube::flag_at(answer, {"disable"}),
          kube::flag_at(answer, {"auto_rebuild"}),
          grace ? std::chrono::floor<std::chrono::seconds>(*grace) : std::chrono::hours{12}};
}

async::Task<Result<Done>> read_crl(
    Visit& visit, PkiScan& scan, PkiScan::Place place, bao::Token token, PkiMount& mount) {
  const Issuer* signer = signing_issuer(mount);
  if (signer == nullptr || !visit.settings.wants(Check::CRLs, mount.path)) {
    co_return Done{};
  }
  const auto settings = co_await read_in_mount(visit, scan, place, "config/crl", std::move(token));
  if (settings) {
    mount.crl_settings = crl_settings_in(*settings);
  } else if (!settings.is(ErrorKind::Forbidden)) {
    co_return settings.error();
  } else if (scan.refused_settings.empty()) {
    scan.refused_settings = mount.path + "config/crl";
  }
  if (mount.crl_settings && mount.crl_settings->disabled) {
    co_return Done{};
  }
  const auto answer =
      co_await read_in_mount(visit, scan, place, "issuer/" + percent_encoded(signer->id) + "/crl");
  // An issuer that may sign no CRL has none, and OpenBao calls that an internal error.
  if (!answer && answer.error().message.find("unable to find CRL") == std::string::npos) {
    co_return answer.error();
  }
  if (const auto pem = answer ? kube::text_at(*answer, {"crl"}) : ""; !pem.empty()) {
    const auto crl = pki::parse_revocation_list(pem);
    CO_RETURN_IF_ERROR(crl);
    mount.crl = *crl;
  }
  co_return Done{};
}

async::Task<Result<Done>> read_issuers(Visit& visit,
                                       PkiScan& scan,
                                       PkiScan::Place place,
                                       PkiMount& mount) {
  const auto listed = co_await read_in_mount(visit, scan, place, "issuers?list=true");
  if (listed.is(ErrorKind::NotFound)) {
    co_return Done{};  // it has no CA yet, or was disabled a moment ago
  }
  CO_RETURN_IF_ERROR(listed);
  mount.issuers = issuers_in(*listed);
  scan.is_cut = scan.is_cut || mount.issuers.size() > kMostIssuers;
  mount.issuers.resize(std::min(mount.issuers.size(), kMostIssuers));
  for (Issuer& issuer : mount.issuers) {
    const auto answer = co_await read_in_mount(
        visit, scan, place, "issuer/" + percent_encoded(issuer.id) + "/json");
    CO_RETURN_IF_ERROR(answer);
    const auto taken = take_certificates(issuer, *answer);
    CO_RETURN_IF_ERROR(taken);
  }
  co_return Done{};
}

/// Only while an issuer ends soon enough for them to matter. A refusal is no gap: the operator's
/// policy cannot name the roles of PKI mounts without those of all other engines.
async::Task<Result<Done>> read_roles(
    Visit& visit, PkiScan& scan, PkiScan::Place place, bao::Token token, PkiMount& mount) {
  constexpr std::size_t kMostRoles = 20;
  const Time now = visit.services.clock.wall_now();
  const auto ends_soon = [now](const Issuer& issuer) {
    const Time end = issuer.certificate.not_after;
    return now < end && end < now + std::chrono::years{3};
  };
  if (!visit.settings.wants(Check::Issuers, mount.path) ||
      std::ranges::none_of(mount.issuers, ends_soon)) {
    co_return Done{};
  }
  const auto listed = co_await read_in_mount(visit, scan, place, "roles?list=true", token);
  if (listed.is(ErrorKind::NotFound) || listed.is(ErrorKind::Forbidden)) {
    co_return Done{};  // it can sign without a role, too
  }
  CO_RETURN_IF_ERROR(listed);
  const auto& names = kube::array_at(*listed, {"keys"});
  for (std::size_t at = 0; at < std::min(names.size(), kMostRoles); ++at) {
    const std::string name(names[at].is_string() ? names[at].get_string().subview() : "");
    const auto role =
        co_await read_in_mount(visit, scan, place, "roles/" + percent_encoded(name), token);
    if (role) {
      mount.roles.push_back({name,
                             std::string(kube::text_at(*role, {"issuer_ref"})),
                             std::chrono::seconds{kube::number_at(*role, {"ttl"})},
                             std::chrono::seconds{kube::number_at(*role, {"max_ttl"})}});
    } else if (!role.is(ErrorKind::NotFound) && !role.is(ErrorKind::Forbidden)) {
      co_return role.error();
    }
  }
  mount.has_all_roles = mount.roles.size() == names.size();
  co_return Done{};
}

async::Task<void> scan_mount(Visit& visit, PkiScan& scan, PkiScan::Place place, bao::Token token) {
  PkiMount mount{.path = path_of(place), .ttls = place.ttls};
  auto read = co_await visit.in_time(read_issuers(visit, scan, place, mount));
  if (read) {
    read = co_await visit.in_time(read_roles(visit, scan, place, token, mount));
  }
  if (read) {
    // A CRL that is too large to read must not hide the end of its CA.
    read = co_await visit.in_time(read_crl(visit, scan, place, std::move(token), mount));
    judge_mount(mount, visit.settings, visit.services.clock.wall_now(), scan.verdict);
    scan.judged.push_back(mount.path);
  }
  if (!read) {
    note_unread(scan, mount.path, mount.path, read.error());
  }
}

async::Task<void> scan_namespace(Visit& visit, PkiScan& scan, std::string ns, bao::Token token) {
  ++scan.requests;
  const auto mounts = co_await visit.in_time(
      visit.services.bao.read_at(visit.at, std::move(token), "sys/mounts", ns));
  const std::string prefix = path_of({ns, {}});
  if (!mounts) {
    if (!mounts.is(ErrorKind::NotFound)) {
      note_unread(scan, prefix, prefix + "sys/mounts", mounts.error());
    }
    co_return;
  }
  if (mounts->empty()) {  // every namespace has mounts of its own
    note_unread(scan,
                prefix,
                prefix + "sys/mounts",
                make_error(ErrorKind::Malformed, "OpenBao named no mount"));
  }
  for (const auto& entry : *mounts) {
    const std::string path(entry.key());
    const kube::Object& mount = kube::object_at(*mounts, {path});
    if (kube::text_at(mount, {"type"}) == "pki" && wants_pki(visit, prefix + path)) {
      scan.left.push_back({ns, path, mount_ttls(*visit.cluster, mount)});
    }
  }
}

async::Task<PkiScan> begin_scan(Visit& visit, bao::Token token) {
  PkiScan scan;
  scan.index = visit.index;
  scan.requests = 1;
  const auto all =
      co_await visit.in_time(visit.services.bao.namespaces(visit.at, std::move(token)));
  if (!all) {
    note_unread(scan, {}, "sys/namespaces", all.error());
  }
  for (const std::string& ns : all ? *all : std::vector<std::string>()) {
    if (wants_pki(visit, ns + "/")) {
      scan.left.push_back({ns, {}});
    }
  }
  scan.left.emplace_back();
  co_return scan;
}

/// The mounts whose warnings stand because the scan could not see whether they have ended.
std::vector<std::string> in_doubt(const Visit& visit, const PkiScan& scan, Check check) {
  std::vector<std::string> mounts;
  for (const api::Warning& known : found_by(check, visit.status)) {
    const bool is_judged = std::ranges::count(scan.judged, known.subject) > 0;
    if (std::ranges::any_of(scan.unread, [&](const std::string& path) {
          return is_judged ? check == Check::CRLs && path == known.subject
                           : known.subject.starts_with(path);
        })) {
      mounts.push_back(known.subject);
    }
  }
  return mounts;
}

/// The operator's policy has a rule for each depth, so no newer one helps below the last.
std::string refusal_message(const Visit& visit, std::string_view what, const std::string& path) {
  if (std::ranges::count(path, '/') <= (path.ends_with("sys/mounts") ? 4 : 5)) {
    return visit.lacks_right(what, path);
  }
  return fmt::format(
      "{}, because the operator's policy does not reach as deep as {}. Add read on that "
      "path to policy openbao-operator, or leave it out with spec.warnings.ignore.",
      what,
      api::shown_name(path));
}

/// Says what the scan has left unread, or takes that back.
void report_gaps(const Visit& visit, const PkiScan& scan, bool token_ended) {
  constexpr std::string_view kUnchecked = "Not every PKI mount is checked";
  Failing& failing = visit.memory.pki.failing;
  if (token_ended || !scan.failure.empty()) {
    if (failing.note(visit.now()) >= kFailureLasts) {
      visit.set_unchecked(kChecksOfPki,
                          "InspectionFailed",
                          fmt::format("{}, because the operator cannot read {}.",
                                      kUnchecked,
                                      token_ended ? "them with its token" : scan.failure));
    }
    return;
  }
  failing = {};
  if (!scan.refused.empty()) {
    visit.set_unchecked(
        kChecksOfPki, "InspectionNotPermitted", refusal_message(visit, kUnchecked, scan.refused));
  } else if (scan.is_cut) {
    visit.set_unchecked(
        kChecksOfPki,
        "InspectionFailed",
        fmt::format("{}, because the operator stops after {} requests, and after {} "
                    "issuers of one mount. Leave some out with spec.warnings.ignore.",
                    kUnchecked,
                    kMostRequests,
                    kMostIssuers));
  } else {
    visit.set_unchecked(std::array{Check::Issuers}, {}, {});
    visit.set_unchecked(std::array{Check::CRLs},
                        scan.refused_settings.empty() ? Reason() : Reason("InspectionNotPermitted"),
                        refusal_message(visit,
                                        "Warnings about CRLs come late, and also for disabled ones",
                                        scan.refused_settings));
  }
}

void end_scan(const Visit& visit, PkiScan scan, bool token_ended) {
  PkiWatch& watch = visit.memory.pki;
  watch.last = {visit.now(), scan.index};
  watch.requests = scan.requests;
  watch.next_threshold = scan.verdict.next_threshold;
  watch.first_issuer_end = scan.verdict.first_issuer_end;
  watch.first_crl_end = scan.verdict.first_crl_end;
  report_gaps(visit, scan, token_ended);
  if (!token_ended) {
    put_mount_findings(visit.status,
                       Check::Issuers,
                       std::move(scan.verdict.issuers),
                       in_doubt(visit, scan, Check::Issuers));
    put_mount_findings(visit.status,
                       Check::CRLs,
                       std::move(scan.verdict.crls),
                       in_doubt(visit, scan, Check::CRLs));
  }
}

}  // namespace

async::Task<void> check_pki(Visit& visit) {
  constexpr std::chrono::seconds kTurnTime{1};
  constexpr int kTurnRequests = 50;
  PkiWatch& watch = visit.memory.pki;
  if (!wants_pki(visit, {})) {
    watch = {};
    co_return;
  }
  if (!watch.scan && !is_scan_due(visit)) {
    co_return;
  }
  // Taken out of the memory, which a failed login empties.
  std::optional<PkiScan> begun = std::exchange(watch.scan, std::nullopt);
  const auto token = co_await token_of(visit);
  if (!token) {
    co_return;
  }
  const async::TimePoint until = visit.now() + kTurnTime;
  PkiScan scan;
  if (begun) {
    scan = std::move(*begun);
  } else {
    scan = co_await begin_scan(visit, *token);
  }
  const int most = scan.requests + kTurnRequests;
  while (!scan.left.empty() && scan.requests < kMostRequests && scan.timeouts < kMostTimeouts) {
    PkiScan::Place place = std::move(scan.left.back());
    scan.left.pop_back();
    if (place.mount.empty()) {
      co_await scan_namespace(visit, scan, std::move(place.ns), *token);
    } else {
      co_await scan_mount(visit, scan, std::move(place), *token);
    }
    if (!scan.left.empty() && (scan.requests >= most || visit.now() >= until)) {
      watch.scan = std::move(scan);
      co_return;
    }
  }
  for (const PkiScan::Place& place : scan.left) {
    scan.unread.push_back(path_of(place));
    scan.is_cut = true;
  }
  bool token_ended = false;
  if (!scan.refused.empty() || !scan.refused_settings.empty()) {
    token_ended = co_await drop_ended_token(visit, *token);
  }
  end_scan(visit, std::move(scan), token_ended);
}

}  // namespace baokeeper::operations::warnings
