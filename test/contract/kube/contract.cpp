#include "contract/kube/contract.hpp"

#include "sim/kube/schema/custom_schemas.hpp"

#include <cstdlib>
#include <fstream>
#include <sstream>

namespace baokeeper::contract {

namespace {

Object expect_ok(Result<Object> outcome, const Ref& ref) {
  if (outcome.ok()) {
    return std::move(*outcome);
  }
  ADD_FAILURE() << ref.text() << ": " << outcome.error().shown_reason() << ": "
                << outcome.error().message;
  return {};
}

}  // namespace

async::Task<Object> must_create(World& world, Ref ref, Object body) {
  auto outcome = co_await world.api.create(ref, std::move(body), {});
  co_return expect_ok(std::move(outcome), ref);
}

async::Task<Object> must_apply(World& world, Ref ref, Object body, std::string manager) {
  kube::WriteOptions options{.field_manager = std::move(manager)};
  auto outcome = co_await world.api.apply(ref, std::move(body), std::move(options));
  co_return expect_ok(std::move(outcome), ref);
}

async::Task<Object> must_patch(World& world, Ref ref, Object patch, std::string subresource) {
  kube::WriteOptions options{.field_manager = "person", .subresource = std::move(subresource)};
  auto outcome = co_await world.api.merge_patch(ref, std::move(patch), std::move(options));
  co_return expect_ok(std::move(outcome), ref);
}

async::Task<Object> must_get(World& world, Ref ref) {
  auto outcome = co_await world.api.get(ref);
  co_return expect_ok(std::move(outcome), ref);
}

Object small_stateful_set() {
  const json::object labels{{"app", "a"}};
  const json::array containers{json::object{{"name", "c"}, {"image", "image:1"}}};
  return {{"spec",
           json::object{{"serviceName", "a"},
                        {"selector", json::object{{"matchLabels", labels}}},
                        {"template",
                         json::object{{"metadata", json::object{{"labels", labels}}},
                                      {"spec", json::object{{"containers", containers}}}}}}}};
}

Object small_cluster() {
  return {{"spec",
           json::object{
               {"version", "2.7.2"},
               {"profile", "Development"},
               {"image", "openbao/openbao:2.7.2"},
               {"storage", json::object{{"size", "1Gi"}}},
               {"tls",
                json::object{
                    {"enabled", true}, {"mode", "OperatorManaged"}, {"rotationPeriod", "720h"}}}}}};
}

Object small_event(const World& world) {
  return {{"eventTime", "2026-11-23T04:00:00.000000Z"},
          {"reportingController", "openbao.org/operator"},
          {"reportingInstance", "operator-0"},
          {"action", "Upgrading"},
          {"reason", "UpgradeStarted"},
          {"type", "Normal"},
          {"note", "from 2.6.2 to 2.7.2"},
          {"regarding",
           json::object{{"apiVersion", "openbao.org/v1alpha1"},
                        {"kind", "OpenBaoCluster"},
                        {"name", "a"},
                        {"namespace", world.ns}}}};
}

namespace {

/// Calls of stories.yaml, which BothServersAnswerAlike makes.
std::set<std::string> calls_of_stories() {
  std::ostringstream text;
  text << std::ifstream("test/contract/kube/stories.yaml").rdbuf();
  const auto documents = sim::read_yaml(text.str());
  std::set<std::string> calls;
  for (const auto& story : kube::array_at(documents.at(0).as_object(), {"stories"})) {
    for (const auto& value : kube::array_at(story.as_object(), {"steps"})) {
      const auto& step = value.as_object();
      calls.insert(std::string(kube::text_at(step, {"do"})) + " " +
                   std::string(kube::text_at(step, {"kind"})));
    }
  }
  return calls;
}

/// Every call of the operator is made by some clause. Known only when all of them ran.
void expect_every_call() {
  std::string why;
  auto made = backend("Memory", why)->calls();
  made.merge(calls_of_stories());
  std::ifstream file("test/contract/kube/operator_calls.txt");
  for (std::string line; std::getline(file, line);) {
    if (!line.empty() && !line.starts_with('#')) {
      EXPECT_TRUE(made.contains(line)) << "no clause makes the call \"" << line << "\"";
    }
  }
}

class StopServers final : public testing::Environment {
 public:
  void TearDown() override {
    const bool all =
        testing::GTEST_FLAG(filter) == "*" && std::getenv("GTEST_TOTAL_SHARDS") == nullptr;
    if (all) {
      expect_every_call();
    }
    close_backends();
  }
};

const auto* const kStopServers = testing::AddGlobalTestEnvironment(new StopServers);

}  // namespace

INSTANTIATE_TEST_SUITE_P(Server,
                         Contract,
                         testing::Values("Memory", "Http", "Real"),
                         [](const auto& info) { return info.param; });

}  // namespace baokeeper::contract
