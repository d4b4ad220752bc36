// The manifests of test/crd/cases, told to the simulated and to a real API server: what our
// definitions make of them, and the words in which they refuse, have to be the same.
#include "contract/kube/answer.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include <filesystem>
#include <fstream>
#include <iterator>

namespace baokeeper::contract {
namespace schema_test {

/// One file: manifests that a person applies one after the other.
struct Case {
  std::string name;
  json::array manifests;
  bool ends_in_status = false;
};

std::vector<Case> cases() {
  std::vector<Case> all;
  for (const auto& entry : std::filesystem::recursive_directory_iterator("test/crd/cases")) {
    if (entry.is_directory()) {
      continue;
    }
    std::ifstream file(entry.path());
    const std::string text(std::istreambuf_iterator<char>(file), {});
    Case one{entry.path().stem(), {}, text.find("\n# subresource: status\n") != std::string::npos};
    for (auto& document : sim::read_yaml(text)) {
      if (document.is_object()) {
        one.manifests.push_back(std::move(document));
      }
    }
    all.push_back(std::move(one));
  }
  return all;
}

async::Task<void> apply_all(World& world, const Case& one, std::vector<Answer>& answers) {
  for (std::size_t i = 0; i < one.manifests.size(); ++i) {
    Object manifest = one.manifests[i].as_object();
    const Ref ref{resource_of(kube::text_at(manifest, {"kind"})),
                  {world.ns, std::string(kube::text_at(manifest, {"metadata", "name"}))}};
    kube::WriteOptions options{.field_manager = "person"};
    const bool last = i + 1 == one.manifests.size();
    if (last ? one.ends_in_status : manifest.contains("status")) {
      options.subresource = "status";
    }
    auto outcome = co_await world.api.apply(ref, std::move(manifest), std::move(options));
    answers.push_back(answer_of(outcome, world.ns));
  }
}

TEST(Differential, OurDefinitionsAnswerAlike) {
  std::string why;
  const auto real = backend("Real", why);
  if (!real) {
    GTEST_SKIP() << why;
  }
  const auto simulated = backend("Memory", why);
  const auto all = cases();
  ASSERT_FALSE(all.empty());
  for (const auto& one : all) {
    std::vector<Answer> ours;
    std::vector<Answer> theirs;
    simulated->run([&](World& world) { return apply_all(world, one, ours); });
    real->run([&](World& world) { return apply_all(world, one, theirs); });
    ASSERT_EQ(ours.size(), theirs.size());
    for (std::size_t i = 0; i < ours.size(); ++i) {
      EXPECT_EQ(ours[i].kind, theirs[i].kind) << one.name << ", manifest " << i + 1;
      EXPECT_EQ(difference(ours[i].object, theirs[i].object), "")
          << one.name << ", manifest " << i + 1;
    }
  }
}

}  // namespace schema_test
}  // namespace baokeeper::contract
