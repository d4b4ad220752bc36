// What spec.drift lets the operator write, the baseline of the fields that a manifest does not
// name, and the words for an item that differs. Pure.
#include "decide_drift.hpp"

#include "../decide_values.hpp"
#include "names/names.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

using kube::json::value;

/// In front of the hash of a value that neither the manifest nor OpenBao has chosen.
constexpr std::string_view kFound = "found:";

std::string entry_of(const Hashes& all, const std::string& key) {
  return all.contains(key) ? all.at(key) : "";
}

bool has_changed(const Hashes& baseline, const std::string& field, const OtherField& now) {
  const std::string entry = entry_of(baseline, field);
  return entry.substr(entry.starts_with(kFound) ? kFound.size() : 0) != now.hash;
}

}  // namespace

OtherField::OtherField(std::string_view name, const value& shown, value to_default)
    : reset(std::move(to_default)) {
  constexpr std::size_t kDigits = 16;
  is_usual = shown.is_null() || (is_zero(reset) ? is_zero(shown) : means_same(reset, shown));
  // Status has these hashes too, without a key. So that of a secret only says that there is one.
  hash =
      is_usual ? "" : sha256_hex(may_be_secret(name) ? "" : meaning_of(shown)).substr(0, kDigits);
}

std::optional<OtherFields> other_fields(const WriteView& view) {
  if (!view.live || view.traits.kv_version != 0 || generates(view.traits, view.fields)) {
    return std::nullopt;
  }
  kube::Object shown = kube::object_at(*view.live, {"connection_details"});  // any, for its plugin
  for (const auto& field : view.endpoint.fields) {
    const value* is = value_in(view, *view.live, field.key());
    const std::string is_set = std::string(field.key()) + "_set";
    shown[newest_name(view, field.key())] = is != nullptr ? *is : kube::at(*view.live, {is_set});
  }
  if (view.mount == "identity" && !declared_aliases(view.item)) {
    shown[kAliasesField] = aliases_besides(view.owners_aliases, *view.live);
  }
  if (kube::at(*view.live, {"type"}) != "internal") {
    shown.erase(view.traits.moves_by_itself);
  }
  std::set<std::string> former;
  for (const std::string& field : former_fields(view)) {
    former.insert(newest_name(view, field));
  }
  OtherFields others;
  for (const auto& [key, is] : shown) {
    const std::string field(key);
    if (field != "id" && !view.endpoint.parameters.contains(field) &&
        !names_field(view, view.fields, field) && !names_field(view, view.of_relatives, field)) {
      const value reset = field == kAliasesField ? "" : view.endpoint.default_of(field);
      OtherField other(field, is, may_be_secret(field) && is.is_bool() ? value() : reset);
      other.is_usual = other.is_usual || has_default(view, field, is);
      other.has_left = former.contains(field);
      others.emplace(field, std::move(other));
    }
  }
  return others;
}

kube::Object with_resets(kube::Object wanted, Endpoint endpoint, const kube::Object& shown) {
  const WriteView view{.fields = wanted, .endpoint = std::move(endpoint), .live = shown};
  for (const auto& [field, other] : other_fields(view).value_or(OtherFields())) {
    if (!other.is_usual && !other.reset.is_null()) {
      wanted[field] = other.reset;
    }
  }
  return wanted;
}

std::set<std::string> changed_fields(const Hashes& baseline, const OtherFields& now) {
  std::set<std::string> changed;
  for (const auto& [field, other] : now) {
    if (!baseline.empty() && has_changed(baseline, field, other)) {
      changed.insert(field);
    }
  }
  return changed;
}

Hashes next_baseline(const Hashes& known,
                     const std::optional<OtherFields>& before,
                     const OtherFields& after,
                     bool is_revised) {
  Hashes next{{"*", "default"}};
  for (const auto& [field, is] : after) {
    const OtherField& was =
        before && before->contains(field) ? before->at(field) : OtherField(field, {}, {});
    const bool stays = before && was.hash == is.hash;
    const std::string found = std::string(kFound) + is.hash;
    std::string entry = is.hash;
    if (was.has_left) {
      // What a reset has not changed is no part of the baseline.
      entry = !stays || is.is_usual ? is.hash : is_revised || is.reset.is_null() ? found : "";
    } else if (known.empty()) {
      entry = stays && !is.is_usual && !is.reset.is_null() ? found : is.hash;
    } else if (stays || (before && has_changed(known, field, was))) {
      entry = entry_of(known, field);
    }
    if (!entry.empty()) {
      next[field] = entry;
    }
  }
  return next;
}

Outcome with_other_fields(Outcome outcome,
                          const Item& item,
                          const Hashes& baseline,
                          const OtherFields& now) {
  const std::set<std::string> changed = changed_fields(baseline, now);
  std::vector<std::string> found;
  for (const auto& [field, entry] : baseline) {
    if (entry.starts_with(kFound) && !changed.contains(field)) {
      found.push_back(field);
    }
  }
  if (!found.empty() && outcome.good()) {
    outcome = outcome.and_also(told("Unverified",
                                    "OpenBao keeps {}, which the manifest does not name.",
                                    fmt::join(found, ", ")));
  }
  // What is sent once is there for people to change.
  const bool is_theirs = flag_at(item.written, schema::kDeclaredWrite.once);
  const Outcome change = told(
      is_theirs ? Reason("Unverified") : Reason("UndeclaredChange"),
      "OpenBao has a value of {} that the manifest does not give. Name it with the value that it "
      "is to have, or {}.",
      fmt::join(changed, ", "),
      item.kind == Kind::Write ? "give the item a new revision to reset it" : "undo the change");
  return changed.empty() ? outcome : outcome.and_also(change);
}

std::set<std::string> hashes_of_fields(const Item& item) {
  constexpr std::size_t kDigits = 8;
  std::set<std::string> hashes;
  // Fields are in the item itself, in its config or data, and for a KV secret below data.data.
  std::vector<const kube::Object*> levels{
      &item.written,
      &kube::object_at(object_at(item.written, schema::kDeclaredWrite.data), {"data"})};
  for (const auto& one : item.written) {
    if (one.value().is_object() && one.key() != name_of(schema::kDeclaredWrite.dataFrom)) {
      levels.push_back(&one.value().get_object());
    }
  }
  for (const kube::Object* fields : levels) {
    for (const auto& [name, value] : *fields) {
      hashes.insert(fmt::format("{}={}",
                                percent_encoded(name),
                                sha256_hex(kube::canonical_text(value)).substr(0, kDigits)));
    }
  }
  return hashes;
}

std::set<std::string> edited_since_reported(const Item& item, const Line& line) {
  std::set<std::string> edited;
  for (const std::string& one : line.reported.empty() ? line.reported : hashes_of_fields(item)) {
    if (!line.reported.contains(one)) {
      edited.insert(plain_name(one.substr(0, one.find('='))));
    }
  }
  return edited;
}

bool may_overwrite(const Item& item, const Line& line, bool corrects, bool exists) {
  return corrects || (line.applied.empty() ? !exists : line.applied != item.digest);
}

Outcome drifted(std::string_view what) {
  return told("Drifted", "OpenBao {}. Edit the manifest, or set spec.drift to Correct.", what);
}

Outcome value_not_taken(const std::vector<std::string>& fields) {
  return told("ValueNotTaken",
              "OpenBao accepted the request, and still shows another value of {}. It cannot change "
              "that, or spells it otherwise: write what bao read shows.",
              fmt::join(fields, ", "));
}

}  // namespace baokeeper::management
