#include "decide_issuing.hpp"

#include "baokeeper/base/duration.hpp"

#include <algorithm>

namespace baokeeper::operations::warnings {
namespace {

/// What cert-manager asks for unless it is told otherwise.
constexpr std::chrono::seconds kCommonCertificate = std::chrono::days{90};

/// In OpenBao a TTL of zero is one that is not set.
std::chrono::seconds ttl_or(std::chrono::seconds ttl, std::chrono::seconds otherwise) {
  constexpr std::chrono::seconds kLongest = std::chrono::years{100};  // a time can overflow
  return ttl.count() > 0 ? std::min(ttl, kLongest) : otherwise;
}

bool signs_for(const Issuer& issuer, const PkiRole& role) {
  return role.issuer.empty() || role.issuer == "default"
             ? issuer.is_default
             : role.issuer == issuer.id || role.issuer == issuer.name;
}

}  // namespace

MountTtls mount_ttls(const api::Cluster& cluster, const kube::Object& entry) {
  const auto ttl = [&entry](std::string_view tuned, std::string_view configured) {
    const auto parsed = parse_duration(configured);
    const auto of_servers =
        parsed ? std::chrono::floor<std::chrono::seconds>(*parsed) : std::chrono::seconds{};
    return ttl_or(std::chrono::seconds{kube::number_at(entry, {"config", tuned})},
                  ttl_or(of_servers, kBuiltInTtl));
  };
  const auto& key = schema::kSpec.configuration;
  return {ttl("default_lease_ttl", text_at(cluster.spec, key.defaultLeaseTTL)),
          ttl("max_lease_ttl", text_at(cluster.spec, key.maxLeaseTTL))};
}

std::optional<IssuingEnd> issuing_end(const PkiMount& mount,
                                      const Issuer& issuer,
                                      const api::WarningSettings& settings) {
  const pki::Certificate& own = issuer.certificate;
  IssuingEnd end;
  const auto count = [&end](std::chrono::seconds ttl, const std::string& role) {
    if (ttl > end.ttl) {
      end = {ttl, role};
    }
  };
  // Nobody makes a CA for certificates that are nearly as long as itself. And who has set
  // issuerDays knows better than a guess.
  const auto assume = [&](std::chrono::seconds ttl, const std::string& role) {
    if (!settings.issuer_notice && ttl <= (own.not_after - own.not_before) / 3 * 2) {
      count(ttl, role);
    }
  };
  for (const PkiRole& role : mount.roles) {
    if (signs_for(issuer, role)) {
      const auto longest = ttl_or(role.max_ttl, mount.ttls.longest);
      count(std::min(ttl_or(role.ttl, mount.ttls.usual), longest), role.name);
      assume(ttl_or(role.max_ttl, {}), role.name);
      assume(std::min(kCommonCertificate, longest), role.name);
    }
  }
  if (!mount.has_all_roles) {
    assume(mount.ttls.usual, {});
    assume(kCommonCertificate, {});
  }
  if (end.ttl.count() == 0) {
    return std::nullopt;
  }
  end.at = std::max(own.not_after - end.ttl, own.not_before);
  end.notice = end.at - std::min<Time::duration>(kUsualNotice, (end.at - own.not_before) / 3);
  return end;
}

}  // namespace baokeeper::operations::warnings
