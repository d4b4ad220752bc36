// A tar archive in memory: a few files, each with a name and a text. Pure.
#pragma once

#include "../output/text.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin {

struct File {
  std::string name;  // with slashes; at most 100 bytes
  std::string text;
};

/// Unpacks with every tar. All files get the time `now`.
std::string tar(const std::vector<File>& files, Time now);

}  // namespace baokeeper::plugin
