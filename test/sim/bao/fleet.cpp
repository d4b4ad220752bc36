#include "sim/bao/fleet.hpp"

#include "sim/bao/logical.hpp"
#include "sim/bao/plugin_catalog.hpp"
#include "sim/bao/plugins.hpp"

#include "baokeeper/base/version.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace {

using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr auto kJoinDelay = milliseconds{200};
// A joiner that is killed before the stored keys reach it never comes in.
constexpr auto kKeysArrive = milliseconds{150};
constexpr auto kUnsealRetry = seconds{5};
constexpr auto kSelfInit = milliseconds{2400};
// Log entries of a fresh cluster.
constexpr Index kFirstIndex = 30;
/// Of a volume whose keys no seal took: no server opens it.
constexpr const char* kKeyOfNobody = "of nobody";

bool is_2_7(const Server& server) {
  const auto version = parse_version(server.spec.version);
  return version.ok() && (version->major > 2 || version->minor >= 7);
}

// Which key wraps the stored keys: its id and bytes.
std::string identity(const std::string& id, const std::string& bytes) { return id + "/" + bytes; }

// "https://c-0.c.ns.svc:8200" -> "c-0.c.ns.svc"
std::string host_of(std::string_view url) {
  const auto scheme = url.find("://");
  auto host = url.substr(scheme == std::string_view::npos ? 0 : scheme + 3);
  return std::string(host.substr(0, host.rfind(':')));
}

/// Up to 2.5.2 a volume on which the self-initialisation failed opens at the next start.
bool opens_after_failure(const std::string& version) {
  const auto parsed = parse_version(version);
  return parsed.ok() && *parsed < Version{2, 5, 3, {}};
}

}  // namespace

Fleet::Fleet(boost::asio::io_context& context, async::Clock& clock) : timeline_(context, clock) {}

async::Task<void> Fleet::stop() { co_await timeline_.stop(); }

Server& Fleet::start(ServerSpec spec) {
  auto& slot = servers_[spec.key];
  if (!slot) {
    slot = std::make_unique<Server>();
  }
  auto& server = *slot;
  server.spec = std::move(spec);
  server.process = Server::Process::Starting;
  ++server.incarnation;
  server.unsealed = server.hung = server.claims_to_lead = server.opened_with_keys = false;
  server.challenged = server.stuck = false;
  server.keys.clear();
  server.started_at = timeline_.now();
  server.sit_out_until = server.stalled_until = server.reloading_until = {};
  server.known_leader.clear();
  server.traffic_keys.clear();
  server.exit_message.clear();
  server.setup_failures = &setup_failures_;
  server.link_is_cut = &link_is_cut_;
  server.lacks_kubernetes = lacks_kubernetes_;
  awaiting_kubernetes_.erase(server.spec.key);
  server.error_as_leader.clear();
  server.stale_cache = false;
  std::erase_if(directories_, [](const auto& directory) { return directory.expired(); });
  directories_.push_back(server.spec.data);

  const auto failing = failing_versions_.find(server.spec.version);
  if (failing != failing_versions_.end() && !failing->second.empty()) {
    fail_start(server, failing->second);
    return server;
  }
  const auto config = read_server_config(server.spec.config);
  if (!config.ok()) {
    fail_start(server, "error loading configuration: " + config.error().message);
    return server;
  }
  server.config = *config;
  if (server.config.retry_join_as_non_voter && server.config.retry_join.empty()) {
    fail_start(server,
               "error initializing storage of type raft: setting retry_join_as_non_voter to true "
               "is only valid if at least one retry_join stanza is specified");
    return server;
  }
  if (server.config.seal_type == "static" && server.spec.seal_key.empty()) {
    fail_start(server, "Error configuring seal \"static\": error reading file");
    return server;
  }
  for (const std::string& seal : {server.config.seal_type, server.config.disabled_seal}) {
    if (!has_seal(server.spec.version, seal) && !has_kms_program(server.spec.config, seal)) {
      fail_start(server, fmt::format("Error configuring seal \"{0}\": unknown wrapper: {0}", seal));
      return server;
    }
  }
  if (unreachable_seals.contains("all") && server.config.seal_type != "shamir") {
    fail_start(server,
               fmt::format("Error configuring seal \"{}\": timeout", server.config.seal_type));
    return server;
  }
  for (const std::string& address : server.config.seal_addresses) {
    if (unreachable_seals.contains(address)) {  // also that of the disabled seal
      fail_start(
          server,
          fmt::format("Error configuring seal \"transit\": Put \"{}\": no such host", address));
      return server;
    }
  }
  later(server, milliseconds{is_2_7(server) ? 250 : 350} + opening_data, &Fleet::listen);
  return server;
}

