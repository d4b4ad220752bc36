// Replicas, volumes for data and audit files, and the storage block.
#include "draft.hpp"

namespace baokeeper::plugin::chart {
namespace {

constexpr Mapping kRaftKeys[] = {
    {"performance_multiplier", kSpec.configuration.raft.performanceMultiplier},
    {"max_entry_size", kSpec.configuration.raft.maxEntrySize},
    {"snapshot_threshold", kSpec.configuration.raft.snapshotThreshold},
    {"snapshot_interval", kSpec.configuration.raft.snapshotInterval},
    {"trailing_logs", kSpec.configuration.raft.trailingLogs},
};

void carry_raft(Draft& draft, const Node& raft) {
  draft.carry(raft, kRaftKeys);
  for (const Node& member : raft.members()) {
    if (is_among(member.name, "path node_id retry_join")) {
      draft.ledger.otherwise(member,
                             "The operator names the servers, stores their data and joins them.");
    } else if (is_among(
                   member.name,
                   "autopilot_reconcile_interval autopilot_update_interval max_transaction_size")) {
      draft.ledger.otherwise(member, "The operator chooses it.");
    } else if (member.name == "autopilot") {
      draft.ledger.no_effect(member,
                             "The server does not read it from this file. The field for it is "
                             "spec.configuration.raft.autopilot.");
    }
  }
  for (const Node& join : raft["retry_join"].blocks()) {
    for (const Node& member : join.members()) {
      if (const Mount* mount = draft.mount_of(member.text())) {
        draft.ledger.otherwise(mount->node,
                               "The operator issues the certificates among the servers.");
      }
    }
  }
}

/// Whether the pod is known to lose what is at `path` when it is deleted.
bool is_ephemeral(const Node& pod, const std::string& path) {
  Node innermost;
  for (const Node& mount : server_container(pod)["volumeMounts"].items()) {
    std::string at = mount["mountPath"].text();
    at.erase(at.find_last_not_of('/') + 1);
    if ((path + "/").starts_with(at + "/") && at.size() >= innermost["mountPath"].text().size()) {
      innermost = mount;
    }
  }
  const auto volumes = pod["spec.volumes"].items();
  return !volumes.empty() && path.starts_with('/') &&
         std::ranges::none_of(volumes, [&](const Node& volume) {
           return volume["name"].text() == innermost["name"].text() &&
                  volume["emptyDir"].value == nullptr && volume["ephemeral"].value == nullptr;
         });
}

/// `move` stops the one server, and migrates its files into Raft.
void carry_files(Draft& draft, const Node& backend) {
  constexpr std::string_view kWhy =
      "The new servers use Raft, and kubectl baokeeper move migrates the data.";
  draft.ledger.add({Fate::Otherwise, backend.path, std::string(kWhy)});
  draft.ledger.carried(backend);
  if (draft.order.pods.size() > 1) {
    draft.cannot_move("Several servers use " + backend.name +
                      " storage, which is made for one. Scale the release to the server whose data "
                      "you want, then import it again.");
  } else if (draft.runs() &&
             is_ephemeral({&draft.order.pods.front(), {}, {}}, draft.made.old.storage_path)) {
    draft.cannot_move(
        "The data is on no persistent volume, so stopping the server would delete it. Copy the "
        "secrets into the new cluster while it runs.");
  }
}

void carry_backend(Draft& draft) {
  auto backends = draft.config["storage"].labelled();
  if (backends.empty()) {
    backends = draft.config["backend"].labelled();
  }
  OldServers& old = draft.made.old;
  old.storage = "raft";
  old.storage_path = "/" + draft.chart + "/data";  // as in the chart's own configuration
  if (backends.empty()) {
    draft.note("The configuration has no storage block, so import assumes Raft.");
  }
  for (const Node& backend : backends) {
    old.storage = backend.name;
    old.storage_path = backend["path"].text(old.storage_path);
    if (backend.name == "raft") {
      carry_raft(draft, backend);
    } else if (is_among(backend.name, "file pebbledb")) {
      carry_files(draft, backend);
    } else {
      draft.ledger.lost(backend, "The operator stores data only in Raft.");
      draft.cannot_move(
          backend.name == "inmem"
              ? "The server keeps its data in memory. Copy the secrets into the new cluster."
              : "The servers keep their data in " + shown(backend.name) +
                    ", and a move takes Raft, file or PebbleDB storage. Migrate the release to "
                    "Raft "
                    "with operator migrate, then import it again.");
    }
  }
}

void carry_audit_volume(Draft& draft) {
  const Node audit = draft.server["auditStorage"];
  if (!is_switched_on(draft, audit)) {
    return;
  }
  const auto& storage = kSpec.auditFileStorage;
  draft.set(storage.mode, "PerServer");
  draft.set(storage.size, "10Gi");
  draft.set(storage.mountPath, "/" + draft.chart + "/audit");
  draft.origins[path_of(storage)] = audit;
  const Mapping keys[] = {{"size", storage.size},
                          {"storageClass", storage.storageClassName},
                          {"mountPath", storage.mountPath}};
  draft.carry(audit, keys);
  for (const auto* part : {"labels", "annotations"}) {
    const Node own = audit[part];
    const Node of_data = draft.server["dataStorage"][part];
    if (own && of_data && *own.value == *of_data.value) {
      draft.ledger.carried(own);
    } else if (own) {
      draft.ledger.lost(own, "spec.storage.metadata is the same for all PVCs of a server.");
    }
  }
}

}  // namespace

void carry_storage(Draft& draft) {
  draft.set(kSpec.replicas, draft.highly_available ? 3 : 1);
  if (draft.highly_available) {
    draft.carry(kSpec.replicas, draft.server["ha.replicas"]);
  }
  const Node data = draft.server["dataStorage"];
  draft.set(kSpec.storage.size, "10Gi");
  if (is_switched_on(draft, data, true)) {
    draft.carry(kSpec.storage.size, data["size"]);
    draft.carry(kSpec.storage.storageClassName, data["storageClass"]);
    draft.carry(kSpec.storage.metadata.labels, draft.structured(data["labels"]));
    draft.carry(kSpec.storage.metadata.annotations, draft.structured(data["annotations"]));
    draft.ledger.otherwise(data["mountPath"],
                           "The operator names the servers, stores their data and joins them.");
  } else {
    draft.note("server.dataStorage is off, but each new server needs a PVC, so it gets 10Gi.");
  }
  carry_audit_volume(draft);
  for (const Node& volume : {data, draft.server["auditStorage"]}) {
    if (volume["accessMode"].text() == "ReadWriteOnce") {
      draft.ledger.carried(volume["accessMode"]);
    } else if (!draft.ledger.is_marked(volume)) {
      draft.ledger.otherwise(volume["accessMode"],
                             "Each server has its PVC alone, as ReadWriteOnce.");
    }
  }
  carry_backend(draft);
  const std::string directory = data["mountPath"].text("/" + draft.chart + "/data");
  if (const Mount* mount = draft.mount_of(directory);
      mount != nullptr && mount->path == directory) {
    draft.ledger.otherwise(mount->node, "The operator gives each server a PVC for its data.");
  }
}

}  // namespace baokeeper::plugin::chart
