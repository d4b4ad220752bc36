// Whether new servers could join the old ones: the operator's own checks as a dry run, and what
// only the command can know.
#include "../../kubectl/api_group.hpp"
#include "move_from.hpp"
#include "old_release.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace joining {
namespace {

/// What is in the new namespace and might have a name of the new servers, without its content.
Result<json::array> namesakes(Move& move) {
  const auto all = list_objects(move, move.namespace_, "statefulsets,pods,persistentvolumeclaims");
  RETURN_IF_ERROR(all);
  json::array found;
  for (const Object& object : *all) {
    const std::string name = kube::key_of(object).name;
    if (name.find(move.name) != std::string::npos) {
      found.emplace_back(
          Object{{"kind", kube::text_at(object, {"kind"})}, {"metadata", Object{{"name", name}}}});
    }
  }
  return found;
}

Result<Findings> dry_run(Move& move) {
  auto objects = namesakes(move);
  RETURN_IF_ERROR(objects);
  Object order = order_for_old(move);
  order["manifest"] = joining_manifest(move);
  order["raft"] = move.old.storage == "raft";
  order["objects"] = std::move(*objects);
  const auto answer = run_step(move, "check-join", order);
  RETURN_IF_ERROR(answer);
  return findings_in(*answer);
}

/// The operator checks again, so it has to skip what the person skips.
void pass_on_skips(Move& move, const Findings& findings) {
  for (const Finding& finding : findings) {
    if (!finding.skip.empty() && is_skipped(move, finding.skip)) {
      json::value& skipped = kube::make_at(move.manifest, {"spec", "upgrade"})["skipChecks"];
      (skipped.is_array() ? skipped.get_array() : skipped.emplace_array())
          .emplace_back(finding.skip);
    }
  }
}

Findings check_name(Move& move) {
  const auto found =
      read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name);
  if (found && found->empty()) {
    return {};
  }
  return {{Finding::Grade::Blocks,
           "ClusterNameFree",
           found ? "OpenBaoCluster " + move.name + " exists already in namespace " +
                       move.namespace_ + ". Choose another name with --name."
                 : found.error().message}};
}

}  // namespace
}  // namespace joining

Findings check_join(Move& move) {
  auto checked = joining::dry_run(move);
  Findings findings =
      checked ? std::move(*checked)
              : Findings{{Finding::Grade::Blocks, "OldServersAnswer", checked.error().message}};
  joining::pass_on_skips(move, findings);
  std::ranges::move(joining::check_name(move), std::back_inserter(findings));
  return findings;
}

}  // namespace baokeeper::plugin::moving
