// Executor Jobs and pull pods in the simulated world: the product's own step-down against simulated
// servers, through Job, pod, ServiceAccount token and JWT login.
#include "coro.hpp"
#include "sim/bao/client.hpp"
#include "sim/bao/node/kubelet.hpp"
#include "sim/kube/api_client.hpp"
#include "sim/kube/api_server.hpp"
#include "sim/kube/controllers/controllers.hpp"

#include "baokeeper/job/result.hpp"
#include "baokeeper/pki/jwks.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace bao_program_test {

namespace json = boost::json;
using std::chrono::milliseconds;
using std::chrono::seconds;

struct ProgramTest : test::CoroTest {
  ApiServer server{context, clock};
  ApiClient api{server};
  Controllers controllers{server};
  Fleet fleet{context, clock};
  Kubelet kubelet{context, api, fleet};
  BaoClient client{fleet};
  bao::Token root;
  const kube::Ref job{kube::kJobs, {"a", "upgrade-c-step-down-1a2b3c4d-1"}};

  async::Task<void> wait(async::Duration duration) { co_await clock.sleep_for(duration); }

  static bao::Endpoint endpoint(int number) {
    return {.address = fmt::format("c-{}.c.a.svc", number), .tls = false, .cluster = "a/c"};
  }

  void start_server(int number) {
    std::string join;
    for (int peer = 0; peer < 3; ++peer) {
      join +=
          fmt::format("retry_join {{ leader_api_addr = \"http://c-{}.c.a.svc:8200\" }}\n", peer);
    }
    const auto config = fmt::format(
        "cluster_name = \"c\"\napi_addr = \"http://c-{0}.c.a.svc:8200\"\n"
        "cluster_addr = \"http://c-{0}.c.a.svc:8201\"\n"
        "listener \"tcp\" {{ address = \"[::]:8200\"\n tls_disable = true }}\n"
        "seal \"static\" {{ current_key = \"file:///k\"\n current_key_id = \"k1\" }}\n"
        "storage \"raft\" {{ node_id = \"c-{0}\"\n performance_multiplier = 1\n"
        "autopilot_reconcile_interval = \"1s\"\n{1} }}\n",
        number,
        join);
    fleet.start({.key = fmt::format("a/c-{}", number),
                 .cluster = "a/c",
                 .address = fmt::format("10.0.0.{}", number),
                 .names = {fmt::format("c-{}.c.a.svc", number)},
                 .version = "2.7.2",
                 .data = std::make_shared<DataDirectory>(),
                 .config = config,
                 .seal_key = "secret"});
  }

  async::Task<void> put(std::string path, json::object body) {
    bao::Request request{.at = endpoint(0),
                         .verb = "PUT",
                         .path = path,
                         .token = root,
                         .body = Sensitive<std::string>(json::serialize(body)),
                         .mutating = true};
    const auto answer = co_await client.request(std::move(request));
    CO_ASSERT_OK(answer);
    EXPECT_EQ(answer->status / 100, 2) << path;
  }

  /// Three servers, c-0 active, with the login that a self-initialised cluster has.
  async::Task<void> begin(std::string capabilities = "\"update\", \"sudo\"") {
    server.add({kube::kNamespaces, {"", "a"}}, {});
    server.add({kube::kServiceAccounts, {"a", "c-upgrade-serviceaccount"}}, {});
    group.spawn("kubelet", kubelet.run());
    for (int number = 0; number < 3; ++number) {
      start_server(number);
    }
    co_await wait(seconds{1});
    const auto made = co_await client.initialize(endpoint(0), bao::InitRequest{});
    CO_ASSERT_OK(made);
    root = made->root_token;
    co_await wait(seconds{20});
    const auto keys = pki::jwks_to_pems(server.tokens().jwks());
    json::object config{{"bound_issuer", server.tokens().issuer},
                        {"jwt_validation_pubkeys", json::value_from(keys.value())}};
    json::object policy{
        {"policy", fmt::format("path \"sys/step-down\" {{ capabilities = [{}] }}", capabilities)}};
    json::object role{{"role_type", "jwt"},
                      {"bound_audiences", json::array{"openbao-internal"}},
                      {"bound_subject", "system:serviceaccount:a:c-upgrade-serviceaccount"},
                      {"token_policies", json::array{"upgrade"}}};
    co_await put("sys/auth/jwt-operator", {{"type", "jwt"}});
    co_await put("auth/jwt-operator/config", std::move(config));
    co_await put("sys/policies/acl/upgrade", std::move(policy));
    co_await put("auth/jwt-operator/role/upgrade", std::move(role));
  }

  async::Task<void> finish() {
    for (const auto& violation : fleet.monitor().violations()) {
      ADD_FAILURE() << violation;
    }
    co_await controllers.close();
    co_await fleet.stop();
  }

