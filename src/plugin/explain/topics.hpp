// What `kubectl baokeeper explain` prints: a reason, a page of the manual, or a section. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::plugin {

/// `topic`: "QuorumLost" in any letter case, "operations/backup", or that with "#anchor". A page
/// may also be named by its file, as in "docs/operations/backup.md".
std::optional<std::string> explanation(std::string_view topic);

/// All reasons, then all pages.
std::vector<std::string_view> all_topics();

/// What may have been meant, the likeliest first.
std::vector<std::string_view> similar_topics(std::string_view typed);

}  // namespace baokeeper::plugin
