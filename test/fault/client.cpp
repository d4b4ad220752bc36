#include "fault/client.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/restore_target.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::fault {
namespace {

using scenario::World;

constexpr const char* kOldServers = "vault-old/openbao";  // of the command old-cluster

bool has_key(const sim::Server& server, const std::string& key) {
  return server.data().group->storage().get(key, server.data().applied_index).has_value();
}

/// A promotion gives up what the old primary takes meanwhile, so the client of two sites waits.
bool may_diverge(World& world, const std::string& cluster, const std::string& peer) {
  const auto recovers = [&world](const std::string& name) {
    const auto phase = std::string(
        kube::text_at(world.object(kube::kOpenBaoClusters, name), {"status", "recovery", "phase"}));
    return !phase.empty() && phase != "Idle";
  };
  const auto leads = [&world](const std::string& name) {
    return world.fleet.active(fmt::format("{}/{}", World::kNamespace, name)) != nullptr;
  };
  const auto promoted = [&world](const std::string& name) {
    // Not by status, which a deletion loses.
    return !world.object(kube::kPersistentVolumeClaims, "data-" + name + "-r1-0").empty();
  };
  return world.fleet.is_link_cut() || recovers(cluster) || recovers(peer) ||
         (promoted(cluster) && !promoted(peer) && leads(peer)) ||
         (promoted(peer) && !promoted(cluster) && leads(cluster));
}

bool awaits_snapshot(kube::Object object) {
  const auto cluster = api::parse_cluster(std::move(object));
  return cluster && api::awaits_snapshot(*cluster);
}

}  // namespace

bool is_cluster_of_people(const sim::Change& change) {
  return change.ref.resource == kube::kOpenBaoClusters &&
         change.ref.key.namespace_ == World::kNamespace &&
         kube::annotation_of(*change.object, api::kRestoreTargetAnnotation).empty();
}

bool retains_data(const kube::Object& cluster) {
  const auto policy = kube::text_at(cluster, {"spec", "deletionPolicy"});
  return policy.empty() || policy == "Retain";
}

Client::Client(scenario::Stage& stage) : stage_(stage) {
  observer_ =
      stage_.world().server.store().observe([this](const sim::Change& change) { see(change); });
}

void Client::see(const sim::Change& change) {
  const kube::Object& object = *change.object;
  const bool added = change.type == sim::Change::Type::Added;
  if (is_cluster_of_people(change)) {
    // A typing error in the standby's manifest does not take the primary away from its clients.
    if (const std::string peer(kube::text_at(object, {"spec", "standby", "peer", "name"}));
        !peer.empty() && (ledgers_[change.ref.key.name].peer.empty() || ledgers_.contains(peer))) {
      ledgers_[change.ref.key.name].peer = peer;
    }
    if (added) {
      ledgers_[change.ref.key.name].moves_in |= kube::at(object, {"spec", "moveFrom"}).is_object();
    } else if (kube::is_deleting(object) && !retains_data(object)) {
      ledgers_.erase(change.ref.key.name);
    }
  } else if (change.ref.resource == kube::kOpenBaoRestores && added && expects_restores_) {
    const auto ledger = ledgers_.find(std::string(kube::text_at(object, {"spec", "cluster"})));
    if (ledger != ledgers_.end()) {
      ledger->second.restores[change.ref.key.name] = stage_.submissions();
    }
  }
}

/// The servers that would answer a client now, the old ones of a move first.
std::vector<sim::Server*> Client::leaders(const std::string& cluster, const Ledger& ledger) const {
  World& world = stage_.world();
  std::vector<sim::Server*> found{
      ledger.moves_in ? world.fleet.active(kOldServers) : nullptr,
      world.fleet.active(fmt::format("{}/{}", World::kNamespace, cluster))};
  if (!ledger.peer.empty()) {
    found.push_back(world.fleet.active(fmt::format("{}/{}", World::kNamespace, ledger.peer)));
  }
  std::erase_if(found, [&world](const sim::Server* server) {
    return server == nullptr || !server->data().group->has_quorum() ||
           server->restoring_until > world.clock.now();
  });
  return found;
}

