// Writes: create, update, merge patch and apply, up to what they share (finish).
#include "sim/kube/api_server.hpp"
#include "sim/kube/kinds.hpp"
#include "sim/kube/patch/field_merge.hpp"
#include "sim/kube/patch/strategic_patch.hpp"
#include "sim/kube/patch/typed_patch.hpp"
#include "sim/kube/write.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

Reply bad_request(std::string message) { return failure(400, "BadRequest", std::move(message)); }

std::optional<Reply> subresource_refusal(const Request& request) {
  const bool known =
      request.subresource.empty() || (reaches_status(request) && has_status(request.ref.resource));
  if (known) {
    return std::nullopt;
  }
  return failure(404, "NotFound", "the server could not find the requested resource");
}

/// Fits `object` to where it is sent, or says why it does not fit.
std::optional<Reply> fit(const Ref& ref, Object& object) {
  const auto kind = kube::text_at(object, {"kind"});
  const auto version = kube::text_at(object, {"apiVersion"});
  if ((!kind.empty() && kind != ref.resource.kind) ||
      (!version.empty() && version != ref.resource.api_version())) {
    return bad_request(fmt::format("{}, Kind={} in version does not match the expected {}, Kind={}",
                                   version,
                                   kind,
                                   ref.resource.api_version(),
                                   ref.resource.kind));
  }
  object["apiVersion"] = ref.resource.api_version();
  object["kind"] = ref.resource.kind;
  auto& metadata = kube::make_at(object, {"metadata"});
  const auto name = std::string(kube::text_at(metadata, {"name"}));
  const auto ns = std::string(kube::text_at(metadata, {"namespace"}));
  if (!ref.key.name.empty() && !name.empty() && name != ref.key.name) {
    return bad_request(fmt::format(
        "the name of the object ({}) does not match the name on the URL ({})", name, ref.key.name));
  }
  if (!ns.empty() && ns != ref.key.namespace_) {
    return bad_request(
        "the namespace of the provided object does not match the namespace sent on the request");
  }
  if (!ref.key.name.empty()) {
    metadata["name"] = ref.key.name;
  }
  if (ref.resource.namespaced) {
    metadata["namespace"] = ref.key.namespace_;
  }
  return std::nullopt;
}

}  // namespace

std::optional<Reply> ApiServer::namespace_refusal(const Request& request) const {
  if (!request.ref.resource.namespaced) {
    return std::nullopt;
  }
  const Ref space{kube::kNamespaces, {"", request.ref.key.namespace_}};
  const auto found = store_.find(space);
  if (!found) {
    return not_found(space);
  }
  if (kube::is_deleting(*found)) {
    auto reply = failure(
        403,
        "Forbidden",
        fmt::format("{} \"{}\" is forbidden: unable to create new content in namespace {} because "
                    "it is being terminated",
                    request.ref.resource.plural,
                    request.ref.key.name,
                    request.ref.key.namespace_));
    reply.body["details"] =
        json::object{{"causes", json::array{json::object{{"reason", "NamespaceTerminating"}}}}};
    return reply;
  }
  return std::nullopt;
}

std::optional<Reply> ApiServer::precondition_refusal(Verb verb,
                                                     const Ref& ref,
                                                     const Object& live,
                                                     const Object& body) const {
  const auto version = kube::resource_version_of(body);
  if (!version.empty() && version != "0" && version != kube::resource_version_of(live)) {
    return conflict(ref,
                    "the object has been modified; please apply your changes to the latest version "
                    "and try again");
  }
  const auto uid = kube::uid_of(body);
  if (!uid.empty() && uid != kube::uid_of(live) && verb != Verb::Update) {
    // Only a PUT takes the uid for a precondition; in a patch it is a field that cannot change.
    return invalid(ref,
                   {fmt::format("metadata.uid: Invalid value: \"{}\": field is immutable", uid)});
  }
  if (!uid.empty() && uid != kube::uid_of(live)) {
    return conflict(
        ref,
        fmt::format("Precondition failed: UID in precondition: {}, UID in object meta: {}",
                    uid,
                    kube::uid_of(live)));
  }
  return std::nullopt;
}

Reply ApiServer::create(const Request& request) {
  Object object = request.body;
  auto ref = request.ref;
  if (auto refusal = fit(ref, object)) {
    return std::move(*refusal);
  }
  auto& metadata = kube::make_at(object, {"metadata"});
  if (ref.key.name.empty()) {
    ref.key.name = kube::text_at(metadata, {"name"});
  }
  const std::string prefix(kube::text_at(metadata, {"generateName"}));
  if (ref.key.name.empty() && !prefix.empty()) {
    ref.key.name = prefix + random_suffix();
    metadata["name"] = ref.key.name;
  }
  if (!kube::resource_version_of(object).empty()) {
    return bad_request("resourceVersion should not be set on objects to be created");
  }
  if (auto refusal = namespace_refusal(request)) {
    return std::move(*refusal);
  }
  if (store_.find(ref)) {
    auto reply =
        failure(409,
                "AlreadyExists",
                fmt::format("{} \"{}\" already exists", ref.resource.plural, ref.key.name));
    reply.body["details"] = json::object{{"name", ref.key.name}, {"kind", ref.resource.plural}};
    return reply;
  }
  if (has_status(ref.resource)) {
    object.erase("status");
  }
  metadata.erase("managedFields");
  return finish({request, ref, kNothing, std::move(object)});
}

