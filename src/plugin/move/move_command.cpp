// kubectl baokeeper move: the order of its parts. Nothing but the mover pod exists before all
// checks have passed. From then on each part looks at what is there, so a second run goes on.
#include "../at_work.hpp"
#include "../commands/follow.hpp"
#include "../kubectl/api_group.hpp"
#include "../kubectl/patient.hpp"
#include "../run.hpp"
#include "../view.hpp"
#include "addresses/addresses.hpp"
#include "ending/for_git.hpp"
#include "ending/last_page.hpp"
#include "ending/take_out.hpp"
#include "join/old_release.hpp"
#include "move.hpp"

#include "baokeeper/base/yaml.hpp"

#include <iterator>
#include <ostream>

namespace baokeeper::plugin {
namespace moving {
namespace {

constexpr std::string_view kMoveDone = "done";

bool has_files(const Move& move) { return move.old.storage != "raft"; }

Findings check_keys(Move& move) {
  if (!move.old.shamir || has_files(move)) {
    return {};
  }
  if (move.keys.empty()) {
    return {
        {Finding::Grade::Warning, "UnsealKeys", "No keys were given, so they are not checked."}};
  }
  Object order = order_for_old(move);
  order["keys"] = keys_json(move);
  const auto verified = run_step(move, "verify-keys", order);
  return {verified ? Finding{Finding::Grade::Passed, "UnsealKeys", "The keys open the data."}
                   : Finding{Finding::Grade::Blocks, "UnsealKeys", verified.error().message}};
}

Result<Done> check_all(Move& move, Findings found) {
  const auto add = [&found](Findings more) { std::ranges::move(more, std::back_inserter(found)); };
  if (!move.release.empty()) {
    add(check_keepers(move));
    add(check_secrets(move));
  }
  add(check_addresses(move));
  add(check_directory(move));
  add(check_room(move));
  add(check_files(move));
  add(move.old.vault ? check_vault(move) : check_join(move));
  add(check_keys(move));
  if (const auto blocking = show_findings(move, found); blocking > 0) {
    return stopped("It cannot move yet: mend the " +
                   counted(static_cast<std::int64_t>(blocking), "line") +
                   " with STOP, and run this again. Nothing was changed.");
  }
  return Done{};
}

Result<Done> provide_namespace(Move& move) {
  // Whoever may not read namespaces works in one that exists.
  const auto found = read_object(move, {}, "namespace", move.namespace_);
  if (!found || !found->empty()) {
    return Done{};
  }
  const auto made = kubectl_in(
      move, {}, {"create", "namespace", move.namespace_}, "create namespace " + move.namespace_);
  RETURN_IF_ERROR(made);
  return Done{};
}

/// So that `status` leads whoever is on call to `command`, also before there is a cluster. Null
/// says that the move has ended.
Result<Done> name_command_on_record(Move& move, const json::value& command) {
  Object patch;
  kube::make_at(patch, {"metadata", "annotations"})[kOpenMoveAnnotation] = command;
  kube::make_at(patch, {"metadata", "labels"})[kOpenMoveAnnotation] =
      command.is_null() ? json::value() : json::value("true");
  const auto patched = joining::patch_object(move, {}, "configmap", record_name(move), patch);
  RETURN_IF_ERROR(patched);
  return Done{};
}

std::string command_for_others(const Move& move) {
  const bool has_namespace = chart::has_text(repeated_flags(move.request), " -n ");
  return command_again(move, has_namespace ? "" : "-n " + move.old.namespace_);
}

Result<Done> open_the_move(Move& move) {
  const std::string command = command_for_others(move);
  kube::make_at(move.manifest, {"metadata", "annotations"})[kOpenMoveAnnotation] = command;
  const auto saved = save(move);
  RETURN_IF_ERROR(saved);
  return name_command_on_record(move, json::value(command));
}

Result<Done> close_move(Move& move) {
  const auto closed = joining::patch_object(
      move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name, end_of_move_patch());
  RETURN_IF_ERROR(closed);
  const auto named = name_command_on_record(move, nullptr);
  RETURN_IF_ERROR(named);
  move.progress[kMoveDone] = true;
  move.keeps_mover = false;
  return save(move);
}

Result<Done> go_forward(Move& move) {
  for (const auto step : {open_the_move,
                          provide_namespace,
                          provide_secrets,
                          plan_addresses,
                          migrate_files,
                          move.old.vault ? move_from_vault : move_by_join,
                          finish_files,
                          take_out_of_release,
                          close_move,
                          write_last_page}) {
    const auto done = step(move);
    RETURN_IF_ERROR(done);
  }
  return Done{};
}

/// Going back ends the new cluster, so there must be something to go back to.
Result<Done> find_old_release(Move& move) {
  if (move.release.empty()) {
    return Done{};
  }
  const std::string before(kube::text_at(move.progress, {"files", "statefulSet"}));
  const std::string name = before.empty() ? move.old.stateful_set : before;
  const auto set = read_object(move, move.old.namespace_, "statefulset", name);
  RETURN_IF_ERROR(set);
  std::string missing = set->empty() ? "StatefulSet " + name : "";
  const json::value tree = *set;
  for (const chart::Node& claim : chart::Node{&tree, {}, {}}["spec.volumeClaimTemplates"].items()) {
    for (std::size_t ordinal = 0; ordinal < move.old.pods.size(); ++ordinal) {
      const std::string wanted =
          claim["metadata.name"].text() + "-" + name + "-" + std::to_string(ordinal);
      const auto found = read_object(move, move.old.namespace_, "persistentvolumeclaim", wanted);
      RETURN_IF_ERROR(found);
      missing = found->empty() ? "PersistentVolumeClaim " + wanted : missing;
    }
  }
  if (missing.empty()) {
    return Done{};
  }
  return make_error(ErrorKind::Gone,
                    missing +
                        " is gone, so there is nothing to go back to, and nothing was changed. If "
                        "the old volumes exist, install the release again with 0 replicas first.");
}

Result<Done> go_back(Move& move) {
  const auto there = find_old_release(move);
  RETURN_IF_ERROR(there);
  move.progress[kMoveDone] = false;  // stored with the first step back
  const auto undone = move.old.vault ? undo_vault(move) : undo_join(move);
  RETURN_IF_ERROR(undone);
  const auto files = undo_files(move);
  RETURN_IF_ERROR(files);
  const auto owned = put_into_release(move);
  RETURN_IF_ERROR(owned);
  stop_mover(move);
  const auto forgotten = forget(move);
  RETURN_IF_ERROR(forgotten);
  say(move, "The move is taken back, and the old servers serve.");
  if (move.progress.contains("kept")) {
    say(move, "Do not apply the manifests that it wrote, and take them out of Git.");
  }
  return Done{};
}

Result<Done> begin_move(Move& move, Findings found) {
  const auto checked = check_all(move, std::move(found));
  RETURN_IF_ERROR(checked);
  if (move.request.has("check")) {
    say(move, "It can move. Nothing was changed. To do it: " + command_again(move));
    return Done{};
  }
  move.world.out << "\n" << yaml_text(move.manifest) << "\n";
  const auto agreed = confirm(move,
                              "All checks have passed, and this cluster is made now. You are asked "
                              "again before each step that stops the old servers.");
  RETURN_IF_ERROR(agreed);
  const auto record = read_object(move, {}, "configmap", record_name(move));
  RETURN_IF_ERROR(record);
  if (!record->empty()) {
    move.mover_pod.clear();  // it is that run's too
    return stopped("Another run of this command has begun the move meanwhile, so this one ends.");
  }
  for (const auto step : {remember_keys, save, claim}) {
    const auto done = step(move);
    RETURN_IF_ERROR(done);
  }
  return go_forward(move);
}

Result<Done> play_move(Move& move) {
  const auto loaded = load(move);
  RETURN_IF_ERROR(loaded);
  const bool back = move.request.has("back");
  if (back && !move.begun) {
    return stopped("No move has begun here: there is no ConfigMap " + record_name(move) +
                   ". Name the namespace of the old servers with -n.");
  }
  auto found = move.begun ? Findings() : find_source(move);
  RETURN_IF_ERROR(found);
  move.name = kube::key_of(move.manifest).name;
  move.namespace_ = kube::key_of(move.manifest).namespace_;
  if (!move.begun && !move.release.empty() && !move.request.has("manifest")) {
    hold_back_entrances(move);
  }
  if (kube::flag_at(move.progress, {kMoveDone}) && !back) {
    return write_last_page(move);
  }
  if (move.begun && move.request.has("check")) {
    return stopped(
        "This move has begun. Without --check, the command checks again what is needed and goes "
        "on.");
  }
  if (!move.begun && !back) {
    const Absence unseen =
        unwatched_clusters(operator_deployments(move.world.kubectl.run(with_operator_calls({}))),
                           {move.namespace_},
                           move.request);
    if (!unseen.empty()) {
      return stopped(unseen.text());
    }
  }
  if (move.begun) {
    // Loaded again, because the run before may have acted until now.
    for (const auto step : {claim, load}) {
      const auto done = step(move);
      RETURN_IF_ERROR(done);
    }
  }
  if (move.begun && !back) {
    say(move,
        "An earlier run has begun this move, into OpenBaoCluster " + move.name + " in namespace " +
            move.namespace_ + ". It goes on with the manifest of that run.");
  }
  for (const auto step : {start_mover, sign_in}) {
    const auto done = step(move);
    RETURN_IF_ERROR(done);
  }
  if (back) {
    return go_back(move);
  }
  return move.begun ? go_forward(move) : begin_move(move, std::move(*found));
}

std::string misuse_of(const Request& request) {
  if (request.names.empty() == !request.has("address")) {
    return "move needs a release, or --address for a Vault elsewhere. See: kubectl baokeeper move "
           "--help";
  }
  if (request.has("address") && request.flag("name").empty()) {
    return "--address needs --name, the name of the new cluster.";
  }
  if (request.has("check") && request.has("back")) {
    return "--check changes nothing, and --back does. Give one of them.";
  }
  const auto limit = timeout_of(request);
  return limit ? "" : limit.error().message;
}

}  // namespace
}  // namespace moving

int run_move(World& world, const Request& request) {
  if (const std::string words = moving::misuse_of(request); !words.empty()) {
    return fail(world, words, kMistyped);
  }
  PatientKubectl kubectl(world);
  World patient = kubectl.world();
  moving::Move move{patient, request, request.names.empty() ? "" : request.names.front()};
  const auto played = moving::play_move(move);
  if (played || !move.begun || !move.keeps_mover) {
    stop_mover(move);
  }
  if (played) {
    return kDone;
  }
  std::string ways;
  if (played.is(ErrorKind::Gone)) {
    ways = "\nTo go on: " + command_again(move);
  } else if (move.begun && !played.is(ErrorKind::Misconfigured) &&
             !played.is(ErrorKind::AlreadyExists)) {
    ways = request.has("back") || move.only_back ? "" : "\nTo go on: " + command_again(move);
    ways += "\nTo take the move back: " + command_again(move, "--back");
  }
  if (kube::text_at(move.progress, {"files", "stage"}) == "Serving" && !request.has("back") &&
      move.begun && !kube::flag_at(move.progress, {"vault", "released"}) &&
      !kube::flag_at(move.progress, {"join", "released"})) {
    ways.insert(0,
                "\nThe old server is stopped, and the interim server has taken its place. --back "
                "loses what is written to that, so decide soon.");
  }
  const Exit other = played.is(ErrorKind::Timeout) ? kTimedOut : kNotDone;
  return fail(world,
              harmless(played.error().message) + ways,
              played.is(ErrorKind::Misconfigured) ? kMistyped : other);
}

}  // namespace baokeeper::plugin
