#include "labeller.hpp"

#include "../atomic_file.hpp"
#include "../hold.hpp"
#include "../own_pod.hpp"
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
/// Clients wait for these two.
constexpr Time kTimeToList{500};
constexpr Time kTimeForFormerLeader{150};

void observe_server(const Target& server, LabelPlan& plan) {
  const auto health = get_text(server, "/v1/sys/health", Countdown(kTimeForHealth));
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

/// Before this pod gets the label: nodes take up a change of a Service only once a second, and
/// every request to a dead server costs its client a timeout.
void unlabel_dead_leaders(const WatchedConfig& config, const std::string& account) {
  const auto list = list_other_pods("openbao-active%3Dtrue,openbao.org/cluster%3D" + config.cluster,
                                    account,
                                    Countdown(kTimeToList));
  for (const boost::json::object& pod : list) {
    const std::string address(json_members::text_at(pod, {"status", "podIP"}));
    if (is_address(address) && server_answers(config.server, address, kTimeForFormerLeader)) {
      continue;
    }
    boost::json::object patch;
    boost::json::object& metadata = json_members::make_at(patch, {"metadata"});
    metadata["resourceVersion"] = json_members::text_at(pod, {"metadata", "resourceVersion"});
    json_members::make_at(metadata, {"labels"})["openbao-active"] = "false";
    // If this fails, the watchdog takes the pod out of all Services a little later.
    [[maybe_unused]] const auto status =
        patch_pod(std::string(json_members::text_at(pod, {"metadata", "name"})),
                  boost::json::serialize(patch),
                  account,
                  Countdown(kTimeToList));
  }
}

Result<int> write_labels(const Labels& labels, const std::string& account, Time patience) {
  boost::json::object patch;
  json_members::make_at(patch, {"metadata"})["labels"] = boost::json::value_from(labels);
  return patch_own_pod(boost::json::serialize(patch), account, Countdown(patience));
}

[[noreturn]] void keep_labels(const WatchedConfig& config, const std::string& account, int wakes) {
  LabelPlan plan;
  Time awake_until = uptime() + kStaysAwake;
  Time patience = kFirstWriteTime;
  for (;;) {
    observe_server(config.server, plan);
    if (const auto labels = plan.due(uptime())) {
      if (LabelPlan::leads(*labels)) {
        unlabel_dead_leaders(config, account);
      }
      const auto status = write_labels(*labels, account, patience);
      if (!status || *status != 200) {
        plan.failed();
        patience = std::min(2 * patience, kLongestWriteTime);
        const bool is_refused = status && *status < 500;
        Countdown(is_refused ? kPauseAfterRefusal : kPauseAfterSilence).wait(-1, 0);
        continue;
      }
      plan.written(*labels, uptime());
      patience = kFirstWriteTime;
    }
    const bool is_awake = uptime() < awake_until || plan.waits(uptime());
    Countdown(is_awake ? kBetweenLooksWhenAwake : kBetweenLooksAtRest)
        .wait(is_awake ? -1 : wakes, POLLIN);
    if (eventfd_t count = 0; ::eventfd_read(wakes, &count) == 0) {
      awake_until = uptime() + kStaysAwake;
    }
  }
}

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
  process_ = ::fork();
  if (process_ == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    keep_labels(read_watched_config(*config), options.account, wakes_.get());
  }
}

void Labeller::wake() const {
  if (wakes_) {
    ::eventfd_write(wakes_.get(), 1);
  }
}

}  // namespace baokeeper::pod
