// Jobs report the names of some enumerators as reasons, which the compiler cannot check.
#include "baokeeper/base/reason.hpp"
#include "baokeeper/snapshot/verdict.hpp"

#include <boost/mp11/algorithm.hpp>
#include <gtest/gtest.h>

#include <algorithm>

namespace baokeeper::job {
namespace reasons_test {

TEST(JobReasons, EveryDefectOfASnapshotIsInTheTable) {
  boost::mp11::mp_for_each<boost::describe::describe_enumerators<snapshot::Doubt>>(
      [](auto enumerator) {
        const std::string_view name = to_string(decltype(enumerator)::value);
        EXPECT_EQ(std::ranges::count(kReasonNames, name), 1)
            << name << " needs a row in config/reasons";
      });
}

}  // namespace reasons_test
}  // namespace baokeeper::job
