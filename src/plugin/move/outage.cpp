#include "outage.hpp"

#include "../commands/follow.hpp"
#include "files/old_server.hpp"
#include "join/old_release.hpp"

#include "baokeeper/base/sentences.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/kube/resource.hpp"

#include <map>

namespace baokeeper::plugin::moving {
namespace {

namespace stage = api::outage;

/// Beyond the limits in the order: for the way back.
constexpr std::chrono::seconds kTokenReserve{3600};

/// Kubernetes takes less than a minute to notice that a node has died.
constexpr std::chrono::seconds kNodeLost{120};

std::string rights_name(const Move& move) { return record_name(move) + "r"; }

void allow(json::array& rules,
           const kube::Resource& resource,
           const json::array& names,
           std::string_view verbs) {
  if (!names.empty()) {  // a rule without names is one for all
    rules.push_back(Object{{"apiGroups", json::array{resource.group}},
                           {"resources", json::array{resource.plural}},
                           {"resourceNames", names},
                           {"verbs", json::value_from(chart::split_at(verbs, ' '))}});
  }
}

/// The text at `path` as a list of one; none where it is missing.
json::array name_at(const Object& order, std::initializer_list<std::string_view> path) {
  const auto name = kube::text_at(order, path);
  return name.empty() ? json::array() : json::array{name};
}

/// By namespace.
std::map<std::string, json::array> rules_for(const Move& move, const Object& order) {
  std::map<std::string, json::array> rules;
  json::array& old = rules[move.old.namespace_];
  allow(old, kube::kStatefulSets, name_at(order, {"old", "statefulSet"}), "patch");
  allow(old, kube::kPods, kube::array_at(order, {"old", "pods"}), "get delete");
  allow(old, kube::kPods, name_at(order, {"reader", "pod"}), "delete");
  allow(old, kube::kStatefulSets, name_at(order, {"interim", "name"}), "patch delete");
  allow(old, kube::kPods, name_at(order, {"interim", "pod"}), "get patch delete");
  json::array services;
  for (const auto& service : kube::array_at(order, {"services"})) {
    services.emplace_back(kube::text_at(service.as_object(), {"name"}));
  }
  allow(old, kube::kServices, services, "patch");
  if (order.contains("cluster")) {
    json::array& fresh = rules[move.namespace_];
    allow(fresh, kube::kOpenBaoClusters, json::array{move.name}, "get patch delete");
    fresh.push_back(Object{{"apiGroups", json::array{""}},
                           {"resources", json::array{"pods"}},
                           {"verbs", json::array{"list"}}});
  }
  for (auto& one : rules) {
    allow(one.second, kube::kRoleBindings, json::array{rights_name(move)}, "delete");
  }
  return rules;
}

/// The interim pod gets the old pod's labels only when it is whole, and until then the policies
/// that select those do not help it. This one selects it for just as long.
Object interim_policy(const Move& move, const Object& interim) {
  Object selector = kube::object_at(interim, {"serving", "spec", "selector"});
  json::array& without = selector["matchExpressions"].emplace_array();
  for (const auto& label : kube::object_at(interim, {"labels"})) {
    without.push_back(Object{{"key", label.key()}, {"operator", "DoesNotExist"}});
  }
  Object peer;
  peer["podSelector"] = mover_selector(move);
  Object rule;
  rule["from"].emplace_array().emplace_back(std::move(peer));
  Object policy{{"podSelector", std::move(selector)},
                {"policyTypes", json::array{"Ingress", "Egress"}}};
  policy["ingress"].emplace_array().emplace_back(std::move(rule));
  policy["egress"].emplace_array().emplace_back(Object());  // for its seal
  return policy;
}

Result<Done> revoke_rights(Move& move) {
  const std::string name = rights_name(move);
  const auto fresh =
      move.namespace_ == move.old.namespace_
          ? Done{}
          : remove_objects(move, move.namespace_, {"rolebinding/" + name, "role/" + name});
  RETURN_IF_ERROR(fresh);
  return remove_objects(move,
                        move.old.namespace_,
                        {"rolebinding/" + name,
                         "role/" + name,
                         "serviceaccount/" + name,
                         "networkpolicy/" + name,
                         "networkpolicy/" + name + "-interim"});
}

/// The order's `kubernetes`.
Result<Object> grant_rights(Move& move, const Object& order) {
  json::array items;
  json::array bindings;
  for (Object& object : rights_for(move, order)) {
    if (kube::text_at(object, {"kind"}) == kube::kRoleBindings.kind) {
      bindings.push_back(Object{{"metadata", kube::object_at(object, {"metadata"})}});
    }
    items.emplace_back(std::move(object));
  }
  for (const auto& item : items) {
    const auto applied = apply_object(move, item.get_object());
    RETURN_IF_ERROR(applied);
  }
  std::int64_t seconds = kTokenReserve.count();
  for (const char* limit : {"stopSeconds", "restoreSeconds", "copySeconds"}) {
    seconds += 2 * kube::number_at(order, {limit});
  }
  const auto token = kubectl_in(
      move,
      move.old.namespace_,
      {"create", "token", rights_name(move), "--duration=" + std::to_string(seconds) + "s"},
      "create a token for ServiceAccount " + rights_name(move));
  RETURN_IF_ERROR(token);
  return Object{{"token", trimmed(*token)},
                {"group", kube::kOpenBaoClusters.group},
                {"bindings", std::move(bindings)}};
}

/// The order's `old`.
Result<Object> describe_old(Move& move) {
  Object old{{"namespace", move.old.namespace_}, {"pods", json::value_from(move.old.pods)}};
  if (move.old.stateful_set.empty()) {
    return old;
  }
  const auto set = read_object(move, move.old.namespace_, "statefulset", move.old.stateful_set);
  RETURN_IF_ERROR(set);
  Object stop = joining::scaling_patch(*set, 0);
  old["statefulSet"] = move.old.stateful_set;
  old["start"] = joining::scaling_patch(*set, static_cast<int>(move.old.pods.size()));
  old["stop"] = stop;
  old["gated"] = kube::object_at(stop, {"spec", "template"});
  kube::make_at(stop, {"spec"}).erase("replicas");
  old["hold"] = std::move(stop);
  return old;
}

Result<Done> pass_on(Move& move, const Object& state, std::string_view answer) {
  const auto passed =
      run_step(move, "outage", {{"run", kube::text_at(state, {"run"})}, {"answer", answer}});
  RETURN_IF_ERROR(passed);
  return Done{};
}

/// Says what the mover pod does, each thing once, and asks what it wants to know.
class OutageFollower {
 public:
  /// `run`: of the outage that is awaited; "" takes any.
  OutageFollower(Move& move, std::string run, bool go_back)
      : move_(move), run_(std::move(run)), go_back_(go_back) {}

