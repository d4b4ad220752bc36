// What the loop of one cluster's move keeps between its turns: what every upgrade keeps, and the
// Secrets that spec.moveFrom names. Losing it costs a read. Lifetime: owned by the loop, one a
// cluster. Reactor thread only.
#pragma once

#include "../upgrade/memory.hpp"
#include "keys_view.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/servers/judge.hpp"

#include <map>
#include <memory>
#include <optional>
#include <string>

namespace baokeeper::operations::move_in {

struct Memory : upgrade::Memory {
  api::MoveFrom read_for;            // the Secrets are those that this names
  async::TimePoint secrets_until{};  // somebody may replace them at any time
  std::shared_ptr<const std::string> old_ca;
  bao::Token old_token;
  std::optional<servers::Trouble> secrets_trouble;
  KeysView keys;                                // where spec.moveFrom names unseal keys
  std::string refused_keys;                     // version of the Secret whose keys opened nobody
  std::map<std::string, KeysTaken> keys_taken;  // by PodView::start()
  std::map<std::string, async::TimePoint> first_seen;  // our pods, by their UID
};

}  // namespace baokeeper::operations::move_in
