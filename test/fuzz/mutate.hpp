// Small changes to an input, chosen by a seeded generator. Changed bytes seldom leave JSON valid,
// and the code behind the JSON parser would never see them: so JSON is changed value by value.
#pragma once

#include <optional>
#include <random>
#include <string>
#include <string_view>

namespace baokeeper::fuzz {

/// One value replaced, removed or doubled. Nothing where `input` is no JSON object or array.
std::optional<std::string> mutated_json(std::string_view input, std::mt19937& random);

/// Some bytes replaced, removed, doubled or put in.
std::string mutated_bytes(std::string input, std::mt19937& random);

}  // namespace baokeeper::fuzz
