// The programs of plugins that a server's image must have.
#include "baokeeper/pod/plugins.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace plugins_test {

TEST(PluginPrograms, NamesTheFirstThatIsMissing) {
  EXPECT_EQ(missing_plugin_program(""), "");
  EXPECT_EQ(missing_plugin_program("README.md\nCMakeLists.txt"), "");
  EXPECT_EQ(missing_plugin_program("README.md\nno such plugin\nnor this"), "no such plugin");
}

}  // namespace plugins_test
}  // namespace baokeeper::pod
