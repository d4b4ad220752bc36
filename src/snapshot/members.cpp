#include "members.hpp"

#include "sealed_sums.hpp"

#include "baokeeper/base/digits.hpp"

#include <boost/json.hpp>

#include <algorithm>

namespace baokeeper::snapshot {
namespace {

namespace json = boost::json;

constexpr std::array<std::string_view, 4> kNames{
    "meta.json", "state.bin", "SHA256SUMS", "SHA256SUMS.sealed"};
// Real ones have some hundred bytes; meta.json grows with the number of servers.
constexpr std::uint64_t kLargestText = std::uint64_t{64} << 10;
constexpr std::size_t kHexDigits = 64;

std::string shown(std::string_view name) {
  constexpr std::size_t kLongest = 40;
  std::string text;
  for (const char c : name.substr(0, kLongest)) {
    text += static_cast<unsigned char>(c) > 0x20 && static_cast<unsigned char>(c) < 0x7f ? c : '?';
  }
  return "\"" + text + (name.size() > kLongest ? "…\"" : "\"");
}

/// A member that is a whole number above 0.
std::optional<std::uint64_t> positive(const json::object& meta, std::string_view name) {
  const auto* value = meta.if_contains(name);
  boost::system::error_code failed;
  const auto number =
      value != nullptr && value->is_number() ? value->to_number<std::uint64_t>(failed) : 0;
  return failed || number == 0 ? std::nullopt : std::optional(number);
}

Finding bad_meta(std::string_view why) {
  return doubt(Doubt::MetaUnreadable, "The snapshot's meta.json " + std::string(why) + ".");
}

Finding bad_sums() {
  return doubt(Doubt::SumsUnreadable,
               "The snapshot's SHA256SUMS is not two lines for meta.json and state.bin.");
}

}  // namespace

Finding Members::begin(std::string_view name, std::uint64_t size) {
  const auto* const found = std::find(kNames.begin(), kNames.end(), name);
  if (found == kNames.end()) {
    return doubt(Doubt::UnexpectedMember,
                 "The snapshot holds a file " + shown(name) + ", which no snapshot has.");
  }
  current_ = static_cast<Kind>(found - kNames.begin());
  if (members_[current_]) {
    return doubt(Doubt::DuplicateMember, "The snapshot holds " + std::string(name) + " twice.");
  }
  if (size > (current_ == State ? largest_state_ : kLargestText)) {
    return doubt(Doubt::TooLarge,
                 std::string(name) + " in the snapshot is larger than is allowed: " +
                     std::to_string(size) + " bytes.");
  }
  members_[current_] = Member{.size = size};
  hash_ = Sha256();
  return {};
}

void Members::data(std::string_view bytes) {
  hash_.update(bytes);
  if (current_ != State) {
    members_[current_]->text += bytes;
  }
}

Finding Members::end() {
  members_[current_]->digest = hash_.finish_hex();
  return {};
}

Finding Members::check_sums() const {
  std::array<bool, kKinds> listed{};
  std::string_view rest = members_[Sums]->text;
  while (!rest.empty()) {
    const auto end = rest.find('\n');
    const auto line = rest.substr(0, end);
    rest.remove_prefix(std::min(end, rest.size() - 1) + 1);
    const auto digest = line.substr(0, kHexDigits);
    const auto name = line.substr(std::min(line.size(), kHexDigits));
    const bool meta = name == "  meta.json";
    if ((!meta && name != "  state.bin") || digest.size() != kHexDigits || !is_hex_digits(digest)) {
      return bad_sums();
    }
    const Kind kind = meta ? Meta : State;
    if (listed[kind]) {
      return bad_sums();
    }
    listed[kind] = true;
    if (digest != members_[kind]->digest) {
      return doubt(Doubt::SumMismatch,
                   std::string(kNames[kind]) +
                       " in the snapshot has another checksum than SHA256SUMS says.");
    }
  }
  return listed[Meta] && listed[State] ? Finding{} : bad_sums();
}

Finding Members::check_meta(Facts& facts) const {
  boost::system::error_code failed;
  const auto value = json::parse(members_[Meta]->text, failed);
  if (failed || !value.is_object()) {
    return bad_meta("is no JSON object");
  }
  const auto& meta = value.get_object();
  if (positive(meta, "Version") != std::uint64_t{1}) {
    return bad_meta("is not of version 1");
  }
  const auto index = positive(meta, "Index");
  const auto term = positive(meta, "Term");
  const auto size = positive(meta, "Size");
  if (!index || !term || !size) {
    return bad_meta("lacks Index, Term or Size");
  }
  if (*size != members_[State]->size) {
    return doubt(Doubt::SizeMismatch,
                 "state.bin in the snapshot has " + std::to_string(members_[State]->size) +
                     " bytes, and meta.json says " + std::to_string(*size) + ".");
  }
  facts.index = *index;
  facts.term = *term;
  facts.state_size = *size;
  return {};
}

Finding Members::finish(Facts& facts) const {
  for (const Kind kind : {Meta, State, Sums}) {
    if (!members_[kind]) {
      return doubt(Doubt::MissingMember, "The snapshot lacks " + std::string(kNames[kind]) + ".");
    }
  }
  facts.sealed_sums = members_[SealedSums].has_value() && members_[SealedSums]->size > 0;
  facts.seal_key_id = facts.sealed_sums ? seal_key_id_of(members_[SealedSums]->text) : "";
  if (auto found = check_sums(); !found.ok()) {
    return found;
  }
  return check_meta(facts);
}

}  // namespace baokeeper::snapshot
