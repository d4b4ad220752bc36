// Finds the chart's values in what people keep them in, and what that says about the release. Pure.
#pragma once

#include "node.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::chart {

/// A text is empty where nothing says it.
struct Source {
  Object values;
  Object defaults;    // the chart's own values, where Helm's record has them
  std::string chart;  // openbao or vault
  std::string chart_version;
  std::string app_version;
  std::string release;
  std::string namespace_;
  std::vector<std::string> elsewhere;  // fields that name further values, such as valuesFrom
  std::size_t first_directive = 0;     // the line, where the file is a template of another tool
  std::size_t files = 0;               // that it was merged from
  std::vector<std::string> beside;     // keys of a parent chart
  bool recorded = false;               // by Helm, so these are all values of what runs
};

/// Bare values, or those in a HelmRelease, an Application, an ApplicationSet, a HelmChart, a
/// ConfigMap, a helmfile, a kustomization or a fleet.yaml, also under a parent chart's key. Of
/// several releases it takes the one called `release`. Invalid: there is none, or no single one.
Result<Source> find_source(const json::array& documents, std::string_view release = {});

/// From Helm's record of a release.
Result<Source> source_of_record(const Object& record);

/// As `helm -f first -f second` does.
void merge_source(Source& first, const Source& second);
void merge_values(Object& into, const Object& more);
/// As `helm --set a.b[0].c=TEXT` does, or --set-string.
void set_value(Source& source, std::string_view name, std::string_view text, bool as_text);

}  // namespace baokeeper::plugin::chart
