#include "baokeeper/kube/config.hpp"

#include "baokeeper/base/base64.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <map>
#include <unistd.h>

namespace baokeeper::kube {
namespace config_test {

class ConfigTest : public ::testing::Test {
 protected:
  ConfigTest()
      : directory_(::testing::TempDir() + "baokeeper-config-" + std::to_string(::getpid())) {
    std::filesystem::create_directories(directory_);
  }
  ~ConfigTest() override { std::filesystem::remove_all(directory_); }

  std::string put(const std::string& name, const std::string& text) {
    std::filesystem::create_directories(std::filesystem::path(path(name)).parent_path());
    std::ofstream(path(name)) << text;
    return path(name);
  }
  std::string path(const std::string& name) const { return directory_ + "/" + name; }
  Environment environment() const {
    return [this](const std::string& name) {
      const auto found = variables_.find(name);
      return found == variables_.end() ? std::string() : found->second;
    };
  }
  /// A kubeconfig with these lines in its cluster and user.
  static std::string kubeconfig(const std::string& cluster, const std::string& user) {
    return "apiVersion: v1\nkind: Config\ncurrent-context: c\n"
           "contexts:\n- name: c\n  context: {cluster: k, user: u, namespace: n}\n"
           "clusters:\n- name: k\n  cluster: {server: 'https://10.0.0.1:6443', " +
           cluster +
           "}\n"
           "users:\n- name: u\n  user: {" +
           user + "}\n";
  }
  Result<Config> load(const std::string& text, const std::string& context = {}) {
    return load_kubeconfig({put("config", text)}, context);
  }