Reply ApiServer::update(const Request& request) {
  const auto live = store_.find(request.ref);
  if (auto refusal = subresource_refusal(request)) {
    return std::move(*refusal);
  }
  if (!live) {
    return not_found(request.ref);
  }
  Object object = request.body;
  if (auto refusal = fit(request.ref, object)) {
    return std::move(*refusal);
  }
  if (auto refusal = precondition_refusal(request.verb, request.ref, *live, object)) {
    return std::move(*refusal);
  }
  return finish({request, request.ref, *live, std::move(object)});
}

Reply ApiServer::merge_patch(const Request& request) {
  const auto live = store_.find(request.ref);
  if (auto refusal = subresource_refusal(request)) {
    return std::move(*refusal);
  }
  if (!live) {
    return not_found(request.ref);
  }
  json::value patched = *live;
  auto& object = patched.get_object();
  if (request.strategic) {
    strategic_merge(object, request.body, rules(request.ref.resource));
  } else {
    sim::merge_patch(patched, request.body);
  }
  if (auto refusal = fit(request.ref, object)) {
    return std::move(*refusal);
  }
  if (auto refusal = precondition_refusal(request.verb, request.ref, *live, object)) {
    return std::move(*refusal);
  }
  return finish({request, request.ref, *live, std::move(object)});
}

Reply ApiServer::apply(const Request& request) {
  if (auto refusal = subresource_refusal(request)) {
    return std::move(*refusal);
  }
  if (request.write.field_manager.empty()) {
    return invalid(request.ref, {"fieldManager: Required value: is required for apply patch"});
  }
  const auto schema = schemas_.find(request.ref.resource);
  Object applied = schema ? request.body : without_nulls(request.body);
  if (!kube::array_at(applied, {"metadata", "managedFields"}).empty()) {
    return bad_request("metadata.managedFields must be nil");
  }
  if (auto refusal = fit(request.ref, applied)) {
    return std::move(*refusal);
  }
  if (schema) {
    const auto problem = typed_patch_problem(applied, *schema);
    if (!problem.empty()) {
      return failure(500,
                     "",
                     fmt::format("failed to create typed patch object ({}; {}, Kind={}): {}",
                                 request.ref.key.text(),
                                 request.ref.resource.api_version(),
                                 request.ref.resource.kind,
                                 problem));
    }
  }
  const auto live = store_.find(request.ref);
  if (!live && reaches_status(request)) {
    return not_found(request.ref);
  }
  if (!live) {
    // A resourceVersion alone does not prevent the creation (measured; see test/contract/kube).
    if (!kube::uid_of(applied).empty()) {
      return conflict(request.ref,
                      "uid mismatch: the provided object specified a uid, and no existing object "
                      "was found");
    }
    if (auto* metadata = applied["metadata"].if_object()) {
      metadata->erase("resourceVersion");
    }
    if (auto refusal = namespace_refusal(request)) {
      return std::move(*refusal);
    }
  } else if (auto refusal = precondition_refusal(request.verb, request.ref, *live, applied)) {
    return std::move(*refusal);
  }
  if (reaches_status(request)) {
    Object only{{"apiVersion", applied.at("apiVersion")},
                {"kind", applied.at("kind")},
                {"metadata", json::object{}}};
    take_status(applied, only);
    applied = std::move(only);
  } else if (has_status(request.ref.resource)) {
    applied.erase("status");
  }
  const Object& before = live ? *live : kNothing;
  auto outcome = server_side_apply(before,
                                   std::move(applied),
                                   writer_of(request),
                                   request.write.force,
                                   rules(request.ref.resource),
                                   timestamp());
  if (outcome.conflicts.empty()) {
    return finish({request, request.ref, before, std::move(outcome.object), true});
  }
  json::array causes;
  std::string sentence;
  for (const auto& one : outcome.conflicts) {
    const auto owner = fmt::format("conflict with \"{}\"", one.manager);
    const auto field = text(one.path);
    sentence += fmt::format(
        "{}{} using {}: {}", sentence.empty() ? "" : ", ", owner, one.api_version, field);
    causes.push_back(
        json::object{{"reason", "FieldManagerConflict"}, {"message", owner}, {"field", field}});
  }
  auto reply = failure(409,
                       "Conflict",
                       fmt::format("Apply failed with {} conflict{}: {}",
                                   outcome.conflicts.size(),
                                   outcome.conflicts.size() == 1 ? "" : "s",
                                   sentence));
  reply.body["details"] = json::object{{"causes", std::move(causes)}};
  return reply;
}

}  // namespace baokeeper::sim
