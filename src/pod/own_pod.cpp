#include "own_pod.hpp"

#include "atomic_file.hpp"
#include "health_request.hpp"

#include "baokeeper/base/json.hpp"
#include "baokeeper/base/server_report.hpp"

#include <cstdlib>

namespace baokeeper::pod {
namespace {

std::string variable(const char* name) {
  const char* value = std::getenv(name);
  return value != nullptr ? value : "";
}

Target api_server(const std::string& account) {
  Target api;
  api.host = variable("KUBERNETES_SERVICE_HOST");
  api.port = static_cast<std::uint16_t>(std::atoi(variable("KUBERNETES_SERVICE_PORT").c_str()));
  api.ca_file = account + "/ca.crt";
  return api;
}

Result<Request> request_for_pods(const std::string& rest, const std::string& account) {
  const auto token = read_file(account + "/token");
  RETURN_IF_ERROR(token);
  return Request{.path = "/api/v1/namespaces/" + variable("BAO_K8S_NAMESPACE") + "/pods" + rest,
                 .headers = "Authorization: Bearer " + *token + "\r\nAccept: application/json\r\n"};
}

/// Empty where nobody answers.
boost::json::object own_metadata(const std::string& account, const Countdown& time) {
  const auto pod = read_pod(variable("BAO_K8S_POD_NAME"), account, time);
  return pod ? json_members::object_at(*pod, {"metadata"}) : boost::json::object();
}

bool is_own_pod(const boost::json::object& pod) {
  return json_members::text_at(pod, {"metadata", "name"}) == variable("BAO_K8S_POD_NAME");
}

Result<std::vector<boost::json::object>> list_pods(const std::string& cluster,
                                                   const std::string& label,
                                                   const std::string& account,
                                                   const Countdown& time) {
  const std::string selector =
      (label.empty() ? "" : label + "%3Dtrue,") + "openbao.org/cluster%3D" + cluster;
  const auto request = request_for_pods("?labelSelector=" + selector, account);
  const auto answer = request ? get_text(api_server(account), *request, time) : request.error();
  RETURN_IF_ERROR(answer);
  const boost::json::object list = body_of(*answer);
  if (!list.contains("items")) {
    return make_error(ErrorKind::ServerError, "the API server does not list the pods");
  }
  std::vector<boost::json::object> pods;
  for (const auto& item : json_members::array_at(list, {"items"})) {
    if (const auto* pod = item.if_object()) {
      pods.push_back(*pod);
    }
  }
  return pods;
}

}  // namespace

bool knows_own_pod() {
  return !variable("KUBERNETES_SERVICE_HOST").empty() && !variable("BAO_K8S_POD_NAME").empty();
}

Result<boost::json::object> read_pod(const std::string& name,
                                     const std::string& account,
                                     const Countdown& time) {
  const auto request = request_for_pods("/" + name, account);
  RETURN_IF_ERROR(request);
  const auto answer = get_text(api_server(account), *request, time);
  RETURN_IF_ERROR(answer);
  if (status_of(*answer) != 200) {
    return make_error(ErrorKind::ServerError, "the API server does not give the pod");
  }
  return body_of(*answer);
}

Result<std::vector<boost::json::object>> list_other_pods(const std::string& cluster,
                                                         const std::string& label,
                                                         const std::string& account,
                                                         const Countdown& time) {
  auto pods = list_pods(cluster, label, account, time);
  RETURN_IF_ERROR(pods);
  std::erase_if(pods.value(), is_own_pod);
  return pods;
}

Result<bool> is_only_pod_with(const std::string& cluster,
                              const std::string& label,
                              const std::string& account,
                              const Countdown& time) {
  const auto pods = list_pods(cluster, label, account, time);
  RETURN_IF_ERROR(pods);
  return pods->size() == 1 && is_own_pod(pods->front());
}

Result<int> patch_pod(const std::string& name,
                      std::string patch,
                      const std::string& account,
                      const Countdown& time) {
  auto request = request_for_pods("/" + name, account);
  RETURN_IF_ERROR(request);
  request->method = "PATCH";
  request->headers += "Content-Type: application/merge-patch+json\r\n";
  request->body = std::move(patch);
  return get_status(api_server(account), *request, time);
}

Result<int> patch_own_pod(std::string patch, const std::string& account, const Countdown& time) {
  return patch_pod(variable("BAO_K8S_POD_NAME"), std::move(patch), account, time);
}

bool is_api_server_away(const Result<int>& status) {
  return !status || *status == 429 || *status >= 500;
}

bool api_server_answers(const std::string& account, const Countdown& time) {
  const auto request = request_for_pods("/" + variable("BAO_K8S_POD_NAME"), account);
  return request && !is_api_server_away(get_status(api_server(account), *request, time));
}

Departure read_departure(const std::string& account, const Countdown& time) {
  const boost::json::object metadata = own_metadata(account, time);
  return {.is_deleted = metadata.contains("deletionTimestamp"),
          .is_active = json_members::text_at(metadata, {"labels", "openbao-active"}) == "true"};
}

std::optional<std::chrono::system_clock::time_point> time_of_restart_request(
    const std::string& account, const Countdown& time) {
  const boost::json::object metadata = own_metadata(account, time);
  return time_of_answer(json_members::text_at(metadata, {"annotations", kRestartAnnotation}),
                        json_members::text_at(metadata, {"annotations", kStaleCacheAnnotation}));
}

}  // namespace baokeeper::pod
