// Declares what ../digests.zig defines, for the kubectl plugin alone.
#pragma once

#include <cstddef>

inline constexpr int SHA256_DIGEST_LENGTH = 32;
inline constexpr int SHA_DIGEST_LENGTH = 20;

extern "C" unsigned char* SHA256(const unsigned char* bytes,
                                 std::size_t size,
                                 unsigned char* digest);
extern "C" unsigned char* SHA1(const unsigned char* bytes, std::size_t size, unsigned char* digest);
