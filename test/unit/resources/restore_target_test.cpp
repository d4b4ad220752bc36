// The OpenBaoCluster that a restore makes, as it goes to the API server.
#include "baokeeper/resources/restore_target.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_target.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/resources/restore_test.hpp"

#include <gtest/gtest.h>

namespace baokeeper::resources {
namespace restore_target_test {

using kube::array_at;
using kube::text_at;

TEST(RestoreTarget, IsTheTemplateWithAMarkAFinalizerAndNoOwner) {
  api::Restore restore;
  restore.key = {"team", "r"};
  restore.uid = "u-r";
  restore.spec = kube::parse_or_null(R"({"cluster": "drill", "targetLifecycle": "Disposable",
    "clusterTemplate": {"version": "2.6.2", "storage": {"size": "1Gi"}, "tls": {"enabled": true}}})")
                     .as_object();
  const auto made = resources::restore_target(restore);
  EXPECT_EQ(made.ref, (kube::Ref{kube::kOpenBaoClusters, {"team", "drill"}}));
  EXPECT_EQ(kube::key_of(made.body), (ObjectKey{"team", "drill"}));
  EXPECT_EQ(kube::annotation_of(made.body, api::kRestoreTargetAnnotation), "u-r");
  EXPECT_EQ(array_at(made.body, {"metadata", "finalizers"}),
            (kube::json::array{api::kClusterFinalizer}));
  EXPECT_TRUE(array_at(made.body, {"metadata", "ownerReferences"}).empty())
      << "a retained one outlives the restore";
  const auto parsed = api::parse_cluster(made.body);
  ASSERT_TRUE(parsed.ok());
  EXPECT_EQ(parsed->spec, api::restore_target(restore).spec);
  EXPECT_EQ(text_at(made.body, {"spec", "deletionPolicy"}), "DeleteAll");
  EXPECT_EQ(text_at(made.body, {"spec", "version"}), "2.6.2");
}

TEST(RestoreTarget, ThatIsDisposableKeepsItsNetworkPolicy) {
  api::Restore restore;
  restore.key = {"team", "r"};
  restore.uid = "u-r";
  restore.spec = kube::parse_or_null(R"({"cluster": "drill", "targetLifecycle": "Disposable",
    "clusterTemplate": {"version": "2.6.2", "storage": {"size": "1Gi"}, "tls": {"enabled": true}}})")
                     .as_object();
  api::Cluster copy = *api::parse_cluster(resources::restore_target(restore).body);
  kube::make_at(copy.spec, {"network"})["policy"] = "Disabled";
  EXPECT_NE(api::summary(api::validate(copy)).find("must be Enabled for a restored copy"),
            std::string::npos);
}

TEST(RestoreTarget, OfARestoreTestRunsOnTheNodesOfTheOriginal) {
  api::Cluster cluster;
  cluster.key = {"team", "demo"};
  cluster.spec = kube::parse_or_null(R"({"scheduling": {"nodeSelector": {"pool": "a"},
    "tolerations": [{"key": "pool"}], "spread": {"nodes": "Required"}, "priorityClassName": "p"}})")
                     .as_object();
  const auto made = resources::restore_test(cluster, {}, {});
  const auto& placement = kube::at(made.body, {"spec", "clusterTemplate", "scheduling"});
  EXPECT_EQ(
      placement,
      kube::parse_or_null(R"({"nodeSelector": {"pool": "a"}, "tolerations": [{"key": "pool"}]})"));

  api::Restore restore;
  restore.spec = kube::object_at(made.body, {"spec"});
  EXPECT_EQ(kube::at(api::restore_target(restore).spec, {"scheduling"}), placement);
}

}  // namespace restore_target_test
}  // namespace baokeeper::resources
