// Brings OpenBao's answers into the Secret of toSecret. For a value that comes only once, the order
// is: a dry run of the Secret's write, the pending record, the request, the Secret, the record.
// Wherever the operator ends in between, the next one either finds the value or says that it is
// lost.
#include "../writes.hpp"

#include "baokeeper/pki/certificate.hpp"

namespace baokeeper::management {
namespace {

constexpr std::string_view kRoleId = "role_id";

std::string secret_name(const WriteView& view) {
  return std::string(text_at(view.item.written, schema::kDeclaredWrite.toSecret.name));
}

std::vector<std::string> keys_of(const kube::Object& values) {
  std::vector<std::string> keys;
  for (const auto& one : values) {
    keys.emplace_back(one.key());
  }
  return keys;
}

Mark mark_for(const Pass& pass, const WriteView& view, std::string revision, std::string made) {
  return {mark_of(pass.cluster->key.name, view.item).by, std::move(revision), std::move(made)};
}

/// What an operator that has ended since had written there for this revision.
std::optional<HeldAnswer> answer_in(const KeptSecret& secret,
                                    const WriteView& view,
                                    const Mark& own) {
  std::optional<HeldAnswer> found;
  for (const std::string& key : answer_keys(view)) {
    if (view.record.outdated && secret.mark(key).made == view.record.replaced) {
      continue;  // a replacement has the revision of the one before it
    }
    if (const Mark mark = secret.mark(key); mark.by == own.by && mark.revision == own.revision &&
                                            !secret.value(key).empty() &&
                                            (mark.made.empty() || mark.made != view.record.ended)) {
      found = found ? found : HeldAnswer{.revision = own.revision.value_or(""), .made = mark.made};
      found->values[key] = secret.value(key);
    }
  }
  return found;
}

/// All that can be read again at any time.
Answer read_shown_values(Pass& pass, const WriteView& view) {
  kube::Object shown = view.live ? secret_in(view, *view.live) : kube::Object();
  const std::vector<std::string> keys = answer_keys(view);
  if (view.traits.role_id_at.empty() || std::ranges::count(keys, kRoleId) == 0) {
    co_return shown;
  }
  const auto role = co_await pass.read(view.item.root() + view.traits.role_id_at);
  CO_RETURN_IF_ERROR(role);
  shown[kRoleId] = kube::at(*role, {kRoleId});
  co_return shown;
}

/// The values that came once, and that a person has put back into a Secret without their marks.
kube::Object values_put_back(const WriteView& view,
                             const KeptSecret& secret,
                             const kube::Object& shown) {
  kube::Object values;
  for (const std::string& key : answer_keys(view)) {
    const kube::json::string value(secret.value(key));
    if (!shown.contains(key) && secret.mark(key).by.empty() &&
        has_hash(view.record.delivered, key, view.hash_of(key, value))) {
      values[key] = value;
    }
  }
  return values;
}

/// Whether no manifest has the item that wrote a key any more, as after a mount has been moved.
bool is_of_former_item(const Comparison& run, const WriteView& view, const Mark& mark) {
  const std::string own = fmt::format("{}:{}", run.pass.cluster->key.name, view.item.root());
  return mark.by.starts_with(own) &&
         !run.owners.declares(place_named(Kind::Write, view.item.ns, mark.by.substr(own.size())));
}

/// Of a key that no read shows.
std::optional<Outcome> why_it_is_lost(const WriteView& view,
                                      const KeptSecret& secret,
                                      const std::string& key,
                                      const kube::Object& shown,
                                      api::WallTime now) {
  if (!view.is_once()) {
    return told("ItemInvalid",
                "toSecret.keys: OpenBao shows no {} here. It shows {}.",
                key,
                view.traits.kv_version != 0 ? "other keys"
                                            : fmt::to_string(fmt::join(keys_of(shown), ", ")));
  }
  if (!view.record.delivered.contains(key)) {
    return told("ValueLost",
                "toSecret.keys: no answer with {} has reached the Secret, and OpenBao does not "
                "show it. See Event WriteWarning if there is one, correct the key, or give the "
                "item a new revision to make another.",
                key);
  }
  const std::string value = secret.value(key);
  if (has_hash(view.record.delivered, key, view.hash_of(key, kube::json::string(value)))) {
    const auto certificate = pki::parse_certificate(key == "certificate" ? value : "");
    if (!certificate || certificate->not_after > now) {
      return std::nullopt;
    }
    return told(
        "Vanished",
        "The certificate in Secret {} has expired. Give the item a new revision to make another.",
        secret.name);
  }
  return told("ValueLost",
              "Secret {} does not have the {} that OpenBao gave once. Put it there, or give the "
              "item a new revision to make another.",
              secret.name,
              key);
}

}  // namespace

Problem prepare_answer(Pass& pass, const WriteView& view) {
  const std::vector<std::string> keys = answer_keys(view);
  if (keys.empty()) {
    co_return std::nullopt;
  }
  const auto secret = co_await read_kept_secret(pass, secret_name(view));
  if (!secret) {
    co_return secret_not_read(secret_name(view), secret.error());
  }
  const Mark mark = mark_for(pass, view, std::string(view.revision()), {});
  if (!view.record.outdated && answer_in(*secret, view, mark)) {
    co_return told(
        "Vanished",
        "Secret {} has an answer to this request, and OpenBao has no record of it, as after a "
        "restore. Give the item a new revision to make another, which replaces it.",
        secret->name);
  }
  kube::Object values;
  for (const std::string& key : keys) {
    if (key != kRoleId) {  // it is no part of the answer, and another item may keep it there
      values[key] = "dry run";
    }
  }
  CO_RETURN_IF_PROBLEM(why_not_ours(*secret, keys_of(values), mark));
  co_return co_await keep_values(pass, *secret, std::move(values), mark, true);
}

void hold_answer(Pass& pass, const WriteView& view, const kube::Object& answer) {
  const bool is_login = view.traits.makes == Makes::Token;
  const kube::Object data = with_seed(kube::object_at(answer, {is_login ? "auth" : "data"}));
  const std::vector<std::string> keys = answer_keys(view);
  kube::Object values = values_in(data, keys);
  // A misspelt key must not cost the value, where nothing knows which field it is.
  if (values.size() < keys.size() && view.traits.makes == Makes::Other && !view.endpoint.readable) {
    values = values_in(data, keys_of(data));
  }
  const std::string_view made = view.traits.makes == Makes::RootCa           ? "issuer_id"
                                : view.traits.makes == Makes::IntermediateCa ? "key_id"
                                : is_login                                   ? "accessor"
                                                                             : "secret_id_accessor";
  pass.memory.held_answers[view.item.key()] = {
      view.record.revision, std::string(kube::text_at(data, {made})), std::move(values)};
}

Problem settle_answer(Pass& pass, WriteView& view) {
  const std::string endpoint = view.item.key();
  std::optional<HeldAnswer> held;
  if (const auto found = pass.memory.held_answers.find(endpoint);
      found != pass.memory.held_answers.end() && found->second.revision == view.record.revision) {
    held = found->second;
  }
  if (!secret_name(view).empty()) {
    const auto secret = co_await read_kept_secret(pass, secret_name(view));
    std::optional<Outcome> problem;
    const Mark mark = mark_for(pass, view, view.record.revision, held ? held->made : "");
    if (!secret) {
      problem = secret_not_read(secret_name(view), secret.error());
    } else if (!held) {
      held = answer_in(*secret, view, mark);
    } else if (!held->values.empty()) {
      problem = why_not_ours(*secret, keys_of(held->values), mark);
      if (!problem) {
        problem = co_await keep_values(pass, *secret, held->values, mark, false);
      }
    }
    if (problem) {
      co_return held
          ? Outcome{"SecretRefused",
                    problem->message +
                        " The operator has OpenBao's answer only in memory, and tries again."}
          : problem;
    }
  }
  // There was no such CA before the request, so the one that is there now is its effect.
  if (!held && view.traits.makes == Makes::RootCa && view.live && view.record.replaced.empty()) {
    held = HeldAnswer{.made = std::string(kube::text_at(*view.live, {"issuer_id"}))};
  }
  if (!held) {
    co_return std::nullopt;
  }
  WriteView after = view;
  after.record.pending = after.record.outdated = false;
  after.record.made = held->made;
  for (const auto& [key, value] : held->values) {
    after.record.delivered[std::string(key)] = view.hash_of(key, value);
  }
  auto done = co_await read_live(pass, after);
  if (done) {
    view.live = after.live;
    view.endpoint.readable = after.endpoint.readable;
    done = co_await store_record(pass, view, record_after(after, {.record = after.record}));
  }
  CO_REFUSE_IF_ERROR(done, "write its record");
  pass.memory.held_answers.erase(endpoint);
  co_return std::nullopt;
}

Problem sync_secret(Comparison& run, const WriteView& view) {
  Pass& pass = run.pass;
  const std::vector<std::string> keys = answer_keys(view);
  if (keys.empty()) {
    co_return std::nullopt;
  }
  const auto shown = co_await read_shown_values(pass, view);
  CO_REFUSE_IF_ERROR(shown, "read the role's ID");
  auto secret = co_await read_kept_secret(pass, secret_name(view));
  if (kube::Object found = secret ? values_put_back(view, *secret, *shown) : kube::Object();
      !found.empty()) {
    const Mark own = mark_for(pass, view, view.record.revision, view.record.made);
    CO_RETURN_IF_PROBLEM(co_await keep_values(pass, *secret, std::move(found), own, false));
    secret = co_await read_kept_secret(pass, secret_name(view));
  }
  if (!secret) {
    co_return secret_not_read(secret_name(view), secret.error());
  }
  // After a restore and without status, only this mark knows that the revision has made a CA.
  const bool is_made_once =
      is_authority(view.traits) || (view.traits.takes_key && generates(view.traits, view.fields));
  const Mark mark = is_made_once ? mark_for(pass, view, view.record.revision, view.record.made)
                                 : mark_of(pass.cluster->key.name, view.item);
  const kube::Object values = values_in(*shown, keys);
  kube::Object outdated;
  std::vector<std::string> overwritten;
  std::optional<Outcome> lost;
  for (const std::string& key : keys) {
    const Mark has = secret->mark(key);
    if (!values.contains(key)) {
      lost = lost ? lost : why_it_is_lost(view, *secret, key, *shown, pass.wall_now());
    } else if (secret->value(key) != kube::text_at(values, {key})) {
      overwritten.push_back(key);
      outdated[key] = values.at(key);
    } else if (has.by.empty() || is_of_former_item(run, view, has) ||
               (has.by == mark.by && has != mark)) {
      outdated[key] = values.at(key);  // it only gets the mark
    }
  }
  std::optional<Outcome> problem;
  if (!outdated.empty()) {
    problem = why_not_ours(*secret, overwritten, mark);
    if (!problem) {
      problem = co_await keep_values(pass, *secret, std::move(outdated), mark, false);
    }
  }
  co_return lost ? lost : problem;
}

}  // namespace baokeeper::management
