// The body of a watch's answer: one JSON document for each event, as they come. Reactor thread
// only.
#pragma once

#include "sim/kube/api_server.hpp"

#include "baokeeper/net/http_server.hpp"

#include <functional>

namespace baokeeper::sim {

class WatchBody final : public net::BodySource {
 public:
  WatchBody(ApiServer& server,
            std::unique_ptr<ServerWatch> watch,
            std::chrono::seconds timeout,
            bool bookmarks);
  /// Gives each object in that form; bookmarks as they are.
  void show_as(std::function<Object(const Object&)> form) { form_ = std::move(form); }
  async::Task<std::string> next_chunk() override;

 private:
  /// Everything that can be told now.
  std::string gather();
  std::string line(kube::WatchEvent::Type type, const kube::Object& object) const;

  ApiServer& server_;
  std::unique_ptr<ServerWatch> watch_;
  async::TimePoint end_at_;
  async::TimePoint bookmark_at_;
  std::function<Object(const Object&)> form_;
  bool bookmarks_;
  bool ended_ = false;
};

}  // namespace baokeeper::sim
