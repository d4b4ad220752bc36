// What the check and the migration both ask of a server with file or PebbleDB storage.
#pragma once

#include "interim.hpp"

#include <string>

namespace baokeeper::plugin::moving::files {

/// The check of the unseal keys, as --skip names it.
inline constexpr const char* kKeysCheck = "UnsealKeys";

/// Whether move.old has storage that is migrated.
bool is_migrated(const Move& move);

/// Of move.old.
Result<Release> read_release(Move& move);

/// Runs `script` with /bin/sh in a pod of the old namespace, and gives what it printed. The error
/// has the end of what it complained about.
Result<std::string> run_script(Move& move,
                               const std::string& pod,
                               const std::string& container,
                               const std::string& script);

/// Whether move.keys open the entry that `script` prints. It blocks, too, where that prints none.
Finding judge_keys(Move& move,
                   const std::string& pod,
                   const std::string& container,
                   const std::string& script);

/// What the migration would drop: `issuers` by namespace, and the namespaces that are `unread`. An
/// error where the token is refused, or could not write an issuer again.
Result<Object> read_issuers(Move& move);

/// Why the namespaces in that answer forbid the migration; "" where they do not. Pure.
std::string why_namespaces_break(const Move& move, const Object& read);

/// The end of what a program printed, on one line and without secrets.
std::string last_words(std::string_view output);

}  // namespace baokeeper::plugin::moving::files
