// What a rule of the schema does to a write of status, where the object broke it before.
#include "contract/kube/contract.hpp"
#include "contract/kube/real_server.hpp"

#include <fmt/format.h>

namespace baokeeper::contract {
namespace status_rules_test {

constexpr kube::Resource kPlain{"contract.test", "v1", "plains", "Plain"};
constexpr kube::Resource kExcused{"contract.test", "v1", "excuseds", "Excused"};
constexpr int kTries = 100;
constexpr std::chrono::milliseconds kPause{100};

/// `rules`: those of spec, as the members of a JSON array.
async::Task<void> define(World& world, kube::Resource kind, std::string rules) {
  const std::string text = fmt::format(
      R"({{"spec": {{"group": "{}", "scope": "Namespaced", "names": {{"plural": "{}", "kind": "{}"}},
      "versions": [{{"name": "v1", "served": true, "storage": true, "subresources": {{"status": {{}}}},
        "schema": {{"openAPIV3Schema": {{"type": "object", "properties": {{
          "status": {{"type": "object", "properties": {{"seen": {{"type": "boolean"}}}}}},
          "spec": {{"type": "object", "properties": {{"size": {{"type": "integer"}}}},
                   "x-kubernetes-validations": [{}]}}}}}}}}}}]}}}})",
      kind.group,
      kind.plural,
      kind.kind,
      rules);
  Ref ref{kube::kCustomResourceDefinitions, {"", fmt::format("{}.{}", kind.plural, kind.group)}};
  Object body = json::parse(text).as_object();
  co_await must_apply(world, std::move(ref), std::move(body), "installation");
}

/// Creates objects of size 0 until the answer is as wanted: a definition takes effect a moment
/// after it was written. Gives the last one.
async::Task<Ref> create_until(World& world, kube::Resource kind, bool accepted) {
  for (int i = 0; i < kTries; ++i) {
    Ref ref{kind, {world.ns, fmt::format("{}-{}", accepted ? "old" : "new", i)}};
    Object body = json::parse(R"({"spec": {"size": 0}})").as_object();
    const auto made = co_await world.api.create(ref, std::move(body), {});
    if (accepted ? made.ok() : made.is(ErrorKind::Invalid)) {
      co_return ref;
    }
    co_await world.clock.sleep_for(kPause);
  }
  ADD_FAILURE() << "the definition of " << kind.kind << " never took effect";
  co_return Ref{kind, {}};
}

/// Writes the status of an object that is older than `rule`, and breaks it.
async::Task<Result<Object>> write_status_under(World& world,
                                               kube::Resource kind,
                                               std::string rule) {
  co_await define(world, kind, "");
  Ref old = co_await create_until(world, kind, true);
  co_await define(world, kind, std::move(rule));
  co_await create_until(world, kind, false);
  Object patch = json::parse(R"({"status": {"seen": true}})").as_object();
  kube::WriteOptions options{.field_manager = "operator", .subresource = "status"};
  co_return co_await world.api.merge_patch(std::move(old), std::move(patch), std::move(options));
}

}  // namespace status_rules_test

CONTRACT(AnOldViolationOfARuleRefusesStatusBefore133) {
  std::string rule = R"({"rule": "self.size > 0", "message": "too small"})";
  const auto written = co_await status_rules_test::write_status_under(
      world, status_rules_test::kPlain, std::move(rule));
  if (kubernetes_version() >= "1.33") {
    CO_ASSERT_OK(written);
    co_return;
  }
  CO_ASSERT_TRUE(written.is(ErrorKind::Invalid));
  EXPECT_TRUE(written.error().message.ends_with(R"(spec: Invalid value: "object": too small)"))
      << written.error().message;
}

CONTRACT(ARuleThatExcusesAnUnchangedValueNeverRefusesStatus) {
  std::string rule = R"json({"optionalOldSelf": true, "message": "too small",
      "rule": "self.size > 0 || (oldSelf.hasValue() && self == oldSelf.value())"})json";
  const auto written = co_await status_rules_test::write_status_under(
      world, status_rules_test::kExcused, std::move(rule));
  CO_ASSERT_OK(written);
  EXPECT_TRUE(kube::flag_at(*written, {"status", "seen"}));
}

}  // namespace baokeeper::contract
