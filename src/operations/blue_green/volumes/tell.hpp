// Events, audit lines and metrics of a replacement of volumes. It has its own, so that it does not
// count as an upgrade. Reactor thread only.
#pragma once

#include "../../record.hpp"
#include "../../teller.hpp"
#include "../step.hpp"

namespace baokeeper::operations::blue_green {

/// Tells of its beginning, its end and the steps that only it has. REQUIRES: `before` or `after`
/// replaces volumes
void tell_replacement(const Teller& teller,
                      const Step& step,
                      const api::BlueGreenStatus& before,
                      const api::BlueGreenStatus& after);

}  // namespace baokeeper::operations::blue_green
