// The operator reads from managedFields when a Secret's data changed
// (workload/seal/startup_secrets.hpp).
#include "contract/kube/contract.hpp"

namespace baokeeper::contract {
namespace {

/// The latest time of a manager that owns a part of `data`.
std::string time_of_data(const Object& secret) {
  std::string_view latest;
  for (const auto& entry : kube::array_at(secret, {"metadata", "managedFields"})) {
    if (kube::object_at(entry.as_object(), {"fieldsV1"}).contains("f:data")) {
      latest = std::max(latest, kube::text_at(entry.as_object(), {"time"}));
    }
  }
  return std::string(latest);
}

}  // namespace

CONTRACT(ANewValueInASecretMovesTheTimeOfItsManager) {
  constexpr std::chrono::milliseconds kNextSecond{1100};
  const Ref secret{kube::kSecrets, {world.ns, "seal"}};
  const Object one = data({{"token", "MQ=="}});
  const Object two = data({{"token", "Mg=="}});

  co_await must_create(world, secret, one);
  const auto patched = co_await must_patch(world, secret, two);
  co_await world.clock.sleep_for(kNextSecond);
  const auto patched_again = co_await must_patch(world, secret, one);
  EXPECT_LT(time_of_data(patched), time_of_data(patched_again));

  const Ref other{kube::kSecrets, {world.ns, "applied"}};
  const auto applied = co_await must_apply(world, other, one, "person");
  co_await world.clock.sleep_for(kNextSecond);
  const auto same = co_await must_apply(world, other, one, "person");
  EXPECT_EQ(time_of_data(applied), time_of_data(same));
  const auto applied_again = co_await must_apply(world, other, two, "person");
  EXPECT_LT(time_of_data(applied), time_of_data(applied_again));
}

}  // namespace baokeeper::contract
