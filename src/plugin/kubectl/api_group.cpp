#include "api_group.hpp"

#include <algorithm>
#include <utility>

namespace baokeeper::plugin {
namespace {

constexpr std::string_view kBoth =
    "This Kubernetes cluster has OpenBaoClusters in two API groups, openbao.org and kubebao.org. "
    "Say which you mean: --api-group openbao.org, or --api-group kubebao.org. To say it once: "
    "export OPENBAO_API_GROUP=kubebao.org";

bool is_served(const kube::Object& list, std::string_view group) {
  const auto& groups = kube::array_at(list, {"groups"});
  return std::any_of(groups.begin(), groups.end(), [group](const auto& entry) {
    return entry.is_object() && kube::text_at(entry.get_object(), {"name"}) == group;
  });
}

/// It may be asked before the group is known: nothing changes by it.
bool only_reads(const Call& call) {
  const std::string& verb = call.words.front();
  return verb == "get" || verb == "auth" || verb == "version";
}

/// The same question about the group that is served now; false where it is about none.
bool ask_of_served_group(Call& call) {
  bool changed = false;
  for (const auto& resource :
       {kube::kOpenBaoClusters, kube::kOpenBaoRestores, kube::kOpenBaoAccesses}) {
    const std::string old = full_name(kube::in_other_group(resource));
    for (auto& word : call.words) {
      if (word == old) {
        word = full_name(resource);
        changed = true;
      }
    }
  }
  return changed;
}

}  // namespace

std::string full_name(const kube::Resource& resource) {
  return std::string(resource.plural) + "." + std::string(resource.group);
}

bool take_named_group(World& world, const Request& request) {
  const std::string typed = request.flag("api-group");
  const std::string named = typed.empty() ? world.variable(kube::kApiGroupVariable) : typed;
  if (named.empty() || kube::serve_api_group(named)) {
    return true;
  }
  fail(world,
       std::string(typed.empty() ? kube::kApiGroupVariable : "--api-group") +
           " takes openbao.org or kubebao.org, and not " + named,
       kMistyped);
  return false;
}

std::vector<Answer> GroupFinder::run(const std::vector<Call>& calls) {
  if (std::exchange(known_, true)) {
    return kubectl_.run(calls);
  }
  const bool at_once = std::all_of(calls.begin(), calls.end(), only_reads);
  std::vector<Call> asked = at_once ? calls : std::vector<Call>();
  asked.push_back({{"get", "--raw=/apis"}});
  auto answers = kubectl_.run(asked);
  const auto parsed = kube::parse_or_null(answers.back().out);
  // What keeps kubectl from answering is told by the command itself.
  const kube::Object none;
  const kube::Object& list = answers.back().ok() && parsed.is_object() ? parsed.get_object() : none;
  answers.pop_back();
  const bool second = is_served(list, kube::kApiGroups[1]);
  if (second && is_served(list, kube::kApiGroups[0])) {
    throw BothGroups{kBoth};
  }
  kube::serve_api_group(kube::kApiGroups[second ? 1 : 0]);
  std::vector<Call> again;
  std::vector<std::size_t> places;
  for (std::size_t i = 0; i < calls.size(); ++i) {
    Call call = calls[i];
    if (ask_of_served_group(call) || !at_once) {
      again.push_back(std::move(call));
      places.push_back(i);
    }
  }
  if (!again.empty()) {
    answers.resize(calls.size());
    auto others = kubectl_.run(again);
    for (std::size_t i = 0; i < places.size(); ++i) {
      answers[places[i]] = std::move(others[i]);
    }
  }
  return answers;
}

}  // namespace baokeeper::plugin
