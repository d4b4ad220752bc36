// What a restore with spec.secretsFor sends in the place of the staged snapshot: the same data with
// the empty copy's recovery key (snapshot/graft.hpp). Reactor thread only.
#pragma once

#include "staged_file.hpp"

#include "baokeeper/bao/client.hpp"
#include "baokeeper/snapshot/graft.hpp"

#include <cstdint>
#include <memory>

namespace baokeeper::job {

struct Grafted {
  std::unique_ptr<bao::Stream> content;  // reads the staged file, which outlives it
  std::uint64_t size = 0;
};

/// Changes nothing at the server `at`. Reason SealMismatch: its seal does not open the snapshot.
async::Task<Result<Grafted>> graft_for(bao::Client& client,
                                       bao::Endpoint at,
                                       bao::Token token,
                                       const StagedFile& file,
                                       snapshot::Keep keep = snapshot::is_for_copy);

}  // namespace baokeeper::job
