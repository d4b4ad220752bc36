#include "labeller.hpp"

#include "../atomic_file.hpp"
#include "../hold.hpp"
#include "../own_pod.hpp"
#include "../server_notes.hpp"
#include "../serving/check.hpp"
#include "../serving/measurements.hpp"
#include "decide_labels.hpp"

#include "baokeeper/base/json.hpp"

#include <algorithm>
#include <csignal>
#include <sys/eventfd.h>
#include <sys/prctl.h>

namespace baokeeper::pod {
namespace {

using Time = LabelPlan::Time;

/// The log may be too quiet to wake anybody.
constexpr Time kBetweenLooksAtRest{1000};
constexpr Time kBetweenLooksWhenAwake{30};
constexpr Time kStaysAwake{2000};
constexpr Time kTimeForHealth{2000};
/// Short at first, because one of several API servers may have died with the leader's node. Later
/// attempts leave time for a slow admission webhook.
constexpr Time kFirstWriteTime{1000};
constexpr Time kLongestWriteTime{4000};
constexpr Time kPauseAfterSilence{500};
constexpr Time kPauseAfterRefusal{5000};
constexpr Time kBetweenOutageNotes{5000};
constexpr Time kBetweenLists{200};
/// Clients wait for these two.
constexpr Time kTimeToList{500};
constexpr Time kTimeForFormerLeader{150};
/// An API server that has just returned is slow, and refuses some requests.
constexpr int kMostSweeps = 30;
/// A server that has won an election calls itself a standby until its setup is over. Requests wait
/// for that, so the Service can change meanwhile.
constexpr Time kTimeForSetup{1500};

/// A server that wins an election just then may answer only after its setup, so that news ends the
/// question.
void observe_server(const Target& server, int elections, LabelPlan& plan) {
  const auto health = get_text(server, "/v1/sys/health", Countdown(kTimeForHealth, elections));
  const boost::json::object body = health ? body_of(*health) : boost::json::object();
  if (health.is(ErrorKind::Unreachable)) {
    plan.observe(Role::Closed, {}, uptime());
  } else if (body.contains("sealed")) {
    const bool is_open =
        json_members::flag_at(body, {"initialized"}) && !json_members::flag_at(body, {"sealed"});
    const Role role = json_members::flag_at(body, {"standby"}) ? Role::Standby : Role::Leader;
    plan.observe(is_open ? role : Role::Closed, json_members::text_at(body, {"version"}), uptime());
  } else if (health) {
    // Between two seals its health is an error, and a rate limit quota may refuse the question.
    const std::string role = measure_role(server);
    if (role.contains(' ')) {
      plan.observe(role.starts_with("leader") ? Role::Leader : Role::Standby, {}, uptime());
    }
  }
}

/// False where one may be left.
bool unlabel_dead_leaders(const WatchedConfig& config, const std::string& account, Time patience) {
  const auto list = list_other_pods(config.cluster, "openbao-active", account, Countdown(patience));
  if (!list) {
    return false;
  }
  bool is_done = true;
  for (const boost::json::object& pod : *list) {
    const std::string address(json_members::text_at(pod, {"status", "podIP"}));
    if (is_address(address) && server_answers(config.server, address, kTimeForFormerLeader)) {
      continue;
    }
    boost::json::object patch;
    boost::json::object& metadata = json_members::make_at(patch, {"metadata"});
    metadata["resourceVersion"] = json_members::text_at(pod, {"metadata", "resourceVersion"});
    json_members::make_at(metadata, {"labels"})["openbao-active"] = "false";
    const auto status = patch_pod(std::string(json_members::text_at(pod, {"metadata", "name"})),
                                  boost::json::serialize(patch),
                                  account,
                                  Countdown(patience));
    is_done = is_done && status && *status == 200;
  }
  return is_done;
}

class LabelKeeper {
 public:
  LabelKeeper(WatchedConfig config, const SupervisorOptions& options, int wakes, int elections)
      : config_(std::move(config)),
        account_(options.account),
        notes_(options.notes_directory),
        wakes_(wakes),
        elections_(elections) {}

  [[noreturn]] void run() {
    for (;;) {
      if (uptime() >= elected_until_) {
        observe_server(config_.server, elections_, plan_);
      }
      note_role();
      look_for_successor();
      if (const auto labels = plan_.due(uptime())) {
        write(*labels);
      } else if (sweeps_left_ > 0 && uptime() >= awake_until_) {
        const bool is_done = unlabel_dead_leaders(config_, account_, kLongestWriteTime);
        sweeps_left_ = is_done ? 0 : sweeps_left_ - 1;
      }
      rest();
    }
  }

