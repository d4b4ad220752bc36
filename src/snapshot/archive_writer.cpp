// Sources: POSIX ustar, RFC 1952 (gzip) and RFC 1951 §3.2.4 (stored blocks).
#include "archive_writer.hpp"

#include <fmt/format.h>

#include <utility>
#include <zlib.h>

namespace baokeeper::snapshot {
namespace {

constexpr std::size_t kTarBlock = 512;
constexpr std::size_t kStoredBlock = 65535;
constexpr std::size_t kStoredHeader = 5;
constexpr std::string_view kGzipHeader{"\x1f\x8b\x08\0\0\0\0\0\0\xff", 10};
constexpr std::size_t kGzipTrailer = 8;

std::size_t padding_after(std::uint64_t size) { return (kTarBlock - size % kTarBlock) % kTarBlock; }

void add_little_endian(std::string& bytes, std::uint64_t number, int count) {
  for (int at = 0; at < count; ++at, number >>= 8U) {
    bytes += static_cast<char>(number & 0xffU);
  }
}

/// Octal, or from 8 GiB on a binary number, which Go reads too.
std::string size_field(std::uint64_t size) {
  if (size < std::uint64_t{1} << 33U) {
    return fmt::format("{:011o}", size);
  }
  std::string reversed;
  add_little_endian(reversed, size, 11);
  return '\x80' + std::string(reversed.rbegin(), reversed.rend());
}

std::string tar_header(std::string_view name, std::uint64_t size) {
  std::string header(kTarBlock, '\0');
  const auto put = [&header](std::size_t at, std::string_view text) {
    header.replace(at, text.size(), text);
  };
  put(0, name);
  put(100, "0000600");
  put(124, size_field(size));
  put(148, "        0");  // the checksum counts as blanks; then the type: a plain file
  put(257, "ustar");
  put(263, "00");
  unsigned sum = 0;
  for (const char byte : header) {
    sum += static_cast<unsigned char>(byte);
  }
  put(148, fmt::format("{:06o}", sum) + '\0');
  return header;
}

}  // namespace

std::uint64_t ArchiveWriter::size_of(std::initializer_list<std::uint64_t> files) {
  std::uint64_t tar = 2 * kTarBlock;
  for (const std::uint64_t size : files) {
    tar += kTarBlock + size + padding_after(size);
  }
  return kGzipHeader.size() + tar + (tar / kStoredBlock + 1) * kStoredHeader + kGzipTrailer;
}

ArchiveWriter::ArchiveWriter() : ready_(kGzipHeader) {}

void ArchiveWriter::begin(std::string_view name, std::uint64_t size) {
  data(tar_header(name, size));
}

void ArchiveWriter::data(std::string_view bytes) {
  written_ += bytes.size();
  while (!bytes.empty()) {
    const std::string_view part = bytes.substr(0, kStoredBlock - pending_.size());
    pending_ += part;
    bytes.remove_prefix(part.size());
    if (pending_.size() == kStoredBlock) {
      block(false);
    }
  }
}

void ArchiveWriter::end() { data(std::string(padding_after(written_), '\0')); }

void ArchiveWriter::whole_file(std::string_view name, std::string_view bytes) {
  begin(name, bytes.size());
  data(bytes);
  end();
}

std::string ArchiveWriter::take() { return std::exchange(ready_, {}); }

std::string ArchiveWriter::finish() {
  data(std::string(2 * kTarBlock, '\0'));
  block(true);
  add_little_endian(ready_, checksum_, 4);
  add_little_endian(ready_, written_, 4);
  return take();
}

void ArchiveWriter::block(bool last) {
  checksum_ =
      ::crc32_z(checksum_, reinterpret_cast<const Bytef*>(pending_.data()), pending_.size());
  add_little_endian(ready_, last ? 1 : 0, 1);
  add_little_endian(ready_, pending_.size(), 2);
  add_little_endian(ready_, ~pending_.size(), 2);
  ready_ += pending_;
  pending_.clear();
}

}  // namespace baokeeper::snapshot
