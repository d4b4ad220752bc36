// Which snapshot `restore` takes, for all data or for one secret: --key, --at, or the newest good
// backup. Pure.
#pragma once

#include "../command_line.hpp"
#include "../output/text.hpp"

#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>

namespace baokeeper::plugin {

struct SnapshotChoice {
  kube::Object source;  // spec.source of the OpenBaoRestore
  std::string key;      // "" where the restore's Job chooses by `before`
  std::string before;   // RFC 3339

  std::string words() const;
};

/// Why the flags of `restore` do not go together; "" where they do.
std::string restore_flags_problem(const Request& request, Time now);

/// Invalid: the sentence says what is missing, and the way out.
Result<SnapshotChoice> choose_snapshot(const kube::Object& cluster,
                                       const Request& request,
                                       Time now);

/// Keys end as 2027-01-16T03-00-00Z-7ec464ae.snap; "" where this one does not.
std::string time_in_key(std::string_view key);

}  // namespace baokeeper::plugin
