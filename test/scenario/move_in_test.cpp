// What the stories of moves (stories/move_in) do not tell: that nobody but OpenBao ever sees
// the unseal keys of people, and that a bad network does not make them wrong.
#include "scenario/stage.hpp"

#include "baokeeper/telemetry/log.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace baokeeper::scenario {
namespace move_in_test {

constexpr const char* kCluster =
    R"(create c {"spec": {"moveFrom": {"caSecretRef": {"name": "old-ca"}, )"
    R"("tokenSecretRef": {"name": "old-token"}, "unsealKeysSecretRef": {"name": "old-keys"}, )"
    R"("addresses": ["https://openbao-0.openbao-internal.vault-old.svc:8200", )"
    R"("https://openbao-1.openbao-internal.vault-old.svc:8200", )"
    R"("https://openbao-2.openbao-internal.vault-old.svc:8200"]}}})";

/// Everything that was stored or logged since it was made, and names an unseal key.
class Leaks {
 public:
  explicit Leaks(World& world) {
    observer_ = world.server.store().observe([this](const sim::Change& change) {
      if (change.ref.resource != kube::kSecrets) {
        look(change.ref.text(), kube::json::serialize(*change.object));
      }
    });
    telemetry::capture(&lines_);
  }
  ~Leaks() { telemetry::capture(nullptr); }

  std::vector<std::string> found() {
    for (const auto& line : lines_) {
      look("log", line);
    }
    return found_;
  }
  bool any_log() const { return !lines_.empty(); }

 private:
  void look(const std::string& where, const std::string& text) {
    if (text.find(sim::kUnsealKey) != std::string::npos) {
      found_.push_back(where + ": " + text);
    }
  }

  std::shared_ptr<sim::Store::Observer> observer_;
  std::vector<std::string> lines_;
  std::vector<std::string> found_;
};

TEST(MoveIn, NobodyRepeatsUnsealKeys) {
  Stage stage;
  Leaks leaks(stage.world());
  stage.perform("old-cluster 3 2.6.2 shamir");
  stage.perform("old-keys 3 wrong");  // a refusal is where one would be repeated
  stage.perform(kCluster);
  stage.perform("run 3m");
  stage.perform("old-keys 3");
  EXPECT_THAT(stage.perform("until c moved AwaitingPromotion"),
              testing::HasSubstr("AwaitingPromotion"));
  stage.perform("ask c promote one");
  EXPECT_THAT(stage.perform("until c moved AwaitingRelease"), testing::HasSubstr("MoveHandedOver"));
  EXPECT_TRUE(leaks.any_log());
  EXPECT_THAT(leaks.found(), testing::IsEmpty());
}

class UnsealRequest : public testing::TestWithParam<sim::BaoFault> {};

TEST_P(UnsealRequest, ThatIsLostDoesNotMakeTheKeysWrong) {
  Stage stage;
  stage.perform("old-cluster 3 2.6.2 shamir");
  stage.perform("old-keys 3");
  bool spoiled = false;
  stage.world().life().bao.on_call([&spoiled](const sim::BaoCall& call) {
    const bool now = call.path == "sys/unseal" && !std::exchange(spoiled, true);
    return now ? GetParam() : sim::BaoFault::None;
  });
  stage.perform(kCluster);
  const auto trace = stage.perform("until c moved AwaitingPromotion");
  EXPECT_TRUE(spoiled);
  EXPECT_THAT(trace, testing::HasSubstr("Normal AwaitingPromotion"));
  EXPECT_THAT(trace, testing::Not(testing::HasSubstr("UnsealKeysRefused")));
}

INSTANTIATE_TEST_SUITE_P(MoveIn,
                         UnsealRequest,
                         testing::Values(sim::BaoFault::FailBefore,
                                         sim::BaoFault::LoseAnswer,
                                         sim::BaoFault::Hang));

}  // namespace move_in_test
}  // namespace baokeeper::scenario
