// The move of servers with Raft: the operator does it (spec.moveFrom), and this follows it and
// gives it the person's decisions. All that a second run needs is in the cluster's status.
#include "../../kubectl/api_group.hpp"
#include "../addresses/addresses.hpp"
#include "../ending/left_to_do.hpp"
#include "admission.hpp"
#include "move_from.hpp"
#include "old_release.hpp"
#include "standing.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>
#include <ostream>
#include <set>

namespace baokeeper::plugin::moving {
namespace joining {
namespace {

using Kind = Standing::Kind;

Result<Object> read_new_cluster(Move& move) {
  return read_object(move, move.namespace_, full_name(kube::kOpenBaoClusters), move.name);
}

Result<Done> patch_spec(Move& move, Object spec) {
  const auto patched = patch_object(move,
                                    move.namespace_,
                                    full_name(kube::kOpenBaoClusters),
                                    move.name,
                                    {{"spec", std::move(spec)}});
  RETURN_IF_ERROR(patched);
  return Done{};
}

/// `request`: promote, rollback or retry.
Result<Done> ask_operator(Move& move, std::string_view request) {
  Object spec;
  kube::make_at(spec, {"upgrade", "requests"})[request] = move.world.token();
  return patch_spec(move, std::move(spec));
}

bool leads_to_new(const Move& move) { return kube::flag_at(move.progress, {"join", "led"}); }

/// Recorded first, so that a later run knows where the Services may lead.
Result<Done> send_clients_to_new(Move& move) {
  kube::make_at(move.progress, {"join"})["led"] = true;
  const auto saved = save(move);
  RETURN_IF_ERROR(saved);
  return lead_to_new(move);
}

/// The old servers serve whoever leads, so this is safe until they leave Raft.
Result<Done> send_clients_to_old(Move& move) {
  const auto led = lead_to_any_old(move);
  if (!led || !leads_to_new(move)) {
    return led;
  }
  kube::make_at(move.progress, {"join"})["led"] = false;
  return save(move);
}

/// Somebody may ask the operator for the way back, or delete the cluster, without this command.
bool is_given_up(const Object& cluster, const Standing& standing) {
  return standing.no_way_back.empty() &&
         (cluster.empty() || kube::is_deleting(cluster) || standing.kind == Kind::GoingBack ||
          standing.kind == Kind::TakenBack);
}

/// Says what the operator does, each thing once.
class Follower {
 public:
  explicit Follower(Move& move) : move_(move) {}

  /// Until the move stands as none of `kinds`.
  Result<Standing> wait_while(std::initializer_list<Kind> kinds) {
    Standing standing;
    const auto waited = await(move_, [&]() -> Result<std::string> {
      const auto cluster = read_new_cluster(move_);
      RETURN_IF_ERROR(cluster);
      standing = standing_of(*cluster);
      const auto led = leads_to_new(move_) && is_given_up(*cluster, standing)
                           ? send_clients_to_old(move_)
                           : Done{};
      RETURN_IF_ERROR(led);
      if (cluster->empty()) {
        return stopped("OpenBaoCluster " + move_.name + " was deleted during the move. " +
                       "To create it again, run: " + command_again(move_));
      }
      tell(standing);
      keep_unsealed(standing);
      return std::ranges::count(kinds, standing.kind) > 0 ? standing.waiting_for : std::string();
    });
    RETURN_IF_ERROR(waited);
    return standing;
  }

 private:
  /// An old server that restarts waits for keys, and the operator unseals only its own.
  void keep_unsealed(const Standing& standing) {
    constexpr std::chrono::seconds kBetweenLooks{3};
    if (move_.keys.empty() || !standing.no_way_back.empty() || move_.world.now() < next_look_) {
      return;
    }
    for (const std::string& address : move_.old.addresses) {
      Object order = order_for_old(move_);
      order["addresses"] = json::array{address};
      order["keys"] = keys_json(move_);
      const auto answer = run_step(move_, "unseal", order);
      if (answer && kube::flag_at(*answer, {"opened"})) {
        say(move_, address + " had restarted, and is unsealed again.");
      }
    }
    next_look_ = move_.world.now() + kBetweenLooks;
  }

