#include "source.hpp"

#include "baokeeper/base/text.hpp"

#include <optional>

namespace baokeeper::plugin::chart {
namespace {

std::string chart_in(std::string_view name) {
  const std::string word = lower(name.substr(name.rfind('/') + 1));
  return is_among(word, "openbao openbao-helm") ? "openbao"
         : is_among(word, "vault vault-helm")   ? "vault"
                                                : "";
}

/// Many charts have a key server, so it takes one of ours below it, or the chart's name nearby.
bool are_chart_values(const Node& values, bool named) {
  const auto has_any = [](const Node& node, std::string_view keys) {
    return std::ranges::any_of(node.members(),
                               [keys](const Node& one) { return is_among(one.name, keys); });
  };
  return has_any(values["server"], "ha standalone dev dataStorage auditStorage authDelegator") ||
         has_any(values["global"], "tlsDisable externalVaultAddr externalBaoAddr") ||
         (named && has_any(values, "server injector ui csi serverTelemetry"));
}

class Finder {
 public:
  std::vector<Source> found;
  std::optional<Error> problem;

  void document(const Node& root, int depth = 0) {
    const std::string kind = root["kind"].text();
    const Node wanted = root["spec"];
    Source source;
    source.release = root["metadata.name"].text();
    source.namespace_ = wanted["targetNamespace"].text(root["metadata.namespace"].text());
    if (kind == "HelmRelease") {
      flux(wanted, source);
    } else if (kind == "Application" || kind == "ApplicationSet") {
      source.release = root["spec.template.metadata.name"].text(source.release);
      argo(either(wanted["template.spec"], wanted), source);
    } else if (kind == "HelmChart" || kind == "HelmChartConfig") {
      source.chart = chart_in(wanted["chart"].text());
      source.chart_version = wanted["version"].text();
      add_values(source, wanted["valuesContent"]);
      for (const Node& one : wanted["set"].members()) {
        set_value(source, one.name, one.text(), false);
      }
      note_elsewhere(source, wanted["valuesSecrets"]);
      keep(source);
    } else if (kind == "ConfigMap" || kind == "Secret") {
      for (const Node& one : either(root["stringData"], root["data"]).members()) {
        const auto inner = read_yaml(one.text());
        if (inner && inner->size() == 1 && inner->front().is_object()) {
          keep(bare(inner->front().get_object()));
        }
      }
    } else if (kind.ends_with("List") && depth == 0) {
      for (const Node& item : root["items"].items()) {
        document(item, 1);
      }
    } else if (!tool_file(root) && kind.empty() && root.is_map()) {
      keep(bare(root.value->get_object()), true);
    }
  }

  /// Descends through the keys of parent charts, whose global values reach the chart, too.
  bool keep(Source source, bool trusted = false, int depth = 0) {
    const json::value values = source.values;
    const Node root{&values, {}, {}};
    if (are_chart_values(root, false) && (root["server"] || !descend(source, root, depth))) {
      found.push_back(std::move(source));
      return true;
    }
    if (are_chart_values(root, false) || descend(source, root, depth)) {
      return true;
    }
    if (!source.chart.empty() || are_chart_values(root, trusted)) {
      found.push_back(std::move(source));
      return true;
    }
    return false;
  }

 private:
  static Source bare(const Object& values) {
    Source source;
    source.values = values;
    return source;
  }

  bool descend(const Source& parent, const Node& root, int depth) {
    constexpr int kMostParents = 3;
    bool any = false;
    for (const Node& key : depth < kMostParents ? root.members() : std::vector<Node>()) {
      if (!key.is_map() || is_among(key.name, "global server injector csi ui")) {
        continue;
      }
      Source inner = bare(key.value->get_object());
      inner.release = parent.release;
      inner.namespace_ = parent.namespace_;
      inner.elsewhere = parent.elsewhere;
      inner.beside = parent.beside;
      const bool named = !chart_in(key.name).empty();
      inner.chart = are_chart_values(key, named) ? chart_in(key.name) : "";
      const auto before = found.size();
      any = keep(std::move(inner), false, depth + 1) || any;
      for (auto at = before; at < found.size(); ++at) {
        for (const Node& other : root.members()) {
          if (other.name == "global" && other.is_map()) {
            merge_values(kube::make_at(found[at].values, {"global"}), other.value->get_object());
          } else if (other.name != key.name && other) {
            found[at].beside.push_back(other.name);
          }
        }
      }
    }
    return any;
  }

  void add_values(Source& source, const Node& values) {
    if (values.is_map()) {
      merge_values(source.values, values.value->get_object());
      return;
    }
    const auto inner = read_yaml(values.text());
    if (!inner) {
      problem =
          make_error(ErrorKind::Malformed, "in " + values.path + ", " + inner.error().message);
    } else if (!inner->empty() && inner->front().is_object()) {
      merge_values(source.values, inner->front().get_object());
    }
  }

  static void note_elsewhere(Source& source, const Node& node) {
    if (node) {
      source.elsewhere.push_back(node.path);
    }
  }

