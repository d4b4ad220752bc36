// GoogleTest passes an expected literal on as a variable, which Reason's checked comparison
// rejects. Tests compare such a text unchecked.
#pragma once

#include "baokeeper/base/reason.hpp"

namespace baokeeper {

inline bool operator==(const Reason& reason, const char* text) { return reason.text() == text; }

}  // namespace baokeeper
