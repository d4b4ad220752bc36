// A snapshot for a reader's copy: what it keeps, and that it is a whole archive of the size it
// says.
#include "baokeeper/snapshot/graft.hpp"

#include "archive.hpp"

#include "baokeeper/snapshot/container_check.hpp"

#include <gtest/gtest.h>

namespace baokeeper::snapshot {
namespace graft_test {

std::string varint(std::size_t number) {
  std::string bytes;
  for (; number >= 0x80; number >>= 7U) {
    bytes += static_cast<char>((number & 0x7fU) | 0x80U);
  }
  return bytes + static_cast<char>(number);
}

std::string entry(const std::string& key, const std::string& value) {
  const std::string message =
      "\x0a" + varint(key.size()) + key + "\x12" + varint(value.size()) + value;
  return varint(message.size()) + message;
}

std::string archive_of(const std::string& state) { return gzip(tar(files_of(state))); }

Result<Survey> surveyed(const std::string& bytes) {
  Surveyor surveyor;
  const auto fed = surveyor.feed(bytes);
  RETURN_IF_ERROR(fed);
  return surveyor.finish();
}

std::string grafted(const std::string& bytes, const std::string& recovery, std::size_t piece) {
  Graft graft(surveyed(bytes).value(), recovery);
  std::string made;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    made += graft.feed(std::string_view(bytes).substr(at, piece)).value();
  }
  made += graft.finish().value();
  EXPECT_EQ(made.size(), graft.size());
  ContainerCheck check;
  check.feed(made);
  EXPECT_EQ(check.finish().message, "");
  return untar(gunzip(made)).at("state.bin");
}

TEST(Graft, KeepsTheSecretsAndNothingThatLetsSomebodyInOrActs) {
  const std::string kept = entry("core/keyring", "k") + entry("sys/token/salt", "s") +
                           entry("logical/1/auth/a", std::string(200'000, 'v')) +
                           entry("namespaces/2/logical/3/sys/expire/a", "v");
  std::string dropped = entry("core/recovery-key", "old") + entry("core/recovery-config", "old");
  for (const std::string start : {"", "namespaces/2/"}) {
    for (const auto* key :
         {"auth/4/user/u", "sys/token/id/h", "sys/expire/id/a", "core/audit", "sys/quotas/q"}) {
      dropped += entry(start + key, "x");
    }
  }
  const std::string recovery = entry("core/recovery-config", "c") + entry("core/recovery-key", "k");
  ASSERT_EQ(surveyed(archive_of(kept + recovery))->recovery, recovery);
  for (const std::size_t piece : {1U, 100U, 1U << 20U}) {
    EXPECT_EQ(grafted(archive_of(dropped + kept + dropped), recovery, piece), kept + recovery);
  }
}

TEST(Graft, KnowsItsSizeAtTheEdgesOfItsBlocks) {
  for (std::size_t size = 61'000; size < 64'000; size += 256) {
    const std::string state = entry("logical/1/a", std::string(size, 'v'));
    EXPECT_EQ(grafted(archive_of(state), "", 4096), state);
  }
}

TEST(Graft, AServerWithoutARecoveryKeyHasNothingToGive) {
  EXPECT_EQ(surveyed(archive_of(entry("core/recovery-config", "c")))->recovery, "");
}

TEST(Graft, RefusesDataThatIsNoRowOfEntries) {
  const std::string whole = entry("core/keyring", "key");
  for (const std::string& state : {whole.substr(0, whole.size() - 1),
                                   whole + std::string(12, '\xff'),
                                   varint(std::size_t{1} << 40U) + whole,
                                   std::string("\x02\x12\x01"),
                                   std::string("\x02\x0a\x7f")}) {
    EXPECT_TRUE(surveyed(archive_of(state)).is(ErrorKind::Malformed));
  }
}

TEST(Graft, TheSealProbeHasTheChecksumsAndCanNeverBeRestored) {
  const std::string state = entry("core/keyring", "key");
  const auto original = untar(tar(files_of(state)));
  const std::string probe = seal_probe(surveyed(archive_of(state)).value());
  const auto files = untar(gunzip(probe));
  EXPECT_EQ(files.at("SHA256SUMS.sealed"), original.at("SHA256SUMS.sealed"));
  EXPECT_EQ(files.at("SHA256SUMS"), original.at("SHA256SUMS"));
  EXPECT_EQ(files.at("state.bin"), "");
}

}  // namespace graft_test
}  // namespace baokeeper::snapshot
