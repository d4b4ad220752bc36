#include "other_group.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

namespace baokeeper::app {
namespace {

constexpr std::chrono::minutes kPause{30};
constexpr std::chrono::seconds kNotReady{1};
constexpr std::size_t kNamed = 5;  // in one line of the log

/// It lives on in the group that is served, under another UID.
bool has_moved(const kube::Store& store, const kube::Object& cluster) {
  const auto* here = store.find(kube::kOpenBaoClusters, kube::key_of(cluster));
  return here != nullptr && api::is_made_anew(kube::Store::parse(*here), cluster);
}

std::string sentence() {
  return fmt::format(
      "This operator serves OpenBaoClusters of the API group {0} and does nothing with one of {1}. "
      "If no other operator looks after it, create it with apiVersion {0}/v1alpha1; one that runs "
      "moves there with its data: {2}",
      kube::kOpenBaoClusters.group,
      kube::other_api_group(),
      manual_page("docs/install.md#change-the-api-group"));
}

void tell(const OtherGroup& about, const std::vector<kube::Object>& clusters) {
  std::string names;
  for (std::size_t i = 0; i < std::min(clusters.size(), kNamed); ++i) {
    names += (i == 0 ? "" : ", ") + kube::key_of(clusters[i]).text();
  }
  telemetry::log(telemetry::Level::Warning,
                 sentence(),
                 {{"reason", "OtherAPIGroup"},
                  {"clusters", std::to_string(clusters.size())},
                  {"first", names}});
  for (const auto& cluster : clusters) {
    about.notify({{kube::in_other_group(kube::kOpenBaoClusters), kube::key_of(cluster)},
                  std::string(kube::uid_of(cluster)),
                  true,
                  "OtherAPIGroup",
                  "Reconcile",
                  sentence()});
  }
}

}  // namespace

async::Task<void> tell_of_other_group(OtherGroup about) {
  for (;;) {
    while (!about.ready()) {  // a standby's turn comes with leadership
      co_await about.clock.sleep_for(kNotReady);
    }
    std::vector<kube::Object> found;
    kube::ListOptions options;
    do {
      auto page =
          co_await about.api.list(kube::in_other_group(kube::kOpenBaoClusters), about.ns, options);
      if (!page && !is_transient(page.error().kind)) {
        co_return;  // most have no such API, and nobody who may not read it is told
      }
      options.continue_token = page ? page->continue_token : std::string();
      for (std::size_t i = 0; page && i < page->items.size(); ++i) {
        if (!has_moved(about.store, page->items[i])) {
          found.push_back(std::move(page->items[i]));
        }
      }
    } while (!options.continue_token.empty());
    if (!found.empty()) {
      tell(about, found);
    }
    co_await about.clock.sleep_for(kPause);
  }
}

}  // namespace baokeeper::app
