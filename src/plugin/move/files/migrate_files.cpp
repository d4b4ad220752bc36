// The migration of file and PebbleDB storage, and its way back. The record has its stage, which is
// saved before what it names happens:
//
//   Preparing  The interim server's objects may exist. The old server was not touched.
//   Stopping   The old server may be stopped. The copy may be incomplete, and has served nobody.
//   Starting   The copy is complete, and clients may have written to it.
//   Serving    move.old describes the interim server.
//
// Before Starting, a second run throws the copy away and begins again.
#include "../join/move_from.hpp"
#include "../join/old_release.hpp"
#include "old_server.hpp"
#include "scripts.hpp"
#include "start_server.hpp"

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
  const auto entered = enter(move, was_stopped ? "Stopping" : "Preparing");
  RETURN_IF_ERROR(entered);
  const auto removed = remove_interim(move);
  RETURN_IF_ERROR(removed);
  if (was_stopped) {
    say(move, "Starting the old server again.");
    const auto set = joining::scale(move, move.old.stateful_set, 1);
    RETURN_IF_ERROR(set);
    const std::string container = server_container({move.old, *set});
    const auto runs = await_running(move, move.old.pods.front(), container);
    RETURN_IF_ERROR(runs);
    const auto open = open_server(move, move.old.pods.front(), container);
    RETURN_IF_ERROR(open);
  }
  move.progress.erase("files");
  return save(move);
}

