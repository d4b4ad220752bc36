#include "job_flags.hpp"

namespace baokeeper::app {

void add_server_flags(CLI::App& command, job::ServerFlags& flags) {
  command.add_option("--namespace", flags.ns, "Namespace of the cluster")
      ->envname("CLUSTER_NAMESPACE");
  command.add_option("--cluster", flags.cluster, "Name of the cluster")->envname("CLUSTER_NAME");
  command
      .add_option("--stateful-set",
                  flags.stateful_set,
                  "StatefulSet of the servers, when not named as the cluster")
      ->envname("STATEFULSET_NAME");
  command.add_option("--servers", flags.servers, "Number of servers")->envname("CLUSTER_REPLICAS");
  command.add_option("--ca-file", flags.ca_file, "Trusted roots of the servers in PEM")
      ->envname("TLS_CA_PATH");
  command.add_option("--server-name", flags.server_name, "Name in the servers' certificates");
  command.add_flag("!--no-tls", flags.tls, "The servers listen without TLS");
}

void add_login_flags(CLI::App& command, job::LoginFlags& flags) {
  command
      .add_option(
          "--role", flags.role, "JWT role to log in with; without one, --bao-token-file is used")
      ->envname("BACKUP_JWT_AUTH_ROLE");
  command.add_option("--mount", flags.mount, "JWT auth mount");
  command.add_option("--token-file", flags.token_file, "ServiceAccount token, for the role")
      ->envname("JWT_TOKEN_PATH");
  command.add_option("--bao-token-file", flags.bao_token_file, "OpenBao token, without a role")
      ->envname("BACKUP_TOKEN_PATH");
}

void add_store_flags(CLI::App& command, job::StoreFlags& flags) {
  command.add_option("--provider", flags.provider, "s3, gcs or azure")->envname("BACKUP_PROVIDER");
  command.add_option("--endpoint", flags.endpoint, "URL; \"\": the provider's own")
      ->envname("BACKUP_ENDPOINT");
  command.add_option("--bucket", flags.bucket, "Bucket, which has to exist")
      ->envname("BACKUP_BUCKET");
  command.add_option("--path-prefix", flags.path_prefix, "Prefix of all keys")
      ->envname("BACKUP_PATH_PREFIX");
  command
      .add_flag("--insecure-skip-verify",
                flags.insecure_skip_verify,
                "Do not verify the certificate of the store")
      ->envname("BACKUP_INSECURE_SKIP_VERIFY");
  command.add_option("--region", flags.region, "S3: region of the bucket")
      ->envname("BACKUP_REGION");
  command.add_flag("--path-style", flags.path_style, "S3: bucket in the path")
      ->envname("BACKUP_USE_PATH_STYLE");
  command.add_option("--role-arn", flags.role_arn, "S3: role of the token file")
      ->envname("AWS_ROLE_ARN");
  command
      .add_option("--web-identity-token-file",
                  flags.web_identity_token_file,
                  "S3: projected token that stands for the role")
      ->envname("AWS_WEB_IDENTITY_TOKEN_FILE");
  command.add_option("--gcs-project", flags.gcs_project, "Accepted, without effect")
      ->envname("BACKUP_GCS_PROJECT");
  command.add_option("--azure-account", flags.azure_account, "Azure: storage account")
      ->envname("BACKUP_AZURE_STORAGE_ACCOUNT");
  command
      .add_option("--azure-container",
                  flags.azure_container,
                  "Azure: container; \"\": the name in --bucket")
      ->envname("BACKUP_AZURE_CONTAINER");
  command
      .add_option("--gcs-identity-provider",
                  flags.gcs_identity_provider,
                  "GCS: workload identity provider that takes the token file")
      ->envname("BACKUP_GCS_IDENTITY_PROVIDER");
  command
      .add_option("--gcs-identity-token-file",
                  flags.gcs_identity_token_file,
                  "GCS: projected token for that provider")
      ->envname("BACKUP_GCS_IDENTITY_TOKEN_FILE");
  command
      .add_option(
          "--gcs-service-account", flags.gcs_service_account, "GCS: service account to act as")
      ->envname("BACKUP_GCS_SERVICE_ACCOUNT");
  command
      .add_option("--storage-class", flags.storage_class, "Storage class; \"\": the bucket's own")
      ->envname("BACKUP_STORAGE_CLASS");
  command
      .add_option(
          "--encryption-key", flags.encryption_key, "Encryption key; \"\": the bucket's own")
      ->envname("BACKUP_ENCRYPTION_KEY");
  command.add_option("--lock-mode", flags.lock_mode, "S3 Object Lock: Governance or Compliance")
      ->envname("BACKUP_LOCK_MODE");
  command.add_option("--lock-for", flags.lock_for, "S3 Object Lock: how long, as 720h")
      ->envname("BACKUP_LOCK_FOR");
  command.add_option("--https-proxy", flags.https_proxy, "http://[user:password@]host:port")
      ->envname("HTTPS_PROXY");
  command.add_option("--no-proxy", flags.no_proxy, "Hosts that are reached without the proxy")
      ->envname("NO_PROXY");
  command.add_option("--part-size", flags.part_size, "Bytes of one part of an upload")
      ->envname("BACKUP_PART_SIZE");
  command
      .add_option(
          "--concurrency", flags.concurrency, "Parts that are sent at the same time, 1 to 10")
      ->envname("BACKUP_CONCURRENCY");
  command.add_option("--credentials-dir", flags.credentials_dir, "Files of the credentials Secret")
      ->envname("BACKUP_CREDENTIALS_PATH");
  command.add_flag("--allow-local-endpoint",
                   flags.allow_local_endpoint,
                   "Allow a store at a loopback address, for tests");
}

}  // namespace baokeeper::app
