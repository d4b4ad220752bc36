#include "scenario/commands/upgrade_commands.hpp"

#include "scenario/reading.hpp"
#include "scenario/stage.hpp"
#include "sim/bao/plugin_catalog.hpp"
#include "sim/kube/controllers/sidecar.hpp"

#include "baokeeper/api/operation.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <charconv>
#include <stdexcept>
#include <vector>

namespace baokeeper::scenario {
namespace {

namespace json = boost::json;
using kube::text_at;

kube::Ref cluster_ref(const std::string& name) {
  return {kube::kOpenBaoClusters, {World::kNamespace, name}};
}

std::string key_of(const std::string& pod) { return std::string(World::kNamespace) + "/" + pod; }

bool is_number(const std::string& text) {
  return !text.empty() && text.find_first_not_of("0123456789") == std::string::npos;
}

std::string image_of(const kube::Object& pod) {
  const std::string image(text_at(sim::main_container(pod), {"image"}));
  return image.substr(image.rfind('/') + 1);
}

std::string numbers(const json::array& list) {
  std::vector<std::string> texts;
  for (const auto& entry : list) {
    texts.push_back(json::serialize(entry));
  }
  return texts.empty() ? "none" : fmt::format("{}", fmt::join(texts, " "));
}

/// The members of `checks` that have something to say.
std::string checks_of(const kube::Object& from) {
  std::string text;
  for (const auto& entry : kube::array_at(from, {"checks"})) {
    const auto& check = entry.as_object();
    if (text_at(check, {"verdict"}) != "Passed" || !text_at(check, {"message"}).empty()) {
      text += fmt::format("check {} {}: {}\n",
                          text_at(check, {"name"}),
                          text_at(check, {"verdict"}),
                          text_at(check, {"message"}));
    }
  }
  return text;
}

}  // namespace

World& UpgradeCommands::world() { return stage_.world(); }

kube::Object UpgradeCommands::status_of(const std::string& name) {
  return kube::object_at(world().object(kube::kOpenBaoClusters, name), {"status"});
}

/// "over", "Failed", or the phase.
std::string UpgradeCommands::phase_of(const std::string& name) {
  const auto status = status_of(name);
  const auto& upgrade = kube::object_at(status, {"upgrade"});
  return upgrade.empty() ? "over"
         : !kube::object_at(upgrade, {"failure"}).empty()
             ? "Failed"
             : std::string(text_at(upgrade, {"phase"}));
}

std::optional<std::string> UpgradeCommands::perform(const std::string& name,
                                                    std::istringstream& arguments) {
  using Command = std::string (UpgradeCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"cluster", &UpgradeCommands::cluster},
      {"version", &UpgradeCommands::version},
      {"retry", &UpgradeCommands::retry},
      {"ask-about", &UpgradeCommands::ask_about},
      {"upgrade", &UpgradeCommands::upgrade},
      {"at-each-phase", &UpgradeCommands::at_each_phase},
      {"pause", &UpgradeCommands::pause},
      {"lead", &UpgradeCommands::lead},
      {"claims-to-lead", &UpgradeCommands::claims_to_lead},
      {"cannot-lead", &UpgradeCommands::cannot_lead},
      {"silent", &UpgradeCommands::silent},
      {"stays-sealed", &UpgradeCommands::seal_for_good},
      {"cut-off", &UpgradeCommands::cut_off},
      {"conditions", &UpgradeCommands::conditions},
      {"mount", &UpgradeCommands::mount},
      {"catalog", &UpgradeCommands::catalog},
      {"lock-namespace", &UpgradeCommands::lock_namespace},
      {"image", &UpgradeCommands::image},
      {"refuse", &UpgradeCommands::refuse},
      {"stateful-sets", &UpgradeCommands::stateful_sets},
      {"lock", &UpgradeCommands::lock},
      {"unlock", &UpgradeCommands::unlock},
      {"pods", &UpgradeCommands::pods},
      {"metrics", &UpgradeCommands::metrics},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

/// cluster NAME [JSON]: as `create`, and it runs already, all of its servers vote, and what that
/// took is forgotten.
std::string UpgradeCommands::cluster(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto created = stage_.perform("create " + name + " " + rest_of(arguments));
  const auto trace = stage_.perform("until " + name + " Running");
  stage_.perform("run 1m");
  world().forget_trace();
  compare_pods(name);
  const bool failed = trace.find("did not become") != std::string::npos;
  return created + (failed ? trace : "");
}

/// version NAME VERSION: a person asks for it.
std::string UpgradeCommands::version(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const std::string wanted = rest_of(arguments);
  return stage_.perform(fmt::format(R"(edit {} {{"spec": {{"version": "{}"}}}})", name, wanted));
}

/// ask-about NAME VERSION TOKEN: what the checks before an upgrade to it would say.
std::string UpgradeCommands::ask_about(Arguments& arguments) {
  std::string name, version, token;
  arguments >> name >> version >> token;
  const std::string request = version + " " + token;
  std::string told =
      stage_.perform(fmt::format(R"(edit {} {{"metadata": {{"annotations": {{"{}": "{}"}}}}}})",
                                 name,
                                 api::kCheckUpgradeAnnotation,
                                 request));
  const auto answer = [&] { return kube::object_at(status_of(name), {"upgradeCheck"}); };
  for (int second = 0; second < 30 && text_at(answer(), {"request"}) != request; ++second) {
    told += stage_.perform("run 1s");
  }
  const auto said = answer();
  return told + fmt::format("{} of {}\n{}",
                            text_at(said, {"request"}) == request ? "answered" : "not answered",
                            text_at(said, {"targetVersion"}),
                            checks_of(said));
}

/// retry NAME TOKEN: a person asks to try again.
std::string UpgradeCommands::retry(Arguments& arguments) {
  std::string name, token;
  arguments >> name >> token;
  return stage_.perform(fmt::format(
      R"(edit {} {{"spec": {{"upgrade": {{"requests": {{"retry": "{}"}}}}}}}})", name, token));
}

/// What status.upgrade.snapshot says, and whether the store has it.
std::string UpgradeCommands::snapshot_of(const kube::Object& snapshot) {
  if (snapshot.empty()) {
    return {};
  }
  const std::string key(text_at(snapshot, {"key"}));
  const auto& stored = world().objects.objects();
  const bool complete = snapshot.contains("completedAt");
  std::string text = fmt::format("attempt {} {} {}",
                                 kube::number_at(snapshot, {"attempts"}),
                                 key.empty() ? "without a Job" : key,
                                 !complete              ? "is not complete"
                                 : stored.contains(key) ? "is stored"
                                                        : "IS NOT STORED");
  const auto why = text_at(snapshot, {"failureReason"});
  return why.empty() ? text
                     : fmt::format("{}; {}: {}", text, why, text_at(snapshot, {"failureMessage"}));
}

/// upgrade NAME: what status.upgrade says, and who holds the lock.
std::string UpgradeCommands::upgrade(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto status = status_of(name);
  const auto& upgrade = kube::object_at(status, {"upgrade"});
  const auto& lock = kube::object_at(status, {"operationLock"});
  std::string text;
  const auto line = [&text](std::string_view label, std::string_view value) {
    text += value.empty() ? "" : fmt::format("{} {}\n", label, value);
  };
  if (upgrade.empty()) {
    text = fmt::format("no upgrade; version {}\n", text_at(status, {"currentVersion"}));
  } else {
    text = fmt::format("{} -> {} {} {} {} partition {} done {}\n",
                       text_at(upgrade, {"fromVersion"}),
                       text_at(upgrade, {"targetVersion"}),
                       text_at(upgrade, {"phase"}),
                       text_at(upgrade, {"mode"}),
                       text_at(upgrade, {"currentPod"}),
                       kube::number_at(upgrade, {"currentPartition"}),
                       numbers(kube::array_at(upgrade, {"completedPods"})));
    text += fmt::format("way back {}; elections {}, step-downs {}\n",
                        text_at(upgrade, {"wayBack"}),
                        kube::number_at(upgrade, {"elections"}),
                        kube::number_at(upgrade, {"stepDowns"}));
    line("because", text_at(upgrade, {"modeReason"}));
    line("waits for", text_at(upgrade, {"waitingFor"}));
    line("paused", text_at(upgrade, {"pausedAt"}).empty() ? "" : "now");
    text += checks_of(upgrade);
    line("snapshot", snapshot_of(kube::object_at(upgrade, {"snapshot"})));
    line("stopped", text_at(upgrade, {"failure", "reason"}));
  }
  line("retry answered", text_at(status, {"upgradeRequests", "lastHandledRetry"}));
  line("lock", text_at(lock, {"holder"}));
  return text;
}

std::string UpgradeCommands::until(const std::string& name, std::istringstream& arguments) {
  std::string phase, servers = "0", limit = "15m";
  arguments >> phase;
  std::string word;
  while (arguments >> word) {
    (is_number(word) ? servers : limit) = word;  // the limit has a unit
  }
  const auto wanted = static_cast<std::size_t>(std::stoul(servers));
  const auto parsed = parse_duration(limit);
  // Status tells of a server only together with the next one; its Event comes at once.
  const std::string told = "Normal ServerUpgraded " + name + ":";
  std::pair<std::uint64_t, std::size_t> looked_at;
  const bool reached = stage_.wait(
      [&] {
        const std::pair now_at{world().server.store().revision(), world().notices.size()};
        if (looked_at == now_at) {
          return false;
        }
        looked_at = now_at;
        const auto status = status_of(name);
        const auto events = static_cast<std::size_t>(
            std::count_if(world().notices.begin(), world().notices.end(), [&](const auto& notice) {
              return notice.starts_with(told);
            }));
        const auto done =
            std::max(events, kube::array_at(status, {"upgrade", "completedPods"}).size());
        const auto now = phase_of(name);
        const bool over = now == "over" && text_at(status, {"release", "version"}) ==
                                               text_at(world().object(kube::kOpenBaoClusters, name),
                                                       {"spec", "version"});
        return phase == "over"    ? over
               : phase == "begun" ? now != "over"
                                  : now == phase && done >= wanted;
      },
      parsed.value());
  const bool rests = phase == "over" || phase == "Failed";
  std::string trace = rests ? stage_.perform("run 1s") : stage_.take_notices();
  if (!reached) {
    trace += fmt::format(
        "{}: the upgrade is {}, not {}, after {}\n", name, phase_of(name), phase, limit);
  }
  return trace;
}

/// at-each-phase NAME COMMAND: performs it when the upgrade enters a phase that it was not in
/// before, until the upgrade is over.
std::string UpgradeCommands::at_each_phase(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const std::string command = rest_of(arguments);
  std::set<std::string> seen;
  std::string trace;
  bool over = false;
  while (!over) {
    std::string phase;
    const bool entered = stage_.wait(
        [&] {
          phase = phase_of(name);
          over = !seen.empty() && phase == "over";
          return over || (phase != "over" && !seen.contains(phase));
        },
        std::chrono::minutes{15});
    if (!entered) {
      return trace + stage_.take_notices() + fmt::format("{}: no further phase in 15m\n", name);
    }
    if (!over) {
      seen.insert(phase);
      trace += stage_.take_notices() + "in " + phase + "\n" + stage_.perform(command);
    }
  }
  return trace + stage_.take_notices();
}

/// pause NAME DURATION: spec.paused for so long, and what the operator wrote in it but status.
std::string UpgradeCommands::pause(Arguments& arguments) {
  std::string name, duration;
  arguments >> name >> duration;
  stage_.perform("edit " + name + R"( {"spec": {"paused": true}})");
  std::string trace = stage_.perform("run 1s");
  const std::size_t before = world().writes().size();
  trace += stage_.perform("run " + duration);
  const auto writes = world().writes();
  for (std::size_t i = before; i < writes.size(); ++i) {
    const bool told = writes[i].resource == kube::kEvents || writes[i].subresource == "status";
    trace += told ? "" : "while paused: " + writes[i].text() + "\n";
  }
  stage_.perform("edit " + name + R"( {"spec": {"paused": false}})");
  return trace;
}

/// lead POD: leadership moves there by itself.
std::string UpgradeCommands::lead(Arguments& arguments) {
  std::string pod;
  arguments >> pod;
  auto* server = world().fleet.find(key_of(pod));
  if (server == nullptr || !server->participates()) {
    return pod + " cannot lead\n";
  }
  server->data().group->move_leadership(pod);
  const bool moved =
      stage_.wait([&] { return sim::Fleet::is_active(*server); }, std::chrono::seconds{30});
  return moved ? "" : pod + " did not come to lead\n";
}

/// claims-to-lead POD [no]: it says so, whoever leads.
std::string UpgradeCommands::claims_to_lead(Arguments& arguments) {
  std::string pod, no;
  arguments >> pod >> no;
  auto* server = world().fleet.find(key_of(pod));
  if (server == nullptr) {
    return "not there\n";
  }
  server->claims_to_lead = no.empty();
  return {};
}

/// cannot-lead POD [no]: its server follows, and fails at what only a leader does.
std::string UpgradeCommands::cannot_lead(Arguments& arguments) {
  std::string pod, no;
  arguments >> pod >> no;
  auto* server = world().fleet.find(key_of(pod));
  if (server == nullptr) {
    return "not there\n";
  }
  server->cannot_lead = no.empty();
  return {};
}

/// silent [POD|PATH...]: the operator and its Jobs get no answer from these servers, or to calls
/// of paths that begin so; without a name, from all again.
std::string UpgradeCommands::silent(Arguments& arguments) {
  std::string name;
  silent_.clear();
  while (arguments >> name) {
    silent_.insert(name);
  }
  return {};
}

sim::BaoFault UpgradeCommands::fault_of(const sim::BaoCall& call) const {
  const bool silent = std::ranges::any_of(silent_, [&](const std::string& name) {
    return call.server == key_of(name) || call.path.starts_with(name);
  });
  return silent ? sim::BaoFault::Hang : sim::BaoFault::None;
}

/// mount CLUSTER auth|secret PATH TYPE[@VERSION] [NAMESPACE]: a person mounts a plugin there.
std::string UpgradeCommands::mount(Arguments& arguments) {
  std::string cluster, kind, path, type, ns;
  arguments >> cluster >> kind >> path >> type >> ns;
  auto* active = world().fleet.active(key_of(cluster));
  if (active == nullptr) {
    return "nobody leads\n";
  }
  const std::string below = (ns.empty() ? "" : ns + "/") +
                            std::string(kind == "auth" ? "sys/auth/" : "sys/mounts/") + path;
  active->data().group->append([&](sim::Storage& storage, sim::Index index) {
    if (!ns.empty()) {
      storage.put("core/namespaces/" + ns, true, index);
    }
    const auto at = type.find('@');
    json::object mounted{{"type", type.substr(0, at)}};
    if (at != std::string::npos) {
      mounted["plugin_version"] = type.substr(at + 1);
    }
    storage.put(below, type == "none" ? json::value(nullptr) : json::value(mounted), index);
  });
  return {};
}

/// catalog CLUSTER [TYPE/NAME VERSION COMMAND]: a person registers that plugin; without one, what
/// is registered and by whom.
std::string UpgradeCommands::catalog(Arguments& arguments) {
  std::string cluster;
  std::string plugin;
  std::string version;
  std::string command;
  arguments >> cluster >> plugin >> version >> command;
  auto* active = world().fleet.active(key_of(cluster));
  if (active == nullptr) {
    return "nobody leads\n";
  }
  auto& group = *active->data().group;
  if (!plugin.empty()) {
    group.append([&](sim::Storage& storage, sim::Index index) {
      storage.put(
          sim::plugin_record_path(plugin, version), sim::registered_by_hand(command), index);
    });
    return {};
  }
  std::string text;
  const sim::Index last = active->data().last_index;
  for (const auto& path : group.storage().list(sim::kPluginCatalog, last)) {
    const auto record = group.storage().get(std::string(sim::kPluginCatalog) + path, last);
    text +=
        fmt::format("{} {}\n", path, record->at("declarative").as_bool() ? "declared" : "by hand");
  }
  return text.empty() ? "no plugin is registered\n" : text;
}

/// lock-namespace CLUSTER NAMESPACE [no]: a person locks it, or unlocks it.
std::string UpgradeCommands::lock_namespace(Arguments& arguments) {
  std::string cluster;
  std::string ns;
  std::string no;
  arguments >> cluster >> ns >> no;
  auto* active = world().fleet.active(key_of(cluster));
  if (active == nullptr) {
    return "nobody leads\n";
  }
  active->data().group->append([&](sim::Storage& storage, sim::Index index) {
    storage.put(
        "core/namespaces/" + ns, no.empty() ? json::value("locked") : json::value(true), index);
  });
  return {};
}

/// stays-sealed POD [no]: its server does not unseal when it is started.
std::string UpgradeCommands::seal_for_good(Arguments& arguments) {
  std::string pod, no;
  arguments >> pod >> no;
  auto* server = world().fleet.find(key_of(pod));
  if (server == nullptr) {
    return "not there\n";
  }
  server->stays_sealed = no.empty();
  return {};
}

/// cut-off POD [no]: its server runs, and gets nothing from the leader.
std::string UpgradeCommands::cut_off(Arguments& arguments) {
  std::string pod, no;
  arguments >> pod >> no;
  auto* server = world().fleet.find(key_of(pod));
  if (server == nullptr) {
    return "not there\n";
  }
  server->cut_off = no.empty();
  const auto& group = server->data().group;
  if (group && group->leader() != nullptr) {
    group->append([](sim::Storage&, sim::Index) {});  // the next heartbeat
    if (!server->cut_off) {
      group->evaluate();  // autopilot may promote it now
    }
  }
  return {};
}

/// conditions NAME TYPE...: the phase, and these conditions where they are there.
std::string UpgradeCommands::conditions(Arguments& arguments) {
  std::string name, type;
  arguments >> name;
  std::istringstream shown(stage_.perform("show " + name));
  std::vector<std::string> lines;
  for (std::string line; std::getline(shown, line);) {
    lines.push_back(line);
  }
  std::string text = lines.front().substr(0, lines.front().find(" ready")) + "\n";
  while (arguments >> type) {
    bool is_wanted = false;
    for (const auto& line : lines) {
      is_wanted = line.starts_with(type + "=") || (is_wanted && line.starts_with("  -> "));
      text += is_wanted ? line + "\n" : "";
    }
  }
  return text;
}

/// image IMAGE broken | gone | there | takes DURATION | is VERSION | ends WORDS | starts: what
/// nodes get when they pull it, and whether servers of that version start.
std::string UpgradeCommands::image(Arguments& arguments) {
  std::string image, what, value;
  arguments >> image >> what >> value;
  image = image.find('/') == std::string::npos ? "docker.io/openbao/openbao:" + image : image;
  auto& images = world().kubelet().images();
  if (what == "broken") {
    images.break_image(image);
  } else if (what == "gone") {
    images.lose(image);
  } else if (what == "there") {
    images.repair(image);
  } else if (what == "takes") {
    images.pull_takes(image, parse_duration(value).value());
  } else if (what == "is") {
    world().kubelet().versions[image] = value;
  } else if (what == "ends" || what == "starts") {
    world().fleet.fail_version(image.substr(image.rfind(':') + 1),
                               what == "starts" ? "" : value + " " + rest_of(arguments));
  } else {
    throw std::runtime_error("image is what? " + what);
  }
  return {};
}

/// refuse [VERB KIND STATUS [NAME]]: the API server refuses these requests of the operator; without
/// words, none any more.
std::string UpgradeCommands::refuse(Arguments& arguments) {
  refusal_.reset();
  Refusal refusal;
  if (arguments >> refusal.verb >> refusal.kind >> refusal.status) {
    arguments >> refusal.name;
    refusal.reason = refusal.status == 403 ? "Forbidden" : refusal.status == 422 ? "Invalid" : "";
    refusal_ = refusal;
  }
  return {};
}

std::optional<sim::Fault> UpgradeCommands::fault_of(const sim::Call& call) const {
  const auto& [resource, key] = call.request.ref;
  const bool refused = refusal_ && sim::to_string(call.request.verb) == refusal_->verb &&
                       resource.kind == refusal_->kind && call.request.subresource.empty() &&
                       (refusal_->name.empty() || key.name == refusal_->name);
  return refused ? std::optional(sim::Fault::refuse(refusal_->status, refusal_->reason))
                 : std::nullopt;
}

/// stateful-sets stand | go | forget NAME: their controller does nothing, or goes on; or the status
/// of one of them is lost.
std::string UpgradeCommands::stateful_sets(Arguments& arguments) {
  std::string what, name;
  arguments >> what >> name;
  if (what == "forget") {
    world().server.edit(
        {kube::kStatefulSets, {World::kNamespace, name}},
        [](kube::Object& object) { object["status"] = json::object{{"replicas", 0}}; },
        "status",
        "somebody");
    return {};
  }
  world().controllers().stateful_sets.pause(what == "stand");
  return {};
}

/// lock NAME OPERATION HOLDER: somebody takes the lock, held or not.
std::string UpgradeCommands::lock(Arguments& arguments) {
  std::string name, operation, holder;
  arguments >> name >> operation >> holder;
  const auto when = world().server.timestamp();
  world().server.edit(
      cluster_ref(name),
      [&](kube::Object& object) {
        kube::make_at(object, {"status"})["operationLock"] =
            json::object{{"operation", operation}, {"holder", holder}, {"acquiredAt", when}};
      },
      "status",
      "somebody");
  return {};
}

/// unlock NAME: that operation has ended.
std::string UpgradeCommands::unlock(Arguments& arguments) {
  std::string name;
  arguments >> name;
  world().server.edit(
      cluster_ref(name),
      [&](kube::Object& object) { kube::make_at(object, {"status"}).erase("operationLock"); },
      "status",
      "somebody");
  return {};
}

std::string UpgradeCommands::compare_pods(const std::string& name) {
  const auto replicas =
      kube::number_at(world().object(kube::kOpenBaoClusters, name), {"spec", "replicas"}, 3);
  std::string text;
  for (std::int64_t ordinal = 0; ordinal < replicas; ++ordinal) {
    const std::string pod = fmt::format("{}-{}", name, ordinal);
    const auto object = world().object(kube::kPods, pod);
    const auto* server = world().fleet.find(key_of(pod));
    const std::string uid(kube::uid_of(object));
    text += fmt::format("{} {} {} {}\n",
                        pod,
                        object.empty() ? "is not there" : image_of(object),
                        uid == uids_[pod] ? "the same pod" : "another pod",
                        server == nullptr ? 0 : sim::Fleet::health_status(*server));
    uids_[pod] = uid;
  }
  return text;
}

/// pods NAME: image, health, and whether it is the same pod as the last time that was told.
std::string UpgradeCommands::pods(Arguments& arguments) {
  std::string name;
  arguments >> name;
  std::string text = compare_pods(name);
  for (const auto& violation : world().fleet.monitor().violations()) {
    text += "VIOLATION " + violation + "\n";
  }
  return text;
}

/// metrics WORD: the operator's metrics with WORD in their lines.
std::string UpgradeCommands::metrics(Arguments& arguments) {
  const std::string word = rest_of(arguments);
  std::istringstream all(world().life().metrics.text());
  std::string text, line;
  while (std::getline(all, line)) {
    if (!line.starts_with('#') && line.find(word) != std::string::npos &&
        line.find("_bucket") == std::string::npos) {
      text += line + "\n";
    }
  }
  return text.empty() ? "none\n" : text;
}

}  // namespace baokeeper::scenario
