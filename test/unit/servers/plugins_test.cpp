// Which changes of the plugins a catalog and its mounts allow.
#include "baokeeper/servers/plugins.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace plugins_test {

using api::PluginSource;
using Kind = PluginVerdict::Kind;

api::DeclaredPlugin ldap(const std::string& version, PluginSource source = PluginSource::Download) {
  return {0, "auth", "ldap", version, "auth-ldap-" + version, source};
}

/// Servers of 2.7 have registered ldap v1, and auth/people/ in namespace team uses it.
class PluginChanges : public testing::Test {
 public:
  PluginChange change{api::PluginSet{{ldap("v1")}, true}, {{ldap("v1")}, true}, "2.7.2"};
  PluginInventory inventory{
      {{"auth", "ldap", "v1"}},
      std::vector<MountView>{{"team", "people/", "auth", "ldap", true, "v1"}}};

  Kind kind() const { return judge_plugins(change, inventory).kind; }
  testing::AssertionResult refused(std::string_view words) const {
    const PluginVerdict verdict = judge_plugins(change, inventory);
    return verdict.kind == Kind::Conflict && verdict.message.find(words) != std::string::npos
               ? testing::AssertionSuccess()
               : testing::AssertionFailure() << '"' << verdict.message << '"';
  }
  void read_as(std::string command, bool declarative, bool oci) {
    inventory.registered.front().registration =
        bao::PluginRegistration{std::move(command), declarative, oci};
  }
};

TEST_F(PluginChanges, AVersionGoesOnlyWhenNoMountUsesIt) {
  change.after.entries = {ldap("v1"), ldap("v2")};
  EXPECT_EQ(kind(), Kind::Fits);
  change.after.entries = {ldap("v2")};
  EXPECT_TRUE(refused("lack the auth plugin ldap v1, which auth/people/ in namespace team uses"));
  inventory.mounts->front().version = "v2";
  EXPECT_EQ(kind(), Kind::Fits);
}

TEST_F(PluginChanges, AMountOfTheLatestVersionNeedsAnyOne) {
  inventory.mounts->front().version = "latest";
  change.after.entries = {ldap("v2")};
  EXPECT_EQ(kind(), Kind::Fits);
  change.after.entries.clear();
  EXPECT_TRUE(refused("auth/people/"));
}

TEST_F(PluginChanges, UnreadMountsMatterOnlyWhereAVersionGoes) {
  inventory.mounts.reset();
  inventory.mounts_error = "namespace team is sealed or locked";
  change.after.entries = {ldap("v1"), ldap("v2")};
  EXPECT_EQ(kind(), Kind::Fits);
  change.after.entries = {ldap("v2")};
  EXPECT_EQ(kind(), Kind::Unknown);
}

TEST_F(PluginChanges, WhatWasRegisteredByHandIsNotRegisteredAgain) {
  change.before->registers = false;
  EXPECT_TRUE(refused("seems to be registered by hand"));
  read_as("auth-ldap-v1", false, true);
  EXPECT_TRUE(refused("spec.plugins[0] declares the auth plugin ldap v1, which was registered"));
  change.after.registers = false;
  EXPECT_EQ(kind(), Kind::Fits);
  change.after.registers = true;
  read_as("auth-ldap-v1", true, true);
  EXPECT_EQ(kind(), Kind::Fits) << "an earlier leader registered it";
}

TEST_F(PluginChanges, AnEditCanBeTakenBackWhileServersRestart) {
  change.before.reset();
  EXPECT_EQ(kind(), Kind::Fits);
}

TEST_F(PluginChanges, ServersOf27NeedTheFileThatTheCatalogNames) {
  change.after.entries = {ldap("v1", PluginSource::Node)};
  EXPECT_EQ(kind(), Kind::Fits) << "the node's copy has the name of the download";
  std::swap(*change.before, change.after);
  EXPECT_TRUE(refused("in another way than the catalog has it"));
  change.version = "2.6.2";
  EXPECT_EQ(kind(), Kind::Fits);
}

TEST_F(PluginChanges, TheFileNameOfEarlierReleasesStaysValid) {
  change.before->entries = {ldap("v1", PluginSource::Node)};
  change.after.entries = {ldap("v1", PluginSource::Node), ldap("v2", PluginSource::Node)};
  read_as("auth-ldap", true, false);
  EXPECT_EQ(kind(), Kind::Fits);
}

TEST_F(PluginChanges, ADatabasePluginChangesItsVersionInTwoSteps) {
  const auto oracle = [](const std::string& version) {
    return api::DeclaredPlugin{0, "database", "oracle", version, "oracle-" + version};
  };
  inventory = {{{"database", "oracle", "v1"}},
               std::vector<MountView>{{"", "db/", "secret", "database"}}};
  change.before->entries = {oracle("v1")};
  change.after.entries = {oracle("v2")};
  EXPECT_TRUE(refused("the database plugin oracle v1, which db/ may use"));
  change.before->entries.push_back(oracle("v2"));
  inventory.registered.push_back({"database", "oracle", "v2"});
  EXPECT_EQ(kind(), Kind::Fits);
}

TEST_F(PluginChanges, AMoveComparesTypeNameVersionFileAndWhoRegistered) {
  change.before.reset();
  change.moves_in = true;
  read_as("ldap", false, false);
  auto entry = ldap("v1", PluginSource::ServerImage);
  change.after.entries.clear();
  EXPECT_TRUE(refused("Declare it in spec.plugins, with its program as file ldap"));
  change.after.entries = {entry};
  EXPECT_TRUE(refused("autoRegister to false"));
  change.after.registers = false;
  EXPECT_TRUE(refused("as file ldap"));
  entry.file = "ldap";
  change.after.entries = {entry};
  EXPECT_EQ(kind(), Kind::Fits);
  inventory.registered.push_back({"database", "oracle", "v1"});
  EXPECT_EQ(kind(), Kind::Fits) << "nothing can use it";
  inventory.mounts->push_back({"", "db/", "secret", "database"});
  EXPECT_TRUE(refused("the database plugin oracle v1"));
}

}  // namespace plugins_test
}  // namespace baokeeper::servers
