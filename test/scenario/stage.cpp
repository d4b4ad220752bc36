#include "scenario/stage.hpp"

#include "scenario/commands/access_commands.hpp"
#include "scenario/commands/change_commands.hpp"
#include "scenario/commands/kit_commands.hpp"
#include "scenario/commands/management_commands.hpp"
#include "scenario/commands/node_commands.hpp"
#include "scenario/commands/rehearsal_commands.hpp"
#include "scenario/commands/setup_commands.hpp"
#include "scenario/commands/warning_commands.hpp"
#include "scenario/commands/worst_day_commands.hpp"
#include "scenario/hashed_names.hpp"
#include "scenario/reading.hpp"
#include "scenario/refusal.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/cilium_policy.hpp"
#include "baokeeper/resources/gateway.hpp"
#include "baokeeper/resources/service_monitor.hpp"

#include <fmt/format.h>

#include <stdexcept>

namespace baokeeper::scenario {
namespace {

constexpr const char* kMinimal = R"({"spec": {"version": "2.6.2", "profile": "Development",
  "replicas": 3, "storage": {"size": "1Gi"}, "tls": {"enabled": true}}})";

/// A cluster that initialises itself gets a login, as everybody's has, unless the story has an
/// empty list of requests or one that brings its own.
void let_somebody_in(kube::Object& body) {
  if (!kube::flag_at(body, {"spec", "selfInit", "enabled"})) {
    return;
  }
  kube::Object& wanted = kube::make_at(body, {"spec", "selfInit"});
  const bool empty = wanted.contains("requests") && wanted.at("requests").as_array().empty();
  api::Cluster cluster;
  cluster.spec = kube::object_at(body, {"spec"});
  if (empty || api::creates_login(cluster)) {
    return;
  }
  if (!wanted.contains("requests")) {
    wanted["requests"] = kube::json::array();
  }
  auto& requests = wanted.at("requests").as_array();
  requests.push_back({{"name", "people"},
                      {"operation", "update"},
                      {"path", "sys/auth/userpass"},
                      {"authMethod", {{"type", "userpass"}}}});
  requests.push_back({{"name", "somebody"},
                      {"operation", "update"},
                      {"path", "auth/userpass/users/somebody"},
                      {"data", {{"password", "simulated"}}}});
}

/// The stories are written in the API's first group, and can be played in the other.
std::string in_first_group(std::string trace) {
  const std::string_view served = kube::kOpenBaoClusters.group;
  const std::string_view first = kube::kApiGroups[0];
  for (auto at = trace.find(served); served != first && at != std::string::npos;
       at = trace.find(served, at + first.size())) {
    trace.replace(at, served.size(), first);
  }
  return trace;
}

/// The word that accepts a loss is another one in every run, and so is the name of a new seal key.
std::string without_random(std::string trace) {
  const std::string before = std::string(api::kAcknowledgeLossAnnotation) + "=";
  for (auto at = trace.find(before); at != std::string::npos; at = trace.find(before, at + 1)) {
    const auto word = at + before.size();
    trace.replace(word, trace.find_first_of(" .,\n", word) - word, "WORD");
  }
  constexpr std::string_view kKeyName = "baokeeper-";
  constexpr std::size_t kDigits = 8;
  for (auto at = trace.find(kKeyName); at != std::string::npos; at = trace.find(kKeyName, at + 1)) {
    const auto digits = at + kKeyName.size();
    if (trace.find_first_not_of("0123456789abcdef", digits) == digits + kDigits) {
      trace.replace(digits, kDigits, "KEY");
    }
  }
  return in_first_group(without_hashes(trace));
}

}  // namespace

const kube::Resource& resource_of(const std::string& kind) {
  for (const auto& resource : kube::all_resources()) {
    if (resource.kind == kind) {
      return resource;
    }
  }
  for (const auto& kinds :
       {resources::route_kinds(), resources::monitor_kinds(), resources::cilium_kinds()}) {
    for (const auto& optional : kinds) {
      if (optional.versions.back().kind == kind) {
        return optional.versions.back();
      }
    }
  }
  throw std::runtime_error("no such kind: " + kind);
}

Stage::Stage(std::function<void(OperatorLife&)> prepare) : prepare_(std::move(prepare)) {
  world_.kubelet().executors().on_call([this](const sim::BaoCall& call) {
    const auto fault = upgrades_.fault_of(call);
    if (fault == sim::BaoFault::None) {
      invariants_.see_step_down(call);
      invariants_.see_submission(call);
    }
    return fault;
  });
  world_.controllers().jobs.outcome = [this](const kube::Object& job, int) {
    auto outcome = backups_.outcome_of(job);
    return outcome ? outcome : restores_.outcome_of(job);
  };
  start_operator();
}

