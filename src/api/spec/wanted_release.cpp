// The version and image that spec asks for. OpenBao's images are tagged without the v that versions
// may have in spec.

#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/operation.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/base/image_reference.hpp"

#include <algorithm>

namespace baokeeper::api {

std::vector<Release> known_releases(const Cluster& cluster) {
  std::vector<Release> known;
  if (const auto running = cluster.release();
      running && (cluster.initialized() || is_returning(cluster))) {
    known.push_back(*running);
  }
  if (const auto upgrade = upgrade_status(cluster)) {
    known.push_back({upgrade->from_version, upgrade->from_image, false});
    if (!upgrade->failure) {
      known.push_back({upgrade->target_version, upgrade->target_image, false});
    }
  }
  if (const auto colours = blue_green_status(cluster); colours && is_active(*colours)) {
    known.push_back({colours->blue.version, colours->blue.image, false});
    known.push_back({colours->green.version, colours->green.image, false});
  }
  return known;
}

Release wanted_release(const Cluster& cluster, std::string_view repository) {
  Release wanted{cluster.version(), cluster.image(), false};
  const std::string plain = plain_version(wanted.version);
  std::string with_v = wanted.image;
  if (wanted.image.empty()) {
    wanted.image = std::string(repository) + ":" + plain;
    with_v = std::string(repository) + ":v" + plain;
  }
  // The same version in another spelling is no upgrade. That goes for the tag, too: an earlier
  // Baokeeper wrote the v into it, and a registry of one's own may have such tags.
  const ImagePolicy policy = image_policy(cluster, ImageUse::Server);
  for (const Release& known : known_releases(cluster)) {
    const std::string image = as_written(cluster, known.image);
    if (plain_version(known.version) == plain &&
        (same_image(image, wanted.image) || same_image(image, with_v))) {
      // Only policy Block asks for restarts, so that the digest is what runs.
      const bool pins = policy.enabled && policy.blocks;
      return {known.version, pins ? as_verified(cluster, image) : known.image, false};
    }
  }
  wanted.image = as_verified(cluster, wanted.image);
  return wanted;
}

}  // namespace baokeeper::api
