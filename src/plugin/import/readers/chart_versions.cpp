#include "chart_versions.hpp"

#include "baokeeper/base/version.hpp"

#include <algorithm>

namespace baokeeper::plugin::chart {
namespace {

/// The first version of the chart with each version of the server, the newest first. Up to
/// kLastReadChart they come from Chart.yaml and have no gaps. The later ones are what public
/// installations report, so each of them speaks only for itself.
constexpr std::pair<std::string_view, std::string_view> kChartVersions[] = {
    {"0.30.7", "2.7.2"}, {"0.30.4", "2.7.1"}, {"0.30.0", "2.7.0"}, {"0.29.6", "2.6.3"},
    {"0.29.2", "2.6.2"}, {"0.28.6", "2.6.1"}, {"0.28.5", "2.6.0"}, {"0.28.4", "2.5.5"},
    {"0.28.3", "2.5.4"}, {"0.27.2", "2.5.3"}, {"0.26.2", "2.5.2"}, {"0.25.6", "2.5.1"},
    {"0.25.0", "2.5.0"}, {"0.19.3", "2.4.4"}, {"0.19.1", "2.4.3"}, {"0.18.1", "2.4.1"},
    {"0.17.0", "2.4.0"}, {"0.16.3", "2.3.2"}, {"0.16.0", "2.3.1"}, {"0.13.0", "2.2.2"},
    {"0.9.0", "2.2.0"},  {"0.8.0", "2.1.1"},  {"0.7.0", "2.1.0"},  {"0.6.0", "2.0.2"}};
constexpr std::string_view kLastReadChart = "0.29.2";

/// The least version of a range.
std::string least_of(std::string_view range) {
  range.remove_prefix(std::min(range.find_first_not_of("^~>=v "), range.size()));
  std::string least(range.substr(0, range.find_first_not_of("0123456789.")));
  least.erase(least.find_last_not_of('.') + 1);
  return std::ranges::count(least, '.') == 1 ? least + ".0" : least;
}

}  // namespace

ChartFacts facts_of_chart(std::string_view version) {
  const std::string least = least_of(version);
  ChartFacts facts;
  if (!parse_version(least).ok()) {
    return facts;
  }
  facts.may_have_new_values = is_newer(least, kLastReadChart);
  facts.may_have_new_defaults = !is_newer("0.31.0", least);
  facts.has_pebbledb = !is_newer("0.30.0", least);
  for (const auto& [chart, server] : kChartVersions) {
    if (!is_newer(chart, least)) {
      const bool exact =
          parse_version(version).ok() && (!facts.may_have_new_values || chart == least);
      facts.server = exact ? server : "";
      facts.nearest_server = server;
      break;
    }
  }
  return facts;
}

}  // namespace baokeeper::plugin::chart
