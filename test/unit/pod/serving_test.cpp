// When a server counts as hung, when a leader may be killed, and what is read from its files.
#include "../../../src/pod/serving/decide_serving.hpp"
#include "../../../src/pod/serving/peers.hpp"
#include "../../../src/pod/serving/server_files.hpp"
#include "../../../src/pod/setup_log.hpp"
#include "unit/pod/bolt_pages.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace serving_test {

using std::chrono::minutes;
using std::chrono::seconds;
using testing::ElementsAre;
using testing::HasSubstr;

ServingState disk_waits(Elapsed time) { return {.places = {{"the disk", true, time}}}; }

ServingState pipe_waits(Elapsed time, Elapsed request) {
  return {.places = {{"the pipe", false, time}}, .request_waiting = request};
}

/// "", "fails" or "confirmed".
std::string verdict(const ServingState& state) {
  const auto fault = find_fault(state);
  return !fault ? "" : fault->confirmed ? "confirmed" : "fails";
}

TEST(Serving, ADiskThatTakesNothingFailsAndIsNamed) {
  EXPECT_EQ(verdict(disk_waits(seconds{7})), "");
  EXPECT_EQ(verdict(disk_waits(seconds{8})), "fails");
  EXPECT_EQ(verdict(disk_waits(seconds{12})), "confirmed");
  EXPECT_EQ(find_fault(disk_waits(seconds{12}))->cause, "a write to the disk does not return");
}

TEST(Serving, ADiskIsOnlySlowWhileRaftOrTheDeviceMakesProgress) {
  ServingState state = disk_waits(minutes{10});
  state.applies = true;
  EXPECT_EQ(verdict(state), "");
  state = disk_waits(seconds{50});
  state.places[0].disk_busy = true;
  EXPECT_EQ(verdict(state), "");
  state.places[0].waiting = seconds{70};
  EXPECT_EQ(verdict(state), "confirmed");
}

TEST(Serving, ARestoreThatLocksTheServerAndKeepsTheDiskBusyIsNoHang) {
  ServingState state = disk_waits(minutes{10});
  state.request_waiting = minutes{10};
  state.answers = false;
  state.places[0].disk_busy = true;
  EXPECT_EQ(verdict(state), "");
}

TEST(Serving, AStepDownThatLocksTheServerOnAnIdleDiskIsAHang) {
  ServingState state = disk_waits(seconds{12});
  state.answers = false;
  EXPECT_EQ(verdict(state), "") << "a restore may be writing to a network file system";
  state.places[0].disk_seen = true;
  EXPECT_EQ(verdict(state), "confirmed");
}

TEST(Serving, AServerThatWasToldToEndNeedNotAnswer) {
  ServingState state = pipe_waits(seconds{9}, {});
  state.answers = false;
  state.ending = true;
  EXPECT_TRUE(find_fault(state)->hangs);
}

TEST(Serving, AnAuditFileCountsOnlyWhileRequestsWait) {
  EXPECT_EQ(verdict(pipe_waits(minutes{10}, {})), "");
  ServingState state = pipe_waits(seconds{14}, seconds{12});
  state.applies = true;  // leases end without a request
  EXPECT_EQ(verdict(state), "confirmed");
}

TEST(Serving, ARequestThatWaitsForNoKnownDeviceGetsAMinute) {
  EXPECT_EQ(verdict(pipe_waits({}, seconds{29})), "");
  EXPECT_EQ(verdict(pipe_waits({}, seconds{59})), "fails");
  ServingState state = pipe_waits({}, seconds{60});
  EXPECT_EQ(verdict(state), "confirmed");
  state.applies = true;
  EXPECT_EQ(verdict(state), "fails");
}

TEST(Serving, ErrorsCountAsWellAndNeedNoSigkill) {
  ServingState state{.places = {{"the log", false, {}, seconds{12}, "No space left on device"}}};
  EXPECT_EQ(verdict(state), "") << "another device may take the entries";
  state.request_failing = seconds{12};
  EXPECT_THAT(find_fault(state)->cause, HasSubstr("the log fails: No space left on device"));
  EXPECT_FALSE(find_fault(state)->hangs);
  state = {.places = {{"the disk", true, {}, seconds{12}, "Read-only file system"}}};
  EXPECT_EQ(verdict(state), "confirmed");
}

TEST(Serving, AFullVolumeFailsAtOnceAndKillsNobody) {
  ServingState state{.places = {{"the disk", true, {}, minutes{5}, "No space left on device"}}};
  state.places[0].full = true;
  EXPECT_EQ(verdict(state), "fails");
  EXPECT_TRUE(find_fault(state)->answers_reads);
  state.request_failing = seconds{12};  // its audit log is on that volume
  EXPECT_EQ(verdict(state), "confirmed");
  EXPECT_FALSE(find_fault(state)->answers_reads);
}

TEST(Serving, AHungRequestBlamesOnlyDevicesThatExist) {
  ServingState state{.request_waiting = seconds{30}};
  EXPECT_EQ(find_fault(state)->cause, "requests do not return");
  state.network_devices = "siem";
  EXPECT_THAT(find_fault(state)->cause, HasSubstr("audit device siem"));
}

TEST(Serving, AServerThatWasToldToEndDoesNotWaitForItsCollector) {
  EXPECT_TRUE(find_fault({.request_waiting = seconds{9}, .answers = false, .ending = true})->hangs);
}

