// Reads all that the decision about one write needs.
#include "writes.hpp"

namespace baokeeper::management {
namespace {

Problem read_secrets(Pass& pass, WriteView& view) {
  const kube::Object sources = object_at(view.item.written, schema::kDeclaredWrite.dataFrom);
  for (const auto& source : sources) {
    const std::string field(source.key());
    const kube::Object& from = kube::object_at(sources, {field});
    view.from_secrets.insert(field);
    if (at(from, schema::kDeclaredValue.generate).is_object()) {
      view.generated.insert(field);
      view.fields[field] = "";  // its name is checked before a password is made for it
      continue;
    }
    const std::string name(text_at(from, schema::kDeclaredValue.secretKeyRef.name));
    const std::string key(text_at(from, schema::kDeclaredValue.secretKeyRef.key));
    CO_RETURN_IF_PROBLEM(why_source_is_invalid(field, name, key));
    const auto secret = co_await read_kept_secret(pass, name);
    if (!secret) {
      const Outcome outcome = secret_not_read(name, secret.error());
      co_return told(outcome.reason, "dataFrom.{}: {}", field, outcome.message);
    }
    if (secret->value(key).empty()) {
      co_return told("ValueMissing",
                     "dataFrom.{}: create Secret {} with a value under key {}, unless another item "
                     "is to write it.{}",
                     field,
                     name,
                     key,
                     view.line.applied.empty() ? "" : " Until then no edit of this item is sent.");
    }
    view.fields[field] = secret->value(key);
  }
  co_return std::nullopt;
}

/// An OIDC key names its clients, and each client its key. So a key that is not there yet is
/// created without any, which allows none.
Problem create_key_before_clients(Pass& pass, const WriteView& view, Outcome missing) {
  constexpr std::string_view kClients = "allowed_client_ids";
  kube::Object body = view.fields;
  body.erase(kClients);
  if (!view.item.name.starts_with("identity/oidc/key/") || !view.line.applied.empty() ||
      missing.reason != "ValueMissing" || !references_in(body).empty()) {
    co_return missing;
  }
  const auto shown = co_await pass.read(view.item.endpoint());
  if (!shown.is(ErrorKind::NotFound)) {
    co_return missing;
  }
  const auto written = co_await pass.write(view.item.endpoint(), std::move(body));
  co_return written ? missing : refused_by_openbao("write it", written.error());
}

Problem read_fields(Comparison& run, WriteView& view, Mount mount) {
  view.fields = written_fields(view);
  refer_to_issuers(view, mount);
  if (const auto listed = listed_item(view.item.name)) {
    view.fields[listed->name_field] = listed->name;
  }
  // A KV secret is its users' own text, whatever that looks like.
  if (view.traits.kv_version == 0) {
    kube::json::value fields = view.fields;
    if (auto problem = co_await resolve_references(run, view.item, fields)) {
      co_return co_await create_key_before_clients(run.pass, view, std::move(*problem));
    }
    view.fields = std::move(fields.get_object());
    kube::json::value signing = object_at(view.item.written, schema::kDeclaredWrite.signedBy.data);
    CO_RETURN_IF_PROBLEM(co_await resolve_references(run, view.item, signing));
    view.signing = std::move(signing.get_object());
  }
  co_return co_await read_secrets(run.pass, view);
}

/// A schema costs OpenBao as much as twenty other requests, and all roles of a mount have the same.
Answer read_schema(Comparison& run, const WriteView& view, std::string path) {
  const bool is_role =
      is_one_of(path.substr(std::min(view.mount.size(), path.size())), "/role/+ /roles/+ /users/+");
  const std::string folder = view.uuid + path.substr(0, path.rfind('/'));
  if (is_role && run.role_schemas.contains(folder)) {
    co_return run.role_schemas.at(folder);
  }
  const auto document = co_await run.pass.schema(view.item.root() + path);
  if (is_role && document) {
    run.role_schemas[folder] = *document;
  }
  co_return document;
}

Problem read_endpoint(Comparison& run, WriteView& view, bool is_in_kv) {
  Pass& pass = run.pass;
  // OpenBao takes a request for the schema of a login for an attempt to log in.
  if (view.traits.kv_version != 0 || view.traits.makes == Makes::Token) {
    view.endpoint.readable = view.traits.kv_version != 0;
    co_return std::nullopt;
  }
  const auto listed = listed_item(view.item.name);
  const auto document =
      co_await read_schema(run, view, listed ? listed->collection : view.item.name);
  if (!document.is(ErrorKind::NotFound)) {
    CO_REFUSE_IF_ERROR(document, "read the schema");
  }
  view.endpoint = document ? Endpoint(*document, view.traits) : Endpoint();
  view.endpoint.readable |= listed.has_value();
  if (!view.endpoint.writable) {
    co_return told(
        "UnknownField",
        "path: its mount takes no write there. bao path-help lists the paths that it has{}.",
        is_in_kv ? "; a secret of KV version 2 is below MOUNT/data/"
        : view.endpoint.readable
            ? "; a manifest cannot ask for what only a read gives, such as leased credentials"
            : "");
  }
  // A transit key also takes the fields of its config.
  if (!view.traits.changed_at.empty()) {
    const auto more = co_await pass.schema(view.item.root() + view.traits.changed_at);
    CO_REFUSE_IF_ERROR(more, "read the schema");
    const Endpoint settings(*more);
    view.endpoint.fields.insert(settings.fields.begin(), settings.fields.end());
  }
  drop_names_of_path(view);
  use_names_of_request(view);
  if (view.traits.makes == Makes::IntermediateCa) {
    // The operator gives it to the issuer after the import.
    view.endpoint.fields.emplace("issuer_name", kube::Object());
  }
  CO_RETURN_IF_PROBLEM(run.check_fields(view.endpoint, view.fields, "data"));
  std::erase_if(view.generated,
                [&view](const auto& field) { return !view.fields.contains(field); });
  co_return why_it_cannot_be_signed(view);
}

/// A mount may require check-and-set, and a deleted secret has a version too. That of an item which
/// the operator has had is undeleted, because a new one would lack the keys that people have added.
Effect read_secret_version(Comparison& run, WriteView& view) {
  if (view.live) {
    view.secret_version = kube::number_at(*view.live, {"metadata", "version"});
    co_return Done{};
  }
  const std::string mount = view.item.root() + view.mount;
  const auto metadata = co_await run.pass.find(mount + "/metadata" + view.traits.secret);
  CO_RETURN_IF_ERROR(metadata);
  const auto version = view.secret_version = kube::number_at(*metadata, {"current_version"});
  const bool was_ours = !view.is_once() && (view.record.exists || !view.line.applied.empty());
  if (was_ours &&
      kube::at(*metadata, {"versions", std::to_string(version), "destroyed"}) == false &&
      may_overwrite(
          view.item, view.line, view.corrects, view.record.exists && view.owns_record())) {
    kube::Object body{{"versions", kube::json::array{version}}};
    const auto done = co_await run.pass.write(mount + "/undelete" + view.traits.secret, body);
    CO_RETURN_IF_ERROR(done);
    run.event(view.item, {"DriftCorrected", "Its newest version was deleted, and is undeleted."});
  }
  // Somebody may also have written it between the two reads, and that must not be overwritten.
  co_return co_await read_live(run.pass, view);
}

}  // namespace

Effect read_live(Pass& pass, WriteView& view) {
  view.live.reset();
  view.write_at = view.item.name;
  if (is_authority(view.traits)) {
    co_return co_await read_issuer(pass, view);
  }
  if (view.traits.imports_ca) {
    co_return co_await read_imported_issuer(pass, view);
  }
  if (view.traits.makes != Makes::Other) {
    co_return co_await read_credential(pass, view);
  }
  std::string path = view.traits.shown_at.empty() ? view.item.name : view.traits.shown_at;
  if (auto listed = listed_item(view.item.name)) {
    listed->name = kube::text_at(view.fields, {listed->name_field});  // it may have had a reference
    const std::string accessor(kube::text_at(view.fields, {"mount_accessor"}));
    const auto id =
        co_await locate_listed(pass, view.item.root(), *listed, accessor, view.line.uuid);
    CO_RETURN_IF_ERROR(id);
    path = id->empty() ? "" : fmt::format("{}/{}", listed->folder, *id);
    view.write_at = id->empty() ? listed->collection : path;
  }
  if (!view.endpoint.readable || path.empty()) {
    co_return Done{};
  }
  auto shown = co_await pass.read(view.item.root() + path);
  if (!shown && !means_no_value(shown.error(), view.traits)) {
    co_return shown.error();
  }
  // The schema counts a list as a read.
  view.endpoint.readable = shown || !is_unsupported(shown.error());
  if (shown && !shown->empty()) {
    view.live = std::move(shown).value();
    view.write_at = view.traits.changed_at.empty() ? view.write_at : view.traits.changed_at;
  }
  if (view.live && !view.traits.role_id_at.empty() && view.endpoint.fields.contains("role_id") &&
      !view.live->contains("role_id")) {
    const auto id = co_await pass.read(view.item.root() + view.traits.role_id_at);
    CO_RETURN_IF_ERROR(id);
    view.live->insert(id->begin(), id->end());
  }
  co_return Done{};
}

Problem observe_write(Comparison& run, WriteView& view) {
  const auto mounts = co_await run.mounts_of(view.item);
  CO_REFUSE_IF_ERROR(mounts, "read the mounts");
  const Mount* mount = (*mounts)->serving(view.item.name);
  if (mount == nullptr) {
    co_return Outcome{
        "MountMissing",
        "No mount serves this path. Declare one in spec.mounts, or correct the path."};
  }
  view.uuid = mount->uuid();
  view.mount = mount->path;
  view.mount_type = mount->type();
  view.traits = traits_of(*mount, view.item.name);
  if (!view.item.label.empty() && !makes_another_each_time(view.traits)) {
    co_return Outcome{
        "ItemInvalid",
        "A label after # is only for a path that gives another secret ID, token, CA or certificate "
        "at each request. Remove it; no name in a manifest can have a #."};
  }
  view.owners_aliases =
      view.mount == "identity" ? run.owners.aliases_as_items() : view.owners_aliases;
  view.of_relatives = run.owners.data_of_relatives(*mount, view.item);
  CO_RETURN_IF_PROBLEM(why_part_contradicts(view, whole_of(*mount, view.item.name)));
  const bool is_in_kv = mount->kv_version() != 0;
  CO_RETURN_IF_PROBLEM(co_await read_fields(run, view, *mount));
  CO_RETURN_IF_PROBLEM(co_await read_endpoint(run, view, is_in_kv));
  CO_RETURN_IF_PROBLEM(co_await resolve_aliases(run, view));
  const auto record = co_await read_record(run.pass, view.item.key());
  CO_REFUSE_IF_ERROR(record, "read its record");
  view.record = record->uuid == view.uuid ? *record : record->passwords_only();
  view.line.baseline = view.record.baseline.empty() ? view.line.baseline : view.record.baseline;
  if (record->exists && record->uuid != view.uuid && record->revision == view.revision() &&
      !record->pending && run.owners.is_declared_by(view.item, record->owner)) {
    view.of_former_mount = *record;
  }
  // One that has made a CA of its own under an earlier version keeps it.
  if (const std::string older = older_path_of(view);
      !older.empty() && (!view.record.exists || view.record.found) &&
      run.owners.declares({Kind::Write, view.item.ns, older, view.item.label})) {
    co_return told("ItemDeclaredTwice",
                   "{} stands for the same CA. For a further one, end the path with a label such "
                   "as #second, and give it an issuer_name.",
                   older);
  }
  auto read = co_await take_record_back(run.pass, view);
  CO_REFUSE_IF_ERROR(read, "write its record");
  read = co_await read_live(run.pass, view);
  if (read && view.traits.kv_version == 2) {
    read = co_await read_secret_version(run, view);
  }
  CO_REFUSE_IF_ERROR(read, "read it");
  co_return co_await generate_passwords(run.pass, view);
}

}  // namespace baokeeper::management
