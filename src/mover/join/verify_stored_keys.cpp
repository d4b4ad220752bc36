// Verifies unseal keys where there is no Raft, and so no snapshot to read the sealed root key from.
#include "../vault/reseal.hpp"
#include "join_steps.hpp"

#include "baokeeper/base/base64.hpp"

namespace baokeeper::mover {

StepResult verify_stored_keys(Tools& /*tools*/, json::object order) {
  auto entry = base64_decode(text_at(order, {"entry"}));
  if (!entry) {
    co_return make_error(ErrorKind::Malformed, "The sealed root key of the data cannot be read.");
  }
  snapshot::Survey survey;
  survey.stored_keys = std::move(*entry);
  std::vector<Secret> keys;
  for (std::string& key : texts_in(array_at(order, {"keys"}))) {
    keys.emplace_back(std::move(key));
  }
  const auto opened = open_seal(survey, keys);
  CO_RETURN_IF_ERROR(opened);
  co_return json::object();
}

}  // namespace baokeeper::mover
