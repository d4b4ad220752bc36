// Takes what must outlive the old release out of it, so that removing the release in the usual way
// leaves that. The record has no object's content:
//
//   kept.objects  {title, resource, name, marks} for each
//   kept.foreign  the names of Services that were changed, and that somebody else keeps
//   kept.keeper   Helm, Argo CD, Flux, or ""
//   kept.homes    the namespaces in which Helm's record may be; none where Helm has not installed
//   kept.unread   kinds that the person may not list
//   kept.failed   what is still the release's although it should not be, in whole sentences
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// `services`: as in the record's addresses.services. It changes nothing.
Findings check_take_out(Move& move, const Object& stateful_set, const json::array& services);
Result<Done> take_out_of_release(Move& move);
/// Gives them back to the release.
Result<Done> put_into_release(Move& move);
/// Those of the record that still exist, as they are now.
Result<std::vector<Object>> read_kept_objects(Move& move);

}  // namespace baokeeper::plugin::moving
