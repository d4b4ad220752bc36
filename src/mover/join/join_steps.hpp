// The steps of a move from OpenBao's chart, and of the migration of file storage.
#pragma once

#include "../step.hpp"

namespace baokeeper::mover {

/// The operator's checks before a move, as `findings`. The order has `manifest`, `raft`
/// and `objects`, as operations::MoveTrial describes them.
StepResult check_join(Tools& tools, json::object order);

/// Whether `keys` open `entry`, which is the sealed root key as the storage has it, in base64.
StepResult verify_stored_keys(Tools& tools, json::object order);

/// `issuers` has the issuer in identity/oidc/config of each namespace that names one, by the
/// namespace's path; `namespaces` lists all but the root, and `unread` those that did not tell. It
/// fails where the token could not write an issuer again.
StepResult read_issuers(Tools& tools, json::object order);

}  // namespace baokeeper::mover
