// The two halves of a server's pod that have to agree with each other: which volumes there are, and
// what the containers do with them.
#pragma once

#include "baokeeper/resources/inputs.hpp"

#include <string>

namespace baokeeper::resources {

/// Whether the pods are ready for a self-initialisation file. A revision joins what exists, so its
/// pods are not, now and when it serves, unless it is an adopted one that does not exist yet.
bool initializes_itself(const Inputs& inputs);
kube::json::array pod_volumes(const Inputs& inputs, const std::string& config_hash);
/// The first copies our own program into the pod and renders the configuration for this pod's name;
/// the others bring plugins.
kube::json::array init_containers(const Inputs& inputs);
/// Runs the server under our program, which forwards signals and reloads certificates.
Object server_container(const Inputs& inputs);

}  // namespace baokeeper::resources
