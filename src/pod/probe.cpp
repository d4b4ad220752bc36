#include "baokeeper/pod/probe.hpp"

#include "atomic_file.hpp"
#include "health_request.hpp"
#include "hold.hpp"
#include "server_notes.hpp"
#include "serving/measurements.hpp"

#include <algorithm>
#include <charconv>
#include <csignal>
#include <cstdio>
#include <sstream>
#include <unistd.h>

namespace baokeeper::pod {
namespace {

using std::chrono::milliseconds;

constexpr milliseconds kPortTimeout{1000};
constexpr milliseconds kPauses[] = {milliseconds{100}, milliseconds{200}};
// One probe watches a held server nearly until the next, and ends before the kubelet's patience.
constexpr milliseconds kWatch{3000};
constexpr milliseconds kBetweenLooks{200};
// The kubelet's periods (resources/server/containers.cpp), less the time that a probe needs to
// start.
constexpr milliseconds kUntilNextStartup{800};
constexpr milliseconds kUntilNextReadiness{1700};
constexpr milliseconds kBetweenQuestions{100};
constexpr milliseconds kTimeToForward{1000};
constexpr std::chrono::seconds kStart{60};
constexpr Reason kStaleCache = "StaleCache";

Error bad_status(int status) {
  Error error = make_error(ErrorKind::ServerError,
                           "the server answers with status " + std::to_string(status));
  error.http_status = status;
  return error;
}

Result<Done> listens(const Target& target, const Countdown& time) {
  const auto connected = connect(target, time);
  return connected ? Result<Done>(Done{}) : connected.error();
}

/// What the server has applied of its leader's log. Malformed: it answers, and does not say.
Result<std::uint64_t> applied_index(const Target& target, const Countdown& time) {
  constexpr std::string_view kField = "\"raft_applied_index\":";
  const auto answer = get_text(target, "/v1/sys/leader", time);
  RETURN_IF_ERROR(answer);
  const auto at = answer->find(kField);
  std::uint64_t index = 0;
  if (at != std::string::npos) {
    const char* number = answer->data() + at + kField.size();
    std::from_chars(number, answer->data() + answer->size(), index);
  }
  return index > 0 ? Result<std::uint64_t>(index)
                   : make_error(ErrorKind::Malformed, "the server does not say what it applied");
}

/// It was opened with recovery keys, for the move to another seal, and answers questions about its
/// health with an error until a server with the new seal leads. Meanwhile it votes and serves.
bool is_moving(const Target& target, int health, const Countdown& time) {
  return health == 500 && applied_index(target, time).ok();
}

/// As is_moving, but one that is too busy for the second question lives: a restart would seal it
/// again, and only people can open it.
bool may_be_moving(const Target& target, int health, const Countdown& time) {
  return health == 500 && !applied_index(target, time).is(ErrorKind::Malformed);
}

Result<Done> lives(const Target& target, milliseconds timeout) {
  const Countdown time(timeout);
  const auto status =
      get_status(target, "/v1/sys/health?standbyok=true&sealedcode=204&uninitcode=204", time);
  if (status) {
    const bool good = (*status >= 200 && *status <= 299) || *status == 429 ||
                      may_be_moving(target, *status, time);
    return good ? Result<Done>(Done{}) : bad_status(*status);
  }
  // A busy server, or one whose certificate just expired, is not healed by a restart.
  const Countdown more(kPortTimeout);
  return listens(target, more) ? Result<Done>(Done{}) : status.error();
}

/// A standby that was away is back as soon as the leader sends it anything, and counts as back when
/// its hold is over: nothing may have been written.
Result<Done> is_back(const Target& target, const std::string& hold_file) {
  const auto held = held_for(hold_file);
  if (held == milliseconds::zero()) {
    return Done{};
  }
  const Countdown watch(std::min(held, kWatch));
  const auto first = applied_index(target, watch);
  while (first && !watch.over()) {
    const Countdown pause(kBetweenLooks);
    pause.wait(-1, 0);
    const auto now = applied_index(target, watch);
    if (now && *now > *first) {
      return Done{};
    }
  }
  const auto left = held_for(hold_file);
  if (left == milliseconds::zero()) {
    return Done{};
  }
  return make_error(ErrorKind::Conflict,
                    "the server was away and hears nothing from its leader yet; it counts as back "
                    "in " +
                        std::to_string(left.count() / 1000 + 1) + " s");
}

Result<Done> is_ready(const Target& target, const ProbeOptions& options, const Countdown& time) {
  const ServerNotes notes(options.notes_directory);
  const std::string cause = notes.not_serving();
  if (!cause.empty() && !notes.stays_in_services()) {
    return make_error(ErrorKind::ServerError, "the server does not serve: " + cause);
  }
  for (std::size_t attempt = 0;; ++attempt) {
    const auto snapshot = notes.snapshot();
    // With standbyok=true a standby would answer like the leader, which is never held.
    const auto answer = get_text(target, "/v1/sys/health", time);
    const auto status = answer ? Result<int>(status_of(*answer)) : answer.error();
    if (status) {
      // A rate limit quota answers 429, too. That shows an unsealed server, but not its role.
      const bool throttled = *status == 429 && body_of(*answer).contains("errors");
      if (!throttled) {
        notes.review(*status, snapshot, target, time);
      }
      const bool good =
          *status == 200 || *status == 429 || *status == 473 || is_moving(target, *status, time);
      if (!good) {
        return bad_status(*status);
      }
      if (*status == 429 && notes.awaits_trial()) {
        return make_error(ErrorKind::Conflict, "the server has joined, and awaits its trial start");
      }
      // It unseals early in its replay of the log, and takes each former leader for the present
      // one.
      if (notes.is_joining()) {
        if (*status == 429 && !reaches_leader(target, kTimeToForward)) {
          return make_error(ErrorKind::Conflict,
                            "the server has joined, and cannot hand requests on to the leader yet");
        }
        notes.note_joining(false);
      }
      const bool held = *status != 200 && !options.hold_file.empty();
      const auto back = held ? is_back(target, options.hold_file) : Result<Done>(Done{});
      // After the hold, because a snapshot is one way in which a server hears from its leader.
      if (throttled ? notes.is_stale() : *status != 200 && notes.snapshot()) {
        return make_error(ErrorKind::Conflict,
                          "the server caught up by a snapshot and has old data in its cache; the "
                          "operator restarts it",
                          kStaleCache);
      }
      return back;
    }
    // Its health may come to wait for the same disk, and no other server would do better.
    if (!cause.empty() && status.is(ErrorKind::Timeout)) {
      return Done{};
    }
    if (!status.is(ErrorKind::Unreachable) || attempt == std::size(kPauses)) {
      return status.error();
    }
    const Countdown pause(kPauses[attempt]);
    pause.wait(-1, 0);
    if (time.over()) {
      return status.error();
    }
  }
}

Result<Done> ask_once(const ProbeOptions& options, const Target& target) {
  const Countdown time(options.timeout);
  switch (options.mode) {
    case ProbeMode::Startup:
      return listens(target, time);
    case ProbeMode::Liveness: {
      const ServerNotes notes(options.notes_directory);
      return notes.is_waiting() || notes.has_just_restarted() ? Result<Done>(Done{})
                                                              : lives(target, options.timeout);
    }
    case ProbeMode::Readiness:
      return is_ready(target, options, time);
  }
  return make_error(ErrorKind::Internal, "no such probe");
}

}  // namespace

std::optional<ProbeMode> parse_probe_mode(std::string_view text) {
  return text == "startup"     ? std::optional(ProbeMode::Startup)
         : text == "liveness"  ? std::optional(ProbeMode::Liveness)
         : text == "readiness" ? std::optional(ProbeMode::Readiness)
                               : std::nullopt;
}

Result<Done> ask(const ProbeOptions& options) {
  auto target = parse_target(options.address);
  RETURN_IF_ERROR(target);
  if (options.timeout.count() <= 0) {
    return make_error(ErrorKind::Invalid, "a timeout must be longer than nothing");
  }
  target->server_name = options.server_name;
  target->ca_file = options.ca_file;
  const Countdown patience(options.mode == ProbeMode::Startup ? kUntilNextStartup
                                                              : kUntilNextReadiness);
  auto answer = ask_once(options, *target);
  // Waiting cures no stale cache, and the server has clients until the kubelet hears of it.
  while (!answer && answer.error().reason != kStaleCache && options.patient && !patience.over()) {
    const Countdown pause(kBetweenQuestions);
    pause.wait(-1, 0);
    answer = ask_once(options, *target);
  }
  const ServerNotes notes(options.notes_directory);
  // The operator takes a Ready pod without that report for one that can lead.
  if (options.mode == ProbeMode::Readiness && !notes.report(options.account) && answer &&
      !notes.trial_error().empty()) {
    return make_error(ErrorKind::Conflict,
                      "the trial start has failed, and the pod could not report that yet");
  }
  return answer;
}

bool server_starts() {
  const auto stat = read_file("/proc/1/stat");
  // The program's name, in brackets, may have blanks; the start is the 20th number after it.
  const auto name_ends = stat ? stat->rfind(')') : std::string::npos;
  if (name_ends == std::string::npos) {
    return false;
  }
  std::istringstream fields(stat->substr(name_ends + 1));
  std::string skipped;
  for (int i = 0; i < 19; ++i) {
    fields >> skipped;
  }
  std::int64_t started_at = 0;  // ticks since the machine's start
  fields >> started_at;
  return fields && uptime() - std::chrono::seconds{started_at / ::sysconf(_SC_CLK_TCK)} < kStart;
}

int probe(const ProbeOptions& options) {
  ::signal(SIGPIPE, SIG_IGN);  // OpenSSL writes to the socket without MSG_NOSIGNAL
  const auto answer = ask(options);
  if (!answer) {
    std::printf("%s\n", answer.error().message.c_str());
  }
  return answer ? 0 : 1;
}

}  // namespace baokeeper::pod
