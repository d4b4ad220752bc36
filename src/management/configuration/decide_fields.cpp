// What the fields of a write say: its own data, the policies that it names, and its passwords,
// which must neither replace a newer one nor reach a message. Pure.
#include "../decide_values.hpp"
#include "decide_write.hpp"
#include "names/names.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::management {

namespace {

/// Whether the password that OpenBao has is one of the account that the manifest names. A new LDAP
/// mount shows settings, and has no account yet.
bool has_the_account(const WriteView& view) {
  const auto is_other = [&view](std::string_view field) {
    const kube::json::value* shown = shown_value(view, field);
    // A rotation also replaces an access key, so only an empty one says something.
    return view.fields.contains(field) && shown != nullptr &&
           (field == "access_key" ? is_zero(*shown) : !means_same(view.fields.at(field), *shown));
  };
  return view.live && !is_other("binddn") && !is_other("username") && !is_other("access_key");
}

}  // namespace

kube::Object written_fields(const WriteView& view) {
  const kube::Object& given = object_at(view.item.written, schema::kDeclaredWrite.data);
  // An earlier version took such a request for a secret with two keys, and that one stays.
  const bool is_stored_so =
      view.line.fields.contains("options") && view.line.applied == view.item.digest;
  const bool has_options = kube::at(given, {"options"}).is_object() && !is_stored_so;
  const bool wrapped = view.traits.kv_version == 2 && given.size() == (has_options ? 2 : 1) &&
                       kube::at(given, {"data"}).is_object();
  return wrapped ? kube::object_at(given, {"data"}) : given;
}

void drop_names_of_path(WriteView& view) {
  for (const std::string& name : view.endpoint.parameters) {
    const std::string segment = folded(fmt::format("/{}/", kube::text_at(view.fields, {name})));
    if (!view.endpoint.fields.contains(name) &&
        folded(view.item.name + "/").find(segment) != std::string::npos) {
      view.fields.erase(name);
    }
  }
}

void refer_to_issuers(WriteView& view, const Mount& mount) {
  const std::string& path = view.item.name;
  const auto reference = [&](std::string_view name) {
    const std::string named =
        fmt::format("{}/{}/{}", mount.path, path.ends_with("config/keys") ? "key" : "issuer", name);
    return name.starts_with('$') ? std::string(name)
                                 : Reference{false, name == "self" ? path : named}.text();
  };
  if (const std::string name(kube::text_at(view.fields, {"default"}));
      !name.empty() && is_at(mount, path, "pki ssh", "config/issuers config/keys")) {
    view.fields["default"] = reference(name);
  }
  if (const auto names = words_of(kube::at(view.fields, {"manual_chain"}));
      !names.empty() && is_at(mount, path, "pki", "issuer/+")) {
    kube::json::array& chain = view.fields["manual_chain"].emplace_array();
    for (const std::string& name : names) {
      chain.emplace_back(reference(name));
    }
  }
}

bool may_be_rotated(const WriteView& view, std::string_view field) {
  return is_password(field) && (view.traits.passwords == Passwords::Rotated ||
                                view.traits.passwords == Passwords::RotatedAndReplaced);
}

bool is_kept(const WriteView& view, const std::string& field) {
  const bool may_be_chosen = is_password(field) && view.traits.passwords == Passwords::Kept &&
                             !view.generated.contains(field);
  return has_the_account(view) && !view.record.sent.contains(field) &&
         (may_be_chosen || may_be_rotated(view, field));
}

std::optional<Outcome> withhold_passwords(const WriteView& view, WriteStep& step) {
  const Record& record = view.record;
  for (const auto& [key, wanted] : view.fields) {
    const std::string field(key);
    if (!is_password(field) || view.traits.passwords == Passwords::Replaced) {
      continue;
    }
    const std::string hash = view.hash_of(field, wanted);
    const bool rotated = record.rotated.contains(hash);
    const bool has_it = is_kept(view, field) || (view.live && has_hash(record.sent, field, hash));
    const bool may_be_left_out = has_it && view.traits.passwords == Passwords::Rotated;
    const bool is_asked_for = view.live ? view.is_revised() : record.revision != view.revision();
    const bool is_sent_anyway = is_asked_for && !rotated && !may_be_left_out;
    if (!is_sent_anyway && has_it && view.traits.passwords != Passwords::RotatedAndReplaced) {
      step.body.erase(field);
      continue;
    }
    if (!is_sent_anyway && (has_it || record.used.contains(hash))) {
      return told("PasswordRotated",
                  "The request would have to carry {}, which OpenBao {} rotated. Set a new one at "
                  "its source and put that into the Secret{}.",
                  field,
                  rotated ? "has" : "may have",
                  rotated ? "" : ", or give the item a new revision if it still holds");
    }
    step.record.kept.erase(field);
  }
  return std::nullopt;
}

std::optional<Outcome> why_it_would_erase(const WriteView& view, const kube::Object& body) {
  constexpr std::string_view kIsSet = "_set";
  for (const auto& [key, shown] :
       view.traits.kv_version == 0 ? view.live.value_or(kube::Object()) : kube::Object()) {
    const std::string_view field =
        std::string_view(key).substr(0, key.size() - std::min(key.size(), kIsSet.size()));
    if (key.ends_with(kIsSet) && shown == true && view.endpoint.fields.contains(field) &&
        !body.contains(field)) {
      return told("ValueMissing",
                  "OpenBao has a {0}, which this write would erase. Add it to dataFrom, or write "
                  "{0}: \"\" in data.",
                  field);
    }
  }
  return std::nullopt;
}

std::optional<Outcome> why_part_contradicts(const WriteView& view, std::string_view whole) {
  for (const auto& own : object_at(view.item.written, schema::kDeclaredWrite.data)) {
    for (const auto& other : view.of_relatives) {
      if (!whole.empty() && without_token_prefix(own.key()) == without_token_prefix(other.key()) &&
          !means_same(own.value(), other.value())) {
        return told("ItemDeclaredTwice",
                    "data.{}: the write to {} declares another value. Remove one of the two.",
                    std::string_view(own.key()),
                    whole);
      }
    }
  }
  return std::nullopt;
}

std::vector<std::string> added_policies(const WriteView& view) {
  std::vector<std::string> names;
  for (const std::string_view field : {"token_policies", "policies"}) {
    const bool grants =
        view.item.name.starts_with("auth/") || view.item.name.starts_with("identity/");
    const kube::json::value* shown = shown_value(view, field);
    const auto has = shown == nullptr ? std::vector<std::string>() : words_of(*shown);
    for (const std::string& name : words_of(kube::at(view.fields, {field}))) {
      if (grants && std::ranges::count(has, folded(name), folded) == 0 &&
          name.find("{{") == std::string::npos && !view.from_secrets.contains(std::string(field))) {
        names.push_back(folded(name));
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
  // Where OpenBao has escaped a character, the pieces beside it are too short to be found.
  const auto is_in_word = [message](std::size_t at) {
    return message[at] != ' ' && (message[at] != '"' || (at > 0 && message[at - 1] == '\\'));
  };
  for (std::size_t at = 1; at < message.size(); ++at) {
    hidden[at] = hidden[at] || (hidden[at - 1] && is_in_word(at));
  }
  for (std::size_t at = message.size(); at-- > 1;) {
    hidden[at - 1] = hidden[at - 1] || (hidden[at] && is_in_word(at - 1));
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
