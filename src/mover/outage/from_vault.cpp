// From a Vault that serves to a new cluster that does. Vault and a server with its data never run
// at the same time, because both would revoke the same leases and rotate the same passwords.
//
// A release loses no acknowledged write, however busy it is, because its data is taken after it has
// stopped. The standbys stop first, so that the leader stays the last one. Its volume then has all
// that it has acknowledged. At an address no volume is at hand, and Vault is frozen instead.
#include "../vault/freeze.hpp"
#include "../vault/snapshots.hpp"
#include "outage.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/restore_from/move_outage.hpp"
#include "baokeeper/async/task_group.hpp"

namespace baokeeper::mover {
namespace {

constexpr int kStandbySeconds = 20;
constexpr int kReaderSeconds = 15;
constexpr int kRemovalSeconds = 1800;

kube::Ref new_cluster(const Outage& outage) {
  return {kube::kOpenBaoClusters, kube::key_of(object_at(outage.order, {"cluster"}))};
}

json::object restore_waits(bool waits) {
  json::object patch;
  kube::make_at(patch, {"spec", "restoreFrom"})["wait"] = waits;
  return patch;
}

async::Task<Result<Done>> lead_services(Outage& outage, bool dry_run) {
  for (const auto& one : array_at(outage.order, {"services"})) {
    const json::object& service = one.as_object();
    const auto led =
        co_await patch_object(outage,
                              old_object(outage, kube::kServices, text_at(service, {"name"})),
                              object_at(service, {"forward"}),
                              dry_run);
    CO_RETURN_IF_ERROR(led);
  }
  co_return Done{};
}

/// Each change of the switch once as a dry run, so that no admission policy refuses it later.
async::Task<Result<Done>> try_changes(Outage& outage) {
  const auto cluster = co_await read_object(outage, new_cluster(outage));
  CO_RETURN_IF_ERROR(cluster);
  if (const auto restored = is_restored(*cluster); !restored || !is_unused(*cluster)) {
    co_return restored ? make_error(ErrorKind::Conflict, "The new cluster is not empty any more.")
                       : restored.error();
  }
  auto done = co_await patch_object(outage, new_cluster(outage), restore_waits(false), true);
  CO_RETURN_IF_ERROR(done);
  if (!old_pods(outage).empty()) {
    done = co_await patch_object(
        outage, old_set(outage), object_at(outage.order, {"old", "stop"}), true);
    CO_RETURN_IF_ERROR(done);
  }
  co_return co_await lead_services(outage, true);
}

/// A release while it is stopped.
struct Release {
  std::vector<Server> servers;
  std::size_t leader = 0;
  Server reader;
  std::int64_t index = 0;  // the highest that the leader has shown
};

async::Task<void> ask_role(Tools& tools, Server server, Reply& reply) {
  reply = co_await ask_briefly(tools, std::move(server), "sys/leader");
}

async::Task<std::vector<Role>> ask_roles(Outage& outage, Release& release) {
  std::vector<Reply> replies(release.servers.size());
  async::TaskGroup askers(outage.tools.context);
  for (std::size_t place = 0; place < replies.size(); ++place) {
    askers.spawn("ask", ask_role(outage.tools, release.servers[place], replies[place]));
  }
  co_await askers.close_after(askers.join());
  release.index =
      std::max(release.index, number_at(replies[release.leader].body, {"raft_applied_index"}));
  std::vector<Role> roles;
  std::ranges::transform(replies, std::back_inserter(roles), role_in);
  co_return roles;
}

/// Until every server answers, the right one leads, and the reader sees what that has applied.
async::Task<Result<Release>> find_release(Outage& outage) {
  const json::object reader = object_at(outage.order, {"reader"});
  Release release{.leader = static_cast<std::size_t>(number_at(reader, {"place"})),
                  .reader = server_at(outage.tools, reader, text_at(reader, {"endpoint"}))};
  const std::vector<std::string> pods = old_pods(outage);
  for (const std::string& name : pods) {
    const auto pod = co_await read_object(outage, old_object(outage, kube::kPods, name));
    CO_RETURN_IF_ERROR(pod);
    auto server = server_in(outage, *pod, release.servers.size());
    if (!server || kube::is_deleting(*pod)) {
      co_return make_error(ErrorKind::Unreachable, "Pod " + name + " does not run.");
    }
    release.servers.push_back(std::move(*server));
  }
  const auto end = in_seconds(outage, kReaderSeconds);
  for (;;) {
    const auto roles = co_await ask_roles(outage, release);
    const Reply seen = co_await ask_briefly(outage.tools, release.reader, "sys/leader");
    std::string trouble;
    if (roles[release.leader] != Role::Leader) {
      trouble = "Pod " + pods[release.leader] + " has just stopped leading.";
    } else if (std::ranges::count(roles, Role::Standby) + 1 != std::ssize(roles)) {
      trouble = "A Vault server is sealed or does not answer.";
    } else if (number_at(seen.body, {"raft_applied_index"}) < release.index) {
      trouble = "The mover pod does not find Vault's current data on the volume of pod " +
                pods[release.leader] + ": " + (seen.ok() ? "the file is older" : seen.error) + ".";
    } else {
      co_return release;
    }
    const auto paused = co_await pause_until(outage, end, trouble);
    CO_RETURN_IF_ERROR(paused);
  }
}

async::Task<Result<Done>> stop_standbys(Outage& outage, Release& release) {
  std::vector<std::string> standbys = old_pods(outage);
  standbys.erase(standbys.begin() + static_cast<std::ptrdiff_t>(release.leader));
  // Before the template changes, at which a rolling update would delete them in its own way.
  auto done = co_await end_pods(outage, standbys);
  CO_RETURN_IF_ERROR(done);
  done = co_await patch_object(outage, old_set(outage), object_at(outage.order, {"old", "hold"}));
  const auto end = in_seconds(outage, kStandbySeconds);
  while (done) {
    const auto roles = co_await ask_roles(outage, release);
    const Standbys verdict = judge_standbys(roles, release.leader);
    if (verdict == Standbys::LeaderChanged) {
      co_return make_error(ErrorKind::NoLeader,
                           "Vault's leader changed while its standbys were stopped.");
    }
    // One that is only slow would take over from a leader that stops.
    while (verdict == Standbys::Gone && !standbys.empty()) {
      const auto pod =
          co_await read_object(outage, old_object(outage, kube::kPods, standbys.back()));
      CO_RETURN_IF_ERROR(pod);
      if (may_run(*pod)) {
        break;
      }
      standbys.pop_back();
    }
    if (standbys.empty()) {
      break;
    }
    done = co_await pause_until(outage, end, "A standby of Vault does not stop.");
  }
  co_return done;
}

async::Task<Result<Done>> stop_release(Outage& outage) {
  auto release = co_await find_release(outage);
  CO_RETURN_IF_ERROR(release);
  report(outage, api::outage::kSwitching, "Vault is being stopped.");
  auto done = co_await stop_standbys(outage, *release);
  CO_RETURN_IF_ERROR(done);
  done = co_await end_pods(outage, std::vector(1, old_pods(outage)[release->leader]));
  CO_RETURN_IF_ERROR(done);
  done = co_await patch_object(outage, old_set(outage), object_at(outage.order, {"old", "stop"}));
  CO_RETURN_IF_ERROR(done);
  done = co_await await_ended(outage, old_pods(outage));
  CO_RETURN_IF_ERROR(done);
  const auto index = co_await take_snapshot(outage.tools, release->reader, outage.order);
  CO_RETURN_IF_ERROR(index);
  if (*index < release->index) {
    co_return make_error(ErrorKind::Conflict, "The leader's volume lacks its last writes.");
  }
  co_return offer_final_snapshot(outage.tools, outage.order);
}

/// Servers that refuse connections are off. Of silent ones only a person can know that.
async::Task<Result<Done>> have_person_stop(Outage& outage) {
  const auto refused = co_await freeze_until_stopped(outage);
  CO_RETURN_IF_ERROR(refused);
  auto done = offer_final_snapshot(outage.tools, outage.order);
  if (!done || *refused || flag_at(outage.order, {"sure"})) {
    co_return done;
  }
  report(outage, api::outage::kAsking);
  const auto end = in_seconds(outage, number_at(outage.order, {"stopSeconds"}));
  while (done && !has_answered(outage, api::outage::kAllOff)) {
    if (!is_on_offer(outage.tools, kFinalSnapshot)) {
      co_return make_error(ErrorKind::Conflict, "A Vault server answers again.");
    }
    done = co_await pause_until(outage, end, "Nobody has said that Vault's servers are off.");
  }
  co_return done;
}

async::Task<Result<Done>> restore_snapshot(Outage& outage) {
  report(outage, api::outage::kSwitching, "Vault is off, and its data is being restored.");
  auto done = co_await patch_object(outage, new_cluster(outage), restore_waits(false));
  const auto to_fetch = in_seconds(outage, number_at(outage.order, {"fetchSeconds"}));
  const auto to_restore = in_seconds(outage, number_at(outage.order, {"restoreSeconds"}));
  while (done) {
    const auto cluster = co_await read_object(outage, new_cluster(outage));
    CO_RETURN_IF_ERROR(cluster);
    const auto restored = is_restored(*cluster);
    CO_RETURN_IF_ERROR(restored);
    if (*restored) {
      break;
    }
    if (!is_on_offer(outage.tools, kFinalSnapshot)) {
      co_return make_error(ErrorKind::Conflict, "A Vault server answers again.");
    }
    const bool begun = was_fetched(outage.tools);
    done = co_await pause_until(
        outage,
        begun ? to_restore : to_fetch,
        begun ? "The restore takes much longer than in the rehearsal."
              : "The restore has not begun in time. Does the operator run, and can its Job start?");
  }
  co_return done;
}

/// Afterwards no new server has Vault's data, or can get it.
async::Task<Result<Done>> end_new_cluster(Outage& outage) {
  withdraw_snapshot(outage.tools, kFinalSnapshot);
  const kube::Ref ref = new_cluster(outage);
  if (!was_fetched(outage.tools)) {
    // Vault starts all the same: without a snapshot nothing can be restored.
    static_cast<void>(co_await outage.api.merge_patch(ref, restore_waits(true), {}));
    co_return Done{};
  }
  const auto cluster = co_await read_object(outage, ref);
  outage.state["unused"] = cluster && is_unused(*cluster);
  // Kubernetes then removes the servers even where the operator is away.
  auto done = co_await remove_object(outage, ref, {.propagation = "Foreground"});
  const auto end = in_seconds(outage, kRemovalSeconds);
  const kube::ListOptions own{.label_selector = api::cluster_selector(ref.key.name)};
  while (done) {
    const auto pods = co_await outage.api.list(kube::kPods, ref.key.namespace_, own);
    if (pods && std::ranges::none_of(pods->items, may_run)) {
      break;
    }
    done = co_await pause_until(outage, end, "The new servers do not stop, so Vault stays off.");
  }
  co_return done;
}

}  // namespace

async::Task<Result<Done>> switch_from_vault(Outage& outage) {
  const bool by_person = old_pods(outage).empty();
  auto done = forget_snapshots(outage.tools);
  CO_RETURN_IF_ERROR(done);
  done = co_await try_changes(outage);
  if (done) {
    auto stop = by_person ? have_person_stop(outage) : stop_release(outage);
    done = co_await std::move(stop);
  }
  if (!by_person) {
    // While it has the volume, Vault could start again only on that node.
    const auto reader = old_object(outage, kube::kPods, text_at(outage.order, {"reader", "pod"}));
    static_cast<void>(co_await outage.api.remove(reader, {}));
  }
  if (text_at(outage.state, {"stage"}) == api::outage::kPreparing) {
    co_return done;
  }
  if (done) {
    done = co_await restore_snapshot(outage);
  }
  if (!done) {
    turn_back(outage, done.error());
    done = co_await end_new_cluster(outage);
    CO_RETURN_IF_ERROR(done);
    co_return co_await revive_old_servers(outage);
  }
  // Clients may write from here on, so nothing goes back by itself.
  done = co_await lead_services(outage, false);
  CO_RETURN_IF_ERROR(done);
  report(outage, api::outage::kSwitched);
  co_return Done{};
}

}  // namespace baokeeper::mover
