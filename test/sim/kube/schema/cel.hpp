// The Common Expression Language as far as our CustomResourceDefinitions use it: a parser, and what
// an expression says of a value. Quantities are numbers here, durations nanoseconds, an optional
// value is itself or null. Pure.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::sim {

/// One node of an expression: a literal, a name, an operator or a call, by `text`.
struct CelNode {
  enum class Kind { Literal, Name, Member, List, Operator, Function, Method };
  Kind kind = Kind::Literal;
  std::string text;                 // name, member, operator or function
  boost::json::value literal = {};  // Kind::Literal
  std::vector<CelNode> parts = {};  // operands; of a method the target first
};

/// Invalid: not an expression, or one that uses more of the language; says where.
Result<CelNode> parse_cel(std::string_view text);

/// Names that an expression may use, the innermost last, and where their values stand.
using CelScope = std::vector<std::pair<std::string_view, const boost::json::value*>>;

/// Invalid: a member that is not there, or an operand of another type.
Result<boost::json::value> evaluate_cel(const CelNode& node, const CelScope& scope);

}  // namespace baokeeper::sim
