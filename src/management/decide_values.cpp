// What OpenBao shows: the meaning of a value, and the mounts in a namespace's two lists. One mount
// is never asked for, because OpenBao answers with its parent for a path below one. Pure.
#include "decide_values.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <set>

namespace baokeeper::management {
namespace {

using kube::json::value;

std::string scalar_text(const value& one) {
  if (const auto* text = one.if_string()) {
    return trimmed(*text);
  }
  if (const auto* number = one.if_double()) {
    return fmt::format("{}", *number);
  }
  return one.is_null() ? std::string() : kube::canonical_text(one);
}

/// Durations in seconds, and a range of one address as that address.
std::string normal_form(std::string text) {
  constexpr int kHoursOfADay = 24;
  const bool in_days = text.ends_with('d');
  const auto duration = parse_duration(in_days ? text.substr(0, text.size() - 1) + "h" : text);
  if (duration) {
    const double seconds = std::chrono::duration<double>(*duration).count();
    return fmt::format("{}", in_days ? seconds * kHoursOfADay : seconds);
  }
  const std::string_view whole = text.find(':') == std::string::npos ? "/32" : "/128";
  if (text.ends_with(whole)) {
    text.resize(text.size() - whole.size());
  }
  return text;
}

std::set<std::string> word_set(const value& list) {
  std::set<std::string> words;
  for (std::string& word : words_of(list)) {
    words.insert(normal_form(std::move(word)));
  }
  return words;
}

bool is_nothing(const value& one) {
  return one.is_object() ? one.get_object().empty() : words_of(one).empty();
}

}  // namespace

std::vector<std::string> words_of(const value& value) {
  std::vector<std::string> words;
  if (const auto* list = value.if_array()) {
    for (const auto& element : *list) {
      words.push_back(scalar_text(element));
    }
  } else {
    const std::string text = scalar_text(value);
    for (std::size_t begin = 0; begin < text.size();) {
      const std::size_t end = std::min(text.find(',', begin), text.size());
      words.push_back(trimmed(std::string_view(text).substr(begin, end - begin)));
      begin = end + 1;
    }
  }
  std::erase(words, std::string());
  return words;
}

std::string meaning_of(const value& shown) {
  return shown.is_object() ? kube::canonical_text(shown) : fmt::format("{}", word_set(shown));
}

bool is_zero(const value& value) {
  return is_nothing(value) || (!value.is_structured() && (scalar_text(value) == "false" ||
                                                          normal_form(scalar_text(value)) == "0"));
}

std::chrono::seconds seconds_in(const value& value) {
  const auto duration = parse_duration(normal_form(scalar_text(value)) + "s");
  return duration ? std::chrono::floor<std::chrono::seconds>(*duration) : std::chrono::seconds();
}

bool shows_all(const kube::Object& wanted, const kube::Object& shown) {
  return std::ranges::all_of(wanted, [&shown](const auto& field) {
    return means_same(field.value(), kube::at(shown, {field.key()}));
  });
}

bool means_same(const value& wanted, const value& shown) {
  if (is_nothing(wanted) && is_nothing(shown)) {
    return true;
  }
  if (wanted.is_object() || shown.is_object()) {
    return wanted.is_object() && shown.is_object() &&
           wanted.get_object().size() == shown.get_object().size() &&
           std::ranges::all_of(wanted.get_object(), [&shown](const auto& field) {
             const value* other = shown.get_object().if_contains(field.key());
             return other != nullptr && means_same(field.value(), *other);
           });
  }
  if (wanted.is_array() || shown.is_array()) {
    // A text can also stand for a list of one, such as an SQL statement with commas.
    const auto whole = [](const value& one) {
      return one.is_array() ? one : value(kube::json::array{one});
    };
    return word_set(wanted) == word_set(shown) || word_set(whole(wanted)) == word_set(whole(shown));
  }
  if (wanted.is_bool() && shown == (wanted.get_bool() ? "1" : "0")) {
    return true;  // so it is kept in a map of texts
  }
  return normal_form(scalar_text(wanted)) == normal_form(scalar_text(shown));
}

int Mount::kv_version() const {
  if (type() != "kv" && type() != "generic") {  // old mounts keep its former name
    return 0;
  }
  return kube::text_at(entry, {"options", "version"}) == "2" ? 2 : 1;
}

Mounts::Mounts(const kube::Object& secrets, const kube::Object& auth) {
  for (const auto* list : {&secrets, &auth}) {
    for (const auto& member : *list) {
      std::string path = (list == &auth ? "auth/" : "") + std::string(member.key());
      if (member.value().is_object() && path.ends_with('/')) {
        path.pop_back();
        mounts_[path] = {path, member.value().get_object()};
      }
    }
  }
}

const Mount* Mounts::at(std::string_view path) const {
  const auto found = mounts_.find(path);
  return found == mounts_.end() ? nullptr : &found->second;
}

const Mount* Mounts::serving(std::string_view path) const {
  for (auto end = path.find('/'); end != std::string_view::npos; end = path.find('/', end + 1)) {
    if (const Mount* mount = at(path.substr(0, end))) {
      return mount;
    }
  }
  return nullptr;
}

const Mount* Mounts::with_uuid(std::string_view uuid) const {
  const auto found =
      std::ranges::find_if(mounts_, [uuid](const auto& one) { return one.second.uuid() == uuid; });
  return uuid.empty() || found == mounts_.end() ? nullptr : &found->second;
}

std::string mount_endpoint(std::string_view path) {
  return fmt::format("sys/{}{}", path.starts_with("auth/") ? "" : "mounts/", path);
}

}  // namespace baokeeper::management
