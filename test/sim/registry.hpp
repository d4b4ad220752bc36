// Registries in memory, at the seam of registry::Checker: which images were signed with which key,
// and which registries answer. Lifetime: outlives the operator that asks it.
#pragma once

#include "baokeeper/registry/checker.hpp"
#include "baokeeper/registry/image_name.hpp"

#include <fmt/format.h>

#include <map>
#include <set>
#include <string>

namespace baokeeper::sim {

class Registries : public registry::Checker {
 public:
  /// The image that this name leads to was signed with `key`. Its digest is made of `content`.
  void sign(const std::string& image, const std::string& key, char content) {
    images_[image] = {"sha256:" + std::string(64, content), key};
  }
  void answer(bool answers) { answers_ = answers; }

  async::Task<Result<std::string>> check(registry::Question question) override {
    ++asked;
    const auto at = question.image.find('@');
    const auto found = images_.find(question.image.substr(0, at));
    if (!answers_) {
      co_return make_error(ErrorKind::Unreachable,
                           fmt::format("image {}: registry {} could not be asked: no route to host",
                                       question.image,
                                       registry::parse_image(question.image)->registry));
    }
    if (found == images_.end() ||
        question.public_key.find(found->second.key) == std::string::npos) {
      co_return make_error(ErrorKind::Forbidden,
                           fmt::format("image {}: it has no cosign signature", question.image),
                           registry::kNotSigned);
    }
    co_return found->second.digest;
  }

  int asked = 0;

 private:
  struct Signed {
    std::string digest;
    std::string key;
  };
  std::map<std::string, Signed> images_;
  bool answers_ = true;
};

}  // namespace baokeeper::sim
