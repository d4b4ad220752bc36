// What is kept between passes of a cluster's accesses: little for each, because there may be
// thousands. Lifetime: a member of Memory.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/cluster_key.hpp"
#include "baokeeper/kube/object.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace baokeeper::management {

/// When something that is not finished is tried again: ever later, up to a minute.
struct Retry {
  async::TimePoint at{};
  std::chrono::seconds pause{};

  void later(async::TimePoint now) {
    pause = std::clamp(2 * pause, std::chrono::seconds{1}, std::chrono::seconds{60});
    at = now + pause;
  }
};

struct AccessEntry {
  /// In the order in which they are worked on: a resync lets no new application wait.
  enum class Need : std::uint8_t { Changed, Retry, Compare, Nothing };

  std::uint64_t digest = 0;  // of the object as it was last read
  std::string policy;        // its name in OpenBao, unless it keeps `own_former`
  std::string own_former;    // a policy of an earlier release that is proven to be this object's
  Need need = Need::Changed;
  bool allowed = false;
  bool secret_store = false;
  bool invalid = false;  // it keeps the policy that it had, whatever its ServiceAccount
  bool granted = false;
  bool is_outdated = false;  // one of its revocations has ended or failed
};

struct AccessMemory {
  std::map<ObjectKey, AccessEntry> entries;
  bool has_news = false;
  bool sweep_due = true;
  bool sweep_failed = false;
  bool allowed_known = true;  // false while the selector cannot be used
  bool mount_checked = false;
  /// An access waits until it is known whether a former policy is its own, because a new one would
  /// cut its tokens off. That is unknown for all before the first list, and then for `in_doubt`,
  /// which also has the accesses whose policy was kept without a look at them.
  bool policies_listed = false;
  std::set<ObjectKey> in_doubt;
  /// When those that are not granted are tried again.
  Retry retry;

  std::set<std::string> selected;  // the namespaces of the selector
  async::TimePoint next_namespaces_list{};

  std::uint64_t connection_digest = 0;
  kube::Object connection;  // data of ConfigMap <c>-connection

  void compare_again() {
    sweep_due = true;
    mount_checked = false;
    next_namespaces_list = {};
    for (auto& [key, entry] : entries) {
      entry.need = std::min(entry.need, AccessEntry::Need::Compare);
    }
  }
};

}  // namespace baokeeper::management
