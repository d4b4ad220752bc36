// The second Secret with the seal key, <c>-unseal-key-copy: whoever loses the first one by accident
// loses nothing, also while no operator runs that has seen the key. It lies in the same namespace,
// so that nobody may read it who may not read the first.
#pragma once

#include "../pass.hpp"

#include "baokeeper/resources/secrets.hpp"

namespace baokeeper::workload {

/// The first Secret, made anew from memory. REQUIRES: memory has the key.
resources::Desired known_seal_key(const Pass& pass);

/// Takes the key into memory from the copy, where memory has none and the copy is the key that the
/// data is sealed with, as far as status tells. False: the copy could not be read, which is noted.
async::Task<bool> recall_seal_key(Pass& pass);

/// Whether data is, or is about to be, sealed with the key. Before that nobody needs a copy.
bool wants_seal_key_copy(const Pass& pass);

/// The copy has this key as well, from now on. False: not yet.
async::Task<bool> add_to_copy(Pass& pass, Sensitive<std::string> key);

/// Makes the copy where there is none, or another key is in it, which stays there under another
/// name. Asked again once an hour, and whenever the first Secret had to be made. A failure is noted
/// and stops nothing. REQUIRES: memory has the key that the data is sealed with.
async::Task<void> keep_seal_key_copy(Pass& pass);

/// Servers of a move have the data, and may seal it with the key at any election.
bool seals_moved_data(const Pass& pass);

}  // namespace baokeeper::workload
