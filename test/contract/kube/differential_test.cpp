// The stories of stories.yaml, told to the simulated and to a real API server: every answer has to
// be the same but for what each server makes up itself (uids, versions, times, addresses).
#include "contract/kube/answer.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include <fstream>
#include <sstream>

namespace baokeeper::contract {

namespace {

async::Task<Result<Object>> perform(World& world, Object step) {
  const auto resource = resource_of(kube::text_at(step, {"kind"}));
  const Ref ref{resource,
                {resource.namespaced ? world.ns : "", std::string(kube::text_at(step, {"name"}))}};
  const auto verb = kube::text_at(step, {"do"});
  Object body = kube::object_at(step, {"with"});
  kube::WriteOptions options{.field_manager = std::string(kube::text_at(step, {"by"})),
                             .force = kube::flag_at(step, {"force"})};
  if (verb == "create") {
    options.field_manager = "creator";
    return world.api.create(ref, std::move(body), std::move(options));
  }
  if (verb == "apply") {
    return world.api.apply(ref, std::move(body), std::move(options));
  }
  if (verb == "delete") {
    return world.api.remove(ref, {});
  }
  options.subresource = verb == "status" ? "status" : "";
  return verb == "status" && kube::flag_at(step, {"applied"})
             ? world.api.apply(ref, std::move(body), std::move(options))
             : world.api.merge_patch(ref, std::move(body), std::move(options));
}

async::Task<void> tell(World& world, const json::array& steps, std::vector<Answer>& answers) {
  for (const auto& step : steps) {
    Object said = json::parse(replaced(json::serialize(step), "$ns", world.ns)).as_object();
    auto outcome = co_await perform(world, std::move(said));
    answers.push_back(answer_of(outcome, world.ns));
  }
}

json::array stories() {
  std::ostringstream text;
  text << std::ifstream("test/contract/kube/stories.yaml").rdbuf();
  const auto documents = sim::read_yaml(text.str());
  return kube::array_at(documents.at(0).as_object(), {"stories"});
}

}  // namespace

TEST(Differential, BothServersAnswerAlike) {
  std::string why;
  const auto real = backend("Real", why);
  if (!real) {
    GTEST_SKIP() << why;
  }
  const auto simulated = backend("Memory", why);
  const auto all = stories();
  ASSERT_FALSE(all.empty());
  for (const auto& story : all) {
    const auto& steps = kube::array_at(story.as_object(), {"steps"});
    std::vector<Answer> ours;
    std::vector<Answer> theirs;
    simulated->run([&](World& world) { return tell(world, steps, ours); });
    real->run([&](World& world) { return tell(world, steps, theirs); });
    ASSERT_EQ(ours.size(), theirs.size());
    for (std::size_t i = 0; i < ours.size(); ++i) {
      const auto& step = steps[i].as_object();
      std::ostringstream where;
      where << kube::text_at(story.as_object(), {"story"}) << ", step " << i + 1 << ": "
            << kube::text_at(step, {"do"}) << " " << kube::text_at(step, {"kind"}) << " "
            << kube::text_at(step, {"name"});
      EXPECT_EQ(ours[i].kind, theirs[i].kind)
          << where.str() << "\nsimulated: " << json::serialize(ours[i].object)
          << "\nreal: " << json::serialize(theirs[i].object);
      if (ours[i].kind == "Ok" && theirs[i].kind == "Ok") {
        EXPECT_EQ(difference(ours[i].object, theirs[i].object), "") << where.str();
      }
    }
  }
}

}  // namespace baokeeper::contract
