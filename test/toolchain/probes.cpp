// Does the compiler in use build coroutines of these shapes correctly? Some compilers do not: g++
// 12 ends with an illegal instruction where co_await stands in a condition. What the program writes
// plainly because it works is proven here, over Asio's own awaitables: co_await in a condition
// (G1), in an argument list and beside temporaries (G2), under ?: and && (G4), and with braced
// lists in the awaited call (G5). The others are the rows of docs/coroutines.md. A probe fails by a
// wrong count of constructions and destructions, by a wrong value, by a crash, or by a sanitizer's
// report.
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/this_coro.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <fmt/format.h>

#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <cstring>
#include <map>
#include <memory>
#include <stdexcept>
#include <string>
#include <tuple>
#include <vector>

namespace {

namespace asio = boost::asio;
template <class T>
using Task = asio::awaitable<T>;

int failures = 0;

void expect(bool condition, const char* what) {
  if (!condition) {
    std::printf("failed: %s\n", what);
    ++failures;
  }
}

/// Knows how many of it live, and whether it is the object that was constructed at its address.
class Tracked {
 public:
  explicit Tracked(std::string text = "a text too long for the small string buffer")
      : text_(std::move(text)) {
    born();
  }
  Tracked(const Tracked& other) : text_(other.text_) { born(); }
  Tracked(Tracked&& other) noexcept : text_(std::move(other.text_)) { born(); }
  Tracked& operator=(const Tracked&) = default;
  Tracked& operator=(Tracked&&) = default;
  ~Tracked() {
    expect(self_ == this, "an object is destroyed where none was constructed, or twice");
    self_ = nullptr;
    --living;
  }
  const std::string& text() const { return text_; }

  static int living;

