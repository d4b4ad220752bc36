#include "value_checks.hpp"

#include "server_duration.hpp"

#include "baokeeper/api/program_image.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/digits.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/snapshot_size.hpp"

#include <algorithm>
#include <arpa/inet.h>
#include <charconv>

namespace baokeeper::api {
namespace {

constexpr std::ptrdiff_t kLongestRequest = 256;  // characters, as the schema counts them

bool is_lower_or_digit(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); }

/// AF_INET, AF_INET6 or 0.
int address_family(std::string_view text) {
  unsigned char bytes[16];
  const std::string copy(text);
  return inet_pton(AF_INET, copy.c_str(), bytes) == 1    ? AF_INET
         : inet_pton(AF_INET6, copy.c_str(), bytes) == 1 ? AF_INET6
                                                         : 0;
}

bool is_dns_subdomain(std::string_view text) {
  if (text.empty() || text.size() > 253) {
    return false;
  }
  while (true) {
    const auto dot = text.find('.');
    const auto part = text.substr(0, dot);
    if (part.empty() || part.size() > 63 || !is_lower_or_digit(part.front()) ||
        !is_lower_or_digit(part.back()) || !std::all_of(part.begin(), part.end(), [](char c) {
          return is_lower_or_digit(c) || c == '-';
        })) {
      return false;
    }
    if (dot == std::string_view::npos) {
      return true;
    }
    text.remove_prefix(dot + 1);
  }
}

}  // namespace

std::string_view text_of(const kube::json::value& value) {
  const auto* text = value.if_string();
  return text == nullptr ? std::string_view{} : std::string_view(text->data(), text->size());
}

bool is_ip_address(std::string_view text) { return address_family(text) != 0; }

bool is_cidr(std::string_view text) {
  const auto slash = text.find('/');
  if (slash == std::string_view::npos) {
    return false;
  }
  const int family = address_family(text.substr(0, slash));
  const auto length = text.substr(slash + 1);
  unsigned bits = 0;
  const auto end = length.data() + length.size();
  const auto parsed = std::from_chars(length.data(), end, bits);
  return family != 0 && is_digits(length) && parsed.ptr == end &&
         bits <= (family == AF_INET ? 32U : 128U);
}

bool is_dns_label(std::string_view text) {
  return !text.empty() && text.size() <= 63 && text.front() >= 'a' && text.front() <= 'z' &&
         text.find('.') == std::string_view::npos && is_dns_subdomain(text);
}

std::string check_duration(const kube::json::value& value) {
  const auto parsed = parse_duration(text_of(value));
  return parsed.ok() && parsed->count() > 0 ? "" : "must be a duration such as 90s, 10m or 720h";
}

std::string check_server_duration(const kube::json::value& value) {
  const auto parsed = server_duration(text_of(value));
  return parsed && parsed->count() >= 0 ? "" : "must be a duration such as 90s, 10m, 720h or 7d";
}

std::string check_not_negative(const kube::json::value& value) {
  return value.to_number<double>() >= 0 ? "" : "must not be negative";
}

std::string check_cidr(const kube::json::value& value) {
  return is_cidr(text_of(value)) ? "" : "must be an address range such as 10.96.0.1/32";
}

std::string check_ip_addresses(const kube::json::value& value) {
  for (const auto& element : value.get_array()) {
    if (!is_ip_address(text_of(element))) {
      return "must hold IP addresses; \"" + std::string(text_of(element)) + "\" is none";
    }
  }
  return {};
}

std::string check_subject_names(const kube::json::value& value) {
  for (const auto& element : value.get_array()) {
    auto name = text_of(element);
    if (name.starts_with("*.")) {
      name.remove_prefix(2);
    }
    std::string lower(name);
    std::transform(lower.begin(), lower.end(), lower.begin(), [](char c) {
      return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    });
    if (!is_dns_subdomain(lower) && !is_ip_address(text_of(element))) {
      return "must hold DNS names and IP addresses; \"" + std::string(text_of(element)) +
             "\" is neither";
    }
  }
  return {};
}

std::string check_dns_label(const kube::json::value& value) {
  return is_dns_label(text_of(value)) ? "" : "must be a lower-case DNS label such as kube-system";
}

std::string check_key_name(const kube::json::value& value) {
  const std::string_view name =
      value.is_string() ? std::string_view(value.get_string()) : std::string_view{};
  const bool sound = name.size() <= 64 && name.find_first_not_of(
                                              "abcdefghijklmnopqrstuvwxyz"
                                              "ABCDEFGHIJKLMNOPQRSTUVWXYZ"
                                              "0123456789.-_") == std::string_view::npos;
  return sound ? std::string() : "must have at most 64 letters, digits, \".\", \"-\" and \"_\"";
}

std::string check_dns_subdomain(const kube::json::value& value) {
  return is_dns_subdomain(text_of(value)) ? "" : "must be the name of a Kubernetes object";
}

std::string check_host(const kube::json::value& value) {
  auto name = text_of(value);
  if (name.starts_with("*.")) {
    name.remove_prefix(2);
  }
  return is_dns_subdomain(name) ? "" : "must be a DNS name such as vault.example.org";
}

