// Whether the API server keeps what this operator writes into status. One with older definitions
// drops the fields that it does not know: a restore whose receipt is dropped would run again. So
// the definitions are read once when this process begins to lead, and again until they are right;
// before that no operation begins or goes on. Lifetime: api and clock outlive it. Reactor thread
// only.
#pragma once

#include "baokeeper/async/clock.hpp"
#include "baokeeper/kube/api.hpp"

#include <functional>
#include <string>

namespace baokeeper::crds {

/// Why operations on objects of this kind must wait: `served` is the definition that the API server
/// has, `wanted` ours. "" when it keeps all of status. Pure.
std::string schema_doubt(const kube::Object& served, const kube::Object& wanted);

/// What the API server publishes for everybody of a definition, in the form of a definition: enough
/// for schema_doubt. `document` is /openapi/v3/apis/GROUP/VERSION. Pure.
kube::Object published_definition(const kube::Object& document, const kube::Object& wanted);

class SchemaCheck {
 public:
  /// `repair`: the command that brings the definitions.
  SchemaCheck(kube::Api& api, async::Clock& clock, std::string repair);

  /// Completes when the definitions are right. `ready`: when to begin: this process leads and has
  /// seen the API served. `on_answer`: an answer is there, or another one.
  async::Task<void> run(std::function<bool()> ready, std::function<void()> on_answer);

  /// False until the first answer.
  bool answered() const { return answered_; }
  /// What a person reads; "" when operations may begin.
  const std::string& refusal() const { return refusal_; }

 private:
  async::Task<Result<std::string>> doubt();
  async::Task<Result<kube::Object>> read(kube::Object wanted);
  void answer(std::string refusal);

  kube::Api& api_;
  async::Clock& clock_;
  std::string repair_;
  std::string refusal_;
  bool answered_ = false;
};

}  // namespace baokeeper::crds
