// AWS KMS. Without a Secret the identity of the pod counts (IRSA by an annotation of
// spec.serviceAccount, or EKS Pod Identity, which needs nothing in our objects), then the node's.
#include "kinds.hpp"

namespace baokeeper::api::seals {
namespace {

using enum SealSetting::Kind;

constexpr SealSetting kAwsKmsSettings[] = {
    {schema::kAwsSeal.region, "region"},
    {schema::kAwsSeal.kmsKeyID, "kms_key_id"},
    {schema::kAwsSeal.endpoint, "endpoint"},
    {schema::kAwsSeal.accessKey, "AWS_ACCESS_KEY_ID", Secret},
    {schema::kAwsSeal.secretKey, "AWS_SECRET_ACCESS_KEY", Secret},
    {schema::kAwsSeal.sessionToken, "AWS_SESSION_TOKEN", Secret},
};

constexpr SealCredential kAwsKmsCredentials[] = {
    {"AWS_ACCESS_KEY_ID", "access_key", SealCredential::File, true},
    {"AWS_SECRET_ACCESS_KEY", "secret_key", SealCredential::File, true},
    {"AWS_SESSION_TOKEN", "session_token"},
};

std::vector<SealPeer> aws_peers(const Cluster& cluster, const Object& unseal) {
  std::vector<SealPeer> peers{{}};
  const bool has_role = object_at(cluster.spec, schema::kSpec.serviceAccount.annotations)
                            .contains("eks.amazonaws.com/role-arn");
  if (uses_identity(unseal) && !has_role) {
    peers.push_back({"169.254.170.23/32", 80});  // the agent of EKS Pod Identity
    peers.push_back({"fd00:ec2::23/128", 80});
    peers.push_back({std::string(kMachineIdentity), 80});
  }
  return peers;
}

}  // namespace

const SealKind kAwsKms{.type = "awskms",
                       .block = schema::kUnseal.awskms,
                       .settings = kAwsKmsSettings,
                       .credentials = kAwsKmsCredentials,
                       .plugin_image = "ghcr.io/openbao/openbao-plugin-kms-aws",
                       .plugin_version = "v0.1.1",
                       .plugin_since = "2.7.0",
                       .peers = aws_peers};

}  // namespace baokeeper::api::seals
