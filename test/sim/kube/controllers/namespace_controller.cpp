#include "sim/kube/controllers/namespace_controller.hpp"

namespace baokeeper::sim {
namespace json = boost::json;

NamespaceController::NamespaceController(ApiServer& server,
                                         async::TaskGroup& group,
                                         ReactionTime delay)
    : Controller("namespace controller", server, group, delay) {
  notice_existing();
}

void NamespaceController::notice(const Change& change) {
  if (change.ref.resource == kube::kNamespaces) {
    enqueue(change.ref);
  } else if (change.ref.resource.namespaced && change.type == Change::Type::Deleted) {
    enqueue({kube::kNamespaces, {"", change.ref.key.namespace_}});
  }
}

void NamespaceController::reconcile(const Ref& ref) {
  const auto space = server_.object(ref);
  if (!kube::is_deleting(space)) {
    return;
  }
  std::vector<Ref> content;
  for (const auto& [held, object] : server_.store().objects()) {
    if (held.resource.namespaced && held.key.namespace_ == ref.key.name) {
      content.push_back(held);
    }
  }
  for (const auto& held : content) {
    if (!kube::is_deleting(server_.object(held))) {
      server_.remove(held, {.propagation = "Background"});
    }
  }
  if (content.empty()) {
    server_.edit(
        ref,
        [](Object& object) { kube::make_at(object, {"spec"})["finalizers"] = json::array{}; },
        {},
        "kube-controller-manager");
  } else {
    enqueue_after(ref, std::chrono::seconds{1});
  }
}

}  // namespace baokeeper::sim
