// The order by which the mover pod switches from Vault, and the pod from which it reads the
// leader's volume.
#include "../../at_work.hpp"
#include "../../commands/follow.hpp"
#include "../files/interim.hpp"
#include "../files/scripts.hpp"
#include "../join/old_release.hpp"
#include "from_vault.hpp"

#include "baokeeper/kube/resource.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving {
namespace {

/// For a person to stop the servers, while clients are turned away.
constexpr std::chrono::seconds kStopPatience{300};
/// For the restore's Job to start. The rehearsal had to start one, too.
constexpr std::chrono::seconds kLeastToFetch{30};
constexpr std::chrono::seconds kLeastToRestore{60};
/// While the reader has the volume, Vault can start only on its node.
constexpr std::chrono::seconds kReaderLife{600};
/// That of Vault's image, which gives up root by itself.
constexpr std::int64_t kVaultUser = 100;

std::string reader_name(const Move& move) { return record_name(move) + "-reader"; }

/// Of the server that leads.
Result<std::size_t> find_leader(Move& move) {
  Object order = order_for_old(move);
  order["leader"] = true;
  order["path"] = "sys/health";
  const auto answer = run_step(move, "request", order);
  RETURN_IF_ERROR(answer);
  const auto found = std::ranges::find(move.old.addresses, kube::text_at(*answer, {"address"}));
  return static_cast<std::size_t>(found - move.old.addresses.begin()) % move.old.pods.size();
}

Result<Object> reader_for(Move& move, std::size_t place, std::chrono::seconds rehearsal) {
  const auto pod = read_object(move, move.old.namespace_, "pod", move.old.pods.at(place));
  RETURN_IF_ERROR(pod);
  const std::string claim(kube::text_at(
      files::data_place(kube::object_at(*pod, {"spec"}), move.old.storage_path).volume,
      {"persistentVolumeClaim", "claimName"}));
  const auto found = claim.empty()
                         ? Object()
                         : read_object(move, move.old.namespace_, "persistentvolumeclaim", claim);
  RETURN_IF_ERROR(found);
  return reader_pod(move, *pod, *found, kReaderLife + rehearsal);
}

/// The order's `reader`.
Result<Object> start_reader(VaultRun& run) {
  Move& move = run.move;
  const auto removed = remove_reader(move);
  RETURN_IF_ERROR(removed);
  const auto gone = joining::await_gone(move, move.old.namespace_, "pod", {reader_name(move)});
  RETURN_IF_ERROR(gone);
  const auto place = find_leader(move);
  RETURN_IF_ERROR(place);
  const auto pod = reader_for(move, *place, run.rehearsal);
  RETURN_IF_ERROR(pod);
  const auto started = start_pod(move, *pod);
  RETURN_IF_ERROR(started);
  auto store = find_store(move, reader_name(move));
  RETURN_IF_ERROR(store);
  (*store)["token"] = kube::text_at(*store, {"accessKey"});
  (*store)["pod"] = reader_name(move);
  (*store)["place"] = *place;
  return store;
}

}  // namespace

