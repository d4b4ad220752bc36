#include "audience.hpp"

#include "recovery_login.hpp"

#include "baokeeper/api/login/audience.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

enum class RoleAudience { Fits, Differs, Unreadable, NoRole };

std::string shared_audience(const Pass& pass) {
  return api::executor_audience(pass.cluster, pass.services.settings.jwt_audience);
}

/// Further audiences that a person has added are theirs, and stay.
async::Task<Result<RoleAudience>> read_role_audience(Pass& pass,
                                                     bao::Endpoint leader,
                                                     bao::Token token,
                                                     std::string path) {
  const auto role =
      co_await pass.services.bao.read_at(std::move(leader), std::move(token), std::move(path), {});
  if (!role && is_transient(role.error().kind)) {
    co_return role.error();
  }
  if (!role) {
    co_return role.is(ErrorKind::NotFound) ? RoleAudience::NoRole : RoleAudience::Unreadable;
  }
  const auto takes = [&role](std::string_view audience) {
    return std::ranges::any_of(
        kube::array_at(*role, {"bound_audiences"}),
        [audience](const auto& bound) { return bound == kube::json::value(audience); });
  };
  const std::string own = own_audience(pass);
  const std::string shared = shared_audience(pass);
  co_return takes(own) && (own == shared || !takes(shared)) ? RoleAudience::Fits
                                                            : RoleAudience::Differs;
}

/// Unreadable: it could be neither read nor written.
async::Task<Result<RoleAudience>> bind_role(Pass& pass,
                                            bao::Endpoint leader,
                                            bao::Token token,
                                            std::string mount) {
  const std::string path = fmt::format("auth/{}/role/openbao-operator", mount);
  auto before = co_await read_role_audience(pass, leader, token, path);
  if (!before || *before == RoleAudience::Fits || *before == RoleAudience::NoRole) {
    co_return before;
  }
  if (*before == RoleAudience::Unreadable && pass.workload.login_audience == own_audience(pass)) {
    co_return RoleAudience::Fits;
  }
  // A write keeps what it does not name, except the role's type.
  kube::Object binding{{"role_type", "jwt"}, {"user_claim", "sub"}};
  binding["bound_audiences"] = kube::json::value_from(
      api::role_audiences(pass.cluster, pass.services.settings.jwt_audience));
  const auto written = co_await pass.services.bao.write_at(leader, token, path, std::move(binding));
  if (!written && is_transient(written.error().kind)) {
    co_return written.error();
  }
  if (!written) {
    co_return before;
  }
  auto after = co_await read_role_audience(pass, std::move(leader), std::move(token), path);
  if (after && *after == RoleAudience::Unreadable) {
    co_return RoleAudience::Fits;
  }
  co_return after;
}

/// The cluster in whose folder of the bucket the snapshot lies: [PREFIX/]NAMESPACE/NAME/FILE.
ClusterKey cluster_of_source(const api::RestoreSource& source) {
  if (source.select) {
    return source.select->cluster;
  }
  std::string_view rest = source.key;
  const auto take_last = [&rest] {
    const auto slash = rest.rfind('/');
    const bool is_first = slash == std::string_view::npos;
    std::string last(is_first ? rest : rest.substr(slash + 1));
    rest = is_first ? std::string_view() : rest.substr(0, slash);
    return last;
  };
  take_last();
  std::string name = take_last();
  return {take_last(), std::move(name)};
}

}  // namespace

async::Task<Result<Done>> bind_audience(Pass& pass,
                                        bao::Endpoint leader,
                                        bao::Token token,
                                        bool own_is_proved) {
  const std::string mount = operator_mount(pass);
  // The role at the discovery mount is the first site's, for as long as there are two.
  if (mount == api::kLoginMount || !api::peer_site(pass.cluster)) {
    const auto second = co_await bind_role(pass, leader, token, std::string(api::kDiscoveryMount));
    CO_RETURN_IF_ERROR(second);
  }
  const auto first = co_await bind_role(pass, std::move(leader), std::move(token), mount);
  CO_RETURN_IF_ERROR(first);
  if (*first == RoleAudience::Unreadable ? own_is_proved : *first != RoleAudience::Differs) {
    pass.workload.login_audience = own_audience(pass);
  } else if (!api::is_of_same_namespace(pass.cluster, pass.workload.login_audience) ||
             pass.workload.login_audience == own_audience(pass)) {
    pass.workload.login_audience = shared_audience(pass);
  }
  co_return Done{};
}

bool keeps_shared_audience(const Pass& pass) {
  const std::string& bound = pass.workload.login_audience;
  return bound == shared_audience(pass) && bound != own_audience(pass);
}

void expect_restored_audience(Pass& pass, const std::vector<api::Restore>& restores) {
  const std::string_view holder = pass.cluster.annotation(api::kRestoreHoldAnnotation);
  const auto restore = std::ranges::find(restores, holder, &api::Restore::uid);
  if (restore == restores.end() || !pass.workload.initialized || !pass.cluster.oidc()) {
    return;
  }
  const ClusterKey source = cluster_of_source(restore->source());
  const std::string audience = api::audience_of(source);
  const bool is_neighbour =
      source != pass.cluster.key && api::is_of_same_namespace(pass.cluster, audience);
  pass.workload.login_audience = is_neighbour ? audience : std::string();
}

}  // namespace baokeeper::workload
