// A Secret that gets values from OpenBao. An annotation says which item wrote each key, so that
// nothing else is ever overwritten, and so that a crash right after the Secret's write loses
// nothing. The Secret has no owner: it may hold the only copy of a key. Pure.
#include "../../decide_values.hpp"
#include "../names/names.hpp"
#include "answers.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/base64.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::management {
namespace {

constexpr std::string_view kWrittenBy = "openbao.org/written-by";

kube::Object marks_in(const KeptSecret& secret) {
  const auto marks =
      kube::parse_or_null(secret.object ? kube::annotation_of(*secret.object, kWrittenBy) : "");
  return marks.is_object() ? marks.get_object() : kube::Object();
}

bool belongs_to_another(const KeptSecret& secret) {
  // A cluster would take these for its own, also if they were there before it needs them.
  constexpr auto kOfClusters = std::to_array<std::string_view>(
      {"-unseal-key", "-root-token", "-recovery-login", "-tls-ca", "-tls-server"});
  const kube::Object object = secret.object.value_or(kube::Object());
  return !kube::label_of(object, api::kClusterLabel).empty() ||
         !kube::annotation_of(object, api::kClusterLabel).empty() ||
         !kube::controller_uid_of(object).empty() ||
         std::ranges::any_of(kOfClusters, [&secret](std::string_view part) {
           return secret.name.starts_with(secret.cluster + std::string(part));
         });
}

std::string as_secret_text(const kube::json::value& value) {
  if (value.is_string()) {
    return std::string(value.get_string());
  }
  // Such as a chain of certificates.
  if (value.is_array() && std::ranges::all_of(value.get_array(), &kube::json::value::is_string)) {
    return fmt::to_string(fmt::join(words_of(value), "\n"));
  }
  return value.is_null() ? std::string() : kube::json::serialize(value);
}

}  // namespace

Mark mark_of(std::string_view cluster, const Item& item) {
  return {.by = fmt::format("{}:{}", cluster, item.key())};
}

std::string KeptSecret::value(std::string_view key) const {
  const auto decoded = base64_decode(object ? kube::text_at(*object, {"data", key}) : "");
  return decoded ? *decoded : std::string();
}

Mark KeptSecret::mark(std::string_view key) const {
  const kube::Object marks = marks_in(*this);
  Mark mark{.by = std::string(kube::text_at(marks, {key, "by"})),
            .made = std::string(kube::text_at(marks, {key, "made"}))};
  if (const auto* revision = kube::at(marks, {key, "revision"}).if_string()) {
    mark.revision = *revision;
  }
  return mark;
}

std::optional<Outcome> why_not_ours(const KeptSecret& secret,
                                    const std::vector<std::string>& keys,
                                    const Mark& mark) {
  if (belongs_to_another(secret)) {
    return told("SecretRefused",
                "Secret {} belongs to a cluster or to a controller. Name another.",
                secret.name);
  }
  for (const std::string& key : keys) {
    if (!secret.value(key).empty() && secret.mark(key).by != mark.by) {
      return told("SecretRefused",
                  "Secret {} has a value under key {} that this item has not written. Name another "
                  "Secret, or remove that key.",
                  secret.name,
                  key);
    }
  }
  return std::nullopt;
}

kube::Object secret_with(const KeptSecret& secret, const kube::Object& values, const Mark& mark) {
  kube::Object marks = marks_in(secret);
  kube::Object body;
  for (const auto& one : values) {
    kube::make_at(body, {"data"})[one.key()] = base64_encode(kube::text_at(values, {one.key()}));
    kube::Object entry{{"by", mark.by}};
    if (mark.revision) {
      entry["revision"] = *mark.revision;
      entry["made"] = mark.made;
    }
    marks[one.key()] = std::move(entry);
  }
  kube::make_at(body, {"metadata", "annotations"})[kWrittenBy] = kube::canonical_text(marks);
  if (secret.object) {
    kube::make_at(body, {"metadata"})["resourceVersion"] =
        kube::resource_version_of(*secret.object);
  } else {
    body["apiVersion"] = "v1";
    body["kind"] = "Secret";
    kube::make_at(body, {"metadata"})["name"] = secret.name;
  }
  return body;
}

