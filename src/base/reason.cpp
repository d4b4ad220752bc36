#include "baokeeper/base/reason.hpp"

#include <ostream>

namespace baokeeper {
namespace {

struct ReasonRow {
  const char* under = "";  // each place has a space before and after it
  bool blocks_ready = false;
  bool needs_other_version = false;
};

constexpr ReasonRow kReasonRows[] = {
#include "reason_rows.inc"
};
static_assert(std::size(kReasonRows) == std::size(kReasonNames));

}  // namespace

Reason Reason::from_text(std::string_view text) {
  Reason reason;
  reason.row_ = row_of(text);
  if (reason.row_ == 0 && !text.empty()) {
    reason.unlisted_ = new std::string(text);
  }
  return reason;
}

std::string_view Reason::text() const {
  return unlisted_ != nullptr ? std::string_view(*unlisted_) : kReasonNames[row_];
}

bool Reason::appears_under(std::string_view place) const {
  const std::string_view places = kReasonRows[row_].under;
  return places.find(" " + std::string(place) + " ") != std::string_view::npos;
}

bool Reason::blocks_ready() const { return kReasonRows[row_].blocks_ready; }

bool Reason::needs_other_version() const { return kReasonRows[row_].needs_other_version; }

std::ostream& operator<<(std::ostream& out, const Reason& reason) { return out << reason.text(); }

}  // namespace baokeeper
