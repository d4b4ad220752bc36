#include "steps.hpp"

#include "wide_client.hpp"

#include "baokeeper/inventory/take.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

namespace baokeeper::mover {
namespace {

/// A move reads everything, as far as two inventories and their JSON fit into the mover's 1 GiB.
constexpr std::size_t kMostNames = 300'000;
constexpr inventory::Bounds kBoundsOfMove{
    kMostNames, kMostNames, std::numeric_limits<std::size_t>::max(), kMostNames};

/// A stored policy is parsed only when a token that has it is used, and maybe by other rules.
async::Task<std::vector<Finding>> try_policies(inventory::Reader& reader,
                                               const inventory::Part& policies,
                                               std::vector<std::string> skipped) {
  const std::string scratch = fmt::format("sys/policies/acl/{}", kTrialName);
  std::vector<Finding> findings;
  int parsed = 0;
  for (const auto& item : policies.items) {
    const std::string& name = item.first;
    if (item.second.contains(inventory::fact::kUnread) || name == kTrialName) {
      continue;  // the comparison names it
    }
    Reply reply = co_await reader.get("sys/policies/acl/" + inventory::escaped(name));
    const bool was_read = reply.ok();
    if (was_read) {
      json::object body;
      body["policy"] = text_at(reply.data(), {"policy"});
      reply = co_await reader.server().put(scratch, std::move(body));
    }
    if (reply.ok()) {
      ++parsed;
      continue;
    }
    const bool refused = was_read && reply.status == 400;
    Finding finding{Finding::Grade::Blocks, "PoliciesParse"};
    finding.words = fmt::format(fmt::runtime(refused ? "OpenBao does not parse the policy {}: {}."
                                                     : "It is unknown whether OpenBao parses the "
                                                       "policy {} and those after it: {}."),
                                name,
                                inventory::why_unread(reply));
    finding.skip = refused ? "policy:" + name : "";
    if (refused && std::ranges::count(skipped, finding.skip) > 0) {
      finding.grade = Finding::Grade::Warning;
    }
    findings.push_back(std::move(finding));
    if (!refused) {
      break;
    }
  }
  // If this fails, the policy ends with the copy.
  co_await reader.server().remove(scratch);
  if (parsed > 0) {
    findings.push_back(
        {Finding::Grade::Passed,
         "PoliciesParse",
         fmt::format("OpenBao parses {} {}.", parsed, parsed == 1 ? "policy" : "policies")});
  }
  co_return findings;
}

}  // namespace

StepResult take_inventory(Tools& tools, json::object order) {
  WideClient client(tools);
  auto leader = co_await leader_among(servers_of(client.tools(), order));
  CO_RETURN_IF_ERROR(leader);
  inventory::Reader reader(tools.context, tools.clock, std::move(*leader));
  const auto taken = co_await inventory::take(reader, kBoundsOfMove);
  json::object answer;
  answer["inventory"] = inventory::to_json(taken);
  co_return answer;
}

StepResult compare_inventory(Tools& tools, json::object order) {
  const auto before = inventory::parse_inventory(object_at(order, {"before"}));
  CO_RETURN_IF_ERROR(before);
  order.erase("before");
  WideClient client(tools);
  auto leader = co_await leader_among(servers_of(client.tools(), order));
  CO_RETURN_IF_ERROR(leader);
  inventory::Reader reader(tools.context, tools.clock, std::move(*leader));
  const auto after = co_await inventory::take(reader, kBoundsOfMove);
  auto findings = findings_of(inventory::compare(*before, after, circumstances_of(order)), order);
  // Without mounts nearly nothing was compared, and warnings alone would let the move go on.
  const inventory::Part* engines = before->find(inventory::Kind::Engines, "");
  if (engines == nullptr || !engines->unknown.empty()) {
    findings.push_back({Finding::Grade::Blocks,
                        "InventoryUnknown",
                        "The earlier inventory has no secrets engines, so it cannot show that "
                        "nothing was lost."});
  }
  const inventory::Part* policies = after.find(inventory::Kind::Policies, "");
  if (flag_at(order, {"rehearsal"}) && policies != nullptr) {
    auto skipped = texts_in(array_at(order, {"skip"}));
    const auto tried = co_await try_policies(reader, *policies, std::move(skipped));
    findings.insert(findings.end(), tried.begin(), tried.end());
  }
  if (flag_at(order, {"rehearsal"})) {
    findings.push_back(co_await try_writes(tools.clock, reader.server()));
  }
  json::object answer;
  answer["findings"] = to_json(findings);
  co_return answer;
}

}  // namespace baokeeper::mover
