// Which images the nodes have. Every image is there unless a test says that pulling it takes time
// or fails.
#pragma once

#include "baokeeper/async/clock.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

namespace baokeeper::sim {

class Images {
 public:
  /// The first use on each node takes this long.
  void pull_takes(const std::string& image, async::Duration duration) { slow_[image] = duration; }
  /// No node can pull it, until repaired.
  void break_image(const std::string& image) { broken_.insert(image); }
  void repair(const std::string& image) { broken_.erase(image); }
  /// The same, and no node has it any more.
  void lose(const std::string& image) {
    broken_.insert(image);
    std::erase_if(present_, [&](const auto& entry) { return entry.second == image; });
  }

  /// How long pulling it takes from now; nothing when it cannot be pulled. The first question
  /// begins it, and it goes on whoever asks.
  std::optional<async::Duration> pull_time(const std::string& node,
                                           const std::string& image,
                                           async::TimePoint now) {
    if (present_.contains({node, image})) {
      return async::Duration::zero();
    }
    if (broken_.contains(image)) {
      return std::nullopt;
    }
    const auto slow = slow_.find(image);
    if (slow == slow_.end()) {
      return async::Duration::zero();
    }
    const auto begun = begun_.try_emplace({node, image}, now).first->second;
    return std::max(async::Duration::zero(), begun + slow->second - now);
  }
  void pulled(const std::string& node, const std::string& image) { present_.insert({node, image}); }
  bool present(const std::string& node, const std::string& image) const {
    return present_.contains({node, image}) || (!broken_.contains(image) && !slow_.contains(image));
  }

 private:
  std::map<std::string, async::Duration> slow_;
  std::set<std::string> broken_;
  std::set<std::pair<std::string, std::string>> present_;
  std::map<std::pair<std::string, std::string>, async::TimePoint> begun_;
};

}  // namespace baokeeper::sim
