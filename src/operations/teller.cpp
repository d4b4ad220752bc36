#include "teller.hpp"

#include "audit.hpp"

namespace baokeeper::operations {

void Teller::event(Reason reason, std::string note) const {
  notify(false, std::move(reason), std::move(note));
}

void Teller::warn(Reason reason, std::string note) const {
  notify(true, std::move(reason), std::move(note));
}

void Teller::notify(bool warning, Reason reason, std::string note) const {
  services_.notify({{kube::kOpenBaoClusters, cluster_.key},
                    cluster_.uid,
                    warning,
                    std::move(reason),
                    std::string(operation_),
                    std::move(note)});
}

void Teller::audit(std::string_view type, std::vector<telemetry::Field> fields) const {
  operations::audit(cluster_, type, std::move(fields));
}

void Teller::audit_lock(std::string_view type, const api::OperationLock& lock) const {
  audit(type,
        {{"operation", lock.operation},
         {"holder", lock.holder},
         {"operation_id", lock.operation_id}});
}

std::vector<std::string> Teller::with_cluster(std::vector<std::string> more) const {
  more.insert(more.begin(), {cluster_.key.namespace_, cluster_.key.name});
  return more;
}

void Teller::count(std::string_view metric, std::vector<std::string> labels, double by) const {
  services_.metrics.add(metric, with_cluster(std::move(labels)), by);
}

void Teller::observe(std::string_view metric,
                     std::vector<std::string> labels,
                     std::chrono::duration<double> time) const {
  services_.metrics.observe(metric, with_cluster(std::move(labels)), time.count());
}

void Teller::set(std::string_view metric,
                 std::optional<double> value,
                 std::vector<std::string> labels) const {
  auto all = with_cluster(std::move(labels));
  value ? services_.metrics.set(metric, std::move(all), *value)
        : services_.metrics.drop(metric, all);
}

void Teller::tell_retention(const job::SnapshotReport& report) const {
  if (!report.retention_problem.empty()) {
    warn("BackupRetentionFailed", report.retention_problem);
  }
  if (report.deleted_count > 0) {
    count("openbao_backup_retention_deleted_total", {}, static_cast<double>(report.deleted_count));
  }
}

}  // namespace baokeeper::operations