Stage::~Stage() {
  world_.crash_operator();
  world_.end_deposed_operator();
  world_.kubelet().executors().on_call({});
}

void Stage::start_operator() {
  world_.start_operator([this](OperatorLife& life) {
    if (prepare_) {
      prepare_(life);
    }
    life.api.faults = [this, prepared = life.api.faults](const sim::Call& call) {
      invariants_.see_request(call.request);
      const auto fault = prepared ? prepared(call) : std::nullopt;
      const auto& [resource, key] = call.request.ref;
      const bool refused = call.request.verb == sim::Verb::Create && resource == kube::kSecrets &&
                           key.name == taken_;
      const auto met = fault ? fault : upgrades_.fault_of(call);
      if (met) {
        invariants_.excuse_status();
      }
      return refused && !met ? sim::Fault::refuse(409, "AlreadyExists") : met;
    };
    life.bao.on_call([this, prepared = life.bao.hook()](const sim::BaoCall& call) {
      const auto fault = prepared ? prepared(call) : sim::BaoFault::None;
      invariants_.see_successors(call);
      const bool initializes = call.path == "sys/init" && call.mutating;
      if (initializes && std::exchange(hangs_at_init_, false)) {
        world_.fleet.find(call.server)->hung = true;
      }
      term_sent_ = term_sent_ || (term_at_init_ && initializes);
      term_at_init_ = term_at_init_ && !initializes;
      const bool lost = call.mutating && call.path == lose_answer_of_;
      if (lost) {
        lose_answer_of_.clear();
      }
      const auto met = fault == sim::BaoFault::None ? upgrades_.fault_of(call) : fault;
      return lost && met == sim::BaoFault::None ? sim::BaoFault::LoseAnswer : met;
    });
  });
}

std::string Stage::perform(const std::string& line) {
  using Command = std::string (Stage::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"create", &Stage::create},
      {"edit", &Stage::edit},
      {"delete", &Stage::remove},
      {"tamper", &Stage::tamper},
      {"run", &Stage::run},
      {"sign-image", &Stage::sign_image},
      {"registries", &Stage::registries},
      {"images", &Stage::images},
      {"until", &Stage::until},
      {"problems", &Stage::problems},
      {"restart-operator", &Stage::restart},
      {"stop-operator", &Stage::stop_operator},
      {"terminate-operator", &Stage::terminate},
      {"until-stopped", &Stage::until_stopped},
      {"own", &Stage::own},
      {"kill-server", &Stage::kill_server},
      {"tear-seal-move", &Stage::tear_seal_move},
      {"busy", &Stage::busy},
      {"annotate", &Stage::annotate},
      {"status-by-others", &Stage::status_by_others},
      {"accepted-earlier", &Stage::accepted_earlier},
      {"seal", &Stage::seal},
      {"refuse-keys", &Stage::refuse_keys},
      {"give-recovery-key", &Stage::give_recovery_key},
      {"remove-peer", &Stage::remove_peer},
      {"raft-names", &Stage::raft_names},
      {"full-nodes", &Stage::full_nodes},
      {"one-node", &Stage::one_node},
      {"earlier-pods", &Stage::earlier_pods},
      {"fill", &Stage::fill},
      {"room-for", &Stage::room_for},
      {"needs-memory", &Stage::needs_memory},
      {"interrupt-join", &Stage::interrupt_join},
      {"jump", &Stage::jump},
      {"signing-key", &Stage::signing_key},
      {"another-kubernetes", &Stage::another_kubernetes},
      {"wipe", &Stage::wipe},
      {"accept-loss", &Stage::accept_loss},
      {"initialize", &Stage::initialize},
      {"spoil", &Stage::spoil},
      {"secret", &Stage::secret},
      {"schema", &Stage::schema},
      {"account", &Stage::account},
      {"claim", &Stage::claim},
      {"show", &Stage::show},
      {"servers", &Stage::servers},
      {"audit-devices", &Stage::audit_devices},
      {"writes", &Stage::writes},
      {"quiet", &Stage::quiet},
      {"cost", &Stage::cost},
      {"objects", &Stage::objects},
      {"annotation", &Stage::annotation},
      {"field", &Stage::field},
      {"data", &Stage::data},
      {"api-servers", &Stage::api_servers},
      {"controller-says", &Stage::controller_says},
      {"schema-rules", &Stage::schema_rules},
      {"kubernetes", &Stage::kubernetes},
      {"volumes", &Stage::volumes},
      {"claims", &Stage::claims},
      {"members", &Stage::members},
      {"may-reach", &Stage::may_reach},
      {"leave-group", &Stage::leave_group},
      {"come-back", &Stage::come_back},
      {"delete-former", &Stage::delete_former},
  };
  Arguments arguments(line);
  std::string name;
  arguments >> name;
  const auto found = commands.find(name);
  if (found == commands.end()) {
    auto trace = upgrades_.perform(name, arguments);
    trace = trace ? trace : backups_.perform(name, arguments);
    trace = trace ? trace : restores_.perform(name, arguments);
    trace = trace ? trace : drills_.perform(name, arguments);
    trace = trace ? trace : colours_.perform(name, arguments);
    trace = trace ? trace : perform_change(world_, name, arguments);
    trace = trace ? trace : perform_access(world_, name, arguments);
    trace = trace ? trace : perform_management(world_, name, arguments);
    trace = trace ? trace : watches_.perform(name, arguments);
    trace = trace ? trace : perform_setup_command(*this, name, arguments);
    trace = trace ? trace : perform_node_command(*this, name, arguments);
    trace = trace ? trace : perform_rehearsal_command(*this, name, arguments);
    trace = trace ? trace : perform_warning_command(*this, name, arguments);
    trace = trace ? trace : perform_worst_day(*this, name, arguments);
    trace = trace ? trace : perform_kit_command(*this, name, arguments);
    trace = trace ? trace : people_.perform(name, arguments);
    trace = trace ? trace : moves_.perform(name, arguments);
    trace = trace ? trace : taken_over_.perform(name, arguments);
    return trace ? without_random(*trace) : throw std::runtime_error("no such command: " + line);
  }
  return without_random((this->*found->second)(arguments));
}

