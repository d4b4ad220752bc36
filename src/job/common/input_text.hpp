// The texts that executor Jobs are given in flags and files, and what is said of those that cannot
// work.
#pragma once

#include "baokeeper/base/result.hpp"

#include <string>

namespace baokeeper::job {

/// For a flag that cannot work (Misconfigured, BadInput).
Error bad_input(std::string message);

/// Without blanks around it.
std::string without_outer_controls(std::string text);

/// The file's text, trimmed; an error where that is nothing. `flag` is for the message, which never
/// names content.
Result<std::string> text_of(const std::string& path, const std::string& flag);

}  // namespace baokeeper::job
