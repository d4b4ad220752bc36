#include "decide_write.hpp"

#include "../decide_values.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::management {
namespace {

using kube::json::value;

/// How the manifest, the record and OpenBao differ. Each has names of fields.
struct Differences {
  std::vector<std::string> edited;   // not sent yet, and not seen to agree
  std::vector<std::string> removed;  // they have left the manifest
  std::vector<std::string> drifted;
  std::vector<std::string> not_taken;
  bool secret_edited = false;
};

std::string hash_of(const WriteView& view, std::string_view field, const value& one) {
  return hash_of_field(view.item.endpoint(), field, one);
}

bool has_hash(const std::map<std::string, std::string>& hashes,
              const std::string& field,
              const std::string& hash) {
  const auto found = hashes.find(field);
  return found != hashes.end() && found->second == hash;
}

std::string_view revision_of(const WriteView& view) {
  return text_at(view.item.written, schema::kDeclaredWrite.revision);
}

bool is_revised(const WriteView& view) { return view.record.revision != revision_of(view); }

bool may_be_rotated(const WriteView& view, std::string_view field) {
  return is_password(field) && (view.traits.passwords == Passwords::Rotated ||
                                view.traits.passwords == Passwords::RotatedAndReplaced);
}

const kube::Object& secret_in(const WriteView& view, const kube::Object& live) {
  return view.traits.kv_version == 2 ? kube::object_at(live, {"data"}) : live;
}

/// Null where OpenBao does not show that field.
const value* shown_value(const WriteView& view, std::string_view field) {
  if (!view.live) {
    return nullptr;
  }
  if (view.traits.kv_version != 0) {
    return &kube::at(secret_in(view, *view.live), {field});
  }
  const value* shown = view.live->if_contains(shown_name(field));
  return shown != nullptr || is_password(field)
             ? shown
             : kube::object_at(*view.live, {"connection_details"}).if_contains(field);
}

bool agrees(const WriteView& view,
            std::string_view field,
            const value& wanted,
            const value& shown) {
  if (view.traits.kv_version != 0) {
    return kube::same(wanted, shown);
  }
  if (is_ordered(field) && wanted.is_array()) {
    return words_of(wanted) == words_of(shown);
  }
  if (view.item.name.starts_with("sys/quotas/") && wanted.is_string() &&
      shown == value(std::string(wanted.get_string()) + "/")) {
    return true;  // the path of a mount gets a slash
  }
  const bool names_policies = field.ends_with("policies") && !wanted.is_object();
  return means_same(wanted, shown) ||
         (names_policies &&
          means_same(value(lower(fmt::to_string(fmt::join(words_of(wanted), ",")))), shown));
}

/// Of a field that the manifest had. What OpenBao hides is left as it is.
bool needs_reset(const WriteView& view, const std::string& field) {
  constexpr std::string_view kToken = "token_";
  const std::string alias =
      field.starts_with(kToken) ? field.substr(kToken.size()) : std::string(kToken) + field;
  const value* shown = shown_value(view, field);
  if (view.fields.contains(field) || view.traits.kv_version != 0) {
    return !view.fields.contains(field) && shown != nullptr && !shown->is_null();
  }
  const value reset = view.endpoint.default_of(field);
  if (view.fields.contains(alias) || reset.is_null() || is_password(field)) {
    return false;
  }
  return shown != nullptr ? !means_same(reset, *shown) : !view.endpoint.readable;
}

Differences compare_write(const WriteView& view) {
  const Record& record = view.record;
  Differences found;
  for (const auto& [key, wanted] : view.fields) {
    const std::string field(key);
    const value* shown = shown_value(view, field);
    const bool known = has_hash(record.sent, field, hash_of(view, field, wanted));
    if (shown != nullptr && agrees(view, field, wanted, *shown)) {
      continue;
    }
    if (!record.sent.contains(field) && view.live && may_be_rotated(view, field)) {
      continue;  // it was set before the manifest named it, and may have been rotated since
    }
    if (!known) {
      found.edited.push_back(field);
      found.secret_edited =
          found.secret_edited || (record.exists && view.from_secrets.contains(field));
    } else if (shown != nullptr && !has_hash(record.shown, field, hash_of(view, field, *shown))) {
      found.drifted.push_back(field);
    } else if (shown != nullptr && !view.from_secrets.contains(field)) {
      found.not_taken.push_back(field);  // a secret may be shown masked
    }
  }
  std::set<std::string> before = view.line.fields;
  for (const auto& [field, hash] : record.sent) {
    before.insert(field);
  }
  std::ranges::copy_if(before, std::back_inserter(found.removed), [&view](const auto& field) {
    return needs_reset(view, field);
  });
  return found;
}

Record record_of_manifest(const WriteView& view) {
  Record record = view.record;
  record.exists = true;
  record.uuid = view.uuid;
  record.revision = revision_of(view);
  record.pending = false;
  std::erase_if(record.sent, [&view](const auto& one) {
    return !is_password(one.first) || view.traits.passwords == Passwords::Replaced;
  });
  for (const auto& [field, wanted] : view.fields) {
    const std::string& hash = record.sent[std::string(field)] = hash_of(view, field, wanted);
    if (may_be_rotated(view, field)) {
      record.used.insert(hash);
    }
  }
  return record;
}

kube::Object request_body(const WriteView& view, const std::vector<std::string>& removed) {
  // Keys that others have put into a secret stay.
  kube::Object body =
      view.traits.kv_version != 0 && view.live ? secret_in(view, *view.live) : kube::Object();
  for (const std::string& field : removed) {
    if (view.traits.kv_version != 0) {
      body.erase(field);
    } else {
      body[field] = view.endpoint.default_of(field);
    }
  }
  for (const auto& [field, wanted] : view.fields) {
    if (!is_only_for_creation(field) || !view.live || view.traits.kv_version != 0) {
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

WriteStep send_nothing(const WriteView& view, Outcome outcome) {
  return {.outcome = std::move(outcome), .record = view.record};
}

/// Takes the passwords that OpenBao has already out of `body`, or says why it cannot be sent.
std::optional<Outcome> withhold_passwords(const WriteView& view, kube::Object& body) {
  const Record& record = view.record;
  for (const auto& [key, wanted] : view.fields) {
    const std::string field(key);
    if (!is_password(field) || view.traits.passwords == Passwords::Replaced) {
      continue;
    }
    const std::string hash = hash_of(view, field, wanted);
    const bool rotated = record.rotated.contains(hash);
    const bool has_it =
        view.live && (record.sent.contains(field) ? has_hash(record.sent, field, hash)
                                                  : may_be_rotated(view, field));
    const bool may_be_left_out = has_it && view.traits.passwords == Passwords::Rotated;
    if (is_revised(view) && !rotated && !may_be_left_out && (record.exists || !view.live)) {
      continue;  // a person has asked for it
    }
    if (has_it && view.traits.passwords != Passwords::RotatedAndReplaced) {
      body.erase(field);
    } else if (has_it || record.used.contains(hash)) {
      return Outcome{
          "PasswordRotated",
          fmt::format("The request would have to carry {}, which OpenBao {} rotated. Set a new one "
                      "at its source and put "
                      "that into the Secret{}.",
                      field,
                      rotated ? "has" : "may have",
                      rotated ? "" : ", or give the item a new revision if it still holds")};
    }
  }
  return std::nullopt;
}

/// An auth method's config is replaced as a whole. Some say that they have a secret.
std::optional<Outcome> why_it_would_erase(const WriteView& view, const kube::Object& body) {
  constexpr std::string_view kIsSet = "_set";
  for (const auto& [key, shown] :
       view.traits.kv_version == 0 ? view.live.value_or(kube::Object()) : kube::Object()) {
    const std::string_view field =
        std::string_view(key).substr(0, key.size() - std::min(key.size(), kIsSet.size()));
    if (key.ends_with(kIsSet) && shown == true && view.endpoint.fields.contains(field) &&
        !body.contains(field)) {
      return Outcome{"ValueMissing",
                     fmt::format("OpenBao has a {0}, which this write would erase. Add it to "
                                 "dataFrom, or write {0}: \"\" in data.",
                                 field)};
    }
  }
  return std::nullopt;
}

WriteStep decide_once(const WriteView& view) {
  const Record& record = view.record;
  WriteStep step{.once = true, .outcome = in_sync(), .record = record};
  if (record.exists && !is_revised(view)) {
    // After a new revision, the key that is there may be the former one.
    if (record.pending && (!view.live || (view.traits.once && !record.revision.empty()))) {
      step.outcome = {"SentWithoutAnswer",
                      "The request was sent, and it is unknown whether it had its effect. Look in "
                      "OpenBao; then remove the item, or give "
                      "it a new revision to send it again."};
    }
    return step;
  }
  step.record = record_of_manifest(view);
  step.sends = record.exists || !view.live;
  step.body = request_body(view, {});
  if (auto refused = step.sends ? withhold_passwords(view, step.body) : std::nullopt) {
    return send_nothing(view, std::move(*refused));
  }
  return step;
}

}  // namespace

WriteStep decide_write(const WriteView& view) {
  if (generates(view.traits, view.fields) ||
      flag_at(view.item.written, schema::kDeclaredWrite.once)) {
    return decide_once(view);
  }
  const Record& record = view.record;
  const Differences found = compare_write(view);
  const bool can_be_read = view.endpoint.readable && !record.never_shown;
  const bool missing = can_be_read ? !view.live : !record.exists;
  const bool revised =
      record.exists ? is_revised(view) : !view.line.applied.empty() && !revision_of(view).empty();
  if (!missing && !revised && found.edited.empty() && found.removed.empty() &&
      found.drifted.empty()) {
    WriteStep step =
        send_nothing(view, found.not_taken.empty() ? in_sync() : value_not_taken(found.not_taken));
    // What only agrees needs no record, so that taking a cluster's settings over writes nothing.
    const auto is_unrecorded = [&view](const auto& field) {
      const std::string name(field.key());
      return (shown_value(view, name) == nullptr || view.from_secrets.contains(name)) &&
             !has_hash(view.record.sent, name, hash_of(view, name, field.value()));
    };
    if (std::ranges::any_of(view.fields, is_unrecorded) || is_revised(view)) {
      step.record = record_of_manifest(view);
    }
    return step;
  }
  if (!found.secret_edited && !may_overwrite(view.item, view.line, view.corrects, !missing)) {
    std::vector<std::string> fields = found.drifted;
    fields.insert(fields.end(), found.edited.begin(), found.edited.end());
    fields.insert(fields.end(), found.removed.begin(), found.removed.end());
    return send_nothing(view,
                        drifted(missing || fields.empty()
                                    ? "no longer has this"
                                    : fmt::format("may have another {}", fmt::join(fields, ", "))));
  }
  WriteStep step{.sends = true,
                 .is_drift = view.line.applied == view.item.digest && !found.secret_edited,
                 .body = request_body(view, found.removed),
                 .record = record_of_manifest(view)};
  auto refused = withhold_passwords(view, step.body);
  refused = refused ? refused : why_it_would_erase(view, step.body);
  return refused ? send_nothing(view, std::move(*refused)) : step;
}

Record record_after(const WriteView& view, Record record) {
  record.never_shown = !view.live;
  record.shown.clear();
  for (const auto& [field, wanted] : view.fields) {
    if (const value* shown = shown_value(view, field);
        shown != nullptr && !agrees(view, field, wanted, *shown)) {
      record.shown[std::string(field)] = hash_of(view, field, *shown);
    }
  }
  return record;
}

}  // namespace baokeeper::management
