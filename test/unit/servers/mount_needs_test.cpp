// Which hosts the configuration of a mount names, and that nothing else of it is kept.
#include "baokeeper/servers/mount_needs.hpp"

#include <gtest/gtest.h>

namespace baokeeper::servers {
namespace mount_needs_test {

MountNeeds needs_of(const std::string& type, const kube::Object& config) {
  MountNeeds needs;
  const bool is_auth = type != "database";
  add_mount_needs(needs, {"", type + "/", is_auth ? "auth" : "secret", type}, config);
  return needs;
}

std::string hosts(const std::string& type, const kube::Object& config) {
  std::string text;
  for (const auto& to : needs_of(type, config).destinations) {
    text += to.host + ":" + std::to_string(to.port) + " ";
  }
  return text;
}

std::string database(const std::string& plugin, const std::string& url) {
  return hosts("database",
               {{"plugin_name", plugin + "-database-plugin"},
                {"connection_details", kube::Object{{"connection_url", url}}}});
}

TEST(MountNeeds, AreFoundInEveryFormOfAConnectionString) {
  EXPECT_EQ(database("postgresql", "postgresql://{{username}}:{{password}}@db/shop"), "db:5432 ");
  EXPECT_EQ(database("postgresql", "postgres://u:p@a:1,b:2/shop?sslmode=require"), "a:1 b:2 ");
  EXPECT_EQ(database("postgresql", "user=u password=p host=db port=6432"), "db:6432 ");
  EXPECT_EQ(database("postgresql", "postgres://[2001:db8::1]:6432/shop"), "2001:db8::1:6432 ");
  EXPECT_EQ(database("mysql", "u:p@tcp(db.shop.svc)/"), "db.shop.svc:3306 ");
}

TEST(MountNeeds, HaveNoPartOfAPassword) {
  EXPECT_EQ(database("postgresql", "postgres://u:s3@cr/et@db/shop"), "db:5432 ");
  EXPECT_EQ(database("postgresql", "postgres://db/shop?password=s3@cret"), "");
  EXPECT_EQ(database("mysql", "u:s3@tcp(cret)@tcp(db:3307)/"), "db:3307 ");
}

TEST(MountNeeds, OfIdentityProvidersAreTheirUrls) {
  EXPECT_EQ(hosts("oidc", {{"oidc_discovery_url", "https://id.example.com/realms/a"}}),
            "id.example.com:443 ");
  EXPECT_EQ(hosts("ldap", {{"url", "ldaps://one, ldap://two:1389"}}), "one:636 two:1389 ");
  EXPECT_EQ(hosts("jwt", {{"jwks_url", ""}}), "");
}

TEST(MountNeeds, OfKubernetesDependOnWhoseTokenReviews) {
  kube::Object config{{"kubernetes_host", "https://other.example.com:6443"}};
  EXPECT_EQ(needs_of("kubernetes", config).review_with_pod,
            std::vector<std::string>{"auth/kubernetes/"});
  config["disable_local_ca_jwt"] = true;
  EXPECT_TRUE(needs_of("kubernetes", config).review_with_pod.empty());
  EXPECT_EQ(hosts("kubernetes", config), "other.example.com:6443 ");
}

}  // namespace mount_needs_test
}  // namespace baokeeper::servers
