#include "baokeeper/job/store_inputs.hpp"

#include "input_text.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/net/text_file.hpp"

#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

namespace baokeeper::job {
namespace {

using objectstore::Credentials;
using objectstore::Provider;

constexpr const char* kUsualRegion = "us-east-1";
constexpr unsigned kMostConcurrency = 10;
constexpr std::uint64_t kMostMemory = std::uint64_t{1} << 30;  // of parts on their way
constexpr std::array kFileNames{"accessKeyId",
                                "secretAccessKey",
                                "sessionToken",
                                "region",
                                "credentials.json",
                                "accountKey",
                                "connectionString",
                                "tenantId",
                                "clientId",
                                "clientSecret",
                                "httpsProxy",
                                "caCert"};

std::optional<Provider> provider_of(const std::string& name) {
  return name == "s3"      ? std::optional(Provider::S3)
         : name == "gcs"   ? std::optional(Provider::Gcs)
         : name == "azure" ? std::optional(Provider::Azure)
                           : std::nullopt;
}

/// "" for a file that is not there.
const std::string& content(const CredentialFiles& files, const char* name) {
  static const std::string kNone;
  const auto found = files.find(name);
  return found == files.end() ? kNone : found->second.reveal();
}

Sensitive<std::string> secret(const CredentialFiles& files, const char* name) {
  return Sensitive<std::string>(content(files, name));
}

Error bad_file(const StoreFlags& flags, const char* name, const char* why) {
  return bad_input("key " + std::string(name) + " of the credentials Secret (" +
                   flags.credentials_dir + ") " + why);
}

Result<Credentials> s3_credentials(const StoreFlags& flags,
                                   const CredentialFiles& files,
                                   const objectstore::Environment& environment) {
  const bool id = !content(files, "accessKeyId").empty();
  const bool key = !content(files, "secretAccessKey").empty();
  if (id != key) {
    return bad_file(flags,
                    id ? "secretAccessKey" : "accessKeyId",
                    "is missing: accessKeyId and secretAccessKey belong together");
  }
  if (id) {
    return Credentials(objectstore::AccessKey{content(files, "accessKeyId"),
                                              secret(files, "secretAccessKey"),
                                              secret(files, "sessionToken")});
  }
  if (!content(files, "sessionToken").empty()) {
    return bad_file(flags, "sessionToken", "is of no use without accessKeyId and secretAccessKey");
  }
  if (flags.role_arn.empty()) {
    return objectstore::ambient_s3(environment);
  }
  if (flags.web_identity_token_file.empty()) {
    return bad_input("--role-arn needs --web-identity-token-file");
  }
  return Credentials(objectstore::WebIdentity{flags.role_arn,
                                              flags.web_identity_token_file,
                                              environment("AWS_ROLE_SESSION_NAME"),
                                              environment("AWS_ENDPOINT_URL_STS")});
}

/// Where an emulator listens, as the existing operator of this API knows it.
bool is_gcs_emulator(const std::string& endpoint) {
  return endpoint.starts_with("http://") || endpoint.find("fake-gcs-server") != std::string::npos;
}

/// The file that Google's own tools write for such a provider. The token's audience is the
/// provider's name as a URL; Google's STS takes it without the scheme.
Sensitive<std::string> pool_credentials(const StoreFlags& flags) {
  boost::json::object file{
      {"type", "external_account"},
      {"audience", "//iam.googleapis.com/" + flags.gcs_identity_provider},
      {"subject_token_type", "urn:ietf:params:oauth:token-type:jwt"},
      {"token_url", "https://sts.googleapis.com/v1/token"},
      {"credential_source", boost::json::object{{"file", flags.gcs_identity_token_file}}}};
  if (!flags.gcs_service_account.empty()) {
    file["service_account_impersonation_url"] =
        "https://iamcredentials.googleapis.com/v1/projects/-/serviceAccounts/" +
        flags.gcs_service_account + ":generateAccessToken";
  }
  return Sensitive<std::string>(boost::json::serialize(file));
}

Credentials gcs_credentials(const StoreFlags& flags,
                            const CredentialFiles& files,
                            const objectstore::Environment& environment) {
  if (!content(files, "credentials.json").empty()) {
    return objectstore::GoogleCredentialsFile{secret(files, "credentials.json")};
  }
  if (!flags.gcs_identity_provider.empty()) {
    return objectstore::GoogleCredentialsFile{pool_credentials(flags)};
  }
  if (is_gcs_emulator(flags.endpoint)) {
    return objectstore::Anonymous{};
  }
  return objectstore::ambient_gcs(environment);
}

Result<Credentials> azure_credentials(const StoreFlags& flags,
                                      const CredentialFiles& files,
                                      const objectstore::Environment& environment) {
  if (!content(files, "connectionString").empty()) {
    return Credentials(objectstore::AzureConnectionString{secret(files, "connectionString")});
  }
  if (flags.azure_account.empty()) {
    return bad_input(
        "--azure-account is missing: set storageAccount in the target, or connectionString in the "
        "credentials Secret");
  }
  if (!content(files, "accountKey").empty()) {
    return Credentials(
        objectstore::AzureAccountKey{flags.azure_account, secret(files, "accountKey")});
  }
  if (!content(files, "clientSecret").empty()) {
    for (const char* name : {"tenantId", "clientId"}) {
      if (content(files, name).empty()) {
        return bad_file(
            flags, name, "is missing: clientSecret needs tenantId and clientId beside it");
      }
    }
    return Credentials(objectstore::AzureClientSecret{content(files, "tenantId"),
                                                      content(files, "clientId"),
                                                      secret(files, "clientSecret"),
                                                      environment("AZURE_AUTHORITY_HOST")});
  }
  return objectstore::ambient_azure(environment);
}

Result<Credentials> credentials(Provider provider,
                                const StoreFlags& flags,
                                const CredentialFiles& files,
                                const objectstore::Environment& environment) {
  switch (provider) {
    case Provider::S3:
      return s3_credentials(flags, files, environment);
    case Provider::Gcs:
      return gcs_credentials(flags, files, environment);
    case Provider::Azure:
      return azure_credentials(flags, files, environment);
  }
  return bad_input("--provider");
}

bool is_lock_mode(const std::string& mode) { return mode == "Governance" || mode == "Compliance"; }

std::optional<std::chrono::seconds> lock_time(const StoreFlags& flags) {
  const auto time = parse_duration(flags.lock_for);
  return time.ok() && *time > std::chrono::nanoseconds::zero()
             ? std::optional(std::chrono::duration_cast<std::chrono::seconds>(*time))
             : std::nullopt;
}

std::optional<Error> unusable(const StoreFlags& flags) {
  if (flags.part_size < objectstore::kLeastPartSize) {
    return bad_input("--part-size must be at least " + std::to_string(objectstore::kLeastPartSize));
  }
  if (flags.concurrency < 1 || flags.concurrency > kMostConcurrency) {
    return bad_input("--concurrency must be 1 to " + std::to_string(kMostConcurrency));
  }
  if (flags.part_size > kMostMemory / flags.concurrency) {
    return bad_input("--part-size times --concurrency is kept in memory and may be at most " +
                     std::to_string(kMostMemory));
  }
  if (!flags.lock_mode.empty() && (!is_lock_mode(flags.lock_mode) || !lock_time(flags))) {
    return bad_input("--lock-mode must be Governance or Compliance, and --lock-for a duration");
  }
  if (!flags.endpoint.empty()) {
    const auto endpoint = objectstore::parse_endpoint(
        flags.endpoint, {.plain_http = true, .local_address = flags.allow_local_endpoint});
    if (!endpoint.ok()) {
      return bad_input("--endpoint: " + endpoint.error().message);
    }
  }
  return std::nullopt;
}

}  // namespace

Result<CredentialFiles> read_credential_files(const std::string& directory) {
  CredentialFiles files;
  for (const auto* name : kFileNames) {
    auto read = net::read_text_file(directory + "/" + name);
    if (read.is(ErrorKind::NotFound)) {
      continue;
    }
    if (!read.ok()) {
      return bad_input("--credentials-dir: " + read.error().message);
    }
    auto text = without_outer_controls(std::move(read).value());
    if (!text.empty()) {
      files.emplace(name, Sensitive<std::string>(std::move(text)));
    }
  }
  return files;
}

Result<objectstore::Target> make_target(const StoreFlags& flags,
                                        const CredentialFiles& files,
                                        const objectstore::Environment& environment) {
  const auto provider = provider_of(flags.provider);
  if (!provider) {
    return bad_input("--provider must be s3, gcs or azure");
  }
  const bool container = *provider == Provider::Azure && !flags.azure_container.empty();
  const auto& bucket = container ? flags.azure_container : flags.bucket;
  if (bucket.empty()) {
    return bad_input("--bucket is missing");
  }
  if (const auto error = unusable(flags)) {
    return *error;
  }
  auto signed_with = credentials(*provider, flags, files, environment);
  RETURN_IF_ERROR(signed_with);
  const auto& region = content(files, "region");
  const bool of_file = flags.region.empty() || (flags.region == kUsualRegion && !region.empty());
  objectstore::Target target;
  target.provider = *provider;
  target.endpoint = flags.endpoint;
  target.rules = {.plain_http = true, .local_address = flags.allow_local_endpoint};
  target.bucket = bucket;
  target.region = !of_file ? flags.region : region.empty() ? kUsualRegion : region;
  target.path_style = flags.path_style;
  target.account = flags.azure_account;
  target.ca_pem = content(files, "caCert");
  target.verify_certificate = !flags.insecure_skip_verify;
  target.part_size = flags.part_size;
  target.concurrency = flags.concurrency;
  target.storage_class = flags.storage_class;
  target.encryption_key = flags.encryption_key;
  if (!flags.lock_mode.empty()) {
    target.lock = objectstore::ObjectLock{flags.lock_mode == "Compliance", *lock_time(flags)};
  }
  target.https_proxy = content(files, "httpsProxy").empty()
                           ? Sensitive<std::string>(flags.https_proxy)
                           : secret(files, "httpsProxy");
  target.no_proxy = flags.no_proxy;
  target.credentials = std::move(signed_with).value();
  return target;
}

std::vector<std::string> warnings(const StoreFlags& flags) {
  std::vector<std::string> told;
  if (flags.endpoint.starts_with("http://")) {
    told.emplace_back(
        "the object store is spoken to without TLS: snapshots, which are encrypted, and requests, "
        "which are signed, can be seen on the way; use https:// where the store can");
  }
  if (flags.insecure_skip_verify) {
    told.emplace_back(
        "the object store's certificate is not verified (insecureSkipVerify): anybody on the way "
        "can take its place; put its authority into caCert of the credentials Secret instead");
  }
  return told;
}

}  // namespace baokeeper::job
