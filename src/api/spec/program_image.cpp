#include "baokeeper/api/program_image.hpp"

#include "../member_codec.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::api {
namespace {

/// Last parts of their names, in any registry; mirrors put a prefix before them.
constexpr std::array<std::string_view, 6> kForeignNames{"openbao-init",
                                                        "openbao-config-init",
                                                        "openbao-backup",
                                                        "openbao-backup-executor",
                                                        "openbao-upgrade",
                                                        "openbao-upgrade-executor"};

/// Registry and repository, without tag and digest.
std::string_view name_of(std::string_view reference) {
  reference = reference.substr(0, reference.find('@'));
  const auto slash = reference.rfind('/');
  const auto colon = reference.find(':', slash == std::string_view::npos ? 0 : slash);
  return reference.substr(0, colon);
}

}  // namespace

ProgramImage program_image(std::string_view reference) {
  const std::string image = trimmed(reference);
  const auto name = name_of(image);
  if (name.empty()) {
    return ProgramImage::None;
  }
  if (name.find("baokeeper") != std::string_view::npos) {
    return ProgramImage::Ours;
  }
  const bool foreign = std::any_of(kForeignNames.begin(), kForeignNames.end(), [&](auto theirs) {
    return name.ends_with(theirs);
  });
  return foreign ? ProgramImage::Foreign : ProgramImage::Wrong;
}

std::string program_image_or(std::string_view wanted, std::string_view otherwise) {
  return program_image(wanted) == ProgramImage::Ours ? trimmed(wanted) : std::string(otherwise);
}

}  // namespace baokeeper::api
