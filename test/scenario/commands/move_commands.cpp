#include "scenario/commands/move_commands.hpp"

#include "scenario/stage.hpp"

#include "baokeeper/api/move_in.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <map>
#include <set>

namespace baokeeper::scenario {
namespace {

constexpr const char* kOldCluster = "vault-old/openbao";
constexpr const char* kSealKey = "0123456789abcdef0123456789abcdef";

std::string old_key(int number) { return fmt::format("vault-old/openbao-{}", number); }

constexpr const char* kStaticSeal = R"(seal "static" {
  current_key_id = "old-key"
  current_key = "file:///keys/old"
}
)";

/// As the openbao-helm chart has it: short names among each other.
std::string config_of(int number, int servers, const std::string& seal) {
  std::string joins;
  for (int other = 0; other < servers; ++other) {
    joins += fmt::format(
        "  retry_join {{ leader_api_addr = \"https://openbao-{}.openbao-internal:8200\" }}\n",
        other);
  }
  return fmt::format(R"(cluster_name = "old"
api_addr = "https://openbao-{0}.openbao-internal.vault-old.svc:8200"
cluster_addr = "https://openbao-{0}.openbao-internal:8201"
listener "tcp" {{ address = "[::]:8200" }}
{2}storage "raft" {{
  path = "/openbao/data"
  node_id = "00000000-0000-4000-8000-00000000000{0}"
{1}}}
)",
                     number,
                     joins,
                     seal);
}

}  // namespace

World& MoveCommands::world() { return stage_.world(); }