Result<Object> reader_pod(const Move& move,
                          const Object& server,
                          const Object& claim,
                          std::chrono::seconds life) {
  const Object& spec = kube::object_at(server, {"spec"});
  auto place = files::data_place(spec, move.old.storage_path);
  const auto& modes = kube::array_at(claim, {"spec", "accessModes"});
  const char* obstacle = !place.outlasts_pod()
                             ? "is on no volume that outlasts the pod, so there is no way back"
                         : place.mount.contains("subPathExpr") ? "is mounted with subPathExpr"
                         : std::ranges::count(modes, json::value("ReadWriteOncePod")) > 0
                             ? "is on a volume that no second pod may mount"
                             : nullptr;
  if (obstacle != nullptr) {
    return stopped("The move reads Vault's data from the leader's volume, and " +
                   move.old.storage_path + " of pod " + kube::key_of(server).name + " " + obstacle +
                   ". Move with --address instead.");
  }
  const std::string root = files::as_directory(kube::text_at(place.mount, {"mountPath"}));
  const std::string below = move.progress.contains("files")
                                ? files::as_directory(files::kRaftDirectory)
                                : files::as_directory(move.old.storage_path).substr(root.size());
  Object pod = mover_pod_of(move, reader_name(move));
  Object& own = kube::make_at(pod, {"spec"});
  Object& container = own["containers"].as_array().front().as_object();
  kube::make_at(container, {"resources", "requests"}).erase("ephemeral-storage");
  place.mount["name"] = place.volume["name"] = "vault";
  place.mount["mountPath"] = "/vault";
  place.mount["readOnly"] = true;
  container["volumeMounts"].as_array().emplace_back(std::move(place.mount));
  container["env"].as_array().push_back(
      Object{{"name", "RAFT_STORE"}, {"value", "/vault/" + below + "vault.db"}});
  own["volumes"].as_array().emplace_back(std::move(place.volume));
  own["activeDeadlineSeconds"] = life.count();
  own["tolerations"] = kube::array_at(spec, {"tolerations"});
  files::keep_on_node(own, kube::text_at(spec, {"nodeName"}));
  // Only its owner may read the file. Without an fsGroup, Kubernetes changes nothing on the volume.
  const json::value tree = server;
  const Object& vault = chart::server_container({&tree, {}, {}}).value->as_object();
  Object& context = kube::make_at(own, {"securityContext"});
  const auto user =
      kube::number_at(vault,
                      {"securityContext", "runAsUser"},
                      kube::number_at(spec, {"securityContext", "runAsUser"}, kVaultUser));
  context["runAsUser"] = user;
  context["runAsNonRoot"] = user != 0;
  if (const auto& group = kube::at(spec, {"securityContext", "fsGroup"}); !group.is_null()) {
    context["runAsGroup"] = group;
  }
  // With other labels, the container runtime would label the volume anew and lock Vault out.
  if (const auto& labels = kube::at(spec, {"securityContext", "seLinuxOptions"});
      !labels.is_null()) {
    context["seLinuxOptions"] = labels;
  }
  return pod;
}

Findings check_volumes(Move& move) {
  if (move.release.empty() || move.old.storage != "raft") {
    return {};
  }
  const auto pod = reader_for(move, 0, {});
  return {pod ? Finding{Finding::Grade::Passed,
                        "VolumeReadable",
                        "Vault's data is read from the leader's volume after it has stopped, so "
                        "it moves however busy it is."}
              : Finding{Finding::Grade::Blocks, "VolumeReadable", pod.error().message}};
}

Result<Done> remove_reader(Move& move) {
  return remove_objects(move, move.old.namespace_, {"pod/" + reader_name(move)});
}

Result<Object> switch_order(VaultRun& run) {
  Move& move = run.move;
  const auto limit = timeout_of(move.request);
  RETURN_IF_ERROR(limit);
  const Absence absent = operator_absence(
      move.world.kubectl.run(with_operator_calls({})), {move.namespace_}, move.request);
  if (!absent.empty()) {
    return stopped(absent.text() + " Vault serves as before.");
  }
  Object order = snapshot_order(run);
  order["task"] = "vault";
  order["cluster"] = named_object(kube::kOpenBaoClusters, move.name, move.namespace_);
  order["services"] = kube::array_at(move.progress, {"addresses", "services"});
  order["fetchSeconds"] = std::max(kLeastToFetch, run.rehearsal).count();
  order["restoreSeconds"] = (kLeastToRestore + 3 * run.rehearsal).count();
  if (move.release.empty()) {
    order["stopSeconds"] = std::min(*limit / 2, kStopPatience).count();
    order["sure"] = move.request.has("yes");
    return order;
  }
  auto reader = start_reader(run);
  if (!reader) {
    static_cast<void>(remove_reader(move));  // it also ends by itself
    return reader.error();
  }
  order["reader"] = std::move(*reader);
  return order;
}

}  // namespace baokeeper::plugin::moving
