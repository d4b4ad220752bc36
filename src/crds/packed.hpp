// What the build packs into the program, so that a program and its files can never disagree. Made
// by cmake/pack.py.
#pragma once

#include <cstddef>
#include <string_view>

namespace baokeeper::crds {

struct Packed {
  std::string_view bytes;
  std::size_t unpacked_size;
};

/// config/crd as one JSON array.
extern const Packed kPackedDefinitions;

}  // namespace baokeeper::crds