  void flux(const Node& wanted, Source source) {
    const Node chart = either(wanted["chart.spec"], wanted["chart"]);
    source.chart =
        chart_in(either(chart["chart"], either(chart["name"], wanted["chartRef.name"])).text());
    source.chart_version = chart["version"].text();
    const std::string prefix = wanted["targetNamespace"] ? source.namespace_ + "-" : "";
    source.release = wanted["releaseName"].text(prefix + source.release);
    add_values(source, wanted["values"]);
    note_elsewhere(source, wanted["valuesFrom"]);
    note_elsewhere(source, wanted["postRenderers"]);
    keep(source);
  }

  void argo(const Node& wanted, Source application) {
    application.namespace_ = wanted["destination.namespace"].text();
    for (const Node& one : either(wanted["sources"], wanted["source"]).blocks()) {
      Source source = application;
      const Node helm = one["helm"];
      source.chart = chart_in(one["chart"].text(one["repoURL"].text()));
      source.chart_version = one["targetRevision"].text();
      source.release = helm["releaseName"].text(source.release);
      add_values(source, either(helm["valuesObject"], helm["values"]));
      for (const Node& set : helm["parameters"].items()) {
        set_value(source, set["name"].text(), set["value"].text(), set["forceString"].flag());
      }
      note_elsewhere(source, helm["valueFiles"]);
      note_elsewhere(source, helm["fileParameters"]);
      keep(source);
    }
  }

  /// helmfile.yaml, kustomization.yaml and fleet.yaml.
  bool tool_file(const Node& root) {
    const auto before = found.size();
    for (const Node& one :
         either(root["releases"], either(root["helmCharts"], root["helm"])).blocks()) {
      Source source;
      source.chart = chart_in(one["chart"].text(one["name"].text()));
      source.chart_version = one["version"].text();
      source.release = one["releaseName"].text(one["name"].text());
      source.namespace_ =
          one["namespace"].text(either(root["namespace"], root["defaultNamespace"]).text());
      for (const Node& values : either(one["valuesInline"], one["values"]).blocks()) {
        values.is_map() ? add_values(source, values) : note_elsewhere(source, values);
      }
      for (const Node& set : one["set"].items()) {
        set_value(source, set["name"].text(), set["value"].text(), false);
      }
      for (const auto* key :
           {"valuesFile", "valuesFiles", "additionalValuesFiles", "valuesFrom", "secrets"}) {
        note_elsewhere(source, one[key]);
      }
      keep(source);
    }
    return found.size() > before;
  }
};

Result<Source> the_one(std::vector<Source> found, std::string_view release) {
  const auto narrow = [&found](auto fits) {
    if (std::ranges::any_of(found, fits)) {
      std::erase_if(found, [&](const Source& one) { return !fits(one); });
    }
  };
  narrow([release](const Source& one) { return !release.empty() && one.release == release; });
  // A HelmRelease and the ConfigMap of its valuesFrom often share a file.
  if (found.size() == 2 && found[0].release.empty() != found[1].release.empty()) {
    const std::size_t named = found[0].release.empty() ? 1 : 0;
    if (std::erase(found[named].elsewhere, "spec.valuesFrom") > 0) {
      merge_source(found[1 - named], found[named]);
      return found[1 - named];
    }
  }
  narrow([](const Source& one) { return one.values.contains("server"); });
  if (found.size() == 1) {
    return found.front();
  }
  return make_error(ErrorKind::Invalid,
                    found.empty()
                        ? "it has no values of the OpenBao or the Vault chart, such as "
                          "server.ha, at its top or under a parent chart's key"
                        : "it has values of " + std::to_string(found.size()) +
                              " releases; put the one that you mean into a file of its own");
}

}  // namespace

Result<Source> find_source(const json::array& documents, std::string_view release) {
  Finder finder;
  Object bare;  // Helm merges the documents of one file of values
  for (const auto& document : documents) {
    const Node root{&document, {}, {}};
    if (root.is_map() && !root["kind"] && !root["releases"] && !root["helmCharts"] &&
        !root["helm"]) {
      merge_values(bare, document.get_object());
    } else {
      finder.document(root);
    }
  }
  if (const json::value values = std::move(bare); !values.get_object().empty()) {
    finder.document({&values, {}, {}});
  }
  if (finder.problem) {
    return *finder.problem;
  }
  return the_one(std::move(finder.found), release);
}

Result<Source> source_of_record(const Object& record) {
  Source source;
  source.release = kube::text_at(record, {"name"});
  source.namespace_ = kube::text_at(record, {"namespace"});
  const Object& defaults = kube::object_at(record, {"chart", "values"});
  const json::value own = defaults;
  source.chart = chart_in(kube::text_at(record, {"chart", "metadata", "name"}));
  // A parent chart may be called openbao, too. Its own values are part of what the chart gets.
  const bool is_parent =
      !Node{&own, {}, {}}["server"] && (source.chart.empty() || !defaults.empty());
  (is_parent ? source.values : source.defaults) = defaults;
  merge_values(source.values, kube::object_at(record, {"config"}));
  if (is_parent) {
    Finder finder;
    finder.keep(source);
    return the_one(std::move(finder.found), {});
  }
  if (source.chart.empty() && !are_chart_values({&own, {}, {}}, false)) {
    return the_one({}, {});
  }
  source.chart_version = kube::text_at(record, {"chart", "metadata", "version"});
  source.app_version = kube::text_at(record, {"chart", "metadata", "appVersion"});
  return source;
}

}  // namespace baokeeper::plugin::chart
