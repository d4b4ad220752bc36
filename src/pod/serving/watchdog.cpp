#include "watchdog.hpp"

#include "../atomic_file.hpp"
#include "../hold.hpp"
#include "../server_notes.hpp"
#include "measurements.hpp"
#include "neighbours.hpp"
#include "peer_hosts.hpp"
#include "peers.hpp"
#include "readings.hpp"

#include <algorithm>
#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <sys/prctl.h>

namespace baokeeper::pod {
namespace {

constexpr std::chrono::milliseconds kTick{500};

/// The log's reader may be what hangs.
void log_without_waiting(const std::string& sentence) {
  pollfd output{STDERR_FILENO, POLLOUT, 0};
  if (::poll(&output, 1, 0) == 1) {
    std::fprintf(stderr, "baokeeper pod run: %s\n", sentence.c_str());
  }
}

bool got_sigterm() {
  sigset_t wanted;
  sigemptyset(&wanted);
  sigaddset(&wanted, SIGTERM);
  const timespec no_time{};
  return ::sigtimedwait(&wanted, nullptr, &no_time) == SIGTERM;
}

class Watchdog {
 public:
  Watchdog(const SupervisorOptions& options,
           pid_t server,
           const WatchedConfig& config,
           std::string name)
      : options_(options),
        server_(server),
        name_(std::move(name)),
        notes_(options.notes_directory),
        readings_(config, options.data_directory, name_),
        hosts_file_(hosts_beside(config_file_of(options.command))),
        in_hosts_(peers_in_file(hosts_file_)),
        neighbours_(name_, options.account, config, in_hosts_) {}

  [[noreturn]] void run();

 private:
  struct Findings {
    std::string fault;
    bool stays = false;
    std::string seal_error, silent_peers;
    bool operator==(const Findings&) const = default;
  };

  void answer_peers(Elapsed now);
  void tick(Elapsed now);
  /// Asks the other voters, and gives why the leader may not be killed.
  std::string ask_about_kill(Elapsed now);
  void kill_leader(const std::string& cause);
  void note(const Findings& found, Elapsed now);
  void write_hosts(Elapsed now);

