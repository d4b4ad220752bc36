#include "fault/life/life.hpp"

#include "fault/life/victims.hpp"
#include "fault/spoiler.hpp"
#include "scenario/reading.hpp"
#include "scenario/witness.hpp"

#include <fmt/format.h>

#include <deque>
#include <utility>

namespace baokeeper::fault {
namespace {

class Life {
 public:
  Life() {
    stage_.between = [this] { after_step(); };
    client_.expect_restores(false);
    for (const auto* command : {"credentials s3 accessKeyId secretAccessKey",
                                "credentials token token",
                                "snapshot-jobs really",
                                "restore-jobs really"}) {
      stage_.perform(command);
    }
  }

  Verdict play(const std::vector<std::string>& lines) {
    try {
      play_to_end(lines);
    } catch (const Broken&) {
      desk_.note(stage_.take_notices());
      check_invariants(desk_, complaints_);
    }
    if (!complaints_.empty()) {
      desk_.describe();
    }
    return {std::move(complaints_), desk_.log()};
  }

 private:
  /// A broken invariant ends the life at once: what follows it may never come to rest.
  struct Broken {};

  void play_to_end(const std::vector<std::string>& lines) {
    for (std::size_t at = 0; at < lines.size() && complaints_.empty(); ++at) {
      perform(lines[at]);
    }
    if (complaints_.empty()) {
      settle();
    }
    if (complaints_.empty()) {
      Advice advice = person();
      judge(desk_, advice, true, complaints_);
    }
  }

  struct Repair {
    std::string command;
    /// Of a disk that was filled. Its pod may be away when there is room again.
    std::shared_ptr<sim::DataDirectory> volume;
  };

  kube::Object spec() const { return kube::object_at(desk_.cluster(), {"spec"}); }

  Advice person() {
    Advice advice(desk_, spec());
    advice.trusts_spec = true;
    advice.awaits_repairs = !repairs_.empty();
    return advice;
  }

  void after_step() {
    if (!stage_.world().fleet.monitor().violations().empty()) {
      throw Broken{};
    }
    if (spoiler_.act(stage_.world())) {
      stage_.perform("restart-operator");
    }
    if (seen_writes_ != spoiler_.writes()) {
      seen_writes_ = spoiler_.writes();
      client_.write();
    }
  }

  void perform(const std::string& line) {
    std::istringstream words(line);
    std::string name;
    words >> name;
    const std::string rest = scenario::rest_of(words);
    desk_.note("# " + line);
    if (name == "mend") {
      mend();
    } else if (name == "settle") {
      settle();
    } else if (name == "after-writes") {
      const auto count = spoiler_.writes() + std::stoul(rest);
      stage_.wait([&] { return spoiler_.writes() >= count; }, std::chrono::minutes{1});
      desk_.perform("run 100ms");  // nobody can take back a restart that this write has ordered
    } else if (name == "endure") {
      desk_.wait([] { return false; }, scenario::duration_of(rest));
      scenario::witness_end(stage_);
    } else if (name == "attend") {
      const auto end = stage_.world().clock.now() + scenario::duration_of(rest);
      person().follow_until([&] { return stage_.world().clock.now() >= end; });
    } else if (name == "operator-meets") {
      spoiler_.arm(spoil_of(rest));
    } else if (name == "restore") {
      restore(rest);
    } else if (name == "take-back") {
      take_back();
    } else if (name == "apply-anew") {
      mend_all();
      Advice advice = person();
      delete_and_apply(desk_, advice, spec(), desk_.restores(), complaints_);
    } else if (name == "velero") {
      mend_all();
      desk_.perform(line);
    } else if (victims_.name_in(line) == line) {
      perform_command(line);
    } else {
      strike(line);
    }
    client_.write();
  }

  /// The operator measures the servers with a write, and restarts one a moment later. Nobody could
  /// allow for a fault in between, so it comes afterwards.
  void strike(const std::string& line) {
    constexpr std::chrono::milliseconds kMoment{500};
    stage_.wait([&] { return stage_.world().clock.now() >= spoiler_.called_at() + kMoment; },
                std::chrono::seconds{15});
    if (const auto command = victims_.name_in(line)) {
      perform_command(*command);
    }
  }

