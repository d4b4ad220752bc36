// The self-initialisation file: OpenBao runs its requests once, when server 0 makes the cluster.
// Appended to config.hcl by server 0 only.
#pragma once

#include "baokeeper/resources/inputs.hpp"

#include <string>
#include <vector>

namespace baokeeper::resources {

/// One write that makes a part of the operator's login.
struct LoginRequest {
  std::string name;
  std::string path;   // below /v1/
  kube::Object data;  // members in the order in which they are written
  bool may_fail = false;
};

/// The configuration of a JWT mount that takes this Kubernetes' ServiceAccount tokens.
kube::Object jwt_configuration(const api::Cluster& cluster, const OidcFacts& oidc);

/// The operator's login, its policies and the roles of its Jobs, in their order: for a cluster that
/// initialises itself, and for one that brings its data along. REQUIRES: inputs.oidc holds keys and
/// an issuer.
std::vector<LoginRequest> login_requests(const Inputs& inputs);

/// The roles among these, with only what says whose tokens they take: as much as the operator's own
/// policy may write.
std::vector<LoginRequest> rebinding_requests(const Inputs& inputs);

/// The file's text; "" when spec.selfInit is off. With oidc the operator's login, its policies and
/// the executors' roles come first. REQUIRES: api::validate() found nothing; with oidc, inputs.oidc
/// holds keys and an issuer.
std::string self_init(const Inputs& inputs);

}  // namespace baokeeper::resources
