// Compares what a manifest says with what OpenBao shows. OpenBao answers 3600 to "1h" and a list to
// "a,b": whoever compares such values as text writes without end. Pure.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::management {

/// Whether OpenBao means the same by both. Lists are sets; null, "", [] and {} are one value. Two
/// maps have the same keys, also where a value is empty.
bool means_same(const kube::json::value& wanted, const kube::json::value& shown);

/// Whether it is null, false, zero or empty.
bool is_zero(const kube::json::value& value);

/// Of a duration as OpenBao takes it; 0 for anything else.
std::chrono::seconds seconds_in(const kube::json::value& value);

/// Whether `shown` has every field of `wanted` with the same meaning.
bool shows_all(const kube::Object& wanted, const kube::Object& shown);

/// The elements of a list or of a text with commas, as texts.
std::vector<std::string> words_of(const kube::json::value& value);

}  // namespace baokeeper::management
