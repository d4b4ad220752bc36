#include "decide_write.hpp"

#include "../decide_values.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

using kube::json::value;

/// How the manifest, the record and OpenBao differ. Each has names of fields.
struct Differences {
  std::set<std::string> edited;   // not sent yet, and not seen to agree
  std::set<std::string> removed;  // they have left the manifest
  std::set<std::string> drifted;
  std::vector<std::string> not_taken;
  std::vector<std::string> hidden;
  bool secret_edited = false;
  bool unrecorded = false;  // the record lacks something that a later comparison needs
};

/// Whether a person has changed this field since OpenBao last had the item. A record may be older
/// than that: after a restore, or where a reference now has another ID.
bool is_edit(const WriteView& view, const std::string& field, bool known) {
  if (known) {
    return false;
  }
  const bool recorded = view.record.sent.contains(field);
  if (view.line.applied.empty()) {
    return recorded && (view.corrects || view.from_secrets.contains(field));
  }
  return view.line.applied != view.item.digest || (recorded && view.from_secrets.contains(field));
}

/// "type (aes256-gcm96)", unless the value may be secret.
std::string with_shown(const WriteView& view, const std::string& field, const value& shown) {
  constexpr std::size_t kLongest = 120;
  const std::string text = kube::json::serialize(shown);
  return view.traits.kv_version != 0 || may_be_secret(field) || field.ends_with("_url") ||
                 text.size() > kLongest
             ? field
             : fmt::format("{} ({})", field, without_secrets(text, view));
}

void compare_field(const WriteView& view,
                   const std::string& field,
                   const value& wanted,
                   Differences& found) {
  const Record& record = view.record;
  const value* shown = shown_value(view, field);
  const bool is_secret = view.from_secrets.contains(field);
  const bool known = has_hash(record.sent, field, view.hash_of(field, wanted));
  const bool edited = is_edit(view, field, known);
  // How OpenBao spells a value excuses no edit: only the very same value does.
  if (shown != nullptr &&
      (edited ? kube::same(wanted, *shown) : agrees(view, field, wanted, *shown))) {
    found.unrecorded |= !known && is_secret;
  } else if (is_kept(view, field) || (known && shown == nullptr)) {
    found.unrecorded |= !known;
    if (!is_request_only(field)) {
      found.hidden.push_back(field);
    }
  } else if (shown == nullptr && view.live && is_request_only(field) && !edited) {
    found.unrecorded = true;
  } else if (!known) {
    found.edited.insert(field);
    found.secret_edited |= is_secret && record.exists;
  } else if (!has_hash(record.shown, field, view.hash_of(field, *shown))) {
    found.drifted.insert(field);
  } else if (is_secret || kube::json::serialize(*shown).find(":xxxxx@") != std::string::npos) {
    found.hidden.push_back(field);  // it is shown masked
  } else {
    found.not_taken.push_back(with_shown(view, field, *shown));
  }
}

Differences compare_write(const WriteView& view) {
  Differences found;
  for (const auto& [field, wanted] : view.fields) {
    compare_field(view, std::string(field), wanted, found);
  }
  for (const std::string& field : former_fields(view)) {
    if (needs_reset(view, field)) {
      found.removed.insert(field);
    }
  }
  // The record also follows what needs no request. It tells which fields have left the manifest
  // after a restore or without status. A secret that was only found is nobody's.
  found.unrecorded |=
      view.line.applied != view.item.digest && (view.record.exists || view.traits.kv_version == 0);
  return found;
}

/// Where there is nothing to send.
Outcome outcome_at_rest(const WriteView& view, const Differences& found) {
  if (!found.not_taken.empty()) {
    return value_not_taken(found.not_taken);
  }
  if (!view.live) {
    return {"Unverified", "OpenBao accepted the request, and shows nothing at this path."};
  }
  if (found.hidden.empty()) {
    return in_sync();
  }
  const bool was_kept = std::ranges::any_of(
      found.hidden, [&view](const std::string& field) { return view.record.kept.contains(field); });
  return told("Unverified",
              "OpenBao does not show {}.{}",
              fmt::join(found.hidden, ", "),
              was_kept ? " It keeps the password that it had before the manifest named one." : "");
}