  void make_job(std::string_view pod,
                std::string image = "baokeeper:1",
                std::string timeout = "30s") {
    json::array args{"job",
                     "step-down",
                     "--operation=1a2b3c4d",
                     "--namespace=a",
                     "--cluster=c",
                     "--servers=3",
                     fmt::format("--pod={}", pod),
                     "--role=upgrade",
                     "--no-tls",
                     fmt::format("--timeout={}", timeout)};
    json::object token{
        {"path", "openbao-token"}, {"audience", "openbao-internal"}, {"expirationSeconds", 3600}};
    json::array sources{json::object{{"serviceAccountToken", std::move(token)}}};
    json::array volumes{json::object{{"name", "token"},
                                     {"projected", json::object{{"sources", std::move(sources)}}}}};
    json::array containers{json::object{{"name", "upgrade-executor"},
                                        {"image", image},
                                        {"command", json::array{"/baokeeper"}},
                                        {"args", std::move(args)}}};
    json::object spec{{"serviceAccountName", "c-upgrade-serviceaccount"},
                      {"restartPolicy", "Never"},
                      {"containers", std::move(containers)},
                      {"volumes", std::move(volumes)}};
    json::object metadata{{"labels", json::object{{"openbao.org/cluster", "c"}}}};
    json::object pod_template{{"metadata", std::move(metadata)}, {"spec", std::move(spec)}};
    json::object body{{"backoffLimit", 0}, {"template", std::move(pod_template)}};
    server.add(job, {{"spec", std::move(body)}});
  }

  std::optional<kube::Object> job_pod() {
    for (const auto& pod : server.store().list(kube::kPods, "a")) {
      if (kube::text_at(*pod, {"metadata", "name"}).starts_with("upgrade-")) {
        return *pod;
      }
    }
    return std::nullopt;
  }
  kube::Object container_state() {
    const auto pod = job_pod();
    const auto& states =
        pod ? kube::array_at(*pod, {"status", "containerStatuses"}) : kube::json::array();
    return states.empty() ? kube::Object() : kube::object_at(states[0].as_object(), {"state"});
  }
  std::optional<job::JobResult> result() {
    const auto state = container_state();
    return job::parse_termination_message(kube::text_at(state, {"terminated", "message"}));
  }
  bool job_is(std::string_view type) {
    const auto object = server.object(job);
    for (const auto& condition : kube::array_at(object, {"status", "conditions"})) {
      if (kube::text_at(condition.as_object(), {"type"}) == type) {
        return true;
      }
    }
    return false;
  }
  std::size_t step_downs() {
    return static_cast<std::size_t>(
        std::ranges::count(kubelet.executors().journal(), "sys/step-down", &BaoCall::path));
  }
};

CORO_TEST_F(ProgramTest, AStepDownJobMovesLeadershipAndSaysSo) {
  co_await begin();
  make_job("c-0");
  co_await wait(seconds{5});
  EXPECT_TRUE(job_is("Complete"));
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->outcome, job::Outcome::Succeeded);
  EXPECT_EQ(said->operation, "1a2b3c4d");
  CO_ASSERT_TRUE(fleet.active("a/c") != nullptr);
  EXPECT_EQ(said->message, "server c-0 handed over to server " + fleet.active("a/c")->node_id());
  EXPECT_EQ(step_downs(), 1U);
  co_await finish();
}

CORO_TEST_F(ProgramTest, AStepDownOfAStandbyTouchesNobody) {
  co_await begin();
  make_job("c-1");
  co_await wait(seconds{5});
  EXPECT_TRUE(job_is("Complete"));
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->outcome, job::Outcome::NothingToDo);
  EXPECT_EQ(said->reason, job::Reason::NotLeader);
  EXPECT_EQ(fleet.active("a/c")->node_id(), "c-0");
  EXPECT_EQ(step_downs(), 0U);
  co_await finish();
}

CORO_TEST_F(ProgramTest, ALostAnswerIsNotSentAgain) {
  co_await begin();
  kubelet.executors().on_call([](const BaoCall& call) {
    return call.path == "sys/step-down" ? BaoFault::LoseAnswer : BaoFault::None;
  });
  make_job("c-0");
  co_await wait(seconds{10});
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->outcome, job::Outcome::Succeeded);
  EXPECT_EQ(step_downs(), 1U);
  co_await finish();
}

CORO_TEST_F(ProgramTest, AStepDownThatNeverArrivedEndsWithTheServerLeading) {
  co_await begin();
  kubelet.executors().on_call([](const BaoCall& call) {
    return call.path == "sys/step-down" ? BaoFault::Hang : BaoFault::None;
  });
  make_job("c-0", "baokeeper:1", "20s");
  co_await wait(seconds{30});
  EXPECT_TRUE(job_is("Failed"));
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->reason, job::Reason::NoAnswer);
  EXPECT_EQ(step_downs(), 1U);
  EXPECT_EQ(fleet.active("a/c")->node_id(), "c-0");
  co_await finish();
}

CORO_TEST_F(ProgramTest, AConnectionThatFailsIsTriedAgain) {
  co_await begin();
  int left = 2;
  kubelet.executors().on_call([&left](const BaoCall& call) {
    return call.path == "sys/step-down" && left-- > 0 ? BaoFault::FailBefore : BaoFault::None;
  });
  make_job("c-0");
  co_await wait(seconds{10});
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->outcome, job::Outcome::Succeeded);
  EXPECT_EQ(step_downs(), 3U);
  co_await finish();
}

