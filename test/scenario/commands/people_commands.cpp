#include "scenario/commands/people_commands.hpp"

#include "scenario/promises/least_rights.hpp"
#include "scenario/reading.hpp"
#include "scenario/refusal.hpp"
#include "scenario/stage.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <regex>
#include <stdexcept>
#include <utility>

namespace baokeeper::scenario {
namespace {

bool is_written_by_operator(const kube::Object& object, const char* part, std::string_view key) {
  const std::string owned_part = fmt::format("f:{}", part);
  const std::string owned_key = fmt::format("f:{}", key);
  return std::ranges::any_of(
      kube::array_at(object, {"metadata", "managedFields"}), [&](const kube::json::value& entry) {
        const auto& manager = entry.as_object();
        return kube::text_at(manager, {"manager"}).starts_with("baokeeper") &&
               kube::object_at(manager, {"fieldsV1", "f:metadata", owned_part}).contains(owned_key);
      });
}

void patch_manifest(kube::Object& manifest, const kube::Object& patch) {
  for (const auto& member : patch) {
    if (member.value().is_null()) {
      manifest.erase(member.key());
    } else if (member.value().is_object()) {
      patch_manifest(kube::make_at(manifest, {member.key()}), member.value().get_object());
    } else {
      manifest[member.key()] = member.value();
    }
  }
}

/// "[OpenBaoRestore] NAME": without the kind it is a cluster.
kube::Ref cluster_or_restore(std::istringstream& arguments) {
  std::string name;
  arguments >> name;
  if (name != kube::kOpenBaoRestores.kind) {
    return ref(kube::kOpenBaoClusters, name);
  }
  arguments >> name;
  return ref(kube::kOpenBaoRestores, name);
}

std::string kind_and_name(const kube::Ref& ref) {
  return fmt::format("{} {}", ref.resource.kind, ref.key.name);
}

}  // namespace

kube::Object manifest_of(const kube::Object& object) {
  kube::Object manifest{{"spec", kube::at(object, {"spec"})}};
  for (const auto* part : {"labels", "annotations"}) {
    for (const auto& entry : kube::object_at(object, {"metadata", part})) {
      if (!is_written_by_operator(object, part, entry.key()) &&
          !entry.key().starts_with("velero.io/")) {
        kube::make_at(manifest, {"metadata", part})[entry.key()] = entry.value();
      }
    }
  }
  return manifest;
}

PeopleCommands::PeopleCommands(Stage& stage, World& world, Invariants& invariants)
    : stage_(stage), world_(world), invariants_(invariants) {
  observer_ = world_.server.store().observe([this](const sim::Change& change) {
    const kube::Resource& kind = change.ref.resource;
    if (change.type == sim::Change::Type::Deleted &&
        (kind == kube::kOpenBaoClusters || kind == kube::kOpenBaoRestores)) {
      deleted_[kind_and_name(change.ref)] = change.object;
    }
  });
}

std::optional<std::string> PeopleCommands::perform(const std::string& name,
                                                   std::istringstream& arguments) {
  using Command = std::string (PeopleCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"apply-again", &PeopleCommands::apply_again},
      {"delete-and-apply", &PeopleCommands::delete_and_apply},
      {"velero-backup", &PeopleCommands::back_up},
      {"lose-namespace", &PeopleCommands::lose_namespace},
      {"velero-restore", &PeopleCommands::restore},
      {"velero", &PeopleCommands::velero},
      {"copied-from", &PeopleCommands::copied_from},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

/// apply-again [OpenBaoRestore] NAME [JSON]: a person, or Git, creates the deleted cluster or
/// restore from the manifest that it had last. JSON is merged over that.
std::string PeopleCommands::apply_again(Arguments& arguments) {
  const kube::Ref target = cluster_or_restore(arguments);
  const auto last = deleted_.find(kind_and_name(target));
  if (last == deleted_.end()) {
    throw std::runtime_error(kind_and_name(target) + " was never deleted");
  }
  kube::Object manifest = manifest_of(*last->second);
  if (const std::string patch = rest_of(arguments); !patch.empty()) {
    patch_manifest(manifest, parse_object(patch));
  }
  return refusal_of([&] { world_.server.add(target, std::move(manifest), "user"); });
}

/// delete-and-apply [OpenBaoRestore] NAME [JSON]: `kubectl delete`, which waits for the finalizers,
/// and `apply-again` a second later. The old pods may still be stopping then.
std::string PeopleCommands::delete_and_apply(Arguments& arguments) {
  const auto start = arguments.tellg();
  const kube::Ref target = cluster_or_restore(arguments);
  std::string trace = stage_.perform("delete " + kind_and_name(target));
  if (!stage_.wait([&] { return world_.server.object(target).empty(); },
                   std::chrono::minutes{10})) {
    return trace + stage_.take_notices() + target.key.name + " was not deleted in 10m\n";
  }
  trace += stage_.perform("run 1s");
  arguments.clear();
  arguments.seekg(start);
  return trace + apply_again(arguments);
}

/// velero-backup: of the namespace's objects as they are now.
std::string PeopleCommands::back_up(Arguments&) {
  backup_ = velero_backup(world_);
  return {};
}

/// lose-namespace: all its objects are gone and its servers have stopped, as on a new Kubernetes
/// cluster. The operator there is a new one, unless the story has stopped it.
std::string PeopleCommands::lose_namespace(Arguments&) {
  const bool operator_ran = world_.operator_runs();
  world_.crash_operator();
  {
    const Invariants::ByHand person(invariants_);
    erase_namespace(world_);
  }
  const std::string trace = stage_.perform("run 5s");
  return operator_ran ? trace + stage_.perform("restart-operator") : trace;
}

/// velero-restore [KIND NAME]: what is missing of the last backup comes back, or that one object.
/// It takes 50 ms for each, and an operator that runs sees every step.
std::string PeopleCommands::restore(Arguments& arguments) {
  const std::string only = rest_of(arguments);
  std::string trace;
  bool found = false;
  for (const auto& item : backup_) {
    if (only.empty() || only == kind_and_name(item.ref)) {
      found = true;
      trace += refusal_of([&] {
        const Invariants::ByHand person(invariants_);
        velero_restore(world_, item);
      });
      trace += stage_.perform("run 50ms");
    }
  }
  return found ? trace : "not in the backup\n";
}

/// velero [KIND NAME]: the namespace is backed up, lost and restored. Or that one object is, and
/// Kubernetes has a second to delete what it owned.
std::string PeopleCommands::velero(Arguments& arguments) {
  const std::string only = rest_of(arguments);
  std::string trace = back_up(arguments);
  if (only.empty()) {
    trace += lose_namespace(arguments);
  } else {
    std::istringstream words(only);
    std::string kind, name;
    words >> kind >> name;
    if (const kube::Ref target = ref(resource_of(kind), name);
        !world_.server.object(target).empty()) {
      const Invariants::ByHand person(invariants_);
      world_.server.store().erase(target);
    }
    trace += stage_.perform("run 1s");
  }
  return trace + stage_.perform("velero-restore " + only);
}

/// copied-from NAMESPACE [CLUSTER]: volumes and pods are as if a backup tool had brought them from
/// there.
std::string PeopleCommands::copied_from(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string from;
  std::string only;
  arguments >> from >> only;
  const std::regex own(fmt::format(R"(([."]){}(\.svc|/))", World::kNamespace));
  const auto rewrite = [&](kube::Object& object) {
    kube::Object& annotations = kube::make_at(object, {"metadata", "annotations"});
    for (auto& entry : annotations) {
      entry.value() =
          std::regex_replace(std::string(entry.value().as_string()), own, "$1" + from + "$2");
    }
    annotations[kCopiedFrom] = from;
  };
  for (const kube::Resource& kind : {kube::kPersistentVolumeClaims, kube::kPods}) {
    for (const auto& object : world_.server.store().list(kind, World::kNamespace)) {
      if (only.empty() || kube::label_of(*object, "openbao.org/cluster") == only) {
        world_.server.edit({kind, kube::key_of(*object)}, rewrite, {}, "somebody");
      }
    }
  }
  return {};
}

}  // namespace baokeeper::scenario
