// One pass over one cluster, and what is kept between passes. Every request to OpenBao goes through
// Pass: it finds the leader and logs in at the first one, waits while a rate limit quota refuses
// it, and stops once the cluster is busy.
// Lifetime: a Pass is a local of one reconcile; Memory may be lost at any time, which costs a
// comparison. Reactor thread only.
#pragma once

#include "access/state.hpp"
#include "configuration/decide_write.hpp"
#include "outcome.hpp"
#include "revocation/state.hpp"

#include "baokeeper/management/reconciler.hpp"

#include <optional>

namespace baokeeper::management {

inline constexpr const char* kFieldManager = "baokeeper-management";

using Answer = async::Task<Result<kube::Object>>;
using Effect = async::Task<Result<Done>>;
/// A step that gives an Outcome ends the comparison of its item with it.
using Problem = async::Task<std::optional<Outcome>>;

template <class Value>
Result<Done> done_or_error(const Result<Value>& result) {
  return result ? Result<Done>(Done{}) : result.error();
}

struct ConfigurationMemory {
  std::uint64_t digest = 0;           // of the object as it was last compared
  std::uint64_t awaited_cluster = 0;  // digest of the cluster while a snapshot is awaited
  Retry retry;
  bool is_outdated = false;    // something else than its object asks for a comparison
  bool fills_secrets = false;  // with tokens or secret IDs
  bool shows_duties = false;
  bool is_being_compared = false;
};

/// How far the comparison of a configuration had come when a rate limit quota ended its pass.
struct Progress {
  std::uint64_t spec = 0;  // see spec_version()
  std::vector<Line> lines;
  std::size_t done = 0;
  async::TimePoint compared{};  // when it last came to its end
};

/// An answer that OpenBao gives only once, while its Secret cannot be written.
struct HeldAnswer {
  std::string revision;
  std::string made;
  kube::Object values;
};

struct Memory {
  /// The two controllers share it, and each tells the other when there is work.
  std::function<void()> wake_comparison;
  std::function<void()> wake_revocation;
  RevocationMemory revocation;

  servers::Access login;
  Retry session_retry;
  bool was_refused = false;
  bool login_given_up = false;
  bool has_met_quota = false;
  std::set<std::string> quotas;  // their names, as they were declared or last listed
  async::TimePoint next_quota_event{};
  async::TimePoint next_count{};
  std::map<std::string, HeldAnswer> held_answers;  // by endpoint
  /// The records to put back, by endpoint: OpenBao never got the request that they call pending.
  std::map<std::string, Record> unsent;
  std::string record_key;
  bool has_unkeyed_records = false;
  bool has_looked_for_key = false;

  std::uint64_t epoch = 0;  // all below holds only as long as this stays
  async::TimePoint next_resync{};
  bool keys_due = true;
  bool looks_for_gone = true;  // configurations, whose items may still be there
  AccessMemory access;
  std::map<std::string, ConfigurationMemory> configurations;
  std::map<std::string, Progress> progress;
};

/// An object as one pass read it from the store.
struct Declared {
  kube::Resource resource;
  kube::Object object;
  std::uint64_t digest = 0;

  explicit Declared(const kube::Cached& cached);
  kube::Ref ref() const { return {resource, kube::key_of(object)}; }
  /// Whether its status is about its present spec.
  bool observed() const;
  /// Its condition Ready.
  Outcome outcome() const;
};

class Pass {
 public:
  Pass(const Services& services, Memory& memory, api::Cluster cluster);

  const Services& services;
  Memory& memory;
  const std::shared_ptr<const api::Cluster> cluster;
  /// Set once nothing more may be sent. What was under way gets no status then.
  std::optional<Outcome> stopped;
  /// When the next pass is due.
  async::TimePoint next = async::TimePoint::max();
  /// The next change first asks whether this is still the newest version: a watch may lag, and an
  /// edit may have been taken back.
  Declared* unconfirmed = nullptr;
  std::size_t writes = 0;  // that were sent to OpenBao
  bool stopped_by_quota = false;
  bool has_read_record_key = false;

  async::TimePoint now() const { return services.clock.now(); }
  api::WallTime wall_now() const { return services.clock.wall_now(); }
  void requeue_at(async::TimePoint at) { next = std::min(next, at); }
  void event(Outcome what) const;
  /// Of the cluster as the store has it now; 0 when it is gone.
  std::uint64_t cluster_digest() const;

  /// Whether a configuration of the cluster has another spec than at the last call.
  bool manifests_were_edited();

