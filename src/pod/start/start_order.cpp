#include "start_order.hpp"

#include "../atomic_file.hpp"
#include "../database_file.hpp"
#include "../hold.hpp"
#include "../own_pod.hpp"
#include "../raft_log/overwrite_watch.hpp"
#include "../server_notes.hpp"
#include "../serving/check.hpp"
#include "../serving/measurements.hpp"
#include "../serving/peers.hpp"
#include "decide_start.hpp"
#include "server_start.hpp"
#include "volume_past.hpp"

#include "baokeeper/pod/raft_files.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <csignal>
#include <utility>

namespace baokeeper::pod {
namespace {

constexpr Elapsed kStartTick{20};
constexpr Elapsed kBetweenStartQuestions{250};
constexpr std::chrono::seconds kUnremarkableWait{5};
constexpr std::chrono::seconds kBetweenReports{15};
constexpr std::chrono::seconds kReportTimeout{5};

/// The network policies for a new pod may take a moment. A clean restart spends less time on it.
std::chrono::seconds time_for_standby(VolumePast past) {
  return std::chrono::seconds{past == VolumePast::StoppedCleanly ? 3 : 10};
}

/// It counts from the last voter that came. Volumes are restored one after the other; but after a
/// crash clients wait, and those that went first may need this voter to elect anybody.
std::chrono::seconds time_for_voters(VolumePast past, bool one_runs) {
  return std::chrono::seconds{past != VolumePast::Restored ? 10 : one_runs ? 30 : 120};
}

/// While it lives the pod passes its liveness probe.
class Waiting {
 public:
  explicit Waiting(const SupervisorOptions& options)
      : account_(options.account),
        notes_(options.notes_directory),
        on_child_(std::signal(SIGCHLD, SIG_IGN)) {
    notes_.note_waiting(true);
  }
  Waiting(const Waiting&) = delete;
  Waiting& operator=(const Waiting&) = delete;
  Waiting(Waiting&&) = delete;
  Waiting& operator=(Waiting&&) = delete;
  ~Waiting() {
    notes_.note_waiting(false);
    std::signal(SIGCHLD, on_child_);
  }

  /// Writes kRaftLogAnnotation, and tries again until that has worked. It never blocks.
  void report(std::string_view word, Elapsed now) {
    is_reported_ = is_reported_ || report_.collect(now) == kPassed;
    if (is_reported_ || !knows_own_pod()) {
      return;
    }
    report_.repeat(now, kBetweenReports, [this, word] {
      const auto status = patch_own_pod(
          fmt::format(
              R"({{"metadata":{{"annotations":{{"{}":"{}"}}}}}})", kRaftLogAnnotation, word),
          account_,
          Countdown(kReportTimeout));
      return std::string(status && *status == 200 ? kPassed : kFailed);
    });
  }

 private:
  std::string account_;
  ServerNotes notes_;
  sighandler_t on_child_;
  Check report_;
  bool is_reported_ = false;
};

/// Asks the other members of Raft where they stand, and tells the voters that this one waits.
class StartSurvey {
 public:
  StartSurvey(StartView own, const std::vector<Member>& others, Target server)
      : seen_(std::move(own)), server_(std::move(server)) {
    port_.open();
    for (const Member& member : others) {
      asked_.push_back({member});
    }
  }

  /// It never blocks.
  const StartView& look(Elapsed now);

 private:
  struct Asked {
    Member member;
    OtherVoter voter{member.name};
    bool has_told_index = false;
    std::string address{};
    Check lookup{}, role{};
  };

  void listen(Elapsed now);
  void ask(Asked& other, Elapsed now);

