// A CA of a PKI mount: which issuer is the item's, whether it can issue, and the requests that make
// an intermediate CA. Pure.
#include "../../decide_values.hpp"
#include "../names/names.hpp"
#include "answers.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/pki/certificate.hpp"

#include <algorithm>

namespace baokeeper::management {

std::string signer_of(const WriteView& view) {
  const std::string_view given = text_at(view.item.written, schema::kDeclaredWrite.signedBy.mount);
  const std::string mount = plain_name(given);
  return mount.empty() || given.starts_with('/') ? mount : view.item.root() + mount;
}

std::optional<Outcome> why_it_cannot_be_signed(const WriteView& view) {
  if (!at(view.item.written, schema::kDeclaredWrite.signedBy).is_object()) {
    return std::nullopt;
  }
  if (view.traits.makes != Makes::IntermediateCa || !view.item.name.ends_with("/internal")) {
    return Outcome{"ItemInvalid",
                   "signedBy: write the path as MOUNT/intermediate/generate/internal."};
  }
  if (!api::is_declarable_path(signer_of(view)) ||
      signer_of(view) == view.item.root() + view.mount) {
    return Outcome{"ItemInvalid", "signedBy.mount: write the path of another PKI mount."};
  }
  return std::nullopt;
}

bool is_further_authority(const WriteView& view) {
  return !view.item.label.empty() || view.item.name.starts_with(view.mount + "/root/rotate/");
}

std::string older_path_of(const WriteView& view) {
  for (const std::string_view kind : {"root", "intermediate"}) {
    const std::string newer = fmt::format("{}/issuers/generate/{}/", view.mount, kind);
    if (is_authority(view.traits) && view.item.name.starts_with(newer)) {
      return fmt::format(
          "{}/{}/generate/{}", view.mount, kind, view.item.name.substr(newer.size()));
    }
  }
  return {};
}

std::optional<api::WallTime> shortened_end(const WriteView& view, const Record& record) {
  if (!is_authority(view.traits) || !view.live || record.made.empty()) {
    return std::nullopt;
  }
  const auto certificate = pki::parse_certificate(kube::text_at(*view.live, {"certificate"}));
  const auto asked =
      seconds_in(kube::at(view.signing.contains("ttl") ? view.signing : view.fields, {"ttl"}));
  const bool is_cut = certificate && certificate->not_after - certificate->not_before < asked;
  return is_cut ? std::optional<api::WallTime>(certificate->not_after) : std::nullopt;
}

std::string issuer_of(const WriteView& view, const kube::Object& list) {
  const std::vector<std::string> all = words_of(kube::at(list, {"keys"}));
  if (!view.record.made.empty()) {
    return issuer_made(list, view.record.made);
  }
  if (!view.item.label.empty()) {
    const std::string_view name = kube::text_at(view.fields, {"issuer_name"});
    return name.empty() ? std::string() : issuer_named(list, name);
  }
  // An issuer without a key is only a link of a chain. Beside one, a root CA would still be a
  // second CA.
  std::string best;
  int best_rank = view.traits.makes == Makes::RootCa ? 0 : 1;
  for (const std::string& id : all) {
    const bool has_key = !kube::text_at(list, {"key_info", id, "key_id"}).empty();
    const int rank = !has_key ? 1 : kube::flag_at(list, {"key_info", id, "is_default"}) ? 3 : 2;
    if (rank > best_rank) {
      best = id;
      best_rank = rank;
    }
  }
  return best;
}

std::string issuer_made(const kube::Object& list, const std::string& made) {
  return kube::object_at(list, {"key_info"}).contains(made) ? made
                                                            : issuer_with_key(list, made, {});
}

bool is_renewal(const WriteView& view, const Record& record) {
  return is_authority(view.traits) && !record.replaced.empty();
}

bool awaits_its_name(const WriteView& view, const Record& record) {
  return is_renewal(view, record) ||
         (view.traits.makes == Makes::IntermediateCa && !record.made.empty() && view.live &&
          !is_zero(kube::at(view.fields, {"issuer_name"})) &&
          is_zero(kube::at(*view.live, {"issuer_name"})));
}

std::string issuer_with_key(const kube::Object& list,
                            std::string_view key_id,
                            std::string_view except) {
  std::vector<std::string> ids = words_of(kube::at(list, {"keys"}));
  ids.insert(ids.begin(), issuer_named(list, "default"));
  for (const std::string& id : ids) {
    if (!id.empty() && id != except && kube::text_at(list, {"key_info", id, "key_id"}) == key_id) {
      return id;
    }
  }
  return {};
}

std::string key_name_of(const WriteView& view, const Record& record) {
  constexpr std::size_t kDigits = 8;
  const std::string_view given = kube::text_at(view.fields, {"key_name"});
  if (!given.empty() && record.replaced.empty()) {
    return std::string(given);
  }
  // Each renewal gets a new key, also one that goes back to an earlier revision.
  const std::string attempt =
      fmt::format("{}\n{}\n{}", view.item.name + view.item.label, view.revision(), record.replaced);
  return fmt::format("{}-{}", given.empty() ? "ca" : given, sha256_hex(attempt).substr(0, kDigits));
}

kube::Object key_request(const WriteView& view, kube::Object body, bool key_exists) {
  body.erase("issuer_name");
  body["format"] = "pem";
  body["key_name"] = key_name_of(view, view.record);
  if (key_exists) {
    body["key_ref"] = key_name_of(view, view.record);
    for (const std::string_view field : {"key_name", "key_type", "key_bits"}) {
      body.erase(field);
    }
  }
  return body;
}

kube::Object signing_request(const WriteView& view, std::string_view csr) {
  kube::Object body = view.signing;
  // A signing request has no lifetime, although OpenBao takes one when it makes the request.
  for (const std::string_view field : {"ttl", "not_after"}) {
    if (view.fields.contains(field) && !body.contains("ttl") && !body.contains("not_after")) {
      body[field] = view.fields.at(field);
    }
  }
  body.emplace("use_csr_values", !body.contains("common_name"));
  body["format"] = "pem";
  body["csr"] = csr;
  return body;
}

std::string signed_chain(const kube::Object& answer) {
  std::vector<std::string> chain{std::string(kube::text_at(answer, {"data", "certificate"}))};
  for (const auto& one : kube::array_at(answer, {"data", "ca_chain"})) {
    if (one.is_string() && one.get_string() != chain.front()) {
      chain.emplace_back(one.get_string());
    }
  }
  return fmt::format("{}\n", fmt::join(chain, "\n"));
}

kube::Object renamed_issuer(kube::Object shown, std::string_view name) {
  for (const std::string_view field :
       {"certificate", "ca_chain", "issuer_id", "key_id", "revoked"}) {
    shown.erase(field);
  }
  shown["issuer_name"] = name;
  return shown;
}

std::string serial_of(const kube::Object& issuer) {
  const auto certificate = pki::parse_certificate(kube::text_at(issuer, {"certificate"}));
  std::string serial = certificate ? certificate->serial : "";
  serial.insert(0, serial.size() % 2, '0');
  for (std::size_t at = 2; at < serial.size(); at += 3) {
    serial.insert(at, "-");
  }
  return serial;
}

std::string_view imported_field(const WriteView& view) {
  return view.fields.contains("pem_bundle") ? "pem_bundle" : "certificate";
}

std::string_view imported_text(const WriteView& view) {
  return kube::text_at(view.fields, {imported_field(view)});
}

bool has_whole_chain(const WriteView& view, const kube::Object& list) {
  constexpr std::string_view kBegin = "-----BEGIN CERTIFICATE-----";
  const std::string_view text = imported_text(view);
  for (auto at = text.find(kBegin); at != std::string_view::npos; at = text.find(kBegin, at + 1)) {
    std::string serial = serial_of({{"certificate", text.substr(at)}});
    std::ranges::replace(serial, '-', ':');
    if (std::ranges::none_of(words_of(kube::at(list, {"keys"})), [&](const std::string& id) {
          return kube::text_at(list, {"key_info", id, "serial_number"}) == serial;
        })) {
      return false;
    }
  }
  return true;
}

bool brings_key(const WriteView& view) {
  return imported_text(view).find("PRIVATE KEY") != std::string_view::npos;
}

std::string imported_issuer(const WriteView& view, const kube::Object& list) {
  std::string serial = serial_of({{"certificate", imported_text(view)}});
  std::ranges::replace(serial, '-', ':');
  for (const std::string& id : words_of(kube::at(list, {"keys"}))) {
    const kube::Object& issuer = kube::object_at(list, {"key_info", id});
    if (kube::text_at(issuer, {"serial_number"}) == serial &&
        (!brings_key(view) || !kube::text_at(issuer, {"key_id"}).empty())) {
      return id;
    }
  }
  return {};
}

std::string issuer_named(const kube::Object& list, std::string_view reference) {
  for (const std::string& id : words_of(kube::at(list, {"keys"}))) {
    const kube::Object& issuer = kube::object_at(list, {"key_info", id});
    if (reference == "default"
            ? kube::flag_at(issuer, {"is_default"})
            : id == reference || kube::text_at(issuer, {"issuer_name"}) == reference) {
      return id;
    }
  }
  return {};
}

bool is_signed_by(const kube::Object& issuer, const kube::Object& signer) {
  const auto own = pki::parse_certificate(kube::text_at(issuer, {"certificate"}));
  const auto above = pki::parse_certificate(kube::text_at(signer, {"certificate"}));
  return own && above && own->issuer == above->subject && own->issuer_key_id == above->key_id;
}

bool takes_place_of(const kube::Object& issuer, const kube::Object& other, bool is_edit) {
  const auto own = pki::parse_certificate(kube::text_at(issuer, {"certificate"}));
  const auto former = pki::parse_certificate(kube::text_at(other, {"certificate"}));
  const std::string_view key = kube::text_at(issuer, {"key_id"});
  return own && former && !key.empty() && key == kube::text_at(other, {"key_id"}) &&
         (is_edit ? own->serial != former->serial : own->not_after > former->not_after);
}

std::optional<Outcome> why_it_cannot_issue(const kube::Object& issuer, api::WallTime now) {
  const auto cannot = [](std::string_view why) {
    return told("CannotIssue", "The CA {}. Give the item a new revision to make another.", why);
  };
  if (kube::text_at(issuer, {"key_id"}).empty()) {
    return cannot("has no key");
  }
  if (kube::flag_at(issuer, {"revoked"})) {
    return cannot("is revoked");
  }
  const auto certificate = pki::parse_certificate(kube::text_at(issuer, {"certificate"}));
  if (certificate && certificate->not_after <= now) {
    return cannot("expired at " + format_rfc3339(certificate->not_after));
  }
  const auto chain = words_of(kube::at(issuer, {"ca_chain"}));
  if (const auto above = pki::parse_certificate(chain.size() > 1 ? chain[1] : "");
      above && above->not_after <= now) {
    return told("CannotIssue",
                "The CA that signed it expired at {}. Renew that one, and then give this item a "
                "new revision.",
                format_rfc3339(above->not_after));
  }
  if (kube::text_at(issuer, {"usage"}).find("issuing-certificates") == std::string_view::npos) {
    return Outcome{
        "CannotIssue",
        "The usage of its issuer lacks issuing-certificates. Add that, or remove the item."};
  }
  return std::nullopt;
}

}  // namespace baokeeper::management