std::optional<std::string> MoveCommands::perform(const std::string& name,
                                                 std::istringstream& arguments) {
  using Command = std::string (MoveCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"old-cluster", &MoveCommands::old_cluster},
      {"old-server", &MoveCommands::old_server},
      {"old-keys", &MoveCommands::old_keys},
      {"old-data", &MoveCommands::old_data},
      {"old-leads", &MoveCommands::old_leads},
      {"moving", &MoveCommands::moving},
      {"raft", &MoveCommands::raft},
      {"at-each-move-phase", &MoveCommands::at_each_phase},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

void MoveCommands::start(int number) {
  auto* before = world().fleet.find(old_key(number));
  sim::ServerSpec spec;
  spec.key = old_key(number);
  spec.cluster = kOldCluster;
  spec.address = fmt::format("10.9.0.{}", number + 1);
  spec.names = {fmt::format("openbao-{}.openbao-internal", number),
                fmt::format("openbao-{}.openbao-internal.vault-old.svc", number)};
  spec.version = version_;
  spec.data = before != nullptr ? before->spec.data : std::make_shared<sim::DataDirectory>();
  spec.config = config_of(number, servers_, by_people_ ? "" : kStaticSeal);
  spec.seal_key = kSealKey;
  world().fleet.start(std::move(spec));
}

/// old-keys COUNT [wrong]: Secret old-keys has so many unseal keys of the old servers, or of
/// others.
std::string MoveCommands::old_keys(Arguments& arguments) {
  int count = 0;
  std::string wrong;
  arguments >> count >> wrong;
  kube::Object data;
  for (int number = 1; number <= count; ++number) {
    data["key" + std::to_string(number)] =
        base64_encode(wrong + std::string(sim::kUnsealKey) + std::to_string(number) + "\n");
  }
  const kube::Ref ref{kube::kSecrets, {World::kNamespace, "old-keys"}};
  world().server.remove(ref);
  world().server.add(ref, {{"data", std::move(data)}}, "somebody");
  return {};
}

/// old-cluster SERVERS VERSION [shamir]: it runs, and Secrets old-ca, old-token and old-key are
/// there. With shamir people have opened it.
std::string MoveCommands::old_cluster(Arguments& arguments) {
  std::string seal;
  arguments >> servers_ >> version_ >> seal;
  by_people_ = seal == sim::kShamir;
  start(0);
  stage_.perform("run 1s");
  auto& first = *world().fleet.find(old_key(0));
  const auto group = world().fleet.initialize(first);
  const std::string token = world().fleet.root_token(*group, first.data().last_index);
  first.data().needs_people = by_people_;
  for (int number = 1; number < servers_; ++number) {
    start(number);
  }
  if (by_people_) {
    stage_.perform("run 1s");
    for (int number = 1; number < servers_; ++number) {
      world().fleet.open_with_keys(*world().fleet.find(old_key(number)));
    }
  }
  stage_.perform("run 1m");
  const auto put =
      [&](const std::string& secret, const std::string& key, const std::string& value) {
        world().server.add({kube::kSecrets, {World::kNamespace, secret}},
                           {{"data", {{key, base64_encode(value)}}}},
                           "somebody");
      };
  put("old-ca", "ca.crt", "of the old servers");
  put("old-token", "token", token);
  put("old-key", "key", kSealKey);
  return {};
}

/// old-server NUMBER stop|start|kill|remove, which a person does with `raft remove-peer`
std::string MoveCommands::old_server(Arguments& arguments) {
  int number = 0;
  std::string what;
  arguments >> number >> what;
  if (what == "start") {
    start(number);
  } else if (what == "kill") {
    world().fleet.kill(old_key(number));
  } else if (what == "remove") {
    auto* server = world().fleet.find(old_key(0));
    server->data().group->remove(fmt::format("00000000-0000-4000-8000-00000000000{}", number));
  } else {
    world().fleet.terminate(old_key(number));
  }
  return {};
}

/// old-data PATH JSON: somebody wrote that into the old servers.
std::string MoveCommands::old_data(Arguments& arguments) {
  std::string path, text;
  arguments >> path;
  std::getline(arguments >> std::ws, text);
  const auto value = kube::parse_or_null(text);
  for (int number = 0; number < servers_; ++number) {
    auto* server = world().fleet.find(old_key(number));
    if (server != nullptr && sim::Fleet::is_active(*server)) {
      server->data().group->append(
          [&](sim::Storage& storage, sim::Index index) { storage.put(path, value, index); });
      return {};
    }
  }
  return "no old server leads\n";
}

/// old-leads NUMBER: that old server wins an election.
std::string MoveCommands::old_leads(Arguments& arguments) {
  int number = 0;
  arguments >> number;
  const auto* server = world().fleet.find(old_key(number));
  server->data().group->move_leadership(server->node_id());
  const bool won =
      stage_.wait([server] { return sim::Fleet::is_active(*server); }, std::chrono::seconds{30});
  return won ? "" : "it did not come to lead\n";
}

/// "over", "back", "none", what a person is waited for, or the phase.
std::string MoveCommands::state_of(const std::string& name) {
  const auto cluster = api::parse_cluster(world().object(kube::kOpenBaoClusters, name)).value();
  const auto status = api::move_in_status(cluster);
  if (!status || !api::is_active(*status)) {
    return !status ? "none" : status->completed_at ? "over" : "back";
  }
  const bool person =
      status->waiting_reason == "AwaitingPromotion" || status->waiting_reason == "AwaitingRelease";
  return person ? status->waiting_reason : std::string(api::to_string(status->phase));
}

std::string MoveCommands::until(const std::string& name, std::istringstream& arguments) {
  std::string wanted, limit = "30m";
  arguments >> wanted >> limit;
  std::uint64_t looked_at = 0;
  const bool reached = stage_.wait(
      [&] {
        const bool news = looked_at != world().server.store().revision();
        looked_at = world().server.store().revision();
        return news && state_of(name) == wanted;
      },
      parse_duration(limit).value());
  std::string trace = stage_.perform("run 1s");
  if (!reached) {
    trace +=
        fmt::format("{}: the move is {}, not {}, after {}\n", name, state_of(name), wanted, limit);
  }
  return trace;
}

/// moving NAME: what status.moveIn says, and who holds the lock.
std::string MoveCommands::moving(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto cluster = api::parse_cluster(world().object(kube::kOpenBaoClusters, name)).value();
  const auto status = api::move_in_status(cluster).value_or(api::MoveInStatus{});
  const std::string way_back = api::is_active(status)
                                   ? fmt::format("way back {}; ", api::to_string(status.way_back))
                                   : std::string();
  std::string text = fmt::format("{}; {}elections {}; {}\n",
                                 api::to_string(status.phase),
                                 way_back,
                                 status.elections,
                                 cluster.initialized() ? "has data" : "has no data");
  if (!status.waiting_for.empty()) {
    text += fmt::format("waits {}: {}\n", status.waiting_reason, status.waiting_for);
  }
  for (const auto& check : status.checks) {
    if (check.verdict != api::CheckVerdict::Passed) {
      text += fmt::format("check {}: {}\n", check.name, check.message);
    }
  }
  if (status.failure) {
    text += fmt::format("trouble {}: {}\n", status.failure->reason, status.failure->message);
  }
  if (const auto lock = api::operation_lock(cluster)) {
    text += fmt::format("lock {}\n", lock->holder);
  }
  return text;
}

/// raft NAME: the Raft configuration, whoever leads it.
std::string MoveCommands::raft(Arguments& arguments) {
  std::string name, text;
  arguments >> name;
  auto* active = world().fleet.active(std::string(World::kNamespace) + "/" + name);
  active = active != nullptr ? active : world().fleet.active(kOldCluster);
  if (active == nullptr) {
    return "nobody leads\n";
  }
  for (const auto& member : active->data().group->configuration()) {
    const std::string id = member.node_id.starts_with("0000")
                               ? "old-" + member.node_id.substr(member.node_id.size() - 1)
                               : member.node_id;
    text += fmt::format("{} {}{}\n",
                        id,
                        member.voter ? "voter" : "non-voter",
                        member.node_id == active->node_id() ? " leads" : "");
  }
  return text;
}

/// at-each-move-phase NAME COMMAND: performs it when the move enters a phase that it was not in
/// before, until it is over, was taken back, or waits for a person.
std::string MoveCommands::at_each_phase(Arguments& arguments) {
  std::string name, command;
  arguments >> name;
  std::getline(arguments >> std::ws, command);
  std::set<std::string> seen;
  std::string trace;
  for (;;) {
    std::string state;
    const bool entered = stage_.wait(
        [&] {
          state = state_of(name);
          return state != "none" && !seen.contains(state);
        },
        std::chrono::minutes{30});
    trace += stage_.take_notices();
    if (!entered) {
      return trace + fmt::format("{}: still {} after 30m\n", name, state);
    }
    if (state == "over" || state == "back" || state.starts_with("Awaiting")) {
      return trace + state + "\n";
    }
    seen.insert(state);
    trace += "in " + state + "\n" + stage_.perform(command);
  }
}

}  // namespace baokeeper::scenario
