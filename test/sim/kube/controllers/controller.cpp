#include "sim/kube/controllers/controller.hpp"

#include <boost/asio/post.hpp>

namespace baokeeper::sim {
namespace json = boost::json;

Controller::Controller(std::string name,
                       ApiServer& server,
                       async::TaskGroup& group,
                       ReactionTime delay)
    : server_(server), name_(std::move(name)), group_(group), delay_(delay) {
  observer_ = server_.store().observe([this](const Change& change) { notice(change); });
}

void Controller::enqueue(const Ref& ref) {
  if (paused_) {
    held_.insert(ref);
  } else if (!group_.cancelled() && pending_.insert(ref).second) {
    group_.spawn(name_, look_later(ref, delay_));
  }
}

void Controller::enqueue_after(const Ref& ref, async::Duration after) {
  if (!group_.cancelled()) {
    group_.spawn(name_, look_later(ref, after));
  }
}

void Controller::pause(bool paused) {
  paused_ = paused;
  if (!paused) {
    const auto held = std::exchange(held_, {});
    for (const auto& ref : held) {
      enqueue(ref);
    }
  }
}

void Controller::notice_existing() {
  const auto objects = server_.store().objects();
  for (const auto& [ref, object] : objects) {
    notice({Change::Type::Added, server_.store().revision(), ref, object, nullptr});
  }
}

Reply Controller::perform(Request request) {
  request.user = "system:kube-controller-manager";
  request.write.field_manager = "kube-controller-manager";
  return server_.perform(request);
}

async::Task<void> Controller::look_later(Ref ref, async::Duration after) {
  if (after > async::Duration::zero()) {
    co_await server_.clock().sleep_for(after);
  } else {
    co_await boost::asio::post(server_.context(), boost::asio::use_awaitable);
  }
  pending_.erase(ref);
  if (paused_) {
    held_.insert(ref);
    co_return;
  }
  reconcile(ref);
}

json::object controller_reference(const Object& owner) {
  return {{"apiVersion", kube::at(owner, {"apiVersion"})},
          {"kind", kube::at(owner, {"kind"})},
          {"name", kube::at(owner, {"metadata", "name"})},
          {"uid", kube::at(owner, {"metadata", "uid"})},
          {"controller", true},
          {"blockOwnerDeletion", true}};
}

Ref controlling(const Resource& resource, const Object& object) {
  for (const auto& value : kube::array_at(object, {"metadata", "ownerReferences"})) {
    const auto& owner = value.as_object();
    if (kube::flag_at(owner, {"controller"}) && kube::text_at(owner, {"kind"}) == resource.kind) {
      return {resource,
              {std::string(kube::text_at(object, {"metadata", "namespace"})),
               std::string(kube::text_at(owner, {"name"}))}};
    }
  }
  return {resource, {}};
}

}  // namespace baokeeper::sim
