#include "transfer/part_sender.hpp"

#include "coro.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <set>

namespace baokeeper::objectstore {
namespace part_sender_test {

using std::chrono::seconds;

/// `parts` × 10 bytes, at once or one piece a second.
class Tens final : public Content {
 public:
  Tens(async::Clock& clock, int parts, seconds pace = {})
      : clock_(clock), left_(parts), pace_(pace) {}
  async::Task<Result<std::string>> next() override {
    if (pace_ > seconds{0}) {
      co_await clock_.sleep_for(pace_);
    }
    ++asked;
    co_return left_-- > 0 ? std::string("0123456789") : std::string();
  }
  int asked = 0;

 private:
  async::Clock& clock_;
  int left_;
  seconds pace_;
};

/// Takes two seconds for each part; part `bad` fails.
class SlowSink final : public PartSink {
 public:
  explicit SlowSink(async::Clock& clock) : clock_(clock) {}
  async::Task<Result<Done>> send_part(Part part) override {
    most = std::max(most, ++now);
    buffers.insert(part.bytes->data());
    EXPECT_EQ(*part.bytes, "0123456789");
    EXPECT_EQ(to_hex(part.digest), sha256_hex("0123456789"));
    co_await clock_.sleep_for(seconds{2});
    --now;
    if (part.number == bad) {
      co_return make_error(ErrorKind::Forbidden, "no");
    }
    ++sent;
    co_return Done{};
  }
  unsigned bad = 0;
  int now = 0;
  int most = 0;
  int sent = 0;
  std::set<const char*> buffers;

 private:
  async::Clock& clock_;
};

struct PartSenderTest : test::CoroTest {
  async::Task<Result<Done>> run(Tens& content, unsigned at_once) {
    PartFiller filler(content, PartPlan{10, most}, Algorithm::Sha256);
    Result<Part> first = co_await filler.fill();
    if (!first.ok()) {
      co_return first.error();
    }
    PartSender sender(context, filler, sink, at_once);
    auto sending = sender.run(std::move(*first));
    const Result<Done> done = co_await std::move(sending);
    total = filler.total();
    co_return done;
  }
  SlowSink sink{clock};
  std::uint64_t total = 0;
  unsigned most = kMostParts;
};

CORO_TEST_F(PartSenderTest, AsManyAtOnceAsAllowedInAsManyBuffers) {
  for (const int at_once : {1, 3}) {
    Tens content(clock, 9);
    sink.most = 0;
    sink.sent = 0;
    sink.buffers.clear();
    const async::TimePoint began = clock.now();
    const auto done = co_await run(content, at_once);
    CO_ASSERT_OK(done);
    EXPECT_EQ(sink.sent, 9);
    EXPECT_EQ(sink.most, at_once);
    EXPECT_EQ(sink.buffers.size(), static_cast<std::size_t>(at_once));
    EXPECT_EQ(clock.now() - began, seconds{18 / at_once});
    EXPECT_EQ(total, 90u);
  }
}

CORO_TEST_F(PartSenderTest, TheNextFillsWhileOthersAreOnTheirWay) {
  Tens content(clock, 5, seconds{2});
  const async::TimePoint began = clock.now();
  const auto done = co_await run(content, 2);
  CO_ASSERT_OK(done);
  EXPECT_LE(clock.now() - began, seconds{14})
      << "2 s for each piece and the end, and the last part";
}

CORO_TEST_F(PartSenderTest, MorePartsThanAStoreTakesAreTold) {
  Tens content(clock, 1000);
  most = 7;
  const auto done = co_await run(content, 3);
  CO_ASSERT_FALSE(done.ok());
  EXPECT_EQ(problem_of(done.error()), Problem::TooLarge);
  EXPECT_NE(done.error().message.find("the 7 parts of 10 bytes"), std::string::npos);
  EXPECT_LE(sink.sent, 7);
}

CORO_TEST_F(PartSenderTest, TheFirstErrorEndsItAll) {
  Tens content(clock, 1000);
  sink.bad = 4;
  const auto done = co_await run(content, 3);
  EXPECT_TRUE(done.is(ErrorKind::Forbidden));
  EXPECT_LE(sink.sent, 6);
  EXPECT_LE(content.asked, 8);
}

}  // namespace part_sender_test
}  // namespace baokeeper::objectstore
