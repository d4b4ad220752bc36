// Text exposition format 0.0.4: prometheus.io/docs/instrumenting/exposition_formats.
#include "baokeeper/telemetry/metrics.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cassert>
#include <cmath>
#include <limits>
#include <ranges>

namespace baokeeper::telemetry {
namespace {

/// Where there is no series.
constexpr double kNone = std::numeric_limits<double>::quiet_NaN();

// Both mistakes are bugs that a debug build stops at. In production a number is not worth a crash.
const MetricRow* row_of(std::string_view name) {
  const auto& rows = metric_catalog();
  const auto found = std::find_if(
      rows.begin(), rows.end(), [&](const MetricRow& row) { return row.name == name; });
  assert(found != rows.end() && "a metric that is not in the catalogue");
  return found == rows.end() ? nullptr : &*found;
}

/// Its first two labels name a cluster.
bool is_of_clusters(const MetricRow& row) {
  return row.labels.size() >= 2 && row.labels[0] == "namespace" &&
         (row.labels[1] == "name" || row.labels[1] == "cluster");
}

/// The place that each metric of the catalogue has in the row of a cluster; -1: none.
const std::vector<int>& places() {
  static const std::vector<int> all = [] {
    std::vector<int> made;
    int next = 0;
    for (const auto& row : metric_catalog()) {
      const bool has_one =
          row.type != MetricType::Histogram && row.labels.size() == 2 && is_of_clusters(row);
      made.push_back(has_one ? next++ : -1);
    }
    return made;
  }();
  return all;
}

int place_of(const MetricRow& row) {
  return places()[static_cast<std::size_t>(&row - metric_catalog().data())];
}

bool fits(const MetricRow* row, const std::vector<std::string>& labels, bool histogram) {
  if (row == nullptr) {
    return false;
  }
  assert(labels.size() == row->labels.size() && "one value for each label of the catalogue");
  assert(histogram == (row->type == MetricType::Histogram));
  return labels.size() == row->labels.size() && histogram == (row->type == MetricType::Histogram);
}

std::string number_text(double value) {
  if (std::isnan(value)) {
    return "NaN";
  }
  if (std::isinf(value)) {
    return value > 0 ? "+Inf" : "-Inf";
  }
  return fmt::format("{}", value);
}

void append_escaped(std::string& text, std::string_view value, bool quotes) {
  for (const char c : value) {
    if (c == '\\') {
      text += "\\\\";
    } else if (c == '\n') {
      text += "\\n";
    } else if (c == '"' && quotes) {
      text += "\\\"";
    } else {
      text += c;
    }
  }
}

std::string_view type_text(MetricType type) {
  switch (type) {
    case MetricType::Counter:
      return "counter";
    case MetricType::Gauge:
      return "gauge";
    case MetricType::Histogram:
      return "histogram";
  }
  return "untyped";
}

std::string key_of(const std::vector<std::string>& labels) {
  std::string key;
  std::size_t size = labels.size();
  for (const auto& label : labels) {
    size += label.size();
  }
  key.reserve(size);
  for (const auto& label : labels) {
    key.append(label).push_back('\0');
  }
  return key;
}

void append_head(std::string& text, const MetricRow& row) {
  text += fmt::format("# HELP {} ", row.name);
  append_escaped(text, row.help, false);
  text += fmt::format("\n# TYPE {} {}\n", row.name, type_text(row.type));
}

/// One sample line. `labels` is a key; `le` is the bucket's bound, or empty.
void append_sample(std::string& text,
                   const MetricRow& row,
                   std::string_view suffix,
                   std::string_view labels,
                   std::string_view le,
                   double value) {
  text += row.name;
  text += suffix;
  char separator = '{';
  const auto append_label = [&](std::string_view name, std::string_view label) {
    text += separator;
    text += name;
    text += "=\"";
    append_escaped(text, label, true);
    text += '"';
    separator = ',';
  };
  for (const auto name : row.labels) {
    const std::size_t end = labels.find('\0');
    append_label(name, labels.substr(0, end));
    labels.remove_prefix(end + 1);
  }
  if (!le.empty()) {
    append_label("le", le);
  }
  text += separator == ',' ? "} " : " ";
  text += number_text(value);
  text += '\n';
}

}  // namespace

Metrics::Metrics() {
  // Series without labels exist from the start, so that a rate over them has a first point.
  for (const auto& row : metric_catalog()) {
    if (row.labels.empty()) {
      series_of(row, {});
    }
  }
}

Metrics::Series& Metrics::series_of(const MetricRow& row, const std::vector<std::string>& labels) {
  auto& series = series_[row.name][key_of(labels)];
  if (row.type == MetricType::Histogram && !series.distribution) {
    series.distribution = std::make_unique<Distribution>();
    series.distribution->buckets.assign(row.buckets.size(), 0);
  }
  return series;
}

double& Metrics::value_of(const MetricRow& row, const std::vector<std::string>& labels) {
  const int place = place_of(row);
  if (place < 0) {
    return series_of(row, labels).value;
  }
  auto& cluster = of_clusters_[key_of(labels)];
  if (cluster.empty()) {
    const int last = *std::max_element(places().begin(), places().end());
    cluster.assign(static_cast<std::size_t>(last) + 1, kNone);
  }
  return cluster[static_cast<std::size_t>(place)];
}

void Metrics::add(std::string_view name, std::vector<std::string> labels, double by) {
  const auto* row = row_of(name);
  assert(by >= 0 || row == nullptr || row->type == MetricType::Gauge);
  if (fits(row, labels, false)) {
    double& value = value_of(*row, labels);
    value = std::isnan(value) ? by : value + by;
  }
}

void Metrics::set(std::string_view name, std::vector<std::string> labels, double value) {
  const auto* row = row_of(name);
  if (fits(row, labels, false)) {
    value_of(*row, labels) = value;
  }
}

void Metrics::observe(std::string_view name, std::vector<std::string> labels, double value) {
  const auto* row = row_of(name);
  if (!fits(row, labels, true)) {
    return;
  }
  auto& series = series_of(*row, labels);
  const auto bucket = std::lower_bound(row->buckets.begin(), row->buckets.end(), value);
  if (bucket != row->buckets.end()) {
    ++series.distribution->buckets[static_cast<std::size_t>(bucket - row->buckets.begin())];
  }
  series.value += value;
  ++series.distribution->count;
}

void Metrics::choose(std::string_view name, const std::vector<std::string>& labels) {
  const auto* row = row_of(name);
  if (!fits(row, labels, false) || !is_of_clusters(*row)) {
    return;
  }
  auto& all = series_[row->name];
  if (!labels.back().empty() && all.contains(key_of(labels))) {
    return;  // as it mostly is
  }
  drop_others(row->name, key_of({labels[0], labels[1]}));
  if (!labels.back().empty()) {
    series_of(*row, labels).value = 1;
  }
}

void Metrics::drop_others(std::string_view name, const std::string& cluster) {
  auto& all = series_[name];
  auto series = all.lower_bound(cluster);
  while (series != all.end() && series->first.starts_with(cluster)) {
    series = all.erase(series);
  }
}

void Metrics::drop_cluster(std::string_view ns, std::string_view name) {
  const std::string cluster = key_of({std::string(ns), std::string(name)});
  of_clusters_.erase(cluster);
  for (const auto& row : metric_catalog()) {
    if (is_of_clusters(row) && place_of(row) < 0) {
      drop_others(row.name, cluster);
    }
  }
}

void Metrics::drop(std::string_view name, const std::vector<std::string>& labels) {
  const auto* row = row_of(name);
  if (row == nullptr) {
    return;
  }
  if (const int place = place_of(*row); place >= 0) {
    const auto cluster = of_clusters_.find(key_of(labels));
    if (cluster != of_clusters_.end()) {
      cluster->second[static_cast<std::size_t>(place)] = kNone;
    }
    return;
  }
  series_[row->name].erase(key_of(labels));
}

std::string Metrics::text() const {
  Cursor cursor;
  return text(cursor, std::numeric_limits<std::size_t>::max());
}

std::string Metrics::text(Cursor& cursor, std::size_t size) const {
  std::string text;
  for (; cursor.row < metric_catalog().size(); ++cursor.row, cursor.after.reset()) {
    const MetricRow& row = metric_catalog()[cursor.row];
    const auto rest = [&cursor](const auto& all) {
      return std::ranges::subrange(cursor.after ? all.upper_bound(*cursor.after) : all.begin(),
                                   all.end());
    };
    const auto tell = [&](const std::string& labels, const Series& series) {
      if (!cursor.after) {
        append_head(text, row);  // a metric without series is not told
      }
      append_series(text, row, labels, series);
      cursor.after = labels;
      return text.size() >= size;
    };
    if (const int place = place_of(row); place >= 0) {
      for (const auto& [cluster, values] : rest(of_clusters_)) {
        const double value = values[static_cast<std::size_t>(place)];
        if (!std::isnan(value) && tell(cluster, {value})) {
          return text;
        }
      }
    } else if (const auto found = series_.find(row.name); found != series_.end()) {
      for (const auto& [labels, series] : rest(found->second)) {
        if (tell(labels, series)) {
          return text;
        }
      }
    }
  }
  return text;
}

void Metrics::append_series(std::string& text,
                            const MetricRow& row,
                            const std::string& labels,
                            const Series& series) {
  if (row.type != MetricType::Histogram) {
    append_sample(text, row, "", labels, "", series.value);
    return;
  }
  double below = 0;
  for (std::size_t i = 0; i < row.buckets.size(); ++i) {
    below += series.distribution->buckets[i];
    append_sample(text, row, "_bucket", labels, number_text(row.buckets[i]), below);
  }
  append_sample(text, row, "_bucket", labels, "+Inf", series.distribution->count);
  append_sample(text, row, "_sum", labels, "", series.value);
  append_sample(text, row, "_count", labels, "", series.distribution->count);
}

}  // namespace baokeeper::telemetry
