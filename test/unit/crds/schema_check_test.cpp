#include "baokeeper/crds/schema_check.hpp"

#include "coro.hpp"
#include "unit/kube/scripted_api.hpp"

#include "baokeeper/crds/definitions.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <gtest/gtest.h>

namespace baokeeper::crds {
namespace schema_check_test {

using kube::Object;

Object clusters() { return definitions().at(1); }
Object restores() { return definitions().at(3); }

/// Without these fields of status.
Object older(Object definition, std::initializer_list<const char*> fields) {
  Object& status =
      kube::make_at(definition.at("spec").at("versions").at(0).as_object(),
                    {"schema", "openAPIV3Schema", "properties", "status", "properties"});
  for (const auto* field : fields) {
    status.erase(field);
  }
  return definition;
}

TEST(SchemaDoubt, NamesKindAndField) {
  EXPECT_EQ(schema_doubt(clusters(), clusters()), "");
  EXPECT_EQ(schema_doubt(older(restores(), {"submissionClaim"}), restores()),
            "its definition of OpenBaoRestore has no status.submissionClaim");
  const auto doubt = schema_doubt(older(clusters(), {"release", "upgrade"}), clusters());
  EXPECT_NE(doubt.find("(and lacks 1 more)"), std::string::npos) << doubt;
}

class SchemaCheckTest : public test::CoroTest {
 protected:
  SchemaCheckTest() { telemetry::capture(&log); }
  ~SchemaCheckTest() override { telemetry::capture(nullptr); }

  async::Task<void> run() {
    return check.run([] { return true; }, [this] { answers.push_back(check.refusal()); });
  }

  kube::ScriptedApi api{context};
  std::vector<std::string> log;
  std::vector<std::string> answers;
  SchemaCheck check{api, clock, "baokeeper crds apply"};
};

CORO_TEST_F(SchemaCheckTest, TheSameDefinitionsAreReadOnce) {
  api.writes = {clusters(), restores()};
  EXPECT_FALSE(check.answered());
  co_await run();
  EXPECT_TRUE(check.answered());
  EXPECT_EQ(answers, std::vector<std::string>{""});
  EXPECT_TRUE(log.empty());
}

CORO_TEST_F(SchemaCheckTest, AMissingFieldIsToldUntilItIsThere) {
  const auto old = older(restores(), {"submissionClaim"});
  api.writes = {clusters(), old, clusters(), old, clusters(), restores()};
  co_await run();
  CO_ASSERT_EQ(answers.size(), 3U);
  EXPECT_NE(answers[0].find("status.submissionClaim"), std::string::npos);
  EXPECT_TRUE(answers[0].ends_with("baokeeper crds apply")) << answers[0];
  EXPECT_EQ(answers[1], answers[0]);
  EXPECT_EQ(answers[2], "");
  EXPECT_EQ(log.size(), 2U);  // the refusal once, and that it is over
}

CORO_TEST_F(SchemaCheckTest, AServerThatDoesNotAnswerIsAskedAgain) {
  api.writes = {make_error(ErrorKind::Unreachable, "no"), clusters(), restores()};
  co_await run();
  EXPECT_EQ(answers, std::vector<std::string>{""});
}

CORO_TEST_F(SchemaCheckTest, WhatMayNotBeReadIsNotTakenForRight) {
  api.writes = {make_error(ErrorKind::Forbidden, "User x cannot get it"),
                make_error(ErrorKind::Forbidden, "nor this"),
                clusters(),
                restores()};
  co_await run();
  CO_ASSERT_EQ(answers.size(), 2U);
  EXPECT_NE(answers[0].find("User x cannot get it"), std::string::npos);
}

/// As /openapi/v3 shows a kind.
Object published(const Object& definition) {
  const auto& version = definition.at("spec").at("versions").at(0).as_object();
  Object schema = kube::object_at(version, {"schema", "openAPIV3Schema"});
  schema["x-kubernetes-group-version-kind"] = kube::json::array{
      {{"group", "openbao.org"}, {"kind", kube::text_at(definition, {"spec", "names", "kind"})}}};
  Object document;
  Object& schemas = kube::make_at(document, {"components", "schemas"});
  schemas["io.k8s.Status"] = kube::json::object{};
  schemas["org.openbao.Some"] = std::move(schema);
  return document;
}

CORO_TEST_F(SchemaCheckTest, WithoutTheRightWhatIsPublishedIsEnough) {
  const auto forbidden = make_error(ErrorKind::Forbidden, "no");
  const auto old = older(restores(), {"submissionClaim"});
  api.writes = {forbidden,
                published(clusters()),
                forbidden,
                published(old),
                forbidden,
                published(clusters()),
                forbidden,
                published(restores())};
  co_await run();
  CO_ASSERT_EQ(answers.size(), 2U);
  EXPECT_NE(answers[0].find("status.submissionClaim"), std::string::npos) << answers[0];
  EXPECT_EQ(answers[1], "");
  EXPECT_EQ(api.asked[1], "get /openapi/v3/apis/openbao.org/v1alpha1");
}

CORO_TEST_F(SchemaCheckTest, AServerWithoutDefinitionsDropsNothing) {
  api.writes = {make_error(ErrorKind::NotFound, "no"), make_error(ErrorKind::NotFound, "no")};
  co_await run();
  EXPECT_EQ(answers, std::vector<std::string>{""});
}

}  // namespace schema_check_test
}  // namespace baokeeper::crds
