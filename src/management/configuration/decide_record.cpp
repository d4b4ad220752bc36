// The record of a write, as OpenBao stores it.
#include "../decide_values.hpp"
#include "decide_write.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

namespace baokeeper::management {
namespace {

std::map<std::string, std::string> hashes_in(const kube::Object& stored, std::string_view name) {
  std::map<std::string, std::string> hashes;
  for (const auto& field : kube::object_at(stored, {name})) {
    hashes.emplace(field.key(), kube::text_at(stored, {name, field.key()}));
  }
  return hashes;
}

std::set<std::string> set_in(const kube::Object& stored, std::string_view name) {
  const auto words = words_of(kube::at(stored, {name}));
  return {words.begin(), words.end()};
}

}  // namespace

Record Record::from_json(const kube::Object& stored) {
  return {.exists = kube::flag_at(stored, {"exists"}),
          .uuid = std::string(kube::text_at(stored, {"uuid"})),
          .revision = std::string(kube::text_at(stored, {"revision"})),
          .sent = hashes_in(stored, "sent"),
          .shown = hashes_in(stored, "shown"),
          .used = set_in(stored, "used"),
          .rotated = set_in(stored, "rotated"),
          .pending = kube::flag_at(stored, {"pending"}),
          .never_shown = kube::flag_at(stored, {"never_shown"})};
}

kube::Object Record::to_json() const {
  return {{"exists", exists},
          {"uuid", uuid},
          {"revision", revision},
          {"sent", kube::json::value_from(sent)},
          {"shown", kube::json::value_from(shown)},
          {"used", kube::json::array(used.begin(), used.end())},
          {"rotated", kube::json::array(rotated.begin(), rotated.end())},
          {"pending", pending},
          {"never_shown", never_shown}};
}

Record Record::passwords_only() const {
  return {.revision = revision, .used = used, .rotated = rotated};
}

std::string hash_of_field(std::string_view endpoint,
                          std::string_view field,
                          const kube::json::value& value) {
  constexpr std::size_t kHashDigits = 32;
  return sha256_hex(fmt::format("{}\n{}\n{}", endpoint, field, kube::canonical_text(value)))
      .substr(0, kHashDigits);
}

std::string record_path(std::string_view endpoint) {
  return fmt::format("{}/{}", api::kRecordsMount, sha256_hex(endpoint));
}

}  // namespace baokeeper::management
