// What one leader's metrics have shown over time. It lives only in memory: without it no warning
// begins or ends until it has been filled again. Pure.
#pragma once

#include "wording.hpp"

#include "baokeeper/bao/client.hpp"

#include <optional>
#include <string>
#include <vector>

namespace baokeeper::operations::warnings {

/// A mount that creates leases with one range of TTLs.
struct Source {
  std::string ns;     // OpenBao's, with a slash at its end; "" is the root
  std::string mount;  // "auth/approle/", "database/"
  std::chrono::seconds longest_ttl{0};
  double per_second = 0;

  std::string path() const { return ns + mount; }
  /// How many of its leases exist once the first ones expire, unless they are renewed.
  double plateau() const { return per_second * static_cast<double>(longest_ttl.count()); }
};

struct Sample {
  Time at;
  std::int64_t leases = 0;
  std::int64_t unused_log = 0;  // bytes of raft.db
};

/// One answer of sys/metrics. A gauge is missing in a leader's first seconds, or behind a filter.
struct Reading {
  std::string interval;
  std::optional<std::int64_t> leases;
  std::optional<std::int64_t> unused_data;  // bytes of vault.db
  std::int64_t unused_log = 0;
  std::int64_t heap = 0;
  std::vector<Source> sources;
};

/// `own_mount`: where the operator logs in, such as "auth/jwt-operator/"; its own few logins are
/// no source.
Reading reading_of(const bao::Measurements& measured, std::string_view own_mount);

class History {
 public:
  void add(Reading reading, Time now);
  /// Nothing was written since the last reading, so that still holds.
  void repeat(Time now);
  /// Growth that has ended must not count again.
  void forget_growth();

  /// Oldest first; close together for the last minutes, and far apart for the last days.
  const std::vector<Sample>& samples() const { return samples_; }
  const Reading& last() const { return last_; }
  /// Averaged over the last readings; the one with the highest plateau first.
  const std::vector<Source>& sources() const { return sources_; }
  std::chrono::duration<double> span() const;
  /// The number has risen between the last two samples, as it also does while a new leader loads
  /// its leases.
  bool is_rising() const;

 private:
  void append(Sample sample);

  std::vector<Sample> samples_;
  std::vector<Source> sources_;
  Reading last_;
  double weight_ = 0;  // of the readings that sources_ is the average of
};

}  // namespace baokeeper::operations::warnings
