#include "explain/markdown.hpp"
#include "explain/pages.hpp"
#include "explain/topics.hpp"
#include "played_kubectl.hpp"
#include "run.hpp"

#include "baokeeper/base/reason.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <set>

namespace explain_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(PluginExplain, EveryReasonHasAPageWithItsRunbook) {
  for (const std::string name : std::span(kReasonNames).subspan(1)) {
    const std::string text = explanation(name).value_or("");
    EXPECT_TRUE(text.starts_with(name + "\n")) << name;
    EXPECT_THAT(text, AllOf(HasSubstr("\nMeaning "), Not(HasSubstr(".md)"))));
  }
  EXPECT_THAT(explanation("GreenNotSynced").value(),
              HasSubstr(explanation("recovery/green-does-not-follow").value()));
}

TEST(PluginExplain, ShowsOnlyThePageThatFitsEveryCase) {
  EXPECT_THAT(explanation("QuorumLost").value(),
              AllOf(HasSubstr("From the manual [recovery/worst-day]"),
                    Not(HasSubstr("From the manual [operations/standby")),
                    Not(HasSubstr("From the manual [recovery/votes-not-moved"))));
  EXPECT_THAT(explanation("ClusterNotReady").value(), Not(HasSubstr("From the manual")));
}

TEST(PluginExplain, EveryLinkOfTheManualResolves) {
  std::set<std::string> links;
  for (const ManualPage& page : manual_pages()) {
    links.emplace(page.name);
    std::ranges::move(markdown::links_of(page.text, page.name), std::inserter(links, links.end()));
  }
  EXPECT_GT(links.size(), 2 * manual_pages().size());
  for (const std::string& link : links) {
    EXPECT_TRUE(explanation(link).has_value()) << link;
  }
}

TEST(PluginExplain, NeedsNoKubernetesAndTakesAnyLetterCase) {
  Stage stage;
  EXPECT_EQ(stage.run({"explain", "quorumLOST"}), kDone);
  EXPECT_THAT(stage.out.str(),
              AllOf(HasSubstr("QuorumLost\n\nClass       outage\n"), HasSubstr("\nWhat to do ")));
  EXPECT_EQ(stage.run({"explain"}), kDone);
  EXPECT_TRUE(stage.kubectl.lines.empty());
}

TEST(PluginExplain, PrintsOneSection) {
  const std::string text = explanation("plugin#rights").value();
  EXPECT_TRUE(text.starts_with("Rights\n------\n"));
  EXPECT_THAT(text, Not(HasSubstr("Test an access")));
  EXPECT_EQ(explanation("docs/plugin.md#rights"), text);
}

TEST(PluginExplain, SuggestsWhatMayBeMeant) {
  for (const auto& [typed, meant] : {std::pair("QuorumLots", "QuorumLost"),
                                     {"backup", "operations/backup"},
                                     {"plugin#nothing", "plugin"},
                                     {"#", "reference/reasons"}}) {
    Stage stage;
    EXPECT_EQ(stage.run({"explain", typed}), kMistyped);
    EXPECT_THAT(stage.err.str(), HasSubstr(std::string("explain ") + meant + "\n")) << typed;
  }
}

TEST(PluginExplain, IsCompleted) {
  PlayedKubectl kubectl;
  EXPECT_EQ(completions(kubectl, {"explain", "QuorumLo"}), "QuorumLost\n:4\n");
  EXPECT_TRUE(kubectl.lines.empty());
}

TEST(PluginExplain, TurnsMarkdownIntoText) {
  EXPECT_EQ(markdown::rendered("## A `b`\n\n<!-- x -->\n\n**One**\n[two](../c.md#d).\n\n"
                               "1. Item\n   goes on\n\n```sh\n# **kept**\n```\n\n"
                               "| K | V |\n|---|---|\n| a \\| b | c |\n",
                               "folder/page"),
            "A `b`\n-----\n\nOne two [c#d].\n\n1. Item goes on\n\n    # **kept**\n\n"
            "- K: a | b\n  V: c\n");
}

}  // namespace explain_test
