// The decisions about what a request makes: CAs, keys, and the Secrets that get them. Pure.
#pragma once

#include "../decide_write.hpp"

namespace baokeeper::management {

// decide_authority.cpp
/// ItemInvalid for signedBy at a path that makes no intermediate CA.
std::optional<Outcome> why_it_cannot_be_signed(const WriteView& view);
/// Whether the item makes a CA beside the one that its mount may have.
bool is_further_authority(const WriteView& view);
/// For a path below issuers/generate, the older one that does the same. Empty for any other.
std::string older_path_of(const WriteView& view);
/// Of a CA that the item has made, if OpenBao has cut its lifetime short.
std::optional<api::WallTime> shortened_end(const WriteView& view, const Record& record);
/// The mount that signs, with its namespace; empty without signedBy.
std::string signer_of(const WriteView& view);

/// `list`: the answer of MOUNT/issuers. Empty where the item has no issuer.
std::string issuer_of(const WriteView& view, const kube::Object& list);
/// The issuer that Record::made stands for; empty where there is none.
std::string issuer_made(const kube::Object& list, const std::string& made);
/// Whether the CA of `record` takes the place of another. That of a rotation joins the others.
bool is_renewal(const WriteView& view, const Record& record);
/// That, or it was signed outside and its certificate has come without a name.
bool awaits_its_name(const WriteView& view, const Record& record);
/// An issuer of that key other than `except`, the default one first; empty where there is none.
std::string issuer_with_key(const kube::Object& list,
                            std::string_view key_id,
                            std::string_view except);

/// The key has a name from the start, so that the operator finds it again after a crash.
std::string key_name_of(const WriteView& view, const Record& record);
/// For a new key, or for a second signing request of the one that is there.
kube::Object key_request(const WriteView& view, kube::Object body, bool key_exists);
kube::Object signing_request(const WriteView& view, std::string_view csr);
/// The certificate and those above it, from the answer to a signing request.
std::string signed_chain(const kube::Object& answer);
/// The request that gives an issuer another name, and leaves all else as `shown` has it.
kube::Object renamed_issuer(kube::Object shown, std::string_view name);

/// pem_bundle or certificate, and what an import has there.
std::string_view imported_field(const WriteView& view);
std::string_view imported_text(const WriteView& view);
/// Whether `list` has an issuer for each of its certificates.
bool has_whole_chain(const WriteView& view, const kube::Object& list);
bool brings_key(const WriteView& view);
/// The issuer in `list` that has the first certificate of an import; empty where there is none.
std::string imported_issuer(const WriteView& view, const kube::Object& list);
/// The issuer in `list` that "default", a name or an ID stands for; empty where there is none.
std::string issuer_named(const kube::Object& list, std::string_view reference);
/// By their keys, because a CA that is imported again gets another ID.
bool is_signed_by(const kube::Object& issuer, const kube::Object& signer);
/// Another certificate for the same key does, if an edit has brought it or it lasts longer.
bool takes_place_of(const kube::Object& issuer, const kube::Object& other, bool is_edit);

/// Of its certificate, as paths have it: 3a-0f-...; empty where that cannot be read.
std::string serial_of(const kube::Object& issuer);
std::optional<Outcome> why_it_cannot_issue(const kube::Object& issuer, api::WallTime now);

// decide_secret.cpp
/// Who wrote a key.
struct Mark {
  std::string by;                       // cluster and path of the item
  std::optional<std::string> revision;  // of a value that is made once
  std::string made;                     // see Record::made

  bool operator==(const Mark&) const = default;
};

Mark mark_of(std::string_view cluster, const Item& item);

struct KeptSecret {
  std::string name;
  std::string cluster;  // the name of the one whose manifest names it
  std::optional<kube::Object> object;

  /// Empty where it has none.
  std::string value(std::string_view key) const;
  Mark mark(std::string_view key) const;
};

/// SecretRefused unless each of `keys` is free or was written by the same item.
std::optional<Outcome> why_not_ours(const KeptSecret& secret,
                                    const std::vector<std::string>& keys,
                                    const Mark& mark);

/// The Secret to create, or the merge patch for the one that is there.
kube::Object secret_with(const KeptSecret& secret, const kube::Object& values, const Mark& mark);

/// Those of toSecret, without the passwords that are generated into it.
std::vector<std::string> answer_keys(const WriteView& view);
/// Adds the seed in the URL of a TOTP key as `key`, the field that takes one.
kube::Object with_seed(kube::Object data);
/// The values of `keys` in an answer or a read, as texts.
kube::Object values_in(const kube::Object& data, const std::vector<std::string>& keys);

/// Where a generated password is kept. `secret` is empty for the item's own KV secret.
struct PasswordHome {
  std::string secret;
  std::string key;
};

PasswordHome home_of(const WriteView& view, const std::string& field);
std::optional<Outcome> why_source_is_invalid(std::string_view field,
                                             std::string_view secret,
                                             std::string_view key);

struct PasswordStep {
  bool generates = false;
  std::optional<Outcome> problem;
  bool is_lost = false;  // the problem keeps no other field from being sent
};

/// `value`: what its home has. `is_outdated`: it was made for another revision.
PasswordStep decide_password(const WriteView& view,
                             const std::string& field,
                             std::string_view value,
                             bool is_outdated);

}  // namespace baokeeper::management
