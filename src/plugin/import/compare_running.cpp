// Holds values that Helm has no record of against what runs, because a file that was forgotten
// would lose its settings in silence. What runs is the StatefulSet and not its pods, to which
// admission webhooks add. A message names a setting and never its value.
#include "draft.hpp"
#include "readers/hcl_reader.hpp"

#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/text.hpp"

#include <filesystem>

namespace baokeeper::plugin::chart {
namespace {

/// What the charts set whatever the values say. A leading * stands for both BAO and VAULT.
constexpr std::string_view kOwnVariables =
    "HOST_IP POD_IP HOSTNAME HOME SKIP_CHOWN SKIP_SETCAP *_K8S_POD_NAME *_K8S_NAMESPACE *_ADDR "
    "*_CLUSTER_ADDR *_RAFT_NODE_ID *_REDUNDANCY_ZONE *_LICENSE_PATH *_DEV_ROOT_TOKEN_ID "
    "*_DEV_LISTEN_ADDRESS";

/// Values of `server`, and where the charts put them in the template of the pods.
constexpr std::pair<std::string_view, std::string_view> kOfThePod[] = {
    {"nodeSelector", "spec.nodeSelector"},
    {"tolerations", "spec.tolerations"},
    {"topologySpreadConstraints", "spec.topologySpreadConstraints"},
    {"priorityClassName", "spec.priorityClassName"},
    {"hostAliases", "spec.hostAliases"}};

void refuse(Draft& draft, bool runs, bool given, const std::string& setting) {
  draft.made.refused.push_back(
      (!runs   ? "The values give " + setting + ", which the release does not run with."
       : given ? "The release runs with another " + setting + " than the values give."
               : "The release runs with " + setting + ", which the values do not give.") +
      " Name all its values with -f.");
}

/// Kubernetes and Helm write numbers in their own way, as 1Gi for 1024Mi.
bool is_same_text(const std::string& running, const std::string& given) {
  const auto one = parse_milli_quantity(running);
  const auto other = parse_milli_quantity(given);
  return running == given || has_placeholder(given) || (one && other && *one == *other);
}

/// `setting` is the path by which a person finds `given`.
void compare(Draft& draft, const Node& running, const Node& given, const std::string& setting) {
  if (running.is_map() && given.is_map()) {
    Object keys = running.value->get_object();
    merge_values(keys, given.value->get_object());
    keys.erase(kUnknownPart);
    for (const auto& key : keys) {
      compare(draft,
              running.member(key.key()),
              given.member(key.key()),
              setting + "." + shown(key.key()));
    }
    return;
  }
  const auto items = running.items();
  const auto given_items = given.items();
  if (!items.empty() && items.size() == given_items.size()) {
    for (std::size_t index = 0; index < items.size(); ++index) {
      compare(draft, items[index], given_items[index], setting + "[" + std::to_string(index) + "]");
    }
    return;
  }
  // A block of HCL counts even when it is empty, as seal "awskms" {} does.
  const auto is_set = [&](const Node& node) {
    return node || (node.is_map() && setting.starts_with("config."));
  };
  const bool same = is_set(running) == is_set(given) &&
                    running.text().empty() == given.text().empty() &&
                    (given.text().empty() ? !running : is_same_text(running.text(), given.text()));
  if (!same && !has_placeholder(given.text())) {
    refuse(draft, is_set(running), is_set(given), setting);
  }
}

void compare_configuration(Draft& draft, const std::string& text) {
  auto read = read_hcl(text);
  if (!read) {
    draft.made.refused.push_back(
        "The values cannot be compared with the release's configuration: " + read.error().message +
        ".");
    return;
  }
  json::value running = std::move(*read);
  json::value given = *draft.config.value;
  for (json::value* one : {&running, &given}) {
    one->get_object().erase("disable_mlock");  // Vault's chart adds it
  }
  if (draft.has_usual_configuration) {
    // Import knows only as much of the chart's own as it needs. The rest may be there or not.
    Object usual = *read_hcl(R"(service_registration "kubernetes" {}
        listener "tcp" { address = "[::]:8200" cluster_address = "[::]:8201" }
        storage ")" + draft.made.old.storage +
                             "\" { path = \"/" + draft.chart + "/data\" }");
    merge_values(given.get_object(), usual);
    merge_values(usual, running.get_object());
    running = std::move(usual);
  }
  compare(draft, {&running, {}, {}}, {&given, {}, {}}, "config");
}

/// Unlike Draft::structured(), this leaves no marks.
json::value as_tree(const Draft& draft, const Node& node) {
  if (!node || !node.value->is_string()) {
    return node ? *node.value : json::value();
  }
  const auto text = render_template(node.text(), draft.scope);
  const auto documents = read_yaml(text && !text->guessed ? text->text : std::string(kFillIn));
  if (!documents) {
    return json::value(kFillIn);
  }
  return documents->empty() ? json::value() : documents->front();
}

void compare_value(Draft& draft, const Node& running, const Node& given) {
  const json::value tree = as_tree(draft, given);
  compare(draft, running, {&tree, {}, {}}, given.path);
}

/// Of two maps from a name to what stands behind it.
void compare_named(Draft& draft,
                   const Object& running,
                   const Object& given,
                   std::string_view noun) {
  Object names = running;
  merge_values(names, given);
  for (const auto& one : names) {
    const std::string runs(kube::text_at(running, {one.key()}));
    const std::string says(kube::text_at(given, {one.key()}));
    if (!is_same_text(runs, says)) {
      refuse(draft, !runs.empty(), !says.empty(), std::string(noun) + " " + shown(one.key()));
    }
  }
}

void compare_variables(Draft& draft, const Node& container) {
  Object given;
  Object running;
  const std::string product = draft.chart == "vault" ? "VAULT" : "BAO";
  const auto add = [&product](Object& to, const std::string& name, const std::string& value) {
    const bool of_server = name.starts_with("BAO_") || name.starts_with("VAULT_");
    const std::string rest = of_server ? name.substr(name.find('_')) : "";
    if (!is_among(of_server ? "*" + rest : name, kOwnVariables) &&
        !value.ends_with("://$(POD_IP):8200")) {
      to[is_among(rest, "_API_ADDR _LOG_LEVEL _LOG_FORMAT") ? product + rest : name] = value;
    }
  };
  add(given, product + "_API_ADDR", draft.server["ha.apiAddr"].text());
  add(given, product + "_LOG_LEVEL", draft.server["logLevel"].text());
  add(given, product + "_LOG_FORMAT", draft.server["logFormat"].text());
  // Which of two with one name wins differs between the charts, so each kind is compared apart.
  for (const Variable& one : draft.variables) {
    const SecretSource from = one.source();
    one.in_secret ? add(given, one.name + " from a Secret", from.secret + "/" + from.key)
                  : add(given, one.name, one.node.text());
  }
  for (const Node& entry : container["env"].items()) {
    const Node from = entry["valueFrom.secretKeyRef"];
    const std::string name = entry["name"].text();
    from ? add(running, name + " from a Secret", from["name"].text() + "/" + from["key"].text())
         : add(running, name, entry["value"].text(entry["valueFrom"] ? "of the pod" : ""));
  }
  compare_named(draft, running, given, "variable");
}

/// Without what Kubernetes adds as defaults.
std::string identity_of(const Node& volume, const std::string& sub_path) {
  std::string text = "/" + sub_path;
  for (const Node& source : volume.members()) {
    if (source.is_map() && source.name != "emptyDir") {
      text += " " + source.name;
      for (const auto* key : {"secretName", "name", "claimName", "path", "driver"}) {
        text += " " + source[key].text();
      }
    }
  }
  return text;
}

void compare_mounts(Draft& draft, const Node& pod) {
  Object given;
  Object running;
  for (const Mount& mount : draft.mounts) {
    const json::value volume = mount.volume;
    given[std::filesystem::path(mount.path).lexically_normal().string()] =
        identity_of({&volume, {}, {}}, mount.sub_path);
  }
  for (const Node& mount : server_container(pod)["volumeMounts"].items()) {
    std::string path = std::filesystem::path(mount["mountPath"].text()).lexically_normal();
    path.erase(path.find_last_not_of('/') + 1);
    for (const Node& volume : pod["spec.volumes"].items()) {
      const std::string name = volume["name"].text();
      if (name == mount["name"].text() && !is_among(name, "config home vault-license")) {
        running[path] = identity_of(volume, mount["subPath"].text());
      }
    }
  }
  compare_named(draft, running, given, "volume at");
}

void compare_claims(Draft& draft, const Node& set) {
  for (const Node& claim : set["volumeClaimTemplates"].items()) {
    if (const std::string name = claim["metadata.name"].text(); is_among(name, "data audit")) {
      const Node given = draft.server[name + "Storage"];
      if (!given["enabled"].flag(name == "data") && !has_placeholder(given["enabled"].text())) {
        refuse(draft, true, false, given["enabled"].path);
      } else if (!is_same_text(claim["spec.resources.requests.storage"].text(),
                               given["size"].text("10Gi"))) {
        refuse(draft, true, true, given["size"].path);
      }
      compare(
          draft, claim["spec.storageClassName"], given["storageClass"], given["storageClass"].path);
    }
  }
}

/// Labels and annotations, but for those that the charts and restarts write.
void compare_metadata(Draft& draft, const Node& running, const Node& given) {
  const auto of_people = [](const Node& all) {
    Object kept;
    for (const Node& one : all.members()) {
      if (!is_among(one.name, "component helm.sh/chart kubectl.kubernetes.io/restartedAt") &&
          !one.name.starts_with("app.kubernetes.io/") && !one.name.starts_with("reloader.") &&
          !one.name.ends_with("config-checksum")) {
        kept[one.name] = *one.value;
      }
    }
    return all.is_map() || !all ? json::value(kept) : *all.value;
  };
  const json::value tree = as_tree(draft, given);
  const json::value runs = of_people(running);
  const json::value says = of_people({&tree, {}, {}});
  compare(draft, {&runs, {}, {}}, {&says, {}, {}}, given.path);
}

void compare_container(Draft& draft, const Node& container) {
  constexpr std::string_view kLastOwn = "-config=/tmp/storageconfig.hcl";
  const Node& server = draft.server;
  std::string arguments;
  for (const Node& script : container["args"].items()) {
    if (const auto own = script.text().rfind(kLastOwn); own != std::string::npos) {
      arguments = trimmed(script.text().substr(own + kLastOwn.size()));
    }
  }
  if (const Node given = server["extraArgs"]; !is_same_text(arguments, trimmed(given.text()))) {
    refuse(draft, !arguments.empty(), static_cast<bool>(given), given.path);
  }
  // The manifest has the image that runs. Another tag shows that the values are not the release's.
  const std::string image = container["image"].text();
  if (const Node tag = server["image.tag"];
      tag &&
      !is_same_text(std::string(image_tag(image)), std::string(image_tag("i:" + tag.text())))) {
    refuse(draft, true, true, tag.path);
  }
  compare_value(draft, container["resources"], server["resources"]);
  compare_variables(draft, container);
}

}  // namespace

void compare_running(Draft& draft) {
  const auto& running = draft.order.running;
  if (!running) {
    return;
  }
  if (!running->unread.empty()) {
    draft.made.refused.push_back("The values cannot be compared with what runs. " +
                                 running->unread);
    return;
  }
  const Node set = Node{&running->stateful_set, {}, {}}["spec"];
  const Node pod = set["template"];
  // The charts' own configuration for these cannot move anyway.
  if (!draft.has_usual_configuration || !is_among(draft.made.old.storage, "inmem consul")) {
    compare_configuration(draft, running->configuration);
  }
  if (const Node given = draft.server["ha.replicas"];
      !is_same_text(set["replicas"].text(), draft.highly_available ? given.text("3") : "1")) {
    refuse(draft, true, true, given.path);
  }
  compare_container(draft, server_container(pod));
  compare_mounts(draft, pod);
  compare_claims(draft, set);
  for (const auto& [value, place] : kOfThePod) {
    compare_value(draft, pod[place], draft.server[value]);
  }
  compare_metadata(draft, pod["metadata.labels"], draft.server["extraLabels"]);
  compare_metadata(draft, pod["metadata.annotations"], draft.server["annotations"]);
  if (draft.server["affinity"].value != nullptr || pod["spec.affinity.nodeAffinity"]) {
    compare_value(draft, pod["spec.affinity"], draft.server["affinity"]);
  }
}

}  // namespace baokeeper::plugin::chart
