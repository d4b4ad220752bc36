#include "baokeeper/api/labels.hpp"

#include <algorithm>

namespace baokeeper::api {

Object base_labels(std::string_view cluster) {
  return {{kNameLabel, kNameValue},
          {kInstanceLabel, cluster},
          {kManagedByLabel, kManagedByValue},
          {kClusterLabel, cluster}};
}

Object base_labels(std::string_view cluster, std::string_view revision) {
  Object labels = base_labels(cluster);
  if (!revision.empty()) {
    labels[kRevisionLabel] = revision;
  }
  return labels;
}

Object server_labels(std::string_view cluster) { return server_labels(cluster, {}); }

Object server_labels(std::string_view cluster, std::string_view revision) {
  Object labels = base_labels(cluster, revision);
  labels[kComponentLabel] = kServerComponent;
  return labels;
}

Object read_labels(std::string_view cluster) {
  Object labels = base_labels(cluster);
  labels[kPoolLabel] = kReadPool;
  return labels;
}

bool is_reserved_pod_label(std::string_view key) {
  static constexpr std::string_view kReserved[] = {kNameLabel,
                                                   kInstanceLabel,
                                                   kManagedByLabel,
                                                   kActiveLabel,
                                                   kInitializedLabel,
                                                   kSealedLabel,
                                                   kVersionLabel,
                                                   "openbao-perf-standby",
                                                   kControllerRevisionLabel,
                                                   "statefulset.kubernetes.io/pod-name",
                                                   "apps.kubernetes.io/pod-index"};
  return key.starts_with("openbao.org/") ||
         std::find(std::begin(kReserved), std::end(kReserved), key) != std::end(kReserved);
}

std::string cluster_selector(std::string_view cluster) {
  std::string selector;
  for (const auto& label : base_labels(cluster)) {
    if (label.key() == kInstanceLabel) {
      continue;
    }
    selector += selector.empty() ? "" : ",";
    selector += std::string(label.key()) + "=" + std::string(label.value().get_string());
  }
  return selector;
}

}  // namespace baokeeper::api
