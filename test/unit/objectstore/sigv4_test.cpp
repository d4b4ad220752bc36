// Published vectors: the AWS signing test suite (key AKIDEXAMPLE, service "service") and the worked
// examples of the S3 documentation (key AKIAIOSFODNN7EXAMPLE).
#include "s3/sigv4.hpp"

#include "digest.hpp"

#include <gtest/gtest.h>

namespace baokeeper::objectstore {
namespace sigv4_test {

struct Vector {
  const char* name;
  const char* method;
  const char* path;
  Query query;
  net::Headers headers;
  const char* payload;
  const char* names;
  const char* signature;
};

std::string signature_of(const Vector& vector,
                         const SigningScope& scope,
                         const AccessKey& key,
                         async::WallTime when) {
  SignedParts parts;
  parts.method = vector.method;
  parts.path = percent_encoded(vector.path, "/");
  parts.query = vector.query;
  parts.headers = vector.headers;
  parts.payload_hash = to_hex(digest_of(Algorithm::Sha256, vector.payload));
  const std::string header = authorization(parts, scope, key, when);
  const std::string names = std::string("SignedHeaders=") + vector.names + ", ";
  EXPECT_NE(header.find(names), std::string::npos) << header;
  return header.substr(header.rfind('=') + 1);
}

const std::string kHost = "example.amazonaws.com";
const std::string kDate = "20150830T123600Z";
constexpr const char* kUnreserved =
    "-._~0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";

std::vector<Vector> suite() {
  const net::Headers plain{{"Host", kHost}, {"X-Amz-Date", kDate}};
  static const std::string unreserved_path = std::string("/") + kUnreserved;
  net::Headers ordered = plain;
  for (const char* value : {"value4", "value1", "value3", "value2"}) {
    ordered.add("My-Header1", value);
  }
  net::Headers padded = plain;
  padded.add("My-Header1", " value1");
  padded.add("My-Header2", " \"a   b   c\"");
  net::Headers session = plain;
  session.add("X-Amz-Security-Token",
              "6e86291e8372ff2a2260956d9b8aae1d763fbf315fa00fa31553b73ebf194267");
  net::Headers form = plain;
  form.add("Content-Type", "application/x-www-form-urlencoded");
  form.add("Content-Length", "13");
  form.add("x-amz-content-sha256",
           "9095672bbd1f56dfc5b65f3e153adc8731a4a654192329106275f4c7b24d0b6e");
  return {
      {"get-vanilla-empty-query-key",
       "GET",
       "/",
       {{"Param1", "value1"}},
       plain,
       "",
       "host;x-amz-date",
       "a67d582fa61cc504c4bae71f336f98b97f1ea3c7a6bfe1b6e45aec72011b9aeb"},
      {"get-vanilla-query-order-key-case",
       "GET",
       "/",
       {{"Param2", "value2"}, {"Param1", "value1"}},
       plain,
       "",
       "host;x-amz-date",
       "b97d918cfa904a5beff61c982a1b6f458b799221646efd99d3219ec94cdf2500"},
      {"get-vanilla-query-order-encoded",
       "GET",
       "/",
       {{"Param-3", "Value3"}, {"Param", "Value2"}, {"\xe1\x88\xb4", "Value1"}},
       plain,
       "",
       "host;x-amz-date",
       "371d3713e185cc334048618a97f809c9ffe339c62934c032af5a0e595648fcac"},
      {"get-vanilla-query-unreserved",
       "GET",
       "/",
       {{kUnreserved, kUnreserved}},
       plain,
       "",
       "host;x-amz-date",
       "9c3e54bfcdf0b19771a7f523ee5669cdf59bc7cc0884027167c21bb143a40197"},
      {"get-vanilla-utf8-query",
       "GET",
       "/",
       {{"\xe1\x88\xb4", "bar"}},
       plain,
       "",
       "host;x-amz-date",
       "2cdec8eed098649ff3a119c94853b13c643bcf08f8b0a1d91e12c9027818dd04"},
      {"get-utf8",
       "GET",
       "/\xe1\x88\xb4",
       {},
       plain,
       "",
       "host;x-amz-date",
       "8318018e0b0f223aa2bbf98705b62bb787dc9c0e678f255a891fd03141be5d85"},
      {"get-unreserved",
       "GET",
       unreserved_path.c_str(),
       {},
       plain,
       "",
       "host;x-amz-date",
       "07ef7494c76fa4850883e2b006601f940f8a34d404d0cfa977f52a65bbf5f24f"},
      {"get-space-unnormalized",
       "GET",
       "/example space/",
       {},
       plain,
       "",
       "host;x-amz-date",
       "652487583200325589f1fba4c7e578f72c47cb61beeca81406b39ddec1366741"},
      {"get-slashes-unnormalized",
       "GET",
       "//example//",
       {},
       plain,
       "",
       "host;x-amz-date",
       "87cca117541a147f6df867677d98a7d80dff226d2bfca9e4ffa899665623c7e5"},
      {"get-header-value-order",
       "GET",
       "/",
       {},
       ordered,
       "",
       "host;my-header1;x-amz-date",
       "08c7e5a9acfcfeb3ab6b2185e75ce8b1deb5e634ec47601a50643f830c755c01"},
      {"get-header-value-trim",
       "GET",
       "/",
       {},
       padded,
       "",
       "host;my-header1;my-header2;x-amz-date",
       "acc3ed3afb60bb290fc8d2dd0098b9911fcaa05412b367055dee359757a9c736"},
      {"get-vanilla-with-session-token",
       "GET",
       "/",
       {},
       session,
       "",
       "host;x-amz-date;x-amz-security-token",
       "07ec1639c89043aa0e3e2de82b96708f198cceab042d4a97044c66dd9f74e7f8"},
      {"post-vanilla",
       "POST",
       "/",
       {},
       plain,
       "",
       "host;x-amz-date",
       "5da7c1a2acd57cee7505fc6676e4e544621c30862966e37dddb68e92efbe5d6b"},
      {"post-x-www-form-urlencoded",
       "POST",
       "/",
       {},
       form,
       "Param1=value1",
       "content-length;content-type;host;x-amz-content-sha256;x-amz-date",
       "d3875051da38690788ef43de4db0d8f280229d82040bfac253562e56c3f20e0b"},
  };
}

TEST(SigV4, SignsAsThePublishedSuite) {
  AccessKey key;
  key.id = "AKIDEXAMPLE";
  key.secret = Sensitive<std::string>("wJalrXUtnFEMI/K7MDENG+bPxRfiCYEXAMPLEKEY");
  const async::WallTime when{std::chrono::seconds{1440938160}};
  for (const Vector& vector : suite()) {
    EXPECT_EQ(signature_of(vector, {"us-east-1", "service"}, key, when), vector.signature)
        << vector.name;
  }
}

TEST(SigV4, SignsAsTheExamplesOfS3) {
  AccessKey key;
  key.id = "AKIAIOSFODNN7EXAMPLE";
  key.secret = Sensitive<std::string>("wJalrXUtnFEMI/K7MDENG/bPxRfiCYEXAMPLEKEY");
  const async::WallTime when{std::chrono::seconds{1369353600}};
  const net::Headers plain{{"Host", "examplebucket.s3.amazonaws.com"},
                           {"x-amz-content-sha256", std::string(kEmptyHash)},
                           {"x-amz-date", "20130524T000000Z"}};
  net::Headers range = plain;
  range.add("Range", "bytes=0-9");
  const net::Headers put{
      {"Date", "Fri, 24 May 2013 00:00:00 GMT"},
      {"Host", "examplebucket.s3.amazonaws.com"},
      {"x-amz-date", "20130524T000000Z"},
      {"x-amz-storage-class", "REDUCED_REDUNDANCY"},
      {"x-amz-content-sha256", "44ce7dd67c959e0d3524ffac1771dfbba87d2b6b4b4e99e42034a8b803f8b072"}};
  const Vector vectors[] = {{"get object",
                             "GET",
                             "/test.txt",
                             {},
                             range,
                             "",
                             "host;range;x-amz-content-sha256;x-amz-date",
                             "f0e8bdb87c964420e857bd35b5d6ed310bd44f0170aba48dd91039c6036bdb41"},
                            {"put object",
                             "PUT",
                             "/test$file.text",
                             {},
                             put,
                             "Welcome to Amazon S3.",
                             "date;host;x-amz-content-sha256;x-amz-date;x-amz-storage-class",
                             "98ad721746da40c64f1a55b78f14c238d841ea1380cd77a1b5971af0ece108bd"},
                            {"get lifecycle",
                             "GET",
                             "/",
                             {{"lifecycle", ""}},
                             plain,
                             "",
                             "host;x-amz-content-sha256;x-amz-date",
                             "fea454ca298b7da1c68078a5d1bdbfbbe0d65c699e0f91ac7a200a0136783543"},
                            {"list",
                             "GET",
                             "/",
                             {{"max-keys", "2"}, {"prefix", "J"}},
                             plain,
                             "",
                             "host;x-amz-content-sha256;x-amz-date",
                             "34b48302e7b5fa45bde8084f4b7868a86f0a534bc59db6670ed5711ef69dc6f7"}};
  for (const Vector& vector : vectors) {
    EXPECT_EQ(signature_of(vector, {"us-east-1", "s3"}, key, when), vector.signature)
        << vector.name;
  }
}

}  // namespace sigv4_test
}  // namespace baokeeper::objectstore
