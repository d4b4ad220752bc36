// What tls.mode ACME adds to the objects of a cluster (api/acme.hpp says how it works). All of it
// is nothing in the other modes. Pure.
#pragma once

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/resources/hcl.hpp"
#include "baokeeper/resources/inputs.hpp"

namespace baokeeper::resources {

/// The listener that shows the directory's certificate.
void write_acme_listener(HclWriter& hcl, const api::Cluster& cluster);
kube::json::array acme_volumes(const api::Cluster& cluster);
kube::json::array acme_mounts(const api::Cluster& cluster);
/// To the directory.
kube::json::array acme_egress(const api::Cluster& cluster);
/// True once every server has that listener: clients are sent to it only then.
bool clients_use_acme(const Inputs& inputs);
/// REQUIRES: tls.mode is ACME, and the operator makes the volume for the cache
Object acme_claim(const api::Cluster& cluster);

}  // namespace baokeeper::resources
