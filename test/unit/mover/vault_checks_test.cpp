// The verdict on Vaults that test/live/switch cannot start: with a license, of other versions, or
// with parts that cannot be read. And what a move makes of an inventory's differences.
#include "../../../src/mover/inventory/steps.hpp"
#include "../../../src/mover/vault_checks/judge.hpp"

#include <gmock/gmock.h>

namespace baokeeper::mover::vault_checks {
namespace vault_checks_test {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

json::object parsed(const std::string& text) { return json::parse(text).as_object(); }
Reply data(const std::string& text) { return {200, parsed(R"({"data": )" + text + "}")}; }
const Reply kDenied{403, {}, "permission denied"};

class VaultVerdict : public testing::Test {
 protected:
  VaultVerdict() {
    facts.servers.push_back(
        {"https://vault-0.vault-internal.vault.svc:8200",
         {200, parsed(R"({"version": "1.21.4", "enterprise": false})")},
         {200,
          parsed(
              R"({"type": "shamir", "initialized": true, "sealed": false, "storage_type": "raft"})")}});
    facts.leader = 0;
    facts.read_on = true;
    facts.token = facts.granted = facts.audit = facts.catalog = data("{}");
    facts.raft = data(R"({"config": {"servers": [{"leader": true}]}})");
    wish.cluster.spec = parsed(R"({"version": "2.7.2"})");
  }

  MountFacts& mount(std::string path, std::string type) {
    return facts.mounts.emplace_back(MountFacts{{std::move(path), std::move(type), "u1"}});
  }

  std::vector<std::string> blocking() const {
    std::vector<std::string> checks;
    for (const Finding& finding : judge(facts, wish).findings) {
      if (finding.grade == Grade::Blocks) {
        checks.push_back(finding.check);
      }
    }
    return checks;
  }

  Finding found(std::string_view check) const {
    const auto findings = judge(facts, wish).findings;
    const auto one = std::ranges::find(findings, check, &Finding::check);
    return one == findings.end() ? Finding{} : *one;
  }

  VaultFacts facts;
  Wish wish;
};

TEST_F(VaultVerdict, Versions) {
  EXPECT_THAT(blocking(), IsEmpty());
  for (const auto& [version, grade, piece] : {std::tuple("1.21.4+ent", Grade::Blocks, "Enterprise"),
                                              {"1.14.8", Grade::Warning, "older than 1.15"},
                                              {"1.20.0", Grade::Warning, "No move from"},
                                              {"", Grade::Warning, "does not tell"},
                                              {"2.0.1", Grade::Passed, "measured"}}) {
    facts.servers[0].health.body["version"] = version;
    EXPECT_EQ(found("VaultVersion").grade, grade) << version;
    EXPECT_THAT(found("VaultVersion").words, HasSubstr(piece));
  }
}

TEST_F(VaultVerdict, OnlyFileStorageIsMigrated) {
  wish.file_storage = true;
  facts.servers[0].seal.body["storage_type"] = "consul";
  EXPECT_THAT(blocking(), ElementsAre("RaftStorage"));
}

TEST_F(VaultVerdict, AnAutoUnsealThatGivesNoNameIsNotTakenForShamir) {
  facts.servers[0].seal.body["recovery_seal"] = true;
  EXPECT_THAT(blocking(), ElementsAre("SameSeal"));
  wish.cluster.spec["unseal"] = parsed(R"({"type": "awskms"})");
  EXPECT_EQ(found("SameSeal").grade, Grade::Warning);
  EXPECT_EQ(judge(facts, wish).seal_type, "awskms");
}

TEST_F(VaultVerdict, EachPeerNeedsAnAddressOfItsOwn) {
  facts.raft = data(R"({"config": {"servers": [{"leader": true},
      {"node_id": "b", "address": "vault-1.vault-internal:8201"},
      {"node_id": "c", "address": "10.0.0.3:8201"}]}})");
  facts.servers.push_back(
      {"https://vault-1.vault-internal.vault.svc:8200", {}, facts.servers[0].seal});
  facts.servers.push_back({"https://c.example.com:8200", {}, facts.servers[0].seal});
  EXPECT_THAT(found("AllServersNamed").words, HasSubstr("c at 10.0.0.3:8201"));
  EXPECT_EQ(found("AllServersNamed").command, "") << "nothing says that the server is gone";
  EXPECT_EQ(found("AllServersNamed").skip, "AllServersNamed") << "there are enough addresses";
  facts.servers[2].address = facts.servers[1].address;
  EXPECT_EQ(found("AllServersNamed").skip, "");
  facts.servers[2].address = "https://c.example.com:8200";
  facts.autopilot = data(R"({"servers": {"c": {"healthy": false}}})");
  EXPECT_EQ(found("AllServersNamed").command, "vault operator raft remove-peer c");
  facts.ha_status = data(
      R"({"nodes": [{"api_address": "https://c.example.com:8200", "cluster_address": "https://10.0.0.3:8201"}]})");
  EXPECT_THAT(blocking(), IsEmpty());
  facts.servers[2].seal.body["cluster_id"] = "another";
  EXPECT_THAT(blocking(), ElementsAre("VaultAnswers"));
}

