// Writes one rendered object, or removes one: over what is ours, and over nothing else. One object
// in the way (somebody else's, or refused by the API server) is noted and never keeps the others
// from being repaired.
//
// The first apply of an object carries metadata.resourceVersion "1", which no object ever has. So
// it creates an object that does not exist, and fails with a conflict where one exists
// (test/contract/kube proves it). After a conflict the object is read, and written only when it is
// ours. Otherwise it stays as it is, and a condition with the reason ForeignObject names it.
#pragma once

#include "../pass.hpp"

#include "baokeeper/resources/catalog.hpp"

#include <string>

namespace baokeeper::workload {

enum class NeededWrite { None, Create, Apply, Foreign };

/// Compares with what the store shows. What is being deleted needs none: its end starts the next
/// pass.
NeededWrite needed_write(Pass& pass, const resources::Desired& desired);
/// The same of an object that was rendered with the StatefulSet `live`, from which a StatefulSet
/// keeps its claim templates, replicas and partition. If the store shows another one by now, or
/// none, nothing is written and the pass renders again.
NeededWrite needed_write(Pass& pass, const resources::Desired& desired, const LiveSet& live);

/// Applies it, or notes that somebody else's is in the way. REQUIRES: needed_write() said `how`.
async::Task<void> write_object(Pass& pass, resources::Desired desired, NeededWrite how);

/// The operator deletes it itself, so nobody is blamed when it is made again.
void forget_made(Pass& pass, const kube::Ref& ref);

/// Deletes exactly the object with this UID.
async::Task<void> remove_object(Pass& pass, kube::Ref ref, std::string uid);

}  // namespace baokeeper::workload
