#include "own_pod.hpp"

#include "atomic_file.hpp"
#include "health_request.hpp"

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

/// `headers`: beside the token, each with its end of line.
Result<Request> request_for_pod(const std::string& account, std::string headers) {
  const auto token = read_file(account + "/token");
  RETURN_IF_ERROR(token);
  Request request;
  request.path = "/api/v1/namespaces/" + variable("BAO_K8S_NAMESPACE") + "/pods/" +
                 variable("BAO_K8S_POD_NAME");
  request.headers = "Authorization: Bearer " + *token + "\r\n" + std::move(headers);
  return request;
}

/// Empty where nobody answers. The time of deletion and the annotations come before what is long.
std::string start_of_metadata(const std::string& account, const Countdown& time) {
  const auto request = request_for_pod(
      account, "Accept: application/json;as=PartialObjectMetadata;g=meta.k8s.io;v=v1\r\n");
  const auto answer = request ? get_text(api_server(account), *request, time)
                              : Result<std::string>(request.error());
  return answer ? *answer : "";
}

/// For values in which JSON escapes nothing. The text is cut off, so no parser would take it.
std::string_view annotation_in(std::string_view metadata, std::string_view name) {
  const std::string key = "\"" + std::string(name) + "\":\"";
  const auto at = metadata.find(key);
  const auto rest = at == std::string_view::npos ? "" : metadata.substr(at + key.size());
  return rest.substr(0, rest.find('"'));
}

}  // namespace

bool knows_own_pod() {
  return !variable("KUBERNETES_SERVICE_HOST").empty() && !variable("BAO_K8S_POD_NAME").empty();
}

Result<int> patch_own_pod(std::string patch, const std::string& account, const Countdown& time) {
  auto request = request_for_pod(
      account, "Content-Type: application/merge-patch+json\r\nAccept: application/json\r\n");
  RETURN_IF_ERROR(request);
  request->method = "PATCH";
  request->body = std::move(patch);
  return get_status(api_server(account), *request, time);
}

bool is_being_deleted(const std::string& account, const Countdown& time) {
  return start_of_metadata(account, time).find("\"deletionTimestamp\"") != std::string::npos;
}

std::optional<std::chrono::system_clock::time_point> time_of_restart_request(
    const std::string& account, const Countdown& time) {
  const std::string metadata = start_of_metadata(account, time);
  return time_of_answer(annotation_in(metadata, kRestartAnnotation),
                        annotation_in(metadata, kStaleCacheAnnotation));
}

}  // namespace baokeeper::pod
