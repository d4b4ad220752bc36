// Reads test/fault/known_failures.txt, which lists the failures whose cause is not mended.
#pragma once

#include <fmt/format.h>

#include <algorithm>
#include <fstream>
#include <string>
#include <string_view>

namespace baokeeper::fault {

/// Whether it has a line "situation | act | rule | why". "at write N" is cut off `act`.
inline bool is_known_failure(std::string_view situation,
                             std::string_view act,
                             std::string_view rule) {
  std::ifstream file("test/fault/known_failures.txt");
  const std::string start =
      fmt::format("{} | {} | {} | ",
                  situation,
                  act.substr(0, std::min(act.find(" at write"), act.find(" write"))),
                  rule);
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with(start)) {
      return true;
    }
  }
  return false;
}

}  // namespace baokeeper::fault
