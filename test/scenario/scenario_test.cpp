// Every *.txt beside this file is a story: commands and the trace they give. See script.hpp for the
// form.
#include "scenario/known_calls.hpp"
#include "scenario/promises/message_promise.hpp"
#include "scenario/script.hpp"
#include "scenario/stage.hpp"
#include "scenario/witness.hpp"

#include <gtest/gtest.h>

#include <cstdlib>

namespace baokeeper::scenario {
namespace scenario_test {

/// OPENBAO_API_GROUP=kubebao.org plays the same stories in the API's other group.
const bool kGroupChosen = [] {
  const char* group = std::getenv(std::string(kube::kApiGroupVariable).c_str());
  return group != nullptr && kube::serve_api_group(group);
}();

class Scenario : public testing::TestWithParam<std::string> {};

TEST_P(Scenario, Trace) {
  Stage stage;
  const MessagePromise messages(stage.world());
  const std::string differences = run_script(
      load_script(GetParam()), [&](const std::string& line) { return stage.perform(line); });
  EXPECT_EQ(differences, "") << "Read the differences; BAOKEEPER_REWRITE=1 writes them";
  witness_end(stage);
  EXPECT_TRUE(messages.breaches().empty()) << messages.breaches();
  EXPECT_TRUE(stage.world().fleet.monitor().violations().empty())
      << stage.world().fleet.monitor().violations().front();
  const auto known = calls_under_contract();
  for (const auto& call : stage.world().calls()) {
    EXPECT_TRUE(known.contains(call))
        << "test/contract/kube has no clause for \"" << call
        << "\": write one, and add the call to operator_calls.txt there";
  }
}

std::string name_of(const testing::TestParamInfo<std::string>& info) {
  std::string name = info.param.substr(info.param.rfind('/') + 1);
  name.resize(name.size() - 4);
  return name;
}

INSTANTIATE_TEST_SUITE_P(Stories,
                         Scenario,
                         testing::ValuesIn(scripts_in("test/scenario/stories")),
                         name_of);

}  // namespace scenario_test
}  // namespace baokeeper::scenario
