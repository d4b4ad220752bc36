// The steps of an import, in their order.
#include "draft.hpp"

#include "baokeeper/api/schema/types.hpp"
#include "baokeeper/kube/resource.hpp"

namespace baokeeper::plugin::chart {
namespace {

/// As the schema has them, with the version first, whatever the order of the steps.
Object in_schema_order(const Object& fields) {
  Object ordered;
  for (const auto& type : schema::cluster_spec_types()) {
    if (const auto* value = fields.if_contains(type.path)) {
      ordered[type.path] = *value;
    }
  }
  return ordered;
}

void find_placeholders(const Node& node, std::vector<std::string>& found) {
  if (has_placeholder(node.text()) || has_placeholder(node.name)) {
    found.push_back(node.path);
    return;
  }
  for (const Node& child : node.is_map() ? node.members() : node.items()) {
    find_placeholders(child, found);
  }
}

}  // namespace

std::size_t Imported::count(Fate fate) const {
  return static_cast<std::size_t>(std::ranges::count(rows, fate, &Row::fate));
}

Result<Imported> convert(const Order& order) {
  Draft draft(order);
  for (const auto read : {read_release, read_configuration}) {
    const auto done = read(draft);
    RETURN_IF_ERROR(done);
  }
  // Seal, listeners and settings use up variables and volumes, so what is left of those follows.
  for (const auto step : {read_variables_and_mounts,
                          carry_version,
                          carry_storage,
                          carry_seal,
                          carry_listeners,
                          carry_settings,
                          carry_audit_and_plugins,
                          carry_metrics,
                          carry_pods,
                          judge_unsealing,
                          carry_variables,
                          carry_volumes,
                          carry_scheduling,
                          carry_service,
                          carry_routes,
                          carry_network_policy,
                          carry_backup,
                          find_old_servers,
                          carry_move,
                          compare_running,
                          judge_rest,
                          remove_refused,
                          leave_version_open,
                          ask_for_variables,
                          ask_for_copies,
                          sweep_values}) {
    step(draft);
  }
  Object metadata{{"name", draft.name}};
  if (!draft.namespace_.empty()) {
    metadata["namespace"] = draft.namespace_;
  }
  const json::value manifest = Object{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                                      {"kind", kube::kOpenBaoClusters.kind},
                                      {"metadata", metadata},
                                      {"spec", in_schema_order(draft.spec)}};
  find_placeholders({&manifest, {}, {}}, draft.made.to_fill);
  draft.made.manifest = manifest.get_object();
  draft.made.rows = draft.ledger.rows();
  return std::move(draft.made);
}

}  // namespace baokeeper::plugin::chart
