// What the chart makes of the values before anything else: its names, its mode, the HCL that is in
// force, and the variables and mounts of the server's container.
#include "draft.hpp"
#include "readers/hcl_reader.hpp"

#include "baokeeper/base/image_reference.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/base/version.hpp"

namespace baokeeper::plugin::chart {
namespace {

std::string cut_name(std::string name, std::size_t longest) {
  name.resize(std::min(name.size(), longest));
  return name.erase(name.find_last_not_of('-') + 1);
}

std::string which_chart(Draft& draft) {
  if (!draft.order.source.chart.empty()) {
    return draft.order.source.chart;
  }
  if (draft.runs()) {
    const Node pod{&draft.order.pods.front(), {}, {}};
    return pod["metadata.labels"].member("helm.sh/chart").mentions("vault") ? "vault" : "openbao";
  }
  // OpenBao keeps Vault's names in many places, and Vault has none of OpenBao's.
  const bool vault = draft.values.mentions("vault") && !draft.values.mentions("bao");
  draft.note(std::string("Nothing names the chart, so import takes these for values of the ") +
             (vault ? "Vault" : "OpenBao") + " chart.");
  return vault ? "vault" : "openbao";
}

/// Pods name the one that is installed, where a file may have only a range.
std::string chart_version_of(const Draft& draft) {
  constexpr std::string_view kStart = "openbao-";
  const Node pod{draft.runs() ? &draft.order.pods.front() : nullptr, {}, {}};
  const std::string label = pod["metadata.labels"].member("helm.sh/chart").text();
  return label.starts_with(kStart) ? label.substr(kStart.size()) : draft.order.source.chart_version;
}

/// With those defaults of the chart that templates are known to read.
TemplateScope scope_of(const Draft& draft, const std::string& release, const std::string& name) {
  const std::string home = "/" + draft.chart;
  Source all;
  all.values =
      json::parse(R"({"global": {"tlsDisable": true}, "server": {"ha": {"replicas": 3},
      "service": {"port": 8200, "targetPort": 8200}, "dataStorage": {"mountPath": ")" +
                  home + R"(/data"}, "auditStorage": {"mountPath": ")" + home + R"(/audit"}}})")
          .as_object();
  if (!draft.order.source.defaults.empty()) {
    all.values = draft.order.source.defaults;
  }
  merge_source(all, draft.order.source);
  const std::string known = draft.old_namespace.empty() ? draft.namespace_ : draft.old_namespace;
  const std::string ns = known.empty() ? std::string(kFillIn) : known;
  return {
      Object{{"Values", all.values},
             {"Release", Object{{"Name", release}, {"Namespace", ns}, {"Service", "Helm"}}},
             {"Chart", Object{{"Name", draft.chart}}}},
      Object{{"name", name},
             {"fullname", draft.full_name},
             {"namespace", ns},
             {"scheme", draft.values["global.tlsDisable"].flag(true) ? "http" : "https"},
             {"replicas", draft.server["ha.replicas"].text("3")},
             {"serviceAccount.name", draft.server["serviceAccount.name"].text(draft.full_name)}}};
}

/// Of the new cluster. Pods, Services, PVCs and Raft node ids are named after it.
Result<Done> choose_name(Draft& draft) {
  constexpr std::size_t kLongestStem = 27;  // blue-green upgrades allow 35 characters
  const bool usable = !has_placeholder(draft.full_name) && !looks_secret(draft.full_name);
  draft.name = draft.order.name.empty()
                   ? cut_name(usable ? draft.full_name : draft.chart, kLongestStem) + "-cluster"
                   : draft.order.name;
  if (draft.order.name.empty() && draft.name == draft.full_name) {
    draft.name = cut_name(draft.full_name, kLongestStem) + "-new";
  }
  const bool has_its_services =
      !draft.changes_namespace() && draft.name.starts_with(draft.full_name) &&
      is_among(draft.name.substr(draft.full_name.size()), "-active -standby -internal -ui");
  // Vault and the new servers are never in one Raft cluster.
  const bool is_apart = draft.chart == "vault" && draft.changes_namespace();
  if (draft.runs() && ((draft.name == draft.full_name && !is_apart) || has_its_services)) {
    return make_error(ErrorKind::Invalid,
                      "the release uses the name " + draft.name +
                          " for its pods, Services or Raft nodes; choose another with --name");
  }
  return Done{};
}

