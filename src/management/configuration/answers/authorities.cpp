// Finds the issuer of a declared CA, and makes an intermediate CA. Each step of that looks first,
// so a new operator goes on where the last one ended, with the same key.
#include "../../decide_values.hpp"
#include "../writes.hpp"

namespace baokeeper::management {
namespace {

std::string signing_issuer(const WriteView& view) {
  const kube::Object& data = view.signing;
  const std::string_view given = kube::text_at(data, {"issuer_ref"});
  return fmt::format("{}/issuer/{}", signer_of(view), given.empty() ? "default" : given);
}

/// A manifest that names its signer stays with it, as long as that is there.
async::Task<Result<bool>> is_still_signer(Pass& pass, const WriteView& view, kube::Object signers) {
  const std::string path = signing_issuer(view);
  const std::string id = issuer_named(signers, path.substr(path.rfind('/') + 1));
  if (id.empty() || id == view.record.signer) {
    co_return !id.empty();
  }
  const auto signer = co_await pass.read(path);
  CO_RETURN_IF_ERROR(signer);
  co_return is_signed_by(view.live.value_or(kube::Object()), *signer);
}

/// Gives the ID of the issuer.
async::Task<Result<std::string>> certify_key(Comparison& run,
                                             const WriteView& view,
                                             kube::Object body) {
  Pass& pass = run.pass;
  const std::string mount = view.item.root() + view.mount;
  const auto keys = co_await pass.list_details(mount + "/keys");
  CO_RETURN_IF_ERROR(keys);
  const auto has_name = [&keys, &view](const std::string& id) {
    return kube::text_at(*keys, {"key_info", id, "key_name"}) == key_name_of(view, view.record);
  };
  const bool key_exists = std::ranges::any_of(words_of(kube::at(*keys, {"keys"})), has_name);
  const auto request = co_await pass.ask(
      fmt::format("{}/intermediate/generate/{}", mount, key_exists ? "existing" : "internal"),
      key_request(view, std::move(body), key_exists));
  CO_RETURN_IF_ERROR(request);
  const std::string key_id(kube::text_at(*request, {"data", "key_id"}));
  auto issuers = co_await pass.list_details(mount + "/issuers");
  CO_RETURN_IF_ERROR(issuers);
  if (issuer_with_key(*issuers, key_id, view.record.replaced).empty()) {
    const auto answer =
        co_await pass.ask(signing_issuer(view) + "/sign-intermediate",
                          signing_request(view, kube::text_at(*request, {"data", "csr"})));
    CO_RETURN_IF_ERROR(answer);
    tell_warnings(run, view, *answer);
    kube::Object chain{{"certificate", signed_chain(*answer)}};
    const auto imported = co_await pass.write(mount + "/intermediate/set-signed", std::move(chain));
    CO_RETURN_IF_ERROR(imported);
    issuers = co_await pass.list_details(mount + "/issuers");
    CO_RETURN_IF_ERROR(issuers);
  }
  const std::string id = issuer_with_key(*issuers, key_id, view.record.replaced);
  if (id.empty()) {
    co_return make_error(ErrorKind::Invalid,
                         "the mount took the certificate, and has no issuer for it");
  }
  co_return id;
}

Effect rename_issuer(Pass& pass, std::string path, std::string name) {
  const auto shown = co_await pass.read(path);
  CO_RETURN_IF_ERROR(shown);
  co_return co_await pass.write(path, renamed_issuer(*shown, name));
}

/// Roles name their issuer or take the default, so both pass from the former issuer to the new one.
Effect put_into_service(Pass& pass, const WriteView& view, std::string id) {
  const std::string mount = view.item.root() + view.mount;
  const std::string name(kube::text_at(view.fields, {"issuer_name"}));
  const std::string& former = view.record.replaced;
  const auto issuers = co_await pass.list_details(mount + "/issuers");
  CO_RETURN_IF_ERROR(issuers);
  Result<Done> done = Done{};
  if (!name.empty() && kube::text_at(*issuers, {"key_info", former, "issuer_name"}) == name) {
    done = co_await rename_issuer(pass,
                                  fmt::format("{}/issuer/{}", mount, former),
                                  fmt::format("{}-{}", name, former.substr(0, former.find('-'))));
  }
  if (done && !name.empty() && kube::text_at(*issuers, {"key_info", id, "issuer_name"}) != name) {
    done = co_await rename_issuer(pass, fmt::format("{}/issuer/{}", mount, id), name);
  }
  // Where a person has chosen another default, it stays.
  const std::string current = issuer_named(*issuers, "default");
  const bool is_first = former.empty() && !is_further_authority(view);
  const bool is_default = is_first || current.empty() || current == former;
  if (done && is_default && !kube::flag_at(*issuers, {"key_info", id, "is_default"})) {
    kube::Object body{{"default", id}};
    done = co_await pass.write(mount + "/config/issuers", std::move(body));
  }
  co_return done;
}

}  // namespace

Effect read_issuer(Pass& pass, WriteView& view) {
  // A rotation adds an issuer to those that are there, so only its own answer tells which.
  view.endpoint.readable =
      !view.item.name.starts_with(view.mount + "/root/rotate/") || !view.record.made.empty();
  if (!view.endpoint.readable) {
    co_return Done{};
  }
  const std::string mount = view.item.root() + view.mount;
  const auto issuers = co_await pass.list_details(mount + "/issuers");
  CO_RETURN_IF_ERROR(issuers);
  if (const std::string id = issuer_of(view, *issuers); !id.empty()) {
    auto shown = co_await pass.read(fmt::format("{}/issuer/{}", mount, id));
    CO_RETURN_IF_ERROR(shown);
    view.live = std::move(shown).value();
  }
  co_return Done{};
}

Effect read_imported_issuer(Pass& pass, WriteView& view) {
  // A bundle may also have only a key, which no issuer shows.
  view.endpoint.readable = !serial_of({{"certificate", imported_text(view)}}).empty();
  const std::string mount = view.item.root() + view.mount;
  const auto issuers = co_await pass.list_details(mount + "/issuers");
  CO_RETURN_IF_ERROR(issuers);
  if (const std::string id = imported_issuer(view, *issuers);
      view.endpoint.readable && !id.empty()) {
    auto shown = co_await pass.read(fmt::format("{}/issuer/{}", mount, id));
    CO_RETURN_IF_ERROR(shown);
    view.live = view.fields;
    if (!has_whole_chain(view, *issuers)) {
      (*view.live)[imported_field(view)] = kube::at(*shown, {"certificate"});
    }
    view.live->insert(shown->begin(), shown->end());
  }
  co_return Done{};
}

Problem check_signer(Comparison& run, const WriteView& view) {
  if (signer_of(view).empty()) {
    co_return std::nullopt;
  }
  kube::json::value id = kube::json::string(Reference{false, signing_issuer(view), true}.text());
  if (auto missing = co_await resolve_references(run, view.item, id)) {
    co_return missing->reason == "RefusedByOpenBao"
        ? *missing
        : told("ValueMissing",
               "signedBy: OpenBao has no {}. Declare that CA, or correct the mount.",
               signing_issuer(view));
  }
  const auto document = co_await run.pass.schema(signer_of(view) + "/root/sign-intermediate");
  CO_REFUSE_IF_ERROR(document, "read the schema");
  kube::Object signing = view.signing;  // OpenBao ignores the same fields
  co_return run.check_fields(Endpoint(*document), signing, "signedBy.data");
}

Effect make_intermediate(Comparison& run, WriteView& view, kube::Object body) {
  const auto signer = co_await run.pass.read(signing_issuer(view));
  CO_RETURN_IF_ERROR(signer);
  const auto id = co_await certify_key(run, view, std::move(body));
  CO_RETURN_IF_ERROR(id);
  const auto serves = co_await put_into_service(run.pass, view, *id);
  CO_RETURN_IF_ERROR(serves);
  Record record = view.record;
  record.pending = false;
  record.made = *id;
  record.replaced.clear();
  record.signer = kube::text_at(*signer, {"issuer_id"});
  const auto stored = co_await store_record(run.pass, view, std::move(record));
  CO_RETURN_IF_ERROR(stored);
  co_return co_await read_live(run.pass, view);
}

Effect delete_authorities(Pass& pass, Place item, std::string mount, Record record) {
  mount = item.root() + mount;
  auto issuers = co_await pass.list_details(mount + "/issuers");
  CO_RETURN_IF_ERROR(issuers);
  std::set<std::string> made = record.earlier;
  made.insert(record.made);
  made.erase("");
  std::set<std::string> ids;
  for (const std::string& one : made) {
    if (const std::string id = issuer_made(*issuers, one); !id.empty()) {
      ids.insert(id);
      record.ended_keys.emplace(kube::text_at(*issuers, {"key_info", id, "key_id"}));
    }
  }
  // Once an issuer is gone, only the record tells a new operator which key it had.
  auto done = co_await write_record(pass, item.key(), record);
  CO_RETURN_IF_ERROR(done);
  for (const std::string& id : ids) {
    done = co_await pass.remove(fmt::format("{}/issuer/{}", mount, id));
    CO_RETURN_IF_ERROR(done);
  }
  issuers = co_await pass.list_details(mount + "/issuers");
  CO_RETURN_IF_ERROR(issuers);
  if (std::ranges::any_of(ids, [&issuers](const std::string& id) {
        return kube::object_at(*issuers, {"key_info"}).contains(id);
      })) {
    co_return make_error(ErrorKind::Invalid, "OpenBao accepted the request, and still lists it");
  }
  const auto keys = co_await pass.list(mount + "/keys");
  CO_RETURN_IF_ERROR(keys);
  for (const std::string& key : *keys) {
    if (record.ended_keys.contains(key) && issuer_with_key(*issuers, key, {}).empty()) {
      done = co_await pass.remove(fmt::format("{}/key/{}", mount, key));
      CO_RETURN_IF_ERROR(done);
    }
  }
  co_return Done{};
}

Problem check_issuer(Pass& pass, WriteView& view) {
  if (!view.live) {
    co_return std::nullopt;
  }
  if (awaits_its_name(view, view.record) && !view.record.made.empty()) {
    Record record = view.record;
    record.replaced.clear();
    const std::string id(kube::text_at(*view.live, {"issuer_id"}));
    auto done = co_await put_into_service(pass, view, id);
    CO_REFUSE_IF_ERROR(done, "make the new issuer the default");
    done = co_await store_record(pass, view, std::move(record));
    CO_REFUSE_IF_ERROR(done, "write its record");
  }
  CO_RETURN_IF_PROBLEM(why_it_cannot_issue(*view.live, pass.wall_now()));
  if (view.record.signer.empty() || signer_of(view).empty()) {
    co_return std::nullopt;
  }
  const auto signers = co_await pass.list_details(signer_of(view) + "/issuers");
  CO_REFUSE_IF_ERROR(signers, "list the issuers of " + signer_of(view));
  const auto is_same = co_await is_still_signer(pass, view, *signers);
  CO_REFUSE_IF_ERROR(is_same, "read " + signing_issuer(view));
  // A root that was taken offline is no trouble. One that was replaced is: clients trust the new
  // one.
  if (!signers->empty() && !*is_same) {
    co_return told(
        "Vanished",
        "Mount {} signs with another CA than the one that signed this. Give the item a new "
        "revision to have it signed again, or name the former CA in signedBy.data.issuer_ref.",
        signer_of(view));
  }
  // The mount that issues does not hear that its signer has revoked it.
  const std::string serial = serial_of(*view.live);
  if (serial.empty() || signers->empty()) {
    co_return std::nullopt;
  }
  const auto entry = co_await pass.read(fmt::format("{}/cert/{}", signer_of(view), serial));
  if (!entry && !entry.is(ErrorKind::NotFound)) {
    co_return refused_by_openbao("read its certificate at " + signer_of(view), entry.error());
  }
  kube::Object issuer = *view.live;
  issuer["revoked"] = entry && kube::number_at(*entry, {"revocation_time"}) != 0;
  co_return why_it_cannot_issue(issuer, pass.wall_now());
}

Problem check_imported_issuer(Comparison& run, const WriteView& view, bool is_new) {
  if (brings_key(view)) {
    co_return why_it_cannot_issue(*view.live, run.pass.wall_now());
  }
  const std::string mount = view.item.root() + view.mount;
  const auto issuers = co_await run.pass.list_details(mount + "/issuers");
  CO_REFUSE_IF_ERROR(issuers, "list the issuers");
  if (issuer_named(*issuers, "default").empty()) {
    co_return std::nullopt;
  }
  const auto former = co_await run.pass.read(mount + "/issuer/default");
  CO_REFUSE_IF_ERROR(former, "read the default issuer");
  const bool is_edit =
      !view.line.applied.empty() && (is_new || view.line.applied != view.item.digest);
  if (!takes_place_of(*view.live, *former, is_edit) ||
      run.owners.declares({Kind::Write, view.item.ns, view.mount + "/config/issuers"})) {
    co_return std::nullopt;
  }
  const std::string id(kube::text_at(*view.live, {"issuer_id"}));
  if (!is_new && !is_edit) {
    co_return told("Unverified",
                   "The mount still issues with a certificate of this key that ends sooner. Run "
                   "bao write {}/config/issuers default={}.",
                   view.mount,
                   id);
  }
  WriteView renewal = view;
  renewal.fields["issuer_name"] = kube::at(*former, {"issuer_name"});
  renewal.record.replaced = kube::text_at(*former, {"issuer_id"});
  const auto done = co_await put_into_service(run.pass, renewal, id);
  CO_REFUSE_IF_ERROR(done, "make the new issuer the default");
  co_return std::nullopt;
}

void tell_warnings(const Comparison& run, const WriteView& view, const kube::Object& answer) {
  for (const std::string& warning : words_of(kube::at(answer, {"warnings"}))) {
    // An answer without data has only this to say why.
    if (warning.find("TTL") != std::string::npos ||
        (!view.traits.only_in_answer.empty() && kube::object_at(answer, {"data"}).empty() &&
         view.traits.makes == Makes::Other)) {
      run.event(view.item, {"WriteWarning", "OpenBao says: " + without_secrets(warning, view)});
    }
  }
}

}  // namespace baokeeper::management
