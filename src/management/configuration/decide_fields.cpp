// What the fields of a write say: its own data, the policies that it names, and its secrets.
#include "../decide_values.hpp"
#include "decide_write.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::management {

kube::Object written_fields(const Item& item, const PathTraits& traits) {
  const kube::Object& given = object_at(item.written, schema::kDeclaredWrite.data);
  const kube::json::value& inner = given.empty() ? kube::json::value() : given.begin()->value();
  const bool wrapped = traits.kv_version == 2 && given.size() == 1 &&
                       given.begin()->key() == "data" && inner.is_object();
  return wrapped ? inner.get_object() : given;
}

std::vector<std::string> named_policies(const WriteView& view) {
  std::vector<std::string> names;
  for (const std::string_view field : {"token_policies", "policies"}) {
    const bool grants =
        view.item.name.starts_with("auth/") || view.item.name.starts_with("identity/");
    for (const std::string& name : words_of(kube::at(view.fields, {field}))) {
      if (grants && name.find("{{") == std::string::npos &&
          !view.from_secrets.contains(std::string(field))) {
        names.push_back(lower(name));
      }
    }
  }
  return names;
}

std::string without_secrets(std::string_view message, const WriteView& view) {
  // An error may be cut short, or quote a part of a value. So every few characters are looked for.
  constexpr std::size_t kPiece = 5;
  std::vector<bool> hidden(message.size());
  for (const std::string& field : view.from_secrets) {
    const std::string_view secret = trimmed_view(kube::text_at(view.fields, {field}));
    const std::size_t piece = std::min(kPiece, secret.size());
    for (std::size_t at = 0; piece > 0 && at + piece <= message.size(); ++at) {
      if (secret.find(message.substr(at, piece)) != std::string_view::npos) {
        std::fill_n(hidden.begin() + static_cast<std::ptrdiff_t>(at), piece, true);
      }
    }
  }
  std::string masked;
  for (std::size_t at = 0; at < message.size(); ++at) {
    if (!hidden[at]) {
      masked += message[at];
    } else if (at == 0 || !hidden[at - 1]) {
      masked += "***";
    }
  }
  return masked;
}

}  // namespace baokeeper::management
