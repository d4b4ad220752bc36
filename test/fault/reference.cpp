#include "fault/reference.hpp"

#include "fault/end_state.hpp"
#include "scenario/script.hpp"
#include "scenario/stage.hpp"

#include <boost/json.hpp>

#include <set>

namespace baokeeper::fault {
namespace {

using scenario::World;

bool is_query(const std::string& command) {
  static const std::set<std::string> queries = {"show",
                                                "servers",
                                                "writes",
                                                "quiet",
                                                "objects",
                                                "annotation",
                                                "upgrade",
                                                "pods",
                                                "metrics",
                                                "conditions"};
  return queries.contains(command.substr(0, command.find(' ')));
}

Rest rest(scenario::Stage& stage) {
  World& world = stage.world();
  if (!world.operator_runs()) {  // it died at the very end, or the story stopped it
    stage.perform("restart-operator");
    stage.perform("run 1m");
  }
  world.forget_trace();
  world.life().bao.clear_journal();
  const auto requests = world.life().api.requests();
  stage.perform("run 6m5s");
  Rest rest;
  for (const auto& entry : world.writes()) {
    rest.writes += entry.text() + "\n";
  }
  if (rest.writes.find("create Job ns/backup-") != std::string::npos) {
    return {.on_schedule = true};
  }
  rest.requests = world.life().api.requests() - requests;
  rest.bao_calls = world.life().bao.journal().size();
  return rest;
}

int times_said(const std::string& trace, std::string_view words) {
  int times = 0;
  for (auto at = trace.find(words); at != std::string::npos; at = trace.find(words, at + 1)) {
    ++times;
  }
  return times;
}

/// An election that begins after the operator has decided to restart a server is not its mistake.
bool came_too_late(const Spoiler& spoiler, const std::string& violation) {
  const std::chrono::duration<double> at(std::strtod(violation.c_str(), nullptr));
  const auto after = at - spoiler.began_at().time_since_epoch();
  return spoiler.spoil().kind == Spoil::Kind::Election &&
         violation.find("was taken down, and 0 of") != std::string::npos &&
         std::chrono::abs(after) < std::chrono::milliseconds{500};
}

Outcome play(const std::vector<std::string>& commands, Spoiler& spoiler) {
  scenario::Stage stage([&spoiler](scenario::OperatorLife& life) { spoiler.attach(life); });
  World& world = stage.world();
  bool key_at_risk = false;
  stage.between = [&] {
    const bool crashed = spoiler.act(world);
    if ((crashed || spoiler.blind()) && !key_at_risk) {
      key_at_risk = !seal_keys_kept(world);
    }
    if (crashed && (world.operator_runs() || spoiler.spoil().kind == Spoil::Kind::LeaseLost)) {
      stage.perform("restart-operator");
    }
  };
  std::string trace, told;
  const auto perform = [&](const std::string& command) {
    const std::string answer = stage.perform(command);
    trace += answer;
    told += command + "\n" + answer + stage.perform("writes") + "\n";
  };
  for (const auto& command : commands) {
    spoiler.rehearse(command.starts_with("cluster "));  // how clusters begin, `create` tells
    if (command == "restart-operator" || command == "stop-operator") {
      key_at_risk = key_at_risk || !seal_keys_kept(world);
    }
    perform(command);
  }
  spoiler.rehearse(false);
  perform("run 5s");
  spoiler.rehearse(true);  // what is spoiled must have a safety pass left to be mended in
  perform("run 6m");
  Outcome outcome;
  if (spoiler.spoil().kind == Spoil::Kind::EventDropped) {
    outcome.earlier_state = end_state(world);
    perform("run 5m55s");
  }
  for (const std::string& cluster : world.fleet.clusters()) {
    const std::string name = cluster.substr(cluster.find('/') + 1);
    const auto object = world.object(kube::kOpenBaoClusters, name);
    told +=
        name + " " + kube::canonical_text(kube::array_at(object, {"status", "conditions"})) + "\n";
  }
  outcome.told = std::move(told);
  outcome.state = end_state(world);
  outcome.hit = spoiler.hit();
  outcome.alive = world.operator_runs();
  outcome.tokens_at_risk = spoiler.tokens_at_risk();
  outcome.tokens_told_lost = times_said(trace, "Warning RootTokenLost ");
  outcome.key_at_risk = key_at_risk;
  outcome.elected_later_version = spoiler.elected_later_version();
  outcome.requests_told_lost = times_said(trace, "Warning SentWithoutAnswer ");
  outcome.keys_told_lost = times_said(trace, "Warning UnsealKeyMissing ");
  outcome.rest = rest(stage);
  if (!outcome.rest.writes.empty()) {
    outcome.rest = rest(stage);  // some things are only noticed by the second safety pass
  }
  outcome.violations = world.fleet.monitor().violations();
  std::erase_if(outcome.violations, [&](const auto& one) { return came_too_late(spoiler, one); });
  for (const auto& write : spoiler.unfenced()) {
    outcome.violations.push_back("without its lease it sent " + write);
  }
  return outcome;
}

}  // namespace

std::vector<std::string> commands_of(const std::string& path) {
  std::vector<std::string> commands;
  for (const auto& block : scenario::load_script(path).blocks) {
    for (const auto& command : block.commands) {
      if (!is_query(command)) {
        commands.push_back(command);
      }
    }
  }
  return commands;
}

std::string packed(const Outcome& outcome) {
  return kube::json::serialize(kube::json::array{outcome.state,
                                                 outcome.hit,
                                                 outcome.alive,
                                                 outcome.tokens_at_risk,
                                                 outcome.rest.writes,
                                                 outcome.rest.requests,
                                                 outcome.rest.bao_calls,
                                                 kube::json::value_from(outcome.violations),
                                                 outcome.tokens_told_lost,
                                                 outcome.key_at_risk,
                                                 outcome.elected_later_version,
                                                 outcome.keys_told_lost,
                                                 outcome.requests_told_lost,
                                                 outcome.earlier_state});
}

Outcome unpacked_outcome(const std::string& text) {
  const auto values = kube::json::parse(text).as_array();
  std::size_t next = 0;
  const auto take = [&]<typename T>(T& field) {
    field = kube::json::value_to<T>(values.at(next++));
  };
  Outcome outcome;
  take(outcome.state);
  take(outcome.hit);
  take(outcome.alive);
  take(outcome.tokens_at_risk);
  take(outcome.rest.writes);
  take(outcome.rest.requests);
  take(outcome.rest.bao_calls);
  take(outcome.violations);
  take(outcome.tokens_told_lost);
  take(outcome.key_at_risk);
  take(outcome.elected_later_version);
  take(outcome.keys_told_lost);
  take(outcome.requests_told_lost);
  take(outcome.earlier_state);
  return outcome;
}

Outcome run_story(const std::vector<std::string>& commands, const Spoil& spoil) {
  Spoiler spoiler(spoil);
  return play(commands, spoiler);
}

Outcome run_story(const std::vector<std::string>& commands, Branches& branches) {
  Spoiler spoiler({});
  spoiler.branch = [&branches](const Spoil& spoil) { return branches.begin(spoil); };
  return play(commands, spoiler);
}

}  // namespace baokeeper::fault