  void perform_command(const std::string& line) {
    const auto then = line.find(" then ");
    const std::string command = line.substr(0, then);
    if (!victims_.may_suffer(command)) {
      return;
    }
    const kube::Object before = spec();
    if (const std::string said = desk_.perform(command); said.starts_with("refused")) {
      complaints_.emplace("plan", said);
    }
    if (then != std::string::npos) {
      repairs_.push_back({line.substr(then + 6), victims_.filled_by(command)});
    } else if (!before.empty() && !kube::same(before, spec())) {
      spec_before_ = before;
      restore_.clear();
    }
  }

  void restore(const std::string& name) {
    const auto is_snapshot = [](const auto& object) { return object.first.ends_with(".snap"); };
    if (std::ranges::none_of(stage_.world().objects.objects(), is_snapshot)) {
      return;
    }
    const bool has_token = !kube::flag_at(spec(), {"selfInit", "enabled"});
    client_.expect_restores(true);
    desk_.perform(fmt::format("ask-restore {} c newest {}",
                              name,
                              has_token ? R"({"tokenSecretRef": {"name": "c-root-token"}})" : ""));
    client_.expect_restores(false);
    restore_ = name;
  }

  void take_back() {
    if (!restore_.empty()) {
      desk_.perform("delete OpenBaoRestore " + std::exchange(restore_, {}));
    } else if (!spec_before_.empty()) {
      kube::Object earlier = std::exchange(spec_before_, {});
      earlier["paused"] = kube::flag_at(spec(), {"paused"});
      desk_.apply(earlier);
    }
  }

  void mend() {
    if (repairs_.empty()) {
      return;
    }
    Repair repair = std::move(repairs_.front());
    repairs_.pop_front();
    if (repair.volume) {
      repair.volume->free_percent = sim::DataDirectory().free_percent;
    }
    if (!victims_.may_suffer(repair.command)) {
      repair.command.replace(repair.command.rfind(' '), std::string::npos, " back");
    }
    desk_.perform(repair.command);
  }

  void mend_all() {
    while (!repairs_.empty()) {
      mend();
    }
  }

  void settle() {
    const bool replaces_node = std::ranges::any_of(
        repairs_, [](const Repair& one) { return one.command.ends_with(" replaced"); });
    mend_all();
    if (replaces_node) {
      desk_.perform("run 90s");  // its pods may come back, so they are not gone for good yet
    }
    spoiler_.arm({});
    Advice advice = person();
    // Ready may be out of date until the next resync. The witness waits for that, and status may
    // then ask for the person again.
    for (int round = 0; round == 0 || !is_settled(desk_); ++round) {
      desk_.perform("run 2s");
      if (round == 4 || !advice.follow_until([this] { return is_settled(desk_); })) {
        complaints_.emplace("ready", why_unsettled(desk_));
        break;
      }
      scenario::witness_end(stage_);
    }
    for (const auto& write : spoiler_.unfenced()) {
      complaints_.emplace("lease", "without its lease it sent " + write);
    }
    check_data(desk_, complaints_);
    check_invariants(desk_, complaints_);
    spec_before_.clear();
    restore_.clear();
    victims_.all_is_well();
    stage_.world().forget_trace();
  }

  Spoiler spoiler_{{}};
  scenario::Stage stage_{[this](scenario::OperatorLife& life) { spoiler_.attach(life); }};
  Client client_{stage_};
  Desk desk_{stage_, client_, "c"};
  Victims victims_{desk_};
  Complaints complaints_;
  std::deque<Repair> repairs_;
  kube::Object spec_before_;  // the last edit
  std::string restore_;       // that was asked for after that edit
  std::size_t seen_writes_ = 0;
};

}  // namespace

Verdict play_life(const std::vector<std::string>& lines) { return Life().play(lines); }

}  // namespace baokeeper::fault
