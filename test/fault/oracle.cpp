#include "fault/oracle.hpp"

#include "scenario/reading.hpp"

#include <fmt/format.h>

namespace baokeeper::fault {
namespace {

using std::chrono::minutes;

constexpr const char* kAnyBackup = R"({"backup": {"schedule": "0 3 * * *", "jwtAuthRole": "backup",
  "target": {"endpoint": "https://store.example:9000", "bucket": "backups",
             "credentialsSecretRef": {"name": "store-login"}}}})";

bool has_backups(const Desk& desk) {
  return kube::at(desk.cluster(), {"spec", "backup"}).is_object();
}

bool says_why_no_backup(const Desk& desk) {
  const std::string reason = desk.condition(api::condition::kBackingUp).reason;
  return reason == "BackupBlocked" || reason == "BackupFailed";
}

/// Asks for one. True once it is stored or, where that is enough, status says why it is not.
bool backup_follows(Desk& desk, bool reason_is_enough) {
  const auto stored = [&desk] {
    return kube::number_at(desk.cluster(), {"status", "backup", "successfulBackups"});
  };
  const auto before = stored();
  desk.perform(fmt::format("ask-backup {} {}", desk.name(), desk.new_token()));
  // A Job that a story has slowed down takes ten minutes.
  return desk.wait(
      [&] { return stored() > before || (reason_is_enough && says_why_no_backup(desk)); },
      minutes{11});
}

void complain_of_backup(const Desk& desk, Complaints& complaints) {
  const auto said = desk.condition(api::condition::kBackingUp);
  complaints.emplace("backup", fmt::format("none was taken; {}: {}", said.reason, said.message));
}

/// A cluster that is Ready has no excuse. One without backups gets some, because a lock that was
/// left behind would show nowhere else.
void check_backups_go_on(Desk& desk, Complaints& complaints) {
  if (desk.is_true(api::condition::kStandby)) {
    return;  // its primary takes them
  }
  if (!has_backups(desk)) {
    if (kube::text_at(desk.cluster(), {"spec", "profile"}) != "Development") {
      return;  // it would need egress rules as well
    }
    desk.perform("credentials store-login accessKeyId secretAccessKey");
    desk.perform("snapshot-jobs well");
    desk.edit(scenario::parse_object(kAnyBackup));
  }
  // A story may have told the store to refuse its next three requests.
  for (int refusals = 0; !backup_follows(desk, false); ++refusals) {
    if (refusals == 3 || desk.condition(api::condition::kBackingUp).reason != "BackupFailed") {
      complain_of_backup(desk, complaints);
      return;
    }
  }
}

void start_all_servers_again(Desk& desk) {
  const std::string cluster = fmt::format("{}/{}", scenario::World::kNamespace, desk.name());
  for (const sim::Server* server : desk.world().fleet.servers(cluster)) {
    if (server->serving()) {
      desk.perform("delete Pod " + server->spec.key.substr(server->spec.key.find('/') + 1));
    }
  }
  desk.perform("run 10s");
}

/// The writes of the last of up to three safety passes; "" as soon as one has none. A scheduled
/// backup accounts for its Job and a few writes of status, and for nothing else.
std::string restless_writes(Desk& desk) {
  constexpr int kStatusWritesOfABackup = 10;
  std::string writes;
  for (int pass = 0; pass < 3; ++pass) {
    desk.world().forget_trace();
    desk.perform("run 6m5s");
    writes.clear();
    const auto entries = desk.world().writes();
    const auto is_of_backup_job = [](const sim::JournalEntry& entry) {
      return entry.resource == kube::kJobs && entry.key.name.starts_with("backup-");
    };
    auto allowed = kStatusWritesOfABackup * std::ranges::count_if(entries, is_of_backup_job);
    for (const auto& entry : entries) {
      const bool is_status =
          entry.resource == kube::kOpenBaoClusters && entry.subresource == "status";
      if (!is_of_backup_job(entry) && !(is_status && allowed-- > 0)) {
        writes += entry.text() + "; ";
      }
    }
    if (writes.empty()) {
      return {};
    }
  }
  return writes;
}

}  // namespace

void check_backups_say_why(Desk& desk, Complaints& complaints) {
  const bool has_data = kube::flag_at(desk.cluster(), {"status", "initialized"});
  if (has_backups(desk) && has_data && !desk.is_true(api::condition::kStandby) &&
      !backup_follows(desk, true)) {
    complain_of_backup(desk, complaints);
  }
}

std::string listed(const Complaints& complaints) {
  std::string text;
  for (const auto& [rule, words] : complaints) {
    text += fmt::format("- {}: {}\n", rule, words);
  }
  return text;
}

void check_data(Desk& desk, Complaints& complaints) {
  const auto is_readable = [&desk] { return desk.client().unreadable(desk.name()).empty(); };
  if (!desk.wait(is_readable, minutes{1})) {
    const std::string why = desk.client().unreadable(desk.name());
    complaints.emplace("data", why);
    for (const std::string& key : desk.client().first_keys_of_gaps(desk.name())) {
      complaints.emplace("data from " + key, why);
    }
  }
}

void check_invariants(const Desk& desk, Complaints& complaints) {
  for (const std::string& broken : desk.world().fleet.monitor().violations()) {
    complaints.emplace("invariant" + broken.substr(broken.find(' ')), broken);  // without its time
  }
}

void judge(Desk& desk, Advice& advice, bool cold_start, Complaints& complaints) {
  const auto settles = [&] {
    desk.perform("run 2s");  // status may still be that of before
    const bool settled = advice.follow_until([&desk] { return is_settled(desk); });
    if (!settled) {
      complaints.emplace("ready", why_unsettled(desk));
    }
    return settled;
  };
  bool settled = settles();
  if (settled && cold_start) {
    start_all_servers_again(desk);
    settled = settles();
  }
  if (settled) {
    check_backups_go_on(desk, complaints);
    settles();  // a restore test may follow the backup
  } else {
    check_backups_say_why(desk, complaints);
  }
  if (auto writes = restless_writes(desk); !writes.empty()) {
    complaints.emplace("rest", "it writes without end: " + writes.substr(0, 300));
  }
  check_data(desk, complaints);
  check_invariants(desk, complaints);
}

}  // namespace baokeeper::fault
