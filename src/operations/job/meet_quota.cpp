#include "meet_quota.hpp"

#include "make_once.hpp"

#include "baokeeper/base/quantity.hpp"

namespace baokeeper::operations {
namespace {

constexpr std::string_view kCpuLimit = "500m";  // as the other Jobs have it

bool has_cpu_limit(const kube::Object& holder) {
  return kube::object_at(holder, {"resources", "limits"}).contains("cpu");
}

/// The words of Kubernetes: "failed quota: NAME: must specify limits.cpu for: CONTAINER".
bool asks_for_cpu_limit(const Error& refusal) {
  return refusal.message.find("must specify limits.cpu") != std::string::npos;
}

void add_cpu_limit(kube::Object& container) {
  const std::string request(kube::text_at(container, {"resources", "requests", "cpu"}));
  const auto requested = parse_milli_quantity(request);
  const bool above = requested.ok() && *requested > *parse_milli_quantity(kCpuLimit);
  kube::make_at(container, {"resources", "limits"})["cpu"] = above ? request : kCpuLimit;
}

}  // namespace

async::Task<resources::Desired> meet_quota(kube::Api& api,
                                           std::shared_ptr<const api::Cluster> cluster,
                                           resources::Desired job) {
  kube::Object& pods = kube::make_at(job.body, {"spec", "template"});
  kube::Object& container = kube::make_at(pods, {"spec"})["containers"].as_array()[0].as_object();
  if (has_cpu_limit(container) ||
      !object_at(cluster->spec, schema::kSpec.resources.limits).contains("cpu")) {
    co_return job;
  }
  kube::Object pod = pods;
  pod["apiVersion"] = kube::kPods.api_version();
  pod["kind"] = kube::kPods.kind;
  kube::make_at(pod, {"metadata"})["name"] = job.ref.key.name;
  kube::Ref ref{kube::kPods, job.ref.key};
  kube::WriteOptions options = as_operations();
  options.dry_run = true;
  const auto tried = co_await api.create(std::move(ref), std::move(pod), std::move(options));
  if (!tried && asks_for_cpu_limit(tried.error())) {
    add_cpu_limit(container);
  }
  co_return job;
}

}  // namespace baokeeper::operations
