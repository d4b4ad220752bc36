#include "secrets.hpp"

#include "../output/text.hpp"
#include "../report/redact.hpp"
#include "node.hpp"
#include "readers/template.hpp"

#include "baokeeper/base/text.hpp"
#include "baokeeper/base/url.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// `url` is what follows "://".
bool is_url_with_secret(std::string_view url) {
  constexpr std::size_t kShortestKey = 24;
  const auto is_key = [](const std::string& step) {
    return step.size() >= kShortestKey && !has_text(step, ".") &&
           step.find_first_of("0123456789") != std::string::npos;
  };
  // An ingress controller puts the address of the request in the place of $VARIABLE.
  const auto is_parameter = [](const std::string& pair) {
    return has_text(pair, "=") && !has_text(pair, "=$") && !has_text(pair, "=http");
  };
  const auto query = std::min(url.find('?'), url.size());
  const auto path = std::min(url.find('/'), query);
  return has_text(url, "@") ||
         std::ranges::any_of(split_at(url.substr(path, query - path), '/'), is_key) ||
         std::ranges::any_of(split_at(url.substr(query), '&'), is_parameter);
}

bool has_url_with_secret(std::string_view text) {
  for (Cursor in{text}; !in.ended(); ++in.at) {
    const auto word = in.until(" \t\n\"'");
    if (const Url url = split_url(word); url.has_scheme && is_url_with_secret(url.rest)) {
      return true;
    }
  }
  return false;
}

/// Names have words in them; keys change between capitals, small letters and digits all the time.
bool has_random_word(std::string_view text) {
  constexpr std::size_t kShortest = 20;
  const auto kind_of = [](char c) { return c >= 'a' ? 0U : c >= 'A' ? 1U : 2U; };
  constexpr std::string_view kLetters =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789";
  for (Cursor in{text}; in.until(kLetters), !in.ended();) {
    const auto from = in.at;
    unsigned kinds = 0;
    std::size_t changes = 0;
    in.skip(kLetters);
    for (auto at = from + 1; at < in.at; ++at) {
      kinds |= 1U << kind_of(text[at]);
      changes += kind_of(text[at]) != kind_of(text[at - 1]) ? 1 : 0;
    }
    if (in.at - from >= kShortest && kinds == 7 && changes * 5 > (in.at - from) * 2) {
      return true;
    }
  }
  return false;
}

/// ${SECRET_DOMAIN:=example.com} says where the variable is kept, not that a host is a secret.
std::string without_names_of_places(std::string_view text) {
  std::string rest;
  for (Cursor in{text}; rest += in.until("$"), !in.ended();) {
    const auto from = in.at++;
    const auto name = in.take("{") ? in.until(":=}$ ") : std::string_view();
    const bool is_place = is_among(lower(name.substr(name.rfind('_') + 1)),
                                   "domain host hostname fqdn zone tld ip cidr email");
    rest += is_place ? "${PLACE" : text.substr(from, in.at - from);
  }
  return rest;
}

}  // namespace

bool looks_secret(std::string_view text) {
  const std::string plain = without_names_of_places(text);
  const bool is_arn = text.starts_with("arn:") && !has_text(text, " ");
  return !is_arn &&
         (redacted_text(plain) != plain || has_url_with_secret(text) || has_random_word(text));
}

bool names_secret(std::string_view key) {
  const std::string name = lower(key.substr(key.rfind('/') + 1));
  // Well-known keys that name a Secret or a cookie, or give a lifetime.
  if (name.starts_with("session-cookie-") || name.ends_with("token-expiration") ||
      is_among(
          name,
          "auth-secret auth-secret-type auth-tls-secret proxy-ssl-secret secretproviderclass")) {
    return false;
  }
  return sounds_secret(name) || name.ends_with("_pin") || name.ends_with("pass");
}

std::string shown(std::string_view text) {
  constexpr std::size_t kLongest = 200;
  return looks_secret(text) ? std::string(kRemoved) : printable(text.substr(0, kLongest));
}

bool has_placeholder(std::string_view text) {
  const auto marked = text.substr(std::min(text.find('<'), text.size()));
  const auto end = marked.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-", 1);
  const bool has_capitals = end != std::string_view::npos && end > 1 && marked[end] == '>';
  return has_capitals || has_text(text, "${") || has_text(text, "{{") || has_text(text, kFillIn) ||
         (text.starts_with('<') && text.ends_with('>'));
}

}  // namespace baokeeper::plugin::chart
