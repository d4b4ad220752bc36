// The objects of spec.restoreFrom, and the Job that lists snapshots for people. Pure.
#pragma once

#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/resources/catalog.hpp"
#include "baokeeper/resources/inputs.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::resources {

/// On that OpenBaoRestore: a hash of the spec that it was made with, which the API server adds
/// defaults to.
inline constexpr std::string_view kRestoreWishAnnotation = "openbao.org/restore-from";

/// The OpenBaoRestore that replaces the empty data with this id. It goes with the cluster.
Desired restore_of_former(const api::Cluster& cluster,
                          const api::RestoreFrom& from,
                          const std::string& empty_id);

/// The ServiceAccount and the Job for this value of api::kListBackupsAnnotation; nothing where spec
/// names no such store.
std::vector<Desired> listing_objects(const Inputs& inputs, std::string_view request);

}  // namespace baokeeper::resources
