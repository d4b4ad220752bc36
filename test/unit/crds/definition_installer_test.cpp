#include "baokeeper/crds/definition_installer.hpp"

#include "coro.hpp"
#include "unit/kube/scripted_api.hpp"

#include "baokeeper/crds/definitions.hpp"

#include <gtest/gtest.h>

namespace baokeeper::crds {
namespace definition_installer_test {

using kube::Object;
using Lines = std::vector<std::string>;

const std::string kGet = "get CustomResourceDefinition openbaoclusters.openbao.org";
const std::string kApply = "apply CustomResourceDefinition openbaoclusters.openbao.org";

Object clusters() { return definitions().at(1); }

/// As the API server has it.
Object served(std::string version, std::string established = "True") {
  Object object = clusters();
  kube::make_at(object, {"metadata"})["resourceVersion"] = std::move(version);
  kube::make_at(object, {"status"})["conditions"] =
      kube::json::array{Object{{"type", "Established"}, {"status", std::move(established)}}};
  return object;
}

Object released(Object object, const char* version) {
  kube::make_at(object, {"metadata", "annotations"})[kSchemaVersion] = version;
  return object;
}

Object& status_fields(Object& definition) {
  return kube::make_at(definition.at("spec").at("versions").at(0).as_object(),
                       {"schema", "openAPIV3Schema", "properties", "status", "properties"});
}

Error failure(ErrorKind kind, std::string message = "no") {
  return make_error(kind, std::move(message));
}

class DefinitionInstallerTest : public test::CoroTest {
 protected:
  async::Task<Result<Installed>> install() {
    DefinitionInstaller installer(api, clock, std::chrono::minutes{2});
    Object definition = clusters();
    const auto done = co_await installer.install(std::move(definition));
    co_return done;
  }

  kube::ScriptedApi api{context};
};

CORO_TEST_F(DefinitionInstallerTest, CreatesAndWaitsUntilServed) {
  api.writes = {
      failure(ErrorKind::NotFound), served("1", "False"), served("1", "False"), served("1")};
  const auto done = co_await install();
  CO_ASSERT_OK(done);
  EXPECT_EQ(*done, Installed::Created);
  EXPECT_EQ(api.asked, (Lines{kGet, kApply, kGet, kGet}));
}

CORO_TEST_F(DefinitionInstallerTest, SaysWhatChanged) {
  api.writes = {served("1"), served("2"), served("2")};
  const auto updated = co_await install();
  CO_ASSERT_OK(updated);
  EXPECT_EQ(*updated, Installed::Updated);
  api.writes = {served("2"), served("2"), served("2")};
  const auto same = co_await install();
  CO_ASSERT_OK(same);
  EXPECT_EQ(*same, Installed::Unchanged);
}

CORO_TEST_F(DefinitionInstallerTest, ABusyServerAndAnAnswerThatWasLostAreTriedAgain) {
  api.writes = {failure(ErrorKind::Throttled),
                failure(ErrorKind::NotFound),
                failure(ErrorKind::Unknown),
                served("1"),
                served("1"),
                served("1")};
  const auto done = co_await install();
  CO_ASSERT_OK(done);
  EXPECT_EQ(api.asked, (Lines{kGet, kGet, kApply, kGet, kApply, kGet}));
}

CORO_TEST_F(DefinitionInstallerTest, ARightThatWasJustGrantedIsWaitedFor) {
  api.writes = {failure(ErrorKind::Forbidden), served("1"), served("2"), served("2")};
  const auto done = co_await install();
  EXPECT_TRUE(done.ok());
}

CORO_TEST_F(DefinitionInstallerTest, AMissingRightEndsSoonAndSaysWhoCanHelp) {
  api.writes.assign(50, failure(ErrorKind::Forbidden, "User x cannot get it"));
  const auto began = clock.now();
  const auto done = co_await install();
  CO_ASSERT_TRUE(done.is(ErrorKind::Forbidden));
  EXPECT_TRUE(done.error().message.starts_with("User x cannot get it. The definitions belong"));
  EXPECT_LT(clock.now() - began, std::chrono::seconds{25});
}

CORO_TEST_F(DefinitionInstallerTest, ARefusedSchemaIsNotTriedAgain) {
  api.writes = {served("1"), failure(ErrorKind::Invalid, "spec.versions: too costly")};
  const auto done = co_await install();
  CO_ASSERT_TRUE(done.is(ErrorKind::Invalid));
  EXPECT_EQ(api.asked.size(), 2U);
}

CORO_TEST_F(DefinitionInstallerTest, ATakenNameIsToldInTheServersWords) {
  Object blocked = served("1", "False");
  blocked["status"] = Object{{"conditions",
                              kube::json::array{Object{{"type", "NamesAccepted"},
                                                       {"status", "False"},
                                                       {"message", "\"bao\" is already in use"}}}}};
  api.writes.assign(100, blocked);
  const auto done = co_await install();
  CO_ASSERT_FALSE(done.ok());
  EXPECT_NE(done.error().message.find("\"bao\" is already in use"), std::string::npos);
}

CORO_TEST_F(DefinitionInstallerTest, ADefinitionThatIsBeingDeletedIsWaitedForAndMadeAgain) {
  Object leaving = served("1");
  kube::make_at(leaving, {"metadata"})["deletionTimestamp"] = "2026-01-01T00:00:00Z";
  api.writes = {leaving, failure(ErrorKind::NotFound), served("2"), served("2")};
  const auto done = co_await install();
  CO_ASSERT_OK(done);
  EXPECT_EQ(*done, Installed::Created);
}

CORO_TEST_F(DefinitionInstallerTest, ALaterReleaseKeepsItsFields) {
  Object later = released(served("1"), "99.0.0");
  status_fields(later)["new"] = Object{{"type", "string"}};
  api.writes = {later, later};
  const auto done = co_await install();
  CO_ASSERT_OK(done);
  EXPECT_EQ(*done, Installed::KeptNewer);
  EXPECT_EQ(api.asked, (Lines{kGet, kGet}));
}

TEST(IsNewerAndWhole, OnlyWithEveryFieldOfOurs) {
  EXPECT_FALSE(is_newer_and_whole(clusters(), clusters()));
  EXPECT_FALSE(is_newer_and_whole(released(clusters(), "0.0.1"), clusters()));
  EXPECT_FALSE(is_newer_and_whole(released(clusters(), "latest"), clusters()));
  Object later = released(clusters(), "99.0.0");
  EXPECT_TRUE(is_newer_and_whole(later, clusters()));
  // Somebody applied an older schema over it; the annotation stayed.
  status_fields(later).erase("upgrade");
  EXPECT_FALSE(is_newer_and_whole(later, clusters()));
}

}  // namespace definition_installer_test
}  // namespace baokeeper::crds