std::vector<std::string> answer_keys(const WriteView& view) {
  std::vector<std::string> keys =
      words_of(at(view.item.written, schema::kDeclaredWrite.toSecret.keys));
  std::erase_if(keys, [&view](const std::string& key) {
    return view.generated.contains(key) &&
           home_of(view, key).secret ==
               text_at(view.item.written, schema::kDeclaredWrite.toSecret.name);
  });
  return keys;
}

kube::Object with_seed(kube::Object data) {
  constexpr std::string_view kSeed = "secret=";
  const std::string url(kube::text_at(data, {"url"}));
  if (const std::size_t at = url.rfind(kSeed);
      url.starts_with("otpauth://") && at != std::string::npos) {
    const std::string rest = url.substr(at + kSeed.size());
    data.emplace("key", rest.substr(0, rest.find('&')));
  }
  return data;
}

kube::Object values_in(const kube::Object& data, const std::vector<std::string>& keys) {
  kube::Object values;
  for (const std::string& key : keys) {
    if (std::string text = as_secret_text(kube::at(data, {key})); !text.empty()) {
      values[key] = text;
    }
  }
  return values;
}

PasswordHome home_of(const WriteView& view, const std::string& field) {
  const auto& written = schema::kDeclaredWrite;
  const kube::Object& from =
      kube::object_at(object_at(view.item.written, written.dataFrom), {field});
  if (const auto& reference = schema::kDeclaredValue.secretKeyRef;
      at(from, reference).is_object()) {
    return {std::string(text_at(from, reference.name)), std::string(text_at(from, reference.key))};
  }
  const auto keys = words_of(at(view.item.written, written.toSecret.keys));
  if (std::ranges::count(keys, field) > 0) {
    return {std::string(text_at(view.item.written, written.toSecret.name)), field};
  }
  return {};
}

std::optional<Outcome> why_source_is_invalid(std::string_view field,
                                             std::string_view secret,
                                             std::string_view key) {
  if (secret.empty() || key.empty() || secret.find_first_of("/?%#") != std::string::npos ||
      secret.starts_with('.')) {
    return told(
        "ItemInvalid",
        "dataFrom.{}: write secretKeyRef with the name and a key of a Secret of this namespace.",
        field);
  }
  return std::nullopt;
}

PasswordStep decide_password(const WriteView& view,
                             const std::string& field,
                             std::string_view value,
                             bool is_outdated) {
  const Record& record = view.record;
  // Such a password is also set at its source, which a new one would not reach.
  if (!value.empty() && (!is_outdated || may_be_rotated(view, field))) {
    return {};
  }
  const PasswordHome home = home_of(view, field);
  // After a restore only status knows that there was one.
  const bool was_made = view.of_former_mount.value_or(record).generated.contains(field) ||
                        view.line.applied == view.item.digest ||
                        (view.line.fields.contains(field) && !record.sent.contains(field));
  const bool is_asked_for = view.is_revised() && !view.is_unchanged_since_applied();
  if (was_made && !record.pending && !is_asked_for && (value.empty() || home.secret.empty())) {
    return {.problem = home.secret.empty()
                           ? told("Vanished",
                                  "The secret no longer has the generated {}. Restore it, or give "
                                  "the item a new revision for another.",
                                  field)
                           : told("ValueLost",
                                  "Secret {} does not have the generated {}. Put it there, or give "
                                  "the item a new revision for another.",
                                  home.secret,
                                  home.key),
            .is_lost = true};
  }
  if (value.empty() && view.live && is_password(field) &&
      view.traits.passwords == Passwords::Kept && !record.sent.contains(field) &&
      view.revision().empty() && view.corrects) {
    return {.problem = told("ValueMissing",
                            "dataFrom.{}: OpenBao has this account already, with a password of its "
                            "own. Give the item a revision to replace it with a generated one.",
                            field)};
  }
  if (!may_overwrite(view.item, view.line, view.corrects, view.live || !view.endpoint.readable)) {
    return {.problem = drifted(fmt::format("would get a generated {}", field))};
  }
  if (view.is_once() &&
      (record.exists ? !view.is_revised() && !record.pending : view.live.has_value())) {
    return {.problem = told("ItemInvalid",
                            "dataFrom.{}: OpenBao has this item already, so with once it would not "
                            "get the generated value. Remove once.",
                            field)};
  }
  return {.generates = true};
}

}  // namespace baokeeper::management
