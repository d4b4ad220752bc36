// Keeps an edit from the servers while their new pods could not start: a Secret, ConfigMap or PVC
// that spec names is missing or unusable, or the StatefulSet lacks the claim template for audit
// files. Those objects are not watched, so they are read at an edit and at a resync.
#include "../secrets.hpp"
#include "../steps.hpp"
#include "../tls/external_certificates.hpp"
#include "../ways.hpp"
#include "live_set.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/pod_extras.hpp"
#include "baokeeper/api/read_replicas.hpp"
#include "baokeeper/api/volumes/replacement.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/pki/certificate.hpp"
#include "baokeeper/pki/chain.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::workload {
namespace {

using api::Reference;

constexpr Reason kNotUsable = "ReferenceNotUsable";
constexpr std::chrono::seconds kReferencesPoll{5};
/// What comes with a new cluster, such as cert-manager's Secret, gets this long to arrive.
constexpr std::chrono::minutes kTimeToArrive{2};

const kube::Resource& resource_of(const Reference& reference) {
  return reference.kind == Reference::Kind::Secret      ? kube::kSecrets
         : reference.kind == Reference::Kind::ConfigMap ? kube::kConfigMaps
                                                        : kube::kPersistentVolumeClaims;
}

Sensitive<std::string> content_of(const Reference& reference,
                                  const kube::Object& object,
                                  std::string_view key) {
  if (reference.kind == Reference::Kind::Secret) {
    return secret_value(object, key).value_or(Sensitive<std::string>());
  }
  return Sensitive<std::string>(std::string(kube::text_at(object, {"data", key})));
}

/// The end of a sentence about `object`; "" when pods can start with it.
std::string why_unusable(const Reference& reference, const kube::Object& object) {
  for (const std::string& key : reference.keys) {
    if (!kube::object_at(object, {"data"}).contains(key) &&
        !kube::object_at(object, {"binaryData"}).contains(key)) {
      return reference.optional ? "" : fmt::format("has no key {}", key);
    }
  }
  if (reference.content == Reference::Content::Any) {
    return {};
  }
  const auto pem = content_of(reference, object, reference.keys.front());
  if (pki::only_certificates(pem.reveal()).empty()) {
    return fmt::format("has no PEM certificate in its key {}", reference.keys.front());
  }
  const bool mismatch =
      reference.content == Reference::Content::KeyPair &&
      !pki::key_belongs_to(pem.reveal(), content_of(reference, object, "tls.key"));
  return mismatch ? "has a tls.key that does not belong to its tls.crt" : "";
}

/// False: the API server did not answer, which is noted.
async::Task<bool> read_references(Pass& pass, std::vector<Reference> references) {
  ReferencesMemory found{.generation = pass.cluster.generation, .as_accepted = pass.as_accepted};
  std::string bundles;
  for (const Reference& reference : references) {
    const kube::Resource& resource = resource_of(reference);
    const auto object = co_await pass.services.api.get(pass.ref(resource, reference.name));
    if (!object && !object.is(ErrorKind::NotFound)) {
      pass.failed(object.error(),
                  fmt::format("{} {} could not be read", resource.kind, reference.name));
      co_return false;
    }
    const std::string why = object               ? why_unusable(reference, *object)
                            : reference.optional ? ""
                                                 : "does not exist";
    if (!why.empty() && found.unusable.empty()) {
      found.unusable = fmt::format(
          "{} names {} {}, which {}.", reference.field, resource.kind, reference.name, why);
      found.to_usable =
          !object && reference.kind == Reference::Kind::Secret
              ? way::create_secret(reference.name, fmt::to_string(fmt::join(reference.keys, " ")))
              : way::repair({}, object ? "Correct it" : "Create it");
    }
    if (!object || !why.empty() || reference.content == Reference::Content::Any) {
      continue;
    }
    const auto pem = content_of(reference, *object, reference.keys.front());
    if (reference.content == Reference::Content::CaBundle) {
      bundles += pki::only_certificates(pem.reveal());
    } else if (const auto certificate = pki::parse_certificate(pem.reveal())) {
      found.certificate_ends = certificate->not_after;
      // cert-manager renews with a third of the lifetime left, which may be a few days.
      found.certificate_notice = std::min<std::chrono::system_clock::duration>(
          kRenewalNotice, (certificate->not_after - certificate->not_before) / 4);
    }
  }
  constexpr std::size_t kTrustDigits = 16;
  found.trust_hash = !found.unusable.empty() ? pass.workload.trust_hash
                     : bundles.empty()       ? std::string()
                                             : sha256_hex(bundles).substr(0, kTrustDigits);
  pass.memory.objects.references = std::make_unique<ReferencesMemory>(std::move(found));
  co_return true;
}

void report_references(Pass& pass, const ReferencesMemory& known) {
  const bool overdue = pass.timed_out(kNotUsable.text(), known.unusable, kTimeToArrive);
  if (!known.unusable.empty()) {
    pass.problem(
        {.reason = kNotUsable,
         .message = known.unusable + " No server starts or restarts without it.",
         .needs_person = pass.workload.initialized || overdue,
         .ways = {known.to_usable, way::edit("spec", "Or, to correct or remove the reference")}});
    pass.poll_after(kReferencesPoll);
  } else if (known.certificate_ends && *known.certificate_ends < pass.services.clock.wall_now()) {
    pass.problem(degrading(
        kNotUsable,
        "The certificate of spec.tls.publicSecretName has expired, so clients refuse it. Put a new "
        "one into its Secret.",
        {way::repair(fmt::format(
            "secret/{}", text_at(pass.cluster.spec, schema::kSpec.tls.publicSecretName)))}));
  } else if (known.certificate_ends &&
             *known.certificate_ends - pass.services.clock.wall_now() < known.certificate_notice) {
    const auto secret = text_at(pass.cluster.spec, schema::kSpec.tls.publicSecretName);
    pass.problem(degrading("TLSCertificateExpiring",
                           fmt::format("The certificate in Secret {} expires at {}, and the "
                                       "operator does not renew it. Put a new one there.",
                                       secret,
                                       format_rfc3339(*known.certificate_ends)),
                           {way::repair(fmt::format("secret/{}", secret))}));
  }
}

/// Kubernetes never changes the claim templates of a StatefulSet.
void check_audit_claims(Pass& pass) {
  const api::Cluster& cluster = pass.cluster;
  if (text_at(cluster.spec, schema::kSpec.auditFileStorage.mode) != "PerServer") {
    return;
  }
  const auto lacks_claims = [&pass](const std::string& name) {
    const LiveSet& live = live_set(pass, name);
    return live.view && api::lacks_audit_claims(pass.cluster, live.object);
  };
  if (lacks_claims(api::stateful_set_name(cluster))) {
    pass.objects.holds_template = true;
    const bool blue_green_comes =
        text_at(cluster.spec, schema::kSpec.upgrade.strategy) == "BlueGreen" &&
        api::wanted_release(cluster, pass.services.settings.openbao_repository).image !=
            cluster.release()->image;
    if (!is_frozen(cluster) && !blue_green_comes && !api::has_new_request(cluster)) {
      pass.problem(stalling("AuditVolumeMissing",
                            "spec.auditFileStorage.mode is PerServer, but Kubernetes cannot add a "
                            "PVC to existing servers, so they keep their settings.",
                            {way::replace({}, "To move to new servers, which get the PVCs"),
                             way::edit("spec.auditFileStorage", "Or, to take the edit back")}));
    }
  } else if (lacks_claims(api::read_set_name(cluster))) {
    pass.problem(
        stalling("AuditVolumeMissing",
                 "The read replicas have no PVCs for audit files, because they are older than "
                 "spec.auditFileStorage.mode PerServer.",
                 {way::set("spec.readReplicas.replicas", 0, "Set it back once they have left")}));
  }
}

}  // namespace

async::Task<Next> step_references(Pass& pass) {
  pass.objects.holds_template = false;
  pass.objects.unusable.clear();
  check_audit_claims(pass);
  std::vector<Reference> references = api::references(pass.cluster);
  auto& known = pass.memory.objects.references;
  if (references.empty()) {
    known.reset();
    pass.workload.trust_hash.clear();
    co_return Next::Continue;
  }
  const bool current = known != nullptr && known->generation == pass.cluster.generation &&
                       known->as_accepted == pass.as_accepted && known->unusable.empty();
  if (!current || pass.reads_secrets) {
    const bool read = co_await read_references(pass, std::move(references));
    if (!read) {
      pass.objects.holds_template = true;
      pass.objects.unusable = "what spec names for the pods could not be read.";
      pass.problems.unchanged(kNotUsable);
      co_return Next::Continue;
    }
  }
  pass.workload.trust_hash = known->trust_hash;
  pass.objects.unusable = known->unusable;
  pass.objects.holds_template = pass.objects.holds_template || !known->unusable.empty();
  report_references(pass, *known);
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
