// Rules about self-initialisation. A request that fails at the first start leaves a data volume
// that no server will ever open again, so everything that can be known beforehand is refused here.

#include "field_rules.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/base/version.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::api {
namespace {

using kube::at;
using kube::object_at;
using kube::text_at;

constexpr std::size_t kMostRequests = 64;
constexpr std::size_t kLongestRequestName = 64;
constexpr std::size_t kLongestRequestPath = 256;
constexpr std::string_view kBootstrap = "operator-bootstrap";

/// Paths that need a member of their own instead of free data, and what that member must say.
struct Structured {
  const char* prefix;
  const schema::Block& member;
  const schema::Text& needed;
};
constexpr Structured kStructured[] = {
    {"sys/audit/", schema::kInitRequest.auditDevice, schema::kInitRequest.auditDevice.type},
    {"sys/auth/", schema::kInitRequest.authMethod, schema::kInitRequest.authMethod.type},
    {"sys/mounts/", schema::kInitRequest.secretEngine, schema::kInitRequest.secretEngine.type},
    {"sys/policies/", schema::kInitRequest.policy, schema::kInitRequest.policy.policy}};

bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_'; }

bool is_block_name(std::string_view name) {
  return !name.empty() && name.size() <= kLongestRequestName && is_letter(name.front()) &&
         std::all_of(name.begin(), name.end(), [](char c) {
           return is_letter(c) || c == '-' || (c >= '0' && c <= '9');
         });
}

bool has_request(const kube::json::array& requests, std::string_view path) {
  return std::any_of(requests.begin(), requests.end(), [&](const auto& element) {
    return element.is_object() && text_at(element.get_object(), schema::kInitRequest.path) == path;
  });
}

void check_structured(const Object& request,
                      const std::string& path,
                      const Cluster& cluster,
                      Problems& problems) {
  const auto operation = text_at(request, schema::kInitRequest.operation);
  const bool writes = operation == "create" || operation == "update" || operation == "patch";
  const auto target = text_at(request, schema::kInitRequest.path);
  for (const auto& row : kStructured) {
    const auto& member = at(request, row.member);
    if (!target.starts_with(row.prefix)) {
      if (!member.is_null()) {
        invalid(problems,
                path + "." + path_of(row.member),
                "belongs to paths under " + std::string(row.prefix) + "; remove it or change path");
      }
      continue;
    }
    if (!writes) {
      continue;
    }
    if (text_at(request, row.needed).empty()) {
      invalid(problems,
              path + "." + path_of(row.member),
              "is needed for paths under " + std::string(row.prefix) + ", with " +
                  std::string(name_of(row.needed)));
    }
    for (const auto* data : {&schema::kInitRequest.data, &schema::kInitRequest.dataFrom}) {
      if (!object_at(request, *data).empty()) {
        invalid(problems,
                path + "." + path_of(*data),
                "is not used for paths under " + std::string(row.prefix) + "; say it in " +
                    path_of(row.member) + " and remove " + path_of(*data));
      }
    }
  }
  if (target.starts_with("sys/audit/") && writes) {
    if (!flag_at(cluster.spec, schema::kSpec.configuration.unsafeAllowAPIAuditCreation)) {
      invalid(problems,
              path + ".path",
              "makes an audit device by the API, which the server refuses; declare the device "
              "under spec.audit, or set configuration.unsafeAllowAPIAuditCreation");
    }
    if (const auto* device = at(request, schema::kInitRequest.auditDevice).if_object()) {
      check_audit_device(cluster, *device, path + ".auditDevice", problems);
    }
  }
}

/// Headers and conditions, which earlier servers would pass over without a word.
void check_extras(const Object& request,
                  const std::string& path,
                  const Cluster& cluster,
                  Problems& problems) {
  for (const auto* member : schema::Fields{&schema::kInitRequest.headers,
                                           &schema::kInitRequest.when,
                                           &schema::kInitRequest.dataFrom}) {
    if (!at(request, *member).is_null() && is_newer("2.6.0", cluster.version())) {
      invalid(problems, path + "." + path_of(*member), "needs OpenBao 2.6.0 or newer; remove it");
    }
  }
  for (const auto& header : object_at(request, schema::kInitRequest.headers)) {
    const auto* values = header.value().if_array();
    if (values == nullptr ||
        !std::all_of(values->begin(), values->end(), [](const auto& v) { return v.is_string(); })) {
      invalid(problems, path + ".headers." + std::string(header.key()), "must be a list of texts");
    }
  }
  const Object& data = object_at(request, schema::kInitRequest.data);
  for (const auto& value : object_at(request, schema::kInitRequest.dataFrom)) {
    const std::string where = path + ".dataFrom." + std::string(value.key());
    const Object none;
    const Object& from = value.value().is_object() ? value.value().get_object() : none;
    if (text_at(from, schema::kInitValue.secretKeyRef.name).empty() ||
        text_at(from, schema::kInitValue.secretKeyRef.key).empty()) {
      invalid(problems, where, "must name a Secret and its key under secretKeyRef");
    } else if (data.contains(value.key())) {
      invalid(problems, where, "stands under data, too; remove one of the two");
    }
  }
}

void check_request(const Object& request,
                   const std::string& path,
                   const Cluster& cluster,
                   Problems& problems) {
  const auto name = text_at(request, schema::kInitRequest.name);
  if (!is_block_name(name)) {
    invalid(problems,
            path + ".name",
            "must begin with a letter and hold at most 64 letters, digits, _ and -");
  } else if (name == kBootstrap && cluster.oidc()) {
    invalid(problems, path + ".name", "is the operator's own; choose another");
  }
  if (text_at(request, schema::kInitRequest.operation).empty()) {
    invalid(problems, path + ".operation", "must say what to do, such as update");
  }
  const auto target = text_at(request, schema::kInitRequest.path);
  if (target.empty() || target.size() > kLongestRequestPath) {
    invalid(problems, path + ".path", "must have 1 to 256 characters");
  }
  check_structured(request, path, cluster, problems);
  check_extras(request, path, cluster, problems);
}

/// Requests below an auth method's path fail where nothing mounts it.
void check_mounted(const Cluster& cluster,
                   const kube::json::array& requests,
                   std::string_view target,
                   const std::string& path,
                   Problems& problems) {
  if (target.starts_with("auth/jwt/") && !has_request(requests, "sys/auth/jwt")) {
    invalid(problems, path + ".path", "needs a request on sys/auth/jwt that mounts the method");
  }
  if (target.starts_with("auth/jwt-operator/") && !cluster.oidc() &&
      !has_request(requests, "sys/auth/jwt-operator")) {
    invalid(problems,
            path + ".path",
            "needs selfInit.oidc.enabled or a request on sys/auth/jwt-operator");
  }
}

/// https, with a host that is not this machine, and nothing after the path.
bool is_issuer(std::string_view issuer) {
  constexpr std::string_view kScheme = "https://";
  if (!issuer.starts_with(kScheme) || issuer.find_first_of("@?#") != std::string_view::npos ||
      issuer.find("/.well-known/") != std::string_view::npos) {
    return false;
  }
  issuer.remove_prefix(kScheme.size());
  auto authority = issuer.substr(0, issuer.find('/'));
  std::string host(authority.starts_with('[') ? authority.substr(0, authority.find(']') + 1)
                                              : authority.substr(0, authority.rfind(':')));
  std::transform(host.begin(), host.end(), host.begin(), [](char c) {
    return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
  });
  return !host.empty() && host != "localhost" && !host.ends_with(".localhost") &&
         !host.starts_with("127.") && host != "[::1]" && !host.starts_with("169.254.") &&
         !host.starts_with("[fe80:");
}

}  // namespace

