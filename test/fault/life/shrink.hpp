// Finds a short life that fails as a long one does. Pure, but for what `fails` does.
#pragma once

#include <functional>
#include <string>
#include <vector>

namespace baokeeper::fault {

using Lines = std::vector<std::string>;

/// Drops episodes, lines and fields of the manifest for as long as `fails` stays true. No single
/// line or field of the result can be left out. REQUIRES: fails(life)
Lines shrink(Lines life, const std::function<bool(const Lines&)>& fails);

}  // namespace baokeeper::fault
