#include "baokeeper/base/render_report.hpp"

#include <algorithm>

namespace baokeeper {
namespace {

constexpr std::string_view kEmpty = "data-directory=empty";
constexpr std::string_view kUsed = "data-directory=used";
constexpr std::string_view kConfig = "config=";
constexpr std::string_view kVolume = "volume=told";
constexpr std::string_view kServing = "serving=told";
constexpr Reason kWaits = "EmptyVolume";

}  // namespace

std::string RenderReport::text() const {
  if (waits_for_name) {
    return std::string(kWaits);
  }
  std::string words(data_directory_empty ? kEmpty : kUsed);
  if (!config_hash.empty()) {
    words.append(" ").append(kConfig).append(config_hash);
  }
  if (tells_room) {
    words.append(" ").append(kVolume);
  }
  if (watches) {
    words.append(" ").append(kServing);
  }
  return words;
}

RenderReport parse_render_report(std::string_view message) {
  RenderReport report;
  report.tells_room = report.watches = false;
  while (!message.empty()) {
    const std::size_t end = std::min(message.find(' '), message.size());
    const std::string_view word = message.substr(0, end);
    if (word == kEmpty) {
      report.data_directory_empty = true;
    } else if (word == kWaits) {
      report.data_directory_empty = report.waits_for_name = true;
    } else if (word == kVolume) {
      report.tells_room = true;
    } else if (word == kServing) {
      report.watches = true;
    } else if (word.starts_with(kConfig)) {
      report.config_hash = word.substr(kConfig.size());
    }
    message.remove_prefix(std::min(end + 1, message.size()));
  }
  return report;
}

}  // namespace baokeeper
