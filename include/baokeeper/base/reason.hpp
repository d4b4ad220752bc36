// The reason of a condition, an Event, a status field or a Job's result. config/reasons is the one
// table of them. A string literal converts to a Reason only if that table has it, so a misspelt
// reason does not compile, whether it is reported or compared. A Reason owns its text. Pure.
#pragma once

#include <concepts>
#include <iosfwd>
#include <string>
#include <string_view>
#include <utility>

namespace baokeeper {

/// Sorted.
inline constexpr const char* kReasonNames[] = {
#include "baokeeper/base/reason_names.inc"
};

class Reason {
 public:
  /// No reason, like "".
  constexpr Reason() = default;
  consteval Reason(const char* literal) : row_(row_of(literal)) {
    if (row_ == 0 && *literal != '\0') {
      this_reason_needs_a_row_in_config_reasons();
    }
  }
  /// A reason that arrives as text: from Kubernetes, a Job, or the status that another release
  /// wrote. It need not be in the table.
  static Reason from_text(std::string_view text);

  constexpr Reason(const Reason& other)
      : row_(other.row_),
        unlisted_(other.unlisted_ != nullptr ? new std::string(*other.unlisted_) : nullptr) {}
  constexpr Reason(Reason&& other) noexcept
      : row_(other.row_), unlisted_(std::exchange(other.unlisted_, nullptr)) {}
  constexpr Reason& operator=(Reason other) noexcept {
    row_ = other.row_;
    std::swap(unlisted_, other.unlisted_);
    return *this;
  }
  constexpr ~Reason() { delete unlisted_; }

  std::string_view text() const;
  operator std::string_view() const { return text(); }
  operator std::string() const { return std::string(text()); }
  /// How fmt prints it.
  friend std::string_view format_as(const Reason& reason) { return reason.text(); }
  constexpr bool empty() const { return row_ == 0 && unlisted_ == nullptr; }
  void clear() { *this = Reason(); }

  /// Whether the table lists this place for it, such as "Degraded=True" or "Event".
  bool appears_under(std::string_view place) const;
  /// A part of spec cannot come true, so the cluster is not Ready although every server serves.
  bool blocks_ready() const;
  /// An upgrade to the same version would fail in the same way.
  bool needs_other_version() const;

  friend bool operator==(const Reason& a, const Reason& b) { return a.text() == b.text(); }
  /// A template, so that a literal takes the checked comparison above.
  template <class Text>
    requires std::same_as<Text, std::string> || std::same_as<Text, std::string_view>
  friend bool operator==(const Reason& a, const Text& b) {
    return a.text() == b;
  }
  friend bool operator<(const Reason& a, const Reason& b) { return a.text() < b.text(); }
  friend std::string operator+(std::string text, const Reason& reason) {
    return std::move(text.append(reason.text()));
  }
  friend std::string operator+(const Reason& reason, std::string_view text) {
    return std::string(reason).append(text);
  }
  friend std::ostream& operator<<(std::ostream& out, const Reason& reason);

 private:
  /// It is never defined: the compiler's error names it.
  static void this_reason_needs_a_row_in_config_reasons();

  /// Row 0 is the empty reason.
  static constexpr std::size_t row_of(std::string_view name) {
    std::size_t low = 0;
    for (std::size_t high = std::size(kReasonNames); high - low > 1;) {
      const std::size_t middle = (low + high) / 2;
      (name.compare(kReasonNames[middle]) < 0 ? high : low) = middle;
    }
    return name == kReasonNames[low] ? low : 0;
  }

  std::size_t row_ = 0;
  const std::string* unlisted_ = nullptr;  // owned; std::unique_ptr is not constexpr in C++20
};

}  // namespace baokeeper
