#include "parts_verifier.hpp"

#include "numbers.hpp"
#include "s3/s3_answers.hpp"
#include "transfer/part_plan.hpp"
#include "transfer/upload.hpp"

#include "baokeeper/objectstore/target.hpp"

#include <algorithm>
#include <optional>
#include <vector>

namespace baokeeper::objectstore {
namespace {

constexpr std::uint64_t kLargestPart = std::uint64_t{5} << 30;

/// How an object was cut, and how its parts were digested. Snapshots of the first releases have
/// SHA-256, and parts that doubled after every thousand up to 4000 MiB.
struct Cut {
  std::uint64_t first_size;
  Algorithm algorithm;

  std::uint64_t size_of(unsigned number) const {
    constexpr std::uint64_t kLargestDoubled = std::uint64_t{4000} << 20;
    return algorithm == Algorithm::Sha256
               ? std::min(kLargestDoubled, first_size << ((number - 1) / 1000))
               : first_size;
  }
};

class PartsVerifier final : public Verifier {
 public:
  PartsVerifier(Cut cut, std::string expected)
      : cut_(cut), expected_(std::move(expected)), digest_(cut.algorithm) {}

  void take(std::string_view bytes) override {
    while (!bytes.empty()) {
      const std::uint64_t size = cut_.size_of(static_cast<unsigned>(parts_.size()) + 1);
      const std::string_view fits =
          bytes.substr(0, std::min<std::uint64_t>(bytes.size(), size - filled_));
      digest_.update(fits);
      filled_ += fits.size();
      bytes.remove_prefix(fits.size());
      if (filled_ == size) {
        end_part();
      }
    }
  }

  bool is_right() override {
    if (filled_ > 0) {
      end_part();
    }
    return composite_checksum(cut_.algorithm, parts_) == expected_;
  }

 private:
  void end_part() {
    parts_.push_back(StoredPart{{}, digest_.finish()});
    filled_ = 0;
  }

  Cut cut_;
  std::string expected_;
  Digest digest_;
  std::uint64_t filled_ = 0;
  std::vector<StoredPart> parts_;
};

/// How many parts an object of `size` bytes has; none when it has more than any.
std::optional<unsigned> parts_of(Cut cut, std::uint64_t size) {
  for (unsigned number = 1; number <= kMostParts; ++number) {
    const std::uint64_t part = cut.size_of(number);
    if (size <= part) {
      return number;
    }
    size -= part;
  }
  return std::nullopt;
}

}  // namespace

std::unique_ptr<Verifier> verify_parts(const ObjectInfo& info, const net::Headers& headers) {
  const std::string newer(headers.get("x-amz-checksum-crc32c"));
  const std::string checksum =
      newer.empty() ? std::string(headers.get("x-amz-checksum-sha256")) : newer;
  const auto told = info.metadata.find(kPartSizeName);
  const auto size = told == info.metadata.end() ? std::nullopt : number_of(told->second);
  const std::size_t dash = checksum.rfind('-');
  if (!size || *size < kLeastPartSize || *size > kLargestPart || dash == std::string::npos) {
    return nullptr;
  }
  const Cut cut{*size, newer.empty() ? Algorithm::Sha256 : Algorithm::Crc32c};
  const auto count = parts_of(cut, info.size);
  if (!count || std::to_string(*count) != checksum.substr(dash + 1)) {
    return nullptr;  // somebody has copied it in other parts
  }
  return std::make_unique<PartsVerifier>(cut, checksum);
}

}  // namespace baokeeper::objectstore
