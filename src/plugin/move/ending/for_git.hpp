// Objects as they are in Kubernetes, made into manifests to commit. They come from what runs, so
// applying them changes nothing. Pure.
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// The merge patch that takes from the cluster what only the move has needed.
Object end_of_move_patch();

/// Without that, and without what the API server has filled in. `live` has its managedFields.
Object cluster_for_git(const Object& live);

struct KeptManifests {
  std::string yaml;
  std::vector<std::string> left_out;  // the titles of those that have or may have a secret
};
KeptManifests kept_for_git(const std::vector<Object>& objects);

/// `text` below a comment by which a later run knows whether somebody has edited it.
std::string with_checksum(const std::string& text);
bool is_unedited(std::string_view file);

}  // namespace baokeeper::plugin::moving
