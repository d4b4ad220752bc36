// An installation serves one API group. The other operator is not stopped while it looks after
// clusters in the group that this release does not serve: nobody would look after them.
#include "baokeeper/api/cluster.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/takeover/take_over.hpp"

#include <algorithm>

namespace baokeeper::takeover {

async::Task<Result<Done>> TakeOver::check_group() {
  auto others = co_await all(kube::in_other_group(kube::kOpenBaoClusters), "", "");
  if (others.is(ErrorKind::NotFound)) {
    co_return Done{};  // the API server does not know the group
  }
  CO_RETURN_IF_ERROR(others);
  if (others->empty()) {
    co_return Done{};
  }
  const auto served = co_await all(kube::kOpenBaoClusters, "", "");
  if (!served && !served.is(ErrorKind::NotFound)) {
    co_return served.error();
  }
  if (served) {
    std::erase_if(*others, [&served](const auto& former) {
      return std::any_of(served->begin(), served->end(), [&former](const auto& cluster) {
        return api::is_made_anew(cluster, former);
      });
    });
  }
  if (others->empty()) {
    co_return Done{};
  }
  const std::string group(kube::other_api_group());
  const auto more = others->size() - 1;
  co_return make_error(
      ErrorKind::Misconfigured,
      "OpenBaoCluster " + kube::key_of(others->front()).text() +
          (more == 0 ? "" : " (and " + std::to_string(more) + " more)") + " is in API group " +
          group + ", and this release serves " + std::string(kube::kOpenBaoClusters.group) +
          ": nobody would look after it. Nothing was changed. Install with --set apiGroup=" +
          group + ", or first move it: " + manual_page("docs/install.md#change-the-api-group"));
}

}  // namespace baokeeper::takeover
