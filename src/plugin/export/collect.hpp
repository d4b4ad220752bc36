// Reads the configuration of one namespace of OpenBao into a manifest. It only reads.
#pragma once

#include "../openbao/session.hpp"
#include "manifest.hpp"

#include <functional>

namespace baokeeper::plugin::exported {

struct Collected {
  /// Why nothing should be printed: OpenBao stopped answering, or did not list its mounts.
  std::optional<BaoReply> failure;
  /// What OpenBao refused to show, as sentences. The manifest has them as comments.
  std::vector<std::string> gaps;
};

/// `progress` hears what takes long.
Collected collect(BaoSession& session,
                  Manifest& manifest,
                  const std::function<void(const std::string&)>& progress);

}  // namespace baokeeper::plugin::exported
