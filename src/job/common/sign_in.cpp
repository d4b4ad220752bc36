#include "sign_in.hpp"

#include "patience.hpp"

#include "baokeeper/base/sentences.hpp"

namespace baokeeper::job {
namespace {

Error told(Error why, const LoginInputs& login) {
  const bool refused = why.kind == ErrorKind::Invalid || why.kind == ErrorKind::Forbidden ||
                       why.kind == ErrorKind::NotFound;
  if (!refused) {
    why.message = "cannot log in: " + why.message;
    return why;
  }
  why.reason = "LoginRefused";
  if (why.message.find("no known key") != std::string::npos) {
    why.message =
        "OpenBao has no known key for the Job's token. Try again; without spec.selfInit.oidc, "
        "first write the API server's signing keys to auth/" +
        login.mount + "/config";
    return why;
  }
  why.message = why.message.contains("invalid subject")
                    ? "OpenBao refuses the login: role " + login.role + " of mount " + login.mount +
                          " is not for the Job's ServiceAccount. If the data is another cluster's, "
                          "run kubectl baokeeper create-login"
                    : "OpenBao refuses the login with role " + login.role +
                          " (jwtAuthRole) of mount " + login.mount + ". " +
                          abridged(why.message, 100);
  return why;
}

}  // namespace

async::Task<Result<bao::Login>> sign_in(async::Clock& clock,
                                        bao::Client& client,
                                        bao::Endpoint at,
                                        LoginInputs login) {
  if (login.role.empty()) {
    bao::Login given;
    given.token = login.secret;
    co_return given;
  }
  const auto ask = [&client, &at, &login] {
    return client.login_jwt(at, login.mount, login.role, login.secret);
  };
  auto asking = patiently(clock, ask);
  auto answer = co_await std::move(asking);
  if (!answer.ok()) {
    co_return told(answer.error(), login);
  }
  co_return std::move(answer).value();
}

}  // namespace baokeeper::job
