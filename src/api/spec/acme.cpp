#include "baokeeper/api/acme.hpp"

#include "../validation/field_rules.hpp"
#include "../validation/value_checks.hpp"

#include "baokeeper/api/names.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

constexpr std::string_view kCredentials = "/etc/bao/seal-creds/";

/// What ends TLS in front of the servers hides from them who asks for which name.
void check_acme_edge(const Cluster& cluster, Problems& problems) {
  const auto& annotations = object_at(cluster.spec, schema::kSpec.ingress.annotations);
  const bool passes = std::any_of(annotations.begin(), annotations.end(), [](const auto& entry) {
    return std::string_view(entry.key()).ends_with("ssl-passthrough");
  });
  if (flag_at(cluster.spec, schema::kSpec.ingress.enabled, false) && !passes) {
    invalid(problems,
            "spec.ingress",
            "must hand TLS through with tls.mode ACME: set the ssl-passthrough annotation, or use "
            "spec.gateway with tlsPassthrough");
  }
  if (flag_at(cluster.spec, schema::kSpec.gateway.enabled, false) &&
      !flag_at(cluster.spec, schema::kSpec.gateway.tlsPassthrough, false)) {
    invalid(problems, "spec.gateway.tlsPassthrough", "must be true with tls.mode ACME");
  }
}

}  // namespace

std::optional<Acme> acme(const Cluster& cluster) {
  if (!cluster.tls_enabled() || cluster.tls_mode() != TlsMode::Acme) {
    return std::nullopt;
  }
  const auto& wanted = object_at(cluster.spec, schema::kSpec.tls.acme);
  const auto text = [&wanted](const schema::Text& field) {
    return std::string(text_at(wanted, field));
  };
  Acme made;
  made.directory = text(schema::kAcme.directoryURL);
  made.email = text(schema::kAcme.email);
  made.ca_secret = text(schema::kAcme.caSecretRef.name);
  made.ca_file = text_at(cluster.spec, schema::kSpec.configuration.acmeCARoot);
  for (const auto& domain : array_at(wanted, schema::kAcme.domains)) {
    if (domain.is_string()) {
      made.domains.emplace_back(domain.get_string());
    }
  }
  if (made.domains.empty() && !text(schema::kAcme.domain).empty()) {
    made.domains.push_back(text(schema::kAcme.domain));
  }
  if (made.domains.empty()) {
    made.domains.push_back(acme_service_name(cluster) + "." + cluster.key.namespace_ + ".svc");
  }
  made.makes_claim = text(schema::kAcme.sharedCache.mode) == "ManagedPVC";
  made.cache_claim = made.makes_claim ? acme_claim_name(cluster)
                                      : text(schema::kAcme.sharedCache.existingClaimName);
  return made;
}

void check_acme(const Cluster& cluster, Problems& problems) {
  const auto wanted = acme(cluster);
  if (!wanted) {
    return;
  }
  if (!wanted->directory.starts_with("https://")) {
    invalid(problems,
            "spec.tls.acme.directoryURL",
            "must be the https:// address of an ACME directory, such as "
            "https://acme-v02.api.letsencrypt.org/directory");
  }
  if (std::any_of(wanted->domains.begin(), wanted->domains.end(), [](const auto& domain) {
        return domain.starts_with("*");
      })) {
    invalid(problems,
            "spec.tls.acme.domains",
            "has a wildcard, which a server cannot prove to own; write out the names");
  }
  if (!wanted->ca_file.empty() && !wanted->ca_secret.empty()) {
    invalid(problems,
            "spec.configuration.acmeCARoot",
            "means the same as spec.tls.acme.caSecretRef; remove it");
  } else if (!wanted->ca_file.empty() && !wanted->ca_file.starts_with(kCredentials)) {
    invalid(problems,
            "spec.configuration.acmeCARoot",
            "must be a file below /etc/bao/seal-creds; or remove it and name a Secret with ca.crt "
            "in spec.tls.acme.caSecretRef");
  }
  check_acme_edge(cluster, problems);
}

}  // namespace baokeeper::api
