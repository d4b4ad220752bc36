#include "questions.hpp"

#include "../job/mounted_secrets.hpp"
#include "../lock/read_live.hpp"
#include "observe.hpp"

#include "baokeeper/api/labels.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/restore_job.hpp"
#include "baokeeper/servers/read.hpp"

#include <fmt/format.h>

namespace baokeeper::operations::restore {

async::Task<Result<Observation>> ask_before(kube::Api& api,
                                            std::shared_ptr<const api::Restore> restore,
                                            std::shared_ptr<const api::Cluster> cluster,
                                            Observation seen) {
  const auto target = restore->source().target;
  MountedSecret credentials{target.credentials_secret,
                            "spec.source.target.credentialsSecretRef",
                            credential_keys(target)};
  auto trouble = co_await ask_secret(
      api, restore->key.namespace_, std::move(credentials), kRestoreSecretReasons);
  // That of a cluster of its own was made with it.
  if (!trouble && !restore->fresh()) {
    trouble = co_await ask_secret(
        api,
        restore->key.namespace_,
        MountedSecret{
            api::restore_token_secret(*restore, *cluster), "spec.tokenSecretRef", {{"token"}}},
        kRestoreSecretReasons);
  }
  if (trouble && trouble->passing) {
    co_return make_error(ErrorKind::Unreachable, std::move(trouble->message));
  }
  if (trouble) {
    seen.secret = api::FieldProblem{trouble->field, trouble->reason, std::move(trouble->message)};
  }
  if (const std::string name = restore->given_account(); !seen.secret && !name.empty()) {
    const kube::Ref ref{kube::kServiceAccounts, {restore->key.namespace_, name}};
    const auto account = co_await api.get(ref);
    if (account.is(ErrorKind::NotFound)) {  // the Job would wait for it without a word
      seen.secret = api::FieldProblem{
          "spec.serviceAccountName",
          "RestoreAccountMissing",
          fmt::format("spec.serviceAccountName: there is no ServiceAccount {} in namespace {}. "
                      "Create it, or leave the field out",
                      name,
                      ref.key.namespace_)};
    }
  }
  if (seen.cluster->lock) {
    seen.lock_holder =
        co_await lock::ask_holder(api, cluster->key.namespace_, seen.cluster->lock->holder);
  }
  co_return seen;
}

async::Task<Result<Observation>> ask_job(kube::Api& api,
                                         std::shared_ptr<const api::Restore> restore,
                                         std::shared_ptr<const api::Cluster> cluster,
                                         bool made,
                                         Observation seen) {
  const auto job = co_await api.get(
      kube::Ref{kube::kJobs, {cluster->key.namespace_, resources::restore_job_name(*restore)}});
  kube::ListOptions options;
  options.label_selector = fmt::format("{}={},{}={}",
                                       api::kInstanceLabel,
                                       cluster->key.name,
                                       api::kComponentLabel,
                                       api::kRestoreComponent);
  const auto pods = co_await api.list(kube::kPods, cluster->key.namespace_, std::move(options));
  if (!job && !job.is(ErrorKind::NotFound)) {
    co_return job.error();
  }
  CO_RETURN_IF_ERROR(pods);
  read_restore_job(*restore, *cluster, made, job ? &job.value() : nullptr, pods->items, seen);
  co_return seen;
}

async::Task<void> measure_followers(const servers::Sources& sources,
                                    const kube::Store& store,
                                    std::shared_ptr<const api::Cluster> cluster,
                                    servers::Endpoints servers,
                                    const Membership& answers,
                                    Memory& memory) {
  servers::ServerSet set;
  set.pods = servers::pods_of(store, cluster->key, api::stateful_set_name(*cluster));
  std::erase_if(set.pods, [&answers, &memory](const auto& entry) {
    const auto answer = answers.servers.find(entry.first);
    return answer == answers.servers.end() || !answer->second.answered || answer->second.sealed ||
           memory.access.commits.contains(entry.second.start());
  });
  const auto leader = only_leader(answers.servers);
  if (answers.raft && leader && !set.pods.empty()) {
    const auto index = co_await commit_now(sources, cluster, servers.at(*leader), memory.access);
    if (index) {
      memory.access.note_commit(set, *index);
    }
  }
}

}  // namespace baokeeper::operations::restore