std::string default_configuration(std::string_view storage) {
  return std::string(R"(ui = true listener "tcp" { tls_disable = 1 } storage ")") +
         std::string(storage) + "\" {}";
}

/// The storage in the chart's own configuration, which the values leave as it is.
std::string default_storage(Draft& draft, const Node& given, bool raft) {
  const json::value defaults = draft.order.source.defaults;
  const auto own = render_template(Node{&defaults, {}, {}}[given.path].text(), draft.scope);
  const auto read = own ? read_hcl(own->text) : own.error();
  const json::value tree = read ? *read : Object();
  if (const auto storage = Node{&tree, {}, {}}["storage"].members();
      !storage.empty() && storage.front().name.find_first_of("\"\\\n") == std::string::npos) {
    return storage.front().name;
  }
  if (draft.facts.may_have_new_defaults) {
    draft.ledger.add({Fate::Lost,
                      given.path,
                      "The chart is newer than those that import knows, and only Helm's record has "
                      "its configuration. Import the release without -f, or set this value."});
  }
  // OpenBao 2.7 has no file storage.
  const Node pod{draft.runs() ? &draft.order.pods.front() : nullptr, {}, {}};
  const std::string image =
      server_container(pod)["image"].text("i:" + draft.server["image.tag"].text());
  const bool pebbledb = draft.facts.has_pebbledb ||
                        (draft.chart == "openbao" && is_newer(image_tag(image), "2.6.999"));
  return raft ? "raft" : draft.highly_available ? "consul" : pebbledb ? "pebbledb" : "file";
}

std::string without_last_slash(std::string path) {
  return path.erase(path.find_last_not_of('/') + 1);
}

void read_mounts(Draft& draft) {
  for (const Node& extra : draft.server["extraVolumes"].items()) {
    const std::string name = extra["name"].text();
    const std::string type = extra["type"].text();
    if (!is_among(type, "secret configMap")) {
      draft.ledger.lost(extra,
                        "The chart needs type: secret or configMap here. Other volumes belong into "
                        "server.volumes.");
      continue;
    }
    std::string label = name;
    std::ranges::replace(label, '.', '-');
    Object source{{type == "secret" ? "secretName" : "name", name}};
    if (extra["defaultMode"]) {
      source["defaultMode"] = *extra["defaultMode"].value;
    }
    const auto directory =
        without_last_slash(extra["path"].text("/" + draft.chart + "/userconfig"));
    draft.mounts.push_back(
        {extra, extra, Object{{"name", label}, {type, source}}, directory + "/" + name, {}});
  }
  const auto volumes = draft.server["volumes"].items();
  for (const Node& mount : draft.server["volumeMounts"].items()) {
    const auto volume = std::ranges::find_if(volumes, [&](const Node& one) {
      return one.is_map() && one["name"].text() == mount["name"].text();
    });
    const std::string path = without_last_slash(mount["mountPath"].text());
    const auto extra = std::ranges::find_if(draft.mounts, [&](const Mount& one) {
      return "userconfig-" + one.node["name"].text() == mount["name"].text();
    });
    if (volume != volumes.end()) {
      draft.mounts.push_back(
          {mount, *volume, volume->value->get_object(), path, mount["subPath"].text()});
    } else if (extra != draft.mounts.end()) {
      draft.mounts.push_back({mount, extra->node, extra->volume, path, mount["subPath"].text()});
    } else {
      draft.ledger.lost(mount, "It mounts a volume of the chart's own, which the new pods lack.");
    }
  }
}

}  // namespace