bool creates_login(const Cluster& cluster) {
  if (cluster.oidc() && management(cluster) == Management::On) {
    return true;  // an OpenBaoConfiguration can create one at any time
  }
  const auto& requests = array_at(cluster.spec, schema::kSpec.selfInit.requests);
  return std::any_of(requests.begin(), requests.end(), [](const auto& element) {
    const auto* request = element.if_object();
    if (request == nullptr) {
      return false;
    }
    const auto operation = text_at(*request, schema::kInitRequest.operation);
    const std::string path = "/" + std::string(text_at(*request, schema::kInitRequest.path));
    return (operation == "create" || operation == "update" || operation == "patch") &&
           path.find("/auth/") != std::string::npos && path.find("/sys/auth/") == std::string::npos;
  });
}

void check_self_init(const Cluster& cluster, Problems& problems) {
  if (cluster.self_init_applied()) {
    return;  // the cluster is made: nothing here is read any more, and a change is told elsewhere
  }
  if (!cluster.self_init()) {
    return;  // what is switched off is not judged
  }
  const auto& wanted = object_at(cluster.spec, schema::kSpec.selfInit);
  if (const auto issuer = text_at(wanted, schema::kSelfInit.oidc.issuer);
      !issuer.empty() && !is_issuer(issuer)) {
    invalid(problems,
            "spec.selfInit.oidc.issuer",
            "must be the https URL of the issuer, without user, query, fragment or /.well-known/, "
            "and not on this machine");
  }
  const auto& requests = array_at(wanted, schema::kSelfInit.requests);
  if (requests.size() > kMostRequests) {
    invalid(problems, "spec.selfInit.requests", "must hold at most 64 requests");
  }
  std::set<std::string> names;
  std::size_t index = 0;
  for (const auto& element : requests) {
    const std::string path = "spec.selfInit.requests[" + std::to_string(index++) + "]";
    const auto* request = element.if_object();
    if (request == nullptr) {
      continue;
    }
    check_request(*request, path, cluster, problems);
    check_mounted(cluster, requests, text_at(*request, schema::kInitRequest.path), path, problems);
    if (!names.insert(std::string(text_at(*request, schema::kInitRequest.name))).second) {
      invalid(problems, path + ".name", "is there twice; give each request a name of its own");
    }
  }
}

}  // namespace baokeeper::api
