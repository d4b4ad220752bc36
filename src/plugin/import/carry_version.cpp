// Version and image. New servers can join only servers of their own version.
#include "draft.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"

namespace baokeeper::plugin::chart {
namespace {

constexpr std::string_view kAssumedVersion = "2.6.2";
constexpr std::string_view kVersionAfterVault = "2.6.2";
constexpr std::string_view kOldestOperated = "2.4.0";

/// "2.6.2" of "v2.6.2-ubi@sha256:..."; "" for a tag such as latest.
std::string version_in(std::string_view tag) {
  tag = tag.substr(0, tag.find('@'));
  tag.remove_prefix(tag.starts_with('v') ? 1 : 0);
  const bool early = has_text(tag, "-beta") || has_text(tag, "-alpha") || has_text(tag, "-rc");
  tag = early ? tag : tag.substr(0, tag.find_first_of("-+_"));
  return parse_version(tag).ok() && !looks_secret(tag) ? std::string(tag) : "";
}

struct OldServer {
  std::string image;
  std::string version;          // "" where it is unknown
  std::string_view labelled{};  // "openbao" or "vault", where the server has labelled its pod
};

OldServer server_of_pod(const json::value& object) {
  const Node pod{&object, {}, {}};
  OldServer server;
  server.image = server_container(pod)["image"].text();
  const Node labels = pod["metadata.labels"];
  server.labelled = labels[api::kVersionLabel] ? "openbao" : labels["vault-version"] ? "vault" : "";
  server.version = version_in(either(labels[api::kVersionLabel], labels["vault-version"]).text());
  server.version = server.version.empty() ? version_in(image_tag(server.image)) : server.version;
  return server;
}

OldServer running_server(Draft& draft) {
  const OldServer first = server_of_pod(draft.order.pods.front());
  for (const auto& pod : draft.order.pods) {
    if (server_of_pod(pod).version != first.version) {
      draft.made.refused.emplace_back(
          "The old servers run different versions. Finish their upgrade, then import again.");
      break;
    }
  }
  return first;
}

OldServer server_of_values(Draft& draft) {
  const Node image = draft.server["image"];
  const bool openbao = draft.chart == "openbao";
  std::string repository =
      image["repository"].text(openbao ? "openbao/openbao" : "hashicorp/vault");
  const std::string registry =
      image["registry"].text(image["registry"].value == nullptr && openbao ? "quay.io" : "");
  const auto first = repository.substr(0, repository.find('/'));
  repository = registry.empty() || has_text(first, ".") ? repository : registry + "/" + repository;
  std::string tag = image["tag"].text(version_in(draft.order.source.app_version));
  if (tag.empty() && !(tag = draft.facts.server).empty()) {
    draft.note("spec.version is " + tag +
               ", which import knows as the default of that chart version.");
  }
  if (tag.empty() && draft.facts.may_have_new_values) {
    draft.version_is_open = true;
    tag = draft.facts.nearest_server;
  }
  return {repository + ":" + (tag.empty() ? std::string(kAssumedVersion) : tag), version_in(tag)};
}

/// People give their own images any name, so that counts last.
bool runs_vault(const Draft& draft, const OldServer& old) {
  if (!old.labelled.empty()) {
    return old.labelled == "vault";
  }
  const auto program = std::string_view(old.image).substr(old.image.rfind('/') + 1);
  return !has_text(program, "bao") && !has_text(old.image, "openbao/") &&
         (draft.chart == "vault" || has_text(old.image, "hashicorp/vault") ||
          (has_text(program, "vault") && old.version.starts_with("1.")));  // OpenBao began with 2
}

void replace_vault(Draft& draft, const OldServer& old) {
  draft.made.old.vault = true;
  draft.set(kSpec.version, kVersionAfterVault);
  draft.ledger.otherwise(draft.server["image"], "The new servers run OpenBao instead of Vault.");
  draft.note("The servers are Vault's, so spec.version is OpenBao " +
             std::string(kVersionAfterVault) + ", which still has LDAP built in.");
  const std::string tag(image_tag(old.image));
  if (has_text(old.image, "vault-enterprise") || has_text(tag, "-ent") || has_text(tag, "_ent")) {
    draft.cannot_move(
        "The servers run Vault Enterprise, whose data a move does not take. Copy the secrets into "
        "the new cluster.");
  }
}

}  // namespace

void carry_version(Draft& draft) {
  const OldServer old = draft.runs() ? running_server(draft) : server_of_values(draft);
  const Node image = draft.server["image"];
  draft.made.old.version = old.version;
  draft.set(kSpec.profile, "Development");
  draft.note("spec.profile is Development, because Hardened refuses much that the chart allows.");
  draft.ledger.otherwise(image["pullPolicy"], "Nodes pull the image when they lack it.");
  const auto program = std::string_view(old.image).substr(old.image.rfind('/') + 1);
  if (runs_vault(draft, old)) {
    replace_vault(draft, old);
    return;
  }
  const std::string version = old.version.empty() ? std::string(kAssumedVersion) : old.version;
  draft.set(kSpec.version, version);
  if (old.version.empty()) {
    draft.note("Nothing says which version the servers run, so spec.version is " + version +
               ". For a move it must be the one that bao status shows.");
  }
  if (api::is_before(version, kOldestOperated)) {
    draft.cannot_move("The servers run OpenBao " + version + ", and the operator needs " +
                      std::string(kOldestOperated) +
                      " or later. Upgrade the release, then import it again.");
    draft.set(kSpec.version, kAssumedVersion);
    draft.note("spec.version is " + std::string(kAssumedVersion) + " instead of " + version + ".");
    draft.carry(
        kSpec.image,
        json::value(old.image.substr(0,
                                     old.image.size() - program.size() +
                                         std::min(program.find_first_of(":@"), program.size())) +
                    ":" + std::string(kAssumedVersion)),
        image);
    return;
  }
  draft.carry(kSpec.image, json::value(old.image), image);
}

void leave_version_open(Draft& draft) {
  if (!draft.version_is_open || draft.made.old.vault) {
    return;
  }
  draft.set(kSpec.version, kFillIn);
  if (const std::string image(text_at(draft.spec, kSpec.image)); !image.empty()) {
    draft.set(kSpec.image, image.substr(0, image.rfind(':') + 1) + std::string(kFillIn));
  }
  draft.note(
      "import does not know which OpenBao this version of the chart installs. bao status "
      "shows it, and so does an import of the running release.");
}

}  // namespace baokeeper::plugin::chart
