// The copy of a rehearsal: a cluster with one server that the operator makes beside the live one.
// It is the Disposable cluster of a restore with spec.secretsFor (one_secret/copy.hpp), with the
// same isolation and the same listener for its reader, here the examiner. No OpenBaoRestore exists
// for it, because its snapshot comes from no bucket. Pure.
#pragma once

#include "baokeeper/api/restore.hpp"

#include <array>
#include <string>
#include <string_view>

namespace baokeeper::api {

/// On a copy, and on the restore that stands in for it: the name of the live cluster.
inline constexpr std::string_view kRehearsalOfAnnotation = "openbao.org/rehearsal-of";
/// On a copy: status.rehearsal.operationID of the attempt that made it.
inline constexpr std::string_view kRehearsalAttemptAnnotation = "openbao.org/rehearsal-attempt";
/// On the examiner: the UID of the copy's pod that has proven its isolation.
inline constexpr std::string_view kProvenPodAnnotation = "openbao.org/proven-pod";

/// The examiner's containers, which run one after the other.
inline constexpr std::array<std::string_view, 3> kExaminerStages{"load", "before", "after"};

/// The same for every attempt, so that a copy is found when status is lost.
std::string rehearsal_copy_name(const ClusterKey& live, std::string_view uid);

/// The restore that would make the copy of `live`. It is never created: it lets the copy use what
/// restores have for names, the canary and Secrets. Without `live.release()` only names are right.
Restore rehearsal_restore(const Cluster& live);

/// The copy as it runs `release`, the live cluster's or the target.
Cluster rehearsal_copy(const Cluster& live, const Release& release);

}  // namespace baokeeper::api
