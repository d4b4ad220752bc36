// What `kubectl baokeeper restore --path` and the reader say to each other: one JSON document each,
// through the standard input and output of a kubectl exec, which no log and no argument list holds.
// Pure; reading trusts no shape.
#pragma once

#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::api {

BOOST_DEFINE_ENUM_CLASS(SecretAction,
                        Compare,  // names of keys, and no value
                        Print,    // the same with the old values
                        Write)    // puts back what was agreed

struct SecretRequest {
  Sensitive<std::string> token;  // the person's, for the live cluster
  std::string ns;                // of OpenBao; "" is the root
  std::string path;              // with the mount; a slash at the end means only the subtree
  SecretAction action = SecretAction::Compare;
  std::map<std::string, std::string> agreed;  // Write: each path, and the stamp that Compare gave
  /// The reader may stop early and set SecretAnswer::more. Plugins of earlier releases do not ask.
  bool in_parts = false;
  /// Compare and Print: begin with this secret, the last of the part before.
  std::string from{};
};

BOOST_DEFINE_ENUM_CLASS(SecretState,
                        Same,
                        Differs,
                        Missing,      // the live cluster has no value there
                        DeletedThen,  // the snapshot's newest version has no value
                        Forbidden,    // the person may not read it in the live cluster
                        Written,
                        NotWritten)  // `obstacle` says why

struct SecretOutcome {
  std::string path;
  SecretState state = SecretState::Same;
  // Names of keys: those that would come back, get their old value, and go.
  std::vector<std::string> added;
  std::vector<std::string> changed;
  std::vector<std::string> removed;
  std::string obstacle;  // a sentence: why it cannot be put back
  std::vector<std::string> notes;
  std::string stamp;             // of what the live cluster has
  std::int64_t version = 0;      // Written, with KV 2: the new one
  Sensitive<std::string> value;  // Print: the JSON text, as the server gave it

  /// Write would change it.
  bool can_be_put_back() const;
};

struct SecretAnswer {
  std::string error;  // a sentence; nothing else counts then
  std::vector<SecretOutcome> secrets;
  std::int64_t unnamed = 0;  // further Forbidden ones, in folders that the person may not list
  bool more = false;         // the reader has stopped after the last of `secrets`
};

/// Why `path` cannot name a secret or a subtree; "" where it can.
std::string secret_path_problem(std::string_view path);

/// One line each.
Sensitive<std::string> to_text(const SecretRequest& request);
Sensitive<std::string> to_text(const SecretAnswer& answer);
/// Malformed; the message quotes nothing.
Result<SecretRequest> parse_secret_request(std::string_view text);
Result<SecretAnswer> parse_secret_answer(std::string_view text);

}  // namespace baokeeper::api
