#include "target_world.hpp"

#include "../../../../src/operations/restore/decide.hpp"
#include "restore_words.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::operations::restore::target_model {
namespace {

using api::RestorePhase;
using job::RestoreFailure;
using OutcomeKind = Outcome::Kind;

constexpr const char* kSpec = R"({"cluster": "c", "force": true, "source": {"key": "a/b.snap",
  "expectedClusterID": "id", "expectedVersion": "2.6.2"}, "clusterTemplate": {}})";
constexpr int kTick = 25;  // minutes: longer than any patience of ours but one
constexpr int kTicks = 2;

WallTime now_in(const World& world) {
  return parse_rfc3339("2027-01-16T03:00:00Z").value() + std::chrono::minutes{world.minutes};
}

std::string uid_of(int number) { return number == 0 ? "" : "u-" + std::to_string(number); }

void changed(World& world) {
  world.cache_current = false;
  if (world.turn) {
    world.turn->current = false;
  }
}

void change_slot(World& world, Slot next) {
  world.before = world.slot;
  world.slot = next;
}

/// Its own deletion takes its volume along, before it is gone.
void slot_goes(World& world, bool with_volume = true) {
  if (with_volume && world.claim_of == world.slot.number) {
    world.claim_of = 0;
  }
  change_slot(world, {});
}

bool name_is_free(const World& world) { return world.slot.owner == Owner::Nobody; }

void land(World& world) {
  if (name_is_free(world)) {
    change_slot(world, {Owner::Us, ++world.made});
  }
}

void see_cluster(const World& world, const Slot& slot, const Seeds& seeds, Observation& seen) {
  seen.cluster.reset();
  if (slot.owner == Owner::Nobody) {
    return;
  }
  const bool ours = slot.owner == Owner::Us || seeds.takes_any_cluster;
  ClusterView view;
  view.uid = uid_of(slot.number);
  view.deleting = slot.deleting;
  view.made_for = ours ? world.live.uid : "";
  view.initialized = slot.up;
  view.hold = slot.hold ? world.live.uid : "";
  if (slot.lock) {
    const auto claim = claim_of(world.live);
    view.lock = api::OperationLock{
        claim.operation, claim.holder, claim.operation_id, claim.message, {}, {}};
  }
  seen.cluster = view;
  Server server;
  server.name = "c-0";
  server.uid = "u-pod";
  server.running = server.answered = server.active = server.following = slot.up;
  server.sealed = !slot.up;
  server.version = "2.6.2";
  server.cluster_id = slot.restored ? "id" : "empty";
  seen.servers = {server};
}

void see_claim(const World& world, Observation& seen) {
  seen.claim.reset();
  if (world.claim_of != 0) {
    seen.claim.emplace();
    seen.claim->uid = "volume of " + uid_of(world.claim_of);
  }
}

void see_job(const World& world, Observation& seen) {
  using JobKind = JobReading::Kind;
  if (world.job == Job::None) {
    return;
  }
  seen.job_uid = words::job_uid(1);
  seen.job.kind = world.job == Job::Runs   ? JobKind::Running
                  : world.job == Job::Well ? JobKind::Succeeded
                                           : JobKind::Failed;
  if (world.job == Job::Well || world.job == Job::Refused) {
    seen.report =
        words::report(world.job == Job::Well ? RestoreFailure::None : RestoreFailure::Refused);
  }
}

Observation observe(const World& world, const Slot& slot, const Seeds& seeds) {
  Observation seen;
  seen.now = now_in(world);
  seen.login = Login::Works;
  see_cluster(world, slot, seeds, seen);
  see_claim(world, seen);
  if (seen.cluster) {
    see_job(world, seen);
  }
  return seen;
}

Step decided(const api::Restore& restore, const Observation& seen, const Seeds& seeds) {
  api::Restore as = restore;
  const auto& target = restore.status.target;
  if (seeds.forgets_requests && target && target->uid.empty() && restore.status.completion_time) {
    *as.status.completion_time -= kCreationFlight;
  }
  if (seeds.forgets_on_deletion && restore.deleting && !restore.finalizers.empty()) {
    Step goes;
    goes.act = Act::RemoveFinalizer;
    return goes;
  }
  return decide(as, seen);
}

Turn begin_turn(const World& world, const Slot& sight, const Seeds& seeds) {
  Turn turn;
  turn.base = world.cached;
  turn.current = world.cache_current;
  turn.seen = observe(world, sight, seeds);
  turn.step = decided(turn.base, turn.seen, seeds);
  const bool asks =
      turn.step.change == Change::Reserve || concludes_of_cluster(turn.base, turn.step);
  if (asks && !seeds.believes_the_cache) {
    turn.seen = observe(world, world.slot, seeds);
    if (turn.step.change == Change::Reserve && world.claim_of != 0) {
      turn.seen.in_the_way = api::FieldProblem{"f", "TargetNameTaken", "A volume."};
    }
    turn.step = decided(turn.base, turn.seen, seeds);
  }
  return turn;
}

