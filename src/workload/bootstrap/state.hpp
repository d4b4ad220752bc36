// The state of the steps in this folder. Lifetime: members of Memory and Pass.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <memory>
#include <optional>
#include <string>

namespace baokeeper::workload {

/// Kept between passes.
struct BootstrapMemory {
  Sensitive<std::string> new_root_token;  // of sys/init, for one login: its Secret need not be read
  bool root_token_gone = false;           // its Secret was not there when it was last looked for
  async::TimePoint next_token_look{};
  std::string data_of_root_token;            // the cluster id for which the tokens were tried
  bool has_token_of_data = false;            // ... and whether one of them worked
  bool start_told = false;                   // the audit knows that the initialization began
  bool completion_untold = false;            // ... and not yet that it is over
  bool returned = false;                     // with the data of an earlier cluster of this name
  std::optional<std::string> old_authority;  // CA of the servers that spec.moveFrom names
  std::shared_ptr<const std::string> peer_authority;  // of spec.standby.peer, while it leads
};

/// For later steps of the same pass.
struct BootstrapResult {
  bool root_token_known = false;  // its Secret was seen, or looked for, in this pass
};

}  // namespace baokeeper::workload
