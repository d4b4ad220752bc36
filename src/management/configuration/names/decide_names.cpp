// The ways in which a manifest can spell one path: escaped, in another letter case, or with the
// name in the request's body. Each is brought to one form, so that it is one item.
// ${id:PATH} and ${accessor:MOUNT} in a manifest: where they are, and where OpenBao has each ID.
// They are replaced at every comparison, so they follow what is created again. Pure.
#include "../decide_traits.hpp"
#include "names.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace baokeeper::management {
namespace {

constexpr std::string_view kByName = "/name/";
constexpr std::string_view kMfaMethods = "identity/mfa/method/";

bool is_alias_collection(std::string_view path) {
  return path == "identity/group-alias" || path == "identity/entity-alias";
}

bool is_method_collection(std::string_view path) {
  return path.starts_with(kMfaMethods) && path.find('/', kMfaMethods.size()) == std::string::npos;
}

/// Capital letters from `first` to `last`, at every `step`th code point.
struct Capitals {
  char32_t first;
  char32_t last;
  char32_t step;
  char32_t to_small;
};

constexpr std::array<Capitals, 10> kCapitals{{{U'À', U'Ö', 1, 32},
                                              {U'Ø', U'Þ', 1, 32},
                                              {U'Ā', U'Į', 2, 1},
                                              {U'Ĺ', U'Ň', 2, 1},
                                              {U'Ŋ', U'Ŷ', 2, 1},
                                              {U'Ź', U'Ž', 2, 1},
                                              {U'Α', U'Ϋ', 1, 32},
                                              {U'Ѐ', U'Џ', 1, 80},
                                              {U'А', U'Я', 1, 32},
                                              {U'Ґ', U'Ҿ', 2, 1}}};

char32_t small_letter(char32_t letter) {
  const auto* range = std::ranges::find_if(kCapitals, [letter](const Capitals& one) {
    return letter >= one.first && letter <= one.last && (letter - one.first) % one.step == 0;
  });
  return range == kCapitals.end() ? letter : letter + range->to_small;
}

using Replacement = std::function<std::string(const Reference&)>;

std::string replaced_in_text(std::string_view text, const Replacement& replacement) {
  std::string result;
  for (auto at = text.find("${"); at != std::string_view::npos; at = text.find("${")) {
    const auto colon = text.find(':', at);
    const auto end = text.find('}', at);
    const std::string_view kind = text.substr(at + 2, colon - at - 2);
    if (end == std::string_view::npos || colon > end || (kind != "id" && kind != "accessor")) {
      result += text.substr(0, at + 2);
      text.remove_prefix(at + 2);
      continue;
    }
    result += text.substr(0, at);
    const std::string_view path = trimmed_view(text.substr(colon + 1, end - colon - 1));
    const bool is_literal = at > 0 && text[at - 1] == '$';
    result += is_literal
                  ? std::string(text.substr(at + 1, end - at))
                  : replacement({kind == "accessor", plain_name(path), path.starts_with('/')});
    text.remove_prefix(end + 1);
  }
  return result + std::string(text);
}

kube::json::value replaced_everywhere(kube::json::value whole, const Replacement& replacement) {
  for (std::vector<kube::json::value*> open{&whole}; !open.empty();) {
    kube::json::value& one = *open.back();
    open.pop_back();
    if (one.is_string()) {
      one = replaced_in_text(one.get_string(), replacement);
    } else if (one.is_array()) {
      for (auto& element : one.get_array()) {
        open.push_back(&element);
      }
    } else if (one.is_object()) {
      for (auto& field : one.get_object()) {
        open.push_back(&field.value());
      }
    }
  }
  return whole;
}

}  // namespace

std::string plain_name(std::string_view path) {
  constexpr int kHex = 16;
  std::string name;
  for (std::size_t at = 0; at < path.size(); ++at) {
    unsigned char byte = 0;
    const std::string_view digits = path.substr(at + 1, 2);
    const bool is_escape =
        path[at] == '%' && digits.size() == 2 &&
        std::from_chars(digits.begin(), digits.end(), byte, kHex).ptr == digits.end();
    name += is_escape ? static_cast<char>(byte) : path[at];
    at += is_escape ? 2 : 0;
  }
  // Status is JSON, so bytes that are no UTF-8 stay escaped. Such a path is refused.
  if (name != path && !kube::parse_or_null(kube::json::serialize(name)).is_string()) {
    name = path;
  }
  name.erase(0, name.find_first_not_of('/'));
  name.erase(name.find_last_not_of('/') + 1);
  return name;
}

