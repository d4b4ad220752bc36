#include "sim/bao/node/examiner.hpp"

#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/job/rehearsal_report.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {

bool is_examiner(const kube::Object& pod) {
  return !kube::annotation_of(pod, api::kProvenPodAnnotation).empty();
}

PlayedExaminer::PlayedExaminer(async::Clock& clock,
                               Fleet& fleet,
                               const kube::Object& pod,
                               const std::map<std::string, std::string>& breaks)
    : clock_(clock),
      fleet_(fleet),
      breaks_(breaks),
      copy_(fmt::format(
          "{}/{}", kube::key_of(pod).namespace_, kube::label_of(pod, api::kReaderOfLabel))) {}

async::Task<ProgramEnd> PlayedExaminer::next_stage() {
  constexpr std::int64_t kMemory = 30 << 20;
  job::RehearsalReport report;
  while (report.version.empty()) {
    co_await clock_.sleep_for(std::chrono::seconds{1});
    const Server* leader = fleet_.active(copy_);
    if (leader == nullptr) {
      continue;
    }
    std::string leadership = fmt::format("{} {}", leader->spec.address, leader->incarnation);
    if (leadership != leadership_) {
      leadership_ = std::move(leadership);
      report = {
          .version = leader->spec.version, .leads_since = clock_.wall_now(), .memory = kMemory};
    }
  }
  co_await clock_.sleep_for(std::chrono::seconds{2});
  const auto broken = breaks_.find(report.version);
  if (++stages_ == std::ssize(api::kExaminerStages) && broken != breaks_.end()) {
    report.findings.push_back({"Inventory", api::CheckVerdict::Refused, broken->second});
  }
  co_return ProgramEnd{.exit_code = 0, .message = job::to_termination_message(report)};
}

}  // namespace baokeeper::sim
