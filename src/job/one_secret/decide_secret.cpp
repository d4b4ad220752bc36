#include "decide_secret.hpp"

#include "raw_json.hpp"

#include "baokeeper/base/hash.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::job {
namespace {

void compare_keys(const KvReading& old, const KvReading& now, api::SecretOutcome& secret) {
  const auto before = raw_members(old.data.reveal());
  const auto today = raw_members(now.data.reveal());
  for (const auto& [name, value] : before) {
    const auto found = today.find(name);
    if (found == today.end()) {
      secret.added.push_back(name);
    } else if (found->second != value) {
      secret.changed.push_back(name);
    }
  }
  for (const auto& member : today) {
    if (!before.contains(member.first)) {
      secret.removed.push_back(member.first);
    }
  }
}

}  // namespace

api::SecretOutcome compare_secret(std::string path, const KvReading& old, const KvReading& now) {
  using Kind = KvReading::Kind;
  api::SecretOutcome secret;
  secret.path = std::move(path);
  if (now.kind == Kind::Denied) {
    secret.state = api::SecretState::Forbidden;
    secret.obstacle = now.needs_approval ? kReadNeedsApproval : "";
    return secret;
  }
  if (old.kind != Kind::Present) {
    secret.state = api::SecretState::DeletedThen;
    return secret;
  }
  secret.stamp = sha256_hex(fmt::format("{}\n{}", now.version, now.data.reveal()));
  compare_keys(old, now, secret);
  if (now.kind != Kind::Present) {
    secret.state = api::SecretState::Missing;
  } else if (!secret.added.empty() || !secret.changed.empty() || !secret.removed.empty()) {
    secret.state = api::SecretState::Differs;
  }
  if (now.kind == Kind::NoMount) {
    secret.obstacle = "Its mount is gone. Enable a KV engine there again, or use --print.";
  }
  if (now.version > 0 && old.version > 0 && now.custom_metadata != old.custom_metadata) {
    secret.notes.emplace_back("Its custom metadata was different then. It stays as it is now.");
  }
  return secret;
}

}  // namespace baokeeper::job
