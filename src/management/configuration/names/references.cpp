// Asks OpenBao for the IDs and accessors that a manifest refers to by name.
#include "../configurations.hpp"

namespace baokeeper::management {
namespace {

/// Empty where nothing is there.
async::Task<Result<std::string>> read_id(Pass& pass, std::string root, IdSource source) {
  if (const auto listed = listed_item(source.path)) {
    co_return co_await locate_listed(pass, root, *listed, {}, {});
  }
  const auto shown = co_await pass.read(root + source.path);
  // A PKI mount answers 500 for an issuer that it does not have.
  if (!shown && !means_no_value(shown.error(), {}) && !shown.is(ErrorKind::ServerError)) {
    co_return shown.error();
  }
  co_return shown ? std::string(kube::text_at(*shown, {source.field})) : std::string();
}

struct Target {
  Place place;
  std::optional<Mount> mount;
};

/// A namespace and a mount cannot have the same path, so each name that no mount has is a
/// namespace.
async::Task<Result<Target>> find_target(Comparison& run, std::string ns, Reference reference) {
  Place place{Kind::Write, reference.from_root ? "" : ns, reference.path};
  for (bool is_own = true;; is_own = false) {
    const auto mounts = co_await run.mounts_of(place);
    if (!is_own && mounts.is(ErrorKind::NotFound)) {
      co_return Target();
    }
    CO_RETURN_IF_ERROR(mounts);
    if (const Mount* mount =
            reference.is_accessor ? (*mounts)->at(place.name) : (*mounts)->serving(place.name)) {
      co_return Target{place, *mount};
    }
    const std::size_t slash = place.name.find('/');
    const std::string first = place.name.substr(0, slash);
    if (!reference.from_root || slash == std::string::npos || !api::is_plain_path(first) ||
        is_one_of(first, "auth sys identity")) {
      co_return Target();
    }
    place = {Kind::Write, place.root() + first, place.name.substr(slash + 1)};
  }
}

Problem resolve_one(Comparison& run, Place place, Reference reference) {
  const auto target = co_await find_target(run, place.ns, reference);
  CO_REFUSE_IF_ERROR(target, "read the mounts");
  const std::optional<Mount>& mount = target->mount;
  if (!mount) {
    co_return told(
        "ValueMissing",
        "{}: OpenBao has no such mount. Declare it in spec.mounts, or correct the path. That of an "
        "auth method begins with auth/, and one in another namespace with / and that namespace.",
        reference.text());
  }
  if (reference.is_accessor) {
    run.resolved[reference] = kube::text_at(mount->entry, {"accessor"});
    co_return std::nullopt;
  }
  const auto source = source_of_id(*mount, target->place.name);
  if (!source || !api::is_declarable_path(reference.path)) {
    co_return told("ItemInvalid",
                   "{}: write the path of a group, an entity, an MFA method or an alias by its "
                   "name, or of an OIDC client, an AppRole role, or a PKI issuer or key.",
                   reference.text());
  }
  const auto id = co_await read_id(run.pass, target->place.root(), *source);
  CO_REFUSE_IF_ERROR(id, "read " + reference.path);
  if (id->empty()) {
    co_return told("ValueMissing",
                   "{}: OpenBao has nothing at that path. Declare it, correct the path, or see why "
                   "its own item is not in sync.",
                   reference.text());
  }
  run.resolved[reference] = *id;
  co_return std::nullopt;
}

}  // namespace

async::Task<Result<std::string>> locate_listed(
    Pass& pass, std::string root, Listed item, std::string accessor, std::string former_id) {
  const auto list = co_await pass.list_details(root + item.folder);
  CO_RETURN_IF_ERROR(list);
  // One that somebody has renamed or moved still lets a person in, so it is the one to put right.
  const std::string id = find_listed(item, *list, accessor);
  co_return id.empty() && kube::object_at(*list, {"key_info"}).contains(former_id) ? former_id : id;
}

Problem resolve_references(Comparison& run, Place place, kube::json::value& value) {
  const std::set<Reference> references = references_in(value);
  for (const Reference& reference : references) {
    if (run.resolved.contains(reference)) {
      continue;
    }
    CO_RETURN_IF_PROBLEM(co_await resolve_one(run, place, reference));
  }
  value = with_references(value, run.resolved);
  co_return std::nullopt;
}

}  // namespace baokeeper::management
