#include "open_s3.hpp"

#include "origin_of.hpp"
#include "s3/aws_places.hpp"
#include "s3/key_fetchers.hpp"

#include "baokeeper/objectstore/problem.hpp"

namespace baokeeper::objectstore {
namespace {

Error missing(const char* what) {
  return make_problem(Problem::CredentialsMissing,
                      std::string("the credentials of the object store ") + what);
}

/// The key source for each kind of credentials.
struct Keys {
  boost::asio::io_context& context;
  async::Clock& clock;
  const Target& target;

  using Made = Result<std::unique_ptr<KeySource>>;

  Made lent(std::unique_ptr<Fetcher<AccessKey>> fetcher) const {
    return std::unique_ptr<KeySource>(
        std::make_unique<LentKeys>(context, clock, std::move(fetcher)));
  }
  Made operator()(const Anonymous&) const {
    return std::unique_ptr<KeySource>(std::make_unique<ConstantKey>(std::nullopt));
  }
  Made operator()(const AccessKey& key) const {
    if (key.id.empty() || key.secret.empty()) {
      return missing("need both accessKeyId and secretAccessKey");
    }
    return std::unique_ptr<KeySource>(std::make_unique<ConstantKey>(key));
  }
  Made operator()(const WebIdentity& identity) const {
    if (identity.role_arn.empty() || identity.token_file.empty()) {
      return missing("need a role and a token file");
    }
    return lent(web_identity_keys(context, clock, target, identity));
  }
  Made operator()(const InstanceRole& role) const {
    return lent(instance_keys(context, clock, target, role));
  }
  Made operator()(const ContainerRole& role) const {
    return lent(container_keys(context, clock, target, role));
  }
  template <class T>
  Made operator()(const T&) const {
    return missing("are not those of S3");
  }
};

}  // namespace

Result<S3Store::Way> s3_way(const Target& target) {
  const std::string url = target.endpoint.empty()
                              ? "https://s3." + target.region + "." + aws_domain(target.region)
                              : target.endpoint;
  const Result<Endpoint> endpoint = parse_endpoint(url, target.rules);
  RETURN_IF_ERROR(endpoint);
  Endpoint reached = *endpoint;
  boost::system::error_code not_address;
  boost::asio::ip::make_address(reached.host, not_address);
  // A wildcard certificate covers one label, and an address has no subdomains.
  const bool in_path = target.path_style || !not_address ||
                       (reached.tls && target.bucket.find('.') != std::string::npos);
  std::string base = reached.path;
  if (in_path) {
    base += "/" + target.bucket;
  } else {
    reached.host = target.bucket + "." + reached.host;
  }
  Result<net::Origin> origin = origin_of(target, reached);
  RETURN_IF_ERROR(origin);
  S3Store::Way way{std::move(*origin), {}, std::move(base)};
  way.place = Place{way.origin.host_header(), target.bucket};
  return way;
}

std::string s3_region(const Target& target, const S3Store::Way& way) {
  const std::string of_host = region_of_host(way.origin.address);
  return target.region == kUsualRegion && !of_host.empty() ? of_host : target.region;
}

Result<std::unique_ptr<Store>> open_s3(boost::asio::io_context& context,
                                       async::Clock& clock,
                                       Target target) {
  if (!is_region(target.region)) {
    return make_problem(Problem::RequestInvalid, "the object store's region is not a valid name");
  }
  Result<S3Store::Way> way = s3_way(target);
  RETURN_IF_ERROR(way);
  target.region = s3_region(target, *way);
  Result<std::unique_ptr<KeySource>> keys =
      std::visit(Keys{context, clock, target}, target.credentials);
  RETURN_IF_ERROR(keys);
  return std::unique_ptr<Store>(std::make_unique<S3Store>(
      context, clock, std::move(target), std::move(*way), std::move(*keys)));
}

}  // namespace baokeeper::objectstore
