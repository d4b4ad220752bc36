// Service account tokens: JWTs signed with fixed test keys, and the OIDC documents that let others
// verify them. The keys are public knowledge: never use them for anything but tests. Pure but for
// the clock handed in.
#pragma once

#include "sim/kube/request.hpp"

#include <chrono>
#include <map>
#include <optional>
#include <string>

namespace baokeeper::sim {

class TokenIssuer {
 public:
  /// A signed token (RS256) for a ServiceAccount. Claims as kube-apiserver writes them.
  std::string issue(const ObjectKey& account,
                    const std::string& account_uid,
                    const std::vector<std::string>& audiences,
                    std::chrono::system_clock::time_point now,
                    std::chrono::seconds lifetime) const;
  /// The claims of a token that we signed and that is still valid at `now`; nullopt otherwise.
  std::optional<Object> verify(const std::string& token,
                               std::chrono::system_clock::time_point now) const;

  /// Makes `token` stand for `user` (a static token, as --token-auth-file has them).
  void add_static(const std::string& token, const std::string& user);
  /// The user of a static token, or of a valid service account token.
  std::optional<std::string> user_of(const std::string& token,
                                     std::chrono::system_clock::time_point now) const;

  /// The signing key is replaced, in the steps that kube-apiserver's flags allow: a second one is
  /// published, then it signs, then the first is no longer published.
  enum class KeyChange { None, Published, Signs, Done };
  KeyChange key_change = KeyChange::None;
  /// As the API server of another Kubernetes cluster: nothing of before is trusted or published.
  void become_another() {
    key_change = key_change == KeyChange::Done ? KeyChange::None : KeyChange::Done;
    issuer += "/another";
  }

  /// /.well-known/openid-configuration and /openid/v1/jwks: the RSA keys of now, and one EC key.
  Object discovery() const;
  Object jwks() const;
  std::string issuer = "https://kubernetes.default.svc.cluster.local";

 private:
  std::map<std::string, std::string> static_;
};

}  // namespace baokeeper::sim
