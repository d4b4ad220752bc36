// Helm's record of a release: JSON, packed by gzip, as base64 and once more as every Secret.
// Source: Helm's pkg/storage/driver/util.go.
#include "../report/gzip.hpp"
#include "takeover.hpp"

#include "baokeeper/base/base64.hpp"

namespace baokeeper::plugin {

Result<Object> helm_record(const Object& secret) {
  const auto once = base64_decode(kube::text_at(secret, {"data", "release"}));
  const auto packed = once ? base64_decode(*once) : once;
  const auto record = kube::parse_or_null(packed ? gunzip(*packed) : std::string());
  if (!record.is_object()) {
    return make_error(ErrorKind::Malformed, "Helm's record of the release cannot be read");
  }
  return record.get_object();
}

Result<Object> helm_values(const Object& secret) {
  const auto record = helm_record(secret);
  RETURN_IF_ERROR(record);
  return kube::object_at(*record, {"config"});
}

}  // namespace baokeeper::plugin