// Runs `step` unless the process has ended or been restarted meanwhile.
void Fleet::later(Server& server, async::Duration delay, Step step) {
  const auto incarnation = server.incarnation;
  timeline_.after(delay, [this, &server, incarnation, step] {
    const bool running =
        server.process == Server::Process::Starting || server.process == Server::Process::Serving;
    if (running && server.incarnation == incarnation) {
      (this->*step)(server);
    }
  });
}

void Fleet::listen(Server& server) {
  if (server.waits_for_kubernetes()) {
    awaiting_kubernetes_.insert(server.spec.key);
    return;
  }
  server.process = Server::Process::Serving;
  auto& data = server.data();
  if (data.self_init_failed && opens_after_failure(server.spec.version)) {
    data.self_init_failed = false;
    initialize(server);
    changed(server);
    return;
  }
  if (data.self_init_failed) {
    exit(
        server, 1, "unseal with stored key failed: self-initialization failed: refusing to unseal");
    return;
  }
  const std::string& held = data.seal_type;
  if (data.group && !data.needs_people && !fits_seal(server) &&
      server.config.disabled_seal.empty() && server.config.seal_type != held) {
    exit(server,
         1,
         fmt::format("cannot seal migrate from \"{}\" to \"{}\", no disabled seal in configuration",
                     held,
                     server.config.seal_type));
    return;
  }
  if (data.group) {
    if (data.has_keys) {
      unseal(server);
    }
  } else if (!server.config.initialize.empty()) {
    later(server, kSelfInit, &Fleet::self_initialize);
  } else if (!server.config.retry_join.empty()) {
    request_join(server);
  }
  changed(server);
}

void Fleet::self_initialize(Server& server) {
  if (refuses_keys_) {
    initialize(server);
    server.data().seal_key = kKeyOfNobody;  // the volume counts as initialised all the same
    exit(server,
         1,
         "self-initialization failed: failed to store keys: failed to encrypt keys for storage: "
         "wrong PIN");
    return;
  }
  // Requests run before anybody is served, so a failing one leaves no group behind.
  Storage written;
  for (const auto& request : server.config.initialize) {
    const auto outcome = plan_write(written, kFirstIndex, request.path, request.data);
    const bool refused = outcome.status >= 400 || failing_paths_.contains(request.path);
    if (refused && !request.allow_failure) {
      server.data().self_init_failed = true;
      exit(server,
           1,
           fmt::format("failed to initialize: request.[{}]: failed to evaluate request: {}",
                       request.name,
                       outcome.error));
      return;
    }
    if (!refused) {
      written.put(request.path, outcome.stored, kFirstIndex);
    }
  }
  initialize(server)->storage() = std::move(written);
}

std::shared_ptr<RaftGroup> Fleet::initialize(Server& server) {
  const auto& cluster = server.spec.cluster;
  const bool second = std::ranges::any_of(directories_, [&](const auto& weak) {
    const auto directory = weak.lock();
    return directory && directory->group && directory->group->cluster() == cluster &&
           !directory->of_another_site;
  });
  if (second &&
      cluster.find("-trial-") == std::string::npos) {  // each rehearsal makes its copy anew
    monitor_.report(timeline_.now(), fmt::format("a second cluster called {} was made", cluster));
  }
  const auto number = groups_.size() + 1;
  const auto name = server.config.cluster_name.empty() ? fmt::format("vault-cluster-{:08x}", number)
                                                       : server.config.cluster_name;
  RaftGroup::Context context{
      timeline_, monitor_, [this](Server& changed) { this->changed(changed); }};
  auto group = std::make_shared<RaftGroup>(
      context, cluster, name, fmt::format("00000000-0000-4000-8000-{:012}", number));
  groups_.push_back(group);
  auto& data = server.data();
  data.group = group;
  data.has_keys = true;
  data.seal_key = identity(server.config.current_key_id, server.spec.seal_key);
  data.seal_type = server.config.seal_type;
  group->found(server, kFirstIndex);
  unseal(server);
  return group;
}

