#include "fault/people_run.hpp"

#include "fault/branches.hpp"
#include "fault/phases.hpp"

#include <fmt/format.h>

#include <exception>
#include <limits>
#include <optional>
#include <span>
#include <utility>

namespace baokeeper::fault {
namespace {

class PeopleRun {
 public:
  PeopleRun(std::function<bool(const Chance&)> chosen, std::size_t most, Excuses excuses)
      : chosen_(std::move(chosen)), most_(most), excuses_(excuses) {
    stage_.between = [this] { after_step(); };
  }

  std::vector<Act> play(const std::vector<std::string>& commands) {
    later_ = commands;
    for (const auto& command : commands) {
      if (acts_.size() >= most_) {
        break;
      }
      later_ = later_.subspan(1);
      counts_ = !command.starts_with("cluster ");  // the story `create` is about that
      person_.note(command);
      stage_.perform(command);
      // The operator's first write already ends the phase Pending.
      wrote_ = wrote_ || command.starts_with("ask-restore ");
    }
    return std::move(acts_);
  }

 private:
  void count_writes(scenario::OperatorLife& life) {
    life.api.faults = [this](const sim::Call& call) {
      wrote_ = wrote_ || (call.write != 0 && call.request.verb != sim::Verb::Post);
      return std::optional<sim::Fault>();
    };
  }

  void after_step() {
    if (!std::exchange(wrote_, false)) {
      return;
    }
    client_.write();
    if (!counts_) {
      return;
    }
    ++point_;
    const std::string phase = phase_of(stage_.world(), person_.cluster());
    const std::string situation = situation_of(stage_.world(), person_.cluster());
    std::optional<Verdict> without_act;
    for (const auto& one : kinds()) {
      const Chance chance{
          {one.kind, point_}, phase, client_.acknowledged(person_.cluster()), situation};
      if (one.place < Place::Person || !person_.can(one.kind) || !chosen_(chance)) {
        continue;
      }
      Act& act = acts_.emplace_back(Act{chance, act_in_copy(chance.spoil), {}});
      if (act.verdict.complaints.empty() || excuses_ == Excuses::None) {
        continue;
      }
      if (!without_act) {
        without_act = act_in_copy({Spoil::Kind::Nothing, point_});
      }
      for (const auto& complaint : without_act->complaints) {
        act.excused.insert(act.verdict.complaints.extract(complaint.first));
      }
    }
  }

  Verdict act_in_copy(const Spoil& spoil) {
    return verdict_of_copy([&] {
      counts_ = false;
      return person_.act(spoil, later_);
    });
  }

  std::function<bool(const Chance&)> chosen_;
  std::size_t most_;
  Excuses excuses_;
  std::vector<Act> acts_;
  std::span<const std::string> later_;  // of the story that is being played
  std::size_t point_ = 0;
  bool wrote_ = false;
  bool counts_ = false;
  scenario::Stage stage_{[this](scenario::OperatorLife& life) { count_writes(life); }};
  Client client_{stage_};
  Person person_{stage_, client_};
};

}  // namespace

Verdict verdict_of_copy(const std::function<Verdict()>& play) {
  Branches copy("", {});
  if (copy.begin({})) {
    Verdict verdict;
    try {
      verdict = play();
    } catch (const std::exception& error) {  // this process must never go on with the story
      verdict.complaints.emplace("exception", error.what());
    }
    copy.end(kube::json::serialize(
        kube::json::array{kube::json::value_from(verdict.complaints), verdict.log}));
  }
  const auto& visit = copy.visits().at(0);
  if (visit.status != 0) {
    return {{{"process", fmt::format("it ended with status {:#x}", visit.status)}}, {}};
  }
  const auto report = kube::json::parse(visit.report).as_array();
  return {kube::json::value_to<Complaints>(report.at(0)),
          kube::json::value_to<std::string>(report.at(1))};
}

std::vector<Chance> chances_of(const std::vector<std::string>& commands) {
  std::vector<Chance> chances;
  const auto note = [&chances](const Chance& chance) {
    chances.push_back(chance);
    return false;
  };
  play_with_people(commands, note, std::numeric_limits<std::size_t>::max(), Excuses::None);
  return chances;
}

std::vector<Act> play_with_people(const std::vector<std::string>& commands,
                                  const std::function<bool(const Chance&)>& chosen,
                                  std::size_t most,
                                  Excuses excuses) {
  return PeopleRun(chosen, most, excuses).play(commands);
}

}  // namespace baokeeper::fault
