// What `kubectl baokeeper move` has done inside Kubernetes, where the servers can be reached: it
// runs `baokeeper mover STEP` in a pod. A step reads its order as one JSON object from standard
// input, so tokens and keys are in no object, argument or audit log, and prints one as its answer.
// Lifetime: what Tools refers to outlives the step. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/http_client.hpp"

#include <boost/asio/io_context.hpp>
#include <boost/json.hpp>

#include <string>

namespace baokeeper::mover {

namespace json = boost::json;

struct Tools {
  boost::asio::io_context& context;
  async::Clock& clock;
  bao::HttpClient& bao;
  std::string directory;  // for snapshots
};

/// An error's message is a sentence for the person.
using StepResult = async::Task<Result<json::object>>;

/// The step that goes on without the plugin, in a process of its own.
inline constexpr std::string_view kDriveStep = "drive";

enum class Detached { Caller, Driver };
/// Makes that process, unless one runs already. REQUIRES: there is no reactor yet.
Detached detach_outage(const std::string& directory);

/// Invalid: there is no step of this name.
StepResult run_step(Tools& tools, std::string name, json::object order);

}  // namespace baokeeper::mover
