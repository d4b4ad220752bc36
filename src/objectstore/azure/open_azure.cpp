#include "azure/azure_store.hpp"
#include "azure/connection_string.hpp"
#include "origin_of.hpp"

#include "baokeeper/objectstore/problem.hpp"

#include <algorithm>

namespace baokeeper::objectstore {
namespace {

bool is_account(const std::string& name) {
  return name.size() >= 3 && name.size() <= 24 && std::all_of(name.begin(), name.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
         });
}

struct Means {
  std::unique_ptr<AzureSign> sign;
  std::string account;
  std::string endpoint;           // "" = the target's, or Azure's own
  bool needs_no_account = false;  // its signature and endpoint say all
};

/// How requests are signed, for each kind of credentials.
struct Signing {
  boost::asio::io_context& context;
  async::Clock& clock;
  const Target& target;

  using Made = Result<Means>;

  Made with_key(const std::string& account,
                const Sensitive<std::string>& key,
                std::string endpoint) const {
    Result<std::unique_ptr<AzureSign>> sign = sign_with_account_key(account, key);
    RETURN_IF_ERROR(sign);
    return Means{std::move(*sign), account, std::move(endpoint)};
  }
  Made operator()(const Anonymous&) const { return Means{sign_nothing(), target.account, ""}; }
  Made operator()(const AzureAccountKey& key) const {
    return with_key(key.account.empty() ? target.account : key.account, key.key, "");
  }
  Made operator()(const AzureConnectionString& string) const {
    Result<ConnectionString> parsed = parse_connection_string(string.text);
    RETURN_IF_ERROR(parsed);
    if (parsed->key.empty()) {
      const std::string account = parsed->account.empty() ? target.account : parsed->account;
      return Means{sign_with_signature(parsed->signature), account, parsed->endpoint, true};
    }
    return with_key(parsed->account, parsed->key, parsed->endpoint);
  }
  Made operator()(const AzureWorkloadIdentity& identity) const {
    auto tokens = workload_tokens(context, clock, target, identity);
    return Means{sign_with_token(context, clock, std::move(tokens)), target.account, ""};
  }
  Made operator()(const AzureClientSecret& client) const {
    auto tokens = client_tokens(context, clock, target, client);
    return Means{sign_with_token(context, clock, std::move(tokens)), target.account, ""};
  }
  Made operator()(const AzureManagedIdentity& identity) const {
    auto tokens = managed_tokens(context, clock, target, identity);
    return Means{sign_with_token(context, clock, std::move(tokens)), target.account, ""};
  }
  template <class T>
  Made operator()(const T&) const {
    return make_problem(Problem::CredentialsMissing,
                        "the credentials of the object store are not those of Azure");
  }
};

}  // namespace

Result<AzureStore::Way> azure_way(const Target& target,
                                  const std::string& account,
                                  const std::string& endpoint) {
  const std::string url =
      endpoint.empty() ? "https://" + account + ".blob.core.windows.net" : endpoint;
  const Result<Endpoint> parsed = parse_endpoint(url, target.rules);
  RETURN_IF_ERROR(parsed);
  std::string base = parsed->path;
  // The account is in the host name, or else it leads the path, as emulators and proxies have it.
  const bool is_named = parsed->host.starts_with(account + ".") || base.ends_with("/" + account);
  if (!is_named && !account.empty()) {
    base += "/" + account;
  }
  Result<net::Origin> origin = origin_of(target, *parsed);
  RETURN_IF_ERROR(origin);
  AzureStore::Way way{std::move(*origin), {}, base + "/" + target.bucket};
  way.place = Place{way.origin.host_header(), target.bucket};
  return way;
}

Result<std::unique_ptr<Store>> open_azure(boost::asio::io_context& context,
                                          async::Clock& clock,
                                          Target target) {
  Result<Means> means = std::visit(Signing{context, clock, target}, target.credentials);
  RETURN_IF_ERROR(means);
  if (!is_account(means->account) && !(means->needs_no_account && means->account.empty())) {
    return make_problem(Problem::RequestInvalid,
                        "the object store's storageAccount is a name that no account can have");
  }
  const std::string endpoint = target.endpoint.empty() ? means->endpoint : target.endpoint;
  Result<AzureStore::Way> way = azure_way(target, means->account, endpoint);
  RETURN_IF_ERROR(way);
  return std::unique_ptr<Store>(std::make_unique<AzureStore>(
      context, clock, std::move(target), std::move(*way), std::move(means->sign)));
}

}  // namespace baokeeper::objectstore
