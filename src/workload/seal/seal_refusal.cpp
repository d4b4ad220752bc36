#include "seal_refusal.hpp"

#include "../rollout/restart_pod.hpp"
#include "../ways.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/seal.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {
namespace {

/// Another one where the server was asked with another spec, Secret or pod. Nothing: not known now.
async::Task<std::optional<std::string>> attempt_of(Pass& pass, std::string pod_uid) {
  const std::string name = api::seal_secret_name(pass.cluster);
  std::string version;
  if (!name.empty()) {
    const auto secret = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
    if (!secret && !secret.is(ErrorKind::NotFound)) {
      pass.failed(secret.error(), fmt::format("Secret {} could not be read", name));
      co_return std::nullopt;
    }
    version = secret ? kube::resource_version_of(*secret) : std::string_view();
  }
  co_return fmt::format("{}/{}/{}", pass.cluster.generation, version, pod_uid);
}

void tell(Pass& pass) {
  const auto secret = text_at(pass.cluster.spec, schema::kSpec.unseal.credentialsSecretRef.name);
  pass.problem(stalling(
      "InitializationFailed",
      "The initialization failed, because the seal of spec.unseal does not work: " +
          excerpt(pass.workload.seal_refusal, 170),
      {way::edit("spec.unseal", secret.empty() ? "" : fmt::format("If Secret {} is right", secret)),
       way::delete_pods({api::pod_name(pass.cluster, 0)},
                        "If the cause was elsewhere, and is gone")}));
  pass.poll_after(std::chrono::seconds{10});
}

}  // namespace

bool is_seal_refusal(const Error& why) {
  return why.http_status == 400 && !seal_refusal_in(why.message).empty();
}

std::string seal_refusal_in(std::string_view words) {
  const auto begin = words.rfind("failed to store keys");
  return begin == std::string_view::npos
             ? std::string()
             : std::string(words.substr(begin, words.find('\n', begin) - begin));
}

async::Task<void> note_seal_refusal(Pass& pass, std::string pod_uid, std::string words) {
  const auto attempt = co_await attempt_of(pass, std::move(pod_uid));
  pass.workload.seal_refusal = std::move(words);
  pass.workload.seal_refused_attempt = attempt.value_or("");
  tell(pass);
}

void forget_seal_refusal(Pass& pass) {
  pass.workload.seal_refusal.clear();
  pass.workload.seal_refused_attempt.clear();
}

async::Task<bool> is_still_refused(Pass& pass, std::string pod_uid) {
  if (pass.workload.seal_refusal.empty()) {
    co_return false;
  }
  const auto attempt = co_await attempt_of(pass, std::move(pod_uid));
  const bool same = !attempt || *attempt == pass.workload.seal_refused_attempt;
  if (same) {
    tell(pass);
  }
  co_return same;
}

async::Task<void> end_seal_refusal(Pass& pass) {
  forget_seal_refusal(pass);
  const Observation& seen = pass.observe();
  for (const auto& [ordinal, pod] : seen.pods) {
    if (ordinal > 0 && !pod.deleting) {
      co_await try_restart(pass,
                           api::Action::Repair,
                           pod,
                           fmt::format("{} was started with what the seal refused.", pod.name));
    }
  }
}

}  // namespace baokeeper::workload
