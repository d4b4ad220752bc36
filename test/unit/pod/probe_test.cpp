// Real sockets on loopback; certificates made by the openssl command.
#include "baokeeper/pod/probe.hpp"

#include "../../../src/pod/hold.hpp"
#include "unit/pki/openssl_command.hpp"
#include "unit/pod/scripted_server.hpp"

#include <csignal>

namespace baokeeper::pod {
namespace probe_test {

using namespace std::chrono_literals;
using Lines = std::vector<std::string>;

std::string answer(int status) {
  return "HTTP/1.1 " + std::to_string(status) + " X\r\nContent-Length: 2\r\n\r\n{}";
}

class ProbeTest : public pki::OpensslCommand {
 protected:
  ProbeTest() { signal(SIGPIPE, SIG_IGN); }
  /// A CA in ca.crt and a server certificate for `name` in tls.crt and tls.key.
  void certificates(const std::string& name, int days = 2) {
    openssl(
        "req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=ca "
        "-keyout " +
        path("ca.key") + " -out " + path("ca.crt"));
    openssl("req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=x -keyout " +
            path("tls.key") + " -out " + path("tls.csr"));
    openssl("x509 -req -in " + path("tls.csr") + " -CA " + path("ca.crt") + " -CAkey " +
            path("ca.key") + " -days " + std::to_string(days) + " -extfile " +
            file("ext", "subjectAltName=" + name) + " -out " + path("tls.crt"));
  }
  std::string asked(ProbeMode mode,
                    const ScriptedServer& server,
                    std::string ca = {},
                    std::string name = "localhost") {
    ProbeOptions options{mode, server.url(), std::move(name), std::move(ca), timeout};
    const auto result = ask(options);
    return result ? "good" : result.error().message;
  }

