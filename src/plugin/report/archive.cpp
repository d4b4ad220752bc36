// The format is POSIX ustar.
#include "archive.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

constexpr std::size_t kBlock = 512;

/// Octal digits that fill a field but for its closing zero.
void write_number(std::string& block, std::size_t at, std::size_t width, std::uint64_t number) {
  for (std::size_t i = width - 1; i-- > 0; number /= 8) {
    block[at + i] = static_cast<char>('0' + number % 8);
  }
}

std::string header(const File& file, Time now) {
  std::string block(kBlock, '\0');
  const auto name = std::string_view(file.name).substr(0, 100);
  std::copy(name.begin(), name.end(), block.begin());
  write_number(block, 100, 8, 0600);
  write_number(block, 108, 8, 0);
  write_number(block, 116, 8, 0);
  write_number(block, 124, 12, file.text.size());
  write_number(
      block,
      136,
      12,
      static_cast<std::uint64_t>(
          std::chrono::duration_cast<std::chrono::seconds>(now.time_since_epoch()).count()));
  block[156] = '0';
  constexpr std::string_view kMagic("ustar\00000", 8);
  std::copy(kMagic.begin(), kMagic.end(), block.begin() + 257);
  std::fill_n(block.begin() + 148, 8, ' ');  // the sum counts its own field as blanks
  std::uint64_t sum = 0;
  for (const char letter : block) {
    sum += static_cast<unsigned char>(letter);
  }
  write_number(block, 148, 7, sum);
  block[154] = '\0';
  return block;
}

}  // namespace

std::string tar(const std::vector<File>& files, Time now) {
  std::string bytes;
  for (const auto& file : files) {
    bytes += header(file, now);
    bytes += file.text;
    bytes.append((kBlock - file.text.size() % kBlock) % kBlock, '\0');
  }
  return bytes.append(2 * kBlock, '\0');
}

}  // namespace baokeeper::plugin