TEST(Serving, ALeaderIsKilledOnlyIfAMajorityOfOthersCanDoBetter) {
  EXPECT_EQ(why_not_killed({.voters = 3, .able = 2}), "");
  EXPECT_EQ(why_not_killed({.voters = 5, .able = 3, .since_kill = minutes{10}}), "");
  EXPECT_THAT(why_not_killed({.voters = 3, .able = 1}), HasSubstr("too few"));
  EXPECT_THAT(why_not_killed({.voters = 4, .able = 2}), HasSubstr("too few"));
  EXPECT_THAT(why_not_killed({.voters = 2, .able = 1}), HasSubstr("fewer than three"));
  EXPECT_THAT(why_not_killed({.voters = 0, .able = 2}), HasSubstr("could not read"));
  EXPECT_THAT(why_not_killed({.allowed = false, .voters = 3, .able = 2}), HasSubstr("Report"));
  EXPECT_THAT(why_not_killed({.voters = 3, .able = 2, .seal_fails = true}), HasSubstr("seal"));
  EXPECT_THAT(why_not_killed({.voters = 3, .able = 2, .since_kill = minutes{9}}),
              HasSubstr("ten minutes"));
}

TEST(Serving, AServerThatStaysBehindTheLeaderFailsUnlessItsDiskIsSlow) {
  ServingState state = disk_waits(seconds{0});
  state.behind = seconds{7};
  EXPECT_EQ(verdict(state), "");
  state.behind = seconds{8};
  EXPECT_EQ(verdict({.behind = seconds{29}, .has_applied = false}), "") << "it has just started";
  EXPECT_THAT(find_fault(state).value_or(Fault{}).cause, HasSubstr("TCP port 8201"));
  state.places[0].waiting = seconds{11};
  state.places[0].disk_busy = true;
  EXPECT_EQ(verdict(state), "");
}

TEST(Serving, TheAnswersOfPeersAddUp) {
  Succession succession{.since_kill = minutes{20}};
  count_answers("10.0.0.1 1 0 -1\nfd00::2 0 1 5000\n10.0.0.3 nonsense\n", succession);
  EXPECT_EQ(succession.able, 1);
  EXPECT_TRUE(succession.seal_fails);
  EXPECT_EQ(succession.since_kill, seconds{5});
}

TEST(Serving, TheConfigurationNamesTheServerAndItsAuditFiles) {
  const WatchedConfig found = read_watched_config(R"(seal "transit" {
  file_path = "/not/of/a/device"
}
cluster_addr = "https://c-0.c.ns.svc:8201"
listener "tcp" {
  tls_cert_file = "/etc/bao/tls/tls.crt"
}
audit "file" "kept" {
  options = {
    file_path = "/bao/data/audit.log"
  }
}
audit "file" "none" {
  options = {
    file_path = "discard"
  }
}
audit "http" "collector" {
}
)");
  EXPECT_TRUE(found.server.tls && found.has_remote_seal);
  EXPECT_EQ(found.domain, "c.ns.svc");
  EXPECT_THAT(found.network_devices, ElementsAre("collector"));
  EXPECT_THAT(found.audit_files, ElementsAre(AuditFile{"kept", "/bao/data/audit.log"}));
  EXPECT_TRUE(found.collectors.empty());  // a request can pass without one
  const auto collectors = [](const std::string& type) {
    const std::string devices = R"(audit "http" "a" {
    uri = "https://siem/in"
}
audit "socket" "b" {
    address     = "logs:9000"
    socket_type = ")";
    return read_watched_config(devices + type + "\"\n}\n").collectors;
  };
  EXPECT_THAT(collectors("tcp"),
              ElementsAre(testing::Field(&Target::port, 443), testing::Field(&Target::port, 9000)));
  EXPECT_TRUE(collectors("udp").empty());
  const WatchedConfig plain = read_watched_config(R"(seal "static" {
}
listener "tcp" {
}
listener "tcp" {
  tls_cert_file = "/of/the/metrics/listener"
}
)");
  EXPECT_FALSE(plain.server.tls || !plain.network_devices.empty() || plain.has_remote_seal);
}

TEST(Serving, MembersAndTheirVotesAreReadFromTheDatabase) {
  const auto bytes = [](char tag, const std::string& text) {
    return std::string{tag, static_cast<char>(text.size())} + text;
  };
  const auto server = [&bytes](const std::string& suffrage, const std::string& name) {
    return bytes('\x12', suffrage + bytes('\x12', name) + bytes('\x1a', name + ".c.ns.svc:8201"));
  };
  const std::string configuration = "\x08\x07" + server("", "c-0") + server("\x08\x01", "c-read-0");
  const auto voters_of = [](const std::string& value) {
    return read_members(bolt_pages::database("config", "latest_config", value));
  };
  EXPECT_THAT(
      voters_of(configuration),
      ElementsAre(Member{"c-0", "c-0.c.ns.svc"}, Member{"c-read-0", "c-read-0.c.ns.svc", false}));
  EXPECT_THAT(voters_of(configuration.substr(0, configuration.size() - 1)), ElementsAre());
  EXPECT_THAT(read_members("no database"), ElementsAre());
}

TEST(Serving, TheLogTellsOfASealThatDoesNotDecrypt) {
  const std::string words = "failed to decrypt seal health test value, seal backend may be away";
  SetupLog log;
  EXPECT_EQ(log.read("T [WARN]  core.autoseal: " + words + "\n").at(0).kind,
            SetupEvent::Kind::SealFailed);
  EXPECT_EQ(log.read(R"({"@level":"warn","@message":")" + words + "\"}\n").size(), 1U);
  EXPECT_TRUE(log.read("T [INFO]  core: path=\"T [WARN]  core.autoseal: " + words + "\n").empty());
}

}  // namespace serving_test
}  // namespace baokeeper::pod
