// The actions on the Raft configuration against simulated servers, with trouble at every one of
// their calls that matters: the call fails, its answer is lost, or the process dies right after it
// and another begins again. The end is the same every time, and no quorum is lost on the way.
#include "coro.hpp"
#include "sim/bao/client.hpp"
#include "sim/bao/fleet.hpp"
#include "sim/kube/token_issuer.hpp"

#include "baokeeper/job/peer_action.hpp"
#include "baokeeper/pki/jwks.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace baokeeper::job {
namespace peer_sweep_test {

namespace json = boost::json;
using sim::BaoCall;
using sim::BaoFault;
using std::chrono::seconds;

constexpr int kBlue = 3;
constexpr int kAll = 6;

/// An action and the colour that it removes.
using Act = std::pair<const char*, const char*>;
const std::vector<Act> kForward{
    {"join", ""}, {"wait-synced", ""}, {"promote", ""}, {"demote", ""}, {"remove-peers", "blue"}};
const std::vector<Act> kBack{
    {"join", ""}, {"promote", ""}, {"repair-consensus", ""}, {"remove-peers", "green"}};

bool matters(const BaoCall& call) {
  return call.mutating || call.path == "sys/storage/raft/configuration";
}

struct PeerSweep : baokeeper::test::CoroTest {
  sim::Fleet fleet{context, clock};
  sim::BaoClient client{fleet};
  sim::TokenIssuer issuer;
  bao::Token root;
  std::vector<Act> acts;
  std::uint64_t spoiled = 0;  // the call that is, 0 for none
  BaoFault fault = BaoFault::None;
  std::uint64_t calls = 0;
  std::string end;                    // the configuration
  std::vector<std::string> mistaken;  // servers that autopilot takes for voters
  std::vector<std::string> said;      // what each action ended with

  static bao::Endpoint endpoint(int number) {
    return {.address = fmt::format("10.0.0.{}", number), .cluster = "a/c"};
  }

