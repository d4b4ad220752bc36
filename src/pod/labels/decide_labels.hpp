// Which labels a server's pod gets, and when. They have the names and meanings of OpenBao's own
// service registration, which is not used, because a server waits for each of its writes and cannot
// lead meanwhile. All times are of one steady clock. Pure.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::pod {

using Labels = std::map<std::string, std::string, std::less<>>;

enum class Role : std::uint8_t { Closed, Standby, Leader };  // Closed: sealed, or not listening

class LabelPlan {
 public:
  using Time = std::chrono::milliseconds;

  /// The pod may have the leader's label from a server that has crashed.
  explicit LabelPlan(Time now);

  /// `version`: "" where the server did not say it.
  void observe(Role role, std::string_view version, Time now);
  /// What to write now; nothing where the pod has all that it should have.
  std::optional<Labels> due(Time now) const;
  void written(const Labels& labels, Time now);
  /// The write may have been applied all the same.
  void failed();

  /// Whether the leader's label only stays because Service <c>-active may have no other pod.
  bool awaits_successor(Time now) const;
  /// Another pod has the leader's label, or this one has not.
  void stop_awaiting_successor() { awaits_successor_until_ = {}; }

  bool is_leader() const { return role_ == Role::Leader; }
  /// A label will be due without any news from the server.
  bool waits(Time now) const { return keeps_clients(now); }
  /// Whether these labels make the pod the one of Service <c>-active.
  static bool leads(const Labels& labels);

 private:
  bool may_have_clients_without_leading() const;
  bool hands_over(Time now) const;
  bool keeps_clients(Time now) const;

  Role role_ = Role::Closed;
  std::string version_;
  bool was_open_ = false;
  Labels on_pod_;  // as far as that is known
  bool has_failed_ = false;
  Time keep_until_{};
  Time awaits_successor_until_;
};

enum class RoleHint : std::uint8_t { None, MayChange, Elected };

/// What that piece of a server's log suggests. A wrong hint does no harm, because the server is
/// asked, and a standby hands requests on.
RoleHint role_hint_in(std::string_view log);

}  // namespace baokeeper::pod