void Fleet::copy_for_recovery(const DataDirectory& from, DataDirectory& to) {
  const RaftGroup& old = *from.group;
  RaftGroup::Context context{
      timeline_, monitor_, [this](Server& changed) { this->changed(changed); }};
  to = from;
  to.group =
      std::make_shared<RaftGroup>(context, old.cluster(), old.cluster_name(), old.cluster_id());
  to.group->continue_from(old, from.last_index);
  to.free_percent = DataDirectory().free_percent;
  groups_.push_back(to.group);
}

bool Fleet::is_open(const DataDirectory& data) const {
  return std::ranges::any_of(servers_, [&data](const auto& entry) {
    return entry.second->process != Server::Process::Exited && &entry.second->data() == &data;
  });
}

void Fleet::cut_link(bool cut) {
  link_is_cut_ = cut;
  network_changed();
}

void Fleet::lose_kubernetes(bool lost) {
  lacks_kubernetes_ = lost;
  for (const auto& [key, server] : servers_) {
    server->lacks_kubernetes = lost;
  }
  for (const auto& key : std::exchange(awaiting_kubernetes_, {})) {
    later(*find(key), kJoinDelay, &Fleet::listen);
  }
  network_changed();
  tell_everybody();
}

void Fleet::isolate(const std::string& key, std::string node) {
  if (auto* server = find(key)) {
    server->island = std::move(node);
    network_changed();
  }
}

void Fleet::network_changed() {
  for (const auto& group : groups_) {
    group->evaluate();
  }
  for (const auto& key : std::set(joining_)) {
    later(*find(key), kJoinDelay, &Fleet::try_join);
  }
}

std::string Fleet::next_token() { return fmt::format("s.simulated{:06}", ++tokens_); }

std::string Fleet::root_token(RaftGroup& group, Index index) {
  auto token = next_token();
  group.storage().put(
      "token/" + token, boost::json::object{{"policies", boost::json::array{"root"}}}, index);
  return token;
}

void Fleet::request_join(Server& server) {
  joining_.insert(server.spec.key);
  later(server, kJoinDelay, &Fleet::try_join);
}

void Fleet::join(Server& server, const std::string& leader_api_addr, bool non_voter) {
  server.config.retry_join.push_back({.leader_api_addr = leader_api_addr, .auto_join = {}});
  server.config.retry_join_as_non_voter = non_voter;
  request_join(server);
}

Server* Fleet::join_target(Server& server) {
  std::vector<std::string> addresses;
  for (const auto& target : server.config.retry_join) {
    if (!target.leader_api_addr.empty()) {
      addresses.push_back(host_of(target.leader_api_addr));
    } else if (server.spec.discover && !server.lacks_kubernetes) {
      std::ranges::copy(server.spec.discover(target.auto_join), std::back_inserter(addresses));
    }
  }
  for (const auto& address : addresses) {
    auto* candidate = at(address);
    if (candidate && candidate != &server && candidate->participates() &&
        candidate->data().group->leader() && server.reaches(*candidate->data().group->leader())) {
      return candidate;
    }
  }
  return nullptr;
}

