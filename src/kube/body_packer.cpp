#include "body_packer.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <stdexcept>
#include <zlib.h>

namespace baokeeper::kube {
namespace {

constexpr std::size_t kLearnedFrom = 400;
/// zlib goes through the whole dictionary for each body.
constexpr std::size_t kDictionarySize = 6000;
constexpr int kWindowBits = -14;  // negative: without zlib's header and checksum
constexpr int kMemoryLevel = 4;
/// A packed body begins with a byte that no JSON begins with, and its length.
constexpr char kMark = '\0';
constexpr std::size_t kHead = 1 + sizeof(std::uint32_t);

Bytef* bytes_of(std::string_view text) {
  return reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
}

void aim(z_stream& stream, std::string_view from, std::string_view to) {
  stream.next_in = bytes_of(from);
  stream.avail_in = static_cast<uInt>(from.size());
  stream.next_out = bytes_of(to);
  stream.avail_out = static_cast<uInt>(to.size());
}

/// One pair for all kinds and namespaces: it takes 120 KiB, and holds nothing between two bodies.
struct Streams {
  Streams() {
    if (deflateInit2(&in, Z_BEST_SPEED, Z_DEFLATED, kWindowBits, kMemoryLevel, Z_FIXED) != Z_OK ||
        inflateInit2(&out, kWindowBits) != Z_OK) {
      throw std::bad_alloc();
    }
  }
  Streams(const Streams&) = delete;
  ~Streams() {
    deflateEnd(&in);
    inflateEnd(&out);
  }

  z_stream in{};
  z_stream out{};
};

Streams& streams() {
  static Streams all;
  return all;
}

}  // namespace

std::string BodyPacker::pack(std::string text) {
  if (text.size() <= kHead) {
    return text;
  }
  if (++seen_ <= kLearnedFrom) {
    // The last ones: by then there are bodies of clusters that have settled.
    if (seen_ > kLearnedFrom - 4) {
      dictionary_ += text;
      dictionary_.erase(0, dictionary_.size() - std::min(dictionary_.size(), kDictionarySize));
      dictionary_.shrink_to_fit();
    }
    return text;
  }
  z_stream& stream = streams().in;
  deflateReset(&stream);
  deflateSetDictionary(&stream, bytes_of(dictionary_), static_cast<uInt>(dictionary_.size()));
  std::string packed(text.size(), kMark);
  const auto size = static_cast<std::uint32_t>(text.size());
  std::memcpy(&packed[1], &size, sizeof size);
  aim(stream, text, std::string_view(packed).substr(kHead));
  if (deflate(&stream, Z_FINISH) != Z_STREAM_END) {
    return text;  // it does not get smaller
  }
  packed.resize(kHead + stream.total_out);
  return packed;
}

std::string BodyPacker::unpack(std::string_view packed) const {
  if (!packed.starts_with(kMark)) {
    return std::string(packed);
  }
  std::uint32_t size = 0;
  std::memcpy(&size, &packed[1], sizeof size);
  std::string text(size, '\0');
  z_stream& stream = streams().out;
  inflateReset(&stream);
  inflateSetDictionary(&stream, bytes_of(dictionary_), static_cast<uInt>(dictionary_.size()));
  aim(stream, packed.substr(kHead), text);
  if (inflate(&stream, Z_FINISH) != Z_STREAM_END) {
    throw std::logic_error("a stored object cannot be unpacked");
  }
  return text;
}

}  // namespace baokeeper::kube
