// What every write ends with: server fields, defaults, owners, validation, generation, and the
// store unless nothing changed.
#include "sim/kube/controllers/sidecar.hpp"
#include "sim/kube/kinds.hpp"
#include "sim/kube/schema/schema_rules_check.hpp"
#include "sim/kube/write.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

/// What only the server sets: an update keeps it as it is.
void keep_server_fields(const Object& live, Object& written) {
  auto& metadata = kube::make_at(written, {"metadata"});
  const auto& had = kube::object_at(live, {"metadata"});
  for (const auto member : {"name",
                            "namespace",
                            "generateName",
                            "uid",
                            "creationTimestamp",
                            "generation",
                            "deletionTimestamp",
                            "deletionGracePeriodSeconds",
                            "resourceVersion",
                            "managedFields"}) {
    if (const auto value = had.if_contains(member)) {
      metadata[member] = *value;
    } else {
      metadata.erase(member);
    }
  }
}

/// Empty metadata lists and maps are stored as absent ones, and so are empty lists that the types
/// of built-in kinds omit.
void drop_empty_metadata(Object& object) {
  auto& metadata = kube::make_at(object, {"metadata"});
  for (const auto member : {"labels", "annotations", "finalizers", "ownerReferences"}) {
    const auto value = metadata.if_contains(member);
    const bool empty =
        value && (value->is_null() || (value->is_array() && value->get_array().empty()) ||
                  (value->is_object() && value->get_object().empty()));
    if (empty) {
      metadata.erase(member);
    }
  }
}

void drop_nulls(json::value& value) {
  if (const auto object = value.if_object()) {
    for (auto it = object->begin(); it != object->end();) {
      if (it->value().is_null()) {
        it = object->erase(it);
      } else {
        drop_nulls(it->value());
        ++it;
      }
    }
  } else if (const auto array = value.if_array()) {
    for (auto& item : *array) {
      drop_nulls(item);
    }
  }
}

/// Whether something changed that a generation counts: for custom resources all but metadata and
/// status, for built-in kinds the spec.
bool counts(const Resource& resource, const Object& before, const Object& after) {
  if (is_built_in(resource)) {
    return !kube::same(kube::at(before, {"spec"}), kube::at(after, {"spec"}));
  }
  const auto has_more = [](const Object& one, const Object& other) {
    return std::ranges::any_of(one, [&](const auto& member) {
      const auto* had = other.if_contains(member.key());
      return member.key() != "metadata" && member.key() != "status" &&
             (had == nullptr || !kube::same(*had, member.value()));
    });
  };
  return has_more(before, after) || has_more(after, before);
}

/// Deletion was asked for, and nothing holds the object back any more.
bool is_finalized(const Resource& resource, const Object& object) {
  return kube::is_deleting(object) && kube::array_at(object, {"metadata", "finalizers"}).empty() &&
         kube::number_at(object, {"metadata", "deletionGracePeriodSeconds"}) == 0 &&
         (resource != kube::kNamespaces || kube::array_at(object, {"spec", "finalizers"}).empty());
}

/// The identity of a new object.
void give_identity(const Resource& resource, Object& object, std::string uid, std::string now) {
  auto& metadata = kube::make_at(object, {"metadata"});
  metadata["uid"] = std::move(uid);
  metadata["creationTimestamp"] = std::move(now);
  metadata.erase("deletionTimestamp");
  metadata.erase("deletionGracePeriodSeconds");
  metadata.erase("generation");
  if (has_generation(resource)) {
    metadata["generation"] = 1;
  }
}

/// A client may clear all owners by the list [{}].
bool clears_owners(const json::value& managed_fields) {
  return managed_fields == json::value(json::array{json::object{}});
}

/// Takes from `after` only what a write to this (sub)resource can change of `before`.
void confine(const Request& request, const Object& before, Object& after, bool owners_tracked) {
  const auto managed = kube::at(after, {"metadata", "managedFields"});
  keep_server_fields(before, after);
  if (reaches_status(request)) {
    Object kept = before;
    take_status(after, kept);
    after = std::move(kept);
  } else if (has_status(request.ref.resource)) {
    take_status(before, after);
  }
  auto& metadata = kube::make_at(after, {"metadata"});
  if (owners_tracked) {
    metadata["managedFields"] = managed;
  } else if (clears_owners(managed)) {
    metadata.erase("managedFields");
  } else if (!reaches_status(request) && managed.is_array() && !managed.get_array().empty()) {
    metadata["managedFields"] = managed;  // a client may say who owns what
  }
}

