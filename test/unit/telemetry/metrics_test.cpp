#include "baokeeper/telemetry/metrics.hpp"

#include "baokeeper/telemetry/resource_usage.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>
#include <set>
#include <sstream>
#include <unistd.h>

namespace baokeeper::telemetry {
namespace metrics_test {

using testing::HasSubstr;
using testing::Not;

TEST(Catalog, NamesAreUniqueAndFollowTheConventions) {
  std::set<std::string_view> names;
  for (const auto& row : metric_catalog()) {
    EXPECT_TRUE(names.insert(row.name).second) << row.name;
    EXPECT_FALSE(row.help.empty()) << row.name;
    // The Go operator's name for a number of pods, which is no count of events.
    const bool counts = row.name.ends_with("_total") && row.name != "openbao_upgrade_pods_total";
    EXPECT_EQ(counts, row.type == MetricType::Counter) << row.name;
    EXPECT_EQ(row.buckets.empty(), row.type != MetricType::Histogram) << row.name;
    EXPECT_TRUE(std::is_sorted(row.buckets.begin(), row.buckets.end())) << row.name;
    // Servers alone have names that come back, at most five a cluster; and one of them leads.
    const bool of_servers = row.name == "openbao_upgrade_pod_duration_seconds" ||
                            row.name == "baokeeper_cluster_leader";
    EXPECT_EQ(std::count(row.labels.begin(), row.labels.end(), "pod"), of_servers ? 1 : 0)
        << row.name << ": unbounded";
  }
}

TEST(Metrics, CountersAndGaugesKeepTheirSeriesApart) {
  Metrics metrics;
  metrics.add("openbao_tls_rotation_total", {"ns", "b"});
  metrics.add("openbao_tls_rotation_total", {"ns", "a"}, 2);
  metrics.add("openbao_tls_rotation_total", {"ns", "a"});
  metrics.set("openbao_cluster_ready_replicas", {"ns", "a"}, 3);
  metrics.set("openbao_cluster_ready_replicas", {"ns", "a"}, 2);
  EXPECT_THAT(metrics.text(),
              HasSubstr("# HELP openbao_tls_rotation_total Server certificates issued for the "
                        "cluster after its first one.\n"
                        "# TYPE openbao_tls_rotation_total counter\n"
                        "openbao_tls_rotation_total{namespace=\"ns\",name=\"a\"} 3\n"
                        "openbao_tls_rotation_total{namespace=\"ns\",name=\"b\"} 1\n"));
  EXPECT_THAT(metrics.text(),
              HasSubstr("openbao_cluster_ready_replicas{namespace=\"ns\",name=\"a\"} 2\n"));
}

TEST(Metrics, AHistogramIsCumulativeAndItsBoundsAreInclusive) {
  Metrics metrics;
  for (const double value : {0.1, 0.5, 1.5, 100.0}) {
    metrics.observe("openbao_reconcile_duration_seconds", {"ns", "a", "workload"}, value);
  }
  const auto text = metrics.text();
  const std::string series =
      "openbao_reconcile_duration_seconds_bucket{namespace=\"ns\",name=\"a\",controller="
      "\"workload\",le=";
  EXPECT_THAT(text, HasSubstr(series + "\"0.5\"} 2\n"));
  EXPECT_THAT(text, HasSubstr(series + "\"1\"} 2\n"));
  EXPECT_THAT(text, HasSubstr(series + "\"2\"} 3\n"));
  EXPECT_THAT(text, HasSubstr(series + "\"60\"} 3\n"));
  EXPECT_THAT(text, HasSubstr(series + "\"+Inf\"} 4\n"));
  EXPECT_THAT(text, HasSubstr("_sum{namespace=\"ns\",name=\"a\",controller=\"workload\"} 102.1\n"));
  EXPECT_THAT(text, HasSubstr("_count{namespace=\"ns\",name=\"a\",controller=\"workload\"} 4\n"));
}

TEST(Metrics, LabelValuesAreEscaped) {
  Metrics metrics;
  metrics.add("rest_client_requests_total", {"200", "GET", "a\"b\\c\nd"});
  EXPECT_THAT(metrics.text(), HasSubstr(R"(host="a\"b\\c\nd"} 1)"));
}

TEST(Metrics, SeriesWithoutLabelsAreThereFromTheStart) {
  EXPECT_THAT(Metrics().text(), HasSubstr("reactor_lag_seconds_count 0\n"));
  EXPECT_THAT(Metrics().text(), Not(HasSubstr("namespace=")));
}

TEST(Metrics, ADeletedClusterLeavesNothing) {
  Metrics metrics;
  for (const char* name : {"a", "b"}) {
    metrics.set("openbao_cluster_phase", {"ns", name, "Running"}, 1);
    metrics.observe("openbao_reconcile_duration_seconds", {"ns", name, "workload"}, 1);
    metrics.add("openbao_reconcile_errors_total", {"ns", name, "workload", "Sealed"});
    metrics.add("workqueue_adds_total", {"ns", name});  // other labels in the same places
  }
  metrics.drop_cluster("ns", "a");
  EXPECT_THAT(metrics.text(), Not(HasSubstr("namespace=\"ns\",name=\"a\"")));
  EXPECT_THAT(metrics.text(), HasSubstr("namespace=\"ns\",name=\"b\""));
  EXPECT_THAT(metrics.text(), HasSubstr("workqueue_adds_total{name=\"ns\",controller=\"a\"} 1\n"));
}

TEST(Metrics, OneSeriesCanBeDropped) {
  Metrics metrics;
  metrics.set("openbao_cluster_phase", {"ns", "a", "Running"}, 1);
  metrics.set("openbao_cluster_phase", {"ns", "a", "Degraded"}, 1);
  metrics.drop("openbao_cluster_phase", {"ns", "a", "Running"});
  EXPECT_THAT(metrics.text(), Not(HasSubstr("phase=\"Running\"")));
  EXPECT_THAT(metrics.text(), HasSubstr("phase=\"Degraded\""));
}

TEST(Metrics, AGaugeOfAClusterIsAbsentUntilItIsSetAndAfterItIsDropped) {
  Metrics metrics;
  metrics.set("baokeeper_cluster_paused", {"ns", "a"}, 0);
  EXPECT_THAT(metrics.text(),
              HasSubstr("baokeeper_cluster_paused{namespace=\"ns\",cluster=\"a\"} 0\n"));
  EXPECT_THAT(metrics.text(), Not(HasSubstr("baokeeper_cluster_servers_ready")));
  metrics.drop("baokeeper_cluster_paused", {"ns", "a"});
  metrics.drop("baokeeper_cluster_paused", {"ns", "never seen"});
  EXPECT_THAT(metrics.text(), Not(HasSubstr("baokeeper_cluster_paused")));
}

TEST(Metrics, OneOfSeveralThingsIsSo) {
  Metrics metrics;
  metrics.choose("baokeeper_cluster_leader", {"ns", "a", "a-0"});
  metrics.choose("baokeeper_cluster_leader", {"ns", "ab", "ab-0"});
  metrics.choose("baokeeper_cluster_leader", {"ns", "a", "a-1"});
  EXPECT_THAT(metrics.text(), Not(HasSubstr("pod=\"a-0\"")));
  EXPECT_THAT(metrics.text(), HasSubstr("cluster=\"a\",pod=\"a-1\"} 1\n"));
  EXPECT_THAT(metrics.text(), HasSubstr("cluster=\"ab\",pod=\"ab-0\"} 1\n"));
  metrics.choose("baokeeper_cluster_leader", {"ns", "a", ""});
  EXPECT_THAT(metrics.text(), Not(HasSubstr("cluster=\"a\"")));
}

TEST(MetricsDeathTest, WhatIsNotInTheCatalogueStops) {
  Metrics metrics;
  EXPECT_DEATH(metrics.add("no_such_metric", {}), "catalogue");
  EXPECT_DEATH(metrics.set("openbao_cluster_ready_replicas", {"ns"}, 1), "label");
}

double value_of(const std::string& text, const std::string& name) {
  const auto place = text.find("\n" + name + " ");
  return place == std::string::npos ? -1 : std::stod(text.substr(place + name.size() + 2));
}

TEST(ResourceUsage, IsThatOfThisProcess) {
  Metrics metrics;
  measure_resource_usage(metrics);
  const auto text = metrics.text();
  EXPECT_GT(value_of(text, "process_resident_memory_bytes"), 1 << 20);
  EXPECT_LT(value_of(text, "process_resident_memory_bytes"), 64.0 * (1 << 30));
  EXPECT_GE(value_of(text, "process_cpu_seconds_total"), 0);
  EXPECT_GE(value_of(text, "process_open_fds"), 3);
  const double now = static_cast<double>(time(nullptr));
  EXPECT_LE(value_of(text, "process_start_time_seconds"), now + 5);
  EXPECT_GT(value_of(text, "process_start_time_seconds"), now - 3600);
}

Metrics filled() {
  Metrics metrics;
  for (const auto& row : metric_catalog()) {
    std::vector<std::string> labels;
    for (const auto& label : row.labels) {
      labels.push_back("a \"quoted\\\n" + std::string(label));
    }
    if (row.type == MetricType::Histogram) {
      metrics.observe(row.name, labels, 0.3);
    } else {
      metrics.add(row.name, labels, 1.5);
    }
  }
  return metrics;
}

TEST(Exposition, IsReadByTheOfficialParser) {
  const std::string path = testing::TempDir() + "exposition-" + std::to_string(getpid());
  std::ofstream(path) << filled().text();
  const std::string command = "dev/python test/unit/telemetry/parse_exposition.py " +
                              std::to_string(metric_catalog().size()) + " < " + path;
  EXPECT_EQ(std::system(command.c_str()), 0);
  unlink(path.c_str());
}

std::string catalog_table() {
  std::string table = "| Name | Type | Labels | Meaning |\n|---|---|---|---|\n";
  for (const auto& row : metric_catalog()) {
    std::string labels;
    for (const auto& label : row.labels) {
      labels += (labels.empty() ? "" : ", ") + std::string(label);
    }
    const auto type = row.type == MetricType::Counter ? "counter"
                      : row.type == MetricType::Gauge ? "gauge"
                                                      : "histogram";
    std::string help(row.help);
    for (auto place = help.find('<'); place != std::string::npos;
         place = help.find('<', place + 1)) {
      help.insert(place++, "\\");
    }
    table += "| `" + std::string(row.name) + "` | " + type + " | " + labels + " | " + help + " |\n";
  }
  return table;
}

// BAOKEEPER_REWRITE=1 writes the table anew.
TEST(MetricsDocument, ShowsTheCatalogue) {
  const std::string path = "docs/metrics.md";
  std::stringstream content;
  content << std::ifstream(path).rdbuf();
  auto text = content.str();
  const auto begin = text.find("| Name |");
  ASSERT_NE(begin, std::string::npos);
  auto end = text.find("\n\n", begin);
  end = end == std::string::npos ? text.size() : end + 1;
  if (std::getenv("BAOKEEPER_REWRITE") != nullptr) {
    std::ofstream(path) << text.replace(begin, end - begin, catalog_table());
    return;
  }
  EXPECT_EQ(text.substr(begin, end - begin), catalog_table()) << "run with BAOKEEPER_REWRITE=1";
}

TEST(Metrics, PiecesMakeTheWholeAlsoWhileClustersGo) {
  Metrics metrics;
  for (const char* name : {"a", "b", "c"}) {
    metrics.set("baokeeper_cluster_paused", {"ns", name}, 1);
    metrics.observe("openbao_reconcile_duration_seconds", {"ns", name, "openbaocluster"}, 1);
  }
  Metrics::Cursor cursor;
  std::string told = metrics.text(cursor, 1);
  ASSERT_THAT(told, testing::EndsWith("\"a\"} 1\n"));
  metrics.drop_cluster("ns", "b");
  for (std::string piece; !(piece = metrics.text(cursor, 1)).empty();) {
    told += piece;
  }
  EXPECT_EQ(told, metrics.text());
}

}  // namespace metrics_test
}  // namespace baokeeper::telemetry