/// create NAME [JSON]: an OpenBaoCluster; JSON is merged over the minimal spec.
std::string Stage::create(Arguments& arguments) {
  std::string name;
  arguments >> name;
  kube::Object body = parse_object(kMinimal);
  const std::string patch = rest_of(arguments);
  if (!patch.empty()) {
    merge(body, parse_object(patch));
  }
  let_somebody_in(body);
  return refusal_of(
      [&] { world_.server.add(ref(kube::kOpenBaoClusters, name), std::move(body), "user"); });
}

/// edit NAME JSON: a person's merge patch of the OpenBaoCluster.
std::string Stage::edit(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string name;
  arguments >> name;
  const kube::Object patch = parse_object(rest_of(arguments));
  bool there = true;
  const auto refused = refusal_of([&] {
    there = world_.server.edit(
        ref(kube::kOpenBaoClusters, name),
        [&](kube::Object& object) { merge(object, patch); },
        {},
        "user");
  });
  return there ? refused : "not there\n";
}

void Stage::edit_status(const std::string& name, const std::function<void(kube::Object&)>& change) {
  const Invariants::ByHand person(invariants_);
  world_.server.edit(
      ref(kube::kOpenBaoClusters, name),
      [&](kube::Object& object) { change(kube::make_at(object, {"status"})); },
      "status",
      "somebody");
}

/// delete KIND NAME [Foreground | Background | Orphan | Force]
std::string Stage::remove(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string kind, name;
  kube::DeleteOptions options;
  arguments >> kind >> name >> options.propagation;
  if (options.propagation == "Force") {
    options = {};
    options.grace_seconds = 0;
  }
  name = with_hash(world_, resource_of(kind), name);
  return world_.server.remove(ref(resource_of(kind), name), options) ? "" : "not there\n";
}

/// own KIND NAME CLUSTER: the object has the cluster as its controller, as older versions made it.
std::string Stage::own(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string kind, name, cluster;
  arguments >> kind >> name >> cluster;
  const auto owner = world_.object(kube::kOpenBaoClusters, cluster);
  kube::Object patch;
  kube::make_at(patch, {"metadata"})["ownerReferences"] =
      kube::json::array{{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                         {"kind", kube::kOpenBaoClusters.kind},
                         {"name", cluster},
                         {"uid", kube::uid_of(owner)},
                         {"controller", true},
                         {"blockOwnerDeletion", true}}};
  const bool there = world_.server.edit(
      ref(resource_of(kind), name),
      [&](kube::Object& object) { merge(object, patch); },
      {},
      "somebody");
  return there ? "" : "not there\n";
}

/// tamper KIND NAME JSON: somebody edits an object of ours, and makes it anew if it is immutable.
std::string Stage::tamper(Arguments& arguments) {
  const Invariants::ByHand person(invariants_);
  std::string kind, name;
  arguments >> kind >> name;
  name = with_hash(world_, resource_of(kind), name);
  const kube::Object patch = parse_object(rest_of(arguments));
  if (kube::Object object = world_.object(resource_of(kind), name);
      kube::flag_at(object, {"immutable"})) {
    world_.server.remove(ref(resource_of(kind), name), {});
    merge(object, patch);
    object.erase("immutable");
    for (const auto given : {"uid", "resourceVersion", "creationTimestamp", "managedFields"}) {
      kube::make_at(object, {"metadata"}).erase(given);
    }
    world_.server.add(ref(resource_of(kind), name), std::move(object), "somebody");
    return {};
  }
  const bool there = world_.server.edit(
      ref(resource_of(kind), name),
      [&](kube::Object& object) { merge(object, patch); },
      {},
      "somebody");
  return there ? "" : "not there\n";
}

