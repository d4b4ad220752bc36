// Version and image. New servers can join only servers of their own version.
#include "draft.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/least_versions.hpp"
#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/version.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// The first version of the OpenBao chart with each version of the server, the newest first.
constexpr std::pair<std::string_view, std::string_view> kChartVersions[] = {
    {"0.29.2", "2.6.2"}, {"0.28.6", "2.6.1"}, {"0.28.5", "2.6.0"}, {"0.28.4", "2.5.5"},
    {"0.28.3", "2.5.4"}, {"0.27.2", "2.5.3"}, {"0.26.2", "2.5.2"}, {"0.25.6", "2.5.1"},
    {"0.25.0", "2.5.0"}, {"0.19.3", "2.4.4"}, {"0.19.1", "2.4.3"}, {"0.18.1", "2.4.1"},
    {"0.17.0", "2.4.0"}, {"0.16.3", "2.3.2"}, {"0.16.0", "2.3.1"}, {"0.13.0", "2.2.2"},
    {"0.9.0", "2.2.0"},  {"0.8.0", "2.1.1"},  {"0.7.0", "2.1.0"},  {"0.6.0", "2.0.2"}};
constexpr std::string_view kAssumedVersion = kChartVersions[0].second;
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

std::string version_of_chart(const Source& source) {
  if (source.chart == "openbao" && !version_in(source.chart_version).empty()) {
    for (const auto& [chart, server] : kChartVersions) {
      if (!is_newer(chart, version_in(source.chart_version))) {
        return std::string(server);
      }
    }
  }
  return {};
}

struct OldServer {
  std::string image;
  std::string version;  // "" where it is unknown
};

OldServer server_of_pod(const json::value& object) {
  const Node pod{&object, {}, {}};
  OldServer server;
  server.image = server_container(pod)["image"].text();
  const Node labels = pod["metadata.labels"];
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
  if (tag.empty() && !(tag = version_of_chart(draft.order.source)).empty()) {
    draft.note("spec.version is " + tag +
               ", which import knows as the default of that chart version.");
  }
  // A tag that names no version is replaced, so that image and spec.version agree.
  const std::string version = version_in(tag);
  return {repository + ":" + (version.empty() ? std::string(kAssumedVersion) : tag), version};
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
  if (!has_text(program, "bao") && (has_text(program, "vault") || draft.chart == "vault")) {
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

}  // namespace baokeeper::plugin::chart
