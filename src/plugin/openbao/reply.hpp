// What OpenBao answered, read from what `bao` printed through `kubectl exec`. Pure.
#pragma once

#include "../kubectl/kubectl.hpp"

#include "baokeeper/kube/object.hpp"

#include <string>

namespace baokeeper::plugin {

struct BaoReply {
  /// Of HTTP, with 200 for every success and 202 for a request that awaits an approval; 0 where
  /// OpenBao did not answer.
  int status = 0;
  kube::Object body;  // may hold secrets
  std::string error;  // one printable line, by OpenBao, bao or kubectl
  std::string right;  // that Kubernetes missed, such as "create pods/exec"

  bool ok() const { return status == 200; }
  const kube::Object& data() const { return kube::object_at(body, {"data"}); }
};

BaoReply bao_reply(const Answer& answer);

/// The strings of a JSON list.
std::vector<std::string> strings_in(const kube::json::array& list);

}  // namespace baokeeper::plugin
