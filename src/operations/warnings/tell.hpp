// Events and metrics of warnings.
#pragma once

#include "memory.hpp"

#include "baokeeper/operations/operations.hpp"

namespace baokeeper::operations::warnings {

/// One Event for each warning that has begun or ended. Status is what prevents a second one.
void tell_changes(const Services& services,
                  const api::Cluster& cluster,
                  const api::WarningsStatus& before,
                  const api::WarningsStatus& after);

/// The series that the alerts read, from status alone, so that they outlast a restart.
void measure_warnings(const Services& services,
                      const api::Cluster& cluster,
                      const api::WarningsStatus& status);

/// The figures as they were last read. `memory_limit`: the leader's; nothing where no leader
/// answers, and then the figures go, because they are not known any more.
void measure_figures(const Services& services,
                     const api::Cluster& cluster,
                     const Memory& memory,
                     const std::optional<std::string>& memory_limit);

}  // namespace baokeeper::operations::warnings