/// What a client hears that asked for strict validation; nullopt where every field is known.
std::optional<Reply> unknown_refusal(const Request& request,
                                     const Object& object,
                                     const Object* schema) {
  std::string unknown;
  if (request.strict && schema != nullptr && !reaches_status(request)) {
    for (const auto& field : unknown_fields(object, *schema)) {
      unknown += fmt::format("{}unknown field \"{}\"", unknown.empty() ? "" : ", ", field);
    }
  }
  if (unknown.empty()) {
    return std::nullopt;
  }
  return failure(400,
                 "BadRequest",
                 fmt::format("{0} in version \"{1}\" cannot be handled as a {0}: strict decoding "
                             "error: {2}",
                             request.ref.resource.kind,
                             request.ref.resource.version,
                             unknown));
}

}  // namespace

Object without_nulls(Object object) {
  json::value value = std::move(object);
  drop_nulls(value);
  return std::move(value.get_object());
}

void take_status(const Object& from, Object& to) {
  if (const auto status = from.if_contains("status")) {
    to["status"] = *status;
  } else {
    to.erase("status");
  }
}

Reply ApiServer::finish(Write write) {
  if (auto refused =
          unknown_refusal(write.request, write.after, schemas_.find(write.ref.resource))) {
    return std::move(*refused);
  }
  if (write.is_new()) {
    give_identity(write.ref.resource, write.after, new_uid(), timestamp());
  } else {
    confine(write.request, write.before, write.after, write.owners_tracked);
  }
  drop_empty_metadata(write.after);
  const auto problems = complete(write);
  if (!problems.empty()) {
    return invalid(write.ref, problems);
  }
  if (auto refused = growth_refusal(write)) {
    return std::move(*refused);
  }
  const auto& resource = write.ref.resource;
  if (!write.is_new() && has_generation(resource) && counts(resource, write.before, write.after)) {
    kube::make_at(write.after, {"metadata"})["generation"] =
        kube::number_at(write.before, {"metadata", "generation"}) + 1;
  }
  if (!write.is_new() && same_but_for_times(write.before, write.after)) {
    return {.body = write.before};
  }
  return store(std::move(write));
}

/// Admission plugin PersistentVolumeClaimResize. A claim that names no class at all stands for one
/// that was given the default class, which expands.
std::optional<Reply> ApiServer::growth_refusal(const Write& write) const {
  const auto& name = kube::at(write.after, {"spec", "storageClassName"});
  const auto size = [](const Object& claim) {
    return kube::at(claim, {"spec", "resources", "requests", "storage"});
  };
  if (write.ref.resource != kube::kPersistentVolumeClaims || write.is_new() || !name.is_string() ||
      size(write.before) == size(write.after)) {
    return std::nullopt;
  }
  constexpr kube::Resource classes{"storage.k8s.io", "v1", "storageclasses", "StorageClass", false};
  const auto found = store_.find({classes, {"", std::string(name.get_string())}});
  if (found && kube::flag_at(*found, {"allowVolumeExpansion"})) {
    return std::nullopt;
  }
  return failure(403,
                 "Forbidden",
                 fmt::format("persistentvolumeclaims \"{}\" is forbidden: only dynamically "
                             "provisioned pvc can be resized and the storageclass that provisions "
                             "the pvc must support resize",
                             write.ref.key.name));
}

/// Defaults, owners and allocations, in this order: what the server allocates belongs to nobody.
/// Gives what is wrong with the result.
std::vector<std::string> ApiServer::complete(Write& write) {
  const auto& resource = write.ref.resource;
  auto& after = write.after;
  const auto schema = schemas_.find(resource);
  std::vector<std::string> problems;
  if (schema) {
    prune(after, *schema);
    fill_schema_defaults(after, *schema);
    problems = schema_problems(after, *schema);
    for (auto& problem : rule_problems(after, write.before, *schema, problems)) {
      problems.push_back(std::move(problem));
    }
  } else {
    after = without_nulls(std::move(after));
    if (resource == kube::kPods && write.before.empty()) {
      inject_sidecar(after);
    }
    set_defaults(resource, after);
  }
  if (!write.owners_tracked && !untracked.contains(write.request.write.field_manager)) {
    track_update(write.before,
                 after,
                 writer_of(write.request),
                 rules(resource),
                 timestamp(),
                 has_status(resource));
  }
  if (!schema) {
    allocate(resource, write.before, after, allocator_);
  }
  const auto add = [&problems](std::vector<std::string> more) {
    problems.insert(problems.end(), more.begin(), more.end());
  };
  add(metadata_problems(resource, after));
  add(field_problems(resource, after));
  if (!write.is_new()) {
    add(update_problems(resource, write.before, after));
  }
  return problems;
}

Reply ApiServer::store(Write write) {
  Reply reply{.status = write.is_new() ? 201 : 200};
  if (write.request.write.dry_run) {
    reply.body = std::move(write.after);
    return reply;
  }
  const bool finalized = !write.is_new() && is_finalized(write.ref.resource, write.after);
  const auto& stored = store_.put(write.ref, std::move(write.after));
  reply.body = *stored.object;
  reply.changed = true;
  if (finalized) {
    store_.erase(write.ref);
  }
  return reply;
}

}  // namespace baokeeper::sim
