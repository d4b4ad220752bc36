#include "fault/person.hpp"

#include "fault/crossing.hpp"
#include "fault/outage.hpp"
#include "fault/phases.hpp"
#include "scenario/reading.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <vector>

namespace baokeeper::fault {
namespace {

/// Without requests and the pause, which steer an operation and are not the edit that began it.
kube::Object without_steering(kube::Object spec) {
  spec.erase("paused");
  spec.erase("breakGlassAck");
  // The first request brings the defaults of its block along.
  const bool blue_green = kube::text_at(spec, {"upgrade", "strategy"}) == "BlueGreen";
  spec["upgrade"] = blue_green;
  return spec;
}

/// The annotation that has just begun a recovery or a switch-over; "" for none.
std::string new_request(const sim::Change& change) {
  for (const auto name : {api::kRecoverAnnotation, api::kSwitchOverAnnotation}) {
    const auto value = kube::annotation_of(*change.object, name);
    if (!value.empty() && value != kube::annotation_of(*change.before, name)) {
      return std::string(name);
    }
  }
  return {};
}

/// A move and a restore test come with the first manifest. To take them back is to leave them out.
std::optional<kube::Object> without_operations(kube::Object spec) {
  std::size_t removed = spec.erase("moveFrom") + spec.erase("standby");
  if (spec.contains("backup")) {
    removed += kube::make_at(spec, {"backup"}).erase("restoreTest");
  }
  return removed > 0 ? std::optional(std::move(spec)) : std::nullopt;
}

/// Applies `patch`, and after `how_long` the spec of before.
void edit_for_a_while(Desk& desk,
                      kube::Object patch,
                      const std::string& how_long,
                      Complaints& complaints) {
  const kube::Object spec = kube::object_at(desk.cluster(), {"spec"});
  desk.edit(std::move(patch));
  desk.perform("run " + how_long);
  check_backups_say_why(desk, complaints);
  desk.apply(spec);
}

}  // namespace

void delete_and_apply(Desk& desk,
                      Advice& advice,
                      const kube::Object& spec,
                      const std::vector<sim::StoredObject>& restores,
                      Complaints& complaints) {
  desk.perform("delete OpenBaoCluster " + desk.name());
  for (const auto& restore : restores) {
    desk.perform("delete OpenBaoRestore " + kube::key_of(*restore).name);
  }
  kube::Object last_spec = spec;
  const bool gone = advice.follow_until([&] {
    const auto cluster = desk.cluster();
    last_spec = cluster.empty() ? last_spec : kube::object_at(cluster, {"spec"});
    return cluster.empty() && (restores.empty() || desk.restores().empty());
  });
  if (!gone) {
    complaints.emplace("deletion", "it does not end: " + why_unsettled(desk));
    return;
  }
  kube::Object patch{{"spec", patch_between(last_spec, spec)}};
  // Advice may have added this one, and no manifest has it.
  kube::make_at(patch, {"metadata", "annotations"})["openbao.org/delete-during-move"] = nullptr;
  desk.perform(fmt::format("apply-again {} {}", desk.name(), kube::canonical_text(patch)));
  for (const auto& restore : restores) {
    desk.perform("apply-again OpenBaoRestore " + kube::key_of(*restore).name);
  }
}

Person::Person(scenario::Stage& stage, Client& client) : stage_(stage), client_(client) {
  observer_ =
      stage_.world().server.store().observe([this](const sim::Change& change) { see(change); });
}

void Person::see(const sim::Change& change) {
  if (acts_) {
    return;
  }
  const kube::Object& spec = kube::object_at(*change.object, {"spec"});
  const bool added = change.type == sim::Change::Type::Added;
  if (change.ref.resource == kube::kOpenBaoRestores && added &&
      kube::text_at(spec, {"cluster"}) == cluster_) {
    restore_ = change.ref.key.name;
  }
  if (!is_cluster_of_people(change) || change.type == sim::Change::Type::Deleted) {
    return;
  }
  request_ = added ? "" : request_;
  if (const std::string asked = added ? "" : new_request(change); !asked.empty()) {
    request_ = asked;
    spec_before_ = spec;
  } else if (added) {
    spec_before_ = without_operations(spec);
  } else if (const kube::Object& was = kube::object_at(*change.before, {"spec"});
             !kube::same(was, spec) && !kube::same(without_steering(was), without_steering(spec))) {
    spec_before_ = was;
    request_.clear();
  } else {
    return;
  }
  cluster_ = change.ref.key.name;
  restore_.clear();
}

bool Person::can(Spoil::Kind kind) const {
  const auto cluster = stage_.world().object(kube::kOpenBaoClusters, cluster_);
  if (cluster.empty() || kube::is_deleting(cluster)) {
    return false;
  }
  if (!kube::annotation_of(cluster, api::kSealKeyAcceptedAnnotation).empty()) {
    return false;  // somebody has overruled the check of the key, and this person has no other key
  }
  const bool edited = spec_before_ || !restore_.empty();
  // A PVC that somebody has deleted goes when its pod ends.
  const auto claims = stage_.world().server.store().list(kube::kPersistentVolumeClaims, "");
  const auto goes = [](const sim::StoredObject& claim) { return kube::is_deleting(*claim); };
  const Desk desk(stage_, client_, cluster_);
  const auto takes_last_copy = [&](const sim::Server* server) {
    return kube::is_deleting(
               desk.world().object(kube::kPersistentVolumeClaims, "data-" + server->node_id())) &&
           is_last_copy(desk, *server);
  };
  const bool keeps_data = retains_data(cluster) &&
                          (claims.empty() || !std::ranges::all_of(claims, goes)) &&
                          std::ranges::none_of(servers_with_pods(desk), takes_last_copy);
  switch (kind) {
    case Spoil::Kind::AppliedAgain:
      return keeps_data;
    case Spoil::Kind::EarlierApplied:
      return keeps_data && edited;
    case Spoil::Kind::TakenBack:
      return edited;
    default:
      return true;
  }
}

void Person::take_back(Desk& desk) const {
  if (!request_.empty() && restore_.empty()) {
    desk.perform(fmt::format(
        R"(edit {} {{"metadata": {{"annotations": {{"{}": null}}}}}})", cluster_, request_));
  } else if (restore_.empty()) {
    desk.apply(*spec_before_);
  } else {
    desk.perform("delete OpenBaoRestore " + restore_);
  }
}

Verdict Person::act(const Spoil& spoil, std::span<const std::string> later) {
  acts_ = true;
  const auto action = action_of(spoil.kind);
  if (action != api::Action::Restore) {
    client_.expect_restores(false);
  }
  Desk desk(stage_, client_, cluster_);
  const kube::Object spec = kube::object_at(desk.cluster(), {"spec"});
  const std::string phase = phase_of(desk.world(), cluster_);
  Advice advice(desk, spec, later, spec_before_.value_or(kube::Object()));
  for (const auto& repair : troubles_.repairs()) {
    desk.perform(repair);
  }
  Complaints complaints;
  std::optional<Crossing> crossing;
  if (action) {
    crossing.emplace(desk, *action);
    crossing->ask();
  }
  // Just long enough to be noticed, or longer than most timeouts, which costs more.
  const std::string how_long = spoil.point % 5 == 0 ? "16m" : "10s";
  switch (spoil.kind) {
    case Spoil::Kind::AppliedAgain:
      delete_and_apply(desk, advice, spec, desk.restores(), complaints);
      break;
    case Spoil::Kind::EarlierApplied:
      delete_and_apply(desk, advice, restore_.empty() ? *spec_before_ : spec, {}, complaints);
      break;
    case Spoil::Kind::Velero:
      if (spoil.point % 2 == 0) {
        desk.perform("stop-operator");
      }
      desk.perform("velero");
      break;
    case Spoil::Kind::FieldRefused:
      edit_for_a_while(desk,
                       scenario::parse_object(R"({"resources": {"claims": [{"name": "hsm"}]}})"),
                       how_long,
                       complaints);
      break;
    case Spoil::Kind::TakenBack:
      take_back(desk);
      break;
    case Spoil::Kind::Paused:
      edit_for_a_while(desk, {{"paused", true}}, how_long, complaints);
      break;
    case Spoil::Kind::SettingChanged:
      desk.edit(scenario::parse_object(R"({"configuration": {"logLevel": "trace"}})"));
      if (spoil.point % 2 == 0) {  // it comes back with the oldest template
        desk.perform("run 1s");
        desk.perform(fmt::format("delete Pod {}-0", cluster_));
      }
      break;
    case Spoil::Kind::NodeDies:
      let_node_die(desk, spoil.point, complaints);
      break;
    case Spoil::Kind::NodeDrained:
      drain_node(desk, spoil.point);
      break;
    case Spoil::Kind::Demoted:
      demote_voter(desk, spoil.point);
      break;
    case Spoil::Kind::VolumeLost:
      lose_volume(desk, spoil.point);
      break;
    case Spoil::Kind::SealAway:
      take_seal_away(desk, spoil.point);
      break;
    case Spoil::Kind::ForeignAnswer:
      answer_for_servers(desk, spoil.point, complaints);
      break;
    case Spoil::Kind::ReplicasChanged: {
      const auto replicas = kube::number_at(spec, {"replicas"});
      const bool fewer = replicas > 2 && spoil.point % 2 == 0;
      desk.edit({{"replicas", replicas + (fewer ? -2 : 2)}});
      break;
    }
    default:
      break;
  }
  if (!desk.world().operator_runs()) {
    desk.perform("restart-operator");
  }
  const bool keys_change = action == api::Action::ChangeSeal || phase.starts_with("key") ||
                           phase.starts_with("seal") || phase.starts_with("move");
  if (complaints.count("deletion") == 0) {
    judge(desk, advice, keys_change, complaints);
  }
  if (crossing) {
    crossing->judge(complaints);
  }
  if (!complaints.empty()) {
    desk.describe();
  }
  return {std::move(complaints), desk.log()};
}

}  // namespace baokeeper::fault
