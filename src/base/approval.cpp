#include "baokeeper/base/approval.hpp"

#include <boost/json.hpp>

namespace baokeeper {

bool awaits_approval(std::string_view body) {
  // Nearly every answer has the member as null, and need not be parsed for it.
  if (body.find(R"("wrap_info")") == std::string_view::npos ||
      body.find(R"("wrap_info":null)") != std::string_view::npos) {
    return false;
  }
  boost::system::error_code failed;
  const boost::json::value parsed = boost::json::parse(body, failed);
  const auto* wrapped = parsed.is_object() ? parsed.get_object().if_contains("wrap_info") : nullptr;
  return wrapped != nullptr && wrapped->is_object();
}

}  // namespace baokeeper
