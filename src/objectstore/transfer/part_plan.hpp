// How a content of unknown length is cut into parts. All but the last are equally large: some
// stores (Cloudflare R2) take no others, and memory stays what was asked for. Pure.
#pragma once

#include <cstdint>

namespace baokeeper::objectstore {

constexpr unsigned kMostParts = 10'000;   // S3
constexpr unsigned kMostBlocks = 50'000;  // Azure
constexpr unsigned kMostChunks = ~0u;     // GCS: any number

struct PartPlan {
  std::uint64_t size;
  unsigned most = kMostParts;
};

}  // namespace baokeeper::objectstore
