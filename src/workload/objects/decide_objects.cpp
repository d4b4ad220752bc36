#include "decide_objects.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/kube/store.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

ObjectVerdict compare(const resources::Desired& desired,
                      const kube::Cached* live,
                      const api::Cluster& cluster) {
  if (live == nullptr) {
    return ObjectVerdict::Create;
  }
  if (live->deleting()) {
    return ObjectVerdict::Deleting;
  }
  if (!live->controller_uid().empty() && live->controller_uid() != cluster.uid) {
    return ObjectVerdict::NotOurs;
  }
  if (live->matched() == desired.hash) {
    return ObjectVerdict::Same;
  }
  const std::string hash = fmt::format("{:016x}", desired.hash);
  if (!live->has_body() || live->rendered_hash() != hash) {
    return ObjectVerdict::Apply;
  }
  const kube::Object object = kube::Store::parse(*live);
  return kube::contains(object, desired.body) ? ObjectVerdict::Same : ObjectVerdict::Apply;
}

}  // namespace baokeeper::workload
