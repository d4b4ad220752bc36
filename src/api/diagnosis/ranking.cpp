#include "baokeeper/api/diagnosis/ranking.hpp"

#include <map>

namespace baokeeper::api {

bool Ranking::explains_reason(const Reason& other) const {
  return explains.contains(" " + other + " ");
}

const Ranking& ranking_of(const Reason& reason) {
  static const std::map<std::string_view, Ranking> table{
#include "ranking_rows.inc"
  };
  const auto found = table.find(reason.text());
  return found == table.end() ? table.at("Other") : found->second;
}

}  // namespace baokeeper::api
