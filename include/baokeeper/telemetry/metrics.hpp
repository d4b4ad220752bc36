// Metrics: rows of a catalogue, values in a registry, text exposition format 0.0.4. Names and
// labels: docs/metrics.md. Adding one = one row in src/telemetry/catalog.cpp. Reactor
// thread only.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::telemetry {

enum class MetricType { Counter, Gauge, Histogram };

struct MetricRow {
  std::string_view name;
  MetricType type;
  std::vector<std::string_view> labels;  // label names, in order
  std::string_view help;
  std::vector<double> buckets;  // histograms only
};

/// Every metric the operator exposes.
const std::vector<MetricRow>& metric_catalog();

class Metrics {
 public:
  Metrics();
  /// REQUIRES: `name` is in the catalogue and `labels` has one value for each of its label names.
  /// Asserted.
  void add(std::string_view name, std::vector<std::string> labels, double by = 1);
  void set(std::string_view name, std::vector<std::string> labels, double value);
  void observe(std::string_view name, std::vector<std::string> labels, double value);
  /// Sets one series to 1 and drops the cluster's others of that metric: its last label says which
  /// of several things is so. An empty one: none is.
  void choose(std::string_view name, const std::vector<std::string>& labels);
  /// Drops every series whose first two labels name the cluster: a deleted one leaves none behind.
  void drop_cluster(std::string_view ns, std::string_view name);
  /// Drops one series.
  void drop(std::string_view name, const std::vector<std::string>& labels);
  /// The exposition, series in stable order.
  std::string text() const;

  /// How far the exposition has been told. Series may come and go between two pieces.
  struct Cursor {
    std::size_t row = 0;
    std::optional<std::string> after;  // the last series of that row that was told
  };
  /// The next `size` bytes of it and the rest of their last series; "" at the end. The whole
  /// exposition of 10,000 clusters is a quarter of the operator's memory.
  std::string text(Cursor& cursor, std::size_t size) const;

 private:
  struct Distribution {
    std::vector<std::uint32_t> buckets;
    std::uint32_t count = 0;
  };
  struct Series {
    double value = 0;  // of a histogram the sum
    std::unique_ptr<Distribution> distribution;
  };
  Series& series_of(const MetricRow& row, const std::vector<std::string>& labels);
  double& value_of(const MetricRow& row, const std::vector<std::string>& labels);
  static void append_series(std::string& text,
                            const MetricRow& row,
                            const std::string& labels,
                            const Series& series);
  void drop_others(std::string_view name, const std::string& cluster);

  // By the values of the labels, each ended by a zero byte: one string instead of several.
  std::map<std::string_view, std::map<std::string, Series>> series_;
  // Gauges and counters that have no labels but the cluster's: a row for each cluster, with a place
  // for each metric, NaN where there is no series. A thousand clusters have tens of thousands.
  std::map<std::string, std::vector<double>> of_clusters_;
};

}  // namespace baokeeper::telemetry
