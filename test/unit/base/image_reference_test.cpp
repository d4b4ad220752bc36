#include "baokeeper/base/image_reference.hpp"

#include <gtest/gtest.h>

namespace baokeeper {
namespace image_reference_test {

TEST(ImageTag, AsAWebhookMayRewriteIt) {
  for (const auto* found : {"bao:2", "mirror:5000/hub/bao:2", "bao:2@sha256:a", "bao@sha256:a"}) {
    EXPECT_TRUE(may_stand_for(found, "bao:2")) << found;
  }
  for (const auto* found : {"bao:1", "bao", "mirror:2/bao", "bao:1@sha256:a"}) {
    EXPECT_FALSE(may_stand_for(found, "bao:2")) << found;
  }
  EXPECT_TRUE(may_stand_for("mirror/bao@sha256:a", "bao:2@sha256:a"));
  EXPECT_FALSE(may_stand_for("bao:2", "bao:2@sha256:a"));
}

TEST(ImageTag, IsAfterTheRepositoryAndBeforeTheDigest) {
  EXPECT_EQ(image_tag("openbao:2.6.2"), "2.6.2");
  EXPECT_EQ(image_tag("registry.example.org:5000/openbao/openbao:2.6.2@sha256:ab"), "2.6.2");
  EXPECT_EQ(image_tag("registry.example.org:5000/openbao/openbao"), "");
  EXPECT_EQ(image_tag("openbao@sha256:ab"), "");
  EXPECT_EQ(image_tag(""), "");
}

TEST(SameImage, IsReadAsAContainerRuntimeDoes) {
  const std::pair<const char*, const char*> same[] = {
      {"openbao/openbao:2.6.2", "docker.io/openbao/openbao:2.6.2"},
      {"index.docker.io/openbao/openbao:2.6.2", "openbao/openbao:2.6.2"},
      {"nginx", "docker.io/library/nginx:latest"},
      {"docker.io/nginx:1", "library/nginx:1"},
      {"localhost/openbao:2.6.2", "localhost/openbao:2.6.2"},
      {"openbao/openbao:2.6.2@sha256:ab", "docker.io/openbao/openbao@sha256:ab"}};
  for (const auto& [a, b] : same) {
    EXPECT_TRUE(same_image(a, b)) << a << " " << b;
    EXPECT_TRUE(same_image(b, a)) << a << " " << b;
  }
  const std::pair<const char*, const char*> other[] = {
      {"openbao/openbao:2.6.2", "openbao/openbao:2.6.3"},
      {"openbao/openbao:2.6.2", "quay.io/openbao/openbao:2.6.2"},
      {"localhost/openbao:2.6.2", "docker.io/localhost/openbao:2.6.2"},
      {"registry:5000/openbao:2.6.2", "openbao:2.6.2"},
      {"registry:5000/openbao", "registry:5001/openbao"},
      {"openbao/openbao:2.6.2@sha256:ab", "openbao/openbao:2.6.2@sha256:cd"},
      {"openbao/openbao:2.6.2@sha256:ab", "openbao/openbao:2.6.2"},
      {"", "docker.io/library/"}};
  for (const auto& [a, b] : other) {
    EXPECT_FALSE(same_image(a, b)) << a << " " << b;
  }
}

}  // namespace image_reference_test
}  // namespace baokeeper
