// Real processes: a shell script stands for the server, and crashes at SIGUSR1.
#include "../../../src/pod/start/own_restart.hpp"

#include "../../../src/pod/server_notes.hpp"
#include "unit/pod/forked.hpp"
#include "unit/pod/own_pod_test.hpp"

#include "baokeeper/pod/probe.hpp"

namespace baokeeper::pod {
namespace own_restart_test {

using namespace std::chrono_literals;

TEST(OwnRestart, IsLeftToTheKubeletWhereThatIsPromptOrTheServerCannotStart) {
  EXPECT_TRUE(is_worth_own_restart({.exit_code = 137, .container_ran = 9min}));
  EXPECT_TRUE(is_worth_own_restart({.exit_code = 2, .short_runs = 5}));
  EXPECT_FALSE(is_worth_own_restart({.exit_code = 137, .is_first_container = true}));
  EXPECT_FALSE(is_worth_own_restart({.exit_code = 137, .container_ran = 10min}));
  EXPECT_FALSE(is_worth_own_restart({.exit_code = 1}));
  EXPECT_FALSE(is_worth_own_restart({.exit_code = 2, .short_runs = 6}));
}

constexpr const char* kWithoutStorage = "HTTP/1.1 500 Internal Server Error\r\n\r\n";
constexpr const char* kOwnPod = "HTTP/1.1 200 OK\r\n\r\n{}";
constexpr const char* kCrashesWhenTold =
    "trap 'exit 2' USR1; trap 'exit 3' TERM; sleep 30 & echo $! > plugin; echo up; wait";

class OwnRestartTest : public OwnPodTest {
 protected:
  ServerNotes notes() const { return ServerNotes(path("notes")); }
  Forked container(const std::string& script = kCrashesWhenTold) {
    const SupervisorOptions options{.command = {"sh", "-c", "cd " + path("") + "; " + script},
                                    .account = path(""),
                                    .notes_directory = path("notes"),
                                    .message_file = path("message")};
    return {path("log"), [options] { return supervise(options); }};
  }
  std::ptrdiff_t starts() {
    const std::string log = "\n" + read("log");
    std::ptrdiff_t found = 0;
    for (auto at = log.find("\nup\n"); at != std::string::npos; at = log.find("\nup\n", at + 1)) {
      ++found;
    }
    return found;
  }
  bool has_started(std::ptrdiff_t times) {
    return comes_true([&] { return starts() == times; });
  }
};

TEST_F(OwnRestartTest, FollowsASecondCrashWhileTheApiServerIsAway) {
  const auto away = api(kWithoutStorage);
  Forked first = container();
  ASSERT_TRUE(has_started(1));
  first.kill(SIGUSR1);
  ASSERT_EQ(first.wait(), 2) << "the kubelet restarts it at once";

  Forked second = container();
  ASSERT_TRUE(has_started(2));
  const pid_t plugin = std::stoi(read("plugin"));
  second.kill(SIGUSR1);
  ASSERT_TRUE(has_started(3));
  EXPECT_TRUE(comes_true([plugin] { return ::kill(plugin, 0) != 0; }));
  second.kill(SIGTERM);
  EXPECT_EQ(second.wait(), 3);
  EXPECT_EQ(starts(), 3);
}

TEST_F(OwnRestartTest, HidesNoCrashFromAnApiServerThatAnswers) {
  notes().note_started();
  for (const char* answer : {kOwnPod, "HTTP/1.1 403 Forbidden\r\n\r\n"}) {
    const auto there = api(answer);
    EXPECT_EQ(container("exit 2").wait(), 2) << answer;
  }
  EXPECT_FALSE(notes().has_just_restarted());
}

TEST_F(OwnRestartTest, FollowsACrashJustAfterAnOutage) {
  notes().note_started();
  notes().note_api_server_away();
  const auto back = api(kOwnPod);
  Forked pod = container();
  ASSERT_TRUE(has_started(1));
  pod.kill(SIGUSR1);
  EXPECT_TRUE(has_started(2));
}

TEST_F(OwnRestartTest, FollowsEveryCrashOfAServerThatHasJustLed) {
  notes().note_started();
  notes().note_leading(false);
  const auto there = api(kOwnPod);
  Forked pod = container();
  for (int crashes = 1; crashes <= 5; ++crashes) {
    ASSERT_TRUE(has_started(crashes));
    pod.kill(SIGUSR1);
  }
  EXPECT_TRUE(has_started(6));
  EXPECT_TRUE(there->requests().empty());
}

TEST_F(OwnRestartTest, CountsALeadershipUntilTheNextServerStarts) {
  EXPECT_FALSE(notes().since_leading());
  notes().note_started();
  file("notes/leading", "0 yes");
  EXPECT_EQ(notes().since_leading(), 0ms) << "however long ago it was elected";
  notes().begin();
  EXPECT_LT(notes().since_leading().value_or(1h), 1min);
  EXPECT_FALSE(read("notes/leading").ends_with("yes"));

  file("notes/leading", "0 ");
  const auto there = api(kOwnPod);
  EXPECT_EQ(container("echo up; exit 2").wait(), 2);
  EXPECT_EQ(starts(), 1) << "it has led long ago";
}

TEST_F(OwnRestartTest, GivesUpAServerThatKeepsCrashing) {
  notes().note_started();
  const auto away = api(kWithoutStorage);
  EXPECT_EQ(container("echo up; exit 2").wait(), 2);
  EXPECT_EQ(starts(), 6);
}

TEST_F(OwnRestartTest, WaitsLikeANewContainerAndEndsWithThePod) {
  notes().note_started();
  const auto away = api(kWithoutStorage);
  Forked pod = container();
  ASSERT_TRUE(has_started(1));
  notes().note_leader_killed("its disk hangs");  // so it sits out the election
  pod.kill(SIGUSR1);
  ASSERT_TRUE(comes_true([this] { return notes().has_just_restarted(); }));
  pod.kill(SIGTERM);
  EXPECT_EQ(pod.wait(), 0);
  EXPECT_EQ(starts(), 1);
}

TEST_F(OwnRestartTest, IsReportedOnceTheApiServerAnswers) {
  notes().note_restart(137);
  const auto away = api(kWithoutStorage);
  EXPECT_FALSE(notes().report(path("")));
  const auto back = api(kOwnPod);
  EXPECT_TRUE(notes().report(path("")));
  EXPECT_TRUE(notes().report(path("")));
  EXPECT_EQ(back->requests(),
            std::vector<std::string>{"PATCH /api/v1/namespaces/team/pods/c-0 HTTP/1.1"});
}

TEST_F(OwnRestartTest, PassesTheLivenessProbeWhileTheServerStarts) {
  ScriptedServer server({"HTTP/1.1 503 X\r\n\r\n"});
  ProbeOptions options{.mode = ProbeMode::Liveness, .address = server.url()};
  options.notes_directory = path("notes");
  EXPECT_FALSE(ask(options).ok());
  notes().note_restart(137);
  EXPECT_TRUE(ask(options).ok());
}

}  // namespace own_restart_test
}  // namespace baokeeper::pod
