// The import as a part of another command.
#pragma once

#include "../world.hpp"
#include "convert.hpp"

namespace baokeeper::plugin {

/// Of the release and the flags -f, --name and --into in `request`. It only reads. The error is
/// whole sentences; Misconfigured means that a word was mistyped.
Result<chart::Imported> import_release(World& world, const Request& request);

}  // namespace baokeeper::plugin
