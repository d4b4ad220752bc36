// Shamir keys open the root key, and the static seal gets it. The keys and entries are those of two
// throw-away servers of OpenBao 2.6.2.
#include "../../../src/mover/vault/reseal.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/protobuf.hpp"

#include <gmock/gmock.h>

#include <array>

namespace baokeeper::mover {
namespace reseal_test {

using ::testing::HasSubstr;
using ::testing::Not;
using ::testing::StartsWith;

constexpr std::array<const char*, 5> kShares{"ZuXsDXVGKKZfgwlRYVoM6dEaC6/v5doHjRFtYY5za3z8",
                                             "MV9RTeLQmgGBQ4zDot3nLhfHxf6uoQyNgLVl2MVhwI+C",
                                             "gEAXn7lZNvkXVmcu8pEMUppbYJE5IQPhe/WDFVJn2g97",
                                             "EN7ENSBmfmXoLeaw+8+fb+tun8QpA7em13d75YeXCfQj",
                                             "COy85llR8+73hT2bw7Y78dvm3Z9mMitQzNuDlfR5nlp3"};
constexpr const char* kFirstInHex =
    "66e5ec0d754628a65f830951615a0ce9d11a0bafefe5da078d116d618e736b7cfc";
constexpr const char* kStoredForShares =
    "CkyvWqluATHZsZwaols0g2RnAXGFJFI2sIqdy5V/"
    "eNCSfrzaqXNOCbajXqbZmU1JrbP6itwQ2aS0JtQhpJCstAA+jjBQjaz5hAJ8VFpUKgA=";
constexpr const char* kOnlyKey = "U6xErP3T0G+f91H4mJP561IvlPb9inFajjEXXpDRhF0=";
constexpr const char* kStoredForOnlyKey =
    "Ckx4fXqxedCRZTMJsvm6OJGD4yHQPgT1GIkfHRiYGRFKvy35wlu9acfLwEy6ciYucmTwFsUO57XuyIYr/"
    "pVd1WdI5V1b4orK9fmngefBKgA=";

snapshot::Survey survey_with(const char* stored) {
  snapshot::Survey survey;
  survey.stored_keys = base64_decode(stored).value();
  survey.seal_config =
      R"({"type":"shamir","secret_shares":5,"secret_threshold":3,"stored_shares":1})";
  return survey;
}

Result<OpenedSeal> opened_by(const std::vector<std::string>& keys,
                             const char* stored = kStoredForShares) {
  return open_seal(survey_with(stored), std::vector<Secret>(keys.begin(), keys.end()));
}

TEST(Reseal, AnyThreeOfFiveSharesOpenIt) {
  for (std::size_t left_out = 0; left_out < 25; ++left_out) {
    std::vector<std::string> keys;
    for (std::size_t index = 0; index < kShares.size(); ++index) {
      if (index != left_out / 5 && index != left_out % 5) {
        keys.emplace_back(kShares.at(index));
      }
    }
    const auto opened = opened_by(keys);
    ASSERT_TRUE(opened.ok()) << left_out;
    EXPECT_THAT(opened->stored_keys.reveal(), StartsWith("[\""));
  }
  EXPECT_TRUE(opened_by({kShares[4], kFirstInHex, kShares[2]}).ok());
  EXPECT_TRUE(opened_by({kOnlyKey}, kStoredForOnlyKey).ok());
}

TEST(Reseal, TheDigestIsThatOfTheWholeKey) {
  const auto of = [](std::size_t first, std::size_t second, std::size_t third) {
    return digest_of(
               {Secret(kShares.at(first)), Secret(kShares.at(second)), Secret(kShares.at(third))})
        .value();
  };
  EXPECT_EQ(of(0, 1, 2), of(4, 3, 1));
  EXPECT_NE(of(0, 1, 2), digest_of({Secret(kShares[0]), Secret(kShares[1])}).value());
}

TEST(Reseal, SaysWhatIsWrongAndNamesNoKey) {
  const std::pair<std::vector<std::string>, const char*> rows[] = {
      {{kShares[0], kShares[1]}, "do not open the data"},
      {{kOnlyKey}, "do not open the data"},
      {{}, "do not open the data"},
      {{kShares[0], kShares[1], kFirstInHex}, "Unseal key 3 is the same as an earlier one"},
      {{kShares[0], "hvs.a-token", kShares[1]}, "Unseal key 2 is no unseal key"},
      {{kShares[0], kShares[1], kOnlyKey}, "Unseal key 3 is no unseal key"},
  };
  for (const auto& [keys, words] : rows) {
    const auto opened = opened_by(keys);
    ASSERT_FALSE(opened.ok()) << words;
    EXPECT_THAT(opened.error().message, HasSubstr(words));
    for (const std::string& key : keys) {
      EXPECT_THAT(opened.error().message, Not(HasSubstr(key)));
    }
  }
  EXPECT_THAT(opened_by({kOnlyKey}, "").error().message, HasSubstr("vault operator rekey"));
}

TEST(Reseal, TheStaticKeyOpensTheSameRootKey) {
  const auto opened = opened_by({kShares[0], kShares[1], kShares[2]}).value();
  const std::string key(32, 'k');
  const std::string entries =
      resealed_entries(survey_with(kStoredForShares), opened, Secret(key), "first").value();
  EXPECT_THAT(entries, HasSubstr(R"("secret_threshold":3,"stored_shares":0)"));
  EXPECT_THAT(entries, HasSubstr(R"("type":"static")"));
  EXPECT_THAT(entries, Not(HasSubstr(opened.stored_keys.reveal())));
  EXPECT_THAT(entries, Not(HasSubstr(opened.combined.reveal())));

  // The Shamir seal differs only in where it keeps the nonce.
  const std::string first = "\x0a" + entries.substr(0, entries.find("core/recovery-config") - 3);
  const auto blob = protobuf_bytes(protobuf_bytes(first, 1).at(0), 2).at(0);
  snapshot::Survey again;
  again.stored_keys = snapshot::protobuf_field(
      1, std::string(protobuf_bytes(blob, 2).at(0)) + std::string(protobuf_bytes(blob, 1).at(0)));
  EXPECT_EQ(open_seal(again, {Secret(base64_encode(key))}).value().stored_keys, opened.stored_keys);
  EXPECT_EQ(protobuf_bytes(protobuf_bytes(blob, 5).at(0), 3).at(0), "first");

  EXPECT_FALSE(resealed_entries(survey_with(kStoredForShares), opened, Secret("short"), "x").ok());
}

}  // namespace reseal_test
}  // namespace baokeeper::mover
