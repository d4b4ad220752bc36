// Structured log lines (JSON, one a line, to stderr) through plain functions; fields are name/value
// pairs. Never give it a secret. Threading: reactor thread, and other threads too (spdlog's sink is
// synchronised).
#pragma once

#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::telemetry {

enum class Level { Debug, Info, Warning, Error };

struct Field {
  std::string_view name;
  std::string value;
};

/// Writes one line: {"time","level","message",fields...}.
void log(Level level, std::string_view message, std::initializer_list<Field> fields = {});
void log(Level level, std::string_view message, const std::vector<Field>& fields);

/// Lines below `level` are dropped. Default Info.
void set_level(Level level);
/// For tests: lines go to `sink` instead of stderr until reset with nullptr.
void capture(std::vector<std::string>* sink);

/// The audit line that log filters of this API expect: message "Operator audit event",
/// audit="true", event_type, cluster_namespace, cluster_name.
void audit(std::string_view event_type,
           std::string_view cluster_namespace,
           std::string_view cluster_name,
           std::vector<Field> fields = {});

}  // namespace baokeeper::telemetry
