#include "manifests.hpp"

#include "../kubectl/api_group.hpp"
#include "../run.hpp"

#include "baokeeper/api/management/management.hpp"
#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>
#include <array>
#include <set>

namespace baokeeper::plugin {
namespace {

ObjectKey cluster_of_manifest(const Object& manifest) {
  const auto& named = schema::kOpenBaoAccess.spec.cluster;
  ObjectKey key = kube::key_of(manifest);
  if (const auto elsewhere = text_at(manifest, named.namespace_); !elsewhere.empty()) {
    key.namespace_ = elsewhere;
  }
  key.name = at(manifest, named).is_object()
                 ? text_at(manifest, named.name)
                 : text_at(manifest, schema::kOpenBaoConfiguration.spec.cluster);
  return key;
}

}  // namespace

kube::json::array read_manifests(Kubectl& kubectl,
                                 const kube::json::array& clusters,
                                 std::vector<std::string>& notes,
                                 bool everywhere) {
  const auto& management = schema::kOpenBaoCluster.spec.management;
  std::set<ObjectKey> managed;
  bool takes_accesses = false;
  for (const auto& one : clusters) {
    if (flag_at(one.get_object(), management.enabled)) {
      managed.insert(kube::key_of(one.get_object()));
      takes_accesses |= at(one.get_object(), management.access).is_object();
    }
  }
  if (managed.empty()) {
    return {};
  }
  std::vector<Call> calls{{{"get", full_name(kube::kOpenBaoConfigurations), "--output=json"}}};
  if (everywhere) {
    calls.front() = {
        {"get", full_name(kube::kOpenBaoConfigurations), "--all-namespaces", "--output=json"}};
  }
  if (takes_accesses) {
    calls.push_back(
        {{"get", full_name(kube::kOpenBaoAccesses), "--all-namespaces", "--output=json"}});
  }
  constexpr std::array kAsked{"list the configurations", "list the accesses of all namespaces"};
  const auto answers = kubectl.run(calls);
  kube::json::array found;
  for (std::size_t i = 0; i < answers.size(); ++i) {
    const auto list = kube::parse_or_null(answers[i].out);
    if (!answers[i].ok() || !list.is_object()) {
      notes.push_back(missing_right(answers[i]).empty()
                          ? explain(answers[i], kAsked.at(i), "")
                          : std::string("Manifests are left out: you may not ") + kAsked.at(i) +
                                ".");
      continue;
    }
    for (const auto& item : kube::array_at(list.get_object(), {"items"})) {
      if (item.is_object() && managed.contains(cluster_of_manifest(item.get_object()))) {
        found.push_back(item);
      }
    }
  }
  return found;
}

std::string Manifests::summary() const {
  const std::pair<std::int64_t, std::string_view> counts[] = {{ready, " Ready"},
                                                              {waiting, " waiting"},
                                                              {std::ssize(failing), " not Ready"},
                                                              {turned_away, " not allowed"}};
  std::string text;
  for (const auto& [count, state] : counts) {
    if (count > 0) {
      text.append(text.empty() ? "" : ", ").append(std::to_string(count)).append(state);
    }
  }
  return text;
}

bool keeps_a_right(const Warning& manifest) {
  return manifest.reason == "Revoking" || manifest.reason == "RevocationFailed" ||
         manifest.reason == "DeletionNeedsApproval";
}

Manifests judge_manifests(const kube::json::array& objects) {
  Manifests all;
  for (const auto& item : objects) {
    const Object& object = item.as_object();
    const std::string kind(kube::text_at(object, {"kind"}));
    const api::Condition ready = condition_of(object, api::condition::kReady);
    const bool observed = number_at(object, schema::kOpenBaoAccess.status.observedGeneration) >=
                          kube::number_at(object, {"metadata", "generation"});
    Warning warning{kind + " " + kube::key_of(object).text(),
                    ready.reason,
                    harmless(ready.message),
                    ready.last_transition_time};
    if (!observed || ready.type.empty() || api::manifest_waits(ready.reason)) {
      ++all.waiting;
    } else if (ready.status == api::ConditionStatus::True) {
      ++all.ready;
      if (ready.reason == "LeftBehind" || ready.reason == "NotRevocable") {
        warning.since.clear();  // it was Ready before, too
        all.lasting.push_back(std::move(warning));
      }
    } else if (api::manifest_is_turned_away(ready.reason)) {
      ++all.turned_away;
    } else {
      all.failing.push_back(std::move(warning));
    }
  }
  std::ranges::sort(
      all.failing, {}, [](const Warning& one) { return std::pair(!keeps_a_right(one), one.type); });
  return all;
}

}  // namespace baokeeper::plugin
