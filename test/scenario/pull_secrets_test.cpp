// Which logins the check of an image gets from the pull Secrets of a cluster's ServiceAccount.
#include "coro.hpp"
#include "sim/kube/api_client.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/registry/login.hpp"
#include "baokeeper/workload/image_checks.hpp"

#include <gmock/gmock.h>

namespace baokeeper::workload {
namespace pull_secrets_test {

/// Notes the logins that it is given for the image.
struct NotingChecker : registry::Checker {
  async::Task<Result<std::string>> check(registry::Question question) override {
    for (const auto& file : question.login_files) {
      for (const auto& login : registry::logins_for(*registry::parse_image(question.image), file)) {
        logins.push_back(login.reveal());
      }
    }
    co_return "sha256:" + std::string(64, 'a');
  }

  std::vector<std::string> logins;
};

struct PullSecrets : test::CoroTest {
  void add_secret(const std::string& name, const std::string& form, const std::string& content) {
    kube::Object secret{{"type", "kubernetes.io/" + form}};
    kube::make_at(secret, {"data"})["." + form] = base64_encode(content);
    server.add({kube::kSecrets, {"default", name}}, std::move(secret));
  }

  sim::ApiServer server{context, clock};
  sim::ApiClient client{server};
  NotingChecker checker;
};

CORO_TEST_F(PullSecrets, OfBothTypesAreUsedAsByTheKubelet) {
  const std::string host = "image-registry.openshift-image-registry.svc:5000";
  const auto entries = [&host](const std::string& login) {
    return R"({")" + host + R"(": {"auth": ")" + base64_encode(login) + R"("}})";
  };
  add_secret("newer", "dockerconfigjson", R"({"auths": )" + entries("robot:1") + "}");
  add_secret("older", "dockercfg", entries("<token>:2"));
  server.add({kube::kServiceAccounts, {"default", "c"}},
             kube::parse_or_null(R"({"imagePullSecrets": [{"name": "newer"}, {"name": "older"}]})")
                 .as_object());

  ImageChecks checks(context, clock, client, &checker);
  async::TaskGroup beside(context);
  beside.spawn("checks", checks.run([](const ClusterKey&) {}));
  checks.ask({{"default", "c"}, host + "/team/openbao:2.7.2", {}, "c"}, false);
  co_await clock.sleep_for(std::chrono::seconds{1});
  co_await beside.close();
  EXPECT_THAT(checker.logins, testing::ElementsAre("robot:1", "<token>:2"));
}

}  // namespace pull_secrets_test
}  // namespace baokeeper::workload