void after_act(World& world, const Outcome& outcome) {
  auto& turn = *world.turn;
  turn.acted = true;
  turn.next = next_status(turn.base, turn.step, outcome, turn.seen);
  turn.next.conditions.clear();
  turn.next.message.clear();
  if (turn.next == turn.base.status) {
    world.turn.reset();
  }
}

std::vector<Successor> create_target(const World& world) {
  std::vector<Successor> made;
  const auto with = [&](const char* event, Outcome outcome, auto change) {
    World next = world;
    change(next);
    if (!next.turn->base.status.target->uid.empty()) {
      next.broken = "it is made again after it was noted";
    }
    after_act(next, outcome);
    made.push_back({event, std::move(next), outcome.kind != OutcomeKind::Done});
  };
  if (!world.turn->current) {
    with("the restore is another by now", {OutcomeKind::Failed, ""}, [](World&) {});
    made.back().trouble = false;
    return made;
  }
  with("the creation is on its way", {OutcomeKind::Unknown, ""}, [](World& next) {
    ++next.on_the_way;
  });
  with("the creation is refused", {OutcomeKind::Refused, "Words."}, [](World&) {});
  if (name_is_free(world)) {
    with("it is made, the answer is lost", {OutcomeKind::Unknown, ""}, land);
    with("it is made", with_uid(uid_of(world.made + 1)), land);
  } else {
    with("the name is taken", {OutcomeKind::Failed, ""}, [](World& next) {
      next.before = next.slot;
    });
    made.back().trouble = false;
  }
  return made;
}

/// The API server deletes under the UID only.
void delete_target(World& world) {
  const auto& base = world.turn->base;
  if (!base.disposable()) {
    world.broken = "a retained cluster is deleted";
  }
  if (uid_of(world.slot.number) == base.status.target->uid && !name_is_free(world)) {
    if (world.slot.owner == Owner::Somebody) {
      world.broken = "somebody else's cluster is deleted";
    }
    Slot next = world.slot;
    next.deleting = true;
    change_slot(world, next);
  }
}

void mark(World& world, bool Slot::* what, bool value) {
  if (uid_of(world.slot.number) != world.turn->seen.cluster->uid) {
    return;  // another one by now: the write meets its UID
  }
  if (world.slot.owner == Owner::Somebody && value) {
    world.broken = "somebody else's cluster is restored into";
  }
  Slot next = world.slot;
  next.*what = value;
  change_slot(world, next);
}

std::vector<Successor> act(const World& world) {
  const auto what = world.turn->step.act;
  if (what == Act::CreateTarget) {
    return create_target(world);
  }
  World next = world;
  Outcome outcome;
  switch (what) {
    case Act::RemoveFinalizer:
      if (!next.turn->current) {
        outcome.kind = OutcomeKind::Failed;
        break;
      }
      next.live.finalizers.clear();
      next.exists = false;
      break;
    case Act::TakeLock:
      mark(next, &Slot::lock, true);
      break;
    case Act::ReleaseLock:
      mark(next, &Slot::lock, false);
      break;
    case Act::Hold:
    case Act::Unhold:
    case Act::PauseAndUnhold:
      mark(next, &Slot::hold, what == Act::Hold);
      break;
    case Act::CreateJob:
      next.job = Job::Runs;
      outcome.uid = words::job_uid(1);
      break;
    case Act::DeleteJob:
      next.job = Job::None;
      break;
    case Act::DeleteTarget:
      delete_target(next);
      break;
    case Act::DeleteClaim:
      if (next.turn->base.status.target->data_claim_uid == "volume of " + uid_of(next.claim_of)) {
        next.claim_of = 0;
      }
      break;
    default:
      break;
  }
  if (next.exists) {
    after_act(next, outcome);
  } else {
    next.turn.reset();
  }
  return {{std::string(to_string(what)), std::move(next)}};
}

std::vector<Successor> write(const World& world) {
  std::vector<Successor> made;
  const std::string event = "write " + std::string(to_string(world.turn->step.change));
  World next = world;
  const auto stored = next.turn->next;
  const bool lands = next.turn->current;
  next.turn.reset();
  if (!lands) {
    made.push_back({event + " conflicts", std::move(next)});
    return made;
  }
  const auto claim = next.live.status.submission_claim;
  next.live.status = stored;
  next.live.status.submission_claim = claim;
  changed(next);
  World lost = next;
  made.push_back({event + ", the answer is lost", std::move(lost), true});
  next.cached = next.live;
  next.cache_current = true;
  made.push_back({event, std::move(next)});
  return made;
}

