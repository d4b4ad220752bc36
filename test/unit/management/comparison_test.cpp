// The four rules of a comparison, each with the smallest write that shows it.
#include "../../../src/management/configuration/decide_drift.hpp"
#include "../../../src/management/configuration/decide_write.hpp"

#include <gtest/gtest.h>

namespace baokeeper::management {
namespace comparison_test {

kube::Object object_of(std::string_view text) { return kube::parse_or_null(text).as_object(); }

/// One item at a mount "m" or "auth/m", over several comparisons.
struct Compared {
  WriteView view;
  WriteStep step;

  Compared(std::string_view type, const std::string& path, std::string_view schema) {
    view.item.kind = Kind::Write;
    view.item.name = path;
    view.traits = traits_of({path.starts_with("auth/") ? "auth/m" : "m", {{"type", type}}}, path);
    view.endpoint.readable = true;
    view.endpoint.fields = object_of(schema);
  }

  Compared& declare(std::string_view fields) {
    view.fields = object_of(fields);
    view.item.digest = fields;
    return *this;
  }

  Compared& shows(std::string_view live) {
    view.live = object_of(live);
    return *this;
  }

  const WriteStep& decide() {
    step = decide_write(view);
    return step;
  }

  Outcome watched() const {
    return with_other_fields(
        in_sync(), view.item, view.line.baseline, other_fields(view).value_or(OtherFields()));
  }

  /// OpenBao accepts the request, and then shows `live`.
  Compared& send(std::string_view live) {
    EXPECT_TRUE(decide().sends);
    const auto before = other_fields(view);
    view.live = object_of(live);
    view.line.baseline = next_baseline(
        view.line.baseline, before, other_fields(view).value_or(OtherFields()), false);
    view.record = Record::from_json(record_after(view, step).to_json("key"), "key");
    view.line.applied = view.item.digest;
    view.line.fields.clear();
    for (const auto& field : view.fields) {
      view.line.fields.emplace(field.key());
    }
    return *this;
  }
};

constexpr std::string_view kRole = R"({"policies": {"type": "array"}, "note": {"type": "string"},
    "token_policies": {"type": "array"}, "token_ttl": {"type": "integer"},
    "password": {"type": "string"}, "bound_claims": {"type": "object"}})";

TEST(AnEdit, IsSentAlthoughItMeansTheSame) {
  Compared role("approle", "auth/m/role/a", kRole);
  role.declare(R"({"token_ttl": "1h"})").send(R"({"token_ttl": 3600})");
  EXPECT_FALSE(role.decide().sends);
  EXPECT_TRUE(role.declare(R"({"token_ttl": "60m"})").decide().sends);
  EXPECT_FALSE(role.declare(R"({"token_ttl": 3600})").decide().sends) << "it shows that very value";
}

TEST(AnEdit, ThatAnEarlierVersionSwallowedIsSentOnlyIfItMatters) {
  Compared role("jwt", "auth/m/role/a", kRole);
  role.declare(R"({"token_ttl": "1h", "bound_claims": {"ok": "true"}})")
      .send(R"({"token_ttl": 3600, "bound_claims": {"ok": "true"}})");
  role.declare(R"({"token_ttl": "60m", "bound_claims": {"ok": "true"}})");
  role.view.line.applied = role.view.item.digest;
  EXPECT_FALSE(role.decide().sends);
  EXPECT_EQ(role.step.record, role.view.record);
  role.declare(R"({"token_ttl": "60m", "bound_claims": {"ok": true}})");
  role.view.line.applied = role.view.item.digest;
  EXPECT_TRUE(role.decide().is_drift);
}

TEST(ReadBack, AFieldThatWasShownAndIsGoneHasDrifted) {
  Compared role("plugin", "auth/m/role/a", kRole);
  role.declare(R"({"note": "a"})").send(R"({"note": "a", "token_ttl": 0})");
  EXPECT_TRUE(role.shows(R"({"token_ttl": 0})").decide().is_drift);
}

TEST(ReadBack, ATextIsNoDuration) {
  Compared role("kubernetes", "auth/m/role/a", kRole);
  role.declare(R"({"note": "60"})").send(R"({"note": "60"})");
  EXPECT_TRUE(role.shows(R"({"note": "1m"})").decide().is_drift);
}

TEST(ReadBack, WhatIsNotShownIsUnverified) {
  Compared user("userpass", "auth/m/users/a", kRole);
  user.declare(R"({"password": "a"})").send(R"({"token_ttl": 0})");
  EXPECT_EQ(user.decide().outcome.reason, "Unverified");
  EXPECT_TRUE(user.step.outcome.good());
}

