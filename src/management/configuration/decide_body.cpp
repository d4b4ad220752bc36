// The body of a write. It sets what the manifest names, resets what has left it, and keeps
// everything else as OpenBao has it.
// A login that a manifest protects with MFA must not work without it in the meantime. So a write
// that opens a new way in waits for the manifest's enforcements. Pure.
#include "../decide_values.hpp"
#include "decide_write.hpp"
#include "names/names.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

using kube::json::value;

/// Whether OpenBao derives this field from one that the request changes.
bool follows_another(const WriteView& view,
                     const WriteStep& step,
                     const kube::Object& before,
                     std::string_view field) {
  const std::string leader(leading_field(field));
  // Unlike the size of a key, a hash that somebody has chosen may fit the other type, too.
  const bool is_chosen =
      field == "signature_bits" && !agrees(view, field, 0, kube::at(before, {field}));
  return !leader.empty() && !is_chosen && !step.left.contains(leader) &&
         !means_same(kube::at(view.fields, {leader}), kube::at(before, {leader})) &&
         (view.fields.contains(leader) || former_fields(view).contains(leader));
}

/// Where a write resets what it leaves out, that is the truer reset: the schema's default may be
/// wrong.
bool is_reset_by_omission(const WriteView& view, const std::string& field) {
  return view.traits.unnamed == Unnamed::AllReset && !view.traits.corrected_fields.contains(field);
}

/// What `before` has of the fields that neither the manifest nor a reset is about.
kube::Object unnamed_fields(const WriteView& view,
                            const WriteStep& step,
                            const kube::Object& before) {
  kube::Object unnamed;
  for (const auto& described : view.endpoint.fields) {
    const std::string field(described.key());
    const value* shown = value_in(view, before, field);
    const bool is_reset = std::ranges::any_of(
        step.resets, [&](const std::string& one) { return newest_name(view, one) == field; });
    // OpenBao shows these as empty, and refuses them so.
    const bool is_unset =
        shown == nullptr || shown->is_null() ||
        (is_zero(*shown) && (field == "issuer_name" || field == "ocsp_cache_size"));
    const bool is_set_by_any_write = field == "enable";  // of CORS
    if (!is_unset && !is_set_by_any_write && newest_name(view, field) == field && !is_reset &&
        !names_field(view, view.fields, field) && !is_only_for_creation(field) &&
        !is_password(field) && !follows_another(view, step, before, field)) {
      unnamed[field] = as_written(view, field, *shown);
    }
  }
  return unnamed;
}

kube::Object secret_body(const WriteView& view, const WriteStep& step) {
  // Keys that others have put into a secret stay.
  kube::Object body = view.live ? secret_in(view, *view.live) : kube::Object();
  for (const std::string& field : step.resets) {
    body.erase(field);
  }
  for (const auto& [field, wanted] : view.fields) {
    if (!step.left.contains(std::string(field))) {
      body[field] = wanted;
    }
  }
  if (view.traits.kv_version != 2) {
    return body;
  }
  kube::Object wrapped;
  wrapped["data"] = std::move(body);
  kube::make_at(wrapped, {"options"})["cas"] = view.secret_version;
  return wrapped;
}

bool is_unnamed_collection(std::string_view path) {
  return path == "identity/group" || path == "identity/entity" ||
         listed_item(fmt::format("{}/name/any", path)).value_or(Listed()).collection == path;
}

/// An AppRole role lets nobody in without a secret ID, and an enforcement may need its ID.
bool opens_login(const WriteView& view) {
  return view.mount.starts_with("auth/") && view.mount != "auth/token" &&
         (view.mount_type != "approle" || view.traits.makes != Makes::Other);
}

bool is_enforcement(const Item& item) {
  return item.kind == Kind::Write && item.name.starts_with("identity/mfa/login-enforcement/");
}

bool names_identities(const Item& item) {
  const kube::Object& data = object_at(item.written, schema::kDeclaredWrite.data);
  return is_enforcement(item) && (!is_zero(kube::at(data, {"identity_group_ids"})) ||
                                  !is_zero(kube::at(data, {"identity_entity_ids"})));
}

}  // namespace

std::set<std::string> former_fields(const WriteView& view) {
  std::set<std::string> before = view.line.fields;
  for (const auto& [field, hash] : view.record.sent) {
    // Without status, a key of a secret is this manifest's only while it has the value that was
    // sent.
    const value* shown = view.traits.kv_version != 0 ? shown_value(view, field) : nullptr;
    if (view.owns_record() && (shown == nullptr || view.hash_of(field, *shown) == hash)) {
      before.insert(field);
    }
  }
  std::erase_if(before, [&view](const std::string& field) {
    return names_field(view, view.fields, field) || names_field(view, view.of_relatives, field) ||
           view.generated.contains(field) ||
           view.record.generated.contains(field) ||  // OpenBao may have its only copy
           view.endpoint.parameters.contains(field);
  });
  return before;
}

bool needs_reset(const WriteView& view, const std::string& field) {
  const value* shown = shown_value(view, field);
  if (view.traits.kv_version != 0) {
    return shown != nullptr && !shown->is_null();
  }
  const value reset = view.endpoint.default_of(field);
  if (reset.is_null() || is_password(field) || is_request_only(field)) {
    return false;
  }
  // A hidden secret stays, because nobody could put it back.
  if (shown == nullptr) {
    return !view.endpoint.readable || (view.line.fields.contains(field) && !may_be_secret(field));
  }
  const bool has_just_left =
      view.line.applied != view.item.digest && view.line.fields.contains(field);
  return (has_just_left && (!kube::same(reset, *shown) || is_reset_by_omission(view, field))) ||
         !has_default(view, field, *shown);
}

