// Real processes: shell scripts stand for the server. Each ends by itself within a minute, should
// the test be killed.
#include "baokeeper/pod/supervisor.hpp"

#include "../../../src/pod/reload_turn.hpp"
#include "../../../src/pod/server_notes.hpp"
#include "unit/pod/forked.hpp"
#include "unit/pod/own_pod_test.hpp"

#include "baokeeper/pki/issue.hpp"

#include <dirent.h>
#include <memory>

namespace baokeeper::pod {
namespace supervisor_test {

class SupervisorTest : public DirectoryTest {
 protected:
  Forked supervised(SupervisorOptions options) {
    return Forked(path("log"), [options] { return supervise(options); });
  }
  Forked shell(const std::string& script) { return supervised({.command = {"sh", "-c", script}}); }
  Forked watching(const std::string& script, unsigned seconds = 3600) {
    return supervised({.command = {"sh", "-c", script},
                       .watch_files = {path("tls.crt")},
                       .check_seconds = seconds});
  }
  bool says(const std::string& text) {
    return comes_true([&] { return read("log").find(text) != std::string::npos; });
  }
  int count(const std::string& text) {
    const std::string log = read("log");
    int found = 0;
    for (auto at = log.find(text); at != std::string::npos; at = log.find(text, at + 1)) {
      ++found;
    }
    return found;
  }
};

TEST_F(SupervisorTest, EndsAsTheServerEnds) {
  EXPECT_EQ(shell("exit 0").wait(), 0);
  EXPECT_EQ(shell("exit 7").wait(), 7);
  EXPECT_EQ(shell("kill -KILL $$").wait(), 128 + SIGKILL);
  EXPECT_EQ(read("log"), "") << "nothing of our own in between";
}

TEST_F(SupervisorTest, SaysWhyACommandCannotRun) {
  EXPECT_EQ(supervised({.command = {"/no/such/command"}}).wait(), 127);
  EXPECT_TRUE(says("cannot run /no/such/command: No such file or directory"));
  write("plain", "not a program");
  EXPECT_EQ(supervised({.command = {path("plain")}}).wait(), 126);
  EXPECT_EQ(supervised({}).wait(), 2);
}

TEST_F(SupervisorTest, LeavesOutputAlone) {
  EXPECT_EQ(shell("echo out; echo err >&2").wait(), 0);
  EXPECT_EQ(read("log"), "out\nerr\n");
}

TEST_F(SupervisorTest, LeavesKubernetesNoReasonToQuoteTheAuditLog) {
  const auto message_after = [this](const std::string& script) {
    write("message", "");
    supervised({.command = {"sh", "-c", script},
                .notes_directory = path("notes"),
                .message_file = path("message")})
        .wait();
    return read("message");
  };
  EXPECT_EQ(message_after("echo entry; echo Error: no disk >&2; exit 2"), "Error: no disk\n");
  EXPECT_EQ(message_after("echo entry; exit 2"), "\n");
  const std::string setup = "2027-01-15T08:00:00.000Z [INFO]  core: post-unseal setup starting";
  EXPECT_EQ(message_after("echo '" + setup + "' >&2; echo entry; exit 1"), setup + "\n");
  EXPECT_EQ(message_after("echo Error configuring seal; exit 1"), "") << "the log has the cause";
  EXPECT_EQ(message_after("echo goodbye >&2"), "");
  const std::string killed = "until [ -s " + path("message") + " ]; do :; done; kill -KILL $PPID";
  EXPECT_EQ(message_after(killed), "\n");
}

TEST_F(SupervisorTest, SetsTheUmask) {
  setenv("UMASK", "0027", 1);
  EXPECT_EQ(shell("umask").wait(), 0);
  EXPECT_EQ(read("log"), "0027\n");
  setenv("UMASK", "0x9", 1);
  EXPECT_EQ(shell("umask").wait(), 2);
  EXPECT_TRUE(says("UMASK is \"0x9\""));
  unsetenv("UMASK");
}

class PodThatEndsTest : public OwnPodTest {
 protected:
  /// The API server knows the pod by `metadata`.
  std::unique_ptr<ScriptedServer> pod_with(const std::string& metadata) {
    return api("HTTP/1.1 200 OK\r\n\r\n{\"metadata\":{" + metadata + "}}");
  }
  Forked supervised(std::chrono::milliseconds leaving_time) {
    const SupervisorOptions options{
        .command = {"sh",
                    "-c",
                    "trap 'echo ended; exit 3' TERM; trap 'echo serves' USR1; echo up; "
                    "for i in $(seq 1500); do sleep 0.02; done"},
        .leaving_time = leaving_time,
        .account = path("")};
    return Forked(path("log"), [options] { return supervise(options); });
  }
  bool says(const std::string& text) {
    return comes_true([&] { return read("log").find(text) != std::string::npos; });
  }
};

TEST_F(PodThatEndsTest, ServesOnWhileClientsMayCome) {
  for (const char* metadata :
       {R"("deletionTimestamp":"2027-01-15T08:00:00Z")", R"("labels":{"openbao-active":"true"})"}) {
    file("log", "");
    const auto server = pod_with(metadata);
    Forked pod = supervised(std::chrono::hours{1});
    ASSERT_TRUE(says("up"));
    pod.kill(SIGTERM);
    ASSERT_TRUE(comes_true([&] { return !server->requests().empty(); }));
    pod.kill(SIGUSR1);
    EXPECT_TRUE(says("serves"));
    pod.kill(SIGTERM);
    EXPECT_EQ(pod.wait(), 3) << "the second one ends it at once";
    EXPECT_EQ(read("log"), "up\nserves\nended\n") << metadata;
  }
}

TEST_F(PodThatEndsTest, KeepsTheAddressOfADeletedLeader) {
  const auto server =
      pod_with(R"("deletionTimestamp":"2027-01-15T08:00:00Z","labels":{"openbao-active":"true"})");
  Forked pod = supervised(std::chrono::hours{1});
  ASSERT_TRUE(says("up"));
  pod.kill(SIGTERM);
  ASSERT_TRUE(comes_true([&] { return !server->requests().empty(); }));
  pod.kill(SIGTERM);
  const std::string children =
      "/proc/" + std::to_string(pod.pid()) + "/task/" + std::to_string(pod.pid()) + "/children";
  ASSERT_TRUE(comes_true([&] { return std::ifstream(children).peek() == EOF; }));
  EXPECT_EQ(waitpid(pod.pid(), nullptr, WNOHANG), 0) << "the server has ended, and the pod stays";
  pod.kill(SIGTERM);
  EXPECT_EQ(pod.wait(), 3);
}

TEST_F(PodThatEndsTest, EndsByItselfAfterThat) {
  const auto server = pod_with(R"("deletionTimestamp":"2027-01-15T08:00:00Z")");
  Forked pod = supervised(std::chrono::milliseconds{1});
  ASSERT_TRUE(says("up"));
  pod.kill(SIGTERM);
  EXPECT_EQ(pod.wait(), 3);
}

TEST_F(PodThatEndsTest, EndsAtOnceWhereThePodStays) {
  const auto server = pod_with(R"("labels":{"openbao-active":"false"})");
  Forked pod = supervised(std::chrono::hours{1});
  ASSERT_TRUE(says("up"));
  pod.kill(SIGTERM);
  EXPECT_EQ(pod.wait(), 3);
}

TEST_F(SupervisorTest, ForwardsSignalsAndWaitsForTheShutdown) {
  for (const auto& [signal, name] :
       {std::pair{SIGTERM, "TERM"}, {SIGINT, "INT"}, {SIGHUP, "HUP"}}) {
    write("log", "");
    const std::string trap = name;
    Forked server = shell("trap 'echo got " + trap + "; sleep 0.3; echo handed over; exit 3' " +
                          trap + "; echo up; for i in $(seq 1500); do sleep 0.02; done");
    ASSERT_TRUE(says("up"));
    server.kill(signal);
    EXPECT_EQ(server.wait(), 3);
    EXPECT_EQ(read("log"), "up\ngot " + trap + "\nhanded over\n")
        << "not killed while it hands over";
  }
}

TEST_F(SupervisorTest, NeverKillsAServerThatTakesItsTime) {
  Forked server =
      shell("trap 'echo asked' TERM; echo up; for i in $(seq 1500); do sleep 0.02; done");
  ASSERT_TRUE(says("up"));
  for (int i = 1; i <= 3; ++i) {
    server.kill(SIGTERM);
    ASSERT_TRUE(comes_true([&] { return count("asked") == i; }));
  }
  EXPECT_EQ(waitpid(server.pid(), nullptr, WNOHANG), 0) << "still there";
  // The kubelet's SIGKILL ends the supervisor; then the test ends the server.
  EXPECT_EQ(::kill(server.pid(), 0), 0);
  const auto children = comes_true([&] {
    std::ifstream in("/proc/" + std::to_string(server.pid()) + "/task/" +
                     std::to_string(server.pid()) + "/children");
    pid_t child = 0;
    in >> child;
    return child > 0 && ::kill(child, SIGKILL) == 0;
  });
  EXPECT_TRUE(children);
  EXPECT_EQ(server.wait(), 128 + SIGKILL);
}

TEST_F(SupervisorTest, ReapsOrphans) {
  // A grandchild whose parent ends: it becomes the supervisor's, and must not stay as a zombie.
  Forked server =
      shell("(sh -c 'sleep 0.1; echo $$ > " + path("orphan") + "' &) ; echo up; sleep 30");
  ASSERT_TRUE(says("up"));
  ASSERT_TRUE(comes_true([&] { return !read("orphan").empty(); }));
  const pid_t orphan = std::stoi(read("orphan"));
  EXPECT_TRUE(comes_true([&] { return ::kill(orphan, 0) != 0; }))
      << "a zombie would still be there";
  server.kill(SIGTERM);
  EXPECT_EQ(server.wait(), 128 + SIGTERM);
}

constexpr const char* kReloads =
    "trap 'echo reloaded' HUP; echo up; for i in $(seq 1500); do sleep 0.02; done";

TEST_F(SupervisorTest, TellsOfANewCertificateOnceAndOnlyOfNewContent) {
  write("tls.crt", "one");
  Forked server = watching(kReloads);
  ASSERT_TRUE(says("up"));
  write("tls.crt", "one");
  write("other", "x");
  write("tls.crt", "two");
  EXPECT_TRUE(says("reloaded"));
  write("tls.crt", "two");
  std::this_thread::sleep_for(std::chrono::milliseconds{200});
  EXPECT_EQ(count("reloaded"), 1);
}

TEST_F(SupervisorTest, KeepsACertificateFromTheServerUntilItIsValid) {
  const auto issued_at = [](std::chrono::days ahead) {
    return pki::generate_ca("c", time_of_day() + ahead).value().certificate_pem;
  };
  write("tls.crt", "one");
  Forked server = watching(kReloads);
  ASSERT_TRUE(says("up"));
  write("tls.crt", issued_at(std::chrono::days{40}));
  EXPECT_TRUE(says("is not valid yet"));
  EXPECT_EQ(count("told by SIGHUP"), 0);
  write("tls.crt", issued_at(std::chrono::days{2}));
  EXPECT_TRUE(says("reloaded")) << "an issuer whose clock is two days ahead does no harm";
}

TEST_F(SupervisorTest, SeesAProjectedVolumeSwap) {
  // As the kubelet does it: files link through ..data, which a rename lets point to another
  // directory.
  const auto publish = [&](const std::string& name, const std::string& content) {
    std::filesystem::create_directory(directory / name);
    write(name + "/tls.crt", content);
    std::filesystem::create_directory_symlink(name, directory / "..data_tmp");
    std::filesystem::rename(directory / "..data_tmp", directory / "..data");
  };
  publish("..1", "one");
  std::filesystem::create_symlink("..data/tls.crt", directory / "tls.crt");
  Forked server = watching(kReloads);
  ASSERT_TRUE(says("up"));
  publish("..2", "two");
  EXPECT_TRUE(says("reloaded"));
  publish("..3", "two");
  publish("..4", "three");
  EXPECT_TRUE(comes_true([&] { return count("reloaded") >= 2; }));
  std::this_thread::sleep_for(std::chrono::milliseconds{100});
  EXPECT_EQ(count("reloaded"), 2);
}

TEST_F(SupervisorTest, ComparesContentWhereNothingIsAnnounced) {
  // The directory comes later, so inotify has nothing to watch.
  SupervisorOptions options{
      .command = {"sh", "-c", kReloads}, .watch_files = {path("late/tls.crt")}, .check_seconds = 1};
  Forked server = supervised(options);
  ASSERT_TRUE(says("up"));
  std::filesystem::create_directory(directory / "late");
  write("late/tls.crt", "one");
  EXPECT_TRUE(says("reloaded"));
}

TEST_F(SupervisorTest, AFileThatIsGoneForAMomentIsNoChange) {
  write("tls.crt", "one");
  Forked server = watching(kReloads);
  ASSERT_TRUE(says("up"));
  std::filesystem::remove(path("tls.crt"));
  std::this_thread::sleep_for(std::chrono::milliseconds{100});
  write("next", "one");
  std::filesystem::rename(path("next"), path("tls.crt"));
  std::this_thread::sleep_for(std::chrono::milliseconds{200});
  EXPECT_EQ(count("reloaded"), 0);
}

TEST_F(SupervisorTest, DoesNotEndAServerThatCannotReloadYet) {
  write("tls.crt", "one");
  Forked server = watching("echo up; sleep 0.5; " + std::string(kReloads), 1);
  ASSERT_TRUE(says("up"));
  write("tls.crt", "two");
  EXPECT_TRUE(says("reloaded")) << "at the next comparison, when it has its handler";
}

TEST_F(SupervisorTest, WaitsForItsTurnWhereAReloadMayEndTheServer) {
  write("tls.crt", "one");
  write("bao",
        "#!/bin/sh\n[ \"$1\" = version ] && echo 'OpenBao v2.5.4 (abc), built x' && exit\n" +
            std::string(kReloads));
  std::filesystem::permissions(path("bao"), std::filesystem::perms::owner_all);
  ::setenv("HOSTNAME", "vault-2", 1);
  Forked server = supervised({.command = {path("bao"), "server"},
                              .watch_files = {path("tls.crt")},
                              .check_seconds = 1,
                              .turn_seconds = 1});
  ::unsetenv("HOSTNAME");
  ASSERT_TRUE(says("up"));
  write("tls.crt", "two");
  ASSERT_TRUE(says("waits for its turn"));
  EXPECT_EQ(count("reloaded"), 0) << "two servers come before it";
  EXPECT_TRUE(says("reloaded"));
}

class NamedForLaterTest : public SupervisorTest {
 protected:
  Forked start() {
    std::filesystem::create_directory(directory / "data");
    write("members", "c-0 c-1:later");
    ::setenv("HOSTNAME", "c-1", 1);
    Forked server = supervised({.command = {"sh", "-c", "echo up"},
                                .data_directory = path("data"),
                                .members = path("members")});
    ::unsetenv("HOSTNAME");
    return server;
  }
  static bool catches_term(pid_t pid) {
    std::ifstream status("/proc/" + std::to_string(pid) + "/status");
    for (std::string line; std::getline(status, line);) {
      if (line.starts_with("SigCgt:")) {
        return (std::stoull(line.substr(7), nullptr, 16) >> (SIGTERM - 1) & 1) != 0;
      }
    }
    return false;
  }
};

TEST_F(NamedForLaterTest, StartsItsServerWhenTheMarkIsGone) {
  Forked server = start();
  std::this_thread::sleep_for(std::chrono::milliseconds{150});
  EXPECT_EQ(read("log"), "");
  write("next", "c-0 c-1");
  std::filesystem::rename(path("next"), path("members"));
  EXPECT_EQ(server.wait(), 0);
  EXPECT_EQ(read("log"), "up\n");
}

TEST_F(NamedForLaterTest, GoesWhenToldTo) {
  Forked server = start();
  ASSERT_TRUE(comes_true([&] { return catches_term(server.pid()); }));
  server.kill(SIGTERM);
  EXPECT_EQ(server.wait(), 0) << "nothing failed";
  EXPECT_EQ(read("log"), "");
}

TEST(ReloadTurn, IsWaitedForWithTheVersionsThatMayEnd) {
  EXPECT_TRUE(may_die_of_reload("OpenBao v2.5.0 (abc), built 2026-02-01"));
  EXPECT_TRUE(may_die_of_reload("OpenBao v2.5.4"));
  for (const auto* other : {"OpenBao v2.4.4 (abc)", "OpenBao v2.5.5 (abc)", "OpenBao v2.6.2", ""}) {
    EXPECT_FALSE(may_die_of_reload(other)) << other;
  }
  EXPECT_EQ(ordinal_of("vault-a1b2-2"), 2u);
  EXPECT_EQ(ordinal_of("vault"), 0u);
}

}  // namespace supervisor_test
}  // namespace baokeeper::pod
