#include "fault/life/shrink.hpp"

#include "scenario/reading.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace baokeeper::fault {
namespace {

constexpr std::string_view kCluster = "cluster c ";

bool is_cluster(const std::string& line) { return line.starts_with(kCluster); }

class Shrinker {
 public:
  Shrinker(Lines life, std::function<bool(const Lines&)> fails)
      : life_(std::move(life)), fails_(std::move(fails)) {}

  Lines shrink() {
    drop_episodes();
    for (Lines before; before != life_;) {
      before = life_;
      for (std::size_t at = life_.size(); at-- > 0;) {
        if (!is_cluster(life_[at]) && !life_[at].starts_with("workers ")) {
          drop(at, at + 1);
        }
      }
      drop_fields();
    }
    return life_;
  }

 private:
  bool take(Lines shorter) {
    const bool fails = fails_(shorter);
    if (fails) {
      life_ = std::move(shorter);
    }
    return fails;
  }

  void drop(std::size_t from, std::size_t to) {
    Lines shorter = life_;
    shorter.erase(shorter.begin() + static_cast<std::ptrdiff_t>(from),
                  shorter.begin() + static_cast<std::ptrdiff_t>(to));
    take(std::move(shorter));
  }

  /// Most of a life is ordinary, so this makes the many tries that follow cheap.
  void drop_episodes() {
    std::size_t end = life_.size();
    for (std::size_t at = end - 1; at-- > 0;) {
      if (life_[at] == "settle" || is_cluster(life_[at])) {
        drop(at + 1, std::exchange(end, at + 1));
      }
    }
  }

  void drop_fields() {
    const auto at = std::ranges::find_if(life_, is_cluster) - life_.begin();
    const auto manifest = [&] { return scenario::parse_object(life_[at].substr(kCluster.size())); };
    const kube::Object whole = manifest();
    for (const auto& field : kube::object_at(whole, {"spec"})) {
      kube::Object smaller = manifest();
      kube::make_at(smaller, {"spec"}).erase(field.key());
      Lines shorter = life_;
      shorter[at] = std::string(kCluster) + kube::canonical_text(smaller);
      take(std::move(shorter));
    }
  }

  Lines life_;
  std::function<bool(const Lines&)> fails_;
};

}  // namespace

Lines shrink(Lines life, const std::function<bool(const Lines&)>& fails) {
  return Shrinker(std::move(life), fails).shrink();
}

}  // namespace baokeeper::fault