 private:
  void look_for_successor() {
    if (!plan_.awaits_successor(uptime()) || uptime() < next_list_) {
      return;
    }
    const auto is_only =
        is_only_pod_with(config_.cluster, "openbao-active", account_, Countdown(kTimeToList));
    if (is_only && !*is_only) {
      plan_.stop_awaiting_successor();
    }
    next_list_ = uptime() + kBetweenLists;
  }

  void write(const Labels& labels) {
    boost::json::object patch;
    json_members::make_at(patch, {"metadata"})["labels"] = boost::json::value_from(labels);
    const auto status =
        patch_own_pod(boost::json::serialize(patch), account_, Countdown(patience_));
    if (status && *status == 200) {
      plan_.written(labels, uptime());
      patience_ = kFirstWriteTime;
      // Only now, so that the Service is never empty. kube-proxy would refuse every connection for
      // a second, and lose those that begin while it changes its rules back.
      const bool is_swept =
          !LabelPlan::leads(labels) || unlabel_dead_leaders(config_, account_, kTimeToList);
      sweeps_left_ = is_swept ? 0 : kMostSweeps;
      return;
    }
    plan_.failed();
    if (is_api_server_away(status)) {
      note_outage();
    }
    patience_ = std::min(2 * patience_, kLongestWriteTime);
    Countdown(status && *status < 500 ? kPauseAfterRefusal : kPauseAfterSilence).wait(-1, 0);
  }

  /// Notes are written from a process of their own, because they may be on a disk that hangs.
  void note_role() {
    noted_role_ = noting_role_.collect(uptime()).value_or(noted_role_);
    const bool leads = plan_.is_leader();
    if (leads == noted_role_.empty()) {
      noting_role_.repeat(uptime(), {}, [this, leads] {
        notes_.note_leading(leads);
        return std::string(leads ? "leader" : "");
      });
    }
  }

  void note_outage() {
    noting_outage_.collect(uptime());
    noting_outage_.repeat(uptime(), kBetweenOutageNotes, [this] {
      notes_.note_api_server_away();
      return std::string();
    });
  }

  void rest() {
    const Time now = uptime();
    const bool is_awake = now < awake_until_ || plan_.waits(now) || plan_.due(now);
    Countdown(is_awake ? kBetweenLooksWhenAwake : kBetweenLooksAtRest, elections_)
        .wait(is_awake ? -1 : wakes_, POLLIN);
    eventfd_t count = 0;
    if (::eventfd_read(wakes_, &count) == 0) {
      awake_until_ = uptime() + kStaysAwake;
    }
    // News that has waited behind a request to Kubernetes may be out of date.
    if (::eventfd_read(elections_, &count) == 0 && !plan_.due(uptime())) {
      plan_.observe(Role::Leader, {}, uptime());
      elected_until_ = uptime() + kTimeForSetup;
    }
  }

  WatchedConfig config_;
  std::string account_;
  ServerNotes notes_;
  Check noting_outage_;
  Check noting_role_;
  std::string noted_role_;
  int wakes_;
  int elections_;
  LabelPlan plan_{uptime()};
  Time next_list_{};
  Time awake_until_ = uptime() + kStaysAwake;
  Time elected_until_{};
  Time patience_ = kFirstWriteTime;
  int sweeps_left_ = 0;
};

}  // namespace

Labeller::~Labeller() {
  if (process_ > 0) {
    ::kill(process_, SIGKILL);
  }
}

void Labeller::start(const SupervisorOptions& options) {
  const auto config = read_file(config_file_of(options.command));
  if (options.notes_directory.empty() || !config || !knows_own_pod()) {
    return;
  }
  wakes_ = Descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
  elections_ = Descriptor(::eventfd(0, EFD_CLOEXEC | EFD_NONBLOCK));
  process_ = ::fork();
  if (process_ == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    std::signal(SIGCHLD, SIG_IGN);  // its own children need no reaping then
    LabelKeeper(read_watched_config(*config), options, wakes_.get(), elections_.get()).run();
  }
}

void Labeller::wake(RoleHint hint) const {
  if (wakes_ && hint != RoleHint::None) {
    ::eventfd_write(wakes_.get(), 1);
  }
  if (elections_ && hint == RoleHint::Elected) {
    ::eventfd_write(elections_.get(), 1);
  }
}

}  // namespace baokeeper::pod
