// A server whose image lacks the program of a declared plugin starts, follows and looks healthy. It
// fails only when it is elected and has to register the plugin. So `baokeeper pod run` looks for
// the programs first, and a restart or an upgrade stops at the first server that lacks one.
#pragma once

#include <string>
#include <string_view>

namespace baokeeper::pod {

/// Names the programs, one path a line. A variable and no flag, because spec.initContainer.image
/// can name an earlier release of this program.
inline constexpr const char* kPluginProgramsVariable = "BAOKEEPER_PLUGIN_PROGRAMS";

/// The first of `programs` that does not exist; "" where all do.
std::string missing_plugin_program(std::string_view programs);

/// Of those in the variable. Says on standard error which one is missing.
bool has_plugin_programs();

}  // namespace baokeeper::pod
