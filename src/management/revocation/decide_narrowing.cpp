// Whether one field of a role has become narrower. A list is no narrower if each former entry is
// still within one of its entries: the same one, a glob, or networks that cover it.
#include "../configuration/decide_traits.hpp"
#include "duty.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <array>
#include <charconv>
#include <fnmatch.h>
#include <ranges>

namespace baokeeper::management {
namespace {

using kube::json::value;

/// An empty one admits all.
constexpr std::string_view kRestrictions =
    "bound_* token_bound_cidrs secret_id_* allowed_* audience num_uses token_num_uses "
    "bind_secret_id token_strictly_bind_ip";

constexpr std::string_view kDenials =
    "revoke 'revoke deny noinherit nologin nosuperuser nocreatedb nocreaterole noreplication "
    "nobypassrls";

bool is_space(char letter) { return std::string_view(" \t\r\n").contains(letter); }

/// Without comments, and with one space for each gap and around each comma or bracket. What is
/// quoted stays as it is.
std::string plain_sql(std::string_view text) {
  std::string plain;
  while (!text.empty()) {
    const auto up_to = [text](std::string_view end, std::size_t from) {
      return std::min(text.find(end, from), text.size() - end.size()) + end.size();
    };
    // MySQL runs a comment that begins with an exclamation mark.
    const std::size_t gap = text.starts_with("--")                               ? up_to("\n", 2)
                            : text.starts_with("/*") && !text.starts_with("/*!") ? up_to("*/", 2)
                            : is_space(text.front())                             ? 1
                                                                                 : 0;
    const bool is_quote = std::string_view("'\"`").contains(text.front());
    const std::size_t length = gap > 0 ? gap : is_quote ? up_to(text.substr(0, 1), 1) : 1;
    const bool is_mark = std::string_view(",()").contains(text.front());
    plain += (gap > 0 || is_mark) && !plain.ends_with(' ') ? " " : "";
    plain.append(text.substr(0, gap > 0 ? 0 : length)).append(is_mark ? " " : "");
    text.remove_prefix(length);
  }
  return plain;
}

/// Each statement or certificate by itself, however they are spread over a text or a list.
std::set<std::string> entries_of(std::string_view field, const value& shown) {
  const bool is_pem = field == "certificate";
  const bool is_sql = field.ends_with("_statements");
  const std::string_view separator = is_pem ? "-----BEGIN" : is_sql ? ";" : "\n";
  std::set<std::string> entries;
  for (const std::string& word : words_of(shown)) {
    for (const auto part : std::views::split(word, separator) | std::views::drop(is_pem ? 1 : 0)) {
      // OpenBao, too, ends a statement at a semicolon within a comment.
      const std::string_view text(part);
      std::string entry = trimmed(is_sql ? plain_sql(text) : text);
      if (is_pem) {  // comments and the ends of lines are no part of it
        entry = entry.substr(0, entry.find("-----END"));
        std::erase_if(entry, is_space);
      }
      entries.insert(std::move(entry));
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

bool is_within_networks(std::string_view network, const std::set<std::string>& networks) {
  std::vector<std::string> prefixes;
  std::ranges::transform(networks, std::back_inserter(prefixes), prefix_of);
  std::erase(prefixes, "");
  for (std::vector open{prefix_of(network)}; !open.empty();) {
    const std::string part = std::move(open.back());
    open.pop_back();
    if (std::ranges::any_of(prefixes, [&](const auto& one) { return part.starts_with(one); })) {
      continue;
    }
    if (part.empty() ||
        std::ranges::none_of(prefixes, [&](const auto& one) { return one.starts_with(part); })) {
      return false;
    }
    open.insert(open.end(), {part + '0', part + '1'});  // smaller ones may cover its halves
  }
  return true;
}

bool keeps_all(std::string_view field, const value& was, const value& is, bool has_globs) {
  const std::set<std::string> now = entries_of(field, is);
  return std::ranges::all_of(entries_of(field, was), [&](const std::string& former) {
    const auto admits = [&former](const std::string& entry) { return fits_glob(entry, former); };
    return now.contains(former) || (has_globs && std::ranges::any_of(now, admits)) ||
           (field.ends_with("_statements") && folded(former).starts_with("revoke ")) ||
           (field.contains("cidr") && is_within_networks(former, now));
  });
}

bool adds_a_denial(std::string_view field, const value& was, const value& is) {
  const std::set<std::string> former = entries_of(field, was);
  return std::ranges::any_of(entries_of(field, is), [&former](const std::string& statement) {
    const std::string text = folded(statement);
    return !former.contains(statement) &&
           std::ranges::any_of(std::views::split(text, ' '), [](const auto& word) {
             return is_one_of(std::string_view(word), kDenials);
           });
  });
}

bool admits_no_fewer(std::string_view field, const value& was, const value& is, bool has_globs) {
  if (was.is_number() && is.is_number()) {
    return !is_zero(was) && was.to_number<double>() <= is.to_number<double>();
  }
  if (is_zero(was) && field.contains("cidr")) {
    return keeps_all(field, kube::json::array{"0.0.0.0/0", "::/0"}, is, false);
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
  std::string pattern;
  for (const char letter : glob) {
    pattern.append(std::string_view("?[\\").contains(letter) ? "\\" : "").push_back(letter);
  }
  return fnmatch(pattern.c_str(), std::string(text).c_str(), 0) == 0;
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
    return !keeps_all(field, was, is, has_globs) ||
           (field.ends_with("_statements") && adds_a_denial(field, was, is));
  }
  return !field.ends_with("_selector") || !is_zero(was);
}

}  // namespace baokeeper::management
