// What runs in pods that are no servers: executor Jobs and pull pods, by their command lines.
// Step-downs, changes of peers, snapshots and restores are the product's own code, against the
// simulated servers and a store in memory, with a token that the API server makes for the pod's
// ServiceAccount. Lifetime: what a Machine names outlives the run. Reactor thread only.
#pragma once

#include "sim/bao/node/pod_volumes.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/kube/api.hpp"
#include "baokeeper/objectstore/store.hpp"

#include <boost/asio/io_context.hpp>

#include <string>

namespace baokeeper::sim {

struct ProgramEnd {
  int exit_code = 0;
  std::string message;  // in the termination message
};

/// What a program can reach.
struct Machine {
  boost::asio::io_context& context;
  async::Clock& clock;
  kube::Api& api;
  bao::Client& bao;
  std::string version;          // of the OpenBao in the pod's image
  objectstore::Store* objects;  // every bucket of the world; null: none is reachable
};

/// Runs the main container of `pod` to its end: an action of `baokeeper job`, `bao version` into
/// the termination message, `/bin/sleep` SECONDS. A canary never ends. Anything else does nothing
/// for a second, which /bin/false calls a failure. An image named "distroless" has no shell.
async::Task<ProgramEnd> run_program(Machine machine, kube::Object pod, PodFiles files);

}  // namespace baokeeper::sim
