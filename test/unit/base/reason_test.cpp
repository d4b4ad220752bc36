#include "baokeeper/base/reason.hpp"

#include "reason_matchers.hpp"

#include <gtest/gtest.h>

namespace baokeeper::reason_test {

template <const char* Name>
concept Compiles = requires { typename std::bool_constant<Reason(Name).empty()>; };

constexpr char kRight[] = "QuorumLost";
constexpr char kMisspelt[] = "QuorumLots";
constexpr char kCutShort[] = "QuorumLos";

TEST(Reason, CompilesOnlyWithARowInTheTable) {
  EXPECT_TRUE(Compiles<kRight>);
  EXPECT_FALSE(Compiles<kMisspelt>);
  EXPECT_FALSE(Compiles<kCutShort>);
  EXPECT_FALSE((std::is_constructible_v<Reason, std::string>));
}

TEST(Reason, OwnsATextThatTheTableLacks) {
  std::string text = "WrittenByAnotherOperator";
  Reason first = Reason::from_text(text);
  text.assign(text.size(), 'x');
  const Reason copy = first;
  first = "QuorumLost";
  EXPECT_EQ(copy.text(), "WrittenByAnotherOperator");
  EXPECT_FALSE(copy.empty());
  EXPECT_FALSE(copy.blocks_ready());
  EXPECT_EQ(first.text(), "QuorumLost");
  EXPECT_TRUE(Reason::from_text("").empty());
}

TEST(Reason, HasThePropertiesOfItsRow) {
  EXPECT_TRUE(Reason::from_text("ForeignObject").blocks_ready());
  EXPECT_FALSE(Reason("TLSAuthorityExpiring").blocks_ready());
  EXPECT_TRUE(Reason("DowngradeBlocked").needs_other_version());
  EXPECT_TRUE(Reason("AsSpecified").appears_under("Ready=True"));
  EXPECT_FALSE(Reason("Disabled").appears_under("Ready=True")) << "it has TLSReady=True";
}

}  // namespace baokeeper::reason_test
