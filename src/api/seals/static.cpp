// A key in a Secret of the cluster, which the operator makes (workload/seal/step_seal_key.cpp). Its
// rows are in api/validation/fields.cpp.
#include "../validation/field_rules.hpp"
#include "kinds.hpp"

namespace baokeeper::api::seals {

namespace {

void check_static(const Cluster& cluster, Problems& problems) {
  const auto& seal = object_at(cluster.spec, schema::kSpec.unseal.static_);
  const auto secret = text_at(seal, schema::kStaticSeal.previousKeySecretRef.name);
  const auto key_id = text_at(seal, schema::kStaticSeal.previousKeyID);
  if (secret.empty() != key_id.empty()) {
    invalid(problems,
            secret.empty() ? "spec.unseal.static.previousKeySecretRef"
                           : "spec.unseal.static.previousKeyID",
            "is needed too: the servers know an earlier key by its Secret and its name together");
  } else if (!key_id.empty() && key_id == text_at(seal, schema::kStaticSeal.currentKeyID)) {
    invalid(problems, "spec.unseal.static.previousKeyID", "must differ from currentKeyID");
  }
}

}  // namespace

const SealKind kStatic{.type = "static", .block = schema::kUnseal.static_, .check = check_static};

}  // namespace baokeeper::api::seals
