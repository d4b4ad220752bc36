// What the watchdog learns from the server's own files, so that it needs neither flags nor the
// operator: how to reach the server and where it audits from its configuration, and who votes from
// its database. Pure; any bytes may be given.
#pragma once

#include "../health_request.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::pod {

struct AuditFile {
  std::string device;  // its path in sys/audit
  std::string file;    // absolute, or "stdout"
  bool operator==(const AuditFile&) const = default;
};

struct WatchedConfig {
  std::string cluster;
  std::string domain;  // of the servers' names: the name of their headless Service
  Target server;       // over the loopback address
  std::vector<AuditFile> audit_files;
  std::vector<std::string> network_devices;  // of audit, by their paths in sys/audit
  std::vector<Target> collectors;            // of those devices, if every device writes by TCP
  bool has_remote_seal = false;
  bool forwards_reads = false;  // as a standby
};

/// Of the server's command; "" without "-config=FILE".
std::string config_file_of(const std::vector<std::string>& command);

/// Of a configuration as the operator renders it, with one attribute on each line.
WatchedConfig read_watched_config(std::string_view config);

struct Member {
  std::string name;
  std::string host;
  bool votes = true;
  bool operator==(const Member&) const = default;
};

/// The servers of another site, and the old ones of a move, have another domain.
bool is_of_same_site(const Member& one, const Member& other);

/// From the last Raft configuration that was applied to vault.db. Empty where it cannot be read.
std::vector<Member> read_members(std::string_view vault_db);

/// The lines of `text`, without their ends.
std::vector<std::string_view> lines_of(std::string_view text);

}  // namespace baokeeper::pod
