#include "start_server.hpp"

#include "../join/old_release.hpp"
#include "old_server.hpp"
#include "scripts.hpp"

#include "baokeeper/base/url.hpp"

#include <chrono>

namespace baokeeper::plugin::moving::files {
namespace {

/// For a server to answer, and then to lead. Clients wait meanwhile, so --timeout is too long.
constexpr std::chrono::seconds kStartPatience{90};

Object state_of(const Object& pod, const std::string& container) {
  for (const auto& status : kube::array_at(pod, {"status", "containerStatuses"})) {
    if (status.is_object() && kube::text_at(status.get_object(), {"name"}) == container) {
      return status.get_object();
    }
  }
  return {};
}

/// The address of the pod; "" with `why` while its container does not run. It has the pod's IP,
/// because DNS may remember for half a minute that a name led elsewhere.
Result<std::string> address_of_pod(Move& move,
                                   const std::string& name,
                                   const std::string& container,
                                   std::string& why) {
  const auto pod = read_object(move, move.old.namespace_, "pod", name);
  RETURN_IF_ERROR(pod);
  const Object state = state_of(*pod, container);
  if (kube::text_at(state, {"state", "waiting", "reason"}) == "CrashLoopBackOff") {
    return stopped("The server in pod " + name + " does not start: " +
                   last_words(kube::text_at(state, {"lastState", "terminated", "message"})) + ".");
  }
  const std::string ip(kube::text_at(*pod, {"status", "podIP"}));
  if (ip.empty() || kube::is_deleting(*pod) || !kube::at(state, {"state", "running"}).is_object()) {
    why = "Pod " + name + " does not run yet. " + pod_trouble(*pod);
    return std::string();
  }
  return address_at(move, ip);
}

/// Until the server in that pod answers, or `leads`. Gives its address.
Result<std::string> await_server(Move& move,
                                 const std::string& pod,
                                 const std::string& container,
                                 bool leads) {
  const auto deadline = move.world.now() + kStartPatience;
  Result<std::string> address = std::string();
  const auto waited = await(move, [&]() -> Result<std::string> {
    std::string why;
    address = address_of_pod(move, pod, container, why);
    RETURN_IF_ERROR(address);
    if (why.empty()) {
      const auto health = send_to(move, *address, {{"path", "sys/health"}});
      RETURN_IF_ERROR(health);
      const auto status = kube::number_at(*health, {"status"});
      if (leads ? status == 200 : status != 0) {
        return std::string();
      }
      why =
          "The server in pod " + pod +
          (status == 0 ? " does not answer: " + std::string(kube::text_at(*health, {"error"})) + "."
                       : " is sealed, or does not lead yet.");
    }
    return move.world.now() < deadline ? Result<std::string>(why) : stopped(why);
  });
  RETURN_IF_ERROR(waited);
  return address;
}

}  // namespace

std::string address_at(const Move& move, const std::string& host) {
  return std::string(split_url(move.old.addresses.front()).scheme) + "://" +
         (host.find(':') == std::string::npos ? host : "[" + host + "]") + ":" +
         std::to_string(joining::api_port(move.old));
}

Result<Object> send_to(Move& move, const std::string& address, Object request) {
  Object order = order_for_old(move);
  order["addresses"] = json::array(1, json::value(address));
  for (auto& member : request) {
    order[member.key()] = std::move(member.value());
  }
  return run_step(move, "request", order);
}

Result<Done> await_running(Move& move, const std::string& pod, const std::string& container) {
  return await(move, [&]() -> Result<std::string> {
    std::string why;
    const auto address = address_of_pod(move, pod, container, why);
    RETURN_IF_ERROR(address);
    return why;
  });
}

Result<std::string> open_server(Move& move, const std::string& pod, const std::string& container) {
  if (!move.keys.empty()) {
    const auto address = await_server(move, pod, container, false);
    RETURN_IF_ERROR(address);
    const auto open = unseal(move, *address);
    RETURN_IF_ERROR(open);
  }
  return await_server(move, pod, container, true);
}

bool is_surely_closed(Move& move, const Release& release, const Interim& interim) {
  const auto printed =
      run_script(move,
                 interim.pod,
                 interim.container,
                 server_program(release) + " status -tls-skip-verify 2>&1 || echo \"exit $?\"");
  if (printed) {
    const bool is_sealed = printed->ends_with("exit 2\n");
    return is_sealed || printed->find("connection refused") != std::string::npos;
  }
  const auto pod = read_object(move, move.old.namespace_, "pod", interim.pod);
  return pod && !kube::at(state_of(*pod, interim.container), {"state", "running"}).is_object();
}

}  // namespace baokeeper::plugin::moving::files
