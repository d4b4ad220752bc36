#include "baokeeper/resources/isolation.hpp"

#include "../config/acme.hpp"
#include "../config/seal.hpp"
#include "../jobs/executor_parts.hpp"
#include "../metadata.hpp"
#include "../server/placement.hpp"
#include "../server/plugin_directory.hpp"
#include "address_range.hpp"

#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/job_containers.hpp"
#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/isolation_report.hpp"

#include <algorithm>
#include <sstream>

namespace baokeeper::resources {
namespace {

using kube::json::array;

constexpr int kCanaryUser = 1000;
/// Above the time that a new cluster has to start.
constexpr int kCanarySeconds = 1800;

Object canary_labels(const api::Cluster& cluster) {
  Object labels = api::base_labels(cluster.key.name);
  labels[api::kComponentLabel] = api::kCanaryContainer;
  return labels;
}

Object proof_labels(const api::Cluster& cluster, std::string_view component) {
  Object labels = api::base_labels(cluster.key.name);
  labels[api::kComponentLabel] = component;
  labels.erase(api::kInstanceLabel);
  return labels;
}

std::string check_name(const CheckOwner& owner, std::string_view part) {
  constexpr std::size_t kDigits = 8;
  // Not a digit at the end: it would look like a server's pod.
  return bounded_name_with(owner.cluster_name,
                           "-" + sha256_hex(owner.uid).substr(0, kDigits) + std::string(part));
}

Object canary_object(const kube::Resource& resource, const CheckOwner& owner, Object metadata) {
  metadata["name"] = canary_name(owner);
  metadata["namespace"] = owner.key.namespace_;
  metadata["ownerReferences"] = array{Object{{"apiVersion", owner.resource.api_version()},
                                             {"kind", owner.resource.kind},
                                             {"name", owner.key.name},
                                             {"uid", owner.uid}}};
  return {{"apiVersion", resource.api_version()},
          {"kind", resource.kind},
          {"metadata", std::move(metadata)}};
}

Object own_program_container(const Inputs& inputs,
                             std::string_view name,
                             const std::vector<std::string>& arguments) {
  const auto& cluster = inputs.cluster;
  return {{"name", name},
          {"image", api::as_verified(cluster, api::init_image(cluster, inputs.operator_image))},
          {"command", array{"/baokeeper"}},
          {"args", texts(arguments)},
          {"resources", job_resources(cluster, small_resources())},
          {"securityContext", restricted_container()}};
}

Object checking_container(const Inputs& inputs, const std::string& canary) {
  return own_program_container(
      inputs, isolation::kContainer, {"pod", "check-isolation", "--canary=" + canary});
}

Object check_port(int port) { return {{"port", port}, {"protocol", "TCP"}}; }

/// `labels` are the canary's, and `from` those of the pod that checks.
Object canary_policy(const CheckOwner& owner, const Object& labels, const Object& from) {
  Object metadata;
  metadata["labels"] = labels;
  Object policy = canary_object(kube::kNetworkPolicies, owner, std::move(metadata));
  Object copy;
  kube::make_at(copy, {"podSelector"})["matchLabels"] = from;
  array ports{check_port(isolation::kAllowedPort), check_port(isolation::kForbiddenPort)};
  Object& spec = kube::make_at(policy, {"spec"});
  kube::make_at(spec, {"podSelector"})["matchLabels"] = labels;
  spec["policyTypes"] = array{"Ingress"};
  spec["ingress"] = array{Object{{"from", array{std::move(copy)}}, {"ports", std::move(ports)}}};
  return policy;
}

/// A policy of its own: kube-router lets a connection out that an ingress rule of the same policy
/// would let in.
Object checker_policy(const CheckOwner& owner, const Object& labels, const Object& to) {
  Object metadata;
  metadata["labels"] = labels;
  Object policy = canary_object(kube::kNetworkPolicies, owner, std::move(metadata));
  kube::make_at(policy, {"metadata"})["name"] = checker_name(owner);
  Object canary;
  kube::make_at(canary, {"podSelector"})["matchLabels"] = to;
  Object& spec = kube::make_at(policy, {"spec"});
  kube::make_at(spec, {"podSelector"})["matchLabels"] = labels;
  spec["policyTypes"] = array{"Egress"};
  spec["egress"] = array{Object{{"to", array{std::move(canary)}},
                                {"ports", array{check_port(isolation::kAllowedPort)}}}};
  return policy;
}

Object canary_pod(const Inputs& inputs, const CheckOwner& owner, const Object& labels) {
  const auto& cluster = inputs.cluster;
  Object pod = canary_object(
      kube::kPods, owner, short_lived_metadata(cluster, api::kCanaryContainer, labels, {}));
  Object spec{{"automountServiceAccountToken", false},
              {"enableServiceLinks", false},
              {"restartPolicy", "Never"},
              {"activeDeadlineSeconds", kCanarySeconds},
              {"terminationGracePeriodSeconds", 1},
              {"securityContext", restricted_pod(inputs, kCanaryUser)},
              {"containers",
               array{own_program_container(inputs, api::kCanaryContainer, {"pod", "canary"})}}};
  if (const auto& secrets = array_at(cluster.spec, schema::kSpec.imagePullSecrets);
      !secrets.empty()) {
    spec["imagePullSecrets"] = secrets;
  }
  place_job(spec, cluster);
  pod["spec"] = std::move(spec);
  return pod;
}

/// None for a former copy, of which a person has removed only the mark that counts.
array kms_peers(const api::Cluster& cluster) {
  array networks;
  if (!cluster.annotation(api::kCopyByAnnotation).empty() && !api::is_kept_copy(cluster)) {
    return networks;
  }
  std::istringstream listed{std::string(cluster.annotation(api::kKmsNetworksAnnotation))};
  for (std::string network; std::getline(listed, network, ',');) {
    if (const std::string range = address_range(network); !range.empty()) {
      Object peer;
      kube::make_at(peer, {"ipBlock"})["cidr"] = range;
      networks.push_back(std::move(peer));
    }
  }
  return networks;
}

bool is_to_every_address(const kube::json::value& rule) {
  const auto& peers = kube::array_at(rule.as_object(), {"to"});
  return peers.empty() || std::ranges::any_of(peers, [](const kube::json::value& peer) {
           return kube::text_at(peer.as_object(), {"ipBlock", "cidr"}).ends_with("/0");
         });
}

array needed_egress(const api::Cluster& cluster) {
  array rules = acme_egress(cluster);
  for (auto& rule : seal_egress(cluster)) {
    rules.push_back(std::move(rule));
  }
  add_plugin_egress(rules, cluster);
  const array networks = kms_peers(cluster);
  for (auto& rule : rules) {
    if (!networks.empty() && is_to_every_address(rule)) {
      rule.as_object()["to"] = networks;
    }
  }
  return rules;
}

/// A restore holds its snapshot back from a copy that reaches every address. This one has the data.
bool came_with_volumes(const api::Cluster& cluster) {
  return api::is_kept_copy(cluster) && cluster.annotation(api::kCopyByAnnotation).empty();
}

}  // namespace

CheckOwner::CheckOwner(const api::Restore& restore)
    : resource(kube::kOpenBaoRestores),
      key(restore.key),
      uid(restore.uid),
      cluster_name(restore.cluster().name) {}

CheckOwner::CheckOwner(const api::Cluster& cluster)
    : resource(kube::kOpenBaoClusters),
      key(cluster.key),
      uid(cluster.uid),
      cluster_name(cluster.key.name) {}

std::string canary_name(const CheckOwner& owner) { return check_name(owner, "-canary"); }

std::string checker_name(const CheckOwner& owner) { return check_name(owner, "-check"); }

std::vector<Desired> canary_objects(const Inputs& inputs, const api::Restore& restore) {
  const CheckOwner owner(restore);
  const Object labels = canary_labels(inputs.cluster);
  return {sealed(kube::kNetworkPolicies,
                 canary_policy(owner, labels, api::base_labels(inputs.cluster.key.name))),
          sealed(kube::kPods, canary_pod(inputs, owner, labels))};
}

std::vector<Desired> proof_objects(const Inputs& inputs,
                                   const CheckOwner& owner,
                                   const std::string& canary) {
  const Object of_canary = proof_labels(inputs.cluster, api::kCanaryContainer);
  const Object of_checker = proof_labels(inputs.cluster, isolation::kContainer);
  if (canary.empty()) {
    return {sealed(kube::kNetworkPolicies, checker_policy(owner, of_checker, of_canary)),
            sealed(kube::kNetworkPolicies, canary_policy(owner, of_canary, of_checker)),
            sealed(kube::kPods, canary_pod(inputs, owner, of_canary))};
  }
  Object pod = canary_pod(inputs, owner, of_checker);
  kube::make_at(pod, {"metadata"})["name"] = checker_name(owner);
  kube::make_at(pod, {"spec"})["initContainers"] = array{checking_container(inputs, canary)};
  return {sealed(kube::kPods, std::move(pod))};
}

std::optional<Object> isolation_container(const Inputs& inputs) {
  const std::string address(inputs.cluster.annotation(api::kCanaryAnnotation));
  if (address.empty()) {
    return std::nullopt;
  }
  return checking_container(inputs, address);
}

array outside_egress(const api::Cluster& cluster) {
  array rules = needed_egress(cluster);
  if (came_with_volumes(cluster)) {
    rules.erase(std::remove_if(rules.begin(), rules.end(), is_to_every_address), rules.end());
  }
  return rules;
}

bool lacks_kms_networks(const api::Cluster& cluster) {
  return came_with_volumes(cluster) &&
         std::ranges::any_of(needed_egress(cluster), is_to_every_address);
}

array kms_egress(const api::Cluster& cluster) {
  array rules;
  if (array networks = kms_peers(cluster); !networks.empty() && api::asks_for_egress(cluster)) {
    Object rule;
    rule["to"] = std::move(networks);
    rules.push_back(std::move(rule));
  }
  return rules;
}

std::optional<int> port_open_to_all(const api::Cluster& cluster) {
  for (const auto& rule : outside_egress(cluster)) {
    if (is_to_every_address(rule)) {
      const auto& ports = kube::array_at(rule.as_object(), {"ports"});
      return ports.empty() ? 0 : static_cast<int>(kube::number_at(ports[0].as_object(), {"port"}));
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::resources
