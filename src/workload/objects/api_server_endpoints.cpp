#include "baokeeper/workload/api_server_endpoints.hpp"

#include "baokeeper/async/backoff.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Longer than an API server is away while its machine is replaced or upgraded.
constexpr std::chrono::minutes kKeepsGone{15};

const kube::Ref& slice_ref() {
  static const kube::Ref ref{kube::kEndpointSlices, {"default", "kubernetes"}};
  return ref;
}

/// The field selector is what makes a right for this one name enough.
std::string by_name() { return "metadata.name=" + slice_ref().key.name; }

}  // namespace

std::vector<resources::ApiEndpoint> endpoints_of(const kube::Object& slice) {
  std::vector<resources::ApiEndpoint> found;
  for (const auto& port : kube::array_at(slice, {"ports"})) {
    const auto* described = port.if_object();
    const auto number = described != nullptr ? kube::number_at(*described, {"port"}) : 0;
    for (const auto& endpoint : kube::array_at(slice, {"endpoints"})) {
      const auto* one = endpoint.if_object();
      if (one == nullptr || number == 0) {
        continue;
      }
      for (const auto& address : kube::array_at(*one, {"addresses"})) {
        if (address.is_string()) {
          found.push_back({std::string(address.get_string()), static_cast<int>(number)});
        }
      }
    }
  }
  std::sort(found.begin(), found.end());
  found.erase(std::unique(found.begin(), found.end()), found.end());
  return found;
}

ApiServerEndpoints::ApiServerEndpoints(kube::Api& api,
                                       async::Clock& clock,
                                       std::chrono::seconds watch_length)
    : api_(api), clock_(clock), watch_length_(watch_length) {}

std::vector<resources::ApiEndpoint> ApiServerEndpoints::current() const {
  auto all = listed_;
  for (const auto& [endpoint, since] : gone_) {
    if (clock_.now() < since + kKeepsGone || listed_.empty()) {
      all.push_back(endpoint);
    }
  }
  std::sort(all.begin(), all.end());
  return all;
}

void ApiServerEndpoints::take(const kube::Object& slice) {
  const auto before = current();
  for (const auto& endpoint : listed_) {
    gone_[endpoint] = clock_.now();
  }
  listed_ = endpoints_of(slice);
  for (const auto& endpoint : listed_) {
    gone_.erase(endpoint);
  }
  const auto after = current();
  std::erase_if(gone_, [&after](const auto& entry) {
    return !std::binary_search(after.begin(), after.end(), entry.first);
  });
  answer({}, !std::includes(before.begin(), before.end(), after.begin(), after.end()));
}

void ApiServerEndpoints::answer(std::string problem, bool changed) {
  changed |= !answered_ || problem.empty() != problem_.empty();
  answered_ = true;
  problem_ = std::move(problem);
  if (changed) {
    on_change_();
  }
}

/// A list of the one object, and one watch from there to its end.
async::Task<Error> ApiServerEndpoints::follow() {
  const kube::Resource resource = slice_ref().resource;
  kube::ListOptions list;
  list.field_selector = by_name();
  std::string ns = slice_ref().key.namespace_;
  const auto page = co_await api_.list(resource, std::move(ns), std::move(list));
  CO_RETURN_IF_ERROR(page);
  if (page->items.empty()) {
    answer("there is none", false);
  } else {
    take(page->items.front());
  }
  kube::WatchOptions options;
  options.field_selector = by_name();
  options.resource_version = page->resource_version;
  options.timeout = watch_length_;
  ns = slice_ref().key.namespace_;
  const auto stream = co_await api_.watch(resource, std::move(ns), std::move(options));
  CO_RETURN_IF_ERROR(stream);
  for (;;) {
    const auto event = co_await stream.value()->next();
    CO_RETURN_IF_ERROR(event);
    if (event->type == kube::WatchEvent::Type::Added ||
        event->type == kube::WatchEvent::Type::Modified) {
      take(event->object);
    }
  }
}

async::Task<void> ApiServerEndpoints::run(std::function<void()> on_change) {
  on_change_ = std::move(on_change);
  async::Backoff backoff({std::chrono::seconds{1}, std::chrono::minutes{5}});
  for (;;) {
    const async::TimePoint begun = clock_.now();
    const Error ended = co_await follow();
    // What was read stays in force. A server that does not answer now says nothing about rights.
    const bool refused = !is_transient(ended.kind);
    if (refused) {
      if (problem_.empty()) {
        telemetry::log(telemetry::Level::Warning,
                       "The API server's own addresses cannot be read for the network policies",
                       {{"object", slice_ref().text()}, {"error", ended.message}});
      }
      answer(ended.message, false);
    }
    if (clock_.now() - begun >= std::chrono::minutes{1}) {
      backoff.reset();  // the regular end of a watch comes after minutes
    }
    async::Duration pause = backoff.next(clock_.now());
    if (!refused) {
      pause = std::min<async::Duration>(pause, std::chrono::seconds{30});
    }
    co_await clock_.sleep_for(pause);
  }
}

}  // namespace baokeeper::workload
