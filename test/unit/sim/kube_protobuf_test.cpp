#include "sim/kube/http/protobuf.hpp"

#include "baokeeper/kube/object.hpp"

#include <gtest/gtest.h>

namespace baokeeper::sim::kube_protobuf_test {

/// As `kubectl create secret generic s3 --from-literal=a=b` sends it.
std::string secret() {
  using namespace std::string_literals;
  return "k8s\0\x0a\x0c\x0a\x02v1\x12\x06Secret\x12\x22\x0a\x16\x0a\x02s3\x12\x00\x1a\x04"s +
         "demo\x22\x00\x2a\x00\x32\x00\x38\x00\x42\x00\x12\x06\x0a\x01"s + "a\x12\x01"s +
         "b\x1a\x00\x1a\x00\x22\x00"s;
}

TEST(Protobuf, GivesWhatKubectlSends) {
  ASSERT_TRUE(is_protobuf(secret()));
  const auto found = read_protobuf(secret());
  ASSERT_TRUE(found);
  EXPECT_EQ(kube::canonical_text(*found),
            R"({"apiVersion":"v1","data":{"a":"Yg=="},"kind":"Secret",)"
            R"("metadata":{"name":"s3","namespace":"demo"}})");
}

TEST(Protobuf, RefusesWhatItDoesNotKnowOrWhatIsCutShort) {
  auto other = secret();
  other.replace(other.find("Secret"), 6, "Sekret");
  EXPECT_FALSE(read_protobuf(other));
  for (std::size_t size = 5; size < secret().size(); ++size) {
    read_protobuf(secret().substr(0, size));  // no crash
  }
  EXPECT_FALSE(read_protobuf(secret().substr(0, secret().size() - 1)));
  EXPECT_FALSE(is_protobuf("{}"));
}

}  // namespace baokeeper::sim::kube_protobuf_test