void operator_events(const World& world, const Seeds& seeds, std::vector<Successor>& made) {
  if (world.turn) {
    World dead = world;
    dead.turn.reset();
    made.push_back({"the operator ends", std::move(dead), true});
    auto done = world.turn->acted ? write(world) : act(world);
    std::move(done.begin(), done.end(), std::back_inserter(made));
    return;
  }
  // What it writes to its cluster itself, it sees; and a new process begins with what is there.
  std::vector<Slot> sights{world.slot};
  Slot old = world.before;
  if (old.number == world.slot.number) {
    old.hold = world.slot.hold;
    old.lock = world.slot.lock;
  }
  if (old != world.slot) {
    sights.push_back(old);
  }
  for (const auto& sight : sights) {
    World next = world;
    next.turn = begin_turn(world, sight, seeds);
    const auto& step = next.turn->step;
    const std::string event =
        "decide " + std::string(to_string(step.act)) + "/" + std::string(to_string(step.change));
    if (step.act == Act::None) {
      after_act(next, {});
      if (!next.turn) {
        continue;
      }
    }
    made.push_back({event, std::move(next)});
  }
  if (!world.cache_current) {
    World next = world;
    next.cached = next.live;
    next.cache_current = true;
    made.push_back({"the watch catches up", std::move(next)});
  }
}

void end_job(World& world, Job how) {
  world.job = how;
  world.live.status.submission_claim = api::SubmissionClaim{};
  changed(world);
  if (how == Job::Well) {
    Slot next = world.slot;
    next.restored = true;
    change_slot(world, next);
  }
}

void world_events(const World& world, std::vector<Successor>& made) {
  const auto with = [&](const char* event, bool trouble, auto change) {
    World next = world;
    change(next);
    made.push_back({event, std::move(next), trouble});
  };
  if (world.on_the_way > 0) {
    with("a creation is lost", false, [](World& next) { --next.on_the_way; });
    with("a creation lands late", false, [](World& next) {
      --next.on_the_way;
      land(next);
    });
  }
  if (world.slot.owner == Owner::Us && !world.slot.up && !world.slot.deleting) {
    with("it comes up", false, [](World& next) {
      Slot up = next.slot;
      up.up = true;
      change_slot(next, up);
      next.claim_of = next.slot.number;
    });
  }
  if (world.slot.owner == Owner::Us && world.slot.deleting) {
    if (world.on_the_way == 0) {  // its pods take longer to end than a request lives
      with("it is gone", false, [](World& next) { slot_goes(next); });
      with("its finalizer is taken away", true, [](World& next) { slot_goes(next, false); });
    }
  }
  if (world.job == Job::Runs && world.slot.owner == Owner::Us) {
    with("the Job restores", false, [](World& next) { end_job(next, Job::Well); });
    with("the Job is refused", false, [](World& next) { end_job(next, Job::Refused); });
    with("the Job is killed", true, [](World& next) { end_job(next, Job::Wordless); });
  }
  if (name_is_free(world) && !world.somebody_came) {
    with("somebody makes a cluster of that name", true, [](World& next) {
      next.somebody_came = true;
      change_slot(next, {Owner::Somebody, ++next.made, false, true});
    });
  }
  if (world.slot.owner == Owner::Somebody) {
    with("that cluster goes", true, [](World& next) { slot_goes(next); });
  }
  if (world.slot.owner == Owner::Us && !world.slot.deleting) {
    with("somebody deletes the new cluster", true, [](World& next) {
      Slot going = next.slot;
      going.deleting = true;
      change_slot(next, going);
    });
  }
  if (world.exists && !world.live.deleting) {
    with("somebody deletes the restore", true, [](World& next) {
      next.live.deleting = true;
      changed(next);
    });
  }
  if (world.on_the_way == 0 && world.minutes < kTick * kTicks) {
    with("time passes", false, [](World& next) { next.minutes += kTick; });
  }
}

}  // namespace

World first_world(bool disposable) {
  World world;
  world.live.key = {"ns", "r"};
  world.live.uid = words::kRestoreUid;
  world.live.spec = kube::parse_or_null(kSpec).as_object();
  world.live.spec["targetLifecycle"] = disposable ? "Disposable" : "Retain";
  world.live.finalizers.emplace_back(api::kRestoreFinalizer);
  world.cached = world.live;
  return world;
}

