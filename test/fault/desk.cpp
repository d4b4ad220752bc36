#include "fault/desk.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::fault {

kube::Object patch_between(const kube::Object& from, const kube::Object& to) {
  kube::Object patch;
  for (const auto& member : from) {
    if (!to.contains(member.key())) {
      patch[member.key()] = nullptr;
    }
  }
  for (const auto& member : to) {
    const auto& was = kube::at(from, {member.key()});
    if (kube::same(was, member.value())) {
      continue;
    }
    if (was.is_object() && member.value().is_object()) {
      patch[member.key()] = patch_between(was.get_object(), member.value().get_object());
    } else {
      patch[member.key()] = member.value();
    }
  }
  return patch;
}

api::Condition Desk::condition(std::string_view type) const {
  const auto object = cluster();
  const auto conditions = api::parse_conditions(kube::at(object, {"status", "conditions"}));
  const auto* found = api::find(conditions, type);
  const bool current = found != nullptr && found->observed_generation ==
                                               kube::number_at(object, {"metadata", "generation"});
  return current ? *found : api::Condition{};
}

void Desk::describe() {
  for (const auto& query : std::vector<std::string>{
           "writes", "servers " + name_, "peers " + name_, "placement", "claims"}) {
    perform(query);
  }
  note(kube::canonical_text(kube::object_at(cluster(), {"status"})));
}

bool Desk::is_true(std::string_view type) const {
  return condition(type).status == api::ConditionStatus::True;
}

std::vector<sim::StoredObject> Desk::restores() const {
  auto all = world().server.store().list(kube::kOpenBaoRestores, scenario::World::kNamespace);
  std::erase_if(all, [this](const sim::StoredObject& restore) {
    return kube::text_at(*restore, {"spec", "cluster"}) != name_;
  });
  return all;
}

std::string Desk::perform(const std::string& command) {
  const auto now =
      std::chrono::duration_cast<std::chrono::seconds>(world().clock.now().time_since_epoch());
  log_ += fmt::format("{}s> {}\n", now.count(), command);
  std::string trace = stage_.perform(command);
  log_ += trace;
  return trace;
}

void Desk::edit(kube::Object patch) {
  const kube::Object body{{"spec", std::move(patch)}};
  perform(fmt::format("edit {} {}", name_, kube::canonical_text(body)));
}

void Desk::apply(const kube::Object& spec) {
  edit(patch_between(kube::object_at(cluster(), {"spec"}), spec));
}

bool Desk::wait(const std::function<bool()>& done, async::Duration limit) {
  const auto start = world().clock.now();
  while (!done()) {
    const auto waited = world().clock.now() - start;
    if (waited >= limit) {
      return false;
    }
    // The longer it takes, the less often a person looks.
    const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(waited / 4).count();
    log_ += stage_.perform(fmt::format("run {}s", std::clamp<std::int64_t>(seconds, 2, 30)));
    client_.write();
  }
  return true;
}

}  // namespace baokeeper::fault
