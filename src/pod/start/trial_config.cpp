#include "trial_config.hpp"

#include "../serving/server_files.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::pod {
namespace {

constexpr int kTrialClusterPort = 8204;

}  // namespace

bool needs_trial(std::string_view config) {
  const auto is_seal = [](std::string_view line) { return line.starts_with("seal "); };
  return read_watched_config(config).forwards_reads &&
         std::ranges::count_if(lines_of(config), is_seal) == 1;
}

bool joins_without_vote(std::string_view config) {
  return config.find("\n  retry_join_as_non_voter = true\n") != std::string_view::npos;
}

std::string trial_config(std::string_view config) {
  std::string made;
  std::string_view block;  // the first line of the outermost one
  for (const std::string_view line : lines_of(config)) {
    block = line.starts_with(' ') || line == "}" ? block : line;
    if (block.starts_with("listener ") || block.starts_with("disable_standby_reads ") ||
        (block.starts_with("storage ") && line.starts_with("  performance_multiplier "))) {
      continue;
    }
    made.append(line) += '\n';
    if (line.starts_with("storage ")) {
      made += "  performance_multiplier = 10\n";
    }
  }
  return made + fmt::format(
                    "listener \"tcp\" {{\n"
                    "  address         = \"127.0.0.1:{}\"\n"
                    "  cluster_address = \"127.0.0.1:{}\"\n"
                    "  tls_disable     = 1\n"
                    "}}\n",
                    kTrialPort,
                    kTrialClusterPort);
}

}  // namespace baokeeper::pod
