// The services that perform() chooses from, by what they change, and how an error reads as an
// Outcome. Contracts: Act in step.hpp. Lifetime: as in perform.hpp. Reactor thread only.
#pragma once

#include "../job/make_once.hpp"
#include "perform.hpp"

#include <string>

namespace baokeeper::operations::blue_green {

// Jobs. REQUIRES: status.job, or of the hook its receipt.
async::Task<Outcome> create_executor_job(const Services& services,
                                         api::Cluster cluster,
                                         Record record,
                                         Memory& memory);
async::Task<Outcome> delete_executor_job(const Services& services,
                                         api::Cluster cluster,
                                         Record record,
                                         Memory& memory);
async::Task<Outcome> create_hook_job(const Services& services,
                                     api::Cluster cluster,
                                     Record record,
                                     Memory& memory);

}  // namespace baokeeper::operations::blue_green
