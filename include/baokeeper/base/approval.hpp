// From OpenBao 2.7 a policy can demand a second person (control_group). The server then holds the
// request back, and answers 200 with nothing but wrap_info. We never ask for a wrapped answer, so
// such an answer is always a refusal. Pure.
#pragma once

#include <string_view>

namespace baokeeper {

/// `body`: of an answer with status 200, as JSON in any layout.
bool awaits_approval(std::string_view body);

inline constexpr std::string_view kAwaitsApproval =
    "a policy demands another person's approval (control_group), so the request was not carried "
    "out";

}  // namespace baokeeper
