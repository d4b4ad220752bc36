// The supervisor and the readiness probe together: a shell script logs and renames files as the
// server does, and scripted servers answer for it and for the API server.
#include "../../../src/pod/server_notes.hpp"

#include "../../../src/pod/server_watch.hpp"
#include "unit/pod/forked.hpp"
#include "unit/pod/own_pod_test.hpp"

#include "baokeeper/base/server_report.hpp"
#include "baokeeper/pod/probe.hpp"
#include "baokeeper/pod/supervisor.hpp"

#include <filesystem>
#include <memory>

namespace baokeeper::pod {
namespace server_notes_test {

constexpr int kLeads = 200;
constexpr int kStandby = 429;
constexpr int kSealed = 503;

class ServerNotesTest : public OwnPodTest {
 protected:
  ServerNotesTest() {
    std::signal(SIGPIPE, SIG_IGN);
    std::filesystem::create_directory(path("data"));
  }
  /// Runs a server that does `script` in its data directory, and ends.
  void serve(const std::string& script) {
    const SupervisorOptions options{.command = {"sh", "-c", "cd " + path("data") + "; " + script},
                                    .data_directory = path("data"),
                                    .notes_directory = path("notes")};
    ASSERT_EQ(Forked(path("log"), [options] { return supervise(options); }).wait(), 0);
  }
  /// `then`: the answer to the question about its setup.
  bool is_ready(int health, int then = 400) {
    const auto answer = [](int status) {
      return "HTTP/1.1 " + std::to_string(status) + " X\r\nContent-Length: 2\r\n\r\n{}";
    };
    const ScriptedServer server({answer(health), answer(then)});
    return ask({.address = server.url(), .notes_directory = path("notes"), .account = path("")})
        .ok();
  }
  std::size_t patches() const { return api_server_->requests().size(); }
  bool has_note(const std::string& name) { return std::filesystem::exists(path("notes/" + name)); }
  void let_api_server_answer(const std::string& answer) { api_server_ = api(answer); }

 private:
  std::unique_ptr<ScriptedServer> api_server_ = api("HTTP/1.1 200 OK\r\n\r\n{}");
};

constexpr const char* kGetsSnapshot = "echo > new; mv new vault.db; ";
constexpr const char* kFailsAsLeader =
    "echo 'T [ERROR] core: post-unseal setup failed: error=no' >&2; ";

TEST_F(ServerNotesTest, PassesTheWholeLogOn) {
  serve("seq 100000 >&2");
  EXPECT_EQ(std::filesystem::file_size(path("log")), 588895U);
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 0U) << "a healthy server costs no request";
}

TEST_F(ServerNotesTest, AStandbyThatGotASnapshotIsNotReadyUntilItLeads) {
  serve(kGetsSnapshot);
  EXPECT_FALSE(is_ready(kStandby));
  EXPECT_FALSE(is_ready(kStandby));
  EXPECT_EQ(patches(), 1U);
  EXPECT_TRUE(is_ready(kLeads));
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 2U) << "the report is taken back";
}

TEST_F(ServerNotesTest, AServerThatHasFailedItsTrialIsReadyOnlyOnceThatIsReported) {
  const ServerNotes notes(path("notes"));
  notes.note_trial("failed to setup audit table");
  let_api_server_answer("HTTP/1.1 500 X\r\n\r\n{}");
  EXPECT_FALSE(is_ready(kStandby));
  let_api_server_answer("HTTP/1.1 200 OK\r\n\r\n{}");
  EXPECT_TRUE(is_ready(kStandby, 404));
  EXPECT_EQ(notes.setup_error(), "failed to setup audit table") << "the leader gave that answer";
  EXPECT_TRUE(is_ready(kLeads));
  EXPECT_EQ(notes.setup_error(), "");
}

TEST_F(ServerNotesTest, AStandbyThatAwaitsItsTrialIsNotReady) {
  ServerNotes(path("notes")).note_trial_awaited(true);
  EXPECT_FALSE(is_ready(kStandby));
  ServerNotes(path("notes")).note_trial_awaited(false);
  EXPECT_TRUE(is_ready(kStandby));
}

TEST_F(ServerNotesTest, ANewStandbyIsReadyOnceItHasReachedTheLeader) {
  ServerNotes(path("notes")).note_joining(true);
  for (const int with_a_former_leader : {307, 500, 503}) {
    EXPECT_FALSE(is_ready(kStandby, with_a_former_leader));
  }
  EXPECT_TRUE(is_ready(kStandby, 200));
  EXPECT_TRUE(is_ready(kStandby, 503)) << "later it stays through an election";
}

TEST_F(ServerNotesTest, AQuotaDoesNotMakeAStandbyOfALeader) {
  serve(kGetsSnapshot);
  const ScriptedServer server(
      {"HTTP/1.1 429 X\r\n\r\n{\"errors\":[\"rate limit quota exceeded\"]}"});
  const ProbeOptions options{
      .address = server.url(), .notes_directory = path("notes"), .account = path("")};
  EXPECT_TRUE(ask(options).ok());
  EXPECT_FALSE(is_ready(kStandby));
  EXPECT_FALSE(ask(options).ok()) << "nor a leader of a standby";
}

