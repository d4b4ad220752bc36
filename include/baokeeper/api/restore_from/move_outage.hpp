// The words in which the mover pod tells the plugin how the outage of a move stands, and in which
// the plugin passes on what the person says. Values only.
#pragma once

#include <string_view>

namespace baokeeper::api::outage {

// While its process runs
inline constexpr std::string_view kPreparing = "Preparing";  // nothing was changed yet
inline constexpr std::string_view kSwitching = "Switching";
inline constexpr std::string_view kAsking = "Asking";  // whether silent servers are off
inline constexpr std::string_view kGoingBack = "GoingBack";

// How it has ended. In any other stage, it is unknown who serves.
inline constexpr std::string_view kSwitched = "Switched";
inline constexpr std::string_view kUnchanged = "Unchanged";
inline constexpr std::string_view kTakenBack = "TakenBack";

// The person's answers
inline constexpr std::string_view kAllOff = "AllOff";
inline constexpr std::string_view kGoBack = "GoBack";

/// On the interim server's pod: the old server has stopped, so its data can be copied.
inline constexpr std::string_view kCopyAnnotation = "openbao.org/copy-data";

}  // namespace baokeeper::api::outage
