// The OpenBaoCluster while it is written, and what the carry_*.cpp files share. Pure.
#pragma once

#include "convert.hpp"
#include "readers/chart_versions.hpp"
#include "readers/template.hpp"
#include "secrets.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/schema/paths.hpp"

#include <deque>
#include <map>
#include <optional>
#include <span>

namespace baokeeper::plugin::chart {

using schema::kSpec;

/// A variable of the server's container. It is used up once its node is marked.
struct Variable {
  std::string name;
  Node node;
  bool in_secret = false;

  SecretSource source() const;
};

/// A volume that is mounted in the server's container.
struct Mount {
  Node node;         // the entry of volumeMounts or extraVolumes
  Node volume_node;  // the entry of volumes, or the same
  Object volume;     // as Kubernetes has it
  std::string path;
  std::string sub_path;
  bool needed = false;  // something in the manifest names a file in it

  std::string name() const;
  /// The key of the Secret or ConfigMap that `file` shows; "" for the directory.
  std::string key_of(std::string_view file) const;
};

/// A key of HCL or of the values, and the field that says the same.
struct Mapping {
  std::string_view key;
  const schema::Field& field;
};

struct Draft {
  explicit Draft(const Order& given) : order(given), tree(given.source.values) {}

  const Order& order;
  const json::value tree;
  const Node values{&tree, {}, {}};
  const Node server = values["server"];
  Node config;  // the HCL that is in force
  TemplateScope scope;
  std::vector<Variable> variables;
  std::vector<Mount> mounts;

  std::string chart;      // openbao or vault
  std::string full_name;  // of the old StatefulSet
  std::string old_namespace;
  std::string name;
  std::string namespace_;
  ChartFacts facts;
  bool version_is_open = false;  // spec.version stands in for one that the person has to name
  bool highly_available = false;
  bool has_usual_configuration = false;  // the values leave the chart's own HCL as it is
  bool shamir = false;
  std::int64_t old_port = api::kApiPort;

  Object spec;
  Ledger ledger;
  Imported made;

  bool runs() const { return !order.pods.empty(); }
  bool changes_namespace() const { return !order.into.empty() && order.into != old_namespace; }
  void note(std::string words);
  /// For those who apply the manifest themselves.
  void note_by_hand(std::string words);
  /// The first reason counts.
  void cannot_move(std::string why);

  /// Writes `node` into the field, in the field's type. Does nothing for an empty node, and marks
  /// it as lost where it does not fit or looks like a secret. Whether it was written.
  bool carry(const schema::Field& field, const Node& node);
  bool carry(const std::string& path, const Node& node);
  void carry(const Node& block, std::span<const Mapping> mappings);
  /// The same with a value that was made of `from`.
  bool carry(const schema::Field& field, json::value value, const Node& from);
  /// The same for one more item of a list.
  bool append(const schema::Field& list, const Node& item);
  bool append(const schema::Field& list, json::value item, const Node& from);
  /// Writes what comes from no value.
  void set(const schema::Field& field, auto value) {
    put_at(spec, field) = json::value(std::move(value));
  }

  /// A value that may be YAML in a string with templates, as the charts take it in many places.
  Node structured(const Node& node);
  /// Evaluates the templates in a string. Nothing where that fails, which marks it as lost.
  std::optional<std::string> rendered(const Node& node);
  /// Keeps a tree alive, and has it accounted for at the end.
  Node adopt(json::value value, const std::string& path);

  /// The first of `names` that is set. A leading * stands for both BAO and VAULT.
  const Variable* variable(std::string_view names) const;
  /// The innermost mount that `file` lies in.
  Mount* mount_of(std::string_view file);
  /// Where the new servers find `file`.
  std::string relocated(std::string_view file);
  /// Says where the content of the file that `node` names comes from.
  SecretSource file_source(std::string_view file, const Node& node);

  /// The step that creates a Secret in the new namespace.
  Step secret_step(const std::string& secret,
                   const SecretKeys& keys,
                   std::string_view purpose) const;
  /// Adds that step, and has `move` create the Secret.
  void ask_for_secret(const std::string& secret, const SecretKeys& keys, std::string_view purpose);
  /// " -n NAMESPACE" of the new cluster, where that is known.
  std::string namespace_flag() const;

  std::deque<json::value> adopted;
  std::vector<Node> roots;
  /// By path in spec: where a field came from. A list has a node for each item.
  std::map<std::string, Node> origins;
  std::map<std::string, std::vector<Node>> item_origins;
  std::vector<std::string> read_by_templates;
};

/// `node` in the shape of the field at `pattern`, without the members that have no field or look
/// like secrets; those are marked as lost.
std::optional<json::value> fitted(const std::string& pattern, const Node& node, Ledger& ledger);

// In the order in which they run.
Result<Done> read_release(Draft& draft);
Result<Done> read_configuration(Draft& draft);
void read_variables_and_mounts(Draft& draft);
void carry_version(Draft& draft);
void carry_storage(Draft& draft);
void carry_seal(Draft& draft);
void carry_listeners(Draft& draft);
void carry_settings(Draft& draft);
void carry_audit_and_plugins(Draft& draft);
void carry_metrics(Draft& draft);
void judge_unsealing(Draft& draft);
void carry_variables(Draft& draft);
void carry_volumes(Draft& draft);
void carry_pods(Draft& draft);
void carry_scheduling(Draft& draft);
void carry_service(Draft& draft);
void carry_routes(Draft& draft);
void carry_network_policy(Draft& draft);
void carry_backup(Draft& draft);
void find_old_servers(Draft& draft);
void carry_move(Draft& draft);
void compare_running(Draft& draft);
void judge_rest(Draft& draft);
/// Takes out what the operator or the CRD would refuse, and lists what it cannot take out.
void remove_refused(Draft& draft);
/// After validation, which needs a version.
void leave_version_open(Draft& draft);
/// Only for those that the operator has accepted.
void ask_for_variables(Draft& draft);
void ask_for_copies(Draft& draft);
void sweep_values(Draft& draft);

/// Marks a block that has `enabled`, where that is off. Whether it is on.
bool is_switched_on(Draft& draft, const Node& block, bool by_default = false);

}  // namespace baokeeper::plugin::chart
