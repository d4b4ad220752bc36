#include "baokeeper/api/login/audience.hpp"

#include "../validation/value_checks.hpp"

#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

namespace baokeeper::api {
namespace {

void add_audience(std::vector<std::string>& audiences, std::string audience) {
  if (std::ranges::count(audiences, audience) == 0) {
    audiences.push_back(std::move(audience));
  }
}

/// Of system:serviceaccount:NAMESPACE:NAME-JOB-serviceaccount.
std::optional<ClusterKey> cluster_of_subject(std::string_view subject, std::string_view job) {
  constexpr std::string_view kPrefix = "system:serviceaccount:";
  const std::string suffix = fmt::format("-{}-serviceaccount", job);
  if (!subject.starts_with(kPrefix) || !subject.substr(kPrefix.size()).ends_with(suffix)) {
    return std::nullopt;
  }
  subject.remove_prefix(kPrefix.size());
  subject.remove_suffix(suffix.size());
  const auto colon = subject.find(':');
  if (colon == std::string_view::npos) {
    return std::nullopt;
  }
  return ClusterKey{std::string(subject.substr(0, colon)), std::string(subject.substr(colon + 1))};
}

}  // namespace

std::string audience_of(const ClusterKey& cluster) {
  return fmt::format("urn:baokeeper:operator:{}:{}", cluster.namespace_, cluster.name);
}

bool is_of_same_namespace(const Cluster& cluster, std::string_view audience) {
  return audience.starts_with(audience_of({cluster.key.namespace_, {}}));
}

bool is_reserved_audience(std::string_view audience) {
  return audience.starts_with("urn:baokeeper:") || audience.starts_with("urn:openbao:controller:");
}

std::vector<std::string> role_audiences(const Cluster& cluster, std::string_view otherwise) {
  std::vector<std::string> audiences{operator_audience(cluster, otherwise)};
  if (audiences.front() != audience_of(cluster.key)) {
    return audiences;
  }
  const auto& subjects = schema::kSpec.selfInit.oidc.additionalSubjects;
  for (const auto* job : {&subjects.backup, &subjects.upgrade, &subjects.restore}) {
    for (const auto& subject : array_at(cluster.spec, *job)) {
      if (const auto other = cluster_of_subject(text_of(subject), name_of(*job))) {
        add_audience(audiences, audience_of(*other));
      }
    }
  }
  return audiences;
}

std::vector<std::string> related_audiences(const Cluster& cluster) {
  std::vector<std::string> audiences{audience_of(cluster.key)};
  const auto add = [&](std::string audience) {
    if (is_of_same_namespace(cluster, audience)) {
      add_audience(audiences, std::move(audience));
    }
  };
  add(std::string(text_at(cluster.status, schema::kStatus.workload.loginAudience)));
  const auto former = text_at(cluster.status, schema::kStatus.workload.restoreFrom.former);
  if (const auto slash = former.find('/'); slash != std::string_view::npos) {
    add(audience_of({std::string(former.substr(0, slash)), std::string(former.substr(slash + 1))}));
  }
  if (const auto peer = peer_site(cluster)) {
    add(audience_of({peer->namespace_, peer->name}));
  }
  return audiences;
}

}  // namespace baokeeper::api