  /// A busy machine takes seconds to read the system's CAs. Tests of a server that hangs lower it.
  std::chrono::milliseconds timeout = 60s;
};

TEST_F(ProbeTest, StartupWantsAListener) {
  ProbeOptions options{.mode = ProbeMode::Startup, .timeout = 500ms};
  {
    ScriptedServer server({"hang"});
    options.address = server.url();
    EXPECT_TRUE(ask(options).ok());
  }
  const auto result = ask(options);
  ASSERT_FALSE(result.ok());
  EXPECT_NE(result.error().message.find("Connection refused"), std::string::npos)
      << result.error().message;
}

TEST_F(ProbeTest, LivenessAcceptsEveryServerThatAnswers) {
  for (const int status : {200, 204, 299, 429}) {
    ScriptedServer server({answer(status)});
    EXPECT_EQ(asked(ProbeMode::Liveness, server), "good") << status;
    EXPECT_EQ(server.requests(),
              (Lines{"GET /v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204 HTTP/1.1"}));
  }
  for (const int status : {500, 503, 301, 404}) {
    ScriptedServer server({answer(status)});
    EXPECT_EQ(asked(ProbeMode::Liveness, server),
              "the server answers with status " + std::to_string(status));
  }
}

TEST_F(ProbeTest, AStandbyThatWasAwayIsNotReadyYet) {
  ProbeOptions options{.timeout = 2000ms};
  options.hold_file = path("hold");
  const auto asked_with = [&](int status) {
    ScriptedServer server({answer(status)});
    options.address = server.url();
    return ask(options).ok();
  };
  EXPECT_TRUE(asked_with(429)) << "a new one is";
  ASSERT_TRUE(hold(options.hold_file).ok());
  EXPECT_FALSE(asked_with(429));
  EXPECT_TRUE(asked_with(200)) << "nobody has to send the leader anything";
  file("hold", "1");
  EXPECT_TRUE(asked_with(429)) << "long ago";
  file("hold", "99999999999999");
  EXPECT_TRUE(asked_with(429)) << "of another uptime of the machine";
}

TEST_F(ProbeTest, AStandbyThatWasAwayIsReadyOnceItsLeaderSendsItAnything) {
  const auto applied = [](int index) {
    const std::string body =
        "{\"is_self\":false,\"raft_committed_index\":99,\"raft_applied_index\":" +
        std::to_string(index) + "}";
    return "HTTP/1.1 200 X\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  };
  ProbeOptions options{.timeout = 4000ms};
  options.hold_file = path("hold");
  ASSERT_TRUE(hold(options.hold_file).ok());
  ScriptedServer server({answer(429), applied(41), applied(41), applied(43)});
  options.address = server.url();
  EXPECT_TRUE(ask(options).ok());
  EXPECT_EQ(server.requests().back(), "GET /v1/sys/leader HTTP/1.1");
  ScriptedServer silent({answer(429), "close"});
  options.address = silent.url();
  const auto result = ask(options);
  ASSERT_TRUE(result.is(ErrorKind::Conflict));
  EXPECT_NE(result.error().message.find("hears nothing from its leader yet"), std::string::npos)
      << result.error().message;
}

TEST_F(ProbeTest, LivenessTakesAnOpenPortWhereTheServerDoesNotAnswer) {
  timeout = 2s;
  for (const char* act : {"reset", "close", "nonsense\r\n", "hang"}) {
    ScriptedServer server({act});
    EXPECT_EQ(asked(ProbeMode::Liveness, server), "good") << act;
  }
  certificates("DNS:localhost");
  ScriptedServer server({answer(200)}, path("tls.crt"), path("tls.key"));
  EXPECT_EQ(asked(ProbeMode::Liveness, server, file("other.crt", "")), "good")
      << "a CA file being replaced";
}

TEST_F(ProbeTest, ReadinessAcceptsActiveAndStandbyOnly) {
  for (const int status : {200, 429, 473}) {
    ScriptedServer server({answer(status)});
    EXPECT_EQ(asked(ProbeMode::Readiness, server), "good") << status;
    EXPECT_EQ(server.requests(), (Lines{"GET /v1/sys/health HTTP/1.1"}));
  }
  for (const int status : {204, 472, 500, 501, 503}) {
    ScriptedServer server({answer(status)});
    EXPECT_EQ(asked(ProbeMode::Readiness, server),
              "the server answers with status " + std::to_string(status));
    EXPECT_EQ(server.connections(), status == 500 ? 2 : 1) << "an answer is an answer";
  }
}

TEST_F(ProbeTest, AServerOnItsWayToAnotherSealIsReadyAndLives) {
  const std::string leader =
      "HTTP/1.1 200 X\r\nConnection: close\r\n\r\n{\"raft_applied_index\":32}";
  for (const auto mode : {ProbeMode::Readiness, ProbeMode::Liveness}) {
    ScriptedServer server({answer(500), leader});
    EXPECT_EQ(asked(mode, server), "good");
    EXPECT_EQ(server.requests().back(), "GET /v1/sys/leader HTTP/1.1");
  }
  timeout = 2s;
  ScriptedServer busy({answer(500), "hang"});
  EXPECT_EQ(asked(ProbeMode::Liveness, busy), "good") << "a restart would seal it again";
}

TEST_F(ProbeTest, ReadinessAsksAgainAfterABrokenConnection) {
  ScriptedServer server({"reset", "close", answer(200)});
  EXPECT_EQ(asked(ProbeMode::Readiness, server), "good");
  EXPECT_EQ(server.connections(), 3);
  ScriptedServer broken({"close"});
  EXPECT_EQ(asked(ProbeMode::Readiness, broken), "the connection ended before an answer");
  EXPECT_EQ(broken.connections(), 3);
}

TEST_F(ProbeTest, AServerThatStartsIsAskedUntilItIsReady) {
  ScriptedServer server({answer(503), answer(503), answer(429)});
  ProbeOptions options{.address = server.url(), .timeout = 2000ms};
  options.patient = true;
  EXPECT_TRUE(ask(options).ok());
  EXPECT_EQ(server.requests().size(), 3U);
}

TEST_F(ProbeTest, ReadinessEndsInTime) {
  ScriptedServer server({"hang"});
  ProbeOptions options{.address = server.url(), .timeout = 200ms};
  const auto result = ask(options);
  EXPECT_TRUE(result.is(ErrorKind::Timeout));
  ScriptedServer unsecured({"hang"}, "x", "y");
  options.address = unsecured.url();
  EXPECT_TRUE(ask(options).is(ErrorKind::Timeout)) << "in the handshake, too";
}

TEST_F(ProbeTest, VerifiesTheCertificate) {
  certificates("DNS:localhost,IP:127.0.0.1");
  ScriptedServer server({answer(200)}, path("tls.crt"), path("tls.key"));
  EXPECT_EQ(asked(ProbeMode::Readiness, server, path("ca.crt")), "good");
  EXPECT_EQ(asked(ProbeMode::Readiness, server, path("ca.crt"), "127.0.0.1"), "good");
  EXPECT_EQ(asked(ProbeMode::Readiness, server, path("ca.crt"), ""), "good")
      << "the address is the name";
  EXPECT_EQ(asked(ProbeMode::Readiness, server, path("ca.crt"), "other.example"),
            "the certificate does not verify: hostname mismatch");
  EXPECT_EQ(asked(ProbeMode::Readiness, server, ""),
            "the certificate does not verify: unable to get local issuer certificate")
      << "never without verification";
  EXPECT_EQ(asked(ProbeMode::Readiness, server, path("absent")),
            "cannot read CA certificates from " + path("absent"));
}

TEST_F(ProbeTest, TlsConnectionsBreakLikeOthers) {
  certificates("DNS:localhost");
  ScriptedServer server({"reset", "close", answer(429)}, path("tls.crt"), path("tls.key"));
  EXPECT_EQ(asked(ProbeMode::Readiness, server, path("ca.crt")), "good");
  ScriptedServer plain({answer(400)});
  ProbeOptions options{
      .address = "https" + plain.url().substr(4), .ca_file = path("ca.crt"), .timeout = 2000ms};
  EXPECT_TRUE(ask(options).is(ErrorKind::Malformed)) << "a server without TLS";
}

TEST_F(ProbeTest, RefusesWhatIsNoAddress) {
  for (const char* address : {"",
                              "127.0.0.1:8200",
                              "ftp://x",
                              "https://",
                              "https://:8200",
                              "https://h:",
                              "https://h:0",
                              "https://h:99999",
                              "https://h:1x",
                              "https://[::1",
                              "https://[::1]x"}) {
    ProbeOptions options{.address = address, .timeout = 200ms};
    EXPECT_TRUE(ask(options).is(ErrorKind::Invalid)) << address;
  }
  ProbeOptions none{.timeout = 0ms};
  EXPECT_TRUE(ask(none).is(ErrorKind::Invalid));
}

TEST_F(ProbeTest, SaysWhyToTheKubelet) {
  ScriptedServer server({answer(503)});
  ProbeOptions options{.address = server.url() + "/ignored", .timeout = 1000ms};
  testing::internal::CaptureStdout();
  EXPECT_EQ(probe(options), 1);
  EXPECT_EQ(testing::internal::GetCapturedStdout(), "the server answers with status 503\n");
  options.mode = ProbeMode::Startup;
  EXPECT_EQ(probe(options), 0);
}

TEST(ProbeMode, HasThreeNames) {
  EXPECT_EQ(parse_probe_mode("startup"), ProbeMode::Startup);
  EXPECT_EQ(parse_probe_mode("liveness"), ProbeMode::Liveness);
  EXPECT_EQ(parse_probe_mode("readiness"), ProbeMode::Readiness);
  EXPECT_EQ(parse_probe_mode("Readiness"), std::nullopt);
}

}  // namespace probe_test
}  // namespace baokeeper::pod
