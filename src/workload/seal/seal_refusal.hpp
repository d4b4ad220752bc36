// A new cluster whose seal takes no keys, because of a wrong PIN for example. OpenBao notices it
// only when it is initialised, by the operator or by itself, and leaves a volume that nobody can
// ever open. So server 0 gets an empty one and tries again, once something has changed. Not before:
// an HSM locks itself after a few wrong PINs.
#pragma once

#include "../pass.hpp"

namespace baokeeper::workload {

/// REQUIRES: `why` is what the server said to sys/init.
bool is_seal_refusal(const Error& why);
/// The same in the last words of a server that initialised itself, in one line; "" is nothing.
std::string seal_refusal_in(std::string_view words);
async::Task<void> note_seal_refusal(Pass& pass, std::string pod_uid, std::string words);
void forget_seal_refusal(Pass& pass);

/// Whether it was refused, and nothing has changed since that could help. Tells what a person can
/// do.
async::Task<bool> is_still_refused(Pass& pass, std::string pod_uid);
/// Before server 0 is asked again: the others were started with the same credentials, and each
/// would try them.
async::Task<void> end_seal_refusal(Pass& pass);

}  // namespace baokeeper::workload
