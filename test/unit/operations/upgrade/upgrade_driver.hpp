// An upgrade of the model, played by the real loop (src/operations/driver.hpp). Only what to_json()
// writes survives a restart of the operator; answers may be missing, outcomes unknown, observations
// old.
#pragma once

#include "../../../../src/operations/driver.hpp"
#include "../cluster_world.hpp"

#include "baokeeper/base/hash.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/io_context.hpp>

namespace baokeeper::operations::upgrade {

struct Faults {
  int lost_answer = 0;   // of 100 observations of a server
  int lost_outcome = 0;  // of 100 acts
  int old_view = 0;      // of 100 observations
  int refuse_patch = 0;  // of 100 patches
  int stuck_job = 0;     // of 100 Jobs
  int bad_snapshot = 0;  // of 100 Jobs of snapshots
  int crash = 0;         // of 100 turns of the loop, before or after the write
};

/// One fault at one turn of the loop, for runs without chance.
enum class Fault {
  None,
  CrashBefore,  // the effect
  CrashAfter,   // the effect, before the write
  LostAnswer,   // of an act that happened
  LostRequest,  // of an act that did not happen
  Refused,      // the act
  ServerEnds,   // the leader's
  PodDeleted,   // pod 1, or the only one
  LeaderMoves,
  PausedAMinute,
};

class ModelUpgrade {
 public:
  Fault fault = Fault::None;
  long fault_at = -1;  // turn

  ModelUpgrade(World& world, std::mt19937& chance, Faults faults)
      : world_(world), chance_(chance), faults_(faults), record_(idle_record()) {
    wish_.version = "2.7.2";
    wish_.image = image_of("2.7.2");
    wish_.replicas = world.size();
  }

  const Record& record() const { return record_; }
  Wish& wish() { return wish_; }
  const Wish& wish() const { return wish_; }
  long turns() const { return turns_; }
  /// The last steps, for a person who reads a failure.
  std::string story() const {
    std::string text;
    for (const std::string& line : trace_) {
      text += "\n  " + line;
    }
    return text;
  }
  std::set<std::uint64_t>& states() { return states_; }
  void restart() {
    watching_since_ = world_.now;
    looked_again_.reset();
    commits_.clear();
  }

  /// Turns of the loop until it waits. Returns the last step.
  Step run() {
    Step step;
    for (int turn = 0; turn < 60; ++turn) {
      if (this->turn(step)) {
        return step;
      }
    }
    world_.broken("the loop does not come to rest: " + std::string(to_string(step.kind)) + " " +
                  std::string(to_string(step.act)) + " " + step.message);
    return step;
  }

  /// What the workload pass renders.
  int rendered_partition() const {
    return record_.upgrade ? record_.upgrade->current_partition : 0;
  }
  const std::string& rendered_image() const { return record_.release->image; }

 private:
  std::string id() const { return record_.upgrade ? record_.upgrade->operation_id : std::string(); }
  bool one_in_100(int times) { return static_cast<int>(chance_() % 100) < times; }

  /// What the model is to the real loop: its answers, its effects and its status.
  class ModelTurn final : public Turn {
   public:
    ModelTurn(ModelUpgrade& model, Fault fault) : model_(model), fault_(fault) {}

    async::Task<Result<Done>> look() override {
      seen_ = model_.look(fresh_);
      step_ = decide(model_.record_, seen_);
      model_.note_state(step_);
      model_.trace(step_);
      co_return crashes(Fault::CrashBefore) ? Result<Done>(crash()) : Result<Done>(Done{});
    }
    bool acts() const override { return step_.kind == Step::Kind::Act; }
    async::Task<Outcome> perform() override {
      co_return model_.perform(step_, seen_, fresh_, fault_);
    }
    bool conclude(const Outcome& outcome) override {
      next_ = next_status(model_.record_, step_, outcome, seen_);
      return true;
    }
    async::Task<Result<Done>> store(bool) override {
      if (crashes(Fault::CrashAfter)) {
        co_return crash();
      }
      model_.check(step_, next_);
      model_.persist(next_);
      co_return Done{};
    }
    void tell(bool) override {}
    Rest rest() override {
      return step_.kind == Step::Kind::Wait || step_.kind == Step::Kind::Idle ? Rest{kNever}
                                                                              : Rest{};
    }
    const Step& step() const { return step_; }

   private:
    bool crashes(Fault when) { return fault_ == when || model_.one_in_100(model_.faults_.crash); }
    Error crash() {
      model_.restart();
      return make_error(ErrorKind::Cancelled, "the operator ended");
    }