TEST_F(VaultVerdict, WhatCannotBeReadBlocks) {
  facts.raft = facts.granted = facts.audit = kDenied;
  facts.policies.unknown = "denied";
  MountFacts& database = mount("db/", "database");
  database.configs.unknown = database.static_roles.unknown = "denied";
  EXPECT_THAT(blocking(),
              ElementsAre("AllServersNamed",
                          "MountsSupported",
                          "TokenRights",
                          "NoRotationSchedule",
                          "PoliciesParse",
                          "AuditDevicesMatch",
                          "MountsReachable"));
}

TEST_F(VaultVerdict, AScheduleCannotBeSkippedUnlessItsMountIsLeftOut) {
  mount("dir/", "ldap").static_roles.items["a/b"] =
      parsed(R"({"username": "x y", "rotation_schedule": "0 0 * * *"})");
  wish.skip = {"", "NoRotationSchedule"};
  EXPECT_THAT(blocking(), ElementsAre("MountsSupported", "NoRotationSchedule"));
  EXPECT_EQ(found("NoRotationSchedule").command,
            "vault write dir/static-role/a/b 'username=x y' rotation_period=24h");
  wish.skip = {"mount:dir/"};
  EXPECT_THAT(blocking(), IsEmpty());
  EXPECT_THAT(judge(facts, wish).leave_out, ElementsAre("logical/u1/", "sys/expire/id/dir/"));
  // This version has the plugin, so the mount moves whatever --skip says.
  wish.cluster.spec["version"] = "2.6.2";
  EXPECT_THAT(blocking(), ElementsAre("NoRotationSchedule"));
  EXPECT_THAT(judge(facts, wish).leave_out, IsEmpty());
}

TEST_F(VaultVerdict, NothingIsSkippedThatTheMovesOwnTokenNeeds) {
  mount("auth/github/", "github");
  facts.policies.items["admin"] =
      parsed(R"({"policy": "path \"*\" { capabilities = [\"subscribe\"] }"})");
  wish.skip = {"mount:auth/github/", "policy:admin"};
  EXPECT_THAT(blocking(), IsEmpty());
  facts.token = data(R"({"path": "auth/github/login", "identity_policies": ["admin"]})");
  EXPECT_THAT(blocking(), ElementsAre("TokenLasts", "PoliciesParse"));
}

TEST_F(VaultVerdict, AnExternalPluginNeedsItsOwnVersion) {
  mount("own/", "kv").mount.external_version = "v1.0.0";
  wish.cluster.spec["plugins"] =
      json::parse(R"([{"type": "secret", "name": "kv", "version": "v2.0.0", "command": "kv"}])");
  EXPECT_THAT(blocking(), ElementsAre("MountsSupported"));
  facts.mounts[0].mount.external_version = "v2.0.0";
  EXPECT_EQ(found("MountsSupported").grade, Grade::Warning);
  wish.cluster.spec["configuration"] = parsed(R"({"plugin": {"autoRegister": true}})");
  facts.catalog = data(R"({"detailed": [{"type": "secret", "name": "kv", "version": "v2.0.0"}]})");
  EXPECT_THAT(blocking(), ElementsAre("PluginsMatch"));
}

TEST_F(VaultVerdict, APluginInTheCatalogBlocksAlthoughNothingUsesIt) {
  facts.catalog = data(R"({"detailed": [{"type": "secret", "name": "kv", "builtin": true},
      {"type": "secret", "name": "a"}, {"type": "auth", "name": "b", "version": "v1.0.0"}]})");
  wish.skip = {"PluginsMatch"};
  EXPECT_THAT(blocking(), ElementsAre("PluginsMatch"));
  EXPECT_EQ(found("PluginsMatch").command,
            "vault plugin deregister secret a &&\nvault plugin deregister -version=v1.0.0 auth b");
  facts.catalog = kDenied;
  EXPECT_THAT(blocking(), ElementsAre("PluginsMatch"));
}

