// A snapshot for a copy that only our reader can enter. The login of today is not in old data, and
// a cluster may have neither root token nor recovery key. But the recovery key is encrypted by the
// seal alone, not by the barrier, so that of an empty server with the same seal fits into any
// snapshot (measured with OpenBao 2.6.2 and 2.7.2). Nothing is decrypted here: only the storage
// keys are read, which are in clear. Pure; the bytes are read twice, piece by piece.
#pragma once

#include "baokeeper/base/result.hpp"

#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>

namespace baokeeper::snapshot {

/// Whether the copy gets the entry with this storage key. It gets no token, login or recovery key,
/// so that no old credential opens it; no lease, so that it revokes nothing; and no audit device or
/// quota, which could refuse its reads.
bool is_for_copy(std::string_view key);

/// The same for the copy of a rehearsal, which is to start as the servers would. It gets no
/// recovery key, and no audit device, which it could not reach. `with_leases`: it is known to be
/// isolated.
bool is_for_rehearsal(std::string_view key, bool with_leases);

/// Whether the new snapshot gets the entry with this storage key.
using Keep = std::function<bool(std::string_view key)>;

/// The entries that say how the data is sealed. The first is in clear.
inline constexpr std::string_view kSealConfigEntry = "core/seal-config";
inline constexpr std::string_view kStoredKeysEntry = "core/hsm/barrier-unseal-keys";

/// An entry as state.bin has it.
std::string stored_entry(std::string_view key, std::string_view value);
/// A field of a protocol buffer that has bytes.
std::string protobuf_field(std::uint64_t number, std::string_view bytes);

/// What the first reading finds.
struct Survey {
  std::string meta;
  std::string sums;
  std::string sealed_sums;
  std::uint64_t kept_size = 0;  // of the entries for the copy
  std::string recovery;         // the entries of the recovery key, as stored; "" without one
  std::string seal_config;      // the values of these two entries
  std::string stored_keys;
};

class Surveyor {
 public:
  explicit Surveyor(Keep keep = is_for_copy);
  Surveyor(const Surveyor&) = delete;
  Surveyor& operator=(const Surveyor&) = delete;
  ~Surveyor();

  /// Malformed: the bytes are not a snapshot.
  Result<Done> feed(std::string_view bytes);
  Result<Survey> finish();
  /// What the bytes so far have shown of the entries.
  const Survey& so_far() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

/// An archive with the snapshot's checksums and none of its data. No server restores it, but its
/// refusal says whether its seal opens those checksums. The grafted snapshot cannot be asked that.
std::string seal_probe(const Survey& survey);

/// The second reading: gives the new snapshot for the bytes of the old one.
class Graft {
 public:
  /// `survey`: of the bytes that will be fed. `recovery`: entries to add, such as Survey::recovery
  /// of the empty server. `keep`: as in the survey.
  Graft(const Survey& survey, std::string recovery, Keep keep = is_for_copy);
  Graft(const Graft&) = delete;
  Graft& operator=(const Graft&) = delete;
  ~Graft();

  /// Of all that feed() and finish() give together.
  std::uint64_t size() const;
  /// May give nothing.
  Result<std::string> feed(std::string_view bytes);
  Result<std::string> finish();

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace baokeeper::snapshot
