// The audiences of the operator's token. A server sees the token that the operator logs in with,
// and the author of a cluster chooses its image. So the operator's role in each cluster takes only
// an audience that the operator sends to no cluster of another namespace. Pure.
//
// The Jobs keep the shared audience: their subjects name one cluster already.
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// The audience of that cluster alone. It has the namespace, which no author can choose.
std::string audience_of(const ClusterKey& cluster);

/// Whether it is audience_of() a cluster in `cluster`'s namespace.
bool is_of_same_namespace(const Cluster& cluster, std::string_view audience);

/// Whether it has the form of one that the operator uses for a single cluster.
bool is_reserved_audience(std::string_view audience);

/// What the operator's role is to take: operator_audience(), and the audiences of the clusters
/// whose Jobs spec.selfInit.oidc.additionalSubjects admits to this data.
std::vector<std::string> role_audiences(const Cluster& cluster, std::string_view otherwise);

/// What that role may take instead in data of another time or place, besides executor_audience():
/// the audiences of this cluster, and those of its peer and of the source of a restore where they
/// are in its namespace.
std::vector<std::string> related_audiences(const Cluster& cluster);

}  // namespace baokeeper::api
