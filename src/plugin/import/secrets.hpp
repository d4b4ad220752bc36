// Decides what may be printed. Values reach the output only through the manifest, and only after
// they have passed these checks. In doubt a value is withheld. Pure.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::plugin::chart {

/// A token, a private key, NAME=VALUE with the name of a secret, a URL with a user or a query, or
/// a long random word.
bool looks_secret(std::string_view text);

/// Whether the value under this key of a map is a secret, and not the name of one.
bool names_secret(std::string_view key);

/// A path or a name of the person's, for a message: one line, and nothing that looks secret.
std::string shown(std::string_view text);

/// Whether it has ${VARIABLE}, {{ expression }}, <PLACEHOLDER> or kFillIn in it.
bool has_placeholder(std::string_view text);

}  // namespace baokeeper::plugin::chart
