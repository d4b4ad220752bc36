// A cluster whose data comes from servers elsewhere (spec.moveFrom). The move itself is an
// operation (src/operations/move_in); here is what the servers' objects need for it, and the moment
// in which the cluster has its data and becomes one as any other. Lifetime: Pass outlives every
// call. Reactor thread only.
#pragma once

#include "../pass.hpp"

#include "baokeeper/resources/inputs.hpp"
#include "baokeeper/servers/raft.hpp"

namespace baokeeper::workload {

/// Fills in whom new servers join. False: that is not known now, which is noted.
async::Task<bool> name_old_servers(Pass& pass, resources::Inputs& inputs);

/// The server that leads by the move's status, old or new, with the token of spec.moveFrom.
async::Task<Result<servers::Leader>> leader_of_move(Pass& pass);

/// In the place of an initialisation. Once one of our servers leads with the data, gives the
/// operator its own login there, and then calls the cluster initialised.
async::Task<void> receive_data(Pass& pass);

/// The move was taken back, and the servers go with their data: this is an empty cluster again.
async::Task<void> forget_data(Pass& pass);

}  // namespace baokeeper::workload
