#include "brought_keys.hpp"

#include "../secrets.hpp"
#include "../ways.hpp"
#include "startup_secrets.hpp"

#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

constexpr std::chrono::seconds kKeysPoll{10};
constexpr std::string_view kPreviousKeyField = "spec.unseal.static.previousKeySecretRef";

std::optional<std::string> from_hex(std::string_view text) {
  const auto digit = [](char c) {
    return std::string_view("0123456789abcdef").find(static_cast<char>(c | 0x20));
  };
  std::string bytes;
  for (std::size_t at = 0; at + 1 < text.size(); at += 2) {
    const auto high = digit(text[at]);
    const auto low = digit(text[at + 1]);
    if (high > 15 || low > 15) {
      return std::nullopt;
    }
    bytes.push_back(static_cast<char>(high * 16 + low));
  }
  return bytes;
}

void note_no_key(Pass& pass,
                 std::string_view field,
                 const std::string& name,
                 std::string_view why,
                 bool exists = true) {
  pass.problem(stalling(
      "SealCredentialsInvalid",
      fmt::format("Secret {} of {} {}. It needs {} bytes under \"key\", raw or in hex or base64.",
                  name,
                  field,
                  why,
                  kSealKeyBytes),
      {exists ? way::repair("secret/" + name) : way::create_secret(name, "key"),
       way::edit(std::string(field), "If it names the wrong Secret")}));
  pass.poll_after(kKeysPoll);
}

/// What the Secret has under "key". Nothing: noted.
async::Task<std::optional<Sensitive<std::string>>> read_key(Pass& pass,
                                                            std::string_view field,
                                                            std::string name) {
  const auto found = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
  if (!found && !found.is(ErrorKind::NotFound)) {
    pass.failed(found.error(), fmt::format("Secret {} could not be read", name));
    co_return std::nullopt;
  }
  auto text = found ? secret_value(*found, "key") : std::nullopt;
  if (!text) {
    note_no_key(pass, field, name, found ? "has no \"key\"" : "does not exist", found.ok());
  } else if (field == kPreviousKeyField && parse_seal_key(*text)) {
    note_startup_secret(pass, describe_startup_secret(*found));  // the servers mount this one
  }
  co_return text;
}

}  // namespace

std::optional<Sensitive<std::string>> parse_seal_key(const Sensitive<std::string>& text) {
  const std::string& given = text.reveal();
  if (given.size() == kSealKeyBytes) {
    return text;
  }
  std::optional<std::string> bytes;
  if (given.size() == 2 * kSealKeyBytes) {
    bytes = from_hex(given);
  } else if (auto decoded = base64_decode(given)) {
    bytes = std::move(decoded).value();
  }
  return bytes && bytes->size() == kSealKeyBytes
             ? std::optional(Sensitive<std::string>(std::move(*bytes)))
             : std::nullopt;
}

async::Task<std::optional<Sensitive<std::string>>> key_to_take(Pass& pass) {
  constexpr std::string_view kField = "spec.unseal.credentialsSecretRef";
  const std::string name(
      text_at(pass.cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name));
  if (name.empty()) {
    auto random = random_seal_key();
    co_return random.empty() ? std::nullopt : std::optional(std::move(random));
  }
  auto text = co_await read_key(pass, kField, name);
  if (!text) {
    co_return std::nullopt;
  }
  auto key = parse_seal_key(*text);
  const std::string& given = text->reveal();
  if (!key && given.ends_with('\n')) {  // the operator copies the key, so a line break does no harm
    key = parse_seal_key(Sensitive<std::string>(given.substr(0, given.size() - 1)));
  }
  if (!key) {
    note_no_key(pass, kField, name, "holds no valid key");
  }
  co_return key;
}

async::Task<bool> has_named_previous(Pass& pass) {
  const std::string name(
      text_at(pass.cluster.spec, schema::kSpec.unseal.static_.previousKeySecretRef.name));
  if (name.empty() || (pass.memory.seal.seen_previous == name && !pass.reads_secrets)) {
    co_return true;
  }
  const auto text = co_await read_key(pass, kPreviousKeyField, name);
  const bool sound = text && parse_seal_key(*text);
  if (text && !sound) {
    note_no_key(pass, kPreviousKeyField, name, "holds no valid key, or one with a line break");
  }
  pass.memory.seal.seen_previous = sound ? name : std::string();
  co_return sound;
}

}  // namespace baokeeper::workload
