#include "baokeeper/snapshot/container_check.hpp"

#include "archive.hpp"

#include <gtest/gtest.h>

#include <fstream>
#include <random>
#include <set>
#include <sstream>

namespace baokeeper::snapshot {
namespace container_check_test {

/// What a real server of version 2.7.2 sent (test/contract/bao/snapshot_test.cpp).
const std::string& real_snapshot() {
  static const std::string bytes = [] {
    std::ifstream file("test/golden/snapshot/small.snap", std::ios::binary);
    std::ostringstream text;
    text << file.rdbuf();
    return text.str();
  }();
  return bytes;
}

struct Outcome {
  Verdict verdict;
  Facts facts;
};

Outcome check(std::string_view bytes, std::size_t piece = 4096, CheckLimits limits = {}) {
  ContainerCheck check(limits);
  while (!bytes.empty()) {
    const auto taken = bytes.substr(0, piece);
    bytes.remove_prefix(taken.size());
    if (!check.feed(taken)) {
      break;
    }
  }
  auto verdict = check.finish();
  return {verdict, verdict.ok() ? check.facts() : Facts{}};
}

std::string named(const Verdict& verdict) {
  return verdict.ok() ? "fine" : std::string(to_string(*verdict.doubt));
}

std::string verdict_of(const Files& files) { return named(check(gzip(tar(files))).verdict); }

TEST(ContainerCheck, ARealSnapshotIsRight) {
  const auto [verdict, facts] = check(real_snapshot());
  ASSERT_TRUE(verdict.ok()) << verdict.message;
  EXPECT_EQ(facts.bytes, real_snapshot().size());
  EXPECT_EQ(facts.digest, "sha256:" + sha256_hex(real_snapshot()));
  EXPECT_GT(facts.index, 10U);
  EXPECT_GT(facts.term, 0U);
  EXPECT_GT(facts.state_size, 10'000U);
  EXPECT_TRUE(facts.sealed_sums);
  EXPECT_EQ(facts.seal_key_id, "k1");
}

TEST(ContainerCheck, HowItComesInPiecesDoesNotMatter) {
  const auto whole = check(real_snapshot(), real_snapshot().size());
  for (const std::size_t piece : {1, 2, 3, 7, 511, 512, 513, 16'000}) {
    const auto pieces = check(real_snapshot(), piece);
    EXPECT_TRUE(pieces.verdict.ok());
    EXPECT_EQ(pieces.facts, whole.facts) << piece;
  }
}

TEST(ContainerCheck, EveryTruncationIsFound) {
  const std::string_view bytes = real_snapshot();
  for (std::size_t size = 0; size < bytes.size(); ++size) {
    ASSERT_EQ(named(check(bytes.substr(0, size), bytes.size()).verdict), "Truncated") << size;
  }
}

// Eight bits of each byte. What is not found must be harmless: what is compressed is the same. That
// is so for the date in gzip's header and for bits that fill up a byte.
TEST(ContainerCheck, EveryFlippedBitIsFoundOrHarmless) {
  const std::string content = gunzip(real_snapshot());
  ASSERT_FALSE(content.empty());
  std::set<std::size_t> harmless;
  for (std::size_t position = 0; position < real_snapshot().size(); ++position) {
    const bool edge = position < 64 || position + 64 > real_snapshot().size();
    for (unsigned bit = edge ? 0 : position % 8; bit < 8; bit += edge ? 1 : 8) {
      std::string bytes = real_snapshot();
      bytes[position] = static_cast<char>(bytes[position] ^ (1 << bit));
      if (check(bytes, bytes.size()).verdict.ok()) {
        ASSERT_EQ(gunzip(bytes), content) << position << " " << bit;
        harmless.insert(position);
      }
    }
  }
  EXPECT_LE(harmless.size(), 16U);
}

// The same below the compression, so that only the archive's own sums can tell.
TEST(ContainerCheck, EveryFlippedByteOfTheFilesIsFound) {
  const std::string content = gunzip(real_snapshot());
  const auto sealed = content.find("SHA256SUMS.sealed");
  ASSERT_NE(sealed, std::string::npos);
  std::size_t unseen = 0;
  for (std::size_t position = 0; position < content.size(); position += 3) {
    std::string spoiled = content;
    spoiled[position] = static_cast<char>(spoiled[position] ^ 0x20);
    if (check(gzip(spoiled), content.size()).verdict.ok()) {
      // Only the server that has the seal key can read the sealed sums; and the last byte of a
      // header's checksum is a blank or a zero, and means nothing.
      const bool filler = position % 512 == 155;
      EXPECT_TRUE(filler || position >= sealed + 512) << position;
      unseen += filler ? 0 : 1;
    }
  }
  EXPECT_LE(unseen, 191U / 3 + 1);
}

TEST(ContainerCheck, EveryTruncatedArchiveIsFound) {
  const std::string content = gunzip(real_snapshot());
  for (std::size_t size = 0; size < content.size(); size += 61) {
    ASSERT_FALSE(check(gzip(content.substr(0, size))).verdict.ok()) << size;
  }
}

TEST(ContainerCheck, WhatFollowsTheEndIsFound) {
  EXPECT_EQ(named(check(real_snapshot() + "x").verdict), "TrailingBytes");
  EXPECT_EQ(named(check(real_snapshot() + std::string(1, '\0')).verdict), "TrailingBytes");
  EXPECT_EQ(named(check(real_snapshot() + real_snapshot()).verdict), "TrailingBytes");
  const auto files = tar(files_of("state"));
  EXPECT_EQ(named(check(gzip(files + tar_file("meta.json", "{}"))).verdict), "TrailingBytes");
  EXPECT_EQ(named(check(gzip(files + std::string(9 * 1024, '\0'))).verdict), "fine")
      << "archives may be filled up with zeros";
}

TEST(ContainerCheck, WhatIsNoGzipIsFound) {
  EXPECT_EQ(named(check(R"({"errors":["permission denied"]})").verdict), "NotGzip");
  EXPECT_EQ(named(check("").verdict), "Truncated");
  EXPECT_EQ(named(check(gzip("")).verdict), "Truncated");
  EXPECT_EQ(named(check(gzip(std::string(5000, 'x'))).verdict), "NotTar");
}

TEST(ContainerCheck, AHandmadeSnapshotIsRight) {
  for (const std::size_t size : {1, 511, 512, 513, 100'000}) {
    EXPECT_EQ(verdict_of(files_of(std::string(size, 's'))), "fine") << size;
  }
  auto files = files_of("state");
  std::swap(files[0], files[2]);
  EXPECT_EQ(verdict_of(files), "fine") << "the order of the files says nothing";
}

TEST(ContainerCheck, SealedSumsThatNameNoUsableKeyAreStillRight) {
  const auto key_id = [](const std::string& sealed) {
    auto files = files_of("state");
    files.back() = {"SHA256SUMS.sealed", sealed};
    const auto [verdict, facts] = check(gzip(tar(files)));
    EXPECT_TRUE(verdict.ok());
    return facts.seal_key_id;
  };
  const std::string whole = "\x0a\x01x\x2a\x06\x08\x07\x1a\x02k1";
  EXPECT_EQ(key_id(whole), "k1");
  for (std::size_t size = 1; size < whole.size(); ++size) {
    EXPECT_EQ(key_id(whole.substr(0, size)), "") << size;
  }
  EXPECT_EQ(key_id("\x2a\x04\x1a\x02k\n"), "");
}

TEST(ContainerCheck, ASnapshotWithoutSealedSumsIsRightAndSaysSo) {
  auto files = files_of("state");
  files.pop_back();
  const auto [verdict, facts] = check(gzip(tar(files)));
  EXPECT_TRUE(verdict.ok());
  EXPECT_FALSE(facts.sealed_sums);
}

TEST(ContainerCheck, EveryMissingFileIsNamed) {
  for (const std::size_t index : {0, 1, 2}) {
    auto files = files_of("state");
    const auto name = files[index].first;
    files.erase(files.begin() + static_cast<std::ptrdiff_t>(index));
    const auto [verdict, facts] = check(gzip(tar(files)));
    EXPECT_EQ(named(verdict), "MissingMember");
    EXPECT_NE(verdict.message.find(name), std::string::npos) << verdict.message;
  }
}

TEST(ContainerCheck, FilesThatDoNotBelongAreFound) {
  for (std::size_t index = 0; index < 4; ++index) {
    auto files = files_of("state");
    files.push_back(files[index]);
    EXPECT_EQ(verdict_of(files), "DuplicateMember");
  }
  auto files = files_of("state");
  files.emplace_back("notes.txt", "x");
  EXPECT_EQ(verdict_of(files), "UnexpectedMember");
  files.back().first = std::string(100, 'n');
  EXPECT_EQ(verdict_of(files), "UnexpectedMember");
  files.back().first = "./meta.json";
  EXPECT_EQ(verdict_of(files), "UnexpectedMember");
  files.pop_back();
  for (const char type : {'1', '2', '5', 'L', 'x', 'g'}) {
    EXPECT_EQ(named(check(gzip(tar_header("meta.json", 0, type) + tar(files))).verdict),
              "UnexpectedMember")
        << type;
  }
}

TEST(ContainerCheck, SumsThatDoNotFitAreFound) {
  auto files = files_of("state");
  const std::string sums = files[2].second;
  const auto with = [&](const std::string& text) {
    files[2].second = text;
    return verdict_of(files);
  };
  EXPECT_EQ(with(""), "SumsUnreadable");
  EXPECT_EQ(with("x"), "SumsUnreadable");
  EXPECT_EQ(with(sums.substr(0, sums.find('\n') + 1)), "SumsUnreadable") << "only one of the two";
  EXPECT_EQ(with(sums + sums), "SumsUnreadable");
  EXPECT_EQ(with(sums + sha256_hex("") + "  more\n"), "SumsUnreadable");
  EXPECT_EQ(with(sums + "\n"), "SumsUnreadable");
  EXPECT_EQ(with(sums.substr(0, sums.size() - 1)), "fine") << "without the last end of line";
  EXPECT_EQ(with(sums_of("{}", "state")), "SumMismatch");
  EXPECT_EQ(with(sums_of(files[0].second, "State")), "SumMismatch");
}

TEST(ContainerCheck, MetaThatDoesNotFitIsFound) {
  const auto with = [](const std::string& meta) {
    return verdict_of(
        {{"meta.json", meta}, {"state.bin", "state"}, {"SHA256SUMS", sums_of(meta, "state")}});
  };
  EXPECT_EQ(with(meta_of("state")), "fine");
  EXPECT_EQ(with(meta_of("state!")), "SizeMismatch");
  EXPECT_EQ(with(""), "MetaUnreadable");
  EXPECT_EQ(with("[]"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":2,"Index":1,"Term":1,"Size":5})"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":1,"Index":0,"Term":1,"Size":5})"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":1,"Index":1,"Size":5})"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":1,"Index":1,"Term":"1","Size":5})"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":1,"Index":-1,"Term":1,"Size":5})"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":1,"Index":1.5,"Term":1,"Size":5})"), "MetaUnreadable");
  EXPECT_EQ(with(R"({"Version":1,"Index":1,"Term":1,"Size":5})"), "fine");
}

TEST(ContainerCheck, ASnapshotWithoutStateIsNone) {
  EXPECT_EQ(verdict_of(files_of("")), "MetaUnreadable") << "Size is 0";
}

TEST(ContainerCheck, WhatIsTooLargeIsFoundBeforeItIsRead) {
  const auto bytes = gzip(tar(files_of(std::string(100'000, 's'))));
  EXPECT_EQ(named(check(bytes, 64, {.state_size = 99'999}).verdict), "TooLarge");
  EXPECT_EQ(named(check(bytes, 64, {.state_size = 100'000}).verdict), "fine");
  EXPECT_EQ(named(check(bytes, 64, {.bytes = bytes.size() - 1}).verdict), "TooLarge");
  EXPECT_EQ(named(check(bytes, 64, {.bytes = bytes.size()}).verdict), "fine");
  // A header alone: the gigabytes need not follow.
  EXPECT_EQ(named(check(gzip(tar_header("meta.json", std::uint64_t{7} << 30))).verdict),
            "TooLarge");
}

// Octal digits end at 8 GiB. Go's archive/tar says more in an extended header, GNU tar as a number.
TEST(ContainerCheck, AStateAboveEightGibibytesIsRead) {
  constexpr std::uint64_t kSize = std::uint64_t{20} << 30;
  const std::string record = fmt::format("20 size={}\n", kSize);
  ASSERT_EQ(record.size(), 20U);
  const auto extended = tar_header("PaxHeaders.0/state.bin", record.size(), 'x') + record +
                        std::string(512 - record.size(), '\0') + tar_header("state.bin", 0);
  EXPECT_EQ(named(check(gzip(extended)).verdict), "Truncated") << "that much is still to come";
  EXPECT_EQ(named(check(gzip(extended), 7).verdict), "Truncated");
  EXPECT_EQ(named(check(gzip(extended), 4096, {.state_size = kSize - 1}).verdict), "TooLarge");

  const auto numbered = with_binary_size(tar_header("state.bin", 0), kSize);
  EXPECT_EQ(named(check(gzip(numbered)).verdict), "Truncated");
  EXPECT_EQ(named(check(gzip(numbered), 4096, {.state_size = kSize - 1}).verdict), "TooLarge");
  EXPECT_EQ(named(check(gzip(numbered), 4096, {.state_size = kSize}).verdict), "Truncated");
}

TEST(ContainerCheck, AnExtendedHeaderChangesTheSizeAlone) {
  const std::string state(100'000, 's');
  const auto with = [&state](std::string record) {
    std::string archive;
    for (const auto& [name, content] : files_of(state)) {
      if (name == "state.bin") {
        archive += tar_header("x", record.size(), 'x') + record;
        archive.append((512 - record.size() % 512) % 512, '\0');
      }
      archive += tar_file(name, content);
    }
    return named(check(gzip(archive + kTarEnd)).verdict);
  };
  EXPECT_EQ(with("15 size=100000\n"), "fine");
  EXPECT_EQ(with("10 mtime=1\n"), "NotTar") << "a length that is none";
  EXPECT_EQ(with("11 mtime=1\n"), "fine");
  EXPECT_EQ(with("14 size=1000x\n"), "NotTar");
  EXPECT_EQ(with("16 path=meta.js\n"), "UnexpectedMember");
  EXPECT_EQ(with("99 size=100000\n"), "NotTar");
  EXPECT_EQ(with("size"), "NotTar");
}

TEST(ContainerCheck, AHeaderWithAWrongChecksumIsFound) {
  std::string archive = tar(files_of("state"));
  archive[100] = '7';
  EXPECT_EQ(named(check(gzip(archive)).verdict), "NotTar");
}

TEST(ContainerCheck, AfterADoubtNothingIsRead) {
  ContainerCheck check;
  EXPECT_FALSE(check.feed("no snapshot"));
  EXPECT_FALSE(check.feed(real_snapshot()));
  EXPECT_EQ(named(check.finish()), "NotGzip");
}

// Whatever comes, there is a verdict, and a doubt has a sentence.
TEST(ContainerCheck, AnythingGetsAVerdict) {
  std::mt19937 random(20261128);
  for (int round = 0; round < 3000; ++round) {
    std::string content(random() % 4000, '\0');
    for (char& c : content) {
      c = static_cast<char>(random());
    }
    if (round % 2 == 0) {
      content = tar_header(round % 4 == 0 ? "meta.json" : "state.bin", random() % 3000) + content;
    }
    const auto bytes = round % 3 == 0 ? content : gzip(content);
    const auto verdict = check(bytes, 1 + random() % 5000).verdict;
    ASSERT_FALSE(verdict.ok());
    ASSERT_TRUE(verdict.message.ends_with(".")) << verdict.message;
    ASSERT_FALSE(to_string(*verdict.doubt).empty());
  }
}

}  // namespace container_check_test
}  // namespace baokeeper::snapshot