  std::string directory_;
  std::map<std::string, std::string> variables_;
};

TEST_F(ConfigTest, InClusterReadsServiceAndServiceAccount) {
  variables_ = {{"KUBERNETES_SERVICE_HOST", "10.96.0.1"}, {"KUBERNETES_SERVICE_PORT", "443"}};
  put("sa/token", "t");
  put("sa/ca.crt", "c");
  put("sa/namespace", "operators\n");
  const auto config = in_cluster_config(environment(), path("sa"));
  ASSERT_TRUE(config.ok());
  EXPECT_EQ(config->address, "10.96.0.1");
  EXPECT_EQ(config->port, 443);
  EXPECT_TRUE(config->tls);
  EXPECT_EQ(config->token_file, path("sa/token"));
  EXPECT_EQ(config->certificates.ca_file, path("sa/ca.crt"));
  EXPECT_EQ(config->namespace_, "operators");
}

TEST_F(ConfigTest, InClusterTakesIpv6) {
  put("sa/token", "t");
  for (const char* host : {"fd00:10:96::1", "[fd00:10:96::1]"}) {
    variables_ = {{"KUBERNETES_SERVICE_HOST", host}, {"KUBERNETES_SERVICE_PORT", "6443"}};
    const auto config = in_cluster_config(environment(), path("sa"));
    ASSERT_TRUE(config.ok());
    EXPECT_EQ(config->address, "fd00:10:96::1");
  }
}

TEST_F(ConfigTest, InClusterNeedsVariablesPortAndToken) {
  EXPECT_TRUE(in_cluster_config(environment(), path("sa")).is(ErrorKind::NotFound));
  variables_ = {{"KUBERNETES_SERVICE_HOST", "10.96.0.1"}, {"KUBERNETES_SERVICE_PORT", "70000"}};
  EXPECT_TRUE(in_cluster_config(environment(), path("sa")).is(ErrorKind::Misconfigured));
  variables_["KUBERNETES_SERVICE_PORT"] = "443";
  EXPECT_TRUE(in_cluster_config(environment(), path("sa")).is(ErrorKind::NotFound));
}

TEST_F(ConfigTest, KubeconfigGivesServerCaAndToken) {
  const auto config = load(kubeconfig(
      "certificate-authority-data: " + base64_encode("CA") + ", tls-server-name: kubernetes",
      "token: secret"));
  ASSERT_TRUE(config.ok()) << config.error().message;
  EXPECT_EQ(config->address, "10.0.0.1");
  EXPECT_EQ(config->port, 6443);
  EXPECT_EQ(config->server_name, "kubernetes");
  EXPECT_EQ(config->path_prefix, "");
  EXPECT_EQ(config->certificates.material.ca, "CA");
  EXPECT_EQ(config->token.reveal(), "secret");
  EXPECT_EQ(config->namespace_, "n");
}

TEST_F(ConfigTest, FilesAreRelativeToTheKubeconfig) {
  const auto config =
      load(kubeconfig("certificate-authority: pki/ca.crt",
                      "client-certificate: pki/me.crt, client-key: /abs/me.key, tokenFile: t"));
  ASSERT_TRUE(config.ok());
  EXPECT_EQ(config->certificates.ca_file, path("pki/ca.crt"));
  EXPECT_EQ(config->certificates.certificate_file, path("pki/me.crt"));
  EXPECT_EQ(config->certificates.key_file, "/abs/me.key");
  EXPECT_EQ(config->token_file, path("t"));
}

TEST_F(ConfigTest, DataWinsOverFiles) {
  const auto config =
      load(kubeconfig("certificate-authority: ca.crt",
                      "client-certificate: a, client-certificate-data: " + base64_encode("CERT") +
                          ", client-key-data: " + base64_encode("KEY")));
  ASSERT_TRUE(config.ok());
  EXPECT_EQ(config->certificates.material.certificate, "CERT");
  EXPECT_EQ(config->certificates.certificate_file, "");
  EXPECT_EQ(config->certificates.material.key.reveal(), "KEY");
}

TEST_F(ConfigTest, ServerUrlsOfAllForms) {
  const struct {
    const char* url;
    const char* address;
    int port;
    bool tls;
    const char* prefix;
  } rows[] = {{"https://[fd00::1]:6443", "fd00::1", 6443, true, ""},
              {"https://api.example.test/", "api.example.test", 443, true, ""},
              {"http://127.0.0.1:8001", "127.0.0.1", 8001, false, ""},
              {"https://r.example.test/k8s/clusters/c-1/",
               "r.example.test",
               443,
               true,
               "/k8s/clusters/c-1"}};
  for (const auto& row : rows) {
    const auto config = load(
        "current-context: c\ncontexts: [{name: c, context: {cluster: k}}]\n"
        "clusters: [{name: k, cluster: {server: '" +
        std::string(row.url) + "'}}]\n");
    ASSERT_TRUE(config.ok()) << row.url << config.error().message;
    EXPECT_EQ(config->address, row.address);
    EXPECT_EQ(config->port, row.port);
    EXPECT_EQ(config->tls, row.tls);
    EXPECT_EQ(config->path_prefix, row.prefix);
  }
  for (const char* url : {"",
                          "10.0.0.1:6443",
                          "ftp://a",
                          "https://",
                          "https://me:pw@a",
                          "https://a:0",
                          "https://a:65536",
                          "https://a:443x",
                          "https://a:",
                          "https://fd00::1",
                          "https://[fd00::1",
                          "https://a/b?c",
                          "https://a#b",
                          "https://a/b c"}) {
    const auto config = load(
        "current-context: c\ncontexts: [{name: c, context: {cluster: k}}]\n"
        "clusters: [{name: k, cluster: {server: '" +
        std::string(url) + "'}}]\n");
    ASSERT_TRUE(config.is(ErrorKind::Misconfigured)) << url;
    EXPECT_NE(config.error().message.find("clusters[k].cluster.server"), std::string::npos);
  }
}

TEST_F(ConfigTest, WhatWeCannotDoIsRefusedByName) {
  const struct {
    const char* cluster;
    const char* user;
    const char* named;
  } rows[] = {{"insecure-skip-tls-verify: true", "", "cluster.insecure-skip-tls-verify"},
              {"proxy-url: 'http://p:3128'", "", "cluster.proxy-url"},
              {"", "exec: {command: aws}", "user.exec"},
              {"", "auth-provider: {name: gcp}", "user.auth-provider"},
              {"", "username: a", "user.username"},
              {"", "password: pw", "user.password"},
              {"", "as: admin", "user.as"},
              {"", "client-key-data: '***'", "user.client-key-data"}};
  for (const auto& row : rows) {
    const auto config = load(kubeconfig(row.cluster, row.user));
    ASSERT_TRUE(config.is(ErrorKind::Misconfigured)) << row.named;
    EXPECT_NE(config.error().message.find(row.named), std::string::npos) << config.error().message;
    EXPECT_EQ(config.error().message.find("pw"), std::string::npos);
  }
  EXPECT_TRUE(load(kubeconfig("insecure-skip-tls-verify: false", "username: ''")).ok());
}

TEST_F(ConfigTest, ContextIsSelected) {
  std::string text = kubeconfig("", "token: a");
  text.replace(
      text.find("contexts:\n"),
      10,
      "contexts:\n- name: other\n  context: {cluster: k, user: u, namespace: elsewhere}\n");
  EXPECT_EQ(load(text)->namespace_, "n");
  EXPECT_EQ(load(text, "other")->namespace_, "elsewhere");
  EXPECT_TRUE(load(text, "absent").is(ErrorKind::Misconfigured));
}

TEST_F(ConfigTest, FilesAreMergedAndTheFirstWins) {
  const auto first =
      put("first",
          "current-context: c\ncontexts: [{name: c, context: {cluster: k, user: u}}]\n"
          "users: [{name: u, user: {token: first}}]\n");
  const auto second =
      put("dir/second",
          "current-context: x\n"
          "users: [{name: u, user: {token: second, exec: {command: no}}}]\n"
          "clusters: [{name: k, cluster: {server: 'https://a', certificate-authority: ca}}]\n");
  const auto config = load_kubeconfig({path("absent"), first, second}, "");
  ASSERT_TRUE(config.ok()) << config.error().message;
  EXPECT_EQ(config->token.reveal(), "first");
  EXPECT_EQ(config->certificates.ca_file, path("dir/ca"));
}

TEST_F(ConfigTest, BrokenFilesAreNamedAndNotQuoted) {
  const auto broken = load("users: [{name: u, user: {token: hunter2\n");
  ASSERT_TRUE(broken.is(ErrorKind::Malformed));
  EXPECT_NE(broken.error().message.find(path("config")), std::string::npos);
  EXPECT_EQ(broken.error().message.find("hunter2"), std::string::npos);
  EXPECT_TRUE(load("just text").is(ErrorKind::Malformed));
  EXPECT_TRUE(load("users: text\n").is(ErrorKind::Malformed));
  EXPECT_TRUE(load("users: [{user: {}}]\n").is(ErrorKind::Malformed));
  EXPECT_TRUE(load("").is(ErrorKind::Misconfigured));
  EXPECT_TRUE(load(kubeconfig("", "token: [a]")).is(ErrorKind::Misconfigured));
  EXPECT_TRUE(load_kubeconfig({path("absent")}, "").is(ErrorKind::Misconfigured));
}

TEST_F(ConfigTest, FlagThenVariableThenHome) {
  const auto with_token = [](const std::string& token) {
    return kubeconfig("", "token: " + token);
  };
  const auto flag = put("flag", with_token("flag"));
  variables_["HOME"] = path("home");
  put("home/.kube/config", with_token("home"));
  EXPECT_EQ(load_config({}, environment())->token.reveal(), "home");
  variables_["KUBECONFIG"] = path("absent") + "::" + put("listed", with_token("listed"));
  EXPECT_EQ(load_config({}, environment())->token.reveal(), "listed");
  EXPECT_EQ(load_config({flag, ""}, environment())->token.reveal(), "flag");
  variables_.clear();
  EXPECT_TRUE(load_config({}, environment()).is(ErrorKind::Misconfigured));
}

}  // namespace config_test
}  // namespace baokeeper::kube
