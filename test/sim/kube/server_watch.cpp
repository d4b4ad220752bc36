#include "sim/kube/server_watch.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace baokeeper::sim {

using kube::WatchEvent;

ServerWatch::ServerWatch(const Store& store,
                         Resource resource,
                         std::string ns,
                         Selector selector,
                         std::uint64_t start,
                         std::vector<StoredObject> initial,
                         bool announce_end)
    : store_(store),
      resource_(resource),
      ns_(std::move(ns)),
      selector_(std::move(selector)),
      start_(start),
      position_(start),
      initial_(std::make_move_iterator(initial.begin()), std::make_move_iterator(initial.end())),
      announce_end_(announce_end) {}

StoredObject ServerWatch::next_initial() {
  while (!refusal_ && !initial_.empty()) {
    StoredObject object = std::move(initial_.front());
    initial_.pop_front();
    if (selector_.matches(*object)) {
      return object;
    }
  }
  return {};
}

Result<std::optional<WatchEvent>> ServerWatch::poll(std::uint64_t horizon) {
  if (refusal_) {
    return *refusal_;
  }
  if (const StoredObject object = next_initial()) {
    return std::optional(WatchEvent{WatchEvent::Type::Added, *object, false});
  }
  if (std::exchange(announce_end_, false)) {
    auto last = bookmark();
    kube::make_at(last.object, {"metadata", "annotations"})["k8s.io/initial-events-end"] = "true";
    last.initial_events_end = true;
    return std::optional(std::move(last));
  }
  const auto end = std::min(horizon, store_.revision());
  while (position_ < end) {
    if (position_ < store_.oldest()) {
      return make_error(ErrorKind::Gone, "too old resource version", Reason::from_text("Expired"));
    }
    auto event = event_of(*store_.change(++position_));
    if (event) {
      return event;
    }
  }
  return std::optional<WatchEvent>{};
}

WatchEvent ServerWatch::bookmark() const {
  Object object{{"kind", resource_.kind}, {"apiVersion", resource_.api_version()}};
  kube::make_at(object, {"metadata"})["resourceVersion"] = std::to_string(position_);
  return {WatchEvent::Type::Bookmark, std::move(object), false};
}

std::optional<WatchEvent> ServerWatch::event_of(const Change& change) const {
  if (change.ref.resource != resource_ || (!ns_.empty() && change.ref.key.namespace_ != ns_)) {
    return std::nullopt;
  }
  const bool was = change.before && selector_.matches(*change.before);
  const bool is = change.type != Change::Type::Deleted && selector_.matches(*change.object);
  if (!was && !is) {
    return std::nullopt;
  }
  if (is) {
    return WatchEvent{
        was ? WatchEvent::Type::Modified : WatchEvent::Type::Added, *change.object, false};
  }
  // Gone, or out of the selector: the last state that the watcher could see, under the new
  // resourceVersion.
  Object last = *change.before;
  kube::make_at(last, {"metadata"})["resourceVersion"] = std::to_string(change.revision);
  return WatchEvent{WatchEvent::Type::Deleted, std::move(last), false};
}

}  // namespace baokeeper::sim
