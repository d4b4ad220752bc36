#include "api_answer.hpp"

#include <charconv>

namespace baokeeper::kube {
namespace {

bool is_success(const net::HttpResponse& response) {
  return response.status >= 200 && response.status < 300;
}

std::optional<std::chrono::seconds> retry_after(const net::HttpResponse& response) {
  // Seconds only: Kubernetes does not use the form with a date.
  const std::string_view text = response.headers.get("Retry-After");
  long seconds = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), seconds);
  if (error != std::errc{} || end != text.data() + text.size() || seconds < 0 || seconds > 3600) {
    return std::nullopt;
  }
  return std::chrono::seconds(seconds);
}

void complete(Object& item, const Resource& resource) {
  if (!item.contains("apiVersion")) {
    item["apiVersion"] = resource.api_version();
  }
  if (!item.contains("kind")) {
    item["kind"] = resource.kind;
  }
  if (json::value* const metadata = item.if_contains("metadata");
      metadata != nullptr && metadata->is_object()) {
    metadata->get_object().erase("managedFields");
  }
}

}  // namespace

Error error_from(const net::HttpResponse& response) {
  const json::value body = parse_or_null(response.body);
  const bool is_status = body.is_object() && text_at(body.get_object(), {"kind"}) == "Status";
  Error error = error_from_status(response.status, is_status ? body.get_object() : Object{});
  // Absence is acted on. The API server says it in a Status, or in these words of an unknown group.
  if (error.kind == ErrorKind::NotFound && !is_status &&
      !response.body.starts_with("404 page not found")) {
    error = make_error(ErrorKind::Unreachable, "something else than the API server answered 404");
  }
  if (const auto pause = retry_after(response)) {
    error.retry_after = pause;
  }
  return error;
}

Result<Object> object_from(const net::HttpResponse& response, bool is_write) {
  if (!is_success(response)) {
    return error_from(response);
  }
  json::value body = parse_or_null(response.body);
  if (!body.is_object() || body.get_object().empty()) {
    return make_error(is_write ? ErrorKind::Unknown : ErrorKind::Malformed,
                      "the API server's answer is not a JSON object");
  }
  return std::move(body.get_object());
}

Result<ListPage> page_from(const net::HttpResponse& response, const Resource& resource) {
  if (!is_success(response)) {
    return error_from(response);
  }
  json::value body = parse_or_null(response.body);
  if (!body.is_object() || !body.get_object().contains("items")) {
    return make_error(ErrorKind::Malformed, "the API server's answer is not a list");
  }
  const Object& list = body.get_object();
  ListPage page;
  page.resource_version = resource_version_of(list);
  page.continue_token = text_at(list, {"metadata", "continue"});
  if (json::value* const items = body.get_object().if_contains("items");
      items != nullptr && items->is_array()) {
    page.items.reserve(items->get_array().size());
    for (json::value& item : items->get_array()) {
      if (!item.is_object()) {
        return make_error(ErrorKind::Malformed, "the API server's list holds what is no object");
      }
      complete(item.get_object(), resource);
      page.items.push_back(std::move(item.get_object()));
    }
  }
  return page;
}

}  // namespace baokeeper::kube
