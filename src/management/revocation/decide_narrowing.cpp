// Whether one field of a role has become narrower. A list is no narrower if each former entry is
// still within one of its entries: the same one, a glob, or a larger network.
#include "../configuration/decide_traits.hpp"
#include "duty.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>
#include <ranges>

namespace baokeeper::management {
namespace {

using kube::json::value;

/// An empty one admits all.
constexpr std::string_view kRestrictions =
    "bound_* token_bound_cidrs secret_id_* allowed_* audience num_uses token_num_uses "
    "bind_secret_id token_strictly_bind_ip";

/// Each statement or certificate by itself, however they are spread over a text or a list.
std::set<std::string> entries_of(std::string_view field, const value& shown) {
  const std::string_view separator = field == "certificate"           ? "-----BEGIN"
                                     : field.ends_with("_statements") ? ";"
                                                                      : "\n";
  std::set<std::string> entries;
  for (const std::string& word : words_of(shown)) {
    for (const auto part : std::views::split(word, separator)) {
      entries.insert(trimmed(std::string_view(part)));
    }
  }
  entries.erase("");
  return entries;
}

/// The family, and then a digit for each bit of the prefix. Empty for what is no network.
std::string prefix_of(std::string_view network) {
  constexpr std::size_t kByte = 8;
  const std::string address(network.substr(0, network.find('/')));
  const bool is_v6 = address.contains(':');
  std::array<unsigned char, sizeof(in6_addr)> bytes{};
  if (inet_pton(is_v6 ? AF_INET6 : AF_INET, address.c_str(), bytes.data()) != 1) {
    return {};
  }
  std::size_t length = kByte * (is_v6 ? sizeof(in6_addr) : sizeof(in_addr));
  const std::string_view given = network.substr(std::min(address.size() + 1, network.size()));
  std::from_chars(given.begin(), given.end(), length);
  return (is_v6 ? "6" : "4") + fmt::format("{:08b}", fmt::join(bytes, "")).substr(0, length);
}

bool is_within_network(std::string_view outer, std::string_view inner) {
  return !prefix_of(outer).empty() && prefix_of(inner).starts_with(prefix_of(outer));
}

bool keeps_all(std::string_view field, const value& was, const value& is, bool has_globs) {
  const std::set<std::string> now = entries_of(field, is);
  return std::ranges::all_of(entries_of(field, was), [&](const std::string& former) {
    return std::ranges::any_of(now, [&](const std::string& entry) {
      return entry == former || (has_globs && fits_glob(entry, former)) ||
             (field.contains("cidr") && is_within_network(entry, former));
    });
  });
}

bool admits_no_fewer(std::string_view field, const value& was, const value& is, bool has_globs) {
  if (was.is_number() && is.is_number()) {
    return !is_zero(was) && was.to_number<double>() <= is.to_number<double>();
  }
  if (!was.is_object() || !is.is_object()) {
    return !is_zero(was) && keeps_all(field, was, is, has_globs);
  }
  // Each bound claim has to match, with any of its values.
  return std::ranges::all_of(is.get_object(), [&](const auto& claim) {
    const value* former = was.get_object().if_contains(claim.key());
    return former != nullptr && keeps_all(field, *former, claim.value(), has_globs);
  });
}

}  // namespace

bool fits_glob(std::string_view glob, std::string_view text) {
  const bool any_start = glob.starts_with('*');
  glob.remove_prefix(any_start ? 1 : 0);
  const bool any_end = glob.ends_with('*');
  glob.remove_suffix(any_end ? 1 : 0);
  return any_start && any_end ? text.find(glob) != std::string_view::npos
         : any_start          ? text.ends_with(glob)
         : any_end            ? text.starts_with(glob)
                              : text == glob;
}

bool takes_something(const Duty& duty, std::string_view field, const kube::Object& now) {
  const value& was = kube::at(duty.before, {field});
  const value& is = kube::at(now, {field});
  const bool has_globs =
      is_one_of(field, "allowed_* bound_service_account_*") ||
      (field == "bound_claims" && kube::at(now, {"bound_claims_type"}) == "glob");
  if (field == "bound_claims_type") {
    return was == "glob" &&
           kube::canonical_text(kube::at(duty.before, {"bound_claims"})).contains('*');
  }
  if (is_one_of(field, "disallowed_* required_extensions")) {
    return !keeps_all(field, is, was, false);
  }
  if (field.starts_with("allowed_policies")) {  // an empty one allows all only if both are empty
    return !admits_no_fewer(field, was, is, field.ends_with("_glob"));
  }
  if (is_one_of(duty.mount_type, "pki ssh")) {  // there a list or a flag allows nothing by default
    return field.starts_with("allow") && !is_zero(was) &&
           !admits_no_fewer(field, was, is, has_globs);
  }
  if (is_one_of(field, kRestrictions) && !field.starts_with("bound_service_account") &&
      duty.is_of_logins()) {
    return !is_zero(is) && !admits_no_fewer(field, was, is, has_globs);
  }
  if (was.is_array() || is.is_array() || field == "certificate") {
    return !keeps_all(field, was, is, has_globs);
  }
  return !field.ends_with("_selector") || !is_zero(was);
}

}  // namespace baokeeper::management
