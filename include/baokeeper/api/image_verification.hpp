// Which images a cluster runs, whose signatures they need, and what is known of them. An image that
// was verified once is run by its digest from then on, whatever its tag comes to mean; status keeps
// the digests. Pure: the registry is asked elsewhere (workload/image_checks.hpp).
#pragma once

#include "baokeeper/api/cluster.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

/// The container of OpenBao itself (spec.imageVerification), or the operator's programs beside it
/// and in Jobs (spec.operatorImageVerification).
enum class ImageUse { Server, Program };

/// Whose signature an image needs.
struct ImagePolicy {
  bool enabled = false;
  bool blocks = true;      // else an image without a signature runs, and people are told
  std::string public_key;  // PEM
  std::vector<std::string> pull_secrets;
  std::string ca_secret;  // with the CA of the registry under ca.crt; "" = none

  /// 16 hex digits that name the key; another key asks for another check.
  std::string key_id() const;
};

ImagePolicy image_policy(const Cluster& cluster, ImageUse use);

/// What a registry said about an image.
struct VerifiedImage {
  std::string image;    // as it is written
  std::string digest;   // that was signed
  std::string key;      // key_id()
  bool pinned = false;  // the digest is what runs

  bool operator==(const VerifiedImage&) const = default;
};

/// status.workload.images.
std::vector<VerifiedImage> verified_images(const Object& status);

/// What a pod is given for `image`: the digest that was verified, where there is one.
std::string as_verified(const Cluster& cluster, std::string image);
/// The other way round: `image` as a person wrote it.
std::string as_written(const Cluster& cluster, std::string image);

struct UsedImage {
  ImageUse use = ImageUse::Server;
  std::string image;  // as it is written
  std::string path;   // the field that names it, or would

  bool operator==(const UsedImage&) const = default;
};

/// Every image that pods and Jobs of the cluster would be started with, each once. `repository` and
/// `operator_image`: where spec names none.
std::vector<UsedImage> used_images(const Cluster& cluster,
                                   std::string_view repository,
                                   std::string_view operator_image);

/// Whether its policy is content: nothing is to be verified, or this was.
bool is_verified(const Cluster& cluster, const UsedImage& image);

/// Why nothing may be started with `image` under policy Block; "" where it may.
std::string why_not_started(const Cluster& cluster, const UsedImage& image);

/// Why no Job may start: one of the operator's own images waits for its signature under policy
/// Block. "" where all may.
std::string unverified_program(const Cluster& cluster, std::string_view operator_image);

/// Why no upgrade may begin: the same of every image.
std::string unverified_image(const Cluster& cluster,
                             std::string_view repository,
                             std::string_view operator_image);

}  // namespace baokeeper::api
