#include "sim/kube/schema/cel.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

/// By recursive descent; the first mistake ends it and stays in `wrong_`.
class Parser {
 public:
  explicit Parser(std::string_view text) : text_(text) {}

  Result<CelNode> parse() {
    CelNode whole = either();
    skip();
    if (wrong_.empty() && at_ != text_.size()) {
      fail("something is left over");
    }
    return wrong_.empty() ? Result<CelNode>(std::move(whole))
                          : make_error(ErrorKind::Invalid, wrong_);
  }

 private:
  CelNode either() { return chain({"||"}, &Parser::both); }
  CelNode both() { return chain({"&&"}, &Parser::relation); }
  CelNode relation() { return chain({"==", "!=", "<=", ">=", "<", ">", "in "}, &Parser::negation); }

  CelNode chain(std::initializer_list<std::string_view> operators, CelNode (Parser::*operand)()) {
    CelNode left = (this->*operand)();
    for (;;) {
      const auto found =
          std::ranges::find_if(operators, [this](std::string_view sign) { return take(sign); });
      if (found == operators.end() || !wrong_.empty()) {
        return left;
      }
      std::string sign(*found);
      sign.erase(sign.find_last_not_of(' ') + 1);
      left = {CelNode::Kind::Operator, std::move(sign), {}, {std::move(left), (this->*operand)()}};
    }
  }

  CelNode negation() {
    if (peek("!") && !peek("!=")) {
      take("!");
      return {CelNode::Kind::Operator, "!", {}, {negation()}};
    }
    return members(primary());
  }

  CelNode members(CelNode target) {
    while (take(".")) {
      std::string name = word();
      if (peek("(")) {
        auto parts = arguments("(", ")");
        parts.insert(parts.begin(), std::move(target));
        target = {CelNode::Kind::Method, std::move(name), {}, std::move(parts)};
      } else {
        target = {CelNode::Kind::Member, std::move(name), {}, {std::move(target)}};
      }
    }
    return target;
  }

  CelNode primary() {
    if (take("(")) {
      CelNode inner = either();
      expect(")");
      return inner;
    }
    if (peek("[")) {
      return {CelNode::Kind::List, "", {}, arguments("[", "]")};
    }
    if (peek("'")) {
      return {CelNode::Kind::Literal, "", quoted(), {}};
    }
    skip();
    std::int64_t number = 0;
    const auto* begin = text_.data() + at_;
    const auto [end, error] = std::from_chars(begin, text_.data() + text_.size(), number);
    if (error == std::errc{}) {
      at_ += static_cast<std::size_t>(end - begin);
      return {CelNode::Kind::Literal, "", number, {}};
    }
    std::string name = word();
    if (name == "true" || name == "false") {
      return {CelNode::Kind::Literal, "", name == "true", {}};
    }
    if (peek("(")) {
      auto parts = arguments("(", ")");
      return {CelNode::Kind::Function, std::move(name), {}, std::move(parts)};
    }
    return {CelNode::Kind::Name, std::move(name), {}, {}};
  }

  std::vector<CelNode> arguments(std::string_view open, std::string_view close) {
    std::vector<CelNode> found;
    expect(open);
    while (wrong_.empty() && !take(close)) {
      found.push_back(either());
      if (!take(",") && !peek(close)) {
        fail(fmt::format("\"{}\" is missing", close));
      }
    }
    return found;
  }

  json::string quoted() {
    json::string value;
    take("'");
    for (; at_ < text_.size() && text_[at_] != '\''; ++at_) {
      at_ += text_[at_] == '\\' && at_ + 1 < text_.size() ? 1 : 0;
      value.push_back(text_[at_]);
    }
    expect("'");
    return value;
  }

  std::string word() {
    skip();
    const auto begin = at_;
    while (at_ < text_.size() &&
           (std::isalnum(static_cast<unsigned char>(text_[at_])) != 0 || text_[at_] == '_')) {
      ++at_;
    }
    if (begin == at_) {
      fail("a name is missing");
    }
    return std::string(text_.substr(begin, at_ - begin));
  }

  void skip() {
    while (at_ < text_.size() && std::isspace(static_cast<unsigned char>(text_[at_])) != 0) {
      ++at_;
    }
  }
  bool peek(std::string_view sign) {
    skip();
    return text_.substr(at_).starts_with(sign);
  }
  bool take(std::string_view sign) {
    const bool there = peek(sign);
    at_ += there ? sign.size() : 0;
    return there;
  }
  void expect(std::string_view sign) {
    if (!take(sign)) {
      fail(fmt::format("\"{}\" is missing", sign));
    }
  }
  void fail(std::string_view why) {
    if (wrong_.empty()) {
      wrong_ = fmt::format("{} at character {} of: {}", why, at_ + 1, text_);
    }
    at_ = text_.size();
  }

  std::string_view text_;
  std::size_t at_ = 0;
  std::string wrong_;
};

}  // namespace

Result<CelNode> parse_cel(std::string_view text) { return Parser(text).parse(); }

}  // namespace baokeeper::sim
