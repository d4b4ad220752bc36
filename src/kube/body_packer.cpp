#include "body_packer.hpp"

#include <algorithm>
#include <cstdint>
#include <cstring>
#include <lz4.h>
#include <stdexcept>

namespace baokeeper::kube {
namespace {

constexpr std::size_t kWorthPacking = 400;
/// A cluster has up to four objects of a kind.
constexpr std::size_t kBodiesInDictionary = 8;
constexpr std::size_t kDictionarySize = 24u << 10;
/// A packed body begins with a byte that no JSON begins with, and its length.
constexpr char kMark = '\0';
constexpr std::size_t kHead = 1 + sizeof(std::uint32_t);

int length_of(std::string_view text) { return static_cast<int>(text.size()); }

}  // namespace

BodyPacker::BodyPacker() = default;
BodyPacker::~BodyPacker() = default;

void BodyPacker::learn(std::string_view text) {
  dictionary_ += text;
  dictionary_.erase(0, dictionary_.size() - std::min(dictionary_.size(), kDictionarySize));
  if (++learned_ == kBodiesInDictionary) {
    dictionary_.shrink_to_fit();
    prepared_ = std::make_unique<LZ4_stream_t>();
    LZ4_initStream(prepared_.get(), sizeof(LZ4_stream_t));
    LZ4_loadDict(prepared_.get(), dictionary_.data(), length_of(dictionary_));
  }
}

std::string BodyPacker::pack(std::string text, std::size_t objects) {
  if (text.size() <= kHead || objects < kWorthPacking) {
    return text;
  }
  if (!prepared_) {
    learn(text);
    return text;
  }
  LZ4_stream_t stream = *prepared_;
  std::string packed(text.size(), kMark);
  const auto size = static_cast<std::uint32_t>(text.size());
  std::memcpy(&packed[1], &size, sizeof size);
  const int written = LZ4_compress_fast_continue(
      &stream, text.data(), &packed[kHead], length_of(text), length_of(text) - int{kHead}, 1);
  if (written == 0) {
    return text;  // it does not get smaller
  }
  packed.resize(kHead + static_cast<std::size_t>(written));
  return packed;
}

std::string BodyPacker::unpack(std::string_view packed) const {
  if (!packed.starts_with(kMark)) {
    return std::string(packed);
  }
  std::uint32_t size = 0;
  std::memcpy(&size, &packed[1], sizeof size);
  packed.remove_prefix(kHead);
  std::string text(size, '\0');
  const int read = LZ4_decompress_safe_usingDict(packed.data(),
                                                 text.data(),
                                                 length_of(packed),
                                                 length_of(text),
                                                 dictionary_.data(),
                                                 length_of(dictionary_));
  if (read != length_of(text)) {
    throw std::logic_error("a stored object cannot be unpacked");
  }
  return text;
}

}  // namespace baokeeper::kube
