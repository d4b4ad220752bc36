// Bucket `data` has the storage entries, and a server's own snapshot is all of them in their order.
// Bucket `config` has the term and the index of the last one. Measured with Vault 1.19 to 2.0.
#include "baokeeper/snapshot/raft_store.hpp"

#include "archive_writer.hpp"
#include "bolt_file.hpp"

#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/protobuf.hpp"
#include "baokeeper/base/sha256.hpp"
#include "baokeeper/snapshot/graft.hpp"

#include <boost/json.hpp>

#include <utility>

namespace baokeeper::snapshot {
namespace {

constexpr std::size_t kStorePiece = 256U << 10U;

struct RaftPosition {
  std::uint64_t term = 0;
  std::uint64_t index = 0;
};

Result<RaftPosition> position_in(const ReadAt& read, const BoltHead& head) {
  auto config = BoltCursor::open(read, head, "config");
  RETURN_IF_ERROR(config);
  for (;;) {
    const auto next = config->next();
    RETURN_IF_ERROR(next);
    const auto& entry = *next;
    if (!entry) {
      return make_error(ErrorKind::Malformed, "it does not say how far Raft has come");
    }
    const auto fields = protobuf_fields(entry->value);
    if (entry->key == "latest_indexes" && fields && fields->size() == 2) {
      return RaftPosition{fields->front().value, fields->back().value};
    }
  }
}

/// As state.bin has it; "" at the end.
Result<std::string> next_stored(BoltCursor& cursor) {
  const auto next = cursor.next();
  RETURN_IF_ERROR(next);
  const auto& entry = *next;
  return entry ? stored_entry(entry->key, entry->value) : std::string();
}

Result<std::uint64_t> size_of_state(BoltCursor cursor) {
  for (std::uint64_t size = 0;;) {
    const auto stored = next_stored(cursor);
    RETURN_IF_ERROR(stored);
    if (stored->empty()) {
      return size;
    }
    size += stored->size();
  }
}

}  // namespace

Result<std::uint64_t> applied_index(const ReadAt& read) {
  const auto head = read_bolt_head(read);
  RETURN_IF_ERROR(head);
  const auto position = position_in(read, *head);
  RETURN_IF_ERROR(position);
  return position->index;
}

struct StoreSnapshot::State {
  Result<BoltCursor> begin() {
    const auto found = read_bolt_head(read);
    RETURN_IF_ERROR(found);
    head = *found;
    const auto position = position_in(read, head);
    RETURN_IF_ERROR(position);
    auto data = BoltCursor::open(read, head, "data");
    RETURN_IF_ERROR(data);
    const auto size = size_of_state(*data);
    RETURN_IF_ERROR(size);
    meta = boost::json::serialize(boost::json::object{{"Version", 1},
                                                      {"ID", "bolt-snapshot"},
                                                      {"Index", position->index},
                                                      {"Term", position->term},
                                                      {"Size", *size}});
    writer.whole_file("meta.json", meta);
    writer.begin("state.bin", *size);
    return data;
  }

  Result<std::string> finish() {
    if (const auto now = read_bolt_head(read); !now || *now != head) {
      return make_error(ErrorKind::Conflict, "it was written to while it was read");
    }
    writer.end();
    writer.whole_file("SHA256SUMS",
                      sha256_hex(meta) + "  meta.json\n" + hash.finish_hex() + "  state.bin\n");
    return writer.finish();
  }

  ReadAt read;
  BoltHead head;
  std::string meta;
  Sha256 hash;
  ArchiveWriter writer;
  Result<BoltCursor> cursor;
  bool ended = false;
};

StoreSnapshot::StoreSnapshot(ReadAt read) : state_(std::make_unique<State>()) {
  state_->read = std::move(read);
  state_->cursor = state_->begin();
}

StoreSnapshot::~StoreSnapshot() = default;

Result<std::string> StoreSnapshot::next() {
  RETURN_IF_ERROR(state_->cursor);
  std::string piece;
  while (!state_->ended && piece.size() < kStorePiece) {
    const auto stored = next_stored(*state_->cursor);
    RETURN_IF_ERROR(stored);
    state_->ended = stored->empty();
    state_->hash.update(*stored);
    state_->writer.data(*stored);
    const auto more = state_->ended ? state_->finish() : state_->writer.take();
    RETURN_IF_ERROR(more);
    piece += *more;
  }
  return piece;
}

}  // namespace baokeeper::snapshot