namespace {

void add(std::string& key, const api::RestoreStatus& status, bool deleting) {
  key += status.phase ? to_string(*status.phase) : "-";
  key += status.execution ? to_string(status.execution->stage) : "-";
  key += status.submission_claim ? "c" : "-";
  key += status.completion_time ? format_rfc3339(*status.completion_time) : "-";
  if (status.execution) {
    key += format_rfc3339(status.execution->prepared_at.value_or(WallTime{}));
    key += format_rfc3339(status.execution->terminal_observed_at.value_or(WallTime{}));
  }
  if (const auto& target = status.target) {
    key += target->uid + "," + target->data_claim_uid + "," + target->cleanup + "," +
           format_rfc3339(target->reserved_at);
  }
  key += deleting ? "d|" : "|";
}

void add(std::string& key, const Slot& slot) {
  key += std::to_string(static_cast<int>(slot.owner)) + "," + std::to_string(slot.number) + ",";
  for (const bool fact : {slot.deleting, slot.up, slot.restored, slot.hold, slot.lock}) {
    key.push_back(fact ? '1' : '0');
  }
}

}  // namespace

std::string key_of(const World& world) {
  std::string key;
  add(key, world.live.status, world.live.deleting);
  add(key, world.cached.status, world.cached.deleting);
  key += world.cache_current ? "1" : "0";
  key += world.exists ? "1" : "0";
  key += world.somebody_came ? "1" : "0";
  add(key, world.slot);
  add(key, world.before);
  for (const int number : {world.claim_of,
                           world.made,
                           world.on_the_way,
                           static_cast<int>(world.job),
                           world.minutes,
                           world.troubles}) {
    key += "," + std::to_string(number);
  }
  if (world.turn) {
    const auto& turn = *world.turn;
    key += turn.current ? "T" : "t";
    key += to_string(turn.step.act);
    key += to_string(turn.step.change);
    key += turn.step.reason;
    key += turn.seen.cluster ? turn.seen.cluster->uid : "-";
    add(key, turn.base.status, turn.base.deleting);
    if (turn.acted) {
      add(key, turn.next, false);
    }
  }
  return key;
}

std::vector<Successor> successors(const World& world, const Seeds& seeds, int troubles) {
  std::vector<Successor> made;
  if (world.exists) {
    operator_events(world, seeds, made);
  }
  world_events(world, made);
  if (world.troubles == troubles) {
    std::erase_if(made, [](const Successor& next) { return next.trouble; });
  }
  for (auto& next : made) {
    next.world.troubles += next.trouble ? 1 : 0;
  }
  return made;
}

std::string broken_rule(const World& world) {
  if (!world.broken.empty()) {
    return world.broken;
  }
  const bool disposable = world.live.disposable();
  const auto& target = world.live.status.target;
  const bool there = (world.slot.owner == Owner::Us && !world.slot.deleting) ||
                     (world.on_the_way > 0 && name_is_free(world));
  if (disposable && target && target->cleanup == "Complete" && there) {
    return "it says that nothing is left, and something is";
  }
  if (disposable && !world.exists && there) {
    return "the restore is gone, and its cluster stays";
  }
  if (world.live.status.phase == RestorePhase::Completed && world.job != Job::Well &&
      world.job != Job::None) {
    return "it is Completed, and nothing was restored";
  }
  return "";
}

std::string bad_end(World world, const Seeds& seeds) {
  constexpr int kTurns = 120;
  world.turn.reset();
  world.on_the_way = 0;
  world.before = world.slot;
  Step last;
  for (int count = 0; count < kTurns && world.exists; ++count) {
    world.cached = world.live;
    world.cache_current = true;
    world.before = world.slot;
    world.turn = begin_turn(world, world.slot, seeds);
    last = world.turn->step;
    if (last.act == Act::None) {
      after_act(world, {});
    } else {
      world = act(world).back().world;
    }
    if (!world.broken.empty()) {
      return world.broken;
    }
    if (world.turn) {
      world = write(world).back().world;
      continue;
    }
    if (!last.wait) {
      continue;
    }
    if (world.slot.owner == Owner::Us && world.slot.deleting) {
      slot_goes(world);
    } else if (world.job == Job::Runs && world.slot.owner == Owner::Us) {
      end_job(world, Job::Well);
    } else if (world.slot.owner == Owner::Us && !world.slot.up) {
      world.slot.up = true;
      world.claim_of = world.slot.number;
    } else if (last.until && world.minutes < 1000) {
      world.minutes += kTick;
    } else {
      break;
    }
  }
  const bool ours = world.slot.owner == Owner::Us;
  if (ours && world.live.disposable() && (!world.exists || world.live.status.finished())) {
    return "a Disposable cluster is left behind";
  }
  if (ours && (world.slot.hold || world.slot.lock) && world.live.status.finished()) {
    return "a cluster is not let go";
  }
  const bool asks =
      world.live.status.phase == RestorePhase::Unknown && last.reason == "AwaitingAcknowledgement";
  const bool over = !world.exists || (world.live.settled() && last.wait && !world.live.deleting);
  return over || asks ? ""
                      : "it does not end: " + std::string(to_string(last.act)) + "/" +
                            std::string(to_string(last.change)) + " " + last.reason;
}

}  // namespace baokeeper::operations::restore::target_model
