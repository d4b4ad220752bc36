// The members of a JSON object as the text that they have. A secret must go back byte for byte: a
// parser would round 12345678901234567890123 and turn 1.10 into 1.1E0. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>

namespace baokeeper::job {

/// Views into `text`, by their decoded names. Empty where `text` is not an object.
std::map<std::string, std::string_view> raw_members(std::string_view text);
/// "" where there is no such member, or it is null.
std::string_view raw_member(std::string_view text, const std::string& name);

}  // namespace baokeeper::job
