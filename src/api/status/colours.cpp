// Which servers there are, and which of them serve.
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::api {
namespace {

// Phases in which Green's StatefulSet may exist.
bool has_green(BlueGreenPhase phase) { return phase >= BlueGreenPhase::DeployingGreen; }

}  // namespace

std::string revision_of(std::string_view version,
                        std::string_view image,
                        int replicas,
                        std::string_view attempt) {
  constexpr std::size_t kDigits = 16;
  std::string text = fmt::format("version={}\nimage={}\nreplicas={}\n", version, image, replicas);
  text += attempt.empty() ? "" : fmt::format("attempt={}\n", attempt);
  return sha256_hex(text).substr(0, kDigits);
}

std::string workload_name(std::string_view cluster, std::string_view revision) {
  return revision.empty() ? std::string(cluster) : fmt::format("{}-{}", cluster, revision);
}

const std::string& shown(const BlueGreenStatus& status, Side side) {
  if (replaces_volumes(status)) {
    static const std::string kOld = "the old volumes";
    static const std::string kNew = "the new volumes";
    return side == Side::Blue ? kOld : kNew;
  }
  const Colour& colour = side == Side::Blue ? status.blue : status.green;
  return status.blue.version == status.green.version ? colour.image : colour.version;
}

bool is_active(const BlueGreenStatus& status) {
  return status.phase.value_or(BlueGreenPhase::Idle) != BlueGreenPhase::Idle;
}

bool replaces_volumes(const BlueGreenStatus& status) {
  return is_active(status) && status.replacement &&
         status.replacement->result == Replacement::Result::Running;
}

bool replaces_one_volume(const BlueGreenStatus& status) {
  return replaces_volumes(status) && !status.replacement->server.empty();
}

std::string serving_revision(const Cluster& cluster) {
  const auto& status = object_at(cluster.status, schema::kStatus.blueGreen);
  const bool without = !text_at(status, schema::kBlueGreenStatus.blueControllerRevision).empty();
  return without ? std::string()
                 : std::string(text_at(status, schema::kBlueGreenStatus.blueRevision));
}

Colour serving_colour(const Cluster& cluster) {
  const auto status = blue_green_colours(cluster);
  Colour colour;
  colour.revision = serving_revision(cluster);
  if (const auto release = cluster.release()) {
    colour.version = release->version;
    colour.image = release->image;
  }
  colour.replicas = static_cast<int>(cluster.replicas());
  if (!status) {
    return colour;
  }
  if (is_active(*status)) {
    const Colour& frozen = status->blue;
    colour.version = frozen.version.empty() ? colour.version : frozen.version;
    colour.image = frozen.image.empty() ? colour.image : frozen.image;
    colour.replicas = frozen.replicas > 0 ? frozen.replicas : colour.replicas;
  }
  return colour;
}

std::optional<Colour> green_colour(const Cluster& cluster) {
  const auto status = blue_green_colours(cluster);
  if (!status || status->green.revision.empty() ||
      !has_green(status->phase.value_or(BlueGreenPhase::Idle))) {
    return std::nullopt;
  }
  return status->green;
}

Colour traffic_colour(const Cluster& cluster) {
  const auto status = blue_green_colours(cluster);
  if (status && status->traffic == Side::Green) {
    if (auto green = green_colour(cluster)) {
      return *green;
    }
  }
  return serving_colour(cluster);
}

std::vector<Colour> rendered_colours(const Cluster& cluster) {
  const auto status = blue_green_colours(cluster);
  const auto removing = status ? status->removing : std::nullopt;
  std::vector<Colour> colours;
  if (removing != Side::Blue) {
    colours.push_back(serving_colour(cluster));
  }
  if (auto green = green_colour(cluster); green && removing != Side::Green) {
    colours.push_back(*green);
  }
  return colours;
}

}  // namespace baokeeper::api
