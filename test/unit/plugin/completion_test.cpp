#include "played_kubectl.hpp"
#include "run.hpp"

#include <gtest/gtest.h>

namespace completion_test {

using namespace baokeeper::plugin;

TEST(PluginCompletion, OffersCommandsWordsFlagsAndClusters) {
  PlayedKubectl kubectl;
  kubectl.answer("--namespace=team",
                 Answer{0,
                        "openbaocluster.openbao.org/vault\nopenbaocluster.openbao.org/"
                        "vast\nopenbaocluster.openbao.org/other\n",
                        {}});
  EXPECT_EQ(completions(kubectl, {"repo"}),
            "report\tone file about an incident, without secrets\n:4\n");
  EXPECT_EQ(completions(kubectl, {"status", "-n", "team", "va"}), "vault\nvast\n:4\n");
  EXPECT_EQ(completions(kubectl, {"pause", "--f"}),
            "--force\tedit the cluster although Git or a release owns it\n:4\n");
  EXPECT_EQ(completions(kubectl, {"completion", ""}), "bash\nzsh\nfish\n:4\n");
  EXPECT_EQ(completions(kubectl, {"nothing", ""}), ":4\n");
}

}  // namespace completion_test
