#include "canonical_quantity.hpp"

#include "config/decimal_text.hpp"

#include <array>
#include <charconv>
#include <optional>
#include <string_view>

namespace baokeeper::resources {
namespace {

// A value is held in units of 10^-9, the finest that Kubernetes knows.
__extension__ using Nanos = __int128;
constexpr int kFinest = -9;

enum class Format { Decimal, Exponent, Binary };

struct Parsed {
  Nanos nanos = 0;
  Format format = Format::Decimal;
};

constexpr std::array<std::string_view, 7> kBinary{"", "Ki", "Mi", "Gi", "Ti", "Pi", "Ei"};
constexpr std::string_view kDecimal[] = {"n", "u", "m", "", "k", "M", "G", "T", "P", "E"};

/// Enough room above any real amount; anything larger is left as it is written.
constexpr Nanos kLargest = (Nanos{1} << 120);

bool multiply(Nanos& value, int factor, int times) {
  for (; times > 0; --times) {
    if (value > kLargest / factor) {
      return false;
    }
    value *= factor;
  }
  return true;
}

/// Divides by ten, rounding up, as Kubernetes does with what is finer than it can hold.
void shrink(Nanos& value, int times) {
  for (; times > 0; --times) {
    value = (value + 9) / 10;
  }
}

/// The power of ten or of 1024 that a suffix stands for.
std::optional<std::pair<int, Format>> exponent_of(std::string_view suffix) {
  for (std::size_t i = 1; i < kBinary.size(); ++i) {
    if (suffix == kBinary[i]) {
      return {{static_cast<int>(i), Format::Binary}};
    }
  }
  int exponent = kFinest;
  for (const auto text : kDecimal) {
    if (suffix == text) {
      return {{exponent, Format::Decimal}};
    }
    exponent += 3;
  }
  if (suffix.size() > 1 && (suffix[0] == 'e' || suffix[0] == 'E')) {
    auto digits = suffix.substr(1);
    digits.remove_prefix(digits[0] == '+' ? 1 : 0);
    const auto end = digits.data() + digits.size();
    if (std::from_chars(digits.data(), end, exponent).ptr == end && !digits.empty()) {
      return {{exponent, Format::Exponent}};
    }
  }
  return std::nullopt;
}

std::optional<Parsed> parse(std::string_view text) {
  Parsed parsed;
  int scale = 0;  // digits after the point
  bool after_point = false;
  std::size_t i = 0;
  for (; i < text.size() && (text[i] == '.' || (text[i] >= '0' && text[i] <= '9')); ++i) {
    if (text[i] == '.') {
      if (after_point) {
        return std::nullopt;
      }
      after_point = true;
      continue;
    }
    if (parsed.nanos > kLargest / 10) {
      return std::nullopt;
    }
    parsed.nanos = parsed.nanos * 10 + (text[i] - '0');
    scale += after_point ? 1 : 0;
  }
  const auto suffix = exponent_of(text.substr(i));
  if (i == 0 || !suffix) {
    return std::nullopt;
  }
  parsed.format = suffix->second;
  const bool binary = parsed.format == Format::Binary;
  if (binary && !multiply(parsed.nanos, 1024, suffix->first)) {
    return std::nullopt;
  }
  const int power = (binary ? 0 : suffix->first) - scale - kFinest;
  if (power > 60 || !multiply(parsed.nanos, 10, power)) {
    return std::nullopt;
  }
  shrink(parsed.nanos, -power);
  return parsed;
}

std::string digits_of(Nanos value) {
  std::string digits;
  do {
    digits.insert(digits.begin(), static_cast<char>('0' + static_cast<int>(value % 10)));
    value /= 10;
  } while (value > 0);
  return digits;
}

std::string binary_text(Nanos whole) {
  std::size_t power = 0;
  while (whole % 1024 == 0 && power + 1 < kBinary.size()) {
    whole /= 1024;
    ++power;
  }
  return digits_of(whole) + std::string(kBinary[power]);
}

std::string power_of_ten_text(Nanos nanos, bool as_exponent) {
  int exponent = kFinest;
  while (nanos % 1000 == 0 && exponent < 18) {
    nanos /= 1000;
    exponent += 3;
  }
  if (as_exponent) {
    return digits_of(nanos) + (exponent == 0 ? "" : "e" + std::to_string(exponent));
  }
  return digits_of(nanos) + std::string(kDecimal[(exponent - kFinest) / 3]);
}

}  // namespace

std::string canonical_quantity(const kube::json::value& quantity) {
  const std::string text = quantity.is_string()   ? std::string(quantity.get_string())
                           : quantity.is_number() ? decimal_text(quantity)
                                                  : std::string();
  const auto parsed = parse(text);
  if (!parsed) {
    return text;
  }
  if (parsed->nanos == 0) {
    return "0";
  }
  constexpr Nanos kOne = 1'000'000'000;
  if (parsed->format == Format::Binary && parsed->nanos % kOne == 0 &&
      parsed->nanos >= 1024 * kOne) {
    return binary_text(parsed->nanos / kOne);
  }
  return power_of_ten_text(parsed->nanos, parsed->format == Format::Exponent);
}

kube::Object canonical_resources(const kube::Object& resources) {
  kube::Object canonical = resources;
  for (const auto* part : {"requests", "limits"}) {
    auto* amounts = canonical.if_contains(part);
    if (amounts == nullptr || !amounts->is_object()) {
      continue;
    }
    for (auto& amount : amounts->get_object()) {
      amount.value() = canonical_quantity(amount.value());
    }
  }
  return canonical;
}

}  // namespace baokeeper::resources
