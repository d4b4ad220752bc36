#include "output/ways_out.hpp"

#include "output/pasted.hpp"
#include "output/text.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ways_out_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using enum api::Remedy;
using testing::HasSubstr;

const ObjectKey kVault{.namespace_ = "team", .name = "vault"};

std::string command(const api::WayOut& way, const std::string& flags = "") {
  return step_for(way, kVault, flags).command;
}

TEST(PluginWaysOut, EveryRemedyHasWordsAndACommandThatReachesTheCluster) {
  for (const api::Remedy action : enumerators<api::Remedy>()) {
    const Instruction step = step_for({action, "pod/vault-0"}, kVault, " --context=east");
    EXPECT_NE(step.words, "") << enum_name(action);
    EXPECT_EQ(step.command.empty(), action == Wait) << enum_name(action);
    EXPECT_EQ(step.command.contains(" --context=east"), action != Wait) << step.command;
    EXPECT_EQ(step.command.contains(" -n team"),
              action != Wait && action != Rejoin && action != Recover)
        << step.command;
  }
}

TEST(PluginWaysOut, AnEditWithAValueIsAPatch) {
  EXPECT_EQ(
      command({EditSpec, "spec.replicas", "3"}),
      R"(kubectl -n team patch openbaocluster vault --type merge -p '{"spec":{"replicas":3}}')");
  EXPECT_THAT(command({EditSpec, "spec.storage.replace", "null"}),
              HasSubstr(R"('{"spec":{"storage":{"replace":null}}}')"));
  for (const api::WayOut& way : {api::WayOut{EditSpec},
                                 {EditSpec, "spec.replicas"},
                                 {EditSpec, "spec.replicas", "no JSON"},
                                 {EditSpec, "spec.audit[0].path", R"("a")"}}) {
    EXPECT_EQ(command(way), "kubectl -n team edit openbaocluster vault");
  }
}

TEST(PluginWaysOut, ADeletionGivesTheAdmissionPoliciesTheirReason) {
  EXPECT_EQ(command({Delete, "pvc/data-vault-0 pod/vault-0"}, " -n team --context=east"),
            "kubectl -n team --context=east annotate --overwrite pvc/data-vault-0 "
            "openbao.org/by-hand=replaced && "
            "kubectl -n team --context=east delete pvc/data-vault-0 pod/vault-0");
  EXPECT_EQ(command({Delete, "pod/vault-0", "kill"}),
            "kubectl -n team delete pod/vault-0 --grace-period=1");
  EXPECT_EQ(command({Delete, "pod/vault-0", "force"}),
            "kubectl -n team delete pod/vault-0 --force --grace-period=0");
}

TEST(PluginWaysOut, ASecretIsCreatedFromFilesAndASnapshotLandsOnTheOwnMachine) {
  EXPECT_EQ(command({CreateSecret, "secret/tls", "tls.crt tls.key"}),
            "kubectl -n team create secret generic tls --from-file=tls.crt --from-file=tls.key");
  EXPECT_EQ(command({SaveSnapshot}),
            "kubectl baokeeper exec vault -n team -- bao operator raft snapshot save /dev/stdout "
            "> vault.snap");
}

TEST(PluginWaysOut, AnAnswerToARestoreNamesItsUid) {
  EXPECT_EQ(command({AbandonRestore, "openbaorestore/r"}),
            "kubectl -n team annotate openbaorestore r --overwrite "
            "\"openbao.org/restore-acknowledge=$(kubectl -n team get openbaorestore r -o "
            "'jsonpath={.metadata.uid}')/Abandon\"");
}

TEST(PluginWaysOut, ACommandForTheOtherSiteNeverReachesThisOne) {
  EXPECT_EQ(command({Recover, "far/west"}), "kubectl baokeeper recover west -n far");
  EXPECT_EQ(command({Rejoin, "far/west"}), "kubectl baokeeper rejoin west -n far");
  EXPECT_TRUE(pasted(command({Rejoin, "team/vault"}, " --context=east"), {{"--context=east"}})
                  .ends_with(" --context=CONTEXT-OF-THE-OTHER-SITE"));
}

TEST(PluginWaysOut, TextFromStatusStaysText) {
  EXPECT_EQ(
      command({Annotate, "a/b", "$(id); it's\nmore"}),
      R"(kubectl -n team annotate openbaocluster vault --overwrite 'a/b=$(id); it'\''s more')");
  EXPECT_EQ(command({Annotate, "a/b"}),
            "kubectl -n team annotate openbaocluster vault --overwrite a/b-");
  EXPECT_EQ(command({Delete, "pod/a;id"}), "kubectl -n team delete 'pod/a;id'");
  EXPECT_EQ(command({ReadLog, "--all"}), "kubectl -n team logs all -c openbao");
  EXPECT_EQ(command({RunBao, "", "write x 'a=b c' `id`"}),
            "kubectl baokeeper exec vault -n team -- bao write x 'a=b c' '`id`'");
}

TEST(PluginWaysOut, WrappingLeavesACommandAsItIs) {
  const api::WayOut way{Annotate, "a/b", "One. Two  " + std::string(100, 'x') + " three."};
  EXPECT_THAT(paragraph("next:", ways_text({.reason = "Paused", .ways = {way}}, kVault, ""), 0),
              HasSubstr("\n  " + command(way) + "\n"));
}

}  // namespace ways_out_test