TEST(ReadBack, AResetThatOpenBaoIgnoresIsToldAndNotRepeated) {
  Compared key("transit", "m/keys/a", R"({"exportable": {"type": "boolean"}})");
  key.declare(R"({"exportable": true})").send(R"({"exportable": true})");
  key.declare("{}").send(R"({"exportable": true})");
  EXPECT_FALSE(key.decide().sends);
  EXPECT_EQ(key.watched().reason, "UndeclaredChange");
}

TEST(OtherFields, AChangeIsReportedAlsoAfterTheOperatorsNextWrite) {
  Compared role("approle", "auth/m/role/a", kRole);
  role.declare(R"({"note": "a"})").send(R"({"note": "a", "token_policies": [], "token_ttl": 60})");
  EXPECT_EQ(role.watched().reason, "InSync") << "OpenBao has chosen that TTL";
  role.shows(R"({"note": "a", "token_policies": ["admin"], "token_ttl": 60})");
  role.declare(R"({"note": "b"})")
      .send(R"({"note": "b", "token_policies": ["admin"], "token_ttl": 60})");
  EXPECT_EQ(
      changed_fields(role.view.line.baseline, other_fields(role.view).value_or(OtherFields())),
      std::set<std::string>{"token_policies"});
  EXPECT_EQ(role.declare(R"({"note": "b", "policies": "admin"})").watched().reason, "InSync");
}

TEST(OtherFields, AFieldOfANewerServerIsNoChangeWhileItHasItsDefault) {
  Compared role("approle", "auth/m/role/a", kRole);
  role.declare("{}").send(R"({"note": ""})");
  role.view.endpoint.fields["strict"] = object_of(R"({"type": "boolean", "default": true})");
  EXPECT_EQ(role.shows(R"({"strict": true})").watched().reason, "InSync");
  EXPECT_EQ(role.shows(R"({"strict": false})").watched().reason, "UndeclaredChange");
}

TEST(OtherFields, TheBaselineOfASecretSaysOnlyThatThereIsOne) {
  const auto baseline = [](std::string_view live) {
    Compared config("plugin", "m/config", R"({"api_token": {"type": "string"}})");
    return config.declare("{}").send(live).view.line.baseline;
  };
  EXPECT_EQ(baseline(R"({"api_token": "hunter2"})"), baseline(R"({"api_token": "another"})"));
  EXPECT_NE(baseline(R"({"api_token": "hunter2"})"), baseline(R"({"api_token": ""})"));
}

TEST(Records, OneOfAnEarlierReleaseGetsTheKeyWithoutItsValues) {
  const Place user{Kind::Write, "", "auth/userpass/users/bob"};
  const std::string plain = Record().hash_of(user, "password", "hunter2");
  const kube::Object earlier{{"exists", true},
                             {"sent", kube::Object{{"password", plain}}},
                             {"used", kube::json::array{kube::json::value(plain)}},
                             {"stuck", kube::Object()}};
  const kube::Object stored = Record::from_json(earlier, "key").to_json("key");
  EXPECT_EQ(kube::json::serialize(stored).find(plain), std::string::npos);
  const Record record = Record::from_json(stored, "key");
  EXPECT_TRUE(has_hash(record.sent, "password", record.hash_of(user, "password", "hunter2")));
  EXPECT_TRUE(record.used.contains(record.hash_of(user, "password", "hunter2")));
  EXPECT_EQ(record.to_json("key"), stored);
  EXPECT_FALSE(Record::from_json(stored, "another key").exists);
}

TEST(ReadBack, AKeyThatIsGoneIsToldAndNotMadeAgain) {
  Compared ca("ssh", "m/config/ca", "{}");
  ca.declare("{}").send(R"({"public_key": "a"})");
  ca.view.live.reset();
  EXPECT_FALSE(ca.decide().sends);
  EXPECT_EQ(ca.step.outcome.reason, "Vanished");
}

TEST(LeftAlone, WhatAWriteWouldResetIsSentBack) {
  Compared role("pki",
                "m/roles/a",
                R"({"allowed_domains": {}, "max_ttl": {}, "key_type": {}, "key_bits": {}})");
  role.shows(R"({"allowed_domains": ["a"], "max_ttl": 60, "key_type": "rsa", "key_bits": 4096})");
  EXPECT_EQ(
      role.declare(R"({"allowed_domains": "b"})").decide().body,
      object_of(R"({"allowed_domains": "b", "max_ttl": 60, "key_type": "rsa", "key_bits": 4096})"));
  EXPECT_FALSE(role.declare(R"({"key_type": "ec"})").decide().body.contains("key_bits"));
}