std::string check_path(const kube::json::value& value) {
  const auto path = text_of(value);
  const bool plain =
      std::all_of(path.begin(), path.end(), [](char c) { return c > ' ' && c < 127; });
  return plain && path.starts_with("/") ? "" : "must begin with /, without blanks";
}

std::string check_octal(const kube::json::value& value) {
  const auto text = text_of(value);
  const bool octal =
      text.size() >= 3 && text.size() <= 5 &&
      std::all_of(text.begin(), text.end(), [](char c) { return c >= '0' && c < '8'; });
  return octal ? "" : "must be an octal file mode such as 0600";
}

std::string check_writable_path(const kube::json::value& value) {
  const auto path = text_of(value);
  const bool inside =
      path.starts_with("/tmp/") || path.starts_with("/bao/data/") || path.starts_with("/var/log/");
  const bool plain = path.find("/../") == std::string_view::npos &&
                     path.find("//") == std::string_view::npos && !path.ends_with("/..") &&
                     !path.ends_with('/');
  return inside && plain ? ""
                         : "must be a file below /var/log, /tmp or /bao/data: nothing else in the "
                           "server's container can be written to";
}

std::string check_sha256(const kube::json::value& value) {
  const auto text = text_of(value);
  const bool hex =
      text.size() == 64 && std::all_of(text.begin(), text.end(), [](char c) {
        return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'f') || (c >= 'A' && c <= 'F');
      });
  return hex ? "" : "must be the SHA-256 of the binary, 64 hex digits";
}

std::string check_lines(const kube::json::value& value) {
  const auto text = text_of(value);
  const bool plain = std::all_of(text.begin(), text.end(), [](char c) {
    return static_cast<unsigned char>(c) >= 0x20 && c != 0x7f;
  });
  return plain ? "" : "must be one line without control characters";
}

std::string check_program_image(const kube::json::value& value) {
  std::string wrong = check_lines(value);
  if (wrong.empty() && program_image(text_of(value)) == ProgramImage::Wrong) {
    wrong =
        "must be an image of this operator, with \"baokeeper\" in its name; remove the field to "
        "use "
        "the one that the operator runs";
  }
  return wrong;
}

std::string check_request(const kube::json::value& value) {
  const auto text = text_of(value);
  const auto characters = std::count_if(text.begin(), text.end(), [](char c) {
    return (static_cast<unsigned char>(c) & 0xc0) != 0x80;  // all but the rest of a UTF-8 one
  });
  if (characters > kLongestRequest) {
    return "must have at most 256 characters; the time of day will do";
  }
  return check_lines(value);
}

std::string check_upgrade_checks(const kube::json::value& value) {
  const auto& known = overridable_upgrade_checks();
  for (const auto& element : value.get_array()) {
    const std::string_view name(element.get_string());
    if (std::find(known.begin(), known.end(), name) == known.end()) {
      std::string names;
      for (const std::string_view one : known) {
        names += (names.empty() ? "" : ", ") + std::string(one);
      }
      return "names something that is no check, or one that cannot be skipped; those that can: " +
             names;
    }
  }
  return {};
}

std::string check_networks(const kube::json::value& value) {
  for (const auto& element : value.get_array()) {
    const auto text = text_of(element);
    if (!is_ip_address(text) && !is_cidr(text)) {
      return "must hold IP addresses or networks such as 10.0.0.0/8; \"" + std::string(text) +
             "\" is none";
    }
  }
  return {};
}

std::string check_narrow_networks(const kube::json::value& value) {
  for (const auto& element : value.get_array()) {
    const auto text = text_of(element);
    const bool wide = is_cidr(text) && text[text.size() - 2] == '/' && text.back() < '8';
    if (wide) {
      return "must hold the networks of the KMS alone, each /8 or smaller; \"" + std::string(text) +
             "\" is larger";
    }
  }
  return check_networks(value);
}

std::string check_ip_families(const kube::json::value& value) {
  const auto& families = value.get_array();
  const bool known = std::all_of(families.begin(), families.end(), [](const auto& family) {
    return text_of(family) == "IPv4" || text_of(family) == "IPv6";
  });
  const bool twice = families.size() == 2 && text_of(families[0]) == text_of(families[1]);
  return known && !twice && families.size() <= 2 ? "" : "must hold IPv4, IPv6 or both, each once";
}

std::string check_startup_patience(const kube::json::value& value) {
  const auto times = value.to_number<double>();
  return times >= 60 && times <= 720
             ? ""
             : "must be from 60 to 720: it counts steps of 5 seconds, so 240 is 20 minutes";
}

std::string check_condition(const kube::json::value& value) {
  const auto* expression = value.if_object();
  const bool fits = value.is_bool() ||
                    (expression != nullptr && !kube::text_at(*expression, {"eval_source"}).empty());
  return fits ? ""
              : "must be true, false or an object with eval_source, such as {eval_source: cel, "
                "eval_type: bool, expression: \"true\"}";
}

std::string check_snapshot_size(const kube::json::value& value) {
  const auto bytes = value.to_number<double>();
  return bytes >= 1 && bytes <= static_cast<double>(kLargestSnapshot)
             ? ""
             : "must be a number of bytes from 1 to 5497558138880 (5 TiB)";
}

}  // namespace baokeeper::api