  const SupervisorOptions& options_;
  pid_t server_;
  std::string name_;
  ServerNotes notes_;
  Readings readings_;
  std::string hosts_file_;
  PeerAddresses in_hosts_;
  Check hosts_writing_;
  Neighbours neighbours_;
  PeerPort port_;
  Check peer_check_;
  std::string peer_answers_;
  std::optional<Elapsed> asked_at_;  // by a leader with a fault
  Check noting_;
  Findings noted_;
  bool ending_ = false, killed_ = false;
};

void Watchdog::answer_peers(Elapsed now) {
  const bool can_lead = readings_.passes_promptly(now) && !ending_ && notes_.setup_error().empty();
  const bool passes = readings_.passes(now) && !ending_ && !notes_.is_stale();
  const PeerPort::News news = port_.receive(name_,
                                            {.can_lead = can_lead,
                                             .seal_fails = !notes_.seal_error().empty(),
                                             .since_kill = notes_.since_leader_killed(),
                                             .passes = passes,
                                             .index = readings_.leads() ? readings_.index() : 0});
  asked_at_ = news.asked ? now : asked_at_;
  if (news.leader_killed) {
    notes_.note_other_leader_killed();
  }
  if (news.server_joins) {
    neighbours_.expect_newcomer();
  }
}

std::string Watchdog::ask_about_kill(Elapsed now) {
  std::vector<std::string> hosts;
  int voters = 0;
  for (const Member& member : readings_.members()) {
    voters += member.votes ? 1 : 0;
    if (member.votes && member.name != name_) {
      hosts.push_back(neighbours_.way_to(member));
    }
  }
  const auto mode =
      read_file(std::filesystem::path(options_.members).parent_path() / kHungLeaderKey);
  Succession succession{.allowed = !mode || *mode != kOnlyReport,
                        .voters = voters,
                        .able = static_cast<int>(hosts.size()),
                        .seal_fails = readings_.doubts_seal(now) || !notes_.seal_error().empty(),
                        .since_kill = notes_.since_leader_killed()};
  // Each question makes the others write to their audit logs, so none is asked in vain.
  if (why_not_killed(succession).empty()) {
    peer_check_.repeat(now, kInTrouble, [&hosts] { return ask_peers(hosts); });
    succession.able = 0;
    count_answers(peer_check_.was_prompt(now) ? peer_answers_ : "", succession);
  }
  return why_not_killed(succession);
}

/// The watchdog ends with the server, so the note comes first. It is not waited for: it may be on
/// the disk that hangs.
void Watchdog::kill_leader(const std::string& cause) {
  announce_kill(peer_answers_);
  log_without_waiting("the leader is killed, so that another server can lead");
  Check::within(kTick, [this, &cause] {
    notes_.note_leader_killed(cause);
    return std::string();
  });
  ::kill(server_, SIGKILL);
  ending_ = killed_ = true;
}

void Watchdog::note(const Findings& found, Elapsed now) {
  noting_.collect(now);
  if (noting_.waiting(now) > Elapsed{} || found == noted_) {
    return;
  }
  if (std::exchange(noted_, found).fault != found.fault) {
    log_without_waiting(found.fault.empty() ? "the server serves again"
                                            : "the server does not serve: " + found.fault);
  }
  noting_.repeat(now, {}, [this] {
    notes_.note_not_serving(noted_.fault, noted_.stays);
    notes_.note_seal_error(noted_.seal_error);
    notes_.note_silent_peers(noted_.silent_peers);
    return std::string();
  });
}

void Watchdog::write_hosts(Elapsed now) {
  if (hosts_writing_.collect(now) == kFailed) {
    in_hosts_.clear();
  }
  const PeerAddresses peers = neighbours_.addresses();
  if (hosts_writing_.waiting(now) > Elapsed{} || peers == in_hosts_) {
    return;
  }
  in_hosts_ = peers;
  hosts_writing_.repeat(now, {}, [this] {
    return std::string(write_peers(hosts_file_, in_hosts_) ? kPassed : kFailed);
  });
}

void Watchdog::tick(Elapsed now) {
  ending_ = got_sigterm() || ending_;
  readings_.collect(now, neighbours_.leader_index(now));
  peer_answers_ = peer_check_.collect(now).value_or(peer_answers_);
  ServingState state = readings_.serving_state(now);
  state.ending = ending_;
  const auto fault = find_fault(state);
  neighbours_.tick(readings_.members(), readings_.leads() && !ending_, now);
  write_hosts(now);
  readings_.start_checks(
      now, asked_at_ && now - *asked_at_ < kTimeToConfirm, ending_, neighbours_.expects_election());
  std::string text = fault ? fault->cause : "";
  if (fault && ending_) {
    // A leader that hangs closes its port at SIGTERM and keeps its lead, so that nobody serves.
    if (fault->hangs && !std::exchange(killed_, true)) {
      ::kill(server_, SIGKILL);
    }
  } else if (fault && readings_.leads() && fault->needs_kill) {
    const std::string why_not = ask_about_kill(now);
    if (fault->confirmed && why_not.empty()) {
      kill_leader(fault->cause);
    } else if (fault->confirmed) {
      text += ". It leads, and is not killed, because " + why_not;
    }
  }
  const Neighbourhood& site = neighbours_.site();
  Findings found{text,
                 fault && !leaves_services(site, *fault),
                 readings_.seal_error(),
                 silent_neighbours(site)};
  if (neighbours_.is_cut_off()) {
    found.fault = "its network does not reach the other servers";
    found.stays = false;
  }
  note(found, now);
}

void Watchdog::run() {
  port_.open();
  for (;;) {
    const Countdown pause(kTick);
    while (pause.wait(port_.descriptor(), POLLIN) && !pause.over()) {
      answer_peers(uptime());
    }
    tick(uptime());
  }
}

}  // namespace

pid_t start_watchdog(const SupervisorOptions& options, pid_t server) {
  const auto config = read_file(config_file_of(options.command));
  const char* name = std::getenv("HOSTNAME");
  if (options.notes_directory.empty() || !config || name == nullptr) {
    return 0;
  }
  const pid_t child = ::fork();
  if (child == 0) {
    ::prctl(PR_SET_PDEATHSIG, SIGKILL);
    std::signal(SIGCHLD, SIG_IGN);  // its own children need no reaping then
    Watchdog(options, server, read_watched_config(*config), name).run();
  }
  return std::max(child, 0);
}

void sit_out_election(const SupervisorOptions& options) {
  const auto killed = ServerNotes(options.notes_directory).since_own_kill();
  if (!killed || *killed >= kTimeToSitOut) {
    return;
  }
  const auto on_pipe = std::signal(SIGPIPE, SIG_IGN);  // OpenSSL writes without MSG_NOSIGNAL
  const std::string config_file = config_file_of(options.command);
  const auto config = read_file(config_file);
  const auto leads = [server =
                          read_watched_config(config ? *config : "").server](const auto& peer) {
    Target other = server;
    other.host = peer.second.address;
    return measure_role(other).starts_with("leader");
  };
  // While Services cannot change, the clients of this server wait for it to hand their requests on.
  const PeerAddresses peers = peers_in_file(hosts_beside(config_file));
  const Countdown longest(kTimeToSitOut - *killed);
  while (!longest.over() && std::ranges::none_of(peers, leads)) {
    Countdown(kTick).wait(-1, 0);
  }
  std::signal(SIGPIPE, on_pipe);
}

}  // namespace baokeeper::pod
