// Stands in for the examiner of a rehearsal, whose inventories need more of OpenBao than the
// simulated servers have. Like the real one, each stage after the first waits until the copy leads
// anew. It moves no data: stories with real servers show that. Reactor thread only.
#pragma once

#include "sim/bao/fleet.hpp"
#include "sim/bao/node/program.hpp"

#include <map>
#include <string>

namespace baokeeper::sim {

bool is_examiner(const kube::Object& pod);

/// Lifetime: a local of the pod's program; what it is given outlives it.
class PlayedExaminer {
 public:
  /// `breaks`: by version, the difference that a copy of that version shows.
  PlayedExaminer(async::Clock& clock,
                 Fleet& fleet,
                 const kube::Object& pod,
                 const std::map<std::string, std::string>& breaks);

  async::Task<ProgramEnd> next_stage();

 private:
  async::Clock& clock_;
  Fleet& fleet_;
  const std::map<std::string, std::string>& breaks_;
  std::string copy_;        // "namespace/name"
  std::string leadership_;  // at the end of the last stage
  int stages_ = 0;
};

}  // namespace baokeeper::sim
