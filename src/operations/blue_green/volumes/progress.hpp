// What status.blueGreen says when a replacement of volumes begins and ends. Pure.
#pragma once

#include "../../record.hpp"
#include "../observation.hpp"
#include "../step.hpp"

namespace baokeeper::operations::blue_green {

api::BlueGreenStatus begun_replacement(const Record& record,
                                       const Observation& seen,
                                       std::string operation_id);
/// REQUIRES: `step` is Done or GiveUp, and a replacement is under way
void end_replacement(Record& record, const Step& step, const Observation& seen);

/// A new request for a replacement that has stopped is used up by the retry.
void answer_request(api::Replacement& replacement, const Observation& seen);
void ignore_request(Record& record, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
