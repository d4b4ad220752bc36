#include "baokeeper/kube/object.hpp"

#include <boost/container/small_vector.hpp>

#include <algorithm>

namespace baokeeper::kube {
namespace {

const json::value kNull;

void write_escaped(char c, std::string& out) {
  constexpr std::string_view kNamed = "\"\\\b\f\n\r\t";
  constexpr std::string_view kNames = "\"\\bfnrt";
  constexpr std::string_view kDigits = "0123456789abcdef";
  out += '\\';
  if (const auto named = kNamed.find(c); named != std::string_view::npos) {
    out += kNames[named];
  } else {
    out += c < 0x10 ? "u000" : "u001";
    out += kDigits[static_cast<std::size_t>(c) % kDigits.size()];
  }
}

/// The same bytes as json::serialize gives, on which stored hashes depend. A serializer for each
/// string would cost more than the string.
void write_text(json::string_view text, std::string& out) {
  const auto needs_escape = [](char c) {
    return static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\';
  };
  out += '"';
  for (const char* at = text.begin(); at != text.end();) {
    const char* const plain_end = std::find_if(at, text.end(), needs_escape);
    out.append(at, static_cast<std::size_t>(plain_end - at));
    at = plain_end;
    if (at != text.end()) {
      write_escaped(*at++, out);
    }
  }
  out += '"';
}

void write_canonical(const json::value& value, std::string& out);

void write_canonical(const Object& object, std::string& out) {
  boost::container::small_vector<const json::key_value_pair*, 16> members;
  for (const auto& member : object) {
    members.push_back(&member);
  }
  std::sort(members.begin(), members.end(), [](const auto* a, const auto* b) {
    return a->key() < b->key();
  });
  out += '{';
  for (const auto* member : members) {
    if (member != members.front()) {
      out += ',';
    }
    write_text(member->key(), out);
    out += ':';
    write_canonical(member->value(), out);
  }
  out += '}';
}

void write_canonical(const json::value& value, std::string& out) {
  if (const auto* object = value.if_object()) {
    write_canonical(*object, out);
  } else if (const auto* array = value.if_array()) {
    out += '[';
    for (const auto& element : *array) {
      if (&element != array->data()) {
        out += ',';
      }
      write_canonical(element, out);
    }
    out += ']';
  } else if (const auto* text = value.if_string()) {
    write_text(*text, out);
  } else if (const auto* flag = value.if_bool()) {
    out += *flag ? "true" : "false";
  } else if (const auto* number = value.if_int64()) {
    out += std::to_string(*number);
  } else {
    out += json::serialize(value);
  }
}

/// Members by which Kubernetes merges lists of objects; the first that both sides carry identifies
/// an element. One volume may be mounted twice.
constexpr std::string_view kMergeKeys[] = {"mountPath", "name", "containerPort", "ip", "uid"};

std::string_view merge_key(const json::array& live, const json::array& desired) {
  for (const auto key : kMergeKeys) {
    const auto carries = [key](const json::value& element) {
      return element.is_object() && element.get_object().contains(key);
    };
    if (std::all_of(live.begin(), live.end(), carries) &&
        std::all_of(desired.begin(), desired.end(), carries)) {
      return key;
    }
  }
  return {};
}

bool equal_numbers(const json::value& a, const json::value& b) {
  return a.is_number() && b.is_number() && a.to_number<double>() == b.to_number<double>();
}

bool arrays_match(const json::array& live, const json::array& desired) {
  if (live.size() != desired.size()) {
    return false;
  }
  const std::string_view key = merge_key(live, desired);
  for (std::size_t i = 0; i < desired.size(); ++i) {
    const json::value* counterpart = &live[i];
    if (!key.empty()) {
      const json::value& wanted = desired[i].get_object().at(key);
      const auto found = std::find_if(live.begin(), live.end(), [&](const json::value& element) {
        return element.get_object().at(key) == wanted;
      });
      if (found == live.end()) {
        return false;
      }
      counterpart = &*found;
    }
    if (!contains(*counterpart, desired[i])) {
      return false;
    }
  }
  return true;
}

}  // namespace

ObjectKey key_of(const Object& object) {
  return {std::string(text_at(object, {"metadata", "namespace"})),
          std::string(text_at(object, {"metadata", "name"}))};
}

std::string_view uid_of(const Object& object) { return text_at(object, {"metadata", "uid"}); }

std::string_view resource_version_of(const Object& object) {
  return text_at(object, {"metadata", "resourceVersion"});
}

std::string_view label_of(const Object& object, std::string_view label) {
  return text_at(object, {"metadata", "labels", label});
}

std::string_view annotation_of(const Object& object, std::string_view annotation) {
  return text_at(object, {"metadata", "annotations", annotation});
}

bool is_deleting(const Object& object) {
  return !text_at(object, {"metadata", "deletionTimestamp"}).empty();
}

std::string_view controller_uid_of(const Object& object) {
  for (const auto& owner : array_at(object, {"metadata", "ownerReferences"})) {
    const auto* reference = owner.if_object();
    if (reference != nullptr && flag_at(*reference, {"controller"})) {
      return text_at(*reference, {"uid"});
    }
  }
  return {};
}

std::string canonical_text(const json::value& value) {
  std::string text;
  write_canonical(value, text);
  return text;
}

std::string canonical_text(const Object& object) {
  std::string text;
  write_canonical(object, text);
  return text;
}

bool same(const Object& a, const Object& b) {
  const auto is_in_b = [&b](const auto& member, const auto& at_same_place) {
    // A copy has its members in the same order, which saves the search.
    const auto* counterpart =
        member.key() == at_same_place.key() ? &at_same_place.value() : b.if_contains(member.key());
    return counterpart != nullptr && same(member.value(), *counterpart);
  };
  return std::equal(a.begin(), a.end(), b.begin(), b.end(), is_in_b);
}

bool same(const json::value& a, const json::value& b) {
  if (a.is_object() && b.is_object()) {
    return same(a.get_object(), b.get_object());
  }
  if (a.is_array() && b.is_array()) {
    const auto& elements = a.get_array();
    const auto& others = b.get_array();
    return std::equal(elements.begin(),
                      elements.end(),
                      others.begin(),
                      others.end(),
                      [](const auto& x, const auto& y) { return same(x, y); });
  }
  return a == b;
}

bool contains(const Object& live, const Object& desired) {
  return std::all_of(desired.begin(), desired.end(), [&live](const auto& member) {
    const auto* counterpart = live.if_contains(member.key());
    return contains(counterpart == nullptr ? kNull : *counterpart, member.value());
  });
}

bool contains(const json::value& live, const json::value& desired) {
  if (const auto* wanted = desired.if_object()) {
    const auto* has = live.if_object();
    if (has == nullptr) {
      // Absent and empty mean the same in Kubernetes.
      return wanted->empty() && live.is_null();
    }
    return contains(*has, *wanted);
  }
  if (const auto* wanted = desired.if_array()) {
    const auto* has = live.if_array();
    if (has == nullptr) {
      return wanted->empty() && live.is_null();
    }
    return arrays_match(*has, *wanted);
  }
  return live == desired || equal_numbers(live, desired) ||
         (live.is_null() && desired.is_string() && desired.get_string().empty());
}

json::value parse_or_null(std::string_view text, json::storage_ptr storage) {
  json::parse_options options;
  options.max_depth = 128;
  boost::system::error_code error;
  return json::parse(text, error, std::move(storage), options);  // null after an error
}

}  // namespace baokeeper::kube