  void start(int number) {
    std::string join;
    for (int peer = 0; peer < kAll; ++peer) {
      join += fmt::format("retry_join {{ leader_api_addr = \"https://10.0.0.{}:8200\" }}\n", peer);
    }
    const bool green = number >= kBlue;
    const auto config = fmt::format(
        "cluster_name = \"c\"\napi_addr = \"https://10.0.0.{0}:8200\"\n"
        "cluster_addr = \"https://10.0.0.{0}:8201\"\n"
        "seal \"static\" {{ current_key = \"file:///k\"\n current_key_id = \"k1\" }}\n"
        "storage \"raft\" {{ node_id = \"c-{0}\"\n performance_multiplier = 1\n"
        "autopilot_reconcile_interval = \"1s\"\n{1} }}\n",
        number,
        green ? "" : join);
    fleet.start({.key = fmt::format("a/c-{}", number),
                 .cluster = "a/c",
                 .address = fmt::format("10.0.0.{}", number),
                 .version = green ? "2.7.2" : "2.6.2",
                 .data = std::make_shared<sim::DataDirectory>(),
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

  async::Task<void> begin() {
    for (int number = 0; number < kBlue; ++number) {
      start(number);
    }
    co_await clock.sleep_for(seconds{1});
    const auto made = co_await client.initialize(endpoint(0), bao::InitRequest{});
    CO_ASSERT_OK(made);
    root = made->root_token;
    co_await clock.sleep_for(seconds{25});
    for (int number = kBlue; number < kAll; ++number) {
      start(number);
    }
    co_await clock.sleep_for(seconds{1});
    for (const auto& key : mistaken) {
      fleet.find(key)->mistaken_for_voter = true;
    }
    const auto keys = pki::jwks_to_pems(issuer.jwks());
    json::object config{{"bound_issuer", issuer.issuer},
                        {"jwt_validation_pubkeys", json::value_from(keys.value())}};
    json::object role{{"role_type", "jwt"},
                      {"bound_audiences", json::array{"bao"}},
                      {"bound_subject", "system:serviceaccount:a:c"},
                      {"token_policies", json::array{"root"}}};
    co_await put("sys/auth/jwt-operator", {{"type", "jwt"}});
    co_await put("auth/jwt-operator/config", std::move(config));
    co_await put("auth/jwt-operator/role/upgrade", std::move(role));
    client.on_call([this](const BaoCall& call) {
      calls += matters(call) ? 1 : 0;
      return matters(call) && calls == spoiled ? fault : BaoFault::None;
    });
  }

  PeerInputs inputs(const Act& act) {
    PeerInputs made{.action = act.first, .operation = "1a2b3c4d"};
    for (int number = 0; number < kAll; ++number) {
      const auto name = fmt::format("c-{}", number);
      made.servers.emplace(name, endpoint(number));
      (number < kBlue ? made.blue : made.green).push_back(name);
    }
    const std::string_view colour = act.second;
    made.remove = colour == "blue" ? made.blue : colour == "green" ? made.green : Pods();
    made.login = {"jwt-operator",
                  "upgrade",
                  Sensitive<std::string>(
                      issuer.issue({"a", "c"}, "uid-1", {"bao"}, clock.wall_now(), seconds{3600}))};
    made.sync_threshold = 100;
    made.timeout = seconds{120};
    return made;
  }

  using Pods = std::vector<std::string>;

  async::Task<JobResult> once(Act act) {
    auto made = inputs(act);
    PeerAction action(context, clock, client, std::move(made));
    async::TaskGroup process(context);
    client.on_crash = [&process] { process.cancel(); };
    process.spawn("action", action.run());
    auto ending = process.join();
    co_await process.close_after(std::move(ending));
    client.on_crash = nullptr;
    co_return action.result();
  }

  async::Task<void> body() override {
    co_await begin();
    for (const auto& act : acts) {
      auto running = once(act);
      auto result = co_await std::move(running);
      if (result.reason == Reason::Interrupted) {
        EXPECT_EQ(static_cast<int>(fault), static_cast<int>(BaoFault::Crash));
        auto again = once(act);
        result = co_await std::move(again);
      }
      said.push_back(result.message);
      EXPECT_TRUE(result.succeeded())
          << act.first << " with call " << spoiled << " spoiled: " << result.message;
    }
    const auto* active = fleet.active("a/c");
    CO_ASSERT_TRUE(active != nullptr);
    std::set<std::string> voters;
    for (const auto& member : active->data().group->configuration()) {
      voters.insert(member.node_id + (member.voter ? "" : "-"));
    }
    end = fmt::format("{}", fmt::join(voters, " "));
    for (const auto& violation : fleet.monitor().violations()) {
      ADD_FAILURE() << "call " << spoiled << ": " << violation;
    }
    co_await fleet.stop();
  }
};

void sweep(const std::vector<Act>& acts, const std::string& wanted) {
  PeerSweep quiet;
  quiet.acts = acts;
  quiet.execute();
  EXPECT_EQ(quiet.end, wanted);
  ASSERT_GT(quiet.calls, 20U);
  for (const auto fault : {BaoFault::FailBefore, BaoFault::LoseAnswer, BaoFault::Crash}) {
    for (std::uint64_t call = 1; call <= quiet.calls; ++call) {
      PeerSweep spoiled;
      spoiled.acts = acts;
      spoiled.fault = fault;
      spoiled.spoiled = call;
      spoiled.execute();
      EXPECT_EQ(spoiled.end, wanted) << "call " << call << ", fault " << static_cast<int>(fault);
      if (testing::Test::HasFailure()) {
        return;
      }
    }
  }
}

TEST(PeerSweepTest, AVoteThatAutopilotGaveByMistakeIsTakenBack) {
  PeerSweep mistaken;
  mistaken.acts = {{"join", ""}, {"join", ""}};
  mistaken.mistaken = {"a/c-3", "a/c-4", "a/c-5"};
  mistaken.execute();
  EXPECT_EQ(mistaken.end, "c-0 c-1 c-2 c-3- c-4- c-5-");
  EXPECT_NE(mistaken.said.front().find("taken back from servers c-3, c-4 and c-5"),
            std::string::npos)
      << mistaken.said.front();
}

TEST(PeerSweepTest, FromBlueToGreenWhateverCallFails) { sweep(kForward, "c-3 c-4 c-5"); }

TEST(PeerSweepTest, BackToBlueWhateverCallFails) { sweep(kBack, "c-0 c-1 c-2"); }

}  // namespace peer_sweep_test
}  // namespace baokeeper::job