std::string name_of_write(std::string_view path, const kube::Object& data) {
  const std::string whole = plain_name(path);
  std::string_view name;
  if (whole == "identity/group" || whole == "identity/entity" || is_alias_collection(whole)) {
    name = kube::text_at(data, {"name"});
  } else if (is_method_collection(whole)) {
    name = kube::text_at(data, {"method_name"});
  }
  const bool has_id = data.contains("id") || data.contains("method_id");
  return name.empty() || has_id ? whole : fmt::format("{}{}{}", whole, kByName, name);
}

std::string folded(std::string_view name) {
  // All those letters take two bytes in UTF-8: 110xxxxx 10xxxxxx.
  constexpr char32_t kFirstMark = 0xC0;
  constexpr char32_t kFirstMask = 0xE0;
  constexpr char32_t kSecondMark = 0x80;
  constexpr char32_t kSecondBits = 0x3F;
  constexpr int kShift = 6;
  std::string text = lower(name);
  for (std::size_t at = 0; at + 1 < text.size(); ++at) {
    const char32_t first = static_cast<unsigned char>(text[at]);
    const char32_t second = static_cast<unsigned char>(text[at + 1]);
    if ((first & kFirstMask) == kFirstMark) {
      const char32_t small =
          small_letter(((first ^ kFirstMark) << kShift) | (second & kSecondBits));
      text[at] = static_cast<char>(kFirstMark | (small >> kShift));
      text[at + 1] = static_cast<char>(kSecondMark | (small & kSecondBits));
    }
  }
  return text;
}

std::optional<Listed> listed_item(std::string_view path) {
  const auto at = path.find(kByName);
  if (at == std::string_view::npos) {
    return std::nullopt;
  }
  const std::string collection(path.substr(0, at));
  const std::string name(path.substr(at + kByName.size()));
  if (is_alias_collection(collection)) {
    return Listed{collection, collection + "/id", name, "name"};
  }
  if (is_method_collection(collection)) {
    return Listed{collection, collection, name, "method_name"};
  }
  return std::nullopt;
}

std::string find_listed(const Listed& item, const kube::Object& list, std::string_view accessor) {
  const bool is_alias = is_alias_collection(item.collection);
  for (const auto& entry : kube::object_at(list, {"key_info"})) {
    const kube::Object& one = kube::object_at(list, {"key_info", entry.key()});
    const std::string_view name = kube::text_at(one, {"name"});
    if ((is_alias ? folded(name) == folded(item.name) : name == item.name) &&
        (!is_alias || accessor.empty() || kube::text_at(one, {"mount_accessor"}) == accessor)) {
      return entry.key();
    }
  }
  return {};
}

std::string Reference::text() const {
  return fmt::format("${{{}:{}{}}}", is_accessor ? "accessor" : "id", from_root ? "/" : "", path);
}

std::set<Reference> references_in(const kube::json::value& value) {
  std::set<Reference> found;
  replaced_everywhere(value, [&found](const Reference& one) {
    found.insert(one);
    return std::string();
  });
  return found;
}

kube::json::value with_references(const kube::json::value& value, const Resolved& resolved) {
  return replaced_everywhere(value, [&resolved](const Reference& one) { return resolved.at(one); });
}

std::optional<IdSource> source_of_id(const Mount& mount, std::string_view path) {
  const std::string whole(path);
  if (listed_item(path) || is_at(mount, path, "identity", "group/name/* entity/name/*")) {
    return IdSource{whole, "id"};
  }
  if (is_at(mount, path, "identity", "oidc/client/+")) {
    return IdSource{whole, "client_id"};
  }
  if (is_at(mount, path, "pki ssh", "issuer/+ key/+")) {
    return IdSource{whole, is_at(mount, path, "pki", "key/+") ? "key_id" : "issuer_id"};
  }
  if (is_at(mount, path, "approle", "role/+")) {
    return IdSource{whole + "/role-id", "role_id"};
  }
  return std::nullopt;
}

}  // namespace baokeeper::management