    ModelUpgrade& model_;
    Fault fault_;
    Observation fresh_;
    Observation seen_;
    Step step_;
    Record next_;
  };

  /// True: it waits.
  bool turn(Step& step) {
    const Fault now = turns_ == fault_at ? fault : Fault::None;
    ++turns_;
    strike(now);
    ModelTurn turn(*this, now);
    const auto played = at_once(play(turn, [] { return true; }));
    step = turn.step();
    return !played || *played || turn.rest().after;
  }

  /// Nothing in the model waits, so that a coroutine comes to its end at once.
  Result<bool> at_once(async::Task<Result<bool>> task) {
    Result<bool> result;
    boost::asio::co_spawn(
        context_, std::move(task), [&result](std::exception_ptr, Result<bool> of) {
          result = std::move(of);
        });
    context_.restart();
    context_.poll();
    return result;
  }

  /// The present as it is, and as the operator sees it.
  Observation look(Observation& fresh) {
    fresh = observe();
    Observation seen = fresh;
    if (one_in_100(faults_.old_view) && old_view_) {
      seen = *old_view_;
      seen.now = fresh.now;
      // Jobs and pods are looked up by names that carry the operation's id and the attempt.
      seen.step_down = fresh.step_down;
      seen.snapshot = fresh.snapshot;
      seen.next_snapshot = fresh.next_snapshot;
      if (old_view_of_ != id()) {
        seen.pulls.clear();
      }
    }
    old_view_ = fresh;
    old_view_of_ = id();
    return seen;
  }

  void strike(Fault now) {
    if (now == Fault::ServerEnds && world_.leader >= 0) {
      world_.leader_moved_by_itself = true;
      world_.stop_server(world_.leader, false, 2, 3);
    } else if (now == Fault::PodDeleted) {
      const int victim = std::min(1, world_.size() - 1);
      world_.leader_moved_by_itself = world_.leader_moved_by_itself || world_.leader == victim;
      world_.servers[static_cast<std::size_t>(victim)].exists = false;
      world_.stop_server(victim, true, 3, 13);
    } else if (now == Fault::LeaderMoves && world_.leader >= 0) {
      world_.leader_moved_by_itself = true;
      world_.sits_out[world_.leader] = world_.now + 10;
      world_.leader = -1;
      world_.election_at = world_.now + 1;
    } else if (now == Fault::PausedAMinute) {
      wish_.paused = true;
      paused_until_ = world_.now + 60;
    }
    if (wish_.paused && paused_until_ && world_.now >= *paused_until_) {
      wish_.paused = false;
      paused_until_.reset();
    }
  }

  void persist(const Record& next) {
    record_ = next;
    if (next.upgrade) {
      api::Cluster cluster;
      cluster.status["upgrade"] = api::to_json(*next.upgrade);
      record_.upgrade = api::upgrade_status(cluster);
      if (record_.upgrade != next.upgrade) {
        world_.broken("status does not survive: " +
                      kube::canonical_text(api::to_json(*next.upgrade)));
      }
    }
  }

  /// The snapshot of `record` lies in the store.
  bool has_snapshot(const Record& record) const {
    const auto& snapshot = record.upgrade->snapshot;
    if (!snapshot || !snapshot->completed_at) {
      return false;
    }
    return std::any_of(world_.snapshot_jobs.begin(), world_.snapshot_jobs.end(), [&](auto& made) {
      const auto& job = made.second;
      return job.key == snapshot->key && !job.fails && job.ends_at <= world_.now;
    });
  }

  void check(const Step& step, const Record& next) {
    const bool leaves = step.act == Act::AcceptRelease && step.kind == Step::Kind::Act &&
                        record_.release->image == record_.upgrade->from_image &&
                        next.release != record_.release;
    if (leaves && wish_.snapshot_first && !has_snapshot(record_)) {
      world_.broken("the template changes before the snapshot is there");
    }
    if (next.release != record_.release &&
        !lock::is_mine(record_.lock, claim_of(record_, observe()))) {
      world_.broken("the template changes without the lock");
    }
    if (step.kind == Step::Kind::Fail && (step.reason.empty() || step.message.empty())) {
      world_.broken("a failure without a reason");
    }
    if (step.kind != Step::Kind::Done) {
      return;
    }
    for (int o = 0; o < world_.size(); ++o) {
      const auto& server = world_.servers[static_cast<std::size_t>(o)];
      if (server.image != rendered_image() || next.lock || next.upgrade ||
          next.current_version != World::version_of(rendered_image())) {
        world_.broken("Done, and it is not");
      }
    }
  }

