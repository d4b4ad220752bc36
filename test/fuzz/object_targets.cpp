// Kubernetes objects, without the schema that an API server would apply first: it may be outdated,
// and it does not look into free-form fields.
#include "fuzz/target.hpp"
#include "job/snapshot/upload_time.hpp"
#include "management/access/decide_access.hpp"
#include "management/configuration/decide_drift.hpp"
#include "management/configuration/names/names.hpp"
#include "plugin/report/gzip.hpp"
#include "plugin/report/redact.hpp"
#include "plugin/takeover/takeover.hpp"
#include "sim/kube/schema/custom_schemas.hpp"
#include "takeover/helm_record.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/yaml.hpp"
#include "baokeeper/kube/store.hpp"
#include "baokeeper/resources/accepted.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/servers/read.hpp"
#include "baokeeper/status/workload_status.hpp"

#include <boost/json/serialize.hpp>

#include <filesystem>
#include <sstream>

namespace baokeeper::fuzz {
namespace {

/// The objects in the samples, the golden cases and the clusters of another operator.
Seeds objects_where(bool (*wanted)(std::string_view kind)) {
  Seeds found;
  const auto take = [&](kube::Object object) {
    if (wanted(kube::text_at(object, {"kind"}))) {
      auto& metadata = kube::make_at(object, {"metadata"});
      metadata.erase("managedFields");
      metadata.emplace("namespace", "ns");
      metadata.emplace("uid", "uid");
      found.push_back(kube::json::serialize(object));
    }
  };
  for (const auto* directory :
       {"config/samples", "test/golden/config", "test/golden/resources", "test/takeover"}) {
    for (const auto& file : std::filesystem::recursive_directory_iterator(directory)) {
      if (file.path().extension() != ".yaml") {
        continue;
      }
      for (const auto& document : sim::read_yaml(file_text(file.path()))) {
        if (const auto* object = document.if_object()) {
          take(*object);
          for (const auto& item : kube::array_at(*object, {"items"})) {
            take(item.as_object());
          }
        }
      }
    }
  }
  return found;
}

Seeds clusters() {
  return objects_where([](std::string_view kind) { return kind == "OpenBaoCluster"; });
}

void cluster_spec(std::string_view bytes) {
  const auto cluster = api::parse_cluster(object_in(bytes));
  if (!cluster) {
    return;
  }
  (void)api::notices(*cluster);
  const auto problems = api::validate(*cluster);
  if (!problems.empty()) {
    (void)api::without_unsupported(*cluster, problems);
    return;
  }
  (void)resources::render({.cluster = *cluster,
                           .release = api::wanted_release(*cluster, ""),
                           .operator_image = "baokeeper:0",
                           .replicas = cluster->replicas(),
                           .self_init_wanted = true});
}

void cluster_status(std::string_view bytes) {
  api::Cluster cluster;
  cluster.status = object_in(bytes);
  (void)status::parse_workload_status(cluster.status);
  (void)api::upgrade_status(cluster);
  (void)api::blue_green_status(cluster);
  (void)api::backup_status(cluster);
  (void)api::move_in_status(cluster);
  (void)api::known_releases(cluster);
}

Seeds statuses() {
  Seeds found{R"({"upgrade":{"phase":"Rolling","targetVersion":"2.7.2","fromVersion":"2.6.2",
    "currentPartition":2,"completedPods":[2],"startedAt":"2027-01-15T08:00:00Z","snapshot":{"key":"k"},
    "failure":{"reason":"r","at":"2027-01-15T08:00:00Z"}},"moveIn":{"phase":"Joining"},
    "blueGreen":{"phase":"Promoting","greenRevision":"a"},"release":{"version":"2.6.2","image":"i"},
    "backup":{"active":{"job":"j"},"consecutiveFailures":1,"restoreTest":{"last":{"outcome":"Passed"}}},
    "workload":{"keyRotation":{"phase":"a"},"sealChange":{"phase":"a"},"initialization":{"pod":"c-0"}}})"};
  for (const auto& cluster : clusters()) {
    found.push_back(kube::json::serialize(kube::object_at(object_in(cluster), {"status"})));
  }
  return found;
}

void restore(std::string_view bytes) {
  if (const auto read = api::parse_restore(object_in(bytes))) {
    (void)api::validate(*read);
  }
}

Seeds restores() {
  return objects_where([](std::string_view kind) { return kind == "OpenBaoRestore"; });
}

