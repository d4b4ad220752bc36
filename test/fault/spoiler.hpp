// Makes one thing go wrong in one run of a story. Points are counted over every life of the
// operator. Lifetime: outlives the lives it was attached to. Reactor thread only.
#pragma once

#include "fault/spoil.hpp"
#include "scenario/world.hpp"

#include <functional>
#include <map>
#include <string>
#include <utility>
#include <vector>

namespace baokeeper::fault {

class Spoiler {
 public:
  explicit Spoiler(Spoil spoil) : spoil_(spoil) {}
  Spoiler(const Spoiler&) = delete;

  /// Makes this the thing that goes wrong, at a point that is counted from now.
  void arm(Spoil spoil);
  /// While rehearsing, nothing is counted and nothing spoiled: what another story is about.
  void rehearse(bool yes) { rehearsing_ = yes; }
  /// Asked at each point of an unspoiled run; where it says yes, that point is spoiled.
  std::function<bool(const Spoil&)> branch;

  /// Before the first request of a life.
  void attach(scenario::OperatorLife& life);
  /// Between two steps of time: does to the world what is due. True when the operator has crashed
  /// or lost its lease, and another one is to be started.
  bool act(scenario::World& world);

  /// The operator that runs came after a crash and still gets old lists.
  bool blind() const { return blind_; }
  bool elected_later_version() const { return elected_later_version_; }

  const Spoil& spoil() const { return spoil_; }
  /// Of all lives of the operator, to the API server.
  std::size_t writes() const { return writes_; }
  /// When an operator last changed something in OpenBao.
  async::TimePoint called_at() const { return called_at_; }
  /// What was spoiled; "" when the point was never reached.
  const std::string& hit() const { return hit_; }
  async::TimePoint began_at() const { return began_at_; }
  /// How many answers to sys/init, which alone carry a root token, were on their way to their
  /// Secret when the point was reached.
  int tokens_at_risk() const { return tokens_at_risk_; }
  /// Writes that an operator began after it had lost its lease.
  const std::vector<std::string>& unfenced() const { return unfenced_; }

 private:
  using What = std::function<std::string()>;

  std::optional<sim::Fault> fault_of(const scenario::OperatorLife& life, const sim::Call& call);
  sim::BaoFault fault_of(const scenario::OperatorLife& life, const sim::BaoCall& call);
  void begin(scenario::World& world);
  void end(scenario::World& world);
  bool is_news(const scenario::OperatorLife& life, std::string read);
  /// Counts a point, and gives what goes wrong there; `what` tells what the operator does there.
  Spoil::Kind pass(Place place, const What& what);

  Spoil spoil_;
  std::map<Place, std::size_t> counts_;
  std::map<std::string, std::uint64_t> read_at_;  // the API server's revision
  std::string hit_;
  std::vector<std::string> unfenced_;
  std::size_t writes_ = 0;
  int tokens_on_their_way_ = 0;
  int tokens_at_risk_ = 0;
  bool initialized_ = false;
  bool rehearsing_ = false;
  bool crashed_ = false;
  bool begins_ = false;      // act() has yet to do its part
  bool stale_next_ = false;  // the next life sees old lists
  bool blind_ = false;
  bool elected_later_version_ = false;
  async::TimePoint called_at_{};
  async::TimePoint began_at_{};
  async::TimePoint ends_at_ = async::TimePoint::max();
};

}  // namespace baokeeper::fault