  Observation observe() {
    Observation seen = healthy(world_.size(), std::max(world_.leader, 0));
    seen.now = kNow + seconds(world_.now);
    seen.watching_since = kNow + seconds(watching_since_);
    seen.looked_again = looked_again_;
    seen.wish = wish_;
    StatefulSetView& set = *seen.stateful_set;
    set.partition = world_.partition;
    set.image = world_.template_image;
    set.current_revision = world_.current_revision;
    set.update_revision = world_.update_revision;
    seen.difference =
        world_.other_difference ? TemplateDifference::Other : TemplateDifference::OnlyImage;
    seen.difference_text = "the init image.";
    set.ready_replicas = set.updated_replicas = 0;
    const bool leads = world_.leader >= 0;
    for (int o = 0; o < world_.size(); ++o) {
      observe_server(seen, o);
    }
    seen.raft.reset();
    seen.autopilot.reset();
    seen.versions_led.reset();
    if (leads && !one_in_100(faults_.lost_answer)) {
      seen.raft = RaftView{seen.pod_name(world_.leader), {}};
      for (int o = 0; o < world_.size(); ++o) {
        seen.raft->peers.push_back({seen.pod_name(o), true, o == world_.leader, true});
      }
      seen.autopilot = AutopilotView{true, (world_.size() - 1) / 2};
      seen.versions_led = std::vector<std::string>(world_.led.begin(), world_.led.end());
    }
    if (world_.job && record_.upgrade && world_.job->attempt == record_.upgrade->attempt) {
      seen.step_down = WorkView{world_.job->done     ? WorkView::State::Succeeded
                                : world_.job->failed ? WorkView::State::Failed
                                                     : WorkView::State::Running,
                                false,
                                "",
                                "the Job"};
    }
    observe_snapshot(seen);
    seen.pulls.clear();
    for (const auto& [node, pull] : world_.pulls) {
      if (!record_.upgrade || record_.upgrade->operation_id != pulls_of_) {
        break;  // an earlier attempt's
      }
      seen.pulls["node-" + std::to_string(node)] = pull;
    }
    return seen;
  }

  void observe_snapshot(Observation& seen) {
    seen.snapshot_secrets = SecretsView{};
    if (!record_.upgrade) {
      return;
    }
    api::Cluster cluster;
    cluster.key = {"ns", seen.cluster};
    cluster.spec["backup"] = kube::json::object{};
    seen.next_snapshot = next_order(cluster, gate_of(*record_.upgrade), seen.now);
    if (!is_under_way(record_.upgrade->snapshot)) {
      return;
    }
    const auto order = order_under_way(gate_of(*record_.upgrade));
    seen.snapshot.emplace();
    const auto found = world_.snapshot_jobs.find(order.job);
    if (found == world_.snapshot_jobs.end()) {
      return;
    }
    const auto& job = found->second;
    using Kind = JobReading::Kind;
    seen.snapshot->job.kind = job.ends_at > world_.now ? Kind::Running
                              : job.fails              ? Kind::Failed
                                                       : Kind::Succeeded;
    if (job.ends_at <= world_.now) {
      job::SnapshotReport report;
      report.operation = order.attempt.operation;
      report.key = job.key;
      report.failure = job.fails ? job::SnapshotFailure::Storage : job::SnapshotFailure::None;
      report.message = job.fails ? "The store is full." : "";
      seen.snapshot->report = report;
    }
  }

  void observe_server(Observation& seen, int o) {
    const auto& server = world_.servers[static_cast<std::size_t>(o)];
    if (!server.exists) {
      seen.pods.erase(o);
      seen.servers[o] = ServerView{};
      return;
    }
    PodView& pod = seen.pods.at(o);
    pod.uid = std::to_string(server.uid);
    pod.node = "node-" + std::to_string(server.node);
    pod.revision = server.revision;
    pod.image = server.image;
    pod.restarts = server.restarts;
    pod.ready = pod.running = world_.up(o);
    if (server.up_at < 0) {
      pod.waiting_reason = "CrashLoopBackOff";
      pod.last_words = "no such option";
    }
    ServerView& view = seen.servers.at(o);
    seen.stateful_set->ready_replicas += pod.ready ? 1 : 0;
    seen.stateful_set->updated_replicas += server.revision == world_.update_revision ? 1 : 0;
    if (!world_.up(o) || one_in_100(faults_.lost_answer)) {
      view = ServerView{};
      return;
    }
    view.version = World::version_of(server.image);
    view.active = world_.leader == o;
    view.applied_index = server.applied;
    view.commit_after_start.reset();
    const auto known = commits_.find(pod.start());
    if (known != commits_.end()) {
      view.commit_after_start = known->second;
    }
  }

