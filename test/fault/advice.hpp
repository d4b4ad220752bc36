// A person who takes the ways out of the first entry of status.problems, and reads no message.
// Lifetime: the desk outlives it. Reactor thread only.
#pragma once

#include "fault/desk.hpp"

#include "baokeeper/api/diagnosis/diagnosis.hpp"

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
  /// Restored servers without a leader are replaced only after three minutes.
  static constexpr const char* kTimeToTakeEffect = "run 4m";

  bool follow();
  bool follow_ways(const api::RankedProblem& problem);
  /// False where the person cannot take the way, or does not want to.
  bool take(const api::RankedProblem& problem, const api::WayOut& way);
  bool wants(const api::RankedProblem& problem, const api::WayOut& way) const;
  bool repair(const api::RankedProblem& problem, const api::WayOut& way);
  bool correct_spec(const Reason& reason);
  void remove(const api::WayOut& way);
  void roll_back();
  void request(const char* what);
  void annotate(std::string_view name, const std::string& value);

  Desk& desk_;
  kube::Object latest_;
  std::span<const std::string> later_;
  kube::Object earlier_;
  std::map<std::string, int> followed_;     // by reason and way
  std::map<std::string, int> corrections_;  // by reason
};

/// Whether the cluster is as its spec says, with no operation under way.
bool is_settled(const Desk& desk);
/// The conditions that say why it is not.
std::string why_unsettled(const Desk& desk);

}  // namespace baokeeper::fault