  StartView seen_;
  Target server_;
  PeerPort port_;
  std::vector<Asked> asked_;
  Elapsed began_ = uptime();
  Elapsed last_arrival_ = began_;
  Elapsed told_at_{};
  bool one_runs_ = false;
};

/// A voter that is heard gets an answer at once, so that neither starts before the other knows it.
void StartSurvey::listen(Elapsed now) {
  for (const WaitingVoter& heard : port_.receive_waiting()) {
    const auto other =
        std::ranges::find(asked_, heard.name, [](const Asked& one) { return one.member.name; });
    if (other == asked_.end() || !other->member.votes) {
      continue;
    }
    if (other->voter.state == OtherVoter::State::Silent) {
      last_arrival_ = now;
      told_at_ = {};
    }
    other->voter = {heard.name, OtherVoter::State::Waits, {heard.term, heard.index}};
    other->address = heard.address;
  }
}

void StartSurvey::ask(Asked& other, Elapsed now) {
  const std::string role = other.role.collect(now).value_or("");
  if (other.member.votes && !role.empty()) {
    seen_.has_leader = seen_.has_leader || role.starts_with("leader");
    last_arrival_ = other.voter.state == OtherVoter::State::Runs ? last_arrival_ : now;
    other.voter.state = OtherVoter::State::Runs;
    one_runs_ = true;
  } else if (role.contains(' ')) {
    // It stays when the standby is promoted, and these servers are gone.
    other.has_told_index = true;
    seen_.standby_index =
        std::max<std::uint64_t>(seen_.standby_index, std::stoull(role.substr(role.find(' '))));
  }
  other.role.repeat(now, kBetweenStartQuestions, [&] {
    Target target = server_;
    target.host = other.member.host;
    return measure_role(target);
  });
  if (other.member.votes && other.voter.state == OtherVoter::State::Silent) {
    other.address = other.lookup.collect(now).value_or(other.address);
    other.lookup.repeat(
        now, kBetweenStartQuestions, [&] { return address_of_peer(other.member.host); });
  }
}

const StartView& StartSurvey::look(Elapsed now) {
  listen(now);
  const bool tells = now - told_at_ >= kBetweenStartQuestions;
  told_at_ = tells ? now : told_at_;
  seen_.voters.clear();
  seen_.is_standby_silent = false;
  for (Asked& other : asked_) {
    ask(other, now);
    if (!other.member.votes) {
      seen_.is_standby_silent |= !other.has_told_index;
      continue;
    }
    seen_.voters.push_back(other.voter);
    if (tells) {
      announce_waiting({seen_.name, seen_.end.term, seen_.end.index, other.address});
    }
  }
  seen_.awaits_standby = seen_.is_standby_silent && now - began_ < time_for_standby(seen_.past);
  seen_.is_patient = now - last_arrival_ < time_for_voters(seen_.past, one_runs_);
  return seen_;
}

std::optional<LogEnd> log_end_in(const std::string& directory) {
  Database raft_db;
  Database vault_db;
  if (!raft_db.open(directory + "/raft/raft.db", nullptr) ||
      !vault_db.open(directory + "/vault.db", nullptr)) {
    return std::nullopt;
  }
  const auto position = read_raft_position(raft_db.bytes(), vault_db.bytes());
  return position ? std::optional(LogEnd{position->term, position->index}) : std::nullopt;
}

/// The other voters, and the servers of the standby site. None for a server that cannot be elected
/// with these members: it has no vote, was copied from another namespace, or gets new ones.
std::vector<Member> members_to_ask(const std::string& directory,
                                   const std::string& name,
                                   const std::string& space) {
  std::vector<Member> members = members_in(directory);
  const auto own = std::ranges::find(members, name, &Member::name);
  if (own == members.end() || !own->votes || !own->host.ends_with("." + space + ".svc") ||
      ::access((directory + "/raft/peers.json").c_str(), F_OK) == 0) {
    return {};
  }
  std::erase_if(members, [self = *own](const Member& member) {
    return member == self || (!member.votes && is_of_same_site(member, self));
  });
  return members;
}

void await_others(const SupervisorOptions& options,
                  StartView own,
                  const std::vector<Member>& others) {
  const auto config = read_file(config_file_of(options.command));
  bool is_restored = own.past == VolumePast::Restored;
  Waiting waiting(options);
  StartSurvey survey(std::move(own), others, read_watched_config(config ? *config : "").server);
  const Countdown unremarkable(kUnremarkableWait);
  for (StartVerdict said = StartVerdict::Start;; Countdown(kStartTick).wait(-1, 0)) {
    const Elapsed now = uptime();
    const StartVerdict verdict = decide_start(survey.look(now));
    if (verdict == StartVerdict::Start) {
      return;
    }
    if (verdict == StartVerdict::StandbyMayBeAhead) {
      waiting.report(kBehindStandby, now);
      if (!std::exchange(is_restored, true)) {
        mark_as_restored(options.data_directory);  // the standby may be away at the next start
      }
    }
    if (verdict != said && unremarkable.over()) {
      said = verdict;
      say(verdict == StartVerdict::Wait
              ? "the server waits for the other servers, because one of them may have later writes"
              : "the server does not start, because the standby may have later writes. See the "
                "status of the OpenBaoCluster");
    }
  }
}

[[noreturn]] void stay_stopped(const SupervisorOptions& options) {
  Waiting waiting(options);
  say("the server does not start, because its data differs from that of the other servers. See "
      "the status of the OpenBaoCluster");
  for (;; Countdown(std::chrono::seconds{1}).wait(-1, 0)) {
    waiting.report(kOverwrittenLog, uptime());
  }
}

}  // namespace

void await_start(const SupervisorOptions& options,
                 const std::string& name,
                 const std::string& space) {
  const std::string& directory = options.data_directory;
  if (was_overwritten(directory) && stops_when_overwritten(directory, name)) {
    stay_stopped(options);
  }
  const ServerNotes notes(options.notes_directory);
  const VolumePast past = past_of_volume(directory, options.account);
  const bool asks = !notes.has_started() || past == VolumePast::Restored;
  const auto others = asks ? members_to_ask(directory, name, space) : std::vector<Member>();
  const bool has_standby = !std::ranges::all_of(others, &Member::votes);
  if (!others.empty() && (has_standby || past != VolumePast::StoppedCleanly)) {
    // The server says what is wrong with files that cannot be read.
    if (const auto end = log_end_in(directory)) {
      await_others(options, {.name = name, .end = *end, .past = past}, others);
    }
  }
  notes.note_started();
  mark_in_use(directory, options.account);
}

bool stops_when_overwritten(const std::string& data_directory, const std::string& name) {
  const std::vector<Member> members = members_in(data_directory);
  const auto own = std::ranges::find(members, name, &Member::name);
  return own != members.end() && std::ranges::any_of(members, [&own](const Member& member) {
           return member.votes && is_of_same_site(member, *own);
         });
}

}  // namespace baokeeper::pod