bool Stage::wait(const std::function<bool()>& done, async::Duration limit) {
  const async::TimePoint end = world_.clock.now() + limit;
  while (true) {
    const bool reached = world_.run_until(
        [&] {
          if (between) {
            between();
          }
          invariants_.look();
          if (term_sent_) {
            term_sent_ = false;
            world_.stop_operator();
          }
          return done();
        },
        end - world_.clock.now());
    return reached;
  }
}

/// run DURATION
std::string Stage::run(Arguments& arguments) {
  std::string duration;
  arguments >> duration;
  const async::TimePoint end = world_.clock.now() + duration_of(duration);
  wait([&] { return world_.clock.now() >= end; }, duration_of(duration));
  return take_notices();
}

/// jump DURATION: the clock is suddenly later, as after a long sleep of everything.
std::string Stage::jump(Arguments& arguments) {
  std::string duration;
  arguments >> duration;
  world_.clock.advance(duration_of(duration));
  run_to_rest();
  return {};
}

/// until NAME PHASE [LIMIT] | until NAME upgrade ...: until status.phase, and for Running until
/// every server is a voter of the same cluster.
std::string Stage::until(Arguments& arguments) {
  std::string name, phase, limit = "10m";
  arguments >> name >> phase;
  if (phase == "upgrade") {
    return upgrades_.until(name, arguments);
  }
  if (phase == "colours") {
    return colours_.until(name, arguments);
  }
  if (phase == "moved") {
    return moves_.until(name, arguments);
  }
  if (phase == "backups") {
    return backups_.until(name, arguments);
  }
  if (phase == "cleaned") {
    return restores_.until_cleaned(name, arguments);
  }
  if (phase == "restored") {
    return restores_.until(name, arguments);
  }
  if (phase == "drilled" || phase == "drilling") {
    return drills_.until(name, phase, arguments);
  }
  arguments >> limit;
  std::uint64_t looked_at = 0;
  const bool reached = wait(
      [&] {
        if (looked_at == world_.server.store().revision()) {
          return false;
        }
        looked_at = world_.server.store().revision();
        const auto object = world_.object(kube::kOpenBaoClusters, name);
        if (phase == "gone") {
          return object.empty();
        }
        // A cluster that grows stays Running; here it counts when the new servers are ready too.
        const bool grown = kube::number_at(object, {"status", "readyReplicas"}) >=
                           kube::number_at(object, {"spec", "replicas"}, 3);
        return kube::text_at(object, {"status", "phase"}) == phase &&
               (phase != "Running" || grown) &&
               kube::number_at(object, {"status", "observedGeneration"}) ==
                   kube::number_at(object, {"metadata", "generation"});
      },
      duration_of(limit));
  run_to_rest();
  std::string trace = take_notices();
  if (!reached) {
    trace += fmt::format("{} did not become {} in {}\n", name, phase, limit);
  }
  return trace;
}

/// restart-operator [IMAGE]: SIGKILL, then a new one, of this image from now on.
std::string Stage::restart(Arguments& arguments) {
  if (world_.operator_runs()) {
    world_.crash_operator();
  }
  arguments >> world_.options.settings.operator_image;
  start_operator();
  return {};
}

/// stop-operator: nobody repairs until restart-operator.
std::string Stage::stop_operator(Arguments&) {
  world_.crash_operator();
  return {};
}

/// terminate-operator: SIGTERM; nobody repairs until restart-operator.
std::string Stage::terminate(Arguments&) {
  world_.stop_operator();
  return {};
}

/// until-stopped: until the SIGTERM of `spoil term-at-init` has ended the operator, however late
/// its moment comes; then until restart-operator nobody repairs.
std::string Stage::until_stopped(Arguments&) {
  const bool stopped = wait([&] { return !world_.operator_runs(); }, std::chrono::minutes{10});
  return take_notices() + (stopped ? "" : "the operator did not stop in 10m\n");
}

void Stage::run_to_rest() {
  const async::TimePoint end = world_.clock.now() + std::chrono::milliseconds{100};
  wait([&] { return world_.clock.now() >= end; }, std::chrono::milliseconds{100});
}

std::string Stage::take_notices() {
  std::string text;
  for (const auto& notice : world_.notices) {
    text += notice + "\n";
  }
  world_.notices.clear();
  return text;
}

}  // namespace baokeeper::scenario
