#include "baokeeper/tenants/tenants.hpp"

#include "baokeeper/async/backoff.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/kube/list_whole.hpp"
#include "baokeeper/status/workload_status.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::tenants {
namespace {

/// No watch tells of a new namespace, or of a quota that somebody changed.
constexpr std::chrono::seconds kTenantRetry{55};
constexpr std::chrono::seconds kTenantRepair = std::chrono::minutes{5};

/// The Go operator's name: what it applied for a tenant is ours then, and the other way round.
kube::WriteOptions as_provisioner() { return {.field_manager = "openbao-provisioner"}; }

std::string digest_of_part(const kube::Object& wanted, const kube::Object& live) {
  return sha256_hex(kube::canonical_text(wanted) + kube::canonical_text(kube::at(live, {"spec"})) +
                    kube::canonical_text(kube::at(live, {"subjects"})));
}

/// Trouble that passes is no verdict: the status stays as it is.
Result<TenantVerdict> verdict_of(const kube::Object& tenant, std::string_view what, Error error) {
  if (is_transient(error.kind) || error.kind == ErrorKind::Conflict) {
    return error;
  }
  return refused_tenant(tenant, what, error);
}

void log_tenant_trouble(const Error& error) {
  telemetry::log(telemetry::Level::Warning,
                 "The operator could not finish its work for OpenBaoTenants, and tries again",
                 {{"reason", error.shown_reason()}, {"error", error.message}});
}

}  // namespace

Tenants::Tenants(kube::Api& api,
                 async::Clock& clock,
                 TenantOptions options,
                 std::function<void(workload::Notice)> notify,
                 std::function<bool()> may_write)
    : api_(api),
      clock_(clock),
      options_(std::move(options)),
      notify_(std::move(notify)),
      may_write_(std::move(may_write)) {}

async::Task<void> Tenants::run() {
  async::Backoff backoff({std::chrono::seconds{5}, std::chrono::minutes{5}});
  while (true) {
    while (!may_write_()) {  // a standby's turn comes with leadership
      co_await clock_.sleep_for(std::chrono::seconds{1});
    }
    const auto done = co_await work_and_watch();
    if (!done && options_.tenants != TenantWork::None) {
      log_tenant_trouble(done.error());
    }
    // The pause also limits what somebody costs who edits a tenant without end.
    const async::Duration pause = done ? std::chrono::seconds{1} : backoff.next(clock_.now());
    co_await clock_.sleep_for(pause);
  }
}

/// Ends when a tenant has changed, or when it is time to look again.
async::Task<Result<Done>> Tenants::work_and_watch() {
  auto listed =
      co_await kube::list_whole(api_, kube::kOpenBaoTenants, options_.watch_namespace, "");
  CO_RETURN_IF_ERROR(listed);
  kube::WatchOptions watch;
  watch.resource_version = listed->resource_version;
  const auto worked = co_await round(std::move(listed->items));
  found_ = {};
  if (!worked) {
    co_return worked;
  }
  const auto longest = unfinished_         ? kTenantRetry
                       : !written_.empty() ? kTenantRepair
                                           : options_.watch_length;
  watch.timeout = std::min(longest, options_.watch_length);
  auto stream = co_await api_.watch(kube::kOpenBaoTenants, options_.watch_namespace, watch);
  CO_RETURN_IF_ERROR(stream);
  while (true) {
    const auto event = co_await stream.value()->next();
    if (!event) {
      const bool regular = event.is(ErrorKind::Unreachable) || event.is(ErrorKind::Timeout);
      co_return regular ? Result<Done>(Done{}) : Result<Done>(event.error());
    }
    if (event->type != kube::WatchEvent::Type::Bookmark) {
      co_return Done{};
    }
  }
}

async::Task<Result<Done>> Tenants::round(std::vector<kube::Object> tenants) {
  unfinished_ = false;
  if (options_.tenants != TenantWork::None) {
    for (const auto& tenant : tenants) {
      co_await end_deletion(tenant);
    }
    const auto seen = co_await look();
    if (!seen) {
      co_return seen;
    }
  }
  std::erase_if(tenants, [](const kube::Object& tenant) { return kube::is_deleting(tenant); });
  const auto verdicts =
      judge_tenants(tenants, options_.tenants, options_.settings.operator_namespace);
  std::set<std::string> prepared;
  for (std::size_t at = 0; at < tenants.size(); ++at) {
    Result<TenantVerdict> verdict = verdicts[at];
    if (verdict->reason == TenantVerdict::Reason::Provisioned) {
      prepared.insert(target_of(tenants[at]));
      verdict = co_await prepare(tenants[at], verdicts[at]);
      unfinished_ |= !verdict || verdict->reason != TenantVerdict::Reason::Provisioned;
    }
    if (verdict) {
      co_await tell(tenants[at], *verdict);
    }
  }
  co_await remove_left_parts(std::move(prepared));
  co_return Done{};
}

/// One list for each kind, however many tenants there are.
async::Task<Result<Done>> Tenants::look() {
  std::vector<TenantPart> parts = tenant_parts();
  if (!options_.settings.tenant_role.empty()) {
    parts.push_back({kube::kRoleBindings, kTenantBinding, {}, {}});
  }
  for (const auto& part : parts) {
    std::string selector(kTenantPartSelector);
    auto listed = co_await kube::list_whole(api_, part.resource, "", std::move(selector));
    CO_RETURN_IF_ERROR(listed);
    for (auto& object : listed->items) {
      kube::Ref ref{part.resource, kube::key_of(object)};
      if (ref.key.name == part.name) {
        found_.parts.emplace(std::move(ref), std::move(object));
      }
    }
  }
  if (options_.tenants == TenantWork::All) {
    std::string selector = restricted_selector();
    const auto listed = co_await kube::list_whole(api_, kube::kNamespaces, "", std::move(selector));
    CO_RETURN_IF_ERROR(listed);
    for (const auto& object : listed->items) {
      found_.restricted.insert(kube::key_of(object).name);
    }
  }
  co_return Done{};
}

