#include "baokeeper/base/image_reference.hpp"

#include <algorithm>
#include <string>

namespace baokeeper {
namespace {

constexpr std::string_view kDefaultRegistry = "docker.io/";
constexpr std::string_view kOfficial = "library/";

/// In full: registry, repository, and digest or tag.
std::string full_reference(std::string_view reference) {
  const auto at = reference.find('@');
  const std::string_view digest = at == std::string_view::npos ? "" : reference.substr(at);
  const std::string_view tag = image_tag(reference);
  std::string_view name = reference.substr(0, at);
  name.remove_suffix(tag.empty() ? 0 : tag.size() + 1);
  // What is before the first slash names a registry only where it looks like a host.
  const auto slash = name.find('/');
  const std::string_view host = slash == std::string_view::npos ? "" : name.substr(0, slash);
  const bool has_registry =
      host.find_first_of(".:") != std::string_view::npos || host == "localhost";
  std::string full;
  if (!has_registry || host == "docker.io" || host == "index.docker.io") {
    name.remove_prefix(has_registry ? slash + 1 : 0);
    full = kDefaultRegistry;
    full += name.find('/') == std::string_view::npos ? kOfficial : "";
  }
  full += name;
  return full + (!digest.empty() ? std::string(digest)
                 : tag.empty()   ? std::string(":latest")
                                 : ":" + std::string(tag));
}

}  // namespace

std::string_view image_tag(std::string_view reference) {
  reference = reference.substr(0, reference.find('@'));
  const auto slash = reference.rfind('/');  // a colon before it belongs to the registry's port
  const auto colon = reference.find(':', slash == std::string_view::npos ? 0 : slash);
  return colon == std::string_view::npos ? std::string_view() : reference.substr(colon + 1);
}

bool same_image(std::string_view a, std::string_view b) {
  return a == b || (!a.empty() && !b.empty() && full_reference(a) == full_reference(b));
}

bool may_stand_for(std::string_view found, std::string_view asked) {
  const auto digest = [](std::string_view reference) {
    return reference.substr(std::min(reference.find('@'), reference.size()));
  };
  if (!digest(asked).empty()) {
    return digest(found) == digest(asked);
  }
  const auto tag = [](std::string_view reference) {
    return image_tag(reference).empty() ? "latest" : image_tag(reference);
  };
  return tag(found) == tag(asked) || (image_tag(found).empty() && !digest(found).empty());
}

std::string with_digest(std::string_view reference, std::string_view digest) {
  return std::string(reference.substr(0, reference.find('@'))) + "@" + std::string(digest);
}

}  // namespace baokeeper