/// Under Report, for an item that has differed from the start.
std::optional<WriteStep> send_only_edits(const WriteView& view, const Differences& found) {
  const std::set<std::string> edited = edited_since_reported(view.item, view.line);
  WriteStep step{.is_partial = true, .record = view.record};
  std::vector<std::string> hidden;
  for (const auto& one : view.fields) {
    const std::string field(one.key());
    if (edited.contains(field) && (found.edited.contains(field) || found.drifted.contains(field))) {
      step.sends = true;
    } else if (shown_value(view, field) == nullptr) {
      hidden.push_back(field);
    } else {
      step.left.insert(field);
    }
  }
  if (!step.sends || !view.live) {
    return std::nullopt;
  }
  step.body = request_body(view, step);
  for (const std::string& field : hidden) {
    step.body.erase(field);
  }
  return why_it_would_erase(view, step.body) ? std::optional<WriteStep>() : step;
}

/// Under Report.
WriteStep report_drift(const WriteView& view, const Differences& found, bool missing) {
  std::set<std::string> fields = found.drifted;
  fields.insert(found.edited.begin(), found.edited.end());
  fields.insert(found.removed.begin(), found.removed.end());
  const bool are_shown = std::ranges::all_of(
      fields, [&view](const std::string& field) { return shown_value(view, field) != nullptr; });
  WriteStep step{
      .outcome = drifted(missing || fields.empty() ? "no longer has this"
                                                   : fmt::format("{} another {}",
                                                                 are_shown ? "has" : "may have",
                                                                 fmt::join(fields, ", "))),
      .record = view.record};
  if (!view.endpoint.readable) {
    step.outcome = cannot_be_read_first();
  } else if (!view.record.exists && view.live && view.line.applied == view.item.digest &&
             view.from_secrets.empty()) {
    step.record = record_of_manifest(view);  // it tells a later edit from this drift
  }
  return step;
}

}  // namespace

WriteStep decide_write(const WriteView& view) {
  if (view.is_once()) {
    return decide_once(view);
  }
  const Record& record = view.record;
  const Differences found = compare_write(view);
  const bool can_be_read =
      view.endpoint.readable && (!record.never_shown || view.traits.imports_ca);
  const bool missing = can_be_read ? !view.live : !record.exists;
  if (!missing && !view.is_revised() && found.edited.empty() && found.removed.empty() &&
      found.drifted.empty()) {
    const bool records = found.unrecorded || record.pending || record.revision != view.revision();
    WriteView recorded = view;
    recorded.record = records ? record_after(view, {.record = record_of_manifest(view)}) : record;
    return {.outcome = outcome_at_rest(recorded, found), .record = recorded.record};
  }
  const bool was_sent = record.exists && view.owns_record();
  if (missing && has_lost_its_key(view)) {
    return {.outcome = vanished(), .record = record};
  }
  const bool existed = !missing || !can_be_read || was_sent;
  if (!found.secret_edited && !may_overwrite(view.item, view.line, view.corrects, existed)) {
    return send_only_edits(view, found).value_or(report_drift(view, found, missing));
  }
  WriteStep step{
      .sends = true,
      .is_drift = view.line.applied == view.item.digest && !found.secret_edited,
      .resets = found.removed,
      .left = view.corrects || view.is_revised() ? std::set<std::string>() : found.drifted,
      .record = record_of_manifest(view)};
  step.body = request_body(view, step);
  auto refused = withhold_passwords(view, step);
  refused = refused ? refused : why_it_would_erase(view, step.body);
  refused = refused ? refused : why_it_is_not_sent(view);
  return refused ? WriteStep{.outcome = std::move(*refused), .record = record} : step;
}

Record record_after(const WriteView& view, const WriteStep& step) {
  Record record = step.record;
  record.never_shown = !view.live;
  record.shown.clear();
  record.seen.clear();
  WriteView now = view;
  now.record.seen = step.left;
  for (const auto& [key, wanted] : view.fields) {
    const std::string field(key);
    const value* shown = shown_value(now, field);
    if (shown != nullptr && view.traits.kv_version == 0) {
      record.seen.insert(field);
    }
    if (shown != nullptr && !step.left.contains(field) && !agrees(view, field, wanted, *shown)) {
      record.shown[field] = view.hash_of(field, *shown);
    }
  }
  return record;
}

}  // namespace baokeeper::management
