// The rules of CustomResourceDefinitions: expressions, and what our own definitions refuse.
#include "sim/kube/api_server.hpp"
#include "sim/kube/schema/cel.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <iterator>

namespace baokeeper::sim {
namespace kube_cel_test {

namespace json = boost::json;

std::string answer(std::string_view rule,
                   const std::string& self,
                   const std::string& before = "null") {
  const auto node = parse_cel(rule);
  if (!node) {
    return node.error().message;
  }
  const json::value now = json::parse(self);
  const json::value then = json::parse(before);
  const auto value = evaluate_cel(*node, {{"self", &now}, {"oldSelf", &then}});
  return value ? json::serialize(*value) : value.error().message;
}

TEST(Cel, AnswersAsTheApiServerDoes) {
  EXPECT_EQ(answer("has(self.a) && self.a == 'x'", R"({"a":"x"})"), "true");
  EXPECT_EQ(answer("has(self.a) && self.a == 'x'", "{}"), "false");
  EXPECT_EQ(answer("self.a == 'x'", "{}"), "no such key: a");
  // One side that decides is enough, whatever is wrong with the other.
  EXPECT_EQ(answer("self.a == 'x' || true", "{}"), "true");
  EXPECT_EQ(answer("!(self.size() <= 2) || self.startsWith('ab')", R"("abc")"), "true");
  EXPECT_EQ(answer("self.matches('^v?[0-9]+\\\\.[0-9]+$')", R"("v2.6")"), "true");
  EXPECT_EQ(answer("self.exists(g, g in ['a', 'b'])", R"(["c","b"])"), "true");
  EXPECT_EQ(answer("self.all(g, has(g.n))", R"([{"n":1},{}])"), "false");
  EXPECT_EQ(answer("quantity(self).compareTo(quantity(oldSelf)) >= 0", R"("1Gi")", R"("1024Mi")"),
            "true");
  EXPECT_EQ(answer("isQuantity(self) && quantity(self).isGreaterThan(quantity('0'))", R"("big")"),
            "false");
  EXPECT_EQ(answer("duration(self) < duration('8760h')", R"("24h")"), "true");
  EXPECT_EQ(answer("oldSelf.hasValue() || self == 1", "2"), "false");
  EXPECT_EQ(answer("self +", "1"), "something is left over at character 6 of: self +");
}

/// Every rule below `schema`.
void collect(const json::value& schema, std::vector<std::string>& rules) {
  if (const auto* object = schema.if_object()) {
    for (const auto& rule : kube::array_at(*object, {"x-kubernetes-validations"})) {
      rules.emplace_back(kube::text_at(rule.as_object(), {"rule"}));
    }
    for (const auto& member : *object) {
      collect(member.value(), rules);
    }
  } else if (const auto* list = schema.if_array()) {
    for (const auto& element : *list) {
      collect(element, rules);
    }
  }
}

TEST(Cel, ReadsEveryRuleOfOurDefinitions) {
  std::vector<std::string> rules;
  for (const auto& file : std::filesystem::directory_iterator("config/crd")) {
    if (file.path().extension() != ".yaml") {
      continue;
    }
    std::ifstream text(file.path());
    for (const auto& document : read_yaml({std::istreambuf_iterator<char>(text), {}})) {
      collect(document, rules);
    }
  }
  EXPECT_GT(rules.size(), 200U);
  for (const auto& rule : rules) {
    const auto node = parse_cel(rule);
    EXPECT_TRUE(node.ok()) << node.error().message;
  }
}

class Definitions : public testing::Test {
 protected:
  Definitions() { EXPECT_TRUE(server.load_schemas("config/crd")); }
  std::string create(const std::string& spec) {
    const Ref ref{kube::kOpenBaoClusters, {"default", "c"}};
    const auto body = json::parse(R"({"metadata":{"name":"c"},"spec":)" + spec + "}");
    const auto reply = server.perform({.verb = Verb::Create, .ref = ref, .body = body.as_object()});
    return reply.ok() ? "created" : std::string(kube::text_at(reply.body, {"message"}));
  }
  std::string change(const std::string& spec) {
    const Ref ref{kube::kOpenBaoClusters, {"default", "c"}};
    const auto body = json::parse(R"({"spec":)" + spec + "}");
    const auto reply =
        server.perform({.verb = Verb::MergePatch, .ref = ref, .body = body.as_object()});
    return reply.ok() ? "changed" : std::string(kube::text_at(reply.body, {"message"}));
  }

  boost::asio::io_context context{1};
  async::RealClock clock{context};
  ApiServer server{context, clock};
};

TEST_F(Definitions, RefuseWhatTheirRulesForbid) {
  const std::string start = R"({"profile":"Development","replicas":1,"tls":{"enabled":true},)";
  EXPECT_NE(
      create(start + R"("version":"new","storage":{"size":"1Gi"}})").find("spec.version: Invalid"),
      std::string::npos);
  EXPECT_NE(
      create(start + R"("version":"2.6.2","storage":{"size":"0"}})").find("spec.storage.size: "),
      std::string::npos);
  EXPECT_EQ(create(start + R"("version":"2.6.2","storage":{"size":"2Gi"}})"), "created");
  EXPECT_NE(change(R"({"storage":{"size":"0"}})").find("spec.storage.size: "), std::string::npos);
  EXPECT_EQ(change(R"({"storage":{"size":"1Gi"}})"), "changed") << "the operator judges that";
  EXPECT_EQ(change(R"({"storage":{"size":"3Gi"}})"), "changed");
}

}  // namespace kube_cel_test
}  // namespace baokeeper::sim
