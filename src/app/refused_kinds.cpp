#include "refused_kinds.hpp"

#include "baokeeper/api/conditions.hpp"
#include "baokeeper/async/backoff.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/status/workload_status.hpp"

#include <fmt/format.h>

namespace baokeeper::app {
namespace {

constexpr std::string_view kReason = "NotSupported";

constexpr std::string_view kSentence =
    "This version of the operator does not provision tenants; nothing was done. Create the "
    "namespace and its rights yourself, or install the operator with watchNamespace.";

async::Task<void> refuse(RefusedKinds& kinds, kube::Resource resource, kube::Object object) {
  kube::Object status = refusal_status(object, format_rfc3339(kinds.clock.wall_now()));
  if (status.empty() || !kinds.may_write()) {
    co_return;
  }
  kube::Ref ref{resource, kube::key_of(object)};
  kube::Object body;
  body["apiVersion"] = resource.api_version();
  body["kind"] = std::string(resource.kind);
  kube::Object& metadata = kube::make_at(body, {"metadata"});
  metadata["name"] = ref.key.name;
  metadata["namespace"] = ref.key.namespace_;
  metadata["uid"] = kube::uid_of(object);
  metadata["resourceVersion"] = kube::resource_version_of(object);
  body["status"] = std::move(status);
  workload::Notice notice{ref,
                          std::string(kube::uid_of(object)),
                          true,
                          std::string(kReason),
                          "Reconcile",
                          std::string(kSentence)};
  kube::WriteOptions options{std::string(status::kStatusManager), "status", true, false};
  const auto written =
      co_await kinds.api.apply(std::move(ref), std::move(body), std::move(options));
  if (written) {
    kinds.notify(std::move(notice));
  }
}

bool is_refusable(const kube::Object& object) { return !kube::is_deleting(object); }

/// Refuses all there are. Gives the resourceVersion from which a watch goes on.
async::Task<Result<std::string>> refuse_listed(RefusedKinds& kinds, kube::Resource resource) {
  kube::ListOptions options;
  for (;;) {
    auto page = co_await kinds.api.list(resource, kinds.ns, options);
    if (!page) {
      co_return page.error();
    }
    kube::ListPage listed = std::move(page).value();
    for (auto& object : listed.items) {
      if (is_refusable(object)) {
        kube::Object one = std::move(object);
        co_await refuse(kinds, resource, std::move(one));
      }
    }
    if (listed.continue_token.empty()) {
      co_return listed.resource_version;
    }
    options.continue_token = listed.continue_token;
  }
}

/// A list, and one watch from there to its end.
async::Task<Error> follow(RefusedKinds& kinds, kube::Resource resource) {
  auto from = co_await refuse_listed(kinds, resource);
  if (!from) {
    co_return from.error();
  }
  kube::WatchOptions options;
  options.resource_version = std::move(from).value();
  options.timeout = kinds.watch_length;
  auto stream = co_await kinds.api.watch(resource, kinds.ns, std::move(options));
  if (!stream) {
    co_return stream.error();
  }
  while (true) {
    auto event = co_await stream.value()->next();
    if (!event) {
      co_return event.error();
    }
    const bool shown = event->type == kube::WatchEvent::Type::Added ||
                       event->type == kube::WatchEvent::Type::Modified;
    if (shown && is_refusable(event->object)) {
      kube::Object object = std::move(event->object);
      co_await refuse(kinds, resource, std::move(object));
    }
  }
}

}  // namespace

kube::Object refusal_status(const kube::Object& object, std::string_view now_text) {
  auto conditions = api::parse_conditions(kube::at(object, {"status", "conditions"}));
  const std::string type = "Provisioned";
  const auto* before = api::find(conditions, type);
  if (before != nullptr && before->reason == kReason) {
    return {};
  }
  api::Condition condition;
  condition.type = type;
  condition.status = api::ConditionStatus::False;
  condition.reason = kReason;
  condition.message = std::string(kSentence);
  api::set_condition(conditions,
                     std::move(condition),
                     kube::number_at(object, {"metadata", "generation"}),
                     now_text);
  kube::Object status;
  status["conditions"] = api::to_json(conditions);
  status["provisioned"] = false;
  status["lastError"] = std::string(kSentence);
  return status;
}

async::Task<void> refuse_kind(RefusedKinds& kinds, kube::Resource resource) {
  async::Backoff backoff({std::chrono::seconds{5}, std::chrono::minutes{5}});
  while (true) {
    while (!kinds.may_write()) {  // a standby's turn comes with leadership
      co_await kinds.clock.sleep_for(std::chrono::seconds{1});
    }
    const Error ended = co_await follow(kinds, resource);
    // The regular end of a watch comes after minutes; anything else backs off.
    const bool regular = ended.kind == ErrorKind::Unreachable || ended.kind == ErrorKind::Timeout;
    if (regular && backoff.attempts() == 0) {
      co_await kinds.clock.sleep_for(std::chrono::seconds{1});
    } else {
      co_await kinds.clock.sleep_for(backoff.next(kinds.clock.now()));
    }
  }
}

}  // namespace baokeeper::app