  Result<Outcome> follow() {
    const auto ended = await(move_, [this] { return look(); });
    if (!ended) {
      return make_error(ended.error().kind,
                        ended.error().message + " If pod " + move_.mover_pod +
                            " runs, it goes on by itself until one side serves.");
    }
    if (!run_.empty() && kube::text_at(state_, {"run"}) != run_) {
      return Outcome{.why = "Pod " + move_.mover_pod +
                            (lost_ ? " was lost." : " has not taken the order.")};
    }
    std::string why = printable(kube::text_at(state_, {"why"}));
    if (const auto log = kube::text_at(state_, {"log"}); !log.empty()) {
      why += " The interim server's last words: " + files::last_words(log) + ".";
    }
    return Outcome{std::string(kube::text_at(state_, {"stage"})), std::move(why), state_};
  }

 private:
  Result<std::string> look() {
    auto state = run_step(move_, "outage", {});
    if (state.is(ErrorKind::Unknown) && move_.world.now() < heard_ + kNodeLost) {
      // If the pod is gone, the one in its place has had no outage, and the objects tell the rest.
      const auto started = start_mover(move_);
      RETURN_IF_ERROR(started);
      lost_ = true;
      return state.error().message;
    }
    RETURN_IF_ERROR(state);
    heard_ = move_.world.now();
    state_ = std::move(*state);
    const bool running = kube::flag_at(state_, {"running"});
    // What an outage has said that ended before this run is no news.
    listens_ = running || listens_ || kube::text_at(state_, {"run"}) == run_;
    const auto& words = kube::array_at(state_, {"words"});
    if (run_.empty() || kube::text_at(state_, {"run"}) == run_) {
      for (; listens_ && told_ < words.size(); ++told_) {
        say(move_, printable(words[told_].as_string().subview()));
      }
    }
    if (!running) {
      return std::string();
    }
    if (!go_back_ && !asked_ && kube::text_at(state_, {"stage"}) == stage::kAsking) {
      asked_ = true;
      const auto agreed =
          confirm(move_,
                  "No Vault server answers. A server that is only cut off would go on revoking "
                  "leases and rotating passwords beside the new cluster. Are they all off?");
      if (agreed.is(ErrorKind::AlreadyExists)) {
        return agreed.error();
      }
      go_back_ = !agreed;
    }
    const auto passed = go_back_ || asked_
                            ? pass_on(move_, state_, go_back_ ? stage::kGoBack : stage::kAllOff)
                            : Done{};
    RETURN_IF_ERROR(passed);
    return "Pod " + move_.mover_pod + " is at work. " +
           std::string(kube::text_at(state_, {"waiting"}));
  }