void Fleet::try_join(Server& server) {
  auto* target = join_target(server);
  if (!target || server.data().group) {
    return;  // asked again when somebody becomes active
  }
  const bool needs_people = target->data().needs_people;
  if (needs_people && server.config.seal_type != "shamir") {
    return;  // "mismatching seal types between raft leader (shamir) and follower"
  }
  joining_.erase(server.spec.key);
  if (needs_people && !server.opened_with_keys) {
    server.challenged = true;
    changed(server);
    return;
  }
  auto& data = server.data();
  auto& group = *target->data().group;
  // On an empty volume a server sees no move to another seal, and opens by itself.
  server.opened_with_keys = server.opened_with_keys || !server.config.disabled_seal.empty();
  data.needs_people = needs_people;
  data.group = target->data().group;
  data.seal_key = group.leader()->data().seal_key;
  data.of_another_site = group.cluster() != server.spec.cluster;
  data.seal_type = group.leader()->data().seal_type;
  const auto* known = group.find(server.node_id());
  const bool moved = known && known->dialled != server.spec.address;
  group.list(server);
  // Where the leader knows this server at another address it first waits for its dial of that one
  // to time out.
  later(server, moved ? milliseconds{10'500} : kKeysArrive, &Fleet::receive_keys);
}

void Fleet::receive_keys(Server& server) {
  server.data().has_keys = true;
  changed(server);
  if (server.data().needs_people) {
    later(server, seconds{1}, &Fleet::unseal);
    return;
  }
  const auto since = timeline_.now() - server.started_at - kJoinDelay;
  const auto retries = since / async::Duration{kUnsealRetry} + 1;
  later(server, retries * async::Duration{kUnsealRetry} - since, &Fleet::unseal);
}

void Fleet::unseal(Server& server) {
  auto& data = server.data();
  const bool with_keys = data.needs_people || !server.config.disabled_seal.empty();
  const bool opens = with_keys ? server.opened_with_keys : fits_seal(server);
  if (server.unsealed || !opens || server.stays_sealed) {
    return;
  }
  server.unsealed = true;
  if (std::exchange(data.peers_file, {}) == server.node_id()) {
    data.group->found(server, data.last_index);
  }
  data.group->connect(server);
  changed(server);
}

bool Fleet::fits_seal(const Server& server) {
  const auto& data = server.data();
  return data.seal_key != kKeyOfNobody && server.config.seal_type == data.seal_type &&
         ((data.seal_type != "static" && data.seal_type != "transit") ||
          has_seal_key(server, data.seal_key));
}

void Fleet::open_with_keys(Server& server) {
  server.opened_with_keys = !server.data().half_moved;
  if (server.data().group) {
    unseal(server);
  } else {
    request_join(server);
  }
}

bool Fleet::has_seal_key(const Server& server, const std::string& seal_key) {
  return seal_key == identity(server.config.current_key_id, server.spec.seal_key) ||
         seal_key == identity(server.config.previous_key_id, server.spec.previous_key);
}

void Fleet::seal(const std::string& key) {
  auto* server = find(key);
  if (server && server->unsealed) {
    leave_group(*server, RaftGroup::Loss::Terminated);
    changed(*server);
  }
}

void Fleet::fail_setup(const std::string& what, std::optional<SetupFailure> failure) {
  if (failure) {
    setup_failures_[what] = std::move(*failure);
  } else {
    setup_failures_.erase(what);
  }
  for (const auto& [key, server] : servers_) {
    if (server->participates() && !is_active(*server)) {
      server->data().group->evaluate();
      changed(*server);
    }
  }
}

bool Fleet::install_snapshot(const std::string& key) {
  auto* server = find(key);
  if (server == nullptr || !server->participates() || is_active(*server)) {
    return false;
  }
  server->stale_cache = !server->config.disable_standby_reads;
  changed(*server);
  return true;
}

void Fleet::leave_group(Server& server, RaftGroup::Loss why) {
  joining_.erase(server.spec.key);
  if (server.unsealed) {
    server.unsealed = false;
    server.data().group->disconnect(server, why);
  }
}

bool Fleet::is_seal_away(const Server& server) const {
  const auto is_away = [this](const auto& address) {
    return unreachable_seals.contains(address) || unreachable_seals.contains("all");
  };
  return server.config.disabled_seal.empty() &&
         std::ranges::any_of(server.config.seal_addresses, is_away);
}

void Fleet::tell_everybody() {
  for (const std::string& cluster : clusters()) {
    for (Server* server : servers(cluster)) {
      changed(*server);
    }
  }
}

void Fleet::terminate(const std::string& key) {
  auto* server = find(key);
  if (server && server->hang != Server::Hang::None) {
    return;  // it waits for the requests that hang
  }
  if (!server || server->hung || server->stuck || server->process == Server::Process::Exited ||
      server->process == Server::Process::Stopping) {
    return;
  }
  async::Duration delay = milliseconds{150};
  if (is_active(*server)) {
    delay = milliseconds{is_2_7(*server) ? 900 : 600};
  } else if (server->sit_out_until > timeline_.now()) {
    delay = server->sit_out_until - timeline_.now();
  }
  server->process = Server::Process::Stopping;
  leave_group(*server, RaftGroup::Loss::Terminated);
  const auto incarnation = server->incarnation;
  timeline_.after(delay, [this, server, incarnation] {
    if (server->process == Server::Process::Stopping && server->incarnation == incarnation) {
      exit(*server, 0, {});
    }
  });
  changed(*server);
}

void Fleet::kill(const std::string& key) {
  auto* server = find(key);
  if (server && server->process != Server::Process::Exited) {
    exit(*server, 137, "killed");
  }
}

void Fleet::give_up_volumes(const std::string& cluster) {
  std::erase_if(directories_, [&cluster](const auto& weak) {
    const auto directory = weak.lock();
    return cluster.empty() ||
           (directory && directory->group && directory->group->cluster() == cluster);
  });
}

void Fleet::forget(const std::string& key) {
  kill(key);
  if (auto* server = find(key)) {
    server->island.clear();
    server->spec.address.clear();
    server->spec.names.clear();
    server->spec.data = std::make_shared<DataDirectory>();
  }
}

void Fleet::fail_start(Server& server, std::string message) {
  const auto incarnation = server.incarnation;
  timeline_.after(milliseconds{100}, [this, &server, incarnation, message = std::move(message)] {
    if (server.process == Server::Process::Starting && server.incarnation == incarnation) {
      exit(server, 1, message);
    }
  });
}

void Fleet::exit(Server& server, int code, std::string message) {
  server.process = Server::Process::Exited;
  server.hung = false;
  server.exit_code = code;
  server.exit_message = std::move(message);
  leave_group(server, RaftGroup::Loss::Killed);
  changed(server);
  const auto observers = exit_observers_;
  for (const auto& observer : observers) {
    observer(server);
  }
}

/// A server that becomes active wraps the stored keys with its current seal key, if there is a
/// recovery key. For that it has to reach its seals, and one of them has to open those keys.
void Fleet::rewrap(Server& active) {
  const auto is_away = [this](const auto& address) {
    return unreachable_seals.contains(address) || unreachable_seals.contains("all");
  };
  if (std::ranges::any_of(active.config.seal_addresses, is_away) ||
      (active.config.disabled_seal.empty() && !active.data().needs_people && !fits_seal(active))) {
    return;
  }
  const auto& group = active.data().group;
  const bool by_people = active.config.seal_type == "shamir";
  if (active.data().needs_people && !by_people) {  // their unseal keys become recovery keys
    group->storage().put("core/recovery-key", true, active.data().applied_index);
  }
  if (!by_people && group->storage().get("core/recovery-key", active.data().applied_index)) {
    const auto current = identity(active.config.current_key_id, active.spec.seal_key);
    for (const auto& directory : directories_) {
      const auto data = directory.lock();
      if (!data || data->group != group) {
        continue;
      }
      if (data->tears_in_move && &*data != &active.data() &&
          data->seal_type != active.config.seal_type) {
        data->half_moved = true;
      } else {
        data->seal_key = current;
        data->seal_type = active.config.seal_type;
        data->needs_people = false;
      }
    }
  }
}

void Fleet::changed(Server& server) {
  if (is_active(server)) {
    rewrap(server);
    const auto waiting = joining_;
    for (const auto& key : waiting) {
      later(*find(key), kJoinDelay, &Fleet::try_join);
    }
  }
  const auto observers = change_observers_;
  for (const auto& observer : observers) {
    observer(server);
  }
}

Server* Fleet::find(const std::string& key) {
  const auto found = servers_.find(key);
  return found == servers_.end() ? nullptr : found->second.get();
}

Server* Fleet::at(const std::string& address) {
  for (const auto& entry : servers_) {
    const auto& spec = entry.second->spec;
    if (!address.empty() &&
        (spec.address == address || std::ranges::count(spec.names, address) > 0)) {
      return entry.second.get();
    }
  }
  // The name of a headless Service leads to the first of its pods that answers.
  for (const auto& [key, server] : servers_) {
    const auto is_below = [&address](const std::string& name) {
      return name.substr(name.find('.') + 1) == address;
    };
    if (server->serving() && server->island.empty() &&
        std::ranges::any_of(server->spec.names, is_below)) {
      return server.get();
    }
  }
  return nullptr;
}

std::set<std::string> Fleet::clusters() const {
  std::set<std::string> names;
  for (const auto& entry : servers_) {
    names.insert(entry.second->spec.cluster);
  }
  return names;
}

std::vector<Server*> Fleet::servers(const std::string& cluster) {
  std::vector<Server*> found;
  for (const auto& entry : servers_) {
    if (entry.second->spec.cluster == cluster) {
      found.push_back(entry.second.get());
    }
  }
  return found;
}

Server* Fleet::active(const std::string& cluster) {
  for (auto* server : servers(cluster)) {
    if (is_active(*server)) {
      return server;
    }
  }
  return nullptr;
}

bool Fleet::is_active(const Server& server) {
  return server.participates() && server.data().group->leader() == &server;
}

int Fleet::health_status(const Server& server) {
  if (!server.serving()) {
    return 0;
  }
  if (!server.unsealed) {
    return server.challenged || (server.data().group && server.data().has_keys) ? 503 : 501;
  }
  return is_active(server) || server.claims_to_lead ? 200 : 429;
}

}  // namespace baokeeper::sim