TEST_F(VaultVerdict, AuditDevices) {
  const std::string file =
      R"("f/": {"type": "file", "options": {"file_path": "/vault/audit/a.log"}})";
  const std::string socket =
      R"("s/": {"type": "socket", "options": {"address": "logs.example.com:9000"}})";
  facts.audit =
      data("{" + file + R"(, "o/": {"type": "file", "options": {"file_path": "/dev/stdout"}}})");
  EXPECT_THAT(judge(facts, wish).audit_files, ElementsAre("/vault/audit/a.log"));
  EXPECT_THAT(found("AuditDevicesMatch").words, HasSubstr("mountPath /vault/audit."));
  facts.audit = data("{" + file + R"(, "y/": {"type": "syslog"}})");
  EXPECT_THAT(blocking(), ElementsAre("AuditDevicesMatch"));
  facts.audit = data("{" + socket + "}");
  EXPECT_THAT(found("AuditDevicesMatch").words, HasSubstr("logs.example.com port 9000"));
  wish.skip = {"AuditDevicesMatch"};
  EXPECT_THAT(blocking(), ElementsAre("AuditDevicesMatch")) << "the copy could log nowhere";
  facts.audit = data("{" + socket + "," + file + "}");
  EXPECT_THAT(blocking(), IsEmpty());
  for (const std::string device :
       {R"({"type": "syslog"})",
        R"({"type": "file", "options": {"file_path": "/etc/a.log"}})",
        R"({"type": "file", "options": {"file_path": "stdout", "format": "jsonx"}})"}) {
    facts.audit = data(R"({"d/": )" + device + "}");
    EXPECT_THAT(blocking(), ElementsAre("AuditDevicesMatch")) << device;
    EXPECT_THAT(found("AuditDevicesMatch").command,
                testing::EndsWith("stdout &&\nvault audit disable d/"));
  }
}

TEST_F(VaultVerdict, AQuotaThatGroupsInAnotherWayIsWarnedOf) {
  facts.quotas.items = {{"usual", parsed(R"({"group_by": "ip"})")},
                        {"all", parsed(R"({"group_by": "none"})")}};
  EXPECT_THAT(found("SettingsKept").words, HasSubstr("group_by, which is set for all in"));
}

TEST(MoveInventory, OnlyWhatTheMoveExpectsIsExcused) {
  using enum inventory::Kind;
  const auto grades =
      [](inventory::Kind kind, const char* place, const char* name, const std::string& order) {
        const inventory::Inventory before{"", {{kind, place, "", {{name, {}}}}}};
        const inventory::Inventory after{"", {{kind, place}}};
        const json::object given = parsed(order);
        return findings_of(inventory::compare(before, after, circumstances_of(given)), given)
            .at(0)
            .grade;
      };
  EXPECT_EQ(grades(Engines, "", "agent-registry/", "{}"), Grade::Passed);
  EXPECT_EQ(grades(Quotas, "", "baokeeper-move-1", "{}"), Grade::Passed);
  EXPECT_EQ(grades(Quotas, "", "mine", "{}"), Grade::Blocks);
  EXPECT_EQ(grades(AuthMethods, "", "auth/a/", R"({"leftOut": ["auth/a/"]})"), Grade::Warning);
  EXPECT_EQ(grades(Engines, "", "a/", R"({"leftOut": ["auth/a/"]})"), Grade::Blocks);
  EXPECT_EQ(grades(AuditDevices, "", "file/", R"({"leftOut": ["audit/"]})"), Grade::Warning);
  EXPECT_EQ(grades(AuditDevices, "", "file/", R"({"leftOut": ["audit/x/"]})"), Grade::Blocks);
  const std::string accepted = R"({"live": true, "skip": ["deleted:a/", "deleted:identity/"]})";
  EXPECT_EQ(grades(Secrets, "a/", "x", accepted), Grade::Warning);
  EXPECT_EQ(grades(Entities, "", "x", accepted), Grade::Warning);
  EXPECT_EQ(grades(Keys, "a/", "x", accepted), Grade::Blocks);
  EXPECT_EQ(grades(Secrets, "a/", "x", R"({"skip": ["deleted:a/"]})"), Grade::Blocks);
}

TEST(MoveInventory, WhatWasNotComparedBlocksUntilItIsAccepted) {
  using enum inventory::Kind;
  const auto grade = [](inventory::Kind kind, const std::string& order) {
    const inventory::Difference unknown{inventory::Difference::Grade::Unknown, kind, "a/", ""};
    return findings_of({unknown}, parsed(order)).at(0).grade;
  };
  EXPECT_EQ(grade(Secrets, R"({"skip": ["deleted:a/"]})"), Grade::Blocks);
  EXPECT_EQ(grade(Secrets, R"({"skip": ["unknown:a/"]})"), Grade::Warning);
  EXPECT_EQ(grade(Leases, "{}"), Grade::Warning);
}

}  // namespace vault_checks_test
}  // namespace baokeeper::mover::vault_checks
