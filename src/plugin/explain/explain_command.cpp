// kubectl baokeeper explain: needs no Kubernetes, because the program carries the manual.
#include "../run.hpp"
#include "topics.hpp"

#include <ostream>

namespace baokeeper::plugin {

int run_explain(World& world, const Request& request) {
  const std::string topic = request.names.empty() ? "README" : request.names.front();
  if (const auto text = explanation(topic)) {
    world.out << *text;
    if (text->contains(" [")) {
      world.out << "\nTo read a page that is named in [brackets]: kubectl baokeeper explain PAGE\n";
    }
    return kDone;
  }
  std::string offered;
  for (const auto similar : similar_topics(topic)) {
    offered += "\n  kubectl baokeeper explain " + std::string(similar);
  }
  return fail(world,
              "This release has no reason, page or section " + printable(topic) + "." +
                  (offered.empty() ? "" : " These are similar:" + offered) +
                  "\nAll reasons: kubectl baokeeper explain reference/reasons"
                  "\nAll pages: kubectl baokeeper explain",
              kMistyped);
}

}  // namespace baokeeper::plugin
