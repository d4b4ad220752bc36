// Whether an image was signed with a key, asked of the image's own registry and of nobody else: no
// transparency log, no certificate authority. Reactor thread only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/async/task.hpp"
#include "baokeeper/base/reason.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <boost/asio/io_context.hpp>

#include <memory>
#include <string>
#include <vector>

namespace baokeeper::registry {

/// The reason of an Error that says: the registry answered, and no signature fits.
inline constexpr Reason kNotSigned = "ImageNotSigned";

struct Question {
  std::string image;                                // as in a manifest
  std::string public_key;                           // PEM
  std::vector<Sensitive<std::string>> login_files;  // .dockerconfigjson or .dockercfg
  std::string ca_pem;  // of the registry, besides the system's; "" = none
};

class Checker {
 public:
  virtual ~Checker() = default;
  /// The digest that the image has now and that the key's owner signed. Errors name the image.
  /// Forbidden with kNotSigned: nobody with this key signed it. Misconfigured: the question cannot
  /// be asked. All others: the registry gave no answer.
  virtual async::Task<Result<std::string>> check(Question question) = 0;
};

struct CheckerOptions {
  Sensitive<std::string> https_proxy;  // http://[user:password@]host:port; "" = none
  std::string no_proxy;                // as NO_PROXY
  bool local_address = false;          // a registry on this machine may be asked: tests
};

/// Speaks the OCI distribution API. Lifetime: context and clock outlive it.
std::unique_ptr<Checker> make_checker(boost::asio::io_context& context,
                                      async::Clock& clock,
                                      CheckerOptions options);

}  // namespace baokeeper::registry
