// Runs the kubectl that the person uses: $KUBECTL, else the first one in PATH. No shell is
// involved, so no name or value can be taken for a command.
#pragma once

#include "kubectl.hpp"

namespace baokeeper::plugin {

class Subprocess : public Kubectl {
 public:
  /// `flags` go to every call, before its own.
  explicit Subprocess(std::vector<std::string> flags);

  using Kubectl::run;
  std::vector<Answer> run(const std::vector<Call>& calls) override;
  int hand_over(const std::vector<std::string>& words, const std::string& first_input) override;

 private:
  std::vector<std::string> line(const std::vector<std::string>& words) const;

  std::string program_;
  std::vector<std::string> flags_;
};

}  // namespace baokeeper::plugin
