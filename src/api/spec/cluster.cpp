#include "baokeeper/api/cluster.hpp"

#include "../member_codec.hpp"
#include "declared_audit.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/program_image.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <algorithm>

namespace baokeeper::api {
namespace {

using kube::array_at;
using kube::at;
using kube::flag_at;
using kube::number_at;
using kube::object_at;
using kube::text_at;

constexpr std::chrono::hours kDefaultRotationPeriod{720};
constexpr std::int64_t kDefaultReplicas = 3;
constexpr std::int64_t kDefaultMetricsPort = 8202;

std::vector<std::string> texts(const kube::json::array& list) {
  std::vector<std::string> found;
  for (const auto& element : list) {
    if (const auto* text = element.if_string()) {
      found.emplace_back(text->data(), text->size());
    }
  }
  return found;
}

}  // namespace

std::int64_t Cluster::replicas() const { return number_at(spec, {"replicas"}, kDefaultReplicas); }

std::string Cluster::version() const { return trimmed(text_at(spec, {"version"})); }

std::string Cluster::image() const { return trimmed(text_at(spec, {"image"})); }

Profile Cluster::profile() const {
  const auto text = text_at(spec, {"profile"});
  if (text.empty()) {
    return Profile::Unset;
  }
  return text == "Development" ? Profile::Development
         : text == "Hardened"  ? Profile::Hardened
                               : Profile::Other;
}

bool Cluster::paused() const { return flag_at(spec, {"paused"}); }

bool Cluster::maintenance() const { return flag_at(spec, {"maintenance", "enabled"}); }

std::string Cluster::restart_at() const {
  const auto runtime = trimmed(text_at(spec, {"runtime", "restartAt"}));
  return runtime.empty() ? trimmed(text_at(spec, {"maintenance", "restartAt"})) : runtime;
}

bool Cluster::tls_enabled() const { return flag_at(spec, {"tls", "enabled"}, true); }

TlsMode Cluster::tls_mode() const {
  const auto text = text_at(spec, {"tls", "mode"});
  return text.empty() || text == "OperatorManaged" ? TlsMode::OperatorManaged
         : text == "External"                      ? TlsMode::External
         : text == "ACME"                          ? TlsMode::Acme
                                                   : TlsMode::Other;
}

std::chrono::nanoseconds Cluster::rotation_period() const {
  const auto period = parse_duration(text_at(spec, {"tls", "rotationPeriod"}));
  return period.ok() && period->count() > 0 ? *period : kDefaultRotationPeriod;
}

std::vector<std::string> Cluster::extra_sans() const {
  return texts(array_at(spec, {"tls", "extraSANs"}));
}

std::optional<SelfInitRecord> Cluster::self_init_applied() const {
  const auto& kept = object_at(status, {"workload", "selfInit", "applied"});
  if (kept.empty()) {
    return std::nullopt;
  }
  return SelfInitRecord{std::string(text_at(kept, {"hash"})),
                        flag_at(kept, {"enabled"}),
                        flag_at(kept, {"oidc"}),
                        std::string(text_at(kept, {"audience"}))};
}

bool Cluster::self_init() const {
  const auto made = self_init_applied();
  return made ? made->enabled : flag_at(spec, {"selfInit", "enabled"});
}

bool Cluster::oidc() const {
  const auto made = self_init_applied();
  return made ? made->oidc : self_init() && flag_at(spec, {"selfInit", "oidc", "enabled"});
}

DeletionPolicy Cluster::deletion_policy() const {
  const auto text = text_at(spec, {"deletionPolicy"});
  return text == "DeletePVCs"  ? DeletionPolicy::DeletePvcs
         : text == "DeleteAll" ? DeletionPolicy::DeleteAll
                               : DeletionPolicy::Retain;
}

bool Cluster::public_service_wanted() const {
  return at(spec, {"service"}).is_object() || flag_at(spec, {"ingress", "enabled"}) ||
         flag_at(spec, {"gateway", "enabled"});
}

bool Cluster::metrics_enabled() const {
  return flag_at(spec, {"observability", "metrics", "enabled"});
}

std::optional<int> Cluster::metrics_only_port() const {
  const auto& listener = object_at(spec, {"observability", "metrics", "metricsOnlyListener"});
  if (!metrics_enabled() || !flag_at(listener, {"enabled"}, scrapes_every_server())) {
    return std::nullopt;
  }
  return static_cast<int>(number_at(listener, {"port"}, kDefaultMetricsPort));
}

bool Cluster::scrapes_every_server() const {
  return text_at(spec, {"observability", "metrics", "scrapeProfile"}) == "AllNodes";
}

bool Cluster::service_monitor_wanted() const {
  const auto& monitor = at(spec, {"observability", "metrics", "serviceMonitor"});
  return metrics_enabled() && monitor.is_object() &&
         flag_at(monitor.get_object(), {"enabled"}, true);
}

bool Cluster::has_finalizer(std::string_view finalizer) const {
  return std::find(finalizers.begin(), finalizers.end(), finalizer) != finalizers.end();
}

std::string_view Cluster::annotation(std::string_view name) const {
  const auto found = annotations.find(std::string(name));
  return found == annotations.end() ? std::string_view{} : std::string_view(found->second);
}

std::string_view Cluster::source_uid() const { return annotation(kSourceUidAnnotation); }

bool Cluster::has_uid(std::string_view other) const {
  return other == uid || (!other.empty() && other == source_uid()) ||
         std::ranges::count(former_uids(status), other) > 0;
}

bool Cluster::initialized() const { return flag_at(status, {"initialized"}); }

bool Cluster::self_initialized() const { return flag_at(status, {"selfInitialized"}); }

std::optional<Release> Cluster::release() const {
  const auto& accepted = object_at(status, {"release"});
  Release release{std::string(text_at(accepted, {"version"})),
                  std::string(text_at(accepted, {"image"})),
                  text_at(accepted, {"raftTimings"}) == "Fast"};
  if (release.version.empty() || release.image.empty()) {
    return std::nullopt;
  }
  return release;
}

std::string Cluster::current_version() const {
  return std::string(text_at(status, {"currentVersion"}));
}

std::string Cluster::phase() const { return std::string(text_at(status, {"phase"})); }

void write_size_as_text(Object& spec) {
  const auto write = [](Object& block) {
    if (const auto& size = kube::at(block, {"storage", "size"}); size.is_number()) {
      std::string text = kube::json::serialize(size);
      kube::make_at(block, {"storage"})["size"] = text;
    }
  };
  write(spec);
  if (kube::at(spec, {"readReplicas"}).is_object()) {
    write(kube::make_at(spec, {"readReplicas"}));
  }
}

Result<Cluster> parse_cluster(Object object) {
  Cluster cluster;
  cluster.key = kube::key_of(object);
  if (cluster.key.name.empty() || cluster.key.namespace_.empty()) {
    return make_error(ErrorKind::Malformed, "an OpenBaoCluster without a name or a namespace");
  }
  cluster.uid = kube::uid_of(object);
  cluster.resource_version = kube::resource_version_of(object);
  cluster.generation = number_at(object, {"metadata", "generation"});
  cluster.deleting = kube::is_deleting(object);
  cluster.finalizers = texts(array_at(object, {"metadata", "finalizers"}));
  for (const auto& member : object_at(object, {"metadata", "annotations"})) {
    if (const auto* text = member.value().if_string()) {
      cluster.annotations.emplace(std::string(member.key()), std::string(*text));
    }
  }
  if (auto* spec = object["spec"].if_object()) {
    cluster.spec = std::move(*spec);
    write_size_as_text(cluster.spec);
    declare_audit_devices(cluster.spec);
  }
  if (auto* status = object["status"].if_object()) {
    cluster.status = std::move(*status);
  }
  return cluster;
}

Object to_json(const Release& release) {
  return {{"version", release.version},
          {"image", release.image},
          {"raftTimings", release.fast_raft_timings ? "Fast" : "Server"}};
}

std::string init_image(const Cluster& cluster, std::string_view operator_image) {
  return program_image_or(text_at(cluster.spec, {"initContainer", "image"}), operator_image);
}

std::string executor_image(const Cluster& cluster, std::string_view operator_image) {
  return program_image_or(text_at(cluster.spec, {"upgrade", "image"}), operator_image);
}

std::string executor_role(const Cluster& cluster) {
  const auto wanted = trimmed(text_at(cluster.spec, {"upgrade", "jwtAuthRole"}));
  if (!wanted.empty()) {
    return wanted;
  }
  return cluster.oidc() ? "openbao-operator-upgrade" : "";
}

std::string executor_audience(const Cluster& cluster, std::string_view otherwise) {
  const auto made = cluster.self_init_applied();
  const std::string wanted = made ? made->audience : self_init_record(cluster).audience;
  return wanted.empty() ? std::string(otherwise) : wanted;
}

std::string operator_audience(const Cluster& cluster, std::string_view otherwise) {
  if (text_at(cluster.spec, {"controllerJWTMode"}) != "Target") {
    return executor_audience(cluster, otherwise);
  }
  const std::vector<std::string> former = former_uids(cluster.status);
  const std::string before =
      former.empty() ? trimmed(cluster.annotation(kSourceUidAnnotation)) : former.front();
  return "urn:openbao:controller:" + (before.empty() ? cluster.uid : before);
}

SelfInitRecord self_init_record(const Cluster& cluster) {
  constexpr std::size_t kHashDigits = 16;
  const auto& wanted = object_at(cluster.spec, {"selfInit"});
  SelfInitRecord record{"off",
                        flag_at(wanted, {"enabled"}),
                        false,
                        std::string(text_at(wanted, {"oidc", "audience"}))};
  if (record.enabled) {
    record.hash = sha256_hex(kube::canonical_text(wanted)).substr(0, kHashDigits);
    record.oidc = flag_at(wanted, {"oidc", "enabled"});
  }
  return record;
}

bool is_made_anew(const Object& cluster, const Object& former) {
  return kube::key_of(cluster) == kube::key_of(former) &&
         kube::annotation_of(cluster, kSourceUidAnnotation) == kube::uid_of(former);
}

}  // namespace baokeeper::api
