#include "doctor/operator_rights.hpp"

#include "doctor/needed_rights.hpp"
#include "played_kubectl.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <set>

namespace operator_rights_test {

using namespace baokeeper;
using namespace baokeeper::plugin;
using testing::HasSubstr;
using Rights = std::set<std::string>;

Rights as_text(const std::vector<NeededRight>& rights) {
  Rights all;
  for (const NeededRight& one : rights) {
    all.insert(one.group + " " + one.resource + " " + one.verb);
  }
  return all;
}

/// The words between the brackets of a line.
std::vector<std::string> listed_in(const std::string& line) {
  if (line.contains("{{")) {
    return {line.contains("otherApiGroup") ? "kubebao.org" : "openbao.org"};
  }
  std::vector<std::string> words;
  std::istringstream list(line.substr(line.find('[') + 1, line.find(']') - line.find('[') - 1));
  for (std::string word; std::getline(list, word, ',');) {
    words.push_back(word == "\"\"" ? "" : trimmed(word));
  }
  return words;
}

/// Of these templates of the chart, without the rules for single objects and URLs.
Rights in_chart(const std::set<std::string>& templates) {
  std::ifstream file("helm/baokeeper/templates/_rules.tpl");
  std::vector<NeededRight> rights;
  std::string group;
  std::vector<std::string> resources;
  bool is_wanted = false;
  for (std::string line; std::getline(file, line);) {
    if (line.starts_with("{{- define ")) {
      const auto start = line.find('.') + 1;
      is_wanted = templates.contains(line.substr(start, line.rfind('"') - start));
    } else if (line.starts_with("- apiGroups:")) {
      group = listed_in(line).at(0);
    } else if (line.starts_with("  resources:")) {
      resources = listed_in(line);
    } else if (line.starts_with("  resourceNames:") || line.starts_with("- nonResourceURLs:")) {
      resources.clear();
    } else if (line.starts_with("  verbs:") && is_wanted) {
      for (const std::string& resource : resources) {
        for (const std::string& verb : listed_in(line)) {
          rights.push_back({group, resource, verb});
        }
      }
    }
  }
  return as_text(rights);
}

TEST(PluginOperatorRights, AreThoseOfTheChart) {
  EXPECT_EQ(as_text(rights_in_namespace()), in_chart({"clusterOperationRules"}));
  EXPECT_EQ(as_text(rights_across_namespaces()), in_chart({"otherNamespaceRules", "reviewRules"}));
}

/// Allows all but the resource `denied`. `is_admin`: the person may ask about all namespaces.
struct Authorizer : PlayedKubectl {
  std::string denied;
  bool is_admin = true;
  std::vector<std::string> places;

  std::vector<Answer> run(const std::vector<Call>& calls) override {
    std::vector<Answer> given;
    for (const Call& call : calls) {
      const auto list = kube::parse_or_null(call.input);
      Answer answer;
      std::string where;
      for (const auto& review : list.at("items").as_array()) {
        const auto& asked = kube::object_at(review.as_object(), {"spec", "resourceAttributes"});
        where = kube::text_at(asked, {"namespace"});
        answer.out += kube::text_at(asked, {"resource"}) == denied ? "false " : "true ";
      }
      places.push_back(where);
      given.push_back(where.empty() && !is_admin ? forbidden("create", "subjectaccessreviews")
                                                 : answer);
    }
    return given;
  }

  Findings findings(const std::string& argument) {
    const auto deployments = kube::parse_or_null(
        R"([{"metadata":{"name":"bk","namespace":"ops"},
             "spec":{"template":{"spec":{"containers":[{"args":["operator",")" +
        argument + R"("]}]}}}}])");
    Stage stage;
    World world{.kubectl = *this, .out = stage.out, .err = stage.err, .in = stage.in};
    return try_operator_rights(world, {}, deployments.as_array(), {}, {"a", "b"});
  }
};

TEST(PluginOperatorRights, AreTriedWithOneCallForEachPlace) {
  const std::pair<std::string, std::vector<std::string>> cases[] = {
      {"--other", {""}},
      {"--watch-namespace=a,c", {"a", "c"}},
      {"--tenant-role=r", {"", "a", "b"}}};
  for (const auto& [argument, places] : cases) {
    Authorizer kubectl;
    EXPECT_TRUE(kubectl.findings(argument).empty());
    EXPECT_EQ(kubectl.places, places);
  }
}

TEST(PluginOperatorRights, ThoseThatAreMissingAreNamed) {
  Authorizer kubectl;
  kubectl.denied = "jobs";
  const Finding found = kubectl.findings("--other").at(0);
  EXPECT_EQ(found.grade, Grade::Broken);
  EXPECT_EQ(found.words,
            "bk lacks rights across namespaces. It may not get, list, watch, create, delete "
            "jobs.batch.");
}

TEST(PluginOperatorRights, AreTriedInTheNamespacesOfAPersonWhoMayNotAskAboutAll) {
  Authorizer kubectl;
  kubectl.denied = "secrets";
  kubectl.is_admin = false;
  const Findings found = kubectl.findings("--other");
  ASSERT_EQ(found.size(), 3U);
  EXPECT_THAT(found[0].words, HasSubstr("Not tried across namespaces"));
  EXPECT_THAT(found[1].words,
              HasSubstr("in namespace a. It may not get, create, patch, delete secrets."));
}

}  // namespace operator_rights_test