/// After a failure that no client has written beyond.
Error give_up(Move& move, const Error& failure) {
  const bool was_stopped = recorded(move, "stage") != "Preparing";
  auto back = return_to_old(move);
  if (back) {
    back = forget(move);  // the next run imports and checks again
  }
  if (!back) {
    return stopped(
        failure.message + " Going back failed, too: " + back.error().message +
        " The old volume is as it was. To try that again, run: " + command_again(move, "--back"));
  }
  return make_error(
      failure.kind,
      failure.message + (was_stopped ? " The migration was taken back, and the old server "
                                       "serves again with all its data."
                                     : " The old server was not touched."));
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

/// It reads the issuers last, so that none is missed.
Result<Done> stop_old_server(Move& move, const Release& release) {
  if (!release.pod.empty()) {
    const auto agreed = confirm(move,
                                "Clients are not served while the old server is stopped and its "
                                "data is copied. Stop it now?");
    RETURN_IF_ERROR(agreed);
    const auto read = read_issuers(move);
    if (read) {
      if (const std::string why = why_namespaces_break(move, *read); !why.empty()) {
        return stopped(why);
      }
      record_of(move)["issuers"] = kube::object_at(*read, {"issuers"});
    } else if (!record_of(move).contains("issuers")) {
      return read.error();
    }
  }
  if (!record_of(move).contains("issuers")) {
    return stopped("The old server does not run. Start it and unseal it first.");
  }
  const auto entered = enter(move, "Stopping");
  RETURN_IF_ERROR(entered);
  say(move,
      "Stopping the old server. Clients are not served until the interim server runs. If this is "
      "interrupted, run it again at once.");
  const auto set = joining::scale(move, move.old.stateful_set, 0);
  RETURN_IF_ERROR(set);
  record_of(move)["generation"] = kube::number_at(*set, {"metadata", "generation"});
  const std::string pod = move.old.stateful_set + "-0";
  const auto removed = remove_objects(move, move.old.namespace_, {"pod/" + pod});
  RETURN_IF_ERROR(removed);
  // The chart's preStop hook sleeps, so that clients can turn to other servers. There are none.
  // Where this fails, the hook ends the server.
  static_cast<void>(run_script(move, pod, server_container(release), stop_script(release)));
  return joining::await_gone(move, move.old.namespace_, "pod", {pod});
}

Result<Done> await_interim(Move& move, const Interim& interim) {
  const auto runs = await_running(move, interim.pod, interim.container);
  RETURN_IF_ERROR(runs);
  return verify_stored_keys(move, interim);
}

/// Up to a complete copy in Raft.
Result<Done> make_copy(Move& move, const Release& release, const Interim& interim) {
  const auto removed = remove_interim(move);
  RETURN_IF_ERROR(removed);
  say(move, "Preparing the interim server " + interim.pod + " and its volume.");
  for (const Object* object : {&interim.claim, &interim.config, &interim.waiting}) {
    const auto applied = apply_object(move, *object);
    RETURN_IF_ERROR(applied);
  }
  auto done = interim.fits_beside ? await_interim(move, interim) : Done{};
  RETURN_IF_ERROR(done);
  done = stop_old_server(move, release);
  RETURN_IF_ERROR(done);
  done = interim.fits_beside ? Done{} : await_interim(move, interim);
  RETURN_IF_ERROR(done);
  const auto printed = run_script(move, interim.pod, interim.container, interim.migrate);
  RETURN_IF_ERROR(printed);
  if (printed->find("Success") == std::string::npos) {  // a signal ends it with exit code 0
    return stopped("The migration ended early: " + last_words(*printed) + ".");
  }
  return Done{};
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

/// Gives the address at which it serves.
Result<std::string> start_interim(Move& move, const Interim& interim) {
  const auto runs = await_running(move, interim.pod, interim.container);
  RETURN_IF_ERROR(runs);
  Object patch;
  kube::make_at(patch, {"metadata"})["labels"] = interim.labels;
  const auto labelled = joining::patch_object(move, move.old.namespace_, "pod", interim.pod, patch);
  RETURN_IF_ERROR(labelled);
  const auto started = run_script(move, interim.pod, interim.container, interim.start);
  RETURN_IF_ERROR(started);
  return open_server(move, interim.pod, interim.container);
}

Result<Done> hand_over(Move& move, const Interim& interim, const std::string& address) {
  for (const auto& issuer : kube::object_at(move.progress, {"files", "issuers"})) {
    const std::string path = std::string(issuer.key()) + "identity/oidc/config";
    const auto answer =
        send_to(move,
                address,
                {{"method", "PUT"}, {"path", path}, {"body", Object{{"issuer", issuer.value()}}}});
    RETURN_IF_ERROR(answer);
    if (kube::number_at(*answer, {"status"}) / 100 != 2) {
      return stopped("The interim server serves, but " + path + " could not be written again: " +
                     std::string(kube::text_at(*answer, {"error"})) +
                     ". Run this command again with the token of an administrator.");
    }
  }
  say(move, "The interim server serves the data from Raft, behind the old Services.");
  const auto applied = apply_object(move, interim.serving);
  RETURN_IF_ERROR(applied);
  describe(move, interim.name, "raft", address_at(move, interim.host));
  if (!move.old.vault) {
    move.manifest = joining::joining_manifest(move);
  }
  const auto entered = enter(move, "Serving");
  RETURN_IF_ERROR(entered);
  // What follows calls it by its name.
  return await(move, [&]() -> Result<std::string> {
    const auto health = send_to(move, move.old.addresses.front(), {{"path", "sys/health"}});
    RETURN_IF_ERROR(health);
    return kube::number_at(*health, {"status"}) == 0 ? interim.host + " does not answer yet." : "";
  });
}

Result<Done> migrate(Move& move, const Release& release, const Interim& interim) {
  auto done = make_copy(move, release, interim);
  if (done) {
    const auto ran = has_run_again(move);
    done = !ran   ? ran.error()
           : *ran ? stopped("Something started the old server again during the migration.")
                  : enter(move, "Starting");
  }
  if (!done) {
    return give_up(move, done.error());
  }
  const auto address = start_interim(move, interim);
  if (!address && is_surely_closed(move, release, interim)) {
    return give_up(move, address.error());
  }
  RETURN_IF_ERROR(address);
  return hand_over(move, interim, *address);
}

}  // namespace
}  // namespace files

Result<Done> migrate_files(Move& move) {
  using namespace files;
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
  if (may_have_served(move)) {
    const auto address = start_interim(move, *interim);
    RETURN_IF_ERROR(address);
    return hand_over(move, *interim, *address);
  }
  if (recorded(move, "stage").empty()) {
    remember_old_server(move);
    const auto entered = enter(move, "Preparing");
    RETURN_IF_ERROR(entered);
  }
  return migrate(move, *release, *interim);
}

Result<Done> undo_files(Move& move) {
  using namespace files;
  if (recorded(move, "stage").empty()) {
    return Done{};
  }
  if (may_have_served(move)) {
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