/// Whatever a tenant writes, every rule of its policy is in its own folder.
void declared_access(std::string_view bytes) {
  kube::Object access = object_in(bytes);
  kube::make_at(access, {"metadata"}) = {{"namespace", "shop"}, {"name", "shop"}};
  const management::Mounts mounts(object_in(R"({"secret/": {"type": "kv"}})"), {});
  const auto decided = management::decide_grant(access, {.prefix = "secret/{namespace}/"}, mounts);
  const auto* grant = std::get_if<management::Grant>(&decided);
  std::istringstream rules(grant == nullptr ? ""
                                            : grant->policy.substr(grant->policy.find('\n') + 1));
  for (std::string rule; std::getline(rules, rule);) {
    require(rule.starts_with("path \"secret/shop/") && rule.find("/..") == std::string::npos &&
                rule.find('{') == rule.rfind('{'),
            "a rule leaves the prefix");
  }
}

/// Each item also stands in for what OpenBao answers about it.
void declared_configuration(std::string_view bytes) {
  const kube::Object configuration = object_in(bytes);
  (void)management::summary(
      management::read_lines(kube::array_at(configuration, {"status", "items"})));
  for (const management::Item& item : management::read_items(configuration)) {
    (void)management::why_refused(item, item.deletes);
    const management::Line line{item};
    kube::Object listed;
    listed[item.name + "/"] = item.written;
    (void)management::decide_mount(item, line, management::Mounts(listed, {}), true);
    (void)management::folded(item.name);
    (void)management::references_in(item.written);
    (void)management::decide_aliases(
        item,
        item.written,
        management::declared_aliases(item).value_or(std::vector<management::Alias>()));
    management::WriteView view{.item = item, .line = line};
    view.fields = management::written_fields(view);
    view.endpoint = management::Endpoint(item.written);
    view.record = management::Record::from_json(item.written, "key");
    view.live = item.written;
    (void)management::record_after(view, management::decide_write(view));
    (void)management::other_fields(view);
  }
}

Seeds declarations() {
  return objects_where([](std::string_view kind) {
    return kind == "OpenBaoAccess" || kind == "OpenBaoConfiguration";
  });
}

/// Whoever may create a pod or a ConfigMap with the operator's label has it read by the operator.
void watched_object(std::string_view bytes) {
  const kube::Object object = object_in(bytes);
  (void)resources::parse_accepted(object);
  (void)job::reading_time_of(object);
  (void)yaml_text(plugin::redacted_object(object));
  kube::Store store;
  for (const auto& resource : kube::all_resources()) {
    const auto key = kube::cluster_of(resource, object);
    if (resource.kind == kube::text_at(object, {"kind"}) && key) {
      store.upsert(resource, object);
      api::Cluster cluster;
      cluster.key = *key;
      (void)servers::read_set(store, cluster, "");
      store.erase(resource, object);
    }
  }
}

Seeds watched_objects() {
  return objects_where([](std::string_view kind) { return !kind.starts_with("OpenBao"); });
}

/// The input is the record before Helm packs it.
void helm_record(std::string_view bytes) {
  const auto record = base64_encode(base64_encode(plugin::gzip(bytes)));
  (void)takeover::keeping(bytes, "Service", "a");
  (void)takeover::record_keeping(record, "Service", "a");
  if (const auto values = plugin::helm_values({{"data", {{"release", record}}}})) {
    kube::Object made;
    (void)plugin::fates_of_values(*values, "ns", made);
  }
}

Seeds helm_records() {
  return {R"({"manifest":"---\nkind: Service\nmetadata:\n  name: a\n  annotations:\n    b: c\n",
              "config":{"image":{"tag":"0.5.3"},"controller":{"replicas":2,"extraArgs":["--a"]},
                        "tenancy":{"mode":"single","targetNamespace":"a"}}})"};
}

}  // namespace

Targets object_targets() {
  return {
      {"cluster_spec", "", cluster_spec, clusters},
      {"cluster_status", "", cluster_status, statuses},
      {"restore", "parse_restore", restore, restores},
      {"declared_access", "", declared_access, declarations},
      {"declared_configuration", "", declared_configuration, declarations},
      {"watched_object", "", watched_object, watched_objects},
      {"helm_record", "record_keeping", helm_record, helm_records},
  };
}

}  // namespace baokeeper::fuzz
