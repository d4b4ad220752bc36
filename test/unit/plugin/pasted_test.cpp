// Commands in the plugin's text, as somebody pastes them who typed flags of kubectl.
#include "output/pasted.hpp"

#include <gtest/gtest.h>

#include <sstream>

namespace pasted_test {

using namespace baokeeper::plugin;

Repeated typed(const std::vector<std::string>& words) {
  return repeated_by(*parse_command_line(words), "");
}

TEST(PluginPasted, EveryCommandRepeatsWhatLeadsToTheCluster) {
  const auto flags =
      typed({"status", "--context", "prod", "--as=jane doe", "-n", "a", "--token=x"});
  EXPECT_EQ(pasted("Look: kubectl get pods -n a | kubectl apply -f -", flags),
            "Look: kubectl --context=prod '--as=jane doe' get pods -n a | kubectl --context=prod "
            "'--as=jane doe' apply -f -");
  EXPECT_EQ(pasted("(kubectl baokeeper status -A)", flags),
            "(kubectl baokeeper status --context=prod '--as=jane doe' -A)");
  EXPECT_EQ(pasted("Ask: kubectl baokeeper doctor.", typed({"status", "--context=b"})),
            "Ask: kubectl baokeeper doctor --context=b.");
  const std::string complete = "kubectl baokeeper pause a -n a --context=prod '--as=jane doe'";
  EXPECT_EQ(pasted(complete, flags), complete);
}

TEST(PluginPasted, SentencesAboutKubectlStayAsTheyAre) {
  const auto flags = typed({"status", "--context=prod"});
  for (const std::string text : {"kubectl does not reach the API server",
                                 "kubectl baokeeper COMMAND --help",
                                 "last-applied of kubectl, and my-kubectl get it"}) {
    EXPECT_EQ(pasted(text, flags), text);
  }
}

TEST(PluginPasted, KindsHaveTheirGroupWhereSomebodyNamedIt) {
  const auto flags = typed({"status", "--api-group=kubebao.org"});
  EXPECT_EQ(pasted("kubectl get openbaoclusters", flags),
            "kubectl get openbaoclusters.kubebao.org");
  EXPECT_EQ(pasted("kubectl patch openbaocluster/vault -p {}", flags),
            "kubectl patch openbaocluster.kubebao.org/vault -p {}");
  EXPECT_EQ(pasted("kubectl get openbaoclusters.openbao.org", flags),
            "kubectl get openbaoclusters.openbao.org");
  EXPECT_EQ(pasted("kubectl baokeeper resume vault", flags),
            "kubectl baokeeper resume --api-group=kubebao.org vault");
}

TEST(PluginPasted, TextIsPassedOnWhenSomebodyIsToReadIt) {
  std::ostringstream seen;
  PastedText text(seen, typed({"status", "--context=prod"}));
  std::ostream out(&text);
  out << "Do: kubectl get ";
  EXPECT_EQ(seen.str(), "");
  out << "pods\nGo on? " << std::flush;
  EXPECT_EQ(seen.str(), "Do: kubectl --context=prod get pods\nGo on? ");
}

}  // namespace pasted_test