  /// False when the pass has stopped. REQUIRES: it was awaited before requests run side by side.
  async::Task<bool> connect();
  enum class Verb { Read, Stream, Schema, LookUp, Write, Ask, Delete };
  Answer send(Verb verb, std::string path, kube::Object body, bao::KeySink sink = {});
  Answer read(std::string path) { return send(Verb::Read, std::move(path), {}); }
  /// The same, but empty where OpenBao has nothing.
  Answer find(std::string path);
  Answer schema(std::string path) { return send(Verb::Schema, std::move(path), {}); }
  /// The whole answer of a list, with its key_info. Empty where there is nothing.
  Answer list_details(std::string path);
  /// Empty where there is nothing.
  async::Task<Result<std::vector<std::string>>> list(std::string path);
  /// The same for a list that may not fit into memory.
  Effect each_key(std::string path, bao::KeySink sink);
  /// By its own clock, in whole seconds.
  async::Task<Result<api::WallTime>> leader_time();
  Effect write(std::string path, kube::Object body);
  /// A POST that changes nothing, and gives the whole answer.
  Answer look_up(std::string at, kube::Object body) {
    return send(Verb::LookUp, std::move(at), std::move(body));
  }
  /// A write that gives the whole answer.
  Answer ask(std::string at, kube::Object body) {
    return send(Verb::Ask, std::move(at), std::move(body));
  }
  Effect remove(std::string path);
  /// `ns`: "" or an OpenBao namespace with a slash at its end.
  async::Task<Result<Mounts>> mounts(std::string ns);

 private:
  async::Task<bool> may_change();
  async::Task<void> diagnose(ErrorKind kind);
  async::Task<void> name_quotas();
  Answer send_once(Verb verb, std::string path, kube::Object body, bao::KeySink sink = {});

  bao::Endpoint leader_;
  bao::Token token_;
  std::uint64_t checked_digest_;
  bool quotas_named_ = false;
  std::optional<std::uint64_t> specs_;  // of all configurations
};

/// Changes with an object's spec, and not with its status.
std::uint64_t spec_version(const kube::Object& declared);

Outcome rate_limited(const Memory& memory);

/// What OpenBao's refusal means for one access or item.
Outcome refused_by_openbao(std::string_view what, const Error& error);

#define CO_RETURN_IF_PROBLEM(step)           \
  do {                                       \
    if (auto outcome_of_step = (step)) {     \
      co_return std::move(*outcome_of_step); \
    }                                        \
  } while (false)

#define CO_REFUSE_IF_ERROR(result, what)                    \
  do {                                                      \
    if (!(result)) {                                        \
      co_return refused_by_openbao(what, (result).error()); \
    }                                                       \
  } while (false)

// session.cpp
struct Session {
  bao::Endpoint leader;
  bao::Token token;
};

Outcome no_leader(const api::Cluster& cluster);

/// Nothing, and the pass is stopped, where nobody leads or the login is refused. A missing login is
/// created if the operator has a root token.
async::Task<std::optional<Session>> open_session(Pass& pass);

/// An error unless OpenBao then shows `wanted`.
Effect write_and_read(Pass& pass, std::string path, kube::Object body, kube::Object wanted);
/// Writes `wanted` unless OpenBao shows it. `whole`: the schema of a path that the operator owns
/// whole, whose other fields it resets. `duty`: for the case that OpenBao has something else.
Effect keep_as_wanted(Pass& pass,
                      std::string path,
                      kube::Object wanted,
                      Endpoint whole = {},
                      std::optional<Duty> duty = {});

/// An entry of the operator's own mount, of any size. It is empty where there is none.
Answer read_entry(Pass& pass, std::string path);
Effect write_entry(Pass& pass, std::string path, kube::Object entry);

/// Gives a JWT mount the API server's signing keys, if it has others.
Effect follow_keys(Pass& pass, std::string mount, Endpoint whole = {});

/// For spec.management.enabled: false.
async::Task<void> give_up_login(Pass& pass);

// report.cpp
/// Applies a merge patch to that very version, and puts the answer into `declared`. Conflict: it
/// has changed since, and its watch will say so.
Effect patch_declared(const Services& services,
                      Declared& declared,
                      kube::Object patch,
                      std::string subresource);

/// Sets Ready and Stalled, and status.items where `items` is given.
Effect report(const Services& services,
              Declared& declared,
              Outcome outcome,
              std::optional<kube::json::array> items = {},
              std::optional<kube::json::array> deleted = std::nullopt);

void emit_event(const Services& services, const Declared& declared, Outcome what);

}  // namespace baokeeper::management
