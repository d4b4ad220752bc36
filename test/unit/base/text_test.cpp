#include "baokeeper/base/text.hpp"

#include "baokeeper/base/enum_names.hpp"
#include "baokeeper/base/yaml.hpp"

#include <boost/json/parse.hpp>
#include <gtest/gtest.h>

namespace baokeeper::text_test {

TEST(Text, TrimsOnlyTheEnds) {
  EXPECT_EQ(trimmed("\t a b\r\n"), "a b");
  EXPECT_EQ(trimmed(" \n"), "");
}

TEST(Text, LeavesBytesOutsideAsciiAlone) { EXPECT_EQ(lower("@AZ[\xC3\x96"), "@az[\xC3\x96"); }

TEST(Text, EncodesHighAndZeroBytes) {
  const std::string_view bytes("\0\xff/Z", 4);
  EXPECT_EQ(to_hex(bytes), "00ff2f5a");
  EXPECT_EQ(percent_encoded(bytes), "%00%FF%2FZ");
  EXPECT_EQ(percent_encoded(bytes, "/"), "%00%FF/Z");
}

TEST(Yaml, WritesBothStyles) {
  const auto value = boost::json::parse(R"({"a":[{"b":"No","c":"d"}]})");
  EXPECT_EQ(yaml_text(value.as_object()), "a:\n- b: \"No\"\n  c: d\n");
  EXPECT_EQ(yaml_text(value.as_object(), YamlStyle::Quoted), "a:\n  - b: \"No\"\n    c: \"d\"\n");
}

BOOST_DEFINE_ENUM_CLASS(Light, Red, Green)

TEST(EnumNames, NameOnlyEnumerators) {
  EXPECT_EQ(enum_name(Light::Green), "Green");
  EXPECT_EQ(enum_name(static_cast<Light>(7)), "");
}

}  // namespace baokeeper::text_test
