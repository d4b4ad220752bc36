#include "../../../src/takeover/helm_record.hpp"

#include <gtest/gtest.h>

namespace baokeeper::takeover {
namespace helm_record_test {

constexpr std::string_view kManifest = R"(---
# Source: openbao-operator/templates/controller/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: openbao-operator-provisioner
---
apiVersion: v1
kind: ServiceAccount
metadata:
  name: openbao-operator-controller
  labels:
    name: openbao-operator
)";

TEST(HelmRecord, KeepsTheOneObject) {
  const std::string kept = keeping(kManifest, "ServiceAccount", "openbao-operator-controller");
  EXPECT_EQ(kept, R"(---
# Source: openbao-operator/templates/controller/serviceaccount.yaml
apiVersion: v1
kind: ServiceAccount
metadata:
  name: openbao-operator-provisioner
---
apiVersion: v1
kind: ServiceAccount
metadata:
  annotations:
    helm.sh/resource-policy: keep
  name: openbao-operator-controller
  labels:
    name: openbao-operator
)");
  EXPECT_EQ(keeping(kept, "ServiceAccount", "openbao-operator-controller"), kept);
  EXPECT_EQ(keeping(kManifest, "ServiceAccount", "openbao-operator"), kManifest);
  EXPECT_EQ(keeping(kManifest, "Service", "openbao-operator-controller"), kManifest);
}

TEST(HelmRecord, AddsToAnnotationsThatAreThere) {
  EXPECT_EQ(keeping("kind: ServiceAccount\nmetadata:\n  name: \"a\"\n  annotations:\n      b: c\n",
                    "ServiceAccount",
                    "a"),
            "kind: ServiceAccount\nmetadata:\n  name: \"a\"\n  annotations:\n"
            "      helm.sh/resource-policy: keep\n      b: c\n");
  EXPECT_EQ(
      keeping(
          "metadata:\n  annotations: {}\n  name: a\nkind: ServiceAccount\n", "ServiceAccount", "a"),
      "metadata:\n  annotations:\n    helm.sh/resource-policy: keep\n  name: a\n"
      "kind: ServiceAccount\n");
}

TEST(HelmRecord, OfAnotherFormIsLeftAlone) {
  EXPECT_TRUE(record_keeping("bm8=", "ServiceAccount", "a").is(ErrorKind::Malformed));
  EXPECT_TRUE(record_keeping("", "ServiceAccount", "a").is(ErrorKind::Malformed));
}

}  // namespace helm_record_test
}  // namespace baokeeper::takeover
