// What config/reasons/ranking.yaml says of a reason. That file describes the members. Pure.
#pragma once

#include "baokeeper/api/diagnosis/diagnosis.hpp"

#include <string_view>
#include <vector>

namespace baokeeper::api {

struct Ranking {
  ProblemClass problem_class = ProblemClass::StoppedOperation;
  int place = 0;              // lower is worse, across all classes
  std::string_view explains;  // each reason has a blank before and after it
  bool keeps_server_away = false;
  bool quiet = false;
  std::vector<WayOut> ways;

  bool explains_reason(const Reason& other) const;
};

/// A reason that the file lacks, such as that of a failed request, ranks like its entry "Other".
const Ranking& ranking_of(const Reason& reason);

}  // namespace baokeeper::api
