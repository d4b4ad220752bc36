// How the findings of one check get into status.warnings, and leave those of the others alone.
// Pure.
#pragma once

#include "baokeeper/api/warnings/warnings.hpp"

#include <optional>
#include <vector>

namespace baokeeper::operations::warnings {

std::vector<api::Warning> found_by(api::WarningCheck check, const api::WarningsStatus& status);

/// Replaces what that check had found. Of too many, the least urgent are left out.
void put_findings(api::WarningsStatus& status,
                  api::WarningCheck check,
                  std::vector<api::Warning> found);

/// As put_findings(), for warnings about mounts: one that status has already keeps its text and
/// its time, and so does each whose mount is below one of `unread`.
void put_mount_findings(api::WarningsStatus& status,
                        api::WarningCheck check,
                        std::vector<api::Warning> found,
                        const std::vector<std::string>& unread);

/// Why a check cannot be made, or nothing where it can. It is said once: another message for the
/// same reason changes nothing.
void put_unchecked(api::WarningsStatus& status,
                   api::WarningCheck check,
                   std::optional<api::Warning> why);

/// Takes out what spec does not ask for any more.
void drop_ignored(api::WarningsStatus& status, const api::WarningSettings& settings);

/// Whether `list` has a warning of the same reason about the same subject.
bool has_same(const std::vector<api::Warning>& list, const api::Warning& warning);
/// Whether `list` has one that goes on from `warning`, such as CRLExpired after CRLExpiring.
bool has_successor(const std::vector<api::Warning>& list, const api::Warning& warning);

}  // namespace baokeeper::operations::warnings
