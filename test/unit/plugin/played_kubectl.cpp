#include "played_kubectl.hpp"

#include "run.hpp"

#include "baokeeper/api/diagnosis/ranking.hpp"

#include <fstream>

namespace baokeeper::plugin {

int Stage::run(const std::vector<std::string>& words) {
  return plugin::run(world, parse_command_line(words));
}

Answer bao_refusal(int status, const std::string& error) {
  return {
      2,
      {},
      "Error reading: x: Error making API request.\n\nURL: GET http://127.0.0.1:8200/v1/x\nCode: " +
          std::to_string(status) + ". Errors:\n\n" + (error.empty() ? "" : "* " + error) +
          "\ncommand terminated with exit code 2\n"};
}

Answer forbidden(const std::string& verb, const std::string& resource) {
  return {1,
          {},
          "Error from server (Forbidden): it is forbidden: User \"joe\" cannot " + verb +
              " resource \"" + resource + "\" in API group \"\" in the namespace \"x\""};
}

kube::Object ready_cluster() {
  std::ifstream file("test/unit/plugin/pages/ready.json");
  std::stringstream text;
  text << file.rdbuf();
  return kube::object_at(kube::parse_or_null(text.str()).as_object(), {"cluster"});
}

kube::Object with_problems(kube::Object cluster, std::string_view problems, bool degraded) {
  const auto list = kube::parse_or_null(problems);
  const auto reason = list.at(0).at("reason");
  kube::Object& status = kube::make_at(cluster, {"status"});
  status["problems"] = list;
  if (!api::ranking_of(Reason::from_text(reason.as_string())).quiet) {
    status["reason"] = reason;
  }
  for (auto& condition : status["conditions"].as_array()) {
    if (degraded && condition.at("type") == "Degraded") {
      condition.as_object()["status"] = "True";
      condition.as_object()["reason"] = reason;
    }
  }
  return cluster;
}

kube::Object without_list(kube::Object cluster) {
  kube::make_at(cluster, {"status"}).erase("problems");
  kube::make_at(cluster, {"status"}).erase("reason");
  return cluster;
}

}  // namespace baokeeper::plugin
