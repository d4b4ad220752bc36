// The lines are those of OpenBao 2.6.2 and 2.7.2.
#include "../../../src/pod/setup_log.hpp"

#include "baokeeper/base/duration.hpp"

#include <gtest/gtest.h>

namespace baokeeper::pod {
namespace setup_log_test {

/// What is found in `log`, which arrives byte by byte.
std::string found_in(std::string_view log) {
  SetupLog reader;
  std::string found;
  for (std::size_t at = 0; at < log.size(); ++at) {
    for (const SetupEvent& event : reader.read(log.substr(at, 1))) {
      found += event.kind == SetupEvent::Kind::Started ? "started " + format_rfc3339(event.at)
               : event.kind == SetupEvent::Kind::FailedAsLeader ? "leader: " + event.error
                                                                : "standby: " + event.error;
      found += "\n";
    }
  }
  return found;
}

TEST(SetupLog, ReadsBothFormats) {
  EXPECT_EQ(found_in(R"(2027-01-15T08:00:00.917Z [INFO]  core: post-unseal setup starting
2027-01-15T08:00:01.866Z [ERROR] core: post-unseal setup failed: error="unable to open \"stderr\""
2027-01-15T08:00:02.000Z [ERROR] core: post-unseal setup failed during init: error=EOF
{"@level":"info","@message":"post-unseal setup starting","@module":"core","@timestamp":"2027-01-15T09:00:03.544212+01:00"}
{"@level":"error","@message":"read-only post-unseal setup failed","@module":"core","error":"a \u003e b"}
)"),
            "started 2027-01-15T08:00:00Z\nleader: unable to open \"stderr\"\nleader: EOF\n"
            "started 2027-01-15T08:00:03Z\nstandby: a > b\n");
}

TEST(SetupLog, NamesTheAuditFileThatDoesNotOpen) {
  EXPECT_EQ(found_in(R"(T [ERROR] core: sanity check failed; unable to open "/a/log" for writing
T [ERROR] core: read-only post-unseal setup failed: error="failed to setup audit table"
)"),
            "standby: failed to setup audit table: sanity check failed; unable to open \"/a/log\" "
            "for writing\n");
}

TEST(SetupLog, TakesTheFirstOfSeveralErrors) {
  EXPECT_EQ(found_in("T [ERROR] core: post-unseal setup failed:\n  error=\n"
                     "  | 2 errors occurred:\n  | \t* first\n  | \t* second\n"),
            "leader: * first\n");
}

TEST(SetupLog, IgnoresInterruptionsAndQuotations) {
  EXPECT_EQ(found_in(R"(T [ERROR] core: post-unseal setup failed: error="context canceled"
T [ERROR] core: post-unseal setup failed: error="leadership lost while committing log"
T [ERROR] secrets.kv: path="T [ERROR] core: post-unseal setup failed: error=x"
T [ERROR] core: failed to audit request: path="post-unseal setup failed"
T [WARN]  core: post-unseal upgrade seal keys failed: error="no recovery key found"
{"@level":"error","@message":"post-unseal setup failed","@module":"plugin","x":{"@module":"core"}}
{"@module":"core"
)"),
            "");
}

TEST(SetupLog, KeepsSecretsOut) {
  EXPECT_EQ(found_in("T [ERROR] core: post-unseal setup failed: error=\"option headers differs: "
                     "hunter2\"\n"),
            "leader: option headers differs: [not shown]\n");
}

}  // namespace setup_log_test
}  // namespace baokeeper::pod
