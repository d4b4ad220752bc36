#include "secrets.hpp"

#include "ways.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/resources/unowned.hpp"

#include <fmt/format.h>
#include <openssl/rand.h>

namespace baokeeper::workload {
namespace {

/// Most pods have their volumes and their first container in less.
constexpr std::chrono::seconds kTimeToMount{2};
/// A volume that a cloud attaches, or an image, takes longer: so often it is asked again.
constexpr std::chrono::seconds kNextLook{20};

/// A container that has run before has its files: they stay mounted as long as the pod lives.
bool starts_silently(const PodView& pod) {
  const bool ran = pod.restarts > 0 || pod.last_exit;
  return !ran && !pod.node.empty() && !pod.running && !pod.ready && !pod.deleting && !pod.failed &&
         !pod.waits_for_name && pod.waiting_reason.empty();
}

}  // namespace

bool pods_await_files(Pass& pass) {
  const Observation& seen = pass.observe();
  bool waiting = false;
  for (const auto* pods : {&seen.pods, &seen.green.pods}) {
    for (const auto& [ordinal, pod] : *pods) {
      const auto age = seen.now - pod.created_at;
      if (starts_silently(pod) && age < kTimeToMount) {
        pass.requeue_after(kTimeToMount - age);
      } else if (starts_silently(pod)) {
        waiting = true;
      }
    }
  }
  const async::TimePoint now = pass.services.clock.now();
  if (!waiting) {
    return false;
  }
  pass.poll_after(kNextLook);
  if (now < pass.memory.next_secrets_look) {
    return false;
  }
  saw_secrets(pass);
  return true;
}

void saw_secrets(Pass& pass) {
  pass.memory.next_secrets_look = pass.services.clock.now() + kNextLook;
}

async::Task<SecretRead> read_secret(Pass& pass, std::string name) {
  const std::string what = "Secret " + name + " could not be read";
  const kube::Ref ref = pass.ref(kube::kSecrets, std::move(name));
  kube::Ref asked = ref;
  auto answer = co_await pass.services.api.get(std::move(asked));
  if (answer) {
    kube::Object live = std::move(answer).value();
    asked = ref;
    answer = co_await take_over(pass, std::move(asked), std::move(live));
  }
  SecretRead read;
  if (answer) {
    read.state = is_ours(answer.value(), pass.cluster) ? SecretRead::State::Ours
                                                       : SecretRead::State::Foreign;
    read.object = std::move(answer).value();
  } else if (answer.is(ErrorKind::NotFound)) {
    read.state = SecretRead::State::Missing;
  } else {
    pass.failed(answer.error(), what);
  }
  co_return read;
}

async::Task<SecretRead> create_secret(Pass& pass, resources::Desired desired) {
  SecretRead made;
  const std::string what = desired.ref.text() + " could not be created";
  auto answer = co_await pass.create(desired.ref, std::move(desired.body));
  if (answer) {
    made.state = SecretRead::State::Ours;
    made.object = std::move(answer).value();
  } else if (answer.is(ErrorKind::AlreadyExists)) {
    made.state = SecretRead::State::Missing;
  } else {
    pass.failed(answer.error(), what);
  }
  co_return made;
}

async::Task<bool> keep_secret(Pass& pass, kube::Object secret) {
  const bool owned = !kube::array_at(secret, {"metadata", "ownerReferences"}).empty();
  kube::Object metadata = resources::pruning_patch(secret);
  if (!owned && metadata.empty()) {
    co_return true;
  }
  const std::string name = kube::key_of(secret).name;
  metadata["uid"] = kube::uid_of(secret);
  metadata["resourceVersion"] = kube::resource_version_of(secret);
  if (owned) {
    metadata["ownerReferences"] = nullptr;
    // Without an owner it is ours by this label.
    kube::make_at(metadata, {"labels"})[api::kClusterLabel] = pass.cluster.key.name;
  }
  kube::Object patch;
  patch["metadata"] = std::move(metadata);
  const auto written = co_await pass.patch(pass.ref(kube::kSecrets, name), std::move(patch));
  if (!written && !written.is(ErrorKind::NotFound)) {
    pass.failed(written.error(),
                "Secret " + name + " could not be protected from deletion by others");
    pass.memory.labels_refused = pass.memory.labels_refused || !owned;
    co_return !owned;  // without an owner the cluster can go on
  }
  co_return true;
}

async::Task<bool> drop_secret(Pass& pass, kube::Object secret, Reason reason) {
  const std::string name = kube::key_of(secret).name;
  kube::DeleteOptions options;
  options.uid = kube::uid_of(secret);
  const auto gone =
      co_await pass.services.api.remove(pass.ref(kube::kSecrets, name), std::move(options));
  if (!gone.is(ErrorKind::Cancelled)) {  // also without an answer: it may be gone
    pass.audit("SecretDeleted", {{"secret", name}, {"reason", reason}});
  }
  if (!gone && !gone.is(ErrorKind::NotFound)) {
    pass.failed(gone.error(), "Secret " + name + " could not be deleted");
    co_return false;
  }
  co_return true;
}

void note_foreign(Pass& pass, const std::string& kind, const std::string& name) {
  const bool named_after_account =
      !text_at(pass.cluster.spec, schema::kSpec.serviceAccount.name).empty() &&
      (name == api::role_name(pass.cluster) || name == api::role_binding_name(pass.cluster));
  const std::string object = lower(kind) + "/" + name;
  pass.problem(stalling(
      "ForeignObject",
      fmt::format(
          "The operator needs the name of {} {}, which exists and does not belong to this cluster.",
          kind,
          name),
      {way::remove(object, "Only if nothing else needs it"),
       named_after_account
           ? way::edit("spec.serviceAccount.name", "Or, to give this cluster an account of its own")
           : way::repair(object, "Or give the OpenBaoCluster another name")}));
}

Sensitive<std::string> random_seal_key() {
  std::string key(kSealKeyBytes, '\0');
  if (RAND_bytes(reinterpret_cast<unsigned char*>(key.data()), static_cast<int>(key.size())) != 1) {
    return {};
  }
  return Sensitive<std::string>(std::move(key));
}

std::optional<Sensitive<std::string>> secret_value(const kube::Object& secret,
                                                   std::string_view key) {
  const auto text = kube::text_at(secret, {"data", key});
  if (text.empty()) {
    return std::nullopt;
  }
  auto decoded = base64_decode(text);
  if (!decoded) {
    return std::nullopt;
  }
  return Sensitive<std::string>(std::move(decoded).value());
}

}  // namespace baokeeper::workload
