// A download that goes on where it broke off, always of the same version of the object, and that
// checks at its end that all bytes came and, where the store knows a digest, that they are the
// ones. Lifetime: what it refers to outlives it. Reactor thread only.
#pragma once

#include "../caller.hpp"
#include "../digest.hpp"

#include "baokeeper/objectstore/store.hpp"

#include <functional>
#include <memory>
#include <string>

namespace baokeeper::objectstore {

/// The call that reads an object from `offset` on; a later one than the first only if it is still
/// the version that `first` was, the header of the first answer.
using ReadCall = std::function<Call(std::uint64_t offset, const net::Headers& first)>;
/// Whether the bytes that came are those that were stored.
class Verifier {
 public:
  virtual ~Verifier() = default;
  virtual void take(std::string_view bytes) = 0;
  /// After all bytes.
  virtual bool is_right() = 0;
};

/// By their SHA-256, lower-case hex.
std::unique_ptr<Verifier> verify_whole(std::string sha256);

/// What the header of the first answer says of the object.
struct Told {
  ObjectInfo info;
  std::unique_ptr<Verifier> verifier;  // null: by info.sha256 where there is one
};
using ReadInfo = std::function<Result<Told>(const net::Headers& first)>;

/// Opens an object for reading. ObjectMissing when there is none.
async::Task<Result<std::unique_ptr<Download>>> open_download(Caller& caller,
                                                             ReadCall call,
                                                             ReadInfo info);

}  // namespace baokeeper::objectstore