CORO_TEST_F(ProgramTest, AMissingRightIsNamed) {
  co_await begin("\"update\"");
  make_job("c-0");
  co_await wait(seconds{5});
  EXPECT_TRUE(job_is("Failed"));
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->reason, job::Reason::Forbidden);
  EXPECT_EQ(fleet.active("a/c")->node_id(), "c-0");
  co_await finish();
}

CORO_TEST_F(ProgramTest, ALoginOfAnotherAccountIsRefused) {
  co_await begin();
  co_await put("auth/jwt-operator/role/upgrade",
               {{"bound_subject", "system:serviceaccount:a:other"},
                {"bound_audiences", json::array{"openbao-internal"}},
                {"token_policies", json::array{"upgrade"}}});
  make_job("c-0");
  co_await wait(seconds{5});
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->reason, job::Reason::LoginRefused);
  co_await finish();
}

CORO_TEST_F(ProgramTest, AnUnreachableServerIsWaitedForUntilTheEnd) {
  co_await begin();
  kubelet.executors().on_call([](const BaoCall&) { return BaoFault::FailBefore; });
  make_job("c-0", "baokeeper:1", "10s");
  co_await wait(seconds{9});
  EXPECT_FALSE(job_is("Failed"));
  co_await wait(seconds{5});
  EXPECT_TRUE(job_is("Failed"));
  const auto said = result();
  CO_ASSERT_TRUE(said.has_value());
  EXPECT_EQ(said->reason, job::Reason::Unreachable);
  co_await finish();
}

CORO_TEST_F(ProgramTest, AnImageThatDoesNotExistIsWaitedFor) {
  co_await begin();
  kubelet.images().break_image("baokeeper:9");
  make_job("c-0", "baokeeper:9");
  co_await wait(seconds{5});
  EXPECT_EQ(kube::text_at(container_state(), {"waiting", "reason"}), "ErrImagePull");
  EXPECT_FALSE(job_is("Failed"));
  kubelet.images().repair("baokeeper:9");
  co_await wait(seconds{20});
  EXPECT_TRUE(job_is("Complete"));
  co_await finish();
}

CORO_TEST_F(ProgramTest, ADeletedJobStopsItsProgram) {
  co_await begin();
  kubelet.executors().on_call([](const BaoCall&) { return BaoFault::Hang; });
  make_job("c-0", "baokeeper:1", "10m");
  co_await wait(seconds{5});
  CO_ASSERT_TRUE(job_pod().has_value());
  server.remove(job, {.propagation = "Background"});
  co_await wait(seconds{5});
  EXPECT_FALSE(job_pod().has_value());
  const auto calls = kubelet.executors().journal().size();
  co_await wait(seconds{60});
  EXPECT_EQ(kubelet.executors().journal().size(), calls);
  co_await finish();
}

CORO_TEST_F(ProgramTest, APullPodBringsTheImageToItsNodeAndPrintsItsVersion) {
  co_await begin();
  const std::string image = "openbao/openbao:2.8.0";
  kubelet.images().pull_takes(image, seconds{7});
  json::array containers{json::object{
      {"name", "pull"},
      {"image", image},
      {"command", json::array{"sh", "-c", "exec bao version > /dev/termination-log"}}}};
  json::object spec{
      {"nodeName", "node-2"}, {"restartPolicy", "Never"}, {"containers", std::move(containers)}};
  const kube::Ref pod{kube::kPods, {"a", "upgrade-c-pull-0-1a2b3c4d-1"}};
  server.add(pod, {{"spec", std::move(spec)}});
  co_await wait(seconds{5});
  EXPECT_FALSE(kubelet.images().present("node-2", image));
  co_await wait(seconds{5});
  EXPECT_TRUE(kubelet.images().present("node-2", image));
  EXPECT_FALSE(kubelet.images().present("node-1", image));
  EXPECT_EQ(kube::text_at(container_state(), {"terminated", "message"}),
            "OpenBao v2.8.0 (simulated)\n");
  EXPECT_EQ(kube::text_at(server.object(pod), {"status", "phase"}), "Succeeded");
  co_await finish();
}

CORO_TEST_F(ProgramTest, AnImageWithNothingButBaoStartsNoShell) {
  co_await begin();
  json::array containers{json::object{{"name", "pull"},
                                      {"image", "openbao/openbao-distroless:2.7.2"},
                                      {"command", json::array{"sh", "-c", "exec bao version"}}}};
  json::object spec{
      {"nodeName", "node-2"}, {"restartPolicy", "Never"}, {"containers", std::move(containers)}};
  const kube::Ref pod{kube::kPods, {"a", "upgrade-c-pull-0-1a2b3c4d-1"}};
  server.add(pod, {{"spec", std::move(spec)}});
  co_await wait(seconds{5});
  EXPECT_EQ(kube::text_at(server.object(pod), {"status", "phase"}), "Failed");
  co_await finish();
}

}  // namespace bao_program_test
}  // namespace baokeeper::sim
