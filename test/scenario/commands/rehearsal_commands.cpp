#include "scenario/commands/rehearsal_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"

#include <fmt/format.h>

namespace baokeeper::scenario {
namespace {

/// breaks VERSION [WORDS]: the examiner finds this difference in a copy of that version, or none.
std::string set_break(Stage& stage, std::istringstream& arguments) {
  std::string version;
  arguments >> version;
  auto& breaks = stage.world().kubelet().breaks;
  breaks[version] = rest_of(arguments);
  std::erase_if(breaks, [](const auto& entry) { return entry.second.empty(); });
  return {};
}

/// rehearsal NAME PHASE|none: until status.rehearsal has that phase, or is gone.
std::string await_rehearsal(Stage& stage, std::istringstream& arguments) {
  std::string name;
  std::string wanted;
  arguments >> name >> wanted;
  const auto has_phase = [&] {
    const auto cluster = stage.world().object(kube::kOpenBaoClusters, name);
    const auto phase = kube::text_at(cluster, {"status", "rehearsal", "phase"});
    return (phase.empty() ? "none" : phase) == wanted;
  };
  const bool reached = stage.wait(has_phase, std::chrono::minutes{30});
  return stage.take_notices() +
         (reached ? "" : fmt::format("the rehearsal of {} did not reach {}\n", name, wanted));
}

}  // namespace

std::optional<std::string> perform_rehearsal_command(Stage& stage,
                                                     const std::string& name,
                                                     std::istringstream& arguments) {
  if (name == "breaks") {
    return set_break(stage, arguments);
  }
  if (name == "rehearsal") {
    return await_rehearsal(stage, arguments);
  }
  return std::nullopt;
}

}  // namespace baokeeper::scenario
