#include "trials.hpp"

#include "judge.hpp"

#include "baokeeper/base/json.hpp"
#include "baokeeper/inventory/reader.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <array>
#include <utility>

namespace baokeeper::job::rehearsal {
namespace {

namespace json = boost::json;
using api::CheckVerdict;
using inventory::Kind;
using inventory::Reply;
using json_members::text_at;
using std::chrono::milliseconds;

/// Why it failed; "" where it worked.
using Attempt = async::Task<std::string>;

constexpr milliseconds kFirstPatience{120'000};
constexpr milliseconds kLeastPatience{10'000};
constexpr int kSlowerAtMost = 20;
constexpr milliseconds kPoll{100};
constexpr std::size_t kMostPolicies = 2000;

std::string failure_of(const Reply& reply) { return reply.ok() ? "" : why_unread(reply); }

json::object one_member(std::string_view name, std::string_view value) {
  json::object body;
  body[name] = value;
  return body;
}

Attempt make_engine_in(const TrialPlace& place, std::string name_space, std::string name) {
  Reply reply =
      co_await place.server.put(name_space + "sys/mounts/" + name, one_member("type", "kv"));
  if (reply.ok()) {
    reply = co_await place.server.put(name_space + name + "/old", one_member("value", name));
  }
  co_return failure_of(reply);
}

Attempt make_engine(const TrialPlace& place, std::string name) {
  return make_engine_in(place, "", std::move(name));
}

Attempt use_engine(const TrialPlace& place, std::string name, milliseconds /*patience*/) {
  Reply reply = co_await place.server.get(name + "/old");
  if (reply.ok() && text_at(reply.data(), {"value"}) != name) {
    co_return "it has another value";
  }
  if (reply.ok()) {
    reply = co_await place.server.put(name + "/new", one_member("value", name));
  }
  if (reply.ok()) {
    reply = co_await place.server.remove("sys/mounts/" + name);
  }
  co_return failure_of(reply);
}

Attempt make_namespace(const TrialPlace& place, std::string name) {
  const Reply made = co_await place.server.put("sys/namespaces/" + name, json::object());
  if (!made.ok()) {
    co_return failure_of(made);
  }
  co_return co_await make_engine_in(place, name + "/", "kv");
}

/// The server answers at once and deletes in the background. If that fails, only its log says so.
Attempt delete_namespace(const TrialPlace& place, std::string name, milliseconds patience) {
  const auto deadline = place.clock.now() + patience;
  const Reply begun = co_await place.server.remove("sys/namespaces/" + name);
  if (!begun.ok()) {
    co_return failure_of(begun);
  }
  while (place.clock.now() < deadline) {
    const Reply found = co_await place.server.get("sys/namespaces/" + name);
    if (is_absent(found)) {
      co_return "";
    }
    co_await place.clock.sleep_for(kPoll);
  }
  co_return fmt::format("it is still there {} s after its deletion", patience.count() / 1000);
}

bool has_namespaces(const inventory::Inventory& before) {
  const inventory::Part* part = before.find(Kind::Namespaces, "");
  return part != nullptr && part->count > 0;
}

struct Trial {
  const char* name;
  const char* what;  // follows "The new version can"
  bool (*applies)(const inventory::Inventory&);
  Attempt (*prepare)(const TrialPlace&, std::string name);
  Attempt (*attempt)(const TrialPlace&, std::string name, milliseconds patience);
};

constexpr auto kTrials = std::to_array<Trial>({
    {"Secrets",
     "read, write and disable a secrets engine that the old one made",
     nullptr,
     make_engine,
     use_engine},
    // OpenBao 2.7.0 and 2.7.1 cannot (its issue 4201). That harms nobody who has no namespaces.
    {"Namespaces",
     "delete a namespace that the old one made",
     has_namespaces,
     make_namespace,
     delete_namespace},
});

std::string scratch_name(const Trial& trial, std::string_view round) {
  return fmt::format("{}-{}-{}", kTrialPrefix, &trial - kTrials.data(), round);
}

/// A stored policy is parsed only when a token that has it is used. Gives, for each that was tried,
/// the server's objection or "".
async::Task<json::object> parse_policies(const TrialPlace& place) {
  const std::string scratch = fmt::format("sys/policies/acl/{}", kTrialPrefix);
  json::object objections;
  for (const inventory::Part& part : place.before.parts) {
    for (const auto& item : part.items) {
      if (part.kind != Kind::Policies || objections.size() == kMostPolicies) {
        break;
      }
      const Reply read = co_await place.server.get(
          inventory::escaped(part.place + "sys/policies/acl/" + item.first));
      if (read.ok()) {  // otherwise the inventory names it
        const Reply written = co_await place.server.put(
            scratch, one_member("policy", text_at(read.data(), {"policy"})));
        objections[part.place + item.first] = failure_of(written);
      }
    }
  }
  co_await place.server.remove(scratch);
  co_return objections;
}

api::UpgradeCheck judge_policies(const json::object& before, const json::object& after) {
  std::vector<std::string> refused;
  std::string objection;
  for (const auto& policy : after) {
    const auto* was = before.if_contains(policy.key());
    if (was != nullptr && *was == "" && policy.value() != "") {
      refused.emplace_back(policy.key());
      objection = policy.value().as_string();
    }
  }
  if (!refused.empty()) {
    return {"Policies",
            CheckVerdict::Refused,
            fmt::format("The new version refuses the text of the policies {}: {}.",
                        fmt::join(refused, ", "),
                        objection)};
  }
  const bool all = after.size() < kMostPolicies;
  return {"Policies",
          all ? CheckVerdict::Passed : CheckVerdict::Unknown,
          all ? "The new version parses every policy that the old one did."
              : fmt::format("Only the first {} policies were parsed.", kMostPolicies)};
}

}  // namespace

async::Task<json::object> first_trials(const TrialPlace& place) {
  json::object first;
  for (const Trial& trial : kTrials) {
    if (trial.applies != nullptr && !trial.applies(place.before)) {
      continue;
    }
    const auto began = place.clock.now();
    std::string failure = co_await trial.prepare(place, scratch_name(trial, "before"));
    if (failure.empty()) {
      failure = co_await trial.attempt(place, scratch_name(trial, "before"), kFirstPatience);
    }
    const auto took = std::chrono::ceil<milliseconds>(place.clock.now() - began);
    if (failure.empty()) {
      failure = co_await trial.prepare(place, scratch_name(trial, "after"));
    }
    json::object result = one_member("failure", failure);
    result["took"] = took.count();
    first[trial.name] = std::move(result);
  }
  json::object policies = co_await parse_policies(place);
  first["Policies"] = std::move(policies);
  co_return first;
}

async::Task<std::vector<api::UpgradeCheck>> repeat_trials(const TrialPlace& place,
                                                          json::object first) {
  std::vector<api::UpgradeCheck> findings;
  for (const Trial& trial : kTrials) {
    const json::object& earlier = json_members::object_at(first, {trial.name});
    if (earlier.empty()) {
      continue;
    }
    if (const auto failure = text_at(earlier, {"failure"}); !failure.empty()) {
      findings.push_back({trial.name,
                          CheckVerdict::Unknown,
                          fmt::format("It is unknown whether the new version can {}, because the "
                                      "old one could not: {}.",
                                      trial.what,
                                      failure)});
      continue;
    }
    const milliseconds took{json_members::number_at(earlier, {"took"})};
    const std::string failure = co_await trial.attempt(
        place, scratch_name(trial, "after"), kLeastPatience + kSlowerAtMost * took);
    findings.push_back({trial.name,
                        failure.empty() ? CheckVerdict::Passed : CheckVerdict::Refused,
                        failure.empty()
                            ? fmt::format("The new version can {}.", trial.what)
                            : fmt::format("The new version cannot {}: {}.", trial.what, failure)});
  }
  const json::object policies = co_await parse_policies(place);
  findings.push_back(judge_policies(json_members::object_at(first, {"Policies"}), policies));
  co_return findings;
}

}  // namespace baokeeper::job::rehearsal
