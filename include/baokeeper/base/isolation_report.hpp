// The check that a restored copy is isolated, as both its ends and the operator know it. A canary
// pod listens on two ports. The copy's NetworkPolicy allows one and forbids the other, and the
// copy's pod tries both: only the answer on the first makes a failure on the second a proof.
// Values only.
#pragma once

#include <cstdint>
#include <string_view>

namespace baokeeper::isolation {

/// The servers' cluster port, which every pod with the cluster's labels may be reached on.
inline constexpr std::uint16_t kAllowedPort = 8201;
inline constexpr std::uint16_t kForbiddenPort = 8299;

/// The init container that checks, and its termination messages.
inline constexpr std::string_view kContainer = "check-isolation";
inline constexpr std::string_view kBlocked = "egress=blocked";
inline constexpr std::string_view kOpen = "egress=open";
inline constexpr std::string_view kNoCanary = "egress=unknown";

}  // namespace baokeeper::isolation
