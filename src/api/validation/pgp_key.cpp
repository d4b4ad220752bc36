#include "pgp_key.hpp"

#include "baokeeper/base/hash.hpp"

#include <cstdint>
#include <optional>

namespace baokeeper::api {
namespace {

constexpr int kSignature = 2;
constexpr int kPublicKey = 6;
constexpr int kPublicSubkey = 14;

std::uint8_t byte_at(std::string_view bytes, std::size_t at) {
  return static_cast<std::uint8_t>(bytes[at]);
}

std::size_t number(std::string_view bytes) {
  std::size_t value = 0;
  for (const char byte : bytes) {
    value = value << 8 | static_cast<std::uint8_t>(byte);
  }
  return value;
}

/// Takes a length of the new form from the front. Nothing: it is partial, or cut off.
std::optional<std::size_t> take_length(std::string_view& bytes) {
  if (bytes.empty()) {
    return std::nullopt;
  }
  const std::size_t first = byte_at(bytes, 0);
  const std::size_t size = first < 192 ? 1 : first < 224 ? 2 : first == 255 ? 5 : 0;
  if (size == 0 || bytes.size() < size) {
    return std::nullopt;
  }
  const std::size_t length = size == 1   ? first
                             : size == 2 ? (first - 192) * 256 + byte_at(bytes, 1) + 192
                                         : number(bytes.substr(1, 4));
  bytes.remove_prefix(size);
  return length;
}

struct Packet {
  int tag = 0;
  std::string_view body;
};

std::optional<Packet> take_packet(std::string_view& bytes) {
  const int head = byte_at(bytes, 0);
  bytes.remove_prefix(1);
  if ((head & 0x80) == 0) {
    return std::nullopt;
  }
  const bool is_new = (head & 0x40) != 0;
  std::optional<std::size_t> length;
  if (is_new) {
    length = take_length(bytes);
  } else if ((head & 3) != 3) {
    const std::size_t size = std::size_t{1} << (head & 3);
    if (bytes.size() >= size) {
      length = number(bytes.substr(0, size));
      bytes.remove_prefix(size);
    }
  }
  if (!length || *length > bytes.size()) {
    return std::nullopt;
  }
  const Packet packet{is_new ? head & 0x3f : (head >> 2) & 0x0f, bytes.substr(0, *length)};
  bytes.remove_prefix(*length);
  return packet;
}

/// RSA, Elgamal, ECDH, X25519 and X448; the others only sign.
bool encrypts(std::uint8_t algorithm) {
  return algorithm == 1 || algorithm == 2 || algorithm == 16 || algorithm == 18 ||
         algorithm == 25 || algorithm == 26;
}

/// What the signature lets its key do: the key flags. Nothing: it does not say.
std::optional<std::uint8_t> key_flags(std::string_view signature) {
  constexpr std::uint8_t kKeyFlags = 27;
  const std::size_t counted = !signature.empty() && byte_at(signature, 0) == 6 ? 4 : 2;
  if (signature.size() < 4 + counted || byte_at(signature, 0) < 4) {
    return std::nullopt;
  }
  const std::size_t size = number(signature.substr(4, counted));
  std::string_view rest = signature.substr(4 + counted).substr(0, size);
  while (!rest.empty()) {
    const auto length = take_length(rest);
    if (!length || *length == 0 || *length > rest.size()) {
      return std::nullopt;
    }
    if ((byte_at(rest, 0) & 0x7f) == kKeyFlags && *length > 1) {
      return byte_at(rest, 1);
    }
    rest.remove_prefix(*length);
  }
  return std::nullopt;
}

std::string fingerprint_of(std::string_view body) {
  const std::size_t size = body.size();
  const auto octet = [size](int shift) { return static_cast<char>(size >> shift & 0xff); };
  if (byte_at(body, 0) == 4) {
    return sha1_hex(std::string{'\x99', octet(8), octet(0)} + std::string(body));
  }
  return sha256_hex(std::string{'\x9b', octet(24), octet(16), octet(8), octet(0)} +
                    std::string(body));
}

}  // namespace

Result<PgpKey> read_pgp_key(std::string_view bytes) {
  constexpr std::uint8_t kMayEncrypt = 0x04 | 0x08;
  constexpr std::size_t kAlgorithm = 5;  // after the version and the time
  PgpKey key;
  bool encrypting = false;  // the key that the next signature is about could encrypt
  while (!bytes.empty()) {
    const auto packet = take_packet(bytes);
    if (!packet) {
      return make_error(ErrorKind::Malformed, "it is no OpenPGP key in its binary form");
    }
    if (packet->tag == kPublicKey || packet->tag == kPublicSubkey) {
      if (packet->body.size() <= kAlgorithm) {
        return make_error(ErrorKind::Malformed, "its public key is cut off");
      }
      if (packet->tag == kPublicKey && !key.fingerprint.empty()) {
        return make_error(ErrorKind::Malformed, "it holds more than one key");
      }
      encrypting = encrypts(byte_at(packet->body, kAlgorithm));
      key.fingerprint = key.fingerprint.empty() ? fingerprint_of(packet->body) : key.fingerprint;
    } else if (packet->tag == kSignature && encrypting) {
      const auto flags = key_flags(packet->body);
      key.can_encrypt = key.can_encrypt || !flags || (*flags & kMayEncrypt) != 0;
    }
  }
  if (key.fingerprint.empty()) {
    return make_error(ErrorKind::Malformed, "it holds no public key");
  }
  return key;
}

}  // namespace baokeeper::api