  void tell(const Standing& standing) {
    if (!standing.news.empty() && standing.news != news_) {
      news_ = standing.news;
      say(move_, news_);
    }
    for (const std::string& trouble : standing.troubles) {
      if (standing.kind == Kind::Working && told_.insert(first_sentence(trouble)).second) {
        say(move_, "The operator reports: " + trouble);
      }
    }
  }

  Move& move_;
  Time next_look_{};
  std::string news_;
  std::set<std::string> told_;
};

/// A cluster that is there is left as it is, because a person may have mended its spec. Only the
/// checks that --skip names are added.
Result<Done> provide_cluster(Move& move, const Object& cluster) {
  if (cluster.empty()) {
    move.manifest = joining_manifest(move);
    kube::make_at(move.progress, {"join"})["created"] = true;
    const auto saved = save(move);
    RETURN_IF_ERROR(saved);
    say(move, "Creating OpenBaoCluster " + move.name + " in namespace " + move.namespace_ + ".");
    return apply_object(move, move.manifest);
  }
  json::array skipped = array_at(cluster, schema::kOpenBaoCluster.spec.upgrade.skipChecks);
  const std::size_t before = skipped.size();
  for (const auto& check : kube::array_at(cluster, {"status", "moveIn", "checks"})) {
    const json::value name(check.is_object() ? kube::text_at(check.get_object(), {"name"}) : "");
    if (is_skipped(move, name.get_string()) && std::ranges::count(skipped, name) == 0) {
      skipped.push_back(name);
    }
  }
  if (skipped.size() == before) {
    return Done{};
  }
  return patch_spec(move, {{"upgrade", Object{{"skipChecks", std::move(skipped)}}}});
}

/// The cluster of an earlier run; empty where there is none. One that is being deleted is awaited.
Result<Object> own_cluster(Move& move) {
  auto cluster = read_new_cluster(move);
  if (!cluster || cluster->empty()) {
    return cluster;
  }
  if (!kube::flag_at(move.progress, {"join", "created"})) {
    return stopped("OpenBaoCluster " + move.name + " in namespace " + move.namespace_ +
                   " was not created by this move. Take the move back with --back, and begin "
                   "again with another --name.");
  }
  if (!kube::is_deleting(*cluster)) {
    return cluster;
  }
  const auto gone =
      await_gone(move, move.namespace_, full_name(kube::kOpenBaoClusters), {move.name});
  RETURN_IF_ERROR(gone);
  return Object{};
}

/// Nobody else knows of the interim server, which may have restarted. It is not awaited: once a new
/// server leads, it no longer tells the state of its seal.
Result<Done> unseal_interim(Move& move) {
  if (!move.progress.contains("files") || move.keys.empty()) {
    return Done{};
  }
  Object order = order_for_old(move);
  order["path"] = "sys/seal-status";
  const auto answer = run_step(move, "request", order);
  RETURN_IF_ERROR(answer);
  return kube::flag_at(*answer, {"body", "sealed"}) ? unseal(move, move.old.addresses.front())
                                                    : Done{};
}

Result<Done> prepare(Move& move, const Object& cluster) {
  const Standing standing = standing_of(cluster);
  const bool has_old_seal = standing.no_way_back.empty();
  const auto open = has_old_seal ? unseal_interim(move) : Done{};
  RETURN_IF_ERROR(open);
  const auto provided = provide_move_secrets(move, has_old_seal);
  RETURN_IF_ERROR(provided);
  const auto admitted = admit_new_servers(move);
  RETURN_IF_ERROR(admitted);
  const auto led =
      !leads_to_new(move) || is_given_up(cluster, standing) ? send_clients_to_old(move) : Done{};
  RETURN_IF_ERROR(led);
  return provide_cluster(move, cluster);
}

/// Clients that the new servers would fail stay with the old ones until the person has answered.
Result<Done> ask_to_release(Move& move) {
  const bool refuses = kube::flag_at(move.progress, {"addresses", "refuses"});
  const auto led = refuses ? Done{} : send_clients_to_new(move);
  RETURN_IF_ERROR(led);
  const std::string changes = client_changes(move);
  if (!changes.empty()) {
    move.world.out << "\nCHANGE THIS FIRST\n" << changes << "\n";
  }
  return confirm(move,
                 std::string("The new servers lead") +
                     (refuses ? "" : ", and the Services that are kept select them") +
                     ". Next the old servers leave and are stopped, which cannot be "
                     "taken back. Let the old servers go?");
}

Result<Done> decide(Move& move, const Standing& standing) {
  if (standing.kind == Kind::AwaitsRelease) {
    return ask_to_release(move);
  }
  if (!standing.shamir) {
    return Done{};
  }
  return confirm(move,
                 "The new servers have all data. Once one of them leads, the data has the new "
                 "cluster's seal and your unseal keys are its recovery keys. This cannot be taken "
                 "back. Let the new servers take over?");
}

Result<Done> follow_to_end(Move& move) {
  Follower follower(move);
  auto standing = follower.wait_while({Kind::GoingBack});
  RETURN_IF_ERROR(standing);
  if (standing->kind == Kind::TakenBack) {  // before this run
    const auto asked = ask_operator(move, "retry");
    RETURN_IF_ERROR(asked);
  }
  Kind agreed = Kind::Working;
  while (true) {
    standing = follower.wait_while({Kind::Working, Kind::GoingBack});
    RETURN_IF_ERROR(standing);
    if (standing->kind == Kind::Over) {
      return Done{};
    }
    if (standing->kind == Kind::TakenBack) {
      return stopped(
          "Somebody took the move back, and the old servers serve as before. To remove "
          "what is left, run: " +
          command_again(move, "--back"));
    }
    const auto led = standing->kind == agreed && agreed == Kind::AwaitsRelease
                         ? send_clients_to_new(move)
                         : Done{};
    RETURN_IF_ERROR(led);
    // Both decisions are the same request, so it looks again after a question that took a while.
    const auto done =
        standing->kind == agreed ? ask_operator(move, "promote") : decide(move, *standing);
    RETURN_IF_ERROR(done);
    const auto fresh = migrate_files(move);  // the old file server may have run meanwhile
    RETURN_IF_ERROR(fresh);
    agreed = standing->kind;
  }
}

Result<Done> clean_up(Move& move) {
  const auto ended = end_admission(move);
  RETURN_IF_ERROR(ended);
  return remove_move_secrets(move);
}

Error too_late(const Move& move, const std::string& why) {
  return make_error(
      ErrorKind::Gone,
      "The move cannot be taken back, because " + why + "." +
          (move.progress.contains("files")
               ? " The old volume still has the data as it was when its server was stopped."
               : ""));
}

bool is_released(const Move& move) { return kube::flag_at(move.progress, {"join", "released"}); }

/// Up to the moment at which the old servers have left Raft. The record keeps that, because the
/// cluster may be gone when the command runs again.
Result<Done> join_and_release(Move& move) {
  const auto cluster = own_cluster(move);
  RETURN_IF_ERROR(cluster);
  if (standing_of(*cluster).kind != Kind::Over) {
    const auto prepared = prepare(move, *cluster);
    RETURN_IF_ERROR(prepared);
    const auto followed = follow_to_end(move);
    RETURN_IF_ERROR(followed);
  }
  kube::make_at(move.progress, {"join"})["released"] = true;
  return save(move);
}

/// Somebody may have deleted the cluster while its servers had votes.
Result<Done> await_old_leader(Move& move) {
  Object order = order_for_old(move);
  order["leader"] = true;
  order["path"] = "sys/health";
  return await(move, [&]() -> Result<std::string> {
    const auto answer = run_step(move, "request", order);
    return answer ? "" : "The new cluster is gone. " + answer.error().message;
  });
}

Result<Done> roll_back(Move& move, const Standing& standing) {
  if (!standing.no_way_back.empty()) {
    return too_late(move, standing.no_way_back);
  }
  const auto led = send_clients_to_old(move);
  if (!led || standing.kind == Kind::TakenBack) {
    return led;
  }
  // The operator needs a leader and a token for the way back, too.
  const auto open = unseal_interim(move);
  RETURN_IF_ERROR(open);
  const auto provided = provide_move_secrets(move, false);
  RETURN_IF_ERROR(provided);
  if (standing.kind != Kind::GoingBack) {
    const auto asked = ask_operator(move, "rollback");
    RETURN_IF_ERROR(asked);
  }
  const auto after = Follower(move).wait_while({Kind::GoingBack});
  RETURN_IF_ERROR(after);
  if (after->kind == Kind::TakenBack || after->news.empty()) {
    return after->kind == Kind::Over ? too_late(move, after->no_way_back) : Result<Done>(Done{});
  }
  return too_late(move, after->no_way_back.empty() ? "the operator refused" : after->no_way_back);
}

/// What the operator made for it holds no data that the old servers lack.
Result<Done> remove_cluster(Move& move) {
  const auto patched = patch_spec(move, {{"deletionPolicy", "DeleteAll"}});
  RETURN_IF_ERROR(patched);
  const std::string kind = full_name(kube::kOpenBaoClusters);
  const auto removed = remove_objects(move, move.namespace_, {kind + "/" + move.name});
  RETURN_IF_ERROR(removed);
  return await_gone(move, move.namespace_, kind, {move.name});
}

}  // namespace
}  // namespace joining

Result<Done> move_by_join(Move& move) {
  using namespace joining;
  const auto released = is_released(move) ? Done{} : join_and_release(move);
  RETURN_IF_ERROR(released);
  const auto led = lead_to_new(move);  // somebody else may have released the old servers
  RETURN_IF_ERROR(led);
  say(move, "Stopping the old servers. Their volumes stay.");
  const auto ended = stop_servers(move, move.old.stateful_set, move.old.pods);
  RETURN_IF_ERROR(ended);
  const auto cleaned = clean_up(move);
  RETURN_IF_ERROR(cleaned);
  say(move, "The Secrets that held your token and keys are deleted.");
  return Done{};
}

Result<Done> undo_join(Move& move) {
  using namespace joining;
  if (is_released(move)) {
    return too_late(move, "the old servers have been released from Raft");
  }
  // A record of an earlier release of the plugin has changed Services in another form.
  const auto planned = plan_addresses(move);
  RETURN_IF_ERROR(planned);
  const bool created = kube::flag_at(move.progress, {"join", "created"});
  const auto cluster = created ? own_cluster(move) : Object{};
  RETURN_IF_ERROR(cluster);
  if (!cluster->empty()) {
    const auto back = roll_back(move, standing_of(*cluster));
    RETURN_IF_ERROR(back);
    const auto removed = remove_cluster(move);
    RETURN_IF_ERROR(removed);
    say(move, "OpenBaoCluster " + move.name + " is deleted.");
  }
  const auto served = created ? send_clients_to_old(move) : Done{};
  RETURN_IF_ERROR(served);
  const auto leads = created && !move.progress.contains("files") ? await_old_leader(move) : Done{};
  RETURN_IF_ERROR(leads);
  const auto led = lead_to_old(move);
  RETURN_IF_ERROR(led);
  const auto cleaned = clean_up(move);
  RETURN_IF_ERROR(cleaned);
  move.progress.erase("join");
  return save(move);
}

}  // namespace baokeeper::plugin::moving
