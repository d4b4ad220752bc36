#include "../../../src/app/operator_flags.hpp"

#include "../../../src/app/endpoints/endpoints.hpp"

#include "baokeeper/crds/definitions.hpp"
#include "baokeeper/runtime/election_fsm.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace baokeeper::app {
namespace operator_flags_test {

std::shared_ptr<OperatorFlags> parse(std::vector<std::string> arguments) {
  CLI::App command;
  auto flags = declare(command);
  std::reverse(arguments.begin(), arguments.end());  // CLI11 takes them from the end
  command.parse(arguments);
  flags->image = "operator:1";
  return flags;
}

TEST(OperatorFlags, FlagsOfTheOlderOperatorAreAcceptedAndNamed) {
  const auto flags = parse({"--enable-http2",
                            "--openbao-client-qps=50",
                            "--openbao-client-burst",
                            "100",
                            "--openbao-client-cb-failure-threshold=50",
                            "--openbao-client-cb-open-duration=30s"});
  EXPECT_EQ(flags->without_effect.size(), 5U);
  EXPECT_EQ(flags->without_effect.front(), "--enable-http2");
  EXPECT_TRUE(parse({})->without_effect.empty());
}

TEST(OperatorFlags, TheMetricsCertificatesFilesHaveNames) {
  const auto flags = parse({"--metrics-cert-name=cert.pem", "--metrics-cert-key=key.pem"});
  EXPECT_EQ(flags->metrics_cert_name, "cert.pem");
  EXPECT_EQ(flags->metrics_cert_key, "key.pem");
  EXPECT_TRUE(flags->without_effect.empty());
}

TEST(OperatorFlags, OneNamespaceOrSeveralAreWatched) {
  const auto one = to_options(*parse({"--watch-namespace=a"}));
  ASSERT_TRUE(one.ok());
  EXPECT_EQ(one->watch_namespace, "a");
  EXPECT_TRUE(one->watch_namespaces.empty());
  const auto several = to_options(*parse({"--watch-namespace=a, b,,a"}));
  ASSERT_TRUE(several.ok());
  EXPECT_EQ(several->watch_namespaces, (std::vector<std::string>{"a", "b"}));
}

TEST(OperatorFlags, WhatCannotBeANamespaceALeaseOrASelectorIsRefusedByName) {
  const std::vector<std::pair<std::string, std::string>> wrong = {
      {"--watch-namespace=a,Team_B", "Team_B"},
      {"--leader-lease=Mine!", "LEADER_LEASE"},
      {"--watch-label-selector=a=b,c in d", "\"c in d\""},
  };
  for (const auto& [flag, named] : wrong) {
    const auto refused = to_options(*parse({flag}));
    ASSERT_TRUE(refused.is(ErrorKind::Misconfigured)) << flag;
    EXPECT_NE(refused.error().message.find(named), std::string::npos) << refused.error().message;
  }
}

TEST(OperatorFlags, TheApiGroupCountsAtOnceAndForTheDefinitionsToo) {
  EXPECT_THROW(parse({"--api-group=example.com"}), CLI::ValidationError);
  parse({"--api-group=kubebao.org"});
  EXPECT_EQ(kube::kOpenBaoClusters.group, "kubebao.org");
  const auto moved = crds::definitions();
  kube::serve_api_group(kube::kApiGroups[0]);
  const auto usual = crds::definitions();
  ASSERT_EQ(moved.size(), usual.size());
  for (std::size_t i = 0; i < moved.size(); ++i) {
    const std::string plural(kube::text_at(usual[i], {"spec", "names", "plural"}));
    EXPECT_EQ(kube::key_of(moved[i]).name, plural + ".kubebao.org");
    EXPECT_EQ(kube::text_at(moved[i], {"spec", "group"}), "kubebao.org");
    EXPECT_EQ(kube::key_of(usual[i]).name, plural + ".openbao.org");
  }
  // Annotations keep their names.
  EXPECT_NE(kube::canonical_text(moved[1]).find("openbao.org/check-upgrade"), std::string::npos);
}

TEST(OperatorFlags, TheLeaseIsTheOneOfTheOperatorBeforeThisOne) {
  EXPECT_STREQ(kLeaderLease, "openbao-controller-leader.openbao.org");
  const runtime::ElectionTimings timings;
  EXPECT_EQ(timings.lease, std::chrono::seconds{15});
  EXPECT_EQ(timings.renew_deadline, std::chrono::seconds{10});
  EXPECT_EQ(timings.retry, std::chrono::seconds{2});
}

TEST(OperatorFlags, TheCommandThatBringsTheDefinitionsWorksWhereThisProgramIs) {
  EXPECT_EQ(to_options(*parse({}))->schema_repair, "baokeeper crds apply");
  const auto in_a_pod = to_options(*parse({"--operator-namespace=o", "--pod-name=baokeeper-x"}));
  EXPECT_TRUE(in_a_pod->schema_repair.starts_with("kubectl -n o exec baokeeper-x -- /baokeeper"));
}

TEST(ListenOptions, NoHostIsEveryAddress) {
  EXPECT_EQ(listen_options(":8081")->address, "::");
  EXPECT_EQ(listen_options("[::1]:8081")->address, "::1");
  EXPECT_EQ(listen_options("127.0.0.1:8081")->address, "127.0.0.1");
}

}  // namespace operator_flags_test
}  // namespace baokeeper::app
