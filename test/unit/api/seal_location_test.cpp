#include "baokeeper/api/seal_location.hpp"

#include <gtest/gtest.h>

namespace baokeeper::api {
namespace seal_location_test {

std::string location_of(std::string_view unseal) {
  Cluster cluster;
  cluster.spec["unseal"] = kube::json::parse(unseal);
  return seal_key_location(cluster);
}

// Status stores these texts: another spelling would start a move in every such cluster.
TEST(SealLocation, NamesWhatDecidesWhetherTheDataOpens) {
  EXPECT_EQ(location_of(R"({"type": "transit", "transit": {"address": "https://k:8200/",
      "keyName": "a", "mountPath": "transit/", "namespace": "n", "token": "secret",
      "tlsServerName": "k"}})"),
            "key_name=a mount_path=transit namespace=n at=https://k:8200");
  EXPECT_EQ(location_of(R"({"type": "gcpckms", "gcpCloudKMS": {"project": "p", "region": "r",
      "keyRing": "g", "cryptoKey": "k", "credentials": "/file"}})"),
            "crypto_key=k key_ring=g project=p region=r");
  EXPECT_EQ(location_of(R"({"type": "azurekeyvault", "azureKeyVault": {"vaultName": "v",
      "keyName": "k", "clientSecret": "secret"}})"),
            "key_name=k vault_name=v");
  EXPECT_EQ(location_of(R"({"type": "ocikms", "ocikms": {"keyID": "k", "cryptoEndpoint": "e"}})"),
            "key_id=k");
  EXPECT_EQ(location_of(R"({"type": "awskms", "awskms": {"region": "r", "kmsKeyID": "k"}})"),
            "at=r");
  EXPECT_EQ(location_of(R"({"type": "kmip", "kmip": {"endpoint": "h:5696", "kmsKeyID": "k"}})"),
            "at=h:5696");
  EXPECT_EQ(location_of(R"({"type": "pkcs11", "pkcs11": {"keyLabel": "k", "pin": "1234"}})"), "");
  EXPECT_EQ(location_of("{}"), "");
}

TEST(SealLocation, APluginCountsAsTheTypeOfItsName) {
  EXPECT_EQ(location_of(R"({"type": "kms", "kms": {"pluginName": "azurekeyvault",
      "config": {"vault_name": "v", "key_name": "k", "client_secret": "secret"}}})"),
            "key_name=k vault_name=v");
  EXPECT_EQ(
      location_of(R"({"type": "kms", "kms": {"pluginName": "own", "config": {"key_id": "k"}}})"),
      "");
}

TEST(SealLocation, HasNoPasswordOfAnAddress) {
  EXPECT_EQ(location_of(R"({"type": "transit", "transit": {"address": "https://me:secret@k"}})"),
            "at=https://k");
}

TEST(SealLocation, TellsAnAddressFromAKey) {
  EXPECT_EQ(seal_address("key_name=a at=https://k"), "https://k");
  EXPECT_EQ(seal_address("at=r"), "r");
  EXPECT_EQ(seal_address("key_id=k"), "");
  EXPECT_TRUE(differ_in_address_only("key_name=a at=x", "key_name=a at=y"));
  EXPECT_TRUE(differ_in_address_only("at=x", "at=y"));
  EXPECT_FALSE(differ_in_address_only("key_name=a at=x", "key_name=a at=x"));
  EXPECT_FALSE(differ_in_address_only("key_name=a at=x", "key_name=b at=y"));
  EXPECT_FALSE(differ_in_address_only("", "at=y")) << "an unknown location is not an address";
}

}  // namespace seal_location_test
}  // namespace baokeeper::api
