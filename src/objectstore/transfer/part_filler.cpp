#include "part_filler.hpp"

#include <algorithm>

namespace baokeeper::objectstore {

async::Task<Result<Part>> PartFiller::fill() {
  const std::uint64_t size = plan_.size;
  ++number_;
  const std::shared_ptr<std::string> bytes = buffer(size);
  while (bytes->size() < size && !ended_) {
    if (left_at_ == left_.size()) {
      Result<std::string> piece = co_await content_.next();
      CO_RETURN_IF_ERROR(piece);
      ended_ = piece->empty();
      left_ = std::move(*piece);
      left_at_ = 0;
    }
    const std::string_view rest = std::string_view(left_).substr(left_at_);
    const std::string_view fits = rest.substr(0, size - bytes->size());
    take(*bytes, fits);
    left_at_ += fits.size();
  }
  co_return Part{number_, bytes, digest_.finish()};
}

void PartFiller::take(std::string& into, std::string_view bytes) {
  digest_.update(bytes);
  if (counts_crc_) {
    crc_ = crc32c(crc_, bytes);
  }
  into.append(bytes);
  total_ += bytes.size();
}

std::shared_ptr<std::string> PartFiller::buffer(std::uint64_t size) {
  std::shared_ptr<std::string> bytes;
  if (free_.empty()) {
    bytes = std::make_shared<std::string>();
  } else {
    bytes = std::move(free_.back());
    free_.pop_back();
    bytes->clear();
  }
  bytes->reserve(size);
  return bytes;
}

void PartFiller::give_back(Part part) {
  // Made here, and never const but for those who send it.
  auto bytes = std::const_pointer_cast<std::string>(std::move(part.bytes));
  if (bytes && bytes.use_count() == 1) {
    free_.push_back(std::move(bytes));
  }
}

}  // namespace baokeeper::objectstore
