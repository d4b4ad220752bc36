// Whether clients can come in by the Ingress. Nothing waits for it: the servers serve without.
#include "make_condition.hpp"

namespace baokeeper::status {

void set_ingress(const api::Cluster& cluster,
                 const Facts& facts,
                 std::vector<api::Condition>& list,
                 std::string_view now) {
  constexpr auto kType = api::condition::kIngressReady;
  const auto set = [&](api::ConditionStatus status, Reason reason, std::string message) {
    api::set_condition(list,
                       make_condition(kType, status, std::move(reason), std::move(message)),
                       cluster.generation,
                       now);
  };
  switch (facts.ingress) {
    case Ingress::Ready:
      set(api::ConditionStatus::True, "Ready", "The Ingress is there, as spec.ingress asks.");
      break;
    case Ingress::Awaited:
      set(api::ConditionStatus::False,
          "NoAddress",
          "No Ingress controller has published an address yet. If this lasts, see whether "
          "spec.ingress.className names one that is installed, or set readinessMode to Created "
          "where yours publishes none.");
      break;
    case Ingress::Unwanted:
      if (!facts.paused && !facts.refused) {
        api::remove_condition(list, kType);
      }
      break;
  }
}

}  // namespace baokeeper::status