Result<Done> read_release(Draft& draft) {
  draft.chart = which_chart(draft);
  const Node global = draft.values["global"];
  if (global["externalBaoAddr"] || global["externalVaultAddr"] ||
      (draft.chart == "vault" && draft.values["injector.externalVaultAddr"]) ||
      !draft.server["enabled"].flag(global["enabled"].flag(true))) {
    return make_error(ErrorKind::Invalid,
                      "these values run no server, because server.enabled is off or they name an "
                      "external address; import the release that has the servers");
  }

  const Source& source = draft.order.source;
  const std::string release = source.release.empty() ? draft.chart : source.release;
  const std::string name = draft.values["nameOverride"].text(draft.chart);
  draft.full_name = cut_name(draft.values["fullnameOverride"].text(
                                 has_text(release, name) ? release : release + "-" + name),
                             63);
  draft.old_namespace = global["namespace"].text(source.namespace_);
  if (draft.runs()) {
    const Node pod{&draft.order.pods.front(), {}, {}};
    const std::string pod_name = pod["metadata.name"].text();
    draft.full_name = pod_name.substr(0, pod_name.rfind('-'));
    draft.old_namespace = pod["metadata.namespace"].text(draft.old_namespace);
  } else if (source.release.empty()) {
    draft.note("The file does not name the release, so import calls it " + release + ".");
  }
  if (draft.chart == "openbao") {
    draft.facts = facts_of_chart(chart_version_of(draft));
  }
  draft.namespace_ = draft.order.into.empty() ? shown(draft.old_namespace) : draft.order.into;
  draft.scope = scope_of(draft, release, name);
  return choose_name(draft);
}

Result<Done> read_configuration(Draft& draft) {
  const Node ha = draft.server["ha"];
  const bool dev = is_switched_on(draft, draft.server["dev"]);
  draft.highly_available = !dev && is_switched_on(draft, ha);
  // Vault's chart takes the Raft configuration in standalone mode, too.
  const bool raft = (draft.highly_available && is_switched_on(draft, ha["raft"])) ||
                    (!dev && draft.chart == "vault" && ha["raft.enabled"].flag());
  const Node given = raft                     ? ha["raft.config"]
                     : draft.highly_available ? ha["config"]
                                              : draft.server["standalone.config"];
  if (dev) {
    draft.ledger.no_effect(ha, "The chart does not use it in this mode.");
    draft.ledger.lost(draft.server["dev"],
                      "The operator has no development mode with data in memory and a known root "
                      "token. The new cluster keeps its data, and its root token is in a Secret.");
  }
  Result<Object> read = Object();
  draft.has_usual_configuration = dev || !given;
  if (dev || !given) {
    read = read_hcl(default_configuration(dev ? "inmem" : default_storage(draft, given, raft)));
  }
  if (!dev && given.is_map()) {
    read = given.value->get_object();
  } else if (!dev && given) {
    const auto text = draft.rendered(given);
    read = text ? read_hcl(*text) : make_error(ErrorKind::Malformed, "a template is not valid");
  }
  if (!read) {
    return make_error(ErrorKind::Malformed, "in " + given.path + ", " + read.error().message);
  }
  if (!dev) {
    draft.ledger.carried(given);
  }
  draft.config = draft.adopt(std::move(*read), "config");
  for (const Node& other : {ha["config"], ha["raft.config"], draft.server["standalone.config"]}) {
    draft.ledger.no_effect(other, "The chart does not use it in this mode.");
  }
  return Done{};
}

std::string variable_name(std::string_view key) {
  std::string name(key);
  for (char& letter : name) {
    letter = letter == '.'                    ? '_'
             : letter >= 'a' && letter <= 'z' ? static_cast<char>(letter - 32)
                                              : letter;
  }
  return name;
}

void read_variables_and_mounts(Draft& draft) {
  for (const Node& entry : draft.server["extraSecretEnvironmentVars"].items()) {
    draft.variables.push_back({entry["envName"].text(), entry, true});
  }
  for (const Node& entry : draft.server["extraEnvironmentVars"].members()) {
    if (entry) {
      draft.variables.push_back({variable_name(entry.name), entry, false});
    }
  }
  read_mounts(draft);
}

}  // namespace baokeeper::plugin::chart
