#include "decide_references.hpp"

#include "../decide_traits.hpp"
#include "decide_names.hpp"

#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <functional>

namespace baokeeper::management {
namespace {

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
