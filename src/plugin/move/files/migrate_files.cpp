// The migration of file and PebbleDB storage, and its way back. The mover pod does what lies
// between the old server's end and the interim server's first client. The record has the stage:
//
//   Preparing  The interim server's objects may exist. The old server was not touched.
//   Stopping   The mover pod may have stopped it. The interim StatefulSet shows how far that came.
//   Starting   The copy is complete, and clients may have written to it.
//   Serving    move.old describes the interim server.
//
// Before Starting, a second run throws the copy away and begins again.
#include "../../commands/follow.hpp"
#include "../join/move_from.hpp"
#include "../join/old_release.hpp"
#include "../outage.hpp"
#include "old_server.hpp"
#include "scripts.hpp"

#include "baokeeper/base/url.hpp"

namespace baokeeper::plugin::moving {
namespace files {
namespace {

constexpr const char* kRanAgain = "OldServerRanAgain";

Object& record_of(Move& move) { return kube::make_at(move.progress, {"files"}); }

std::string recorded(const Move& move, std::string_view member) {
  return std::string(kube::text_at(move.progress, {"files", member}));
}

bool may_have_served(const Move& move) {
  return recorded(move, "stage") == "Starting" || recorded(move, "stage") == "Serving";
}

Result<Done> enter(Move& move, std::string_view stage) {
  record_of(move)["stage"] = stage;
  return save(move);
}

/// The certificate is checked under the old server's name, whichever address is dialled.
void remember_old_server(Move& move) {
  const Url url = split_url(move.old.addresses.front());
  if (url.scheme == "https" && move.old.server_name.empty()) {
    move.old.server_name = split_host_and_port(url.authority).host;
  }
  Object& record = record_of(move);
  record["statefulSet"] = move.old.stateful_set;
  record["storage"] = move.old.storage;
  record["address"] = move.old.addresses.front();
}

void describe(Move& move, const std::string& set, std::string storage, std::string address) {
  move.old.stateful_set = set;
  move.old.pods = {set + "-0"};
  move.old.storage = std::move(storage);
  move.old.addresses = {std::move(address)};
}

/// Its pod is gone afterwards, and so is its claim.
Result<Done> remove_interim(Move& move) {
  const std::string name = interim_name(recorded(move, "statefulSet"));
  const std::string& namespace_ = move.old.namespace_;
  const auto removed = remove_objects(move,
                                      namespace_,
                                      {"statefulset/" + name,
                                       "pod/" + name + "-0",
                                       "persistentvolumeclaim/" + name,
                                       "configmap/" + name,
                                       "secret/" + name});
  RETURN_IF_ERROR(removed);
  const auto gone = joining::await_gone(move, namespace_, "pod", {name + "-0"});
  RETURN_IF_ERROR(gone);
  return joining::await_gone(move, namespace_, "persistentvolumeclaim", {name});
}

Result<Done> return_to_old(Move& move) {
  const bool was_stopped = recorded(move, "stage") != "Preparing";
  describe(
      move, recorded(move, "statefulSet"), recorded(move, "storage"), recorded(move, "address"));
  record_of(move)["discarded"] = true;
  const auto entered = enter(move, was_stopped ? "Stopping" : "Preparing");
  RETURN_IF_ERROR(entered);
  const auto removed = remove_interim(move);
  RETURN_IF_ERROR(removed);
  const auto revived = was_stopped ? revive_old_servers(move) : Done{};
  RETURN_IF_ERROR(revived);
  move.progress.erase("files");
  return save(move);
}

/// After a failure that no client has written beyond.
Error give_up(Move& move, const Error& failure) {
  auto back = return_to_old(move);
  if (back) {
    back = forget(move);  // the next run imports and checks again
  }
  if (!back) {
    return stopped(
        failure.message + " Going back failed, too: " + back.error().message +
        " The old volume is as it was. To try that again, run: " + command_again(move, "--back"));
  }
  return make_error(failure.kind, failure.message + " The old server serves, with all its data.");
}

Result<Done> verify_stored_keys(Move& move, const Interim& interim) {
  if (move.keys.empty()) {
    return Done{};
  }
  const Finding finding =
      judge_keys(move, interim.pod, interim.container, interim.print_stored_keys);
  if (finding.grade != Finding::Grade::Blocks ||
      (!finding.skip.empty() && is_skipped(move, finding.skip))) {
    return Done{};
  }
  return stopped(finding.words + (finding.skip.empty()
                                      ? ""
                                      : " To go on anyway, add --skip " + finding.skip + "."));
}

Result<Done> await_interim(Move& move, const Interim& interim) {
  const auto runs = await(move, [&]() -> Result<std::string> {
    const auto pod = read_object(move, move.old.namespace_, "pod", interim.pod);
    RETURN_IF_ERROR(pod);
    // One that cannot start beside the old pod does so as soon as that has ended.
    const bool is_there =
        interim.fits_beside ? kube::text_at(*pod, {"status", "phase"}) == "Running" : !pod->empty();
    return is_there ? "" : "Pod " + interim.pod + " does not run yet. " + pod_trouble(*pod);
  });
  RETURN_IF_ERROR(runs);
  return interim.fits_beside ? verify_stored_keys(move, interim) : Done{};
}

/// Up to the moment at which the old server may be stopped. It reads the issuers last, so that none
/// is missed.
Result<Done> prepare_interim(Move& move, const Release& release, const Interim& interim) {
  const auto removed = remove_interim(move);
  RETURN_IF_ERROR(removed);
  say(move, "Preparing the interim server " + interim.pod + " and its volume.");
  for (const Object* object : {&interim.claim, &interim.config, &interim.waiting}) {
    const auto applied = apply_object(move, *object);
    RETURN_IF_ERROR(applied);
  }
  const auto waits = await_interim(move, interim);
  RETURN_IF_ERROR(waits);
  const auto agreed = confirm(move,
                              "Clients are not served while the old server is stopped and its data "
                              "is copied. Stop it now?");
  RETURN_IF_ERROR(agreed);
  const auto read = read_issuers(move);
  RETURN_IF_ERROR(read);
  if (const std::string why = why_namespaces_break(move, *read); !why.empty()) {
    return stopped(why);
  }
  record_of(move)["issuers"] = kube::object_at(*read, {"issuers"});
  // The mover pod changes it once.
  record_of(move)["generation"] =
      kube::number_at(release.stateful_set, {"metadata", "generation"}) + 1;
  return enter(move, "Stopping");
}

/// Brings the record up to what the mover pod has done.
Result<Done> notice_outcome(Move& move, const Result<Outcome>& outcome) {
  RETURN_IF_ERROR(outcome);
  if (recorded(move, "stage") != "Stopping" || kube::flag_at(record_of(move), {"discarded"})) {
    return Done{};
  }
  const auto set = read_object(
      move, move.old.namespace_, "statefulset", interim_name(recorded(move, "statefulSet")));
  RETURN_IF_ERROR(set);
  // Only the StatefulSet that serves lacks the old volume.
  if (!set->empty() && !kube::is_deleting(*set) &&
      !chart::has_text(json::serialize(kube::object_at(*set, {"spec"})), kOldPath)) {
    return enter(move, "Starting");
  }
  const bool is_over = kube::text_at(outcome->state, {"task"}) == "files" && outcome->is_undone();
  return is_over ? enter(move, "Preparing") : Done{};
}

/// Without the gate, any change of the replicas shows in the generation, also one that was taken
/// back since.
Result<bool> has_run_again(Move& move) {
  const auto set =
      read_object(move, move.old.namespace_, "statefulset", recorded(move, "statefulSet"));
  RETURN_IF_ERROR(set);
  return !set->empty() && !joining::is_gated(kube::object_at(*set, {"spec", "template", "spec"})) &&
         kube::number_at(*set, {"metadata", "generation"}) !=
             kube::number_at(move.progress, {"files", "generation"});
}

Result<Done> refuse_stale_copy(Move& move) {
  const auto ran = has_run_again(move);
  RETURN_IF_ERROR(ran);
  if (!*ran) {
    return Done{};
  }
  const std::string name = recorded(move, "statefulSet");
  if (!is_skipped(move, kRanAgain)) {
    return stopped("StatefulSet " + name +
                   " was started or changed after its data was copied, so the old server may have "
                   "data that the copy lacks. To keep the old server's data, run: " +
                   command_again(move, "--back") + ". To keep that of the copy, run: " +
                   command_again(move, std::string("--skip ") + kRanAgain));
  }
  const auto ended = joining::stop_servers(move, name, {name + "-0"});
  RETURN_IF_ERROR(ended);
  const auto set = read_object(move, move.old.namespace_, "statefulset", name);
  RETURN_IF_ERROR(set);
  record_of(move)["generation"] = kube::number_at(*set, {"metadata", "generation"});
  return save(move);
}

Result<Outcome> drive_to_interim(Move& move, const Interim& interim) {
  const auto limit = timeout_of(move.request);
  RETURN_IF_ERROR(limit);
  const Object wish{{"name", interim.name},
                    {"pod", interim.pod},
                    {"container", interim.container},
                    {"serving", interim.serving},
                    {"labels", interim.labels},
                    {"issuers", kube::object_at(move.progress, {"files", "issuers"})},
                    {"served", may_have_served(move)}};
  return drive_outage(move,
                      {{"task", "files"}, {"interim", wish}, {"copySeconds", limit->count()}});
}

/// The interim server serves.
Result<Done> hand_over(Move& move, const Interim& interim) {
  describe(move,
           interim.name,
           "raft",
           std::string(split_url(move.old.addresses.front()).scheme) + "://" + interim.host + ":" +
               std::to_string(joining::api_port(move.old)));
  if (!move.old.vault) {
    move.manifest = joining::joining_manifest(move);
  }
  const auto entered = enter(move, "Serving");
  RETURN_IF_ERROR(entered);
  // What follows calls it by its name.
  Object order = order_for_old(move);
  order["path"] = "sys/health";
  return await(move, [&]() -> Result<std::string> {
    const auto health = run_step(move, "request", order);
    RETURN_IF_ERROR(health);
    return kube::number_at(*health, {"status"}) == 0 ? interim.host + " does not answer yet." : "";
  });
}

Result<Done> migrate(Move& move, const Release& release, const Interim& interim) {
  if (!may_have_served(move)) {
    remember_old_server(move);
    auto prepared = enter(move, "Preparing");
    prepared = prepared ? prepare_interim(move, release, interim) : prepared;
    if (!prepared) {
      return give_up(move, prepared.error());
    }
  } else {
    // The pod that an earlier release of the plugin has made does not start its server by itself.
    static_cast<void>(run_script(move, interim.pod, interim.container, interim.start));
  }
  const auto outcome = drive_to_interim(move, interim);
  const auto noticed = notice_outcome(move, outcome);
  RETURN_IF_ERROR(noticed);
  if (outcome->stage == api::outage::kSwitched) {
    return hand_over(move, interim);
  }
  const Error failure = stopped(outcome->why);
  return may_have_served(move) ? failure : give_up(move, failure);
}

}  // namespace
}  // namespace files

Result<Done> migrate_files(Move& move) {
  using namespace files;
  if (is_migrated(move) && !recorded(move, "stage").empty()) {  // an earlier run has come so far
    const auto noticed = files::notice_outcome(move, await_outage(move, false));
    RETURN_IF_ERROR(noticed);
    const auto returned = may_have_served(move) ? Done{} : return_to_old(move);
    RETURN_IF_ERROR(returned);
  }
  if (may_have_served(move)) {
    const auto fresh = refuse_stale_copy(move);
    RETURN_IF_ERROR(fresh);
  }
  if (!is_migrated(move)) {
    return Done{};
  }
  auto release = read_release(move);
  RETURN_IF_ERROR(release);
  if (kube::is_deleting(release->pod)) {
    release->pod = {};
  }
  const auto interim = plan_interim(*release, move.manifest);
  RETURN_IF_ERROR(interim);
  return migrate(move, *release, *interim);
}

Result<Done> undo_files(Move& move) {
  using namespace files;
  if (recorded(move, "stage").empty()) {
    return Done{};
  }
  const auto noticed = files::notice_outcome(move, await_outage(move, true));
  RETURN_IF_ERROR(noticed);
  if (may_have_served(move) && !move.loss_agreed) {
    const auto agreed =
        confirm(move,
                "The old server has its data as it was when it was stopped. Whatever clients have "
                "written to the interim server since is lost, and is deleted with its volume. Go "
                "back to the old server?");
    RETURN_IF_ERROR(agreed);
  }
  return return_to_old(move);
}

Result<Done> finish_files(Move& move) {
  return files::recorded(move, "stage").empty() ? Done{} : files::remove_interim(move);
}

}  // namespace baokeeper::plugin::moving
