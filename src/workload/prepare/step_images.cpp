// Signatures of images, before anything is started with them. What a registry said is kept in
// status, so that it may be away later; an answer that is missing holds back the images that it is
// about and nothing else: what runs goes on.
#include "../pass.hpp"
#include "../steps.hpp"
#include "../ways.hpp"

#include "baokeeper/api/image_verification.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/sentences.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

constexpr Reason kFailed = "ImageVerificationFailed";

/// Those of restores that are not over come with the cluster's own.
std::vector<api::UsedImage> images_of(const Pass& pass) {
  const Settings& settings = pass.services.settings;
  auto images =
      api::used_images(pass.cluster, settings.openbao_repository, settings.operator_image);
  for (const auto* cached :
       pass.services.store.of_cluster(pass.cluster.key, kube::kOpenBaoRestores)) {
    const auto restore = api::parse_restore(kube::Store::parse(*cached));
    if (!restore || restore->settled()) {
      continue;
    }
    api::UsedImage used{api::ImageUse::Program,
                        api::restore_image(*restore, pass.cluster, settings.operator_image),
                        "spec.image of OpenBaoRestore " + restore->key.name};
    const bool known = std::any_of(images.begin(), images.end(), [&used](const auto& image) {
      return image.use == used.use && image.image == used.image;
    });
    if (!known) {
      images.push_back(std::move(used));
    }
  }
  return images;
}

std::vector<api::VerifiedImage>::iterator find_record(std::vector<api::VerifiedImage>& records,
                                                      const std::string& image) {
  return std::find_if(
      records.begin(), records.end(), [&image](const auto& one) { return one.image == image; });
}

/// The digest stays while the key alone changes: what runs is looked at again, not another image.
ImageQuestion question_of(const Pass& pass,
                          const api::UsedImage& used,
                          const std::vector<api::VerifiedImage>& records) {
  api::ImagePolicy policy = api::image_policy(pass.cluster, used.use);
  for (const auto& entry : array_at(pass.cluster.spec, schema::kSpec.imagePullSecrets)) {
    if (const auto* secret = entry.if_object()) {
      policy.pull_secrets.emplace_back(text_at(*secret, schema::kLocalSecretRef.name));
    }
  }
  std::string image = used.image;
  for (const auto& record : records) {
    if (record.image == used.image && record.pinned) {
      image = with_digest(image, record.digest);
    }
  }
  return {pass.cluster.key,
          std::move(image),
          std::move(policy),
          api::service_account_name(pass.cluster)};
}

/// Neither asked for nor running.
void drop_unused(const api::Cluster& cluster,
                 const std::vector<api::UsedImage>& images,
                 std::vector<api::VerifiedImage>& records) {
  const auto running = api::known_releases(cluster);
  std::erase_if(records, [&](const api::VerifiedImage& record) {
    const std::string pinned = with_digest(record.image, record.digest);
    return std::none_of(images.begin(),
                        images.end(),
                        [&](const auto& used) { return used.image == record.image; }) &&
           std::none_of(running.begin(), running.end(), [&](const auto& release) {
             return release.image == pinned;
           });
  });
}

std::string consequence(bool blocks) {
  return blocks ? "Nothing new starts with it."
                : "It runs all the same, because failurePolicy is Warn.";
}

Ways ways_to_verify(const api::UsedImage& used, const Error& error) {
  const api::WayOut edit =
      way::edit(used.path.starts_with("spec.") && !used.path.contains(' ') ? used.path : "spec",
                "To name another image, or to correct the verification");
  if (error.reason == registry::kNotSigned) {
    return {way::repair({}, "Sign the image with cosign sign --key"), edit};
  }
  if (error.kind == ErrorKind::Misconfigured) {
    return {edit};
  }
  return {way::repair({}, "Let the operator reach the registry; it asks again within five minutes"),
          edit};
}

}  // namespace

async::Task<bool> check_images(Pass& pass) {
  const auto images = images_of(pass);
  auto records = pass.workload.images;
  std::vector<std::string> failures;
  bool held = false;
  for (const auto& used : images) {
    const api::ImagePolicy policy = api::image_policy(pass.cluster, used.use);
    pass.facts.images.wanted = pass.facts.images.wanted || policy.enabled;
    if (!policy.enabled || api::is_verified(pass.cluster, used)) {
      continue;
    }
    const ImageAnswer* answer =
        pass.services.images->ask(question_of(pass, used, records), pass.asked);
    if (answer != nullptr && answer->digest) {
      const auto known = find_record(records, used.image);
      const bool pinned = policy.blocks || (known != records.end() && known->pinned);
      api::VerifiedImage record{used.image, *answer->digest, policy.key_id(), pinned};
      if (known != records.end()) {
        *known = std::move(record);
      } else {
        records.push_back(std::move(record));
      }
      continue;
    }
    held = held || policy.blocks;
    if (answer == nullptr) {
      pass.facts.images.asking = true;
      pass.problems.unknown(kFailed);
      continue;
    }
    const Error& error = answer->digest.error();
    std::string message = fmt::format("{} is not verified: {} {}",
                                      used.path,
                                      excerpt(error.message, 170),
                                      consequence(policy.blocks));
    if (policy.blocks) {
      pass.facts.refused = true;
      pass.problem({.reason = kFailed,
                    .message = message,
                    .needs_person = !is_transient(error.kind),
                    .ways = ways_to_verify(used, error)});
    }
    failures.push_back(std::move(message));
    pass.requeue_after(std::max<async::Duration>(answer->next_try - pass.services.clock.now(),
                                                 std::chrono::seconds{1}));
  }
  pass.facts.images.trouble = sentences(failures, 280);
  drop_unused(pass.cluster, images, records);
  if (records != pass.workload.images) {
    pass.workload.images = std::move(records);
    const bool kept = co_await persist(pass);
    if (!kept) {
      co_return false;
    }
  }
  co_return !held;
}

}  // namespace baokeeper::workload
