// The names of our containers in short-lived pods. An injector may add containers of its own, and
// the kubelet lists all of them by name, so a position says nothing.
#pragma once

#include <array>
#include <string_view>

namespace baokeeper::api {

inline constexpr std::string_view kBackupContainer = "backup";
inline constexpr std::string_view kRestoreContainer = "restore";
inline constexpr std::string_view kExecutorContainer = "upgrade-executor";
inline constexpr std::string_view kHookContainer = "validation";
inline constexpr std::string_view kPullContainer = "pull";
inline constexpr std::string_view kCanaryContainer = "canary";
inline constexpr std::string_view kRecoveryContainer = "recovery";

/// Each short-lived pod has exactly one of these.
inline constexpr std::array kJobContainers{kBackupContainer,
                                           kRestoreContainer,
                                           kExecutorContainer,
                                           kHookContainer,
                                           kPullContainer,
                                           kCanaryContainer,
                                           kRecoveryContainer};

}  // namespace baokeeper::api
