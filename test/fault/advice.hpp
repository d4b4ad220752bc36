// A person who does what status says, and nothing else. The reason of a problem chooses the
// action, and its message the details. Lifetime: the desk outlives it. Reactor thread only.
#pragma once

#include "fault/desk.hpp"

#include <functional>
#include <map>
#include <span>
#include <string>
#include <string_view>
#include <utility>

namespace baokeeper::fault {

class Advice {
 public:
  /// `latest`: the spec that the story applied last, for advice that says to put a field back.
  /// `later`: the story's commands that are still to come. They correct its own mistakes.
  /// `earlier`: the spec before the story's last edit.
  Advice(Desk& desk,
         kube::Object latest,
         std::span<const std::string> later = {},
         kube::Object earlier = {})
      : desk_(desk), latest_(std::move(latest)), later_(later), earlier_(std::move(earlier)) {}

  /// The person knows that spec is right, so takes no edit back, and retries an upgrade instead.
  bool trusts_spec = false;
  /// The person knows that what is away will be back, so follows no advice for what is gone for
  /// good.
  bool awaits_repairs = false;

  /// Follows advice until `done`. False when that takes too long, or no advice is left to follow.
  bool follow_until(const std::function<bool()>& done);

 private:
  bool follow();
  bool give_new_volume();
  bool follow_problem(const std::string& reason, const std::string& message);
  bool follow_reason(const std::string& reason, const std::string& message);
  bool correct_spec();
  bool follow_stopped_upgrade(const std::string& reason);
  void request(const char* what);
  void annotate(std::string_view name, std::string_view json);
  void for_sealed_servers(const std::string& command);

  Desk& desk_;
  kube::Object latest_;
  std::span<const std::string> later_;
  kube::Object earlier_;
  std::map<std::string, int> followed_;  // by reason
};

/// Whether the cluster is as its spec says, with no operation under way.
bool is_settled(const Desk& desk);
/// The conditions that say why it is not.
std::string why_unsettled(const Desk& desk);

}  // namespace baokeeper::fault
