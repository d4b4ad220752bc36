#include "baokeeper/kube/watch_decoder.hpp"

#include <algorithm>

namespace baokeeper::kube {
namespace {

constexpr std::size_t kFirstBlock = 8u << 10;  // a larger object gets more

json::parse_options options() {
  json::parse_options options;
  options.max_depth = 128;  // the default of 32 is less than what some CRDs have
  return options;
}

bool is_initial_events_end(const Object& object) {
  return annotation_of(object, "k8s.io/initial-events-end") == "true";
}

Result<WatchEvent> event_from(json::value document) {
  json::object* const root = document.if_object();
  json::value* const content = root ? root->if_contains("object") : nullptr;
  if (content == nullptr || !content->is_object()) {
    return make_error(ErrorKind::Malformed, "a watch event without an object");
  }
  // Constructed, not assigned: an assignment would copy the object out of its block.
  WatchEvent event{.object = std::move(content->get_object())};
  Object& object = event.object;
  const std::string_view type = text_at(*root, {"type"});
  if (type == "ERROR") {
    return error_from_status(0, object);
  }
  if (type == "ADDED") {
    event.type = WatchEvent::Type::Added;
  } else if (type == "MODIFIED") {
    event.type = WatchEvent::Type::Modified;
  } else if (type == "DELETED") {
    event.type = WatchEvent::Type::Deleted;
  } else if (type == "BOOKMARK") {
    event.type = WatchEvent::Type::Bookmark;
    event.initial_events_end = is_initial_events_end(object);
  } else {
    return make_error(ErrorKind::Malformed, "a watch event of a type that does not exist");
  }
  if (auto* metadata = object.if_contains("metadata"); metadata && metadata->is_object()) {
    metadata->get_object().erase("managedFields");
  }
  return event;
}

}  // namespace

WatchDecoder::WatchDecoder(std::size_t event_limit)
    : event_limit_(event_limit), parser_(json::storage_ptr{}, options()) {}

void WatchDecoder::begin() {
  if (lends_) {
    parser_.reset(&blocks_.emplace_back(kFirstBlock));
  } else {
    parser_.reset(json::make_shared_resource<json::monotonic_resource>(kFirstBlock));
  }
}

void WatchDecoder::feed(std::string_view bytes) {
  while (!failed_) {
    if (event_bytes_ == 0) {
      bytes.remove_prefix(std::min(bytes.find_first_not_of(" \r\n\t"), bytes.size()));
      if (bytes.empty()) {
        break;
      }
      begin();
    } else if (bytes.empty()) {
      return;  // in the middle of a document
    }
    boost::system::error_code error;
    const std::size_t used = parser_.write_some(bytes.data(), bytes.size(), error);
    event_bytes_ += used;
    if (error) {
      fail(make_error(ErrorKind::Malformed, "a watch event is not JSON: " + error.message()));
    } else if (event_bytes_ > event_limit_) {
      fail(make_error(ErrorKind::Malformed,
                      "a watch event is larger than " + std::to_string(event_limit_) + " bytes"));
    } else if (parser_.done()) {
      bytes.remove_prefix(used);
      complete();
    } else {
      return;  // in the middle of a document
    }
  }
  parser_.reset();
}

void WatchDecoder::complete() {
  Result<WatchEvent> event = event_from(parser_.release());
  event_bytes_ = 0;
  if (event.ok()) {
    ready_.push_back(std::move(event));
  } else {
    fail(event.error());
  }
}

void WatchDecoder::fail(Error error) {
  failed_ = true;
  ready_.push_back(std::move(error));
}

Result<WatchEvent> WatchDecoder::next() {
  Result<WatchEvent> event = std::move(ready_.front());
  ready_.pop_front();
  lent_ += lends_ && event.ok() ? 1 : 0;
  return event;
}

void WatchDecoder::take_back() {
  for (; lent_ > 0; --lent_) {
    blocks_.pop_front();
  }
}

}  // namespace baokeeper::kube
