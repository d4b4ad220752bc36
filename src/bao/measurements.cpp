// The answer of GET sys/metrics in OpenBao's own JSON format. Pure.
#include "codec.hpp"

#include "baokeeper/base/json.hpp"

namespace baokeeper::bao {
namespace {

std::vector<Measurement> measurements_in(const boost::json::array& list, std::string_view figure) {
  std::vector<Measurement> found;
  for (const auto& entry : list) {
    const auto* one = entry.if_object();
    const auto* value = one != nullptr ? one->if_contains(figure) : nullptr;
    if (value != nullptr && value->is_number()) {
      found.push_back({std::string(json_members::text_at(*one, {"Name"})),
                       value->to_number<double>(),
                       json_members::object_at(*one, {"Labels"})});
    }
  }
  return found;
}

}  // namespace

Result<Measurements> decode_measurements(const Answer& answer) {
  const Result<Done> done = decode_done(answer);
  RETURN_IF_ERROR(done);
  boost::system::error_code failed;
  const boost::json::value body = boost::json::parse(answer.body.reveal(), failed);
  if (failed || !body.is_object()) {
    return make_error(ErrorKind::Malformed, "OpenBao answered without a JSON object");
  }
  const boost::json::object& all = body.get_object();
  return Measurements{std::string(json_members::text_at(all, {"Timestamp"})),
                      measurements_in(json_members::array_at(all, {"Gauges"}), "Value"),
                      measurements_in(json_members::array_at(all, {"Counters"}), "Sum")};
}

}  // namespace baokeeper::bao
