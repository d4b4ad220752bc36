#include "sign_in.hpp"

#include "patience.hpp"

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
        "OpenBao does not know the key that signed the Job's token. With spec.selfInit.oidc the "
        "operator passes new keys on now, so try again; otherwise write the API server's signing "
        "keys to auth/" +
        login.mount + "/config. " + why.message;
    return why;
  }
  why.message = "OpenBao does not accept the login. Check that mount " + login.mount +
                " has role " + login.role + " (jwtAuthRole) for the Job's ServiceAccount. " +
                (why.message.contains("invalid subject")
                     ? "If the data is another cluster's, run kubectl baokeeper create-login. "
                     : "") +
                why.message;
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
