#include "baokeeper/workload/image_checks.hpp"

#include "../secrets.hpp"

#include "baokeeper/async/task_group.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// Registries limit how much they are asked, and a thousand clusters may begin in one moment.
constexpr int kAtOnce = 4;
constexpr std::chrono::seconds kFirstPause{15};
constexpr std::chrono::minutes kLongestWait{5};

/// Somebody has to sign the image, or to repair the field: asked less often than one that is away.
async::Duration pause_after(const Error& error, unsigned failures) {
  const bool answered =
      error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::Misconfigured;
  const async::Duration pause = kFirstPause * (1U << std::min(failures, 5U));
  return answered ? async::Duration(kLongestWait) : std::min<async::Duration>(pause, kLongestWait);
}

void add_names(const kube::Object& object, std::vector<std::string>& names) {
  for (const auto& entry : kube::array_at(object, {"imagePullSecrets"})) {
    const auto* secret = entry.if_object();
    std::string name(secret == nullptr ? std::string_view() : kube::text_at(*secret, {"name"}));
    if (!name.empty() && std::find(names.begin(), names.end(), name) == names.end()) {
      names.push_back(std::move(name));
    }
  }
}

}  // namespace

std::string ImageQuestion::id() const {
  return fmt::format(
      "{} {} {} {}", image, policy.key_id(), policy.ca_secret, fmt::join(policy.pull_secrets, ","));
}

ImageChecks::ImageChecks(boost::asio::io_context& context,
                         async::Clock& clock,
                         kube::Api& api,
                         registry::Checker* checker)
    : context_(context), clock_(clock), api_(api), checker_(checker), news_(context) {}

async::Task<void> ImageChecks::run(std::function<void(const ClusterKey&)> on_answer) {
  on_answer_ = std::move(on_answer);
  async::TaskGroup others(context_);
  for (int i = 1; i < kAtOnce; ++i) {
    others.spawn("image checks", serve());
  }
  co_await others.close_after(serve());
}

const ImageAnswer* ImageChecks::ask(const ImageQuestion& question, bool now) {
  ImageAnswer& last = answers_[question.cluster][question.id()];
  const bool due = !last.known || (!last.digest && (now || clock_.now() >= last.next_try));
  if (due && !last.asking) {
    last.asking = true;
    waiting_.push_back(question);
    news_.notify_all();
  }
  return last.known ? &last : nullptr;
}

async::Task<void> ImageChecks::serve() {
  for (;;) {
    while (waiting_.empty()) {
      co_await news_.wait();
    }
    const ImageQuestion question = std::move(waiting_.front());
    waiting_.pop_front();
    auto digest = co_await look(question);
    const auto cluster = answers_.find(question.cluster);
    if (cluster == answers_.end()) {
      continue;  // it is gone
    }
    ImageAnswer& last = cluster->second[question.id()];
    last.failures = digest ? 0 : last.failures + 1;
    last.next_try = clock_.now() + (digest ? async::Duration::zero()
                                           : pause_after(digest.error(), last.failures - 1));
    last.digest = std::move(digest);
    last.known = true;
    last.asking = false;
    on_answer_(question.cluster);
  }
}

async::Task<Result<std::string>> ImageChecks::look(ImageQuestion question) {
  if (checker_ == nullptr) {
    co_return make_error(ErrorKind::Misconfigured, "this operator cannot ask registries");
  }
  auto whole = co_await with_secrets(std::move(question));
  CO_RETURN_IF_ERROR(whole);
  co_return co_await checker_->check(std::move(whole).value());
}

/// With the logins that pods have, too, and the CA. A login that is missing is no error: the image
/// may be for everybody.
async::Task<Result<registry::Question>> ImageChecks::with_secrets(ImageQuestion question) {
  const std::string& ns = question.cluster.namespace_;
  std::vector<std::string> names = question.policy.pull_secrets;
  const auto account =
      co_await api_.get(kube::Ref{kube::kServiceAccounts, {ns, question.service_account}});
  if (account) {
    add_names(*account, names);
  }
  registry::Question whole{question.image, question.policy.public_key, {}, {}};
  for (const auto& name : names) {
    const auto secret = co_await api_.get(kube::Ref{kube::kSecrets, {ns, name}});
    if (!secret && !secret.is(ErrorKind::NotFound)) {
      co_return make_error(
          secret.error().kind,
          fmt::format("Secret {} cannot be read: {}", name, secret.error().message));
    }
    for (const char* key : {".dockerconfigjson", ".dockercfg"}) {
      if (auto file = secret ? secret_value(*secret, key) : std::nullopt) {
        whole.login_files.push_back(std::move(*file));
      }
    }
  }
  if (!question.policy.ca_secret.empty()) {
    const auto secret =
        co_await api_.get(kube::Ref{kube::kSecrets, {ns, question.policy.ca_secret}});
    const auto ca = secret ? secret_value(*secret, "ca.crt") : std::nullopt;
    if (!ca) {
      co_return make_error(
          ErrorKind::Unreachable,
          fmt::format("Secret {} (caSecretRef), which is to have the registry's CA "
                      "under ca.crt, cannot be read",
                      question.policy.ca_secret));
    }
    whole.ca_pem = ca->reveal();
  }
  co_return whole;
}

}  // namespace baokeeper::workload