bool has_default(const WriteView& view, const std::string& field, const value& shown) {
  const value reset = view.endpoint.default_of(field);
  return is_zero(reset) && shown.is_object() ? is_zero(shown) : agrees(view, field, reset, shown);
}

kube::Object request_body(const WriteView& view, const WriteStep& step) {
  if (view.traits.kv_version != 0) {
    return secret_body(view, step);
  }
  kube::Object body = view.live && view.traits.unnamed != Unnamed::Kept
                          ? unnamed_fields(view, step, *view.live)
                          : kube::Object();
  for (const std::string& field : step.resets) {
    if (!is_reset_by_omission(view, field)) {
      body[field] = view.endpoint.default_of(field);
    }
  }
  if (view.live && view.endpoint.fields.contains("metadata_cas")) {
    body["metadata_cas"] = kube::number_at(*view.live, {"current_metadata_version"});
  }
  if (view.endpoint.fields.contains("cas") && view.endpoint.fields.contains("cas_required")) {
    body["cas"] = view.live ? kube::number_at(*view.live, {"version"}) : -1;
  }
  for (const auto& [field, wanted] : view.fields) {
    const value* shown = shown_value(view, field);
    if (step.left.contains(std::string(field)) && shown != nullptr) {
      body[field] =
          shown->is_null() ? view.endpoint.default_of(field) : as_written(view, field, *shown);
    } else if (!wanted.is_null() && (!is_only_for_creation(field) || !view.live)) {
      body[field] = wanted;
    }
  }
  return body;
}

kube::Object changed_unasked(const WriteView& view,
                             const WriteStep& step,
                             const kube::Object& before) {
  kube::Object changed;
  if (!view.live || step.once || view.traits.kv_version != 0) {
    return changed;
  }
  const kube::Object now = unnamed_fields(view, step, *view.live);
  for (const auto& [field, was] : unnamed_fields(view, step, before)) {
    const value& is = kube::at(now, {field});
    if (!means_same(was, is) && !(is_zero(was) && is_zero(is))) {
      changed[field] = was;
    }
  }
  return changed;
}

std::optional<Outcome> why_it_is_not_sent(const WriteView& view) {
  const auto& written = schema::kDeclaredWrite;
  const std::string& path = view.item.name;
  if (path.starts_with("sys/namespaces/") && !is_zero(kube::at(view.fields, {"seal"}))) {
    return Outcome{"ItemInvalid",
                   "data.seal: OpenBao answers with the namespace's only key shares, and leaves it "
                   "sealed. Create this namespace by hand, and remove seal here."};
  }
  if (is_unnamed_collection(path) && !view.fields.contains("id") &&
      !view.fields.contains("method_id")) {
    return told("ItemInvalid",
                "Each such request makes another one, whose ID would be lost. Write the path as "
                "{}/name/NAME.",
                path);
  }
  const std::string_view needed = view.traits.only_in_answer;
  const auto keys = words_of(at(view.item.written, written.toSecret.keys));
  const bool is_kept = needed == "*" ? !keys.empty() : std::ranges::count(keys, needed) > 0;
  const bool is_signed = needed == "csr" && at(view.item.written, written.signedBy).is_object();
  const bool is_not_given =
      needed == "url" && (!generates(view.traits, view.fields) ||
                          means_same(false, kube::at(view.fields, {"exported"})));
  if (needed.empty() || is_kept || is_signed || is_not_given) {
    return std::nullopt;
  }
  return told("ItemInvalid",
              "OpenBao gives {} only in its answer, which would be lost. {} toSecret with {}.",
              needed == "*" ? "the result" : needed,
              needed == "csr"   ? "Add signedBy, or"
              : needed == "url" ? "Write exported: false, or add"
                                : "Add",
              needed == "*" ? "its keys" : fmt::format("keys: [{}]", needed));
}

Outcome cannot_be_read_first() {
  return {"Drifted",
          "OpenBao does not show what this request would change, so spec.drift: Report does not "
          "send it. Set spec.drift to Correct, or remove the item."};
}

std::vector<Item> protections_among(const std::vector<Item>& items) {
  const bool by_identity = std::ranges::any_of(items, names_identities);
  std::vector<Item> protections;
  std::ranges::copy_if(items, std::back_inserter(protections), [by_identity](const Item& item) {
    return is_enforcement(item) ||
           (by_identity && item.kind == Kind::Write &&
            (item.name.starts_with("identity/group") || item.name.starts_with("identity/entity")));
  });
  return protections;
}

std::optional<Outcome> why_login_waits(const WriteView& view,
                                       const std::vector<Item>& protections,
                                       const std::vector<Line>& lines) {
  // An edit of what is there may take a right away, and so never waits. The LDAP login shows
  // settings before it has any.
  const bool is_new =
      !view.live || (view.line.applied.empty() && view.item.name == view.mount + "/config");
  if (!is_new || !opens_login(view)) {
    return std::nullopt;
  }
  for (const Item& needed : protections) {
    const Line line = line_of(needed, lines);
    if (!line.outcome.good() || line.applied != needed.digest) {
      return told("EnforcementMissing",
                  "It is sent once {} is in sync, so that nobody logs in without MFA before that.",
                  needed.name);
    }
  }
  return std::nullopt;
}

}  // namespace baokeeper::management