  Outcome perform(const Step& step, const Observation& seen, const Observation& fresh, Fault now) {
    if (step.kind != Step::Kind::Act) {
      return {};
    }
    const bool irreversible = step.act == Act::PatchPodInPlace || step.act == Act::DeletePod ||
                              step.act == Act::CreateStepDownJob ||
                              step.act == Act::AcceptRelease || step.act == Act::LowerPartition;
    // The live check: what is irreversible is decided again on what is.
    if (irreversible && decide(record_, fresh) != step) {
      return {Outcome::Kind::Failed, "The live check says otherwise."};
    }
    if (now == Fault::Refused) {
      return {Outcome::Kind::Refused, "a policy"};
    }
    const bool lost = now == Fault::LostAnswer || now == Fault::LostRequest;
    if (lost || one_in_100(faults_.lost_outcome)) {
      if (lost ? now == Fault::LostAnswer : chance_() % 2 == 0) {
        (void)effect(step, seen);
      }
      return {Outcome::Kind::Unknown, "The answer was lost."};
    }
    return effect(step, seen);
  }

  Outcome effect(const Step& step, const Observation& seen) {
    Outcome outcome;
    const auto o = static_cast<std::size_t>(std::max(step.ordinal, 0));
    switch (step.act) {
      case Act::AcquireLock:
        outcome.lock =
            lock::acquire(record_.lock, claim_of(record_, seen), lock::Existence::Unknown, seen.now)
                .lock;
        break;
      case Act::CreatePullPod: {
        const int node = step.node.back() - '0';
        if (pulls_of_ != record_.upgrade->operation_id) {
          world_.pulls.clear();
          world_.pull_done_at.clear();
          pulls_of_ = record_.upgrade->operation_id;
        }
        if (world_.pulls.count(node) == 0) {
          world_.pulls[node].message = record_.upgrade->target_image;
          world_.pull_done_at[node] = world_.now + 1 + static_cast<int>(chance_() % 3);
        }
        break;
      }
      case Act::DeletePullPods:
        world_.pulls.clear();
        world_.pull_done_at.clear();
        break;
      case Act::CreateSnapshotJob:
        make_snapshot();
        break;
      case Act::DeleteSnapshotJob:
        world_.snapshot_jobs.erase(record_.upgrade->snapshot->job);
        break;
      case Act::CreateStepDownJob:
        if (world_.leader != step.ordinal) {
          world_.broken("a step-down Job for a server that does not lead");
        }
        if (!world_.job || world_.job->attempt != record_.upgrade->attempt) {
          const bool stuck = one_in_100(faults_.stuck_job);
          world_.job = World::Job{record_.upgrade->attempt,
                                  step.ordinal,
                                  world_.now + (stuck ? 90 : 1 + static_cast<int>(chance_() % 3)),
                                  false,
                                  false};
        }
        break;
      case Act::DeleteStepDownJob:
        world_.job.reset();
        break;
      case Act::PatchPodInPlace:
        return patch(step);
      case Act::LowerPartition:
        if (step.partition < world_.size() &&
            world_.servers[static_cast<std::size_t>(step.partition)].revision !=
                world_.update_revision) {
          check_leader_last(step.partition);
          world_.take_down(step.partition);
        }
        break;
      case Act::DeletePod:
        if (world_.up(step.ordinal)) {
          world_.broken("a pod that is well is deleted");
        }
        world_.servers[o].exists = false;
        world_.servers[o].by_our_hand = true;
        break;
      case Act::LookAgain:
        looked_again_ = seen.now;
        break;
      case Act::MakeCommit:
        if (world_.leader < 0) {
          return {Outcome::Kind::Failed, "no leader"};
        }
        outcome.commit_index = ++world_.commit;
        for (const auto& [ordinal, pod] : seen.pods) {
          if (world_.servers[static_cast<std::size_t>(ordinal)].restarts == pod.restarts &&
              world_.up(ordinal)) {
            commits_[pod.start()] = outcome.commit_index;
          }
        }
        break;
      default:
        break;
    }
    return outcome;
  }

