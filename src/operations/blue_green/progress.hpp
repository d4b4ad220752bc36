// The small changes that steps make to a record: an attempt that begins, a phase that is entered, a
// Job that ends, servers that retire. Pure; used by next_status() alone.
#pragma once

#include "../record.hpp"
#include "observation.hpp"
#include "step.hpp"

namespace baokeeper::operations::blue_green {

/// What is seen of leaders and of the way back. A way back that closed never opens again.
void note_facts(api::BlueGreenStatus& status, const Observation& seen);

/// The clock of `phase` starts, and its Jobs are counted anew.
void enter(api::BlueGreenStatus& status, api::BlueGreenPhase phase, WallTime now);

/// An upgrade from what serves to what spec asks for; what earlier ones left behind is kept.
api::BlueGreenStatus begun(const Record& record, const Observation& seen, std::string operation_id);
/// No upgrade any more: only which revision serves, what is retired and what failed.
api::BlueGreenStatus ended(const api::BlueGreenStatus& status);

/// One attempt more at the Job of `action`; the first that takes a Blue server out of Raft closes
/// the way back.
void begin_job(api::BlueGreenStatus& status, api::MeshAction action, WallTime now);
void end_job(api::BlueGreenStatus& status);
void fail_job(api::BlueGreenStatus& status, const Step& step, const Observation& seen);

void write_hook(api::BlueGreenStatus& status, const Step& step, const Observation& seen);

/// Green is Blue now: it serves, its release is accepted, Blue's volumes are held.
void finish(Record& record, const Observation& seen);
/// Green is gone; its target is not started again by itself.
void give_up(Record& record, const Step& step, const Observation& seen);

}  // namespace baokeeper::operations::blue_green
