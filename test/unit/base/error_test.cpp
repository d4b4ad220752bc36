#include "baokeeper/base/error.hpp"

#include <gtest/gtest.h>

#include <set>

namespace baokeeper {
namespace error_test {

constexpr int kKinds = static_cast<int>(ErrorKind::Internal) + 1;

TEST(Error, EveryKindHasItsOwnName) {
  std::set<std::string_view> names;
  for (int i = 0; i < kKinds; ++i) {
    const auto name = to_string(static_cast<ErrorKind>(i));
    EXPECT_TRUE(names.insert(name).second) << name;
    EXPECT_EQ(name.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz"),
              std::string_view::npos);
  }
}

TEST(Error, ShowsItsReasonOrItsKind) {
  EXPECT_EQ(make_error(ErrorKind::Sealed, "it is sealed").shown_reason(), "Sealed");
  EXPECT_EQ(make_error(ErrorKind::Sealed, "it is sealed", Reason::from_text("GreenSealed"))
                .shown_reason(),
            "GreenSealed");
}

TEST(Error, RetryingHelpsOnlyWhereNobodyMustActFirst) {
  for (const auto kind : {ErrorKind::Invalid,
                          ErrorKind::Forbidden,
                          ErrorKind::Unauthorized,
                          ErrorKind::NotFound,
                          ErrorKind::AlreadyExists,
                          ErrorKind::Malformed,
                          ErrorKind::Misconfigured,
                          ErrorKind::Internal,
                          ErrorKind::Cancelled}) {
    EXPECT_FALSE(is_transient(kind)) << to_string(kind);
  }
  for (const auto kind : {ErrorKind::Conflict,
                          ErrorKind::Gone,
                          ErrorKind::Throttled,
                          ErrorKind::ServerError,
                          ErrorKind::Sealed,
                          ErrorKind::NoLeader,
                          ErrorKind::Unreachable,
                          ErrorKind::Unknown,
                          ErrorKind::Timeout}) {
    EXPECT_TRUE(is_transient(kind)) << to_string(kind);
  }
}

TEST(Error, UnknownOutcomesAreNamed) {
  EXPECT_TRUE(is_unknown_outcome(ErrorKind::Unknown));
  EXPECT_TRUE(is_unknown_outcome(ErrorKind::Timeout));
  EXPECT_FALSE(is_unknown_outcome(ErrorKind::Unreachable));
  EXPECT_FALSE(is_unknown_outcome(ErrorKind::ServerError));
}

}  // namespace error_test
}  // namespace baokeeper