  Outcome patch(const Step& step) {
    const auto o = static_cast<std::size_t>(step.ordinal);
    if (one_in_100(faults_.refuse_patch)) {
      return {Outcome::Kind::Refused, "a policy"};
    }
    const bool back = record_.upgrade->failure.has_value();
    const auto pull = world_.pulls.find(world_.servers[o].node);
    if (!back && (pull == world_.pulls.end() || pull->second.state != WorkView::State::Succeeded)) {
      world_.broken("patched on a node without the image");
    }
    bool somebody_can_lead = false, somebody_could = false;
    for (int other = 0; other < world_.size(); ++other) {
      const auto& image = world_.servers[static_cast<std::size_t>(other)].image;
      somebody_could = somebody_could || world_.may_ever_lead(image);
      somebody_can_lead =
          somebody_can_lead || world_.may_ever_lead(other == step.ordinal ? step.image : image);
    }
    if (somebody_could && !somebody_can_lead) {
      world_.broken("nobody is left who could lead");
    }
    if (!back) {
      check_leader_last(step.ordinal);
      world_.take_down(step.ordinal);
    } else if (world_.partition <= step.ordinal) {
      world_.broken("patched back below the partition");
    }
    world_.servers[o].image = step.image;
    world_.servers[o].revision = step.revision;
    world_.stop_server(step.ordinal, true, 1 + static_cast<int>(chance_() % 2), 2);
    return {};
  }

  void make_snapshot() {
    const auto order = order_under_way(gate_of(*record_.upgrade));
    for (const auto& [name, job] : world_.snapshot_jobs) {
      const bool other = name != order.job && job.operation == order.attempt.operation;
      if (other && (job.ends_at > world_.now || !job.fails)) {
        world_.broken("a second snapshot Job, where one runs or was good");
      }
    }
    world_.snapshot_jobs.try_emplace(
        order.job,
        World::SnapshotJob{order.attempt.operation,
                           order.key,
                           world_.now + 1 + static_cast<int>(chance_() % 5),
                           one_in_100(faults_.bad_snapshot)});
  }

  void check_leader_last(int ordinal) {
    if (world_.leader != ordinal || ordinal == 0 || world_.leader_moved_by_itself ||
        record_.upgrade->attempt >= 2) {
      return;  // it moved, or could not be placed
    }
    world_.broken("the leader is not the last");
  }

  void trace(const Step& step) {
    std::string line = std::string(to_string(step.kind)) + " " +
                       (step.kind == Step::Kind::Act    ? std::string(to_string(step.act))
                        : step.kind == Step::Kind::Note ? std::string(to_string(step.note))
                                                        : step.reason) +
                       " " + std::to_string(step.ordinal) + " " + step.message;
    if (line == last_line_) {
      return;
    }
    last_line_ = line;
    trace_.push_back(std::to_string(world_.now) + " s, leader " + std::to_string(world_.leader) +
                     ", partition " + std::to_string(world_.partition) + ": " + line);
    if (trace_.size() > 25) {
      trace_.erase(trace_.begin());
    }
  }

  void note_state(const Step& step) {
    const auto& upgrade = record_.upgrade;
    std::string text = std::string(to_string(step.kind)) + std::string(to_string(step.act)) +
                       (record_.lock ? "L" : "-") + std::to_string(world_.leader) +
                       std::to_string(world_.partition) + world_.template_image +
                       (world_.job ? std::to_string(world_.job->done) : "j") + step.reason;
    if (upgrade) {
      text += std::string(to_string(upgrade->phase.value_or(UpgradePhase::Done))) +
              std::to_string(upgrade->current_partition) + upgrade->current_pod +
              std::to_string(static_cast<int>(upgrade->mode)) + upgrade->target_version +
              std::to_string(static_cast<int>(upgrade->way_back)) +
              (upgrade->failure ? upgrade->failure->reason : "") + upgrade->step_down_pod +
              std::to_string(upgrade->completed_pods.size());
    }
    for (int o = 0; o < world_.size(); ++o) {
      const auto& server = world_.servers[static_cast<std::size_t>(o)];
      text += server.revision + std::to_string(world_.up(o)) + std::to_string(world_.follows(o)) +
              std::to_string(server.by_our_hand) + std::to_string(server.exists);
    }
    states_.insert(fnv1a(text));
  }

  World& world_;
  std::mt19937& chance_;
  Faults faults_;
  Record record_;
  Wish wish_;
  int watching_since_ = -3600;
  std::optional<WallTime> looked_again_;
  std::string pulls_of_;                          // operation id
  std::map<std::string, std::uint64_t> commits_;  // start of a container -> commit after it
  std::optional<Observation> old_view_;
  std::string old_view_of_;  // operation id
  std::optional<int> paused_until_;
  long turns_ = 0;
  boost::asio::io_context context_{1};
  std::vector<std::string> trace_;
  std::string last_line_;
  std::set<std::uint64_t> states_;
};

}  // namespace baokeeper::operations::upgrade
