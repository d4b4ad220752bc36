// A kubectl that runs a call again for a while where it fails without a refusal, as when the API
// server restarts or a connection breaks. So each call has to be one that may have its effect
// twice. Lifetime: the world outlives it.
#pragma once

#include "../world.hpp"

namespace baokeeper::plugin {

class PatientKubectl final : public Kubectl {
 public:
  /// With the kubectl and the clock of `world`.
  explicit PatientKubectl(World& world) : world_(world) {}

  using Kubectl::run;
  std::vector<Answer> run(const std::vector<Call>& calls) override;
  int hand_over(const std::vector<std::string>& words, const std::string& first_input) override;

  /// That world with this kubectl.
  World world();

 private:
  World& world_;
};

/// Whether a call that failed has got an answer. The ways to fail are countless, and those to
/// refuse are few.
bool is_refusal(const Answer& answer);

}  // namespace baokeeper::plugin
