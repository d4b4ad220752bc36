// A request that is sent once, because each one would make another key, CA or secret ID. What it
// has made is looked for at every comparison, and is never made again unless a person asks.
// A key can be replaced under its own name: by a restore, by hand, or by a client whose request to
// encrypt creates one. Status keeps a fingerprint of what is public about it. Pure.
#include "answers/answers.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <algorithm>
#include <charconv>

namespace baokeeper::management {
namespace {

bool has_signer(const WriteView& view) {
  return at(view.item.written, schema::kDeclaredWrite.signedBy).is_object();
}

/// Its steps can be repeated, because each looks first.
bool is_unfinished_intermediate(const WriteView& view) {
  const Record& record = view.record;
  return has_signer(view) &&
         (record.pending || (!view.live && record.signer.empty() && !record.found));
}

/// A secret ID of the manifest's own replaces the one before it when its value changes.
bool has_new_secret_id(const WriteView& view) {
  return view.traits.makes == Makes::CustomSecretId &&
         (view.record.pending ||
          !has_hash(view.record.sent,
                    "secret_id",
                    view.hash_of("secret_id", kube::at(view.fields, {"secret_id"}))));
}

/// Status or the record of a former mount knows that a key was made, and this mount does not: it
/// is a new one, or an older snapshot was restored. Another key under the same name would hide
/// that.
bool has_lost_its_record(const WriteView& view) {
  if (view.traits.makes_key) {
    return has_lost_its_key(view);
  }
  return generates(view.traits, view.fields) && view.traits.rotates.empty() &&
         view.traits.makes != Makes::CustomSecretId &&
         (view.is_unchanged_since_applied() || view.of_former_mount) &&
         (view.record.exists ? view.is_revised() : !view.live);
}

Outcome outcome_when_missing(const WriteView& view) {
  const Record& record = view.record;
  if (view.traits.makes == Makes::IntermediateCa && record.signer.empty() && !record.found) {
    return {"CannotIssue",
            "The mount has no certificate for the key of this request. Add signedBy, or import the "
            "signed certificate at intermediate/set-signed."};
  }
  if (!view.endpoint.readable || (record.never_shown && view.traits.makes == Makes::Other)) {
    return {"Unverified", "OpenBao accepted the request, and does not show its effect."};
  }
  if (is_credential(view.traits)) {
    return {"Vanished",
            "OpenBao no longer has this secret ID or token: it has expired, was used up or "
            "destroyed, or an older snapshot was restored. Give the item a new revision to make "
            "another, or remove it."};
  }
  return vanished();
}

Outcome outcome_when_sent(const WriteView& view, const Record& record) {
  // After a new revision, the key that is there may be the former one.
  if (record.pending && (!view.live || (view.traits.once && !record.revision.empty()))) {
    return {"SentWithoutAnswer",
            "The request was sent, and it is unknown whether it had its effect. Look in OpenBao; "
            "then remove the item, or give it a new revision to send it again."};
  }
  if (!view.live) {
    return outcome_when_missing(view);
  }
  std::vector<std::string> differing;
  std::vector<std::string> hidden;
  for (const auto& [key, wanted] : view.fields) {
    const std::string field(key);
    const kube::json::value* shown = shown_value(view, field);
    if (field == "issuer_name" && awaits_its_name(view, record)) {
      continue;  // it is handed over next
    }
    if (shown != nullptr ? !agrees(view, field, wanted, *shown)
                         : !has_hash(record.sent, field, view.hash_of(field, wanted))) {
      differing.push_back(field);
    } else if (shown == nullptr && (record.found || !view.traits.once) && !is_request_only(field)) {
      hidden.push_back(field);
    }
  }
  if (const auto& signing = at(view.item.written, schema::kDeclaredWrite.signedBy);
      signing.is_object() && !record.signer.empty() &&
      !has_hash(record.sent, "signedBy", view.hash_of("signedBy", signing))) {
    differing.emplace_back("signedBy");
  }
  if (!differing.empty()) {
    return told(
        "Unverified",
        "This request is sent once, so OpenBao keeps its own {}. A new revision sends it again.",
        fmt::join(differing, ", "));
  }
  if (!hidden.empty()) {
    return told("Unverified",
                "OpenBao {}does not show {}.",
                record.found ? "had this before the manifest, and " : "",
                fmt::join(hidden, ", "));
  }
  if (view.traits.takes_key && !view.live->contains("public_key")) {
    return {"Unverified",
            "OpenBao does not show the seed, so another key of this name goes unseen."};
  }
  if (const auto end = shortened_end(view, record)) {
    return told("Unverified",
                "The CA ends at {}, sooner than its ttl asks. Raise max_lease_ttl of the mount "
                "that has signed it, and give the item a new revision.",
                format_rfc3339(*end));
  }
  const bool is_secret_id =
      view.traits.makes == Makes::SecretId || view.traits.makes == Makes::CustomSecretId;
  if (is_secret_id && record.made.empty()) {
    return {"Unverified",
            "The role has secret IDs, and the operator does not know which is this one."};
  }
  return in_sync();
}

/// VERSION:HASH. Only a transit key has another version than 0.
std::string fingerprint(std::int64_t version, const kube::json::value& shown) {
  constexpr std::size_t kDigits = 16;
  return shown.is_null()
             ? std::string()
             : fmt::format(
                   "{}:{}", version, sha256_hex(kube::canonical_text(shown)).substr(0, kDigits));
}

std::int64_t version_in(std::string_view text) {
  std::int64_t version = 0;
  std::from_chars(text.begin(), text.end(), version);
  return version;
}

/// Of a symmetric key, OpenBao shows only the second in which each version was made.
std::string fingerprint_of_version(const kube::Object& key, std::int64_t version) {
  const kube::json::value& shown = kube::at(key, {"keys", std::to_string(version)});
  if (!key.contains("keys") && version <= kube::number_at(key, {"latest_version"})) {
    return fingerprint(version, "");  // and of an HMAC key not even that
  }
  return fingerprint(version,
                     shown.is_object() ? kube::at(shown.get_object(), {"creation_time"}) : shown);
}

}  // namespace

Outcome vanished() {
  return {
      "Vanished",
      "OpenBao no longer has what this request has made, and the operator does not make it again "
      "by itself. Restore it, remove the item, or give it a new revision to make another."};
}

bool has_lost_its_key(const WriteView& view) {
  const bool was_sent = view.record.exists && view.owns_record() && !view.is_revised();
  return view.traits.makes_key && !view.live &&
         (was_sent || view.is_unchanged_since_applied() || view.of_former_mount);
}

WriteStep decide_once(const WriteView& view) {
  const Record& record = view.record;
  if (record.exists && !view.is_revised() && !record.outdated &&
      !is_unfinished_intermediate(view) && !has_new_secret_id(view)) {
    return {.once = true, .outcome = outcome_when_sent(view, record), .record = record};
  }
  if (has_lost_its_record(view)) {
    return {.once = true,
            .outcome = is_credential(view.traits) ? outcome_when_missing(view) : vanished(),
            .record = record};
  }
  WriteStep step{.once = true, .record = record_of_manifest(view)};
  step.record.found = !record.exists && view.live && !view.is_revised();
  if (step.record.found) {
    step.outcome = outcome_when_sent(view, step.record);
    return step;
  }
  if (!record.pending) {
    step.record.replaced = is_authority(view.traits) && view.live
                               ? kube::text_at(*view.live, {"issuer_id"})
                               : std::string_view(record.made);
  }
  if (is_authority(view.traits) && !record.made.empty()) {
    step.record.earlier.insert(record.made);
  }
  step.record.made.clear();
  step.record.delivered.clear();
  step.body = request_body(view, step);
  if (is_renewal(view, step.record) && !has_signer(view)) {
    step.body.erase("issuer_name");  // the former issuer has it until the new one is there
    step.body["key_name"] = key_name_of(view, step.record);
  }
  auto refused = why_it_is_not_sent(view);
  refused = refused ? refused : withhold_passwords(view, step);
  if (!refused && !record.exists && !view.corrects && !view.endpoint.readable) {
    refused = cannot_be_read_first();
  }
  // After a restore, the record has an older revision although nobody has asked for anything.
  if (!refused && view.is_revised() && !may_overwrite(view.item, view.line, view.corrects, true)) {
    refused = drifted("has this at another revision");
  }
  step.sends = true;
  return refused ? WriteStep{.outcome = std::move(*refused), .record = record} : step;
}

std::string fingerprint_of(const WriteView& view) {
  if (!view.live) {
    return {};
  }
  if (view.traits.makes_key) {
    return fingerprint_of_version(*view.live, kube::number_at(*view.live, {"latest_version"}));
  }
  if (is_authority(view.traits) && !view.record.made.empty()) {
    return fingerprint(0, kube::at(*view.live, {"key_id"}));
  }
  return view.traits.takes_key && generates(view.traits, view.fields)
             ? fingerprint(0, kube::at(*view.live, {"public_key"}))
             : std::string();
}

std::optional<Outcome> why_it_is_another_key(const WriteView& view) {
  if (view.traits.makes_key && view.live && kube::flag_at(*view.live, {"soft_deleted"})) {
    return told("Vanished",
                "The key is soft-deleted, and cannot be used. Write to {}/soft-delete-restore, or "
                "remove the item.",
                view.item.name);
  }
  const std::string& known = view.line.made;
  if (known.empty() || !view.live || !view.is_unchanged_since_applied()) {
    return std::nullopt;
  }
  const std::int64_t version = version_in(known);
  const std::string now =
      view.traits.makes_key ? fingerprint_of_version(*view.live, version) : fingerprint_of(view);
  // OpenBao no longer shows a version that it has archived. That ends no loss that was seen before.
  const bool is_archived = version < kube::number_at(*view.live, {"min_decryption_version"}) &&
                           view.line.outcome.reason != "Vanished";
  if (now == known || (view.traits.makes_key ? is_archived : now.empty())) {
    return std::nullopt;
  }
  return told("Vanished",
              "OpenBao has another key or key version here than the one that this item had, as "
              "after a restore. Restore the former one, or give the item a new revision to {}.",
              view.traits.makes_key ? "accept this one" : "make another");
}

}  // namespace baokeeper::management