  Move& move_;
  std::string run_;
  bool go_back_;
  bool asked_ = false;
  bool lost_ = false;  // the pod may be another one by now
  Time heard_ = move_.world.now();
  bool listens_ = false;
  std::size_t told_ = 0;
  Object state_;
};

}  // namespace

std::vector<Object> rights_for(const Move& move, const Object& order) {
  const std::string name = rights_name(move);
  std::vector<Object> objects{named_object(kube::kServiceAccounts, name, move.old.namespace_)};
  objects.back()["automountServiceAccountToken"] = false;
  for (auto& [namespace_, rules] : rules_for(move, order)) {
    objects.push_back(named_object(kube::kRoles, name, namespace_));
    objects.back()["rules"] = std::move(rules);
    objects.push_back(named_object(kube::kRoleBindings, name, namespace_));
    objects.back()["roleRef"] =
        Object{{"apiGroup", kube::kRoles.group}, {"kind", kube::kRoles.kind}, {"name", name}};
    objects.back()["subjects"].emplace_array().push_back(
        Object{{"kind", "ServiceAccount"}, {"name", name}, {"namespace", move.old.namespace_}});
  }
  // No selector of a NetworkPolicy names the API server, so the mover pod may reach everything.
  objects.push_back(named_object(kube::kNetworkPolicies, name, move.old.namespace_));
  Object& policy = kube::make_at(objects.back(), {"spec"});
  policy["podSelector"] = mover_selector(move);
  policy["policyTypes"] = json::array{"Egress"};
  policy["egress"].emplace_array().emplace_back(Object());
  if (order.contains("interim")) {
    objects.push_back(named_object(kube::kNetworkPolicies, name + "-interim", move.old.namespace_));
    objects.back()["spec"] = interim_policy(move, kube::object_at(order, {"interim"}));
  }
  return objects;
}

Findings check_outage_rights(Move& move) {
  const std::vector<std::string> kinds{"serviceaccounts",
                                       "roles",
                                       "rolebindings",
                                       "networkpolicies",
                                       "serviceaccounts --subresource=token"};
  std::vector<Call> calls;
  for (const std::string& kind : kinds) {
    Call& call = calls.emplace_back();
    call.words =
        chart::split_at("auth can-i create " + kind + " --namespace=" + move.old.namespace_, ' ');
    call.limit = std::chrono::minutes(1);
  }
  Findings found;
  auto kind = kinds.begin();
  for (const Answer& answer : move.world.kubectl.run(calls)) {
    if (answer.out.starts_with("no")) {
      found.push_back({Finding::Grade::Blocks,
                       "MoverRights",
                       "You may not create " + *kind + " in namespace " + move.old.namespace_ +
                           ". The move needs that to let a pod do the switch. Ask who manages this "
                           "Kubernetes cluster for that right."});
    }
    ++kind;
  }
  return found;
}

Result<Outcome> drive_outage(Move& move, Object order) {
  for (auto& member : order_for_old(move)) {
    order[member.key()] = std::move(member.value());
  }
  const std::string run = move.world.token();
  order["run"] = run;
  order["keys"] = keys_json(move);
  auto old = describe_old(move);
  RETURN_IF_ERROR(old);
  order["old"] = std::move(*old);
  auto rights = grant_rights(move, order);
  RETURN_IF_ERROR(rights);
  order["kubernetes"] = std::move(*rights);
  const auto mine = check_claim(move);
  RETURN_IF_ERROR(mine);
  const auto begun = run_step(move, "drive", order);
  RETURN_IF_ERROR(begun);
  say(move, "Pod " + move.mover_pod + " does the rest, also if this command is interrupted.");
  auto outcome = OutageFollower(move, run, false).follow();
  RETURN_IF_ERROR(outcome);
  const auto revoked = revoke_rights(move);
  RETURN_IF_ERROR(revoked);
  return outcome;
}

Result<Outcome> await_outage(Move& move, bool go_back) {
  auto outcome = OutageFollower(move, "", go_back).follow();
  RETURN_IF_ERROR(outcome);
  const auto revoked = revoke_rights(move);
  RETURN_IF_ERROR(revoked);
  return outcome;
}

Result<Done> revive_old_servers(Move& move, Object order) {
  order["task"] = "back";
  const auto outcome = drive_outage(move, std::move(order));
  RETURN_IF_ERROR(outcome);
  if (outcome->stage != stage::kTakenBack) {
    return stopped("The old servers do not serve yet. " + outcome->why);
  }
  return Done{};
}

}  // namespace baokeeper::plugin::moving