TEST_F(ServerNotesTest, AFaultIsReportedWhetherOrNotTheServerStaysReady) {
  ServerNotes(path("notes")).note_not_serving("its disk hangs", true);
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 1U);
  const ScriptedServer hung({"hang"});
  EXPECT_TRUE(ask({.address = hung.url(),
                   .timeout = std::chrono::milliseconds{200},
                   .notes_directory = path("notes"),
                   .account = path("")})
                  .ok());
  ServerNotes(path("notes")).note_not_serving("its disk hangs", false);
  EXPECT_FALSE(is_ready(kStandby));
}

TEST_F(ServerNotesTest, AProbeThatWaitsForAStartDoesNotWaitWithAStaleCache) {
  serve(kGetsSnapshot);
  ScriptedServer server({"HTTP/1.1 429 X\r\nContent-Length: 2\r\n\r\n{}"});
  ProbeOptions options{
      .address = server.url(), .notes_directory = path("notes"), .account = path("")};
  options.patient = true;
  EXPECT_FALSE(ask(options).ok());
  EXPECT_EQ(server.requests().size(), 1U);
  EXPECT_EQ(patches(), 1U);
}

/// The API server's answer for a pod whose report `answered` was answered `ago`.
std::string pod_that_was_asked(std::chrono::seconds ago, const std::string& answered) {
  return "HTTP/1.1 200 OK\r\n\r\n" + std::string(R"({"metadata":{"annotations":{)") +
         R"("openbao.org/restart":")" +
         server_report(std::chrono::system_clock::now() - ago, answered) +
         R"(","openbao.org/stale-cache":"this report"}}})";
}

TEST_F(ServerNotesTest, RestartsOnlyForAFreshAnswerToItsOwnReport) {
  using std::chrono::seconds;
  const auto is_asked = [this](seconds ago, const std::string& answered) {
    let_api_server_answer(pod_that_was_asked(ago, answered));
    return ServerNotes(path("notes")).is_asked_to_restart(path(""), Countdown(seconds{30}));
  };
  serve(kGetsSnapshot);
  EXPECT_FALSE(is_asked(seconds{0}, "this report"));
  EXPECT_EQ(patches(), 0U) << "a server whose cache is not stale does not ask";
  EXPECT_FALSE(is_ready(kStandby));
  EXPECT_TRUE(is_asked(seconds{-3}, "this report"));
  EXPECT_FALSE(is_asked(seconds{0}, "an earlier report"));
  EXPECT_FALSE(is_asked(seconds{60}, "this report")) << "the quorum may rest on it by now";
}

TEST_F(ServerNotesTest, NotesTheSnapshotOfAServerThatEndsBeforeTheFirstPoll) {
  ServerWatch watch(path("notes"), path("data"));
  file("data/new", "");
  std::filesystem::rename(path("data/new"), path("data/vault.db"));
  watch.finish();
  EXPECT_TRUE(has_note("snapshot"));
}

TEST_F(ServerNotesTest, ARestartCuresIt) {
  serve(kGetsSnapshot);
  EXPECT_FALSE(is_ready(kStandby));
  serve("echo > vault.db");
  EXPECT_TRUE(is_ready(kStandby));
}

TEST_F(ServerNotesTest, AServerThatJoinsGetsItsSnapshotWhileItIsSealed) {
  serve(kGetsSnapshot);
  EXPECT_FALSE(is_ready(kSealed));
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 0U);
}

TEST_F(ServerNotesTest, OnlyASetupAfterTheSnapshotDropsTheCaches) {
  const auto starts = [](const std::string& year) {
    return "echo '" + year + "-01-01T00:00:00.000Z [INFO]  core: post-unseal setup starting' >&2";
  };
  serve(kGetsSnapshot + starts("2001"));
  EXPECT_FALSE(is_ready(kStandby));
  const std::string noted = "until [ -e ../notes/snapshot ]; do sleep 0.01; done; ";
  serve(kGetsSnapshot + noted + starts("2201"));
  EXPECT_TRUE(is_ready(kStandby));
}

TEST_F(ServerNotesTest, AFailedSetupIsReportedOnceForEachContainer) {
  serve(kFailsAsLeader);
  EXPECT_TRUE(is_ready(kStandby)) << "it forwards requests, and its vote counts";
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 1U);
  serve(kFailsAsLeader);
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 2U);
}

TEST_F(ServerNotesTest, AReportThatWasRefusedIsSentAgain) {
  let_api_server_answer("HTTP/1.1 500 X\r\n\r\n{}");
  serve(kFailsAsLeader);
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_TRUE(is_ready(kStandby));
  EXPECT_EQ(patches(), 2U);
}

TEST_F(ServerNotesTest, AStandbysErrorIsForgottenWhenItsNextTryWorks) {
  serve("echo 'T [ERROR] core: read-only post-unseal setup failed: error=no' >&2");
  EXPECT_TRUE(is_ready(kStandby, 400));
  EXPECT_TRUE(has_note("standby-error"));
  EXPECT_TRUE(is_ready(kStandby, 404));
  EXPECT_FALSE(has_note("standby-error"));
}

}  // namespace server_notes_test
}  // namespace baokeeper::pod
