// In which API group this Kubernetes cluster has its OpenBaoClusters: openbao.org or kubebao.org.
#pragma once

#include "../world.hpp"

#include "baokeeper/kube/resource.hpp"

#include <string>

namespace baokeeper::plugin {

/// As kubectl takes a kind where others have the same name: "openbaoclusters.openbao.org".
std::string full_name(const kube::Resource& resource);

/// Takes the group that the person named, with --api-group or in the environment. False: there is
/// no such group, which was told.
bool take_named_group(World& world, const Request& request);

/// Ends a command that cannot go on before a person has said which group is meant.
struct BothGroups {
  std::string_view words;
};

/// Asks which group is served, beside the first question of a command, so that nobody waits for it.
/// Where it is not the one that the command supposed, the question is repeated.
class GroupFinder final : public Kubectl {
 public:
  /// `known`: the person named the group.
  GroupFinder(Kubectl& kubectl, bool known) : kubectl_(kubectl), known_(known) {}

  /// Throws BothGroups.
  std::vector<Answer> run(const std::vector<Call>& calls) override;
  int hand_over(const std::vector<std::string>& words, const std::string& first_input) override {
    return kubectl_.hand_over(words, first_input);
  }

 private:
  Kubectl& kubectl_;
  bool known_;
};

}  // namespace baokeeper::plugin
