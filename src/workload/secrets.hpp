// Secrets by name: read, made once, never taken over from somebody else. Shared by the steps that
// need one.
#pragma once

#include "pass.hpp"

#include "baokeeper/base/reason.hpp"
#include "baokeeper/resources/secrets.hpp"

#include <string>

namespace baokeeper::workload {

/// Of the static seal's key.
inline constexpr std::size_t kSealKeyBytes = 32;

struct SecretRead {
  enum class State { Missing, Ours, Foreign, Failed };
  State state = State::Failed;
  kube::Object object;
};

/// GET. A failure is noted on the pass.
async::Task<SecretRead> read_secret(Pass& pass, std::string name);

/// Creates `desired` if no Secret of that name exists. Ours: it was made now, `object` is the
/// answer. Missing: the name is taken (read it). An answer that was lost counts as a failure; the
/// next pass reads what came of it.
async::Task<SecretRead> create_secret(Pass& pass, resources::Desired desired);

/// Whether Secrets that pods mount are to be read now, because a pod has a node and its server does
/// not start, and nobody says why: the kubelet tells of a missing Secret in Events alone. Wakes the
/// pass when that will have lasted for a moment.
bool pods_await_files(Pass& pass);
/// They were there a moment ago, so that no pod waits for them.
void saw_secrets(Pass& pass);

/// Sees to it that nobody but the deletion step takes a Secret of ours that data depends on:
/// neither the garbage collector (older versions, and other operators of this API, gave it an
/// owner), nor who prunes by label (resources/unowned.hpp). Sends nothing when all is well. A
/// failure is noted on the pass. False: its owner is still there.
async::Task<bool> keep_secret(Pass& pass, kube::Object secret);

/// Deletes exactly this Secret of ours. False: not done, which is noted. `reason`: for the audit
/// log.
async::Task<bool> drop_secret(Pass& pass, kube::Object secret, Reason reason = "UnsealKeyReplaced");

/// Notes that the Secret `name` belongs to somebody else.
void note_foreign(Pass& pass, const std::string& kind, const std::string& name);

/// For the static seal; empty where the machine has no random bytes.
Sensitive<std::string> random_seal_key();

/// The decoded value of a key in `data`, or nothing when it is absent or not base64.
std::optional<Sensitive<std::string>> secret_value(const kube::Object& secret,
                                                   std::string_view key);

}  // namespace baokeeper::workload
