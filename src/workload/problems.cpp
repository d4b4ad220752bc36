#include "problems.hpp"

#include <algorithm>

namespace baokeeper::workload {

void Problems::begin_pass(std::optional<api::Problem> stored) {
  if (conclusive_) {
    reported_.clear();
    only_stored_.clear();
  }
  repeat_from(0);
  conclusive_ = true;
  passes_ = std::min(passes_ + 1, 2);
  if (stored && !is_reported(stored->reason)) {
    only_stored_ = stored->reason;
    reported_.push_back(std::move(*stored));
  }
}

void Problems::recall(std::vector<api::Problem> listed) {
  std::erase_if(listed, [this](const api::Problem& one) { return is_reported(one.reason); });
  reported_.insert(reported_.end(), listed.begin(), listed.end());
}

void Problems::repeat_from(std::size_t count) {
  const auto first = current_.begin() + static_cast<std::ptrdiff_t>(count);
  for (auto newer = first; newer != current_.end(); ++newer) {
    std::erase_if(reported_, [&newer](const auto& older) { return older.reason == newer->reason; });
  }
  reported_.insert(reported_.end(), first, current_.end());
  current_.erase(first, current_.end());
}

void Problems::found(api::Problem problem) {
  if (problem.reason == only_stored_) {
    only_stored_.clear();
  }
  if (std::ranges::find(current_, problem) == current_.end()) {
    current_.push_back(std::move(problem));
  }
}

void Problems::unchanged(const Reason& reason) {
  for (const api::Problem& problem : reported_) {
    if (problem.reason == reason) {
      found(problem);
    }
  }
}

bool Problems::unchanged_about(std::string_view subject) {
  const auto problem = std::ranges::find(reported_, subject, &api::Problem::subject);
  if (problem != reported_.end()) {
    found(*problem);
    return true;
  }
  unknown(only_stored_);
  return !only_stored_.empty();
}

void Problems::unknown(const Reason& reason) { conclusive_ = conclusive_ && !is_reported(reason); }

bool Problems::is_reported(const Reason& reason) const {
  return std::ranges::count(reported_, reason, &api::Problem::reason) > 0;
}

const api::Problem* Problems::reported(const Reason& reason, std::string_view subject) const {
  const auto problem = std::ranges::find_if(reported_, [&](const api::Problem& one) {
    return one.reason == reason && one.subject == subject;
  });
  return problem == reported_.end() ? nullptr : &*problem;
}

}  // namespace baokeeper::workload