TEST(LeftAlone, WhatAnUnknownPluginResetsIsNoticed) {
  Compared role("plugin", "m/roles/a", kRole);
  const kube::Object before = object_of(R"({"note": "a", "token_ttl": 60})");
  role.view.live = before;
  role.declare(R"({"note": "b"})").send(R"({"note": "b", "token_ttl": 0})");
  EXPECT_EQ(changed_unasked(role.view, role.step, before), object_of(R"({"token_ttl": 60})"));
}

TEST(LeftAlone, ReportSendsNothingThatItCannotReadFirst) {
  for (const std::string path : {"m/rotate-root/pg", "m/reset/pg"}) {
    Compared request("database", path, "{}");
    request.view.endpoint.readable = false;
    request.view.corrects = false;
    EXPECT_FALSE(request.declare("{}").decide().sends) << path;
    EXPECT_EQ(request.step.outcome.reason, "Drifted") << path;
  }
}

TEST(LeftAlone, UnderReportAnEditLeavesTheDriftOfOtherFields) {
  Compared role("approle", "auth/m/role/a", kRole);
  role.view.corrects = false;
  role.declare(R"({"note": "a", "token_ttl": 1})").send(R"({"note": "a", "token_ttl": 1})");
  role.shows(R"({"note": "by hand", "token_ttl": 1})").declare(R"({"note": "a", "token_ttl": 2})");
  EXPECT_EQ(role.decide().body, object_of(R"({"note": "by hand", "token_ttl": 2})"));
  EXPECT_EQ(role.send(R"({"note": "by hand", "token_ttl": 2})").decide().outcome.reason, "Drifted");
}

TEST(LeftAlone, UnderReportARestoredRecordAsksForNoRotation) {
  Compared rotation("transit", "m/keys/a/rotate", "{}");
  rotation.view.record = {.exists = true, .revision = "1"};
  rotation.view.item.written["revision"] = "2";
  rotation.view.line.applied = rotation.declare("{}").view.item.digest;
  rotation.view.corrects = false;
  EXPECT_FALSE(rotation.decide().sends);
}

TEST(LeftAlone, AUserKeepsThePasswordThatItHadBeforeTheManifest) {
  Compared user("userpass", "auth/m/users/a", kRole);
  user.view.from_secrets = {"password"};
  EXPECT_FALSE(user.shows(R"({"token_ttl": 0})").declare(R"({"password": "a"})").decide().sends);
  user.view.record = user.step.record;
  user.view.fields["password"] = "b";
  EXPECT_TRUE(user.decide().body.contains("password"));
}

TEST(LeftAlone, APolicyKeepsItsSettings) {
  const kube::Object shown = object_of(R"({"policy": "a", "version": 3, "cas_required": true,
      "allow_slashes_in_identity_templates": true, "expiration": "2030-01-01T00:00:00Z"})");
  EXPECT_EQ(decide_policy({}, {}, "b", shown).body,
            object_of(R"({"policy": "b", "cas": 3, "cas_required": true,
      "allow_slashes_in_identity_templates": true, "expiration": "2030-01-01T00:00:00Z"})"));
  Line line;
  line.fields = {"expiration"};
  EXPECT_EQ(decide_policy({}, line, "a", shown).differing, std::vector<std::string>{"expiration"});
}

TEST(OneItem, AnOlderNameIsComparedWithTheNewerOne) {
  Compared role("approle", "auth/m/role/a", kRole);
  role.declare(R"({"policies": "reader"})").shows(R"({"token_policies": ["reader"]})");
  EXPECT_EQ(role.decide().outcome.reason, "InSync");
  EXPECT_TRUE(role.shows(R"({"token_policies": ["admin"]})").decide().sends);
}

TEST(OneItem, ARoleWaitsOnlyForThePoliciesThatItIsToGet) {
  Compared role("approle", "auth/m/role/a", kRole);
  role.declare(R"({"policies": "Legacy,new"})").shows(R"({"token_policies": ["admin", "legacy"]})");
  EXPECT_EQ(added_policies(role.view), std::vector<std::string>{"new"});
}

}  // namespace comparison_test
}  // namespace baokeeper::management
