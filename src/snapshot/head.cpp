#include "baokeeper/snapshot/head.hpp"

#include "inflater.hpp"
#include "tar_reader.hpp"

namespace baokeeper::snapshot {

struct Head::Reader final : TarVisitor {
  Finding begin(std::string_view name, std::uint64_t size) override {
    if (name == "state.bin") {
      state_size = size;
    }
    return {};
  }
  void data(std::string_view /*bytes*/) override {}
  Finding end() override { return {}; }

  Inflater inflater;
  TarReader tar;
  std::optional<std::uint64_t> state_size;
};

Head::Head() : reader_(std::make_unique<Reader>()) {}
Head::~Head() = default;

bool Head::feed(std::string_view bytes) {
  const Finding found = reader_->inflater.feed(
      bytes, [this](std::string_view inflated) { return reader_->tar.feed(inflated, *reader_); });
  return found.ok() && !reader_->state_size;
}

std::optional<std::uint64_t> Head::state_size() const { return reader_->state_size; }

}  // namespace baokeeper::snapshot
