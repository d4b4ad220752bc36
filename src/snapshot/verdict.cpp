#include "baokeeper/snapshot/verdict.hpp"

namespace baokeeper::snapshot {

std::string_view to_string(Doubt doubt) { return enum_name(doubt); }

}  // namespace baokeeper::snapshot
