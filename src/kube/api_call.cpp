#include "api_call.hpp"

#include "api_answer.hpp"

#include "baokeeper/base/text.hpp"

#include <string>
#include <string_view>

namespace baokeeper::kube {
namespace {

// The query part of a URL. Pure.

class Query {
 public:
  /// Appends name=value with value percent-encoded; nothing when `value` is empty, which Kubernetes
  /// takes as absent.
  Query& add(std::string_view name, std::string_view value);
  /// "?a=b&c=d", or "" without parameters.
  const std::string& text() const { return text_; }

 private:
  std::string text_;
};

Query& Query::add(std::string_view name, std::string_view value) {
  if (value.empty()) {
    return *this;
  }
  text_ += text_.empty() ? '?' : '&';
  text_ += name;
  text_ += '=';
  text_ += percent_encoded(value);
  return *this;
}

}  // namespace

std::string list_query(const ListOptions& options) {
  Query query;
  query.add("labelSelector", options.label_selector).add("fieldSelector", options.field_selector);
  if (options.limit > 0) {
    query.add("limit", std::to_string(options.limit));
  }
  // The token carries the version of the first page; together they are refused.
  if (options.continue_token.empty()) {
    query.add("resourceVersion", options.resource_version);
  }
  return query.add("continue", options.continue_token).text();
}

std::string watch_query(const WatchOptions& options, std::chrono::seconds timeout) {
  Query query;
  query.add("watch", "1")
      .add("labelSelector", options.label_selector)
      .add("fieldSelector", options.field_selector)
      .add("resourceVersion", options.resource_version)
      .add("allowWatchBookmarks", "true");
  if (options.send_initial_events) {
    query.add("sendInitialEvents", "true").add("resourceVersionMatch", "NotOlderThan");
  }
  return query.add("timeoutSeconds", std::to_string(timeout.count())).text();
}

std::string write_query(const WriteOptions& options) {
  Query query;
  query.add("fieldManager", options.field_manager);
  query.add("force", options.force ? "true" : "");
  query.add("dryRun", options.dry_run ? "All" : "");
  // An apply is refused for an unknown field in any case. Warnings of them, which are on where
  // nothing is said and which nobody here reads, cost the API server a second look at each body.
  query.add("fieldValidation", "Ignore");
  return query.text();
}

Object delete_options(const DeleteOptions& options) {
  Object body;
  body["apiVersion"] = "v1";
  body["kind"] = "DeleteOptions";
  if (!options.uid.empty()) {
    make_at(body, {"preconditions"})["uid"] = options.uid;
  }
  if (!options.resource_version.empty()) {
    make_at(body, {"preconditions"})["resourceVersion"] = options.resource_version;
  }
  if (!options.propagation.empty()) {
    body["propagationPolicy"] = options.propagation;
  }
  if (options.grace_seconds) {
    body["gracePeriodSeconds"] = *options.grace_seconds;
  }
  return body;
}

Object with_identity(Object body, const Ref& ref) {
  const auto fill = [](Object& into, std::string_view name, std::string_view value) {
    if (!into.contains(name) && !value.empty()) {
      into[name] = value;
    }
  };
  fill(body, "apiVersion", ref.resource.api_version());
  fill(body, "kind", ref.resource.kind);
  Object& metadata = make_at(body, {"metadata"});
  if (!metadata.contains("generateName")) {
    fill(metadata, "name", ref.key.name);
  }
  fill(metadata, "namespace", ref.key.namespace_);
  return body;
}

std::optional<std::chrono::seconds> pause_before_retry(const ApiCall& call,
                                                       const net::HttpResponse& response) {
  const bool throttled = response.status == 429;
  const bool unavailable =
      response.status >= 500 && call.method == "GET" && response.headers.has("Retry-After");
  if (!call.retry_throttled || (!throttled && !unavailable)) {
    return std::nullopt;
  }
  return error_from(response).retry_after.value_or(std::chrono::seconds(1));
}

}  // namespace baokeeper::kube
