// The ServiceAccount that the clusters admit becomes this release's. Helm leaves it when the other
// release is uninstalled, where that release's record says so.
#include "helm_record.hpp"
#include "take_over_answers.hpp"

#include "baokeeper/takeover/take_over.hpp"

#include <algorithm>
#include <iterator>

namespace baokeeper::takeover {

using kube::Object;
using kube::Ref;

namespace {

/// Whether an entry of managedFields is that of whoever installed the other operator: it owns what
/// the chart sets, too. What Helm 4 applied is no obstacle to Helm 4.
bool is_former_installer(const kube::json::value& item) {
  const auto& entry = item.as_object();
  const auto manager = kube::text_at(entry, {"manager"});
  if (manager == kTakeOverManager ||
      (manager == "helm" && kube::text_at(entry, {"operation"}) == "Apply")) {
    return false;
  }
  const auto is_of_chart = [](const auto& label) {
    return label.key().starts_with("f:app.kubernetes.io/") || label.key() == "f:helm.sh/chart";
  };
  return kube::object_at(entry, {"fieldsV1"}).contains("f:automountServiceAccountToken") ||
         std::ranges::any_of(kube::object_at(entry, {"fieldsV1", "f:metadata", "f:labels"}),
                             is_of_chart);
}

}  // namespace

async::Task<Result<Done>> TakeOver::own_account(Object account) {
  const auto key = kube::key_of(account);
  const auto marked = co_await api_.merge_patch(
      Ref{kube::kServiceAccounts, key}, helm_marks(release_.name, release_.ns), take_over_writes());
  if (!marked) {
    co_return done_or_gone(marked);
  }
  say("ServiceAccount " + key.name + ", which the clusters admit, belongs to release " +
      release_.name + ".");
  co_return co_await release_account_fields(*marked);
}

/// Helm 4 applies on the server and does not force, so a field with another owner would fail every
/// upgrade. The values stay as they are, for the way back; only their owner goes.
async::Task<Result<Done>> TakeOver::release_account_fields(Object account) {
  const auto& entries = kube::array_at(account, {"metadata", "managedFields"});
  kube::json::array kept;
  std::ranges::remove_copy_if(entries, std::back_inserter(kept), is_former_installer);
  const bool upgraded = kube::label_of(account, "app.kubernetes.io/instance") == release_.name;
  if (upgraded || kept.size() == entries.size()) {
    co_return Done{};
  }
  Object patch;
  kube::make_at(patch, {"metadata"})["resourceVersion"] = kube::resource_version_of(account);
  kube::make_at(patch, {"metadata"})["managedFields"] = std::move(kept);
  const Ref ref{kube::kServiceAccounts, kube::key_of(account)};
  const auto written = co_await api_.merge_patch(ref, std::move(patch), take_over_writes());
  co_return done_or_gone(written);
}

async::Task<Result<Done>> TakeOver::keep_account() {
  if (release_.helm_record.empty()) {
    co_return Done{};
  }
  const Ref ref{kube::kSecrets, {release_.ns, release_.helm_record}};
  const auto secret = co_await api_.get(ref);
  if (!secret) {
    co_return done_or_gone(secret);
  }
  const auto changed = record_keeping(
      kube::text_at(*secret, {"data", "release"}), "ServiceAccount", release_.service_account);
  if (!changed) {
    say("Helm's record " + release_.helm_record +
        " cannot be read. Delete the other release's Deployments and that record by hand: helm "
        "uninstall would delete ServiceAccount " +
        release_.service_account + ", without which this operator cannot work.");
    co_return Done{};
  }
  if (changed->empty()) {
    co_return Done{};
  }
  Object patch;
  kube::make_at(patch, {"metadata"})["resourceVersion"] = kube::resource_version_of(*secret);
  kube::make_at(patch, {"data"})["release"] = *changed;
  const auto written = co_await api_.merge_patch(ref, std::move(patch), take_over_writes());
  if (written) {
    say("Helm keeps ServiceAccount " + release_.service_account +
        " when the other release is uninstalled.");
  }
  co_return done_or_gone(written);
}

}  // namespace baokeeper::takeover