 private:
  void born() {
    self_ = this;
    ++living;
  }
  Tracked* self_ = nullptr;
  std::string text_;
};
int Tracked::living = 0;

/// Really leaves the coroutine and comes back through the reactor.
Task<void> suspend() {
  const auto executor = co_await asio::this_coro::executor;
  co_await asio::post(executor, asio::use_awaitable);
}

Task<bool> answer(bool value) {
  co_await suspend();
  co_return value;
}

Task<std::size_t> length(Tracked tracked) {
  co_await suspend();
  co_return tracked.text().size();
}

Task<int> entries(std::vector<std::pair<std::string, Tracked>> list) {
  co_await suspend();
  co_return static_cast<int>(list.size());
}

// G1: co_await in a condition, in a coroutine without another local.
Task<void> await_in_if() {
  if (co_await answer(true)) co_return;
  expect(false, "G1: if (co_await true) took the other branch");
}
int countdown = 3;
Task<bool> more() {
  co_await suspend();
  co_return countdown-- > 0;
}
Task<void> await_in_while() {
  while (co_await more()) co_await suspend();
}
Task<void> await_in_switch() {
  switch (co_await length(Tracked("four"))) {
    case 4:
      co_return;
    default:
      expect(false, "G1: switch (co_await) took another case");
  }
}
Task<void> g1() {
  co_await await_in_if();
  co_await await_in_while();
  expect(countdown == -1, "G1: while (co_await) stopped at another time");
  co_await await_in_switch();
}

// G2: temporaries with destructors in the awaited call.
Task<void> g2() {
  const std::string name = "name";
  const auto size = co_await length(Tracked(std::string("prefix of some length ") + name));
  expect(size == 26, "G2: an argument arrived changed");
  const auto sum = co_await length(Tracked(name)) + co_await length(Tracked(name + name));
  expect(sum == 12, "G2: two awaited calls in one expression");
}

// G3: a capturing lambda that is a coroutine, kept alive as the rule demands. (Not kept alive, it
// is wrong with every compiler.)
Task<void> g3() {
  const Tracked captured;
  const auto lambda = [captured](int number) -> Task<int> {
    co_await suspend();
    co_return static_cast<int>(captured.text().size()) + number;
  };
  const int got = co_await lambda(1);
  expect(got == static_cast<int>(captured.text().size()) + 1, "G3: a capture arrived changed");
}

// G4: co_await in a conditional expression and beside &&.
Task<void> g4() {
  const bool choose = co_await answer(true);
  const auto size = choose ? co_await length(Tracked("four")) : co_await length(Tracked("others"));
  expect(size == 4, "G4: ?: gave the other value");
  const bool both = co_await answer(true) && co_await answer(false);
  expect(!both, "G4: && gave another value");
  int evaluated = 0;
  const auto word = [&evaluated](const char* text) {
    ++evaluated;
    return std::string(text);
  };
  co_await length(choose ? Tracked(word("taken").c_str()) : Tracked(word("not taken").c_str()));
  expect(evaluated == 1, "G4: both sides of ?: in an awaited call were evaluated");
}

// G5: braced lists in the awaited call.
Task<void> g5() {
  const int count =
      co_await entries({{"a", Tracked("1")}, {"b", Tracked("2")}, {"c", Tracked("3")}});
  expect(count == 3, "G5: a braced list arrived changed");
}

// G6: co_return and compile-time formatting in catch.
Task<std::string> text_of_failure() {
  try {
    co_await suspend();
    throw std::runtime_error("broken");
  } catch (const std::exception& error) {
    co_return fmt::format(FMT_STRING("{} after {}"), error.what(), 1);
  }
}
Task<void> g6() {
  const auto text = co_await text_of_failure();
  expect(text == "broken after 1", "G6: co_return in catch gave another value");
}

// G7: locals with more than the usual alignment. Asio's frames come from an operator new that knows
// of 16 bytes only, and clang 19 places an alignas(64) local as if the frame were aligned, so this
// row does bite: the lint test forbids alignas, and this holds the rest.
template <std::size_t Alignment>
struct alignas(Alignment) Aligned {
  unsigned char bytes[Alignment] = {};
};
template <std::size_t Alignment>
Task<bool> local_is_aligned() {
  Aligned<Alignment> local;
  co_await suspend();
  volatile auto address = reinterpret_cast<std::uintptr_t>(&local);
  co_return address % Alignment == 0;
}
Task<void> g7() {
  const bool usual = co_await local_is_aligned<16>();
  expect(usual, "G7: a local of the usual alignment lies unaligned in the frame");
  const bool more = co_await local_is_aligned<64>();
  std::printf("G7: alignas(64) in a frame %s\n", more ? "happens to be aligned" : "is not aligned");
}

// G8: many locals with destructors across awaits.
Task<void> g8() {
  const Tracked a("a"), b("b"), c("c"), d("d"), e("e"), f("f"), g("g"), h("h"), i("i"), j("j");
  const auto first = co_await length(a);
  const Tracked k("k"), l("l"), m("m"), n("n"), o("o"), p("p"), q("q"), r("r"), s("s"), t("t");
  const auto second = co_await length(t);
  const std::string all = a.text() + b.text() + c.text() + d.text() + e.text() + f.text() +
                          g.text() + h.text() + i.text() + j.text() + k.text() + l.text() +
                          m.text() + n.text() + o.text() + p.text() + q.text() + r.text() +
                          s.text() + t.text();
  co_await suspend();
  expect(first + second == 2 && all == "abcdefghijklmnopqrst",
         "G8: a local changed across co_await");
}

// G9: structured bindings with destructors, in a loop.
Task<std::tuple<int, Tracked>> numbered(int number) {
  co_await suspend();
  co_return std::tuple<int, Tracked>(number, Tracked());
}
Task<void> g9() {
  int sum = 0;
  for (int i = 0; i < 5; ++i) {
    auto [number, tracked] = co_await numbered(i);
    if (number == 2) {
      continue;
    }
    sum += number;
    expect(Tracked::living == 1, "G9: a binding leaked or was destroyed early");
  }
  expect(sum == 8, "G9: a binding changed");
}

Task<void> (*const kProbes[])() = {g1, g2, g3, g4, g5, g6, g7, g8, g9};

}  // namespace

int main(int argc, char** argv) {
  const int number = argc == 2 && argv[1][0] == 'G' ? std::atoi(argv[1] + 1) : 0;
  if (number < 1 || number > 9) {
    std::fprintf(stderr, "usage: %s G1..G9\n", argv[0]);
    return 2;
  }
  bool finished = false;
  {
    asio::io_context context{1};
    asio::co_spawn(context, kProbes[number - 1](), [&finished](std::exception_ptr thrown) {
      expect(!thrown, "an exception left the probe");
      finished = true;
    });
    context.run();
  }
  expect(finished, "the probe never ended");
  expect(Tracked::living == 0, "objects were leaked or destroyed twice");
  std::printf("%s: %s\n", argv[1], failures == 0 ? "ok" : "FAILED");
  return failures == 0 ? 0 : 1;
}
