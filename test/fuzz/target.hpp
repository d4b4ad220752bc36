// A reader of bytes that come from outside, as a fuzzer calls it. Whatever it is given, it must not
// crash, throw, leak or hang; some targets also check what must be true of the result.
#pragma once

#include <boost/json/value.hpp>

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::fuzz {

using Seeds = std::vector<std::string>;

struct Target {
  std::string_view name;
  /// The string literals of the unit tests that contain this word are its seeds; "" = none. An
  /// input that found a mistake becomes a unit test, and so a seed.
  std::string_view tested_as;
  void (*run)(std::string_view bytes);
  Seeds (*more_seeds)() = nullptr;
};
using Targets = std::vector<Target>;

Targets text_targets();    // short texts from manifests, flags and files
Targets wire_targets();    // HTTP, and the answers of the API server, OpenBao and Jobs
Targets store_targets();   // object stores, registries, snapshots, keys
Targets object_targets();  // Kubernetes objects
Targets all_targets();

/// Never empty. Reads files below test/: run it from the top of the source tree.
Seeds seeds_of(const Target& target);
std::string file_text(const std::string& path);

/// Ends the program where `holds` is false.
void require(bool holds, std::string_view what);

/// The object that `bytes` is in JSON, or an empty one.
boost::json::object object_in(std::string_view bytes);

/// Gives `bytes` to `feed` in pieces of a size that depends on them, as a network would.
template <class Feed>
void in_pieces(std::string_view bytes, Feed feed) {
  const std::size_t piece = 1 + bytes.size() % 97;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    feed(bytes.substr(at, piece));
  }
}

}  // namespace baokeeper::fuzz
