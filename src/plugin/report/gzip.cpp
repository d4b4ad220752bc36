// Boost.Beast brings zlib's deflate and inflate as headers, which a cross-compiler needs no library
// for. They take long to read: no other file of the plugin includes them.
#include "gzip.hpp"

#include <boost/beast/zlib/deflate_stream.hpp>
#include <boost/beast/zlib/inflate_stream.hpp>
#include <boost/crc.hpp>

#include <cstdint>

namespace baokeeper::plugin {
namespace {

namespace zlib = boost::beast::zlib;

constexpr std::string_view kGzipMagic("\x1f\x8b\x08\0", 4);  // deflate, without optional fields
constexpr std::string_view kGzipHeader("\x1f\x8b\x08\0\0\0\0\0\0\xff", 10);
constexpr std::size_t kLargestText = std::size_t{64} << 20U;  // unpacked

void append_number(std::string& text, std::uint32_t number) {
  for (int i = 0; i < 4; ++i, number >>= 8U) {
    text += static_cast<char>(number & 0xFFU);
  }
}

}  // namespace

std::string gzip(std::string_view bytes) {
  std::string packed(kGzipHeader);
  zlib::deflate_stream stream;
  stream.reset(6, 15, 8, zlib::Strategy::normal);
  std::string buffer(std::size_t{1} << 16U, '\0');
  zlib::z_params step;
  step.next_in = bytes.data();
  step.avail_in = bytes.size();
  boost::beast::error_code error;
  do {
    step.next_out = buffer.data();
    step.avail_out = buffer.size();
    stream.write(step, zlib::Flush::finish, error);
    packed.append(buffer.data(), buffer.size() - step.avail_out);
  } while (!error);  // end_of_stream
  boost::crc_32_type sum;
  sum.process_bytes(bytes.data(), bytes.size());
  append_number(packed, sum.checksum());
  append_number(packed, static_cast<std::uint32_t>(bytes.size()));
  return packed;
}

std::string gunzip(std::string_view packed) {
  if (!packed.starts_with(kGzipMagic) || packed.size() < kGzipHeader.size()) {
    return {};
  }
  packed.remove_prefix(kGzipHeader.size());
  zlib::inflate_stream stream;
  std::string buffer(std::size_t{1} << 16U, '\0');
  std::string text;
  zlib::z_params step;
  step.next_in = packed.data();
  step.avail_in = packed.size();
  boost::beast::error_code error;
  do {
    step.next_out = buffer.data();
    step.avail_out = buffer.size();
    stream.write(step, zlib::Flush::sync, error);
    text.append(buffer.data(), buffer.size() - step.avail_out);
  } while (!error && text.size() <= kLargestText);
  return error == zlib::error::end_of_stream ? text : std::string();
}

}  // namespace baokeeper::plugin