void Client::account_for_restores(const std::string& cluster, Ledger& ledger) {
  const auto serving = leaders(cluster, ledger);
  if (serving.empty() || ledger.restores.empty()) {
    return;
  }
  const auto sent = std::ranges::find_if(ledger.restores, [this](const auto& one) {
    const auto restore = stage_.world().object(kube::kOpenBaoRestores, one.first);
    const bool waits = kube::text_at(restore, {"status", "phase"}) == "Validating";  // for another
    return stage_.submissions() > one.second && !waits;
  });
  const auto is_gone = [&serving](const std::string& key) { return !has_key(*serving[0], key); };
  if (sent != ledger.restores.end() && std::erase_if(ledger.keys, is_gone) > 0) {
    ledger.restores.erase(sent);
  }
  std::erase_if(ledger.restores, [this](const auto& one) {
    const auto restore = stage_.world().object(kube::kOpenBaoRestores, one.first);
    const auto phase = kube::text_at(restore, {"status", "phase"});
    return phase == "Completed" || phase == "Failed";
  });
}

void Client::write() {
  const auto now = stage_.world().clock.now();
  for (auto& [cluster, ledger] : ledgers_) {
    World& world = stage_.world();
    ledger.has_login =
        ledger.has_login || ledger.moves_in || acknowledged(ledger.peer) > 0 ||
        kube::flag_at(world.object(kube::kOpenBaoClusters, cluster), {"status", "initialized"}) ||
        !world.object(kube::kSecrets, cluster + "-root-token").empty();
    if (!ledger.has_login || (!ledger.peer.empty() && may_diverge(world, cluster, ledger.peer))) {
      continue;
    }
    if (awaits_snapshot(world.object(kube::kOpenBaoClusters, cluster))) {
      continue;  // no Service leads there
    }
    account_for_restores(cluster, ledger);
    for (sim::Server* server : leaders(cluster, ledger)) {
      if (now < ledger.next_write ||
          (!ledger.keys.empty() && !has_key(*server, ledger.keys.back()))) {
        continue;
      }
      // A leader with a quorum commits at once.
      const std::string key = fmt::format("kv/client/{}", ++written_);
      server->data().group->append([&key](sim::Storage& storage, sim::Index index) {
        storage.put(key, boost::json::object{}, index);
      });
      ledger.keys.push_back(key);
      ledger.next_write = now + std::chrono::seconds{1};
    }
  }
}

std::size_t Client::acknowledged(const std::string& cluster) const {
  const auto found = ledgers_.find(cluster);
  return found == ledgers_.end() ? 0 : found->second.keys.size();
}

std::string Client::unreadable(const std::string& cluster) const {
  if (acknowledged(cluster) == 0) {
    return {};
  }
  const Ledger& ledger = ledgers_.at(cluster);
  std::string why = "no server leads";
  for (const sim::Server* server : leaders(cluster, ledger)) {
    const auto lost = std::ranges::count_if(
        ledger.keys, [server](const std::string& key) { return !has_key(*server, key); });
    if (lost == 0) {
      return {};
    }
    why = fmt::format(
        "{} lacks {} of {} acknowledged writes", server->spec.key, lost, ledger.keys.size());
  }
  return why;
}

std::vector<std::string> Client::first_keys_of_gaps(const std::string& cluster) const {
  std::vector<std::string> firsts;
  const Ledger& ledger = ledgers_.at(cluster);
  for (const sim::Server* server : leaders(cluster, ledger)) {
    bool in_gap = false;
    for (const std::string& key : ledger.keys) {
      if (!std::exchange(in_gap, !has_key(*server, key)) && in_gap) {
        firsts.push_back(key);
      }
    }
  }
  return firsts;
}

}  // namespace baokeeper::fault
