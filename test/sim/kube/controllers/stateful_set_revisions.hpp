// The revisions of a StatefulSet: its templates as ControllerRevision objects, and the pods and
// claims made from them. Pure but for the server it reads and writes. Source:
// pkg/controller/statefulset/stateful_set_utils.go, pkg/controller/history.
#pragma once

#include "sim/kube/api_server.hpp"

#include <string>

namespace baokeeper::sim {

inline constexpr Resource kControllerRevisions{
    "apps", "v1", "controllerrevisions", "ControllerRevision"};
inline constexpr std::string_view kRevisionLabel = "controller-revision-hash";

/// "name-hash" of the set's present template; what pods made from it carry as
/// controller-revision-hash.
std::string revision_name(const Object& stateful_set);

/// Stores the present template as a ControllerRevision when there is none yet, or makes it the
/// newest again. Gives its name.
std::string record_revision(ApiServer& server, const Object& stateful_set);
/// The template that `revision` stands for; the set's present one when the revision is not known.
Object template_of(const ApiServer& server,
                   const Object& stateful_set,
                   const std::string& revision);

/// The pod of one ordinal, made from `pod_template`.
Object pod_of(const Object& stateful_set,
              const Object& pod_template,
              const std::string& revision,
              int ordinal);
/// The claims of one ordinal, by the set's volumeClaimTemplates.
std::vector<Object> claims_of(const Object& stateful_set, int ordinal);
/// The ordinal of a pod of this set by its name, or -1.
int ordinal_of(const Object& stateful_set, const Object& pod);

}  // namespace baokeeper::sim
