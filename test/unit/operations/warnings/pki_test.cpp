// Which issuers and CRLs are worth a warning, and what status keeps of them.
#include "../../../../src/operations/warnings/decide_pki.hpp"
#include "../../../../src/operations/warnings/next_status.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::operations::warnings {
namespace pki_test {

using std::chrono::days;
using std::chrono::hours;
using testing::HasSubstr;
using testing::IsEmpty;

constexpr Time kNow{days{20000}};

pki::Certificate authority(const std::string& name, int from, int to, const std::string& by = {}) {
  pki::Certificate made;
  made.subject = name;
  made.issuer = by.empty() ? name : by;
  made.not_before = kNow + days{from};
  made.not_after = kNow + days{to};
  return made;
}

Issuer issuer(const pki::Certificate& certificate, bool is_default) {
  return {"id", certificate.subject, is_default, true, certificate, {certificate}};
}

PkiVerdict verdict_on(const PkiMount& mount, const api::WarningSettings& settings = {}) {
  PkiVerdict verdict;
  judge_mount(mount, settings, kNow, verdict);
  return verdict;
}

std::string reason_of(const std::vector<api::Warning>& found) {
  return found.empty() ? "" : std::string(found.front().reason);
}

std::string of_issuers(std::vector<Issuer> issuers) {
  return reason_of(verdict_on({"pki/", std::move(issuers)}).issuers);
}

/// Of a CRL of three days with so many hours left.
std::string of_crl(int left, std::optional<CrlSettings> settings) {
  const pki::RevocationList crl{kNow + hours{left - 72}, kNow + hours{left}};
  return reason_of(
      verdict_on({"pki/", {issuer(authority("a", -9, 999), true)}, crl, settings}).crls);
}

TEST(WarningsOfPki, TheDefaultIssuerIsNamedThirtyDaysBeforeItMayStopIssuingOrInItsLastThird) {
  EXPECT_EQ(of_issuers({issuer(authority("a", -300, 121), true)}), "");
  EXPECT_EQ(of_issuers({issuer(authority("a", -300, 119), true)}), "IssuerExpiring");
  EXPECT_EQ(of_issuers({issuer(authority("a", -25, 35), true)}), "IssuerExpiring");
  EXPECT_EQ(of_issuers({issuer(authority("a", -300, 29), true)}), "IssuerExpiring");
  EXPECT_EQ(of_issuers({issuer(authority("a", -300, -1), true)}), "IssuerExpired");
  EXPECT_EQ(of_issuers({issuer(authority("a", -1, 8), true)}), "");
  EXPECT_EQ(of_issuers({issuer(authority("a", -7, 2), true)}), "IssuerExpiring");
  EXPECT_EQ(verdict_on({"pki/", {issuer(authority("a", -300, 121), true)}}).next_threshold,
            kNow + days{1});
}

TEST(WarningsOfPki, RolesSayWhenAnIssuerStopsIssuing) {
  const auto with_role = [](int from, int left, const PkiRole& role) {
    const auto found = verdict_on({.path = "pki/",
                                   .issuers = {issuer(authority("a", from, left), true)},
                                   .roles = {role},
                                   .has_all_roles = true})
                           .issuers;
    return found.empty() ? "" : found.front().message;
  };
  EXPECT_THAT(with_role(0, 31, {"web", "default"}), HasSubstr("32 days (role web)"));
  EXPECT_THAT(with_role(0, 45, {"web", "a", days{90}, days{90}}), HasSubstr("90 days"));
  EXPECT_EQ(with_role(0, 45, {"web", "other", days{90}, days{90}}), "");
  EXPECT_EQ(with_role(-300, 32, {"web", "default", hours{1}, days{1}}), "");
  EXPECT_THAT(with_role(-900, 390, {"web", "default", hours{1}, days{365}}), HasSubstr("365 days"));
}

TEST(WarningsOfPki, ARotationEndsTheWarningOnlyOnceTheNewIssuerIsTheDefault) {
  const auto old = authority("old", -300, 5);
  const auto next = authority("new", -1, 900);
  EXPECT_EQ(of_issuers({issuer(old, true), issuer(next, false)}), "IssuerExpiring");
  EXPECT_EQ(of_issuers({issuer(old, false), issuer(next, true)}), "");
}

TEST(WarningsOfPki, AnIssuerBesideTheDefaultCountsUntilAMonthAfterItsEnd) {
  const Issuer usual = issuer(authority("rsa", -400, 900), true);
  EXPECT_EQ(of_issuers({usual, issuer(authority("ec", -300, 5), false)}), "IssuerExpiring");
  EXPECT_EQ(of_issuers({usual, issuer(authority("ec", -300, -5), false)}), "IssuerExpired");
  EXPECT_EQ(of_issuers({usual, issuer(authority("ec", -300, -31), false)}), "");
  EXPECT_EQ(of_issuers({issuer(authority("only", -300, -99), false)}), "IssuerExpired");
  EXPECT_EQ(of_issuers({usual,
                        issuer(authority("ec", -300, 5), false),
                        issuer(authority("ec", -1, 400), false)}),
            "");
}

TEST(WarningsOfPki, AnIntermediateEndsWithItsRootUnlessThatWasRenewed) {
  Issuer below = issuer(authority("below", -300, 900, "root"), true);
  below.chain.push_back(authority("root", -3000, 5));
  const auto found = verdict_on({"pki/", {below}}).issuers;
  ASSERT_EQ(reason_of(found), "IssuerExpiring");
  EXPECT_THAT(found[0].message, HasSubstr("The CA root above the default issuer below"));
  below.chain.push_back(authority("root", -1, 3000));
  EXPECT_EQ(of_issuers({below}), "");
}

TEST(WarningsOfPki, CasThatSignedEachOtherAreJudgedToo) {
  Issuer one = issuer(authority("a", -300, 900, "b"), true);
  one.chain.push_back(authority("b", -300, 900, "a"));
  EXPECT_EQ(of_issuers({one}), "");
}

TEST(WarningsOfPki, ACrlCountsByWhetherItIsRebuilt) {
  const CrlSettings by_hand{false, false, hours{12}};
  const CrlSettings rebuilt{false, true, hours{12}};
  EXPECT_EQ(of_crl(25, by_hand), "");
  EXPECT_EQ(of_crl(23, by_hand), "CRLExpiring");
  EXPECT_EQ(of_crl(-1, by_hand), "CRLExpired");
  EXPECT_EQ(of_crl(11, rebuilt), "");
  EXPECT_EQ(of_crl(5, rebuilt), "CRLExpiring");
  EXPECT_EQ(of_crl(-100, CrlSettings{true, false, hours{12}}), "");
  EXPECT_EQ(of_crl(11, std::nullopt), "");
  EXPECT_EQ(of_crl(5, std::nullopt), "CRLExpiring");
}

TEST(WarningsOfPki, TheCommandOnlyRebuildsTheCrlAndQuotesItsMount) {
  const pki::RevocationList crl{kNow - hours{7}, kNow - hours{1}};
  const auto found = verdict_on({"my pki/", {issuer(authority("a", -9, 999), true)}, crl}).crls;
  ASSERT_EQ(found.size(), 1U);
  EXPECT_THAT(found[0].message, testing::EndsWith(": bao read 'my pki/crl/rotate'"));
}

TEST(WarningsOfPki, IgnoringANamespaceCoversItsMountsAndNoNeighbour) {
  api::WarningSettings settings;
  settings.ignored = {{api::WarningCheck::Issuers, "team/"}};
  const std::vector<Issuer> ending{issuer(authority("a", -300, 5), true)};
  EXPECT_THAT(verdict_on({"team/pki/", ending}, settings).issuers, IsEmpty());
  EXPECT_EQ(verdict_on({"team-b/pki/", ending}, settings).issuers.size(), 1U);
}

TEST(WarningsOfPki, AMountThatCannotBeReadKeepsItsWarning) {
  const api::Warning known{"CRLExpired", "team/pki/", "words", kNow, 7};
  api::WarningsStatus status{{known}, {}};
  put_mount_findings(status, api::WarningCheck::CRLs, {}, {"team/"});
  put_mount_findings(status, api::WarningCheck::Issuers, {}, {});
  put_mount_findings(
      status, api::WarningCheck::CRLs, {{"CRLExpired", "team/pki/", "new", kNow + days{1}, 7}}, {});
  EXPECT_EQ(status.active, std::vector{known});
  put_mount_findings(status, api::WarningCheck::CRLs, {}, {"other/"});
  EXPECT_THAT(status.active, IsEmpty());
}

TEST(WarningsOfPki, OfManyMountsStatusHasThoseThatExpireFirst) {
  std::vector<api::Warning> found;
  for (int mount = 50; mount > 0; --mount) {
    found.push_back({"IssuerExpiring", "pki" + std::to_string(mount) + "/", "", kNow, mount});
  }
  api::WarningsStatus status;
  put_mount_findings(status, api::WarningCheck::Issuers, found, {});
  ASSERT_EQ(status.active.size(), 9U);
  EXPECT_EQ(status.active.front().subject, "pki1/");
}

}  // namespace pki_test
}  // namespace baokeeper::operations::warnings
