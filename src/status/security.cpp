#include "make_condition.hpp"

#include "baokeeper/api/audit_storage.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/seal.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <optional>
#include <span>

namespace baokeeper::status {

using api::Condition;
using api::ConditionStatus;
namespace condition = api::condition;

namespace {

Condition production_ready(const api::Cluster& cluster, const Facts& facts) {
  constexpr auto kType = condition::kProductionReady;
  if (cluster.profile() == api::Profile::Unset) {
    return make_condition(kType,
                          ConditionStatus::False,
                          "ProfileNotSet",
                          "spec.profile is empty. Set it to Hardened for production, else to "
                          "Development.");
  }
  if (cluster.profile() == api::Profile::Hardened && has_no_servers(facts)) {
    return make_condition(
        kType,
        ConditionStatus::False,
        "NotInitialized",
        "There is no cluster yet. Condition Degraded says what has to change first.");
  }
  if (cluster.profile() == api::Profile::Hardened && api::has_static_seal(cluster)) {
    return make_condition(
        kType,
        ConditionStatus::False,
        "StaticUnsealInUse",
        fmt::format("The seal key is in Secret {}, so whoever reads the Secrets of this namespace "
                    "can read the data. Name a KMS in spec.unseal: the data moves there while the "
                    "servers go on.",
                    api::unseal_key_name(cluster)));
  }
  if (cluster.profile() == api::Profile::Hardened) {
    return make_condition(kType,
                          ConditionStatus::True,
                          "ProductionReady",
                          fmt::format("Profile Hardened is in force. The servers unseal with {}.",
                                      api::seal_name(cluster)));
  }
  return make_condition(kType,
                        ConditionStatus::False,
                        "DevelopmentProfile",
                        "Profile Development is not for production; profile Hardened is.");
}

bool logs_secrets(const kube::Object& device) {
  return api::audit_flag(api::raw_audit_options(device), "log_raw").value_or(false);
}

}  // namespace

std::vector<api::Problem> security_risks(const api::Cluster& cluster, const Facts& facts) {
  std::vector<api::Problem> risks;
  if (facts.root_token_kept && cluster.profile() == api::Profile::Development) {
    risks.push_back(
        {"RootTokenStored",
         fmt::format("The root token is in Secret {}, and whoever reads it may do everything. "
                     "Revoke it once another login works.",
                     api::root_token_name(cluster)),
         false,
         {},
         {{.action = api::Remedy::Repair,
           .when = "Set up another login, then revoke the root token and delete its Secret"}}});
  }
  for (const auto& device : array_at(cluster.spec, schema::kSpec.audit)) {
    if (device.is_object() && logs_secrets(device.get_object())) {
      risks.push_back({"AuditLogHasSecrets",
                       fmt::format("Audit device {} writes secrets and tokens in plain text. "
                                   "Remove options.log_raw from it in spec.audit.",
                                   text_at(device.get_object(), schema::kAuditDevice.path))});
    }
  }
  if (text_at(cluster.spec, schema::kSpec.unseal.transit.address).starts_with("http://")) {
    risks.push_back({"TransitWithoutTLS",
                     "The servers send their token and the key of the data to the seal without "
                     "TLS. Set spec.unseal.transit.address to an https:// address."});
  }
  risks.insert(risks.end(), facts.login_risks.begin(), facts.login_risks.end());
  if (!facts.logins_unknown.empty()) {
    risks.push_back({"LoginKeysUnknown", facts.logins_unknown});
  }
  return risks;
}

namespace {

/// Outside of profile Development it is there only while it has something to say.
std::optional<Condition> security_risk(const api::Cluster& cluster, const Facts& facts) {
  constexpr auto kType = condition::kSecurityRisk;
  if (const auto risks = security_risks(cluster, facts); !risks.empty()) {
    const api::Problem& first = risks.front();
    std::vector<std::string> others;
    for (const api::Problem& risk : std::span(risks).subspan(1)) {
      others.push_back(risk.reason);
    }
    return make_condition(
        kType,
        first.reason == "LoginKeysUnknown" ? ConditionStatus::Unknown : ConditionStatus::True,
        first.reason,
        sentences({first.message, others.empty() ? "" : "Also: " + some_of(others) + "."}));
  }
  if (cluster.profile() != api::Profile::Development) {
    return std::nullopt;
  }
  return make_condition(
      kType,
      ConditionStatus::False,
      "DevelopmentProfile",
      api::has_static_seal(cluster)
          ? "No root token is kept. The seal key is in a Secret, as everywhere in "
            "profile Development: keep no production secrets here."
          : "Neither a root token nor the seal key is kept in a Secret.");
}

}  // namespace

void set_security(const api::Cluster& cluster,
                  const Facts& facts,
                  std::vector<Condition>& list,
                  std::string_view now) {
  const auto set = [&](Condition made) {
    api::set_condition(list, std::move(made), cluster.generation, now);
  };
  if (cluster.profile() != api::Profile::Other) {
    set(production_ready(cluster, facts));
  }
  if (auto risk = security_risk(cluster, facts)) {
    set(std::move(*risk));
  } else {
    api::remove_condition(list, condition::kSecurityRisk);
  }
  if (!api::has_static_seal(cluster)) {
    api::remove_condition(list, condition::kEtcdEncryptionWarning);
    return;
  }
  set(make_condition(condition::kEtcdEncryptionWarning,
                     ConditionStatus::Unknown,
                     "EtcdEncryptionUnknown",
                     "The operator cannot see whether the API server encrypts Secrets at rest. The "
                     "seal key is in a Secret: ask who runs the API server."));
}

/// What was said before stays while a registry is asked again.
void set_images(const api::Cluster& cluster,
                const Facts& facts,
                std::vector<Condition>& list,
                std::string_view now) {
  constexpr auto kType = condition::kImagesVerified;
  const auto set = [&](ConditionStatus status, Reason reason, std::string message) {
    api::set_condition(list,
                       make_condition(kType, status, std::move(reason), std::move(message)),
                       cluster.generation,
                       now);
  };
  if (facts.paused) {
    return;
  }
  if (!facts.images.trouble.empty()) {
    set(ConditionStatus::False, "ImageVerificationFailed", facts.images.trouble);
  } else if (facts.images.asking && api::find(list, kType) == nullptr) {
    set(ConditionStatus::Unknown,
        "RegistryAsked",
        "The registries are being asked for signatures.");
  } else if (facts.images.wanted && !facts.images.asking) {
    set(ConditionStatus::True,
        "ImagesVerified",
        "Every image whose signature spec wants checked was signed with its key.");
  } else if (!facts.images.wanted && !facts.refused) {
    api::remove_condition(list, kType);
  }
}

/// A refused pod is replaced again and again: once refused it stays so until every server is ready.
void set_app_armor(const api::Cluster& cluster,
                   const Facts& facts,
                   std::vector<Condition>& list,
                   std::string_view now) {
  constexpr auto kType = condition::kNodeSecurityCapabilityMismatch;
  if (facts.paused || facts.refused) {
    return;
  }
  if (!facts.app_armor_wanted) {
    api::remove_condition(list, kType);
    return;
  }
  const Condition* before = api::find(list, kType);
  if (!facts.app_armor_refused.empty()) {
    api::set_condition(
        list,
        make_condition(
            kType, ConditionStatus::True, "AppArmorUnsupported", facts.app_armor_refused),
        cluster.generation,
        now);
  } else if (before == nullptr || facts.ready >= facts.replicas) {
    api::set_condition(
        list,
        make_condition(
            kType, ConditionStatus::False, "Ready", "No node has refused a pod for AppArmor."),
        cluster.generation,
        now);
  }
}

}  // namespace baokeeper::status