/// Gives `verdict` where all went well. One part that is refused does not keep the others away.
async::Task<Result<TenantVerdict>> Tenants::prepare(kube::Object tenant, TenantVerdict verdict) {
  const std::string target = target_of(tenant);
  Result<TenantVerdict> outcome = std::move(verdict);
  for (const auto& part : tenant_parts()) {
    kube::Ref ref{part.resource, {target, std::string(part.name)}};
    kube::Object wanted = render_part(part, tenant);
    const auto written = co_await write_part(std::move(ref), std::move(wanted));
    if (!written) {
      const auto what = fmt::format("the {} of spec.{}", part.resource.kind, name_of(*part.field));
      outcome = verdict_of(tenant, what, written.error());
    }
    if (written.is(ErrorKind::NotFound)) {
      co_return outcome;
    }
  }
  if (!options_.settings.tenant_role.empty()) {
    kube::Ref ref{kube::kRoleBindings, {target, std::string(kTenantBinding)}};
    kube::Object wanted = render_binding(tenant, options_.settings);
    const auto written = co_await write_part(std::move(ref), std::move(wanted));
    if (!written) {
      outcome = verdict_of(tenant, "the RoleBinding of the operator", written.error());
    }
  }
  if (options_.tenants == TenantWork::All && !found_.restricted.contains(target)) {
    kube::Ref ref{kube::kNamespaces, {"", target}};
    const auto labelled =
        co_await api_.merge_patch(std::move(ref), restricted_labels(), as_provisioner());
    if (!labelled) {
      outcome = verdict_of(tenant, "the Pod Security labels of the namespace", labelled.error());
    }
  }
  co_return outcome;
}

async::Task<Result<Done>> Tenants::write_part(kube::Ref ref, kube::Object wanted) {
  const auto live = found_.parts.find(ref);
  const auto known = written_.find(ref);
  if (live != found_.parts.end() && known != written_.end() &&
      known->second == digest_of_part(wanted, live->second)) {
    co_return Done{};
  }
  kube::WriteOptions options = as_provisioner();
  options.force = true;
  const auto applied = co_await api_.apply(ref, wanted, std::move(options));
  CO_RETURN_IF_ERROR(applied);
  written_[ref] = digest_of_part(wanted, *applied);
  co_return Done{};
}

/// The labels stay: without them the namespace would admit pods that it never did before. The
/// operator's rights stay as long as clusters need it.
async::Task<void> Tenants::remove_left_parts(std::set<std::string> prepared) {
  std::erase_if(written_, [&prepared](const auto& one) {
    return !prepared.contains(one.first.key.namespace_);
  });
  for (const auto& entry : found_.parts) {
    if (prepared.contains(entry.first.key.namespace_)) {
      continue;
    }
    if (entry.first.resource == kube::kRoleBindings) {
      const auto clusters =
          co_await kube::list_whole(api_, kube::kOpenBaoClusters, entry.first.key.namespace_, "");
      if (!clusters || !clusters->items.empty()) {
        unfinished_ = true;
        continue;
      }
    }
    kube::DeleteOptions options;
    options.uid = std::string(kube::uid_of(entry.second));
    const auto removed = co_await api_.remove(entry.first, std::move(options));
    if (!removed && !removed.is(ErrorKind::NotFound)) {
      unfinished_ = true;
      log_tenant_trouble(removed.error());
    }
  }
}

async::Task<void> Tenants::end_deletion(kube::Object tenant) {
  auto patch = without_others_finalizer(tenant);
  if (!patch || !kube::is_deleting(tenant)) {
    co_return;
  }
  kube::Ref ref{kube::kOpenBaoTenants, kube::key_of(tenant)};
  const auto freed = co_await api_.merge_patch(std::move(ref), std::move(*patch), as_provisioner());
  unfinished_ |= !freed && !freed.is(ErrorKind::NotFound);
}

async::Task<void> Tenants::tell(kube::Object tenant, TenantVerdict verdict) {
  kube::Object status = tenant_status(tenant, verdict, format_rfc3339(clock_.wall_now()));
  if (status.empty()) {
    co_return;
  }
  const kube::Ref ref{kube::kOpenBaoTenants, kube::key_of(tenant)};
  kube::Object body{{"apiVersion", ref.resource.api_version()}, {"kind", ref.resource.kind}};
  kube::Object& metadata = kube::make_at(body, {"metadata"});
  metadata["name"] = ref.key.name;
  metadata["namespace"] = ref.key.namespace_;
  metadata["uid"] = kube::uid_of(tenant);
  metadata["resourceVersion"] = kube::resource_version_of(tenant);
  body["status"] = std::move(status);
  kube::WriteOptions options{std::string(status::kStatusManager), "status", true, false};
  const auto written = co_await api_.apply(ref, std::move(body), std::move(options));
  if (!written) {
    unfinished_ = true;
    co_return;
  }
  notify_({ref,
           std::string(kube::uid_of(tenant)),
           verdict.reason != TenantVerdict::Reason::Provisioned,
           Reason::from_text(to_string(verdict.reason)),
           "Reconcile",
           std::move(verdict.message)});
}

}  // namespace baokeeper::tenants
