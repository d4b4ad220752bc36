// Which spec is refused is the operator's own decision (api/supported.hpp), asked beforehand.
#include "takeover.hpp"

#include "baokeeper/api/policies.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"

namespace baokeeper::plugin {
namespace {

std::string under_way(const Object& cluster) {
  for (const auto& operation : operations_of(cluster, {})) {
    if (operation.kind != "restart" && operation.kind != "change" && operation.kind != "start") {
      return operation.kind + (operation.what.empty() ? "" : " " + operation.what);
    }
  }
  // The other operator says it in a condition, whatever else its status has.
  constexpr std::pair<std::string_view, std::string_view> kAtWork[] = {
      {"Upgrading", "upgrade"},
      {"ReplacingVolumes", "replacement of volumes"},
      {"BackingUp", "backup"},
      {"Restoring", "restore"}};
  for (const auto& [type, name] : kAtWork) {
    if (holds(cluster, type)) {
      return std::string(name);
    }
  }
  return {};
}

std::string notices_of(const api::Cluster& cluster) {
  std::string text;
  for (const auto& notice : api::notices(cluster)) {
    text += "\n" + notice.message;
  }
  return text;
}

Fate fate_of(const Object& object) {
  Fate fate{kube::key_of(object).text(), Fate::Outcome::Stays, {}};
  const auto cluster = api::parse_cluster(object);
  if (!cluster) {
    fate.outcome = Fate::Outcome::Refused;
    fate.words = "cannot be read: " + cluster.error().message;
    return fate;
  }
  const auto problems = api::validate(*cluster);
  if (!problems.empty()) {
    fate.outcome = Fate::Outcome::Refused;
    const bool is_repaired = api::without_unsupported(*cluster, problems).has_value();
    fate.words = (is_repaired ? "serves on and is repaired, but no other change of its spec has an "
                                "effect until you correct this: "
                              : "serves on, but nobody repairs it until you correct its spec: ") +
                 harmless(api::summary(problems));
    return fate;
  }
  if (const auto work = under_way(object); !work.empty()) {
    fate.outcome = Fate::Outcome::Waits;
    fate.words = "has an operation under way (" + printable(work) +
                 "): let the other operator end it before you install Baokeeper";
    return fate;
  }
  if (flag_at(object, schema::kOpenBaoCluster.spec.paused)) {
    fate.outcome = Fate::Outcome::Waits;
    fate.words = "is paused: it serves on, and Baokeeper looks after it once you resume it";
    return fate;
  }
  fate.words = "is taken over as it is; no server restarts" + notices_of(*cluster);
  return fate;
}

}  // namespace

Fates fates_of_clusters(const kube::json::array& clusters) {
  Fates fates;
  for (const auto& item : clusters) {
    fates.push_back(fate_of(item.get_object()));
  }
  return fates;
}

std::vector<std::string> clusters_without_rights(const kube::json::array& clusters) {
  std::vector<std::string> names;
  for (const auto& item : clusters) {
    const auto cluster = api::parse_cluster(item.get_object());
    if (cluster && cluster->self_init() && cluster->oidc()) {
      names.push_back(kube::key_of(item.get_object()).text());
    }
  }
  return names;
}

std::string rights_text(const std::vector<std::string>& clusters, const Style& style) {
  if (clusters.empty()) {
    return {};
  }
  std::string names;
  for (const auto& name : clusters) {
    names += (names.empty() ? "" : ", ") + printable(name);
  }
  std::string text =
      "\n" + style.strong("Before the next upgrade") + "\n\n" +
      paragraph(
          "",
          "In clusters that initialised themselves, OpenBao lets the operator do too little: "
          "upgrades from before 2.7 to 2.7 or later stop at their checks, and nobody follows "
          "the API server's signing keys when they change. Run this once at each of " +
              names +
              ", with a token that may write policies; it can be done before the take-over, too.",
          0) +
      "\n";
  for (const auto& policy : api::policies_to_replace()) {
    text +=
        "bao policy write " + std::string(policy.name) + " - <<'END'\n" + policy.text + "\nEND\n";
  }
  return text;
}

Fates fates_of_tenants(const kube::json::array& tenants) {
  Fates fates;
  for (const auto& item : tenants) {
    fates.push_back(
        {kube::key_of(item.get_object()).text(),
         Fate::Outcome::Stays,
         "keeps its quota, limits and Pod Security labels. Edits of it have an effect with "
         "the value tenants.enabled"});
  }
  return fates;
}

}  // namespace baokeeper::plugin
