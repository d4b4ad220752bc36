#include "sim/kube/watch_body.hpp"

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

constexpr std::chrono::seconds kHttpBookmarkPeriod{60};
constexpr std::size_t kChunk = 64u << 10;

std::string_view name_of(kube::WatchEvent::Type type) {
  switch (type) {
    case kube::WatchEvent::Type::Added:
      return "ADDED";
    case kube::WatchEvent::Type::Modified:
      return "MODIFIED";
    case kube::WatchEvent::Type::Deleted:
      return "DELETED";
    case kube::WatchEvent::Type::Bookmark:
      return "BOOKMARK";
  }
  return "";
}

}  // namespace

WatchBody::WatchBody(ApiServer& server,
                     std::unique_ptr<ServerWatch> watch,
                     std::chrono::seconds timeout,
                     bool bookmarks)
    : server_(server),
      watch_(std::move(watch)),
      end_at_(server.clock().now() + timeout),
      bookmark_at_(server.clock().now() + kHttpBookmarkPeriod),
      bookmarks_(bookmarks) {}

async::Task<std::string> WatchBody::next_chunk() {
  while (!ended_) {
    auto text = gather();
    const auto now = server_.clock().now();
    if (now >= end_at_) {
      ended_ = true;
    }
    if (bookmarks_ && (now >= bookmark_at_ || ended_)) {
      bookmark_at_ = now + kHttpBookmarkPeriod;
      text += watch_->has_moved()
                  ? line(kube::WatchEvent::Type::Bookmark, watch_->bookmark().object)
                  : "";
    }
    if (!text.empty()) {
      co_return text;
    }
    if (!ended_) {
      const auto wake_at = bookmarks_ ? std::min(end_at_, bookmark_at_) : end_at_;
      co_await server_.changed().wait_until(server_.clock(), wake_at);
    }
  }
  co_return std::string{};
}

std::string WatchBody::line(kube::WatchEvent::Type type, const kube::Object& object) const {
  const bool is_formed = form_ && type != kube::WatchEvent::Type::Bookmark;
  std::string text = "{\"type\":\"";
  text += name_of(type);
  text += "\",\"object\":";
  text += is_formed ? json::serialize(form_(object)) : json::serialize(object);
  text += "}\n";
  return text;
}

std::string WatchBody::gather() {
  std::string text;
  while (text.size() < kChunk) {
    if (const StoredObject object = watch_->next_initial()) {
      text += line(kube::WatchEvent::Type::Added, *object);
      continue;
    }
    const auto event = watch_->poll();
    if (!event.ok()) {
      ended_ = true;
      const bool gone = event.error().kind == ErrorKind::Gone;
      const auto status =
          failure(gone ? 410 : 500, event.error().shown_reason(), event.error().message);
      text += "{\"type\":\"ERROR\",\"object\":" + json::serialize(status.body) + "}\n";
      bookmarks_ = false;
      break;
    }
    if (!*event) {
      break;
    }
    text += line((*event)->type, (*event)->object);
  }
  return text;
}

}  // namespace baokeeper::sim
