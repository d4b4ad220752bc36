#include "baokeeper/kube/reflector.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::kube {
namespace {

constexpr async::BackoffPolicy kBackoff{};
constexpr async::BackoffPolicy kDenied{.first = std::chrono::seconds{15},
                                       .limit = std::chrono::minutes{5}};
constexpr unsigned kWorthAWarning = 3;  // streams break now and then; that alone is no news

WatcherFsm::EventType event_type(WatchEvent::Type type) {
  switch (type) {
    case WatchEvent::Type::Added:
      return WatcherFsm::EventType::Added;
    case WatchEvent::Type::Modified:
      return WatcherFsm::EventType::Modified;
    case WatchEvent::Type::Deleted:
      return WatcherFsm::EventType::Deleted;
    case WatchEvent::Type::Bookmark:
      break;
  }
  return WatcherFsm::EventType::Bookmark;
}

}  // namespace

Reflector::Reflector(
    Api& api, Resource resource, ReflectorOptions options, Store& store, async::Clock& clock)
    : api_(api),
      resource_(resource),
      options_(std::move(options)),
      store_(store),
      clock_(clock),
      backoff_(kBackoff, options_.seed),
      denied_(kDenied, options_.seed),
      random_(options_.seed) {}

async::Task<void> Reflector::run() {
  WatcherStep step = settle(fsm_.start(), {});
  for (;;) {
    switch (step.action.type) {
      case WatcherAction::Type::List: {
        auto listing = list_page(step.action);
        step = co_await std::move(listing);
        break;
      }
      case WatcherAction::Type::Watch: {
        auto opening = open_stream(step.action);
        step = co_await std::move(opening);
        break;
      }
      case WatcherAction::Type::Read: {
        auto reading = read_event();
        step = co_await std::move(reading);
        break;
      }
      case WatcherAction::Type::Pause: {
        auto pausing = pause(step);
        step = co_await std::move(pausing);
        break;
      }
    }
  }
}

async::Task<WatcherStep> Reflector::list_page(WatcherAction action) {
  ListOptions options;
  options.label_selector = options_.label_selector;
  options.continue_token = action.continue_token;
  auto call = api_.list(resource_, options_.ns, options);
  const auto page = co_await std::move(call);
  if (!page) {
    co_return settle_failure(page.error());
  }
  co_return settle(fsm_.page(page->resource_version, page->continue_token), page->items);
}

async::Task<WatcherStep> Reflector::open_stream(WatcherAction action) {
  // Spread, so that streams do not all end in the same second.
  const auto longest = options_.watch_length.count();
  std::uniform_int_distribution<std::int64_t> seconds(longest * 85 / 100, longest);
  WatchOptions options;
  options.label_selector = options_.label_selector;
  options.resource_version = action.resource_version;
  options.send_initial_events = action.send_initial_events;
  options.timeout = std::chrono::seconds{seconds(random_)};
  options.borrows_objects = true;  // the store keeps text
  stream_.reset();
  auto call = api_.watch(resource_, options_.ns, options);
  auto opened = co_await std::move(call);
  if (!opened) {
    co_return settle_failure(opened.error());
  }
  stream_ = std::move(*opened);
  co_return settle(fsm_.opened(), {});
}

async::Task<WatcherStep> Reflector::read_event() {
  auto call = stream_->next();
  auto event = co_await std::move(call);
  if (!event) {
    stream_.reset();
    co_return settle_failure(event.error());
  }
  const WatcherStep step = fsm_.event(
      event_type(event->type), resource_version_of(event->object), event->initial_events_end);
  std::vector<Object> objects;
  objects.push_back(std::move(event->object));
  co_return settle(step, objects);
}

async::Task<WatcherStep> Reflector::pause(WatcherStep step) {
  stream_.reset();
  if (step.pause != WatcherPause::None) {
    async::Backoff& backoff = step.pause == WatcherPause::Denied ? denied_ : backoff_;
    async::Duration delay = backoff.next(clock_.now());
    if (step.at_least) {
      delay = std::max<async::Duration>(delay, *step.at_least);
    }
    auto sleeping = clock_.sleep_for(delay);
    co_await std::move(sleeping);
  }
  co_return settle(fsm_.paused(), {});
}

WatcherStep Reflector::settle(WatcherStep step, const std::vector<Object>& objects) {
  for (const WatcherEffect effect : step.effects) {
    switch (effect) {
      case WatcherEffect::BeginReplace:
        store_.begin_replace(resource_);
        break;
      case WatcherEffect::ApplyPage:
      case WatcherEffect::Apply:
        for (const Object& object : objects) {
          store_.upsert(resource_, object);
        }
        break;
      case WatcherEffect::Erase:
        for (const Object& object : objects) {
          store_.erase(resource_, object);
        }
        break;
      case WatcherEffect::FinishReplace:
        store_.finish_replace(resource_, step.resource_version);
        listed_ = clock_.now();
        break;
    }
  }
  log(step.report, nullptr);
  return step;
}

WatcherStep Reflector::settle_failure(const Error& error) {
  const bool ended = error.kind == ErrorKind::Unreachable || error.kind == ErrorKind::Timeout;
  if (ended && store_.synced(resource_) && clock_.now() - listed_ >= options_.relist) {
    return fsm_.failed(make_error(ErrorKind::Gone, "it is time to list again"));
  }
  WatcherStep step = fsm_.failed(error);
  log(step.report, &error);
  return step;
}

void Reflector::log(WatcherReport report, const Error* error) {
  using telemetry::Level;
  std::vector<telemetry::Field> fields{{"kind", std::string(resource_.kind)},
                                       {"namespace", options_.ns}};
  if (error != nullptr) {
    fields.push_back({"reason", error->shown_reason()});
    fields.push_back({"error", error->message});
  }
  switch (report) {
    case WatcherReport::Nothing:
      break;
    case WatcherReport::Failed:
      telemetry::log(backoff_.attempts() >= kWorthAWarning ? Level::Warning : Level::Debug,
                     "watch interrupted",
                     fields);
      break;
    case WatcherReport::Denied:
      telemetry::log(Level::Error, "watch refused; it is tried again every few minutes", fields);
      break;
    case WatcherReport::Recovered:
      denied_.reset();
      telemetry::log(Level::Info, "watch allowed again", fields);
      break;
  }
}

}  // namespace baokeeper::kube
