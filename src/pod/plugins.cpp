#include "baokeeper/pod/plugins.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <unistd.h>

namespace baokeeper::pod {

std::string missing_plugin_program(std::string_view programs) {
  while (!programs.empty()) {
    std::string path(programs.substr(0, programs.find('\n')));
    programs.remove_prefix(std::min(programs.size(), path.size() + 1));
    if (::access(path.c_str(), F_OK) != 0) {
      return path;
    }
  }
  return {};
}

bool has_plugin_programs() {
  const char* programs = std::getenv(kPluginProgramsVariable);
  const std::string missing = missing_plugin_program(programs == nullptr ? "" : programs);
  if (!missing.empty()) {
    std::fprintf(
        stderr,
        "Error: the image has no plugin program %s, so this server could not lead. Correct "
        "command in spec.plugins, or name an image that has the program.\n",
        missing.c_str());
  }
  return missing.empty();
}

}  // namespace baokeeper::pod
