#include "baokeeper/api/image_verification.hpp"

#include "../member_codec.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/returning.hpp"
#include "baokeeper/api/status_tables.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/image_reference.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::api {
namespace {

const schema::ImagePolicy& block_of(ImageUse use) {
  return use == ImageUse::Server ? schema::kSpec.imageVerification
                                 : schema::kSpec.operatorImageVerification;
}

const VerifiedImage* find_record(const std::vector<VerifiedImage>& images, std::string_view image) {
  const auto found = std::find_if(
      images.begin(), images.end(), [image](const auto& entry) { return entry.image == image; });
  return found == images.end() ? nullptr : &*found;
}

void use_image(std::vector<UsedImage>& images, ImageUse use, std::string image, std::string path) {
  const bool known = std::any_of(images.begin(), images.end(), [&image, use](const auto& entry) {
    return entry.image == image && entry.use == use;
  });
  if (!known && !image.empty()) {
    images.push_back({use, std::move(image), std::move(path)});
  }
}

void use_programs(const Cluster& cluster,
                  std::string_view operator_image,
                  std::vector<UsedImage>& images) {
  using enum ImageUse;
  use_image(images, Program, init_image(cluster, operator_image), "spec.initContainer.image");
  use_image(images, Program, executor_image(cluster, operator_image), "spec.upgrade.image");
  if (backup_spec(cluster)) {
    use_image(images, Program, backup_image(cluster, operator_image), "spec.backup.image");
  }
  const auto hook =
      text_at(cluster.spec, schema::kSpec.upgrade.blueGreen.verification.prePromotionHook.image);
  use_image(images,
            Program,
            std::string(hook),
            "spec.upgrade.blueGreen.verification.prePromotionHook.image");
}

std::string first_waiting(const Cluster& cluster, const std::vector<UsedImage>& images) {
  for (const UsedImage& image : images) {
    if (std::string why = why_not_started(cluster, image); !why.empty()) {
      return why;
    }
  }
  return {};
}

}  // namespace

std::string ImagePolicy::key_id() const { return sha256_hex(public_key).substr(0, 16); }

ImagePolicy image_policy(const Cluster& cluster, ImageUse use) {
  const auto& block = object_at(cluster.spec, block_of(use));
  ImagePolicy policy;
  policy.enabled = flag_at(block, schema::kImagePolicy.enabled);
  policy.blocks = text_at(block, schema::kImagePolicy.failurePolicy) != "Warn";
  policy.public_key = trimmed(text_at(block, schema::kImagePolicy.publicKey));
  policy.ca_secret = text_at(block, schema::kImagePolicy.caSecretRef.name);
  for (const auto& entry : array_at(block, schema::kImagePolicy.imagePullSecrets)) {
    const auto* secret = entry.if_object();
    if (secret != nullptr && !text_at(*secret, schema::kLocalSecretRef.name).empty()) {
      policy.pull_secrets.emplace_back(text_at(*secret, schema::kLocalSecretRef.name));
    }
  }
  return policy;
}

void describe(MemberTable& table, VerifiedImage& image) {
  const auto& key = schema::kWorkloadStatusImagesItem;
  table.add(key.image, image.image, Write::Always);
  table.add(key.digest, image.digest, Write::Always);
  table.add(key.key, image.key, Write::Always);
  table.add(key.pinned, image.pinned);
}

std::vector<VerifiedImage> verified_images(const Object& status) {
  std::vector<VerifiedImage> images;
  MemberTable::reader(object_at(status, schema::kStatus.workload))
      .add(schema::kWorkloadStatus.images, images);
  return images;
}

std::string as_verified(const Cluster& cluster, std::string image) {
  const auto images = verified_images(cluster.status);
  const auto* known = find_record(images, image);
  return known != nullptr && known->pinned ? with_digest(image, known->digest) : image;
}

std::string as_written(const Cluster& cluster, std::string image) {
  for (const VerifiedImage& known : verified_images(cluster.status)) {
    if (known.pinned && with_digest(known.image, known.digest) == image) {
      return known.image;
    }
  }
  return image;
}

std::vector<UsedImage> used_images(const Cluster& cluster,
                                   std::string_view repository,
                                   std::string_view operator_image) {
  std::vector<UsedImage> images;
  use_image(images,
            ImageUse::Server,
            as_written(cluster, wanted_release(cluster, repository).image),
            "spec.image");
  // It was read from the volumes, where others may write, too.
  if (const auto release = cluster.release();
      release && !cluster.initialized() &&
      (is_returning(cluster) || !former_uids(cluster.status).empty())) {
    use_image(
        images, ImageUse::Server, as_written(cluster, release->image), "status.release.image");
  }
  use_programs(cluster, operator_image, images);
  return images;
}

bool is_verified(const Cluster& cluster, const UsedImage& image) {
  const ImagePolicy policy = image_policy(cluster, image.use);
  if (!policy.enabled) {
    return true;
  }
  const auto images = verified_images(cluster.status);
  const auto* known = find_record(images, image.image);
  return known != nullptr && known->key == policy.key_id() && (known->pinned || !policy.blocks);
}

std::string why_not_started(const Cluster& cluster, const UsedImage& image) {
  return image_policy(cluster, image.use).blocks && !is_verified(cluster, image)
             ? fmt::format("image {} ({}) has not been verified", image.image, image.path)
             : std::string();
}

std::string unverified_program(const Cluster& cluster, std::string_view operator_image) {
  std::vector<UsedImage> images;
  use_programs(cluster, operator_image, images);
  return first_waiting(cluster, images);
}

std::string unverified_image(const Cluster& cluster,
                             std::string_view repository,
                             std::string_view operator_image) {
  return first_waiting(cluster, used_images(cluster, repository, operator_image));
}

}  // namespace baokeeper::api
