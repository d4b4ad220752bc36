// The structure of a template: text, pipelines, variables, if, with and range.
#include "template.hpp"

#include "yaml_scalars.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::chart {
namespace {

constexpr std::size_t kLongestRendering = std::size_t{4} << 20U;
constexpr int kMostSteps = 20000;

/// Text, and the action that follows it.
struct Piece {
  std::string_view text;
  std::string_view keyword;  // if, with, range, else or end; "" for any other action
  std::string_view action;   // without the keyword
};

Piece piece_of(std::string_view text, std::string_view action) {
  const auto word = action.substr(0, action.find_first_of(" \t\n("));
  if (word == "if" || word == "with" || word == "range" || word == "else" || word == "end") {
    return {text, word, trimmed_view(action.substr(word.size()))};
  }
  return {text, {}, action.starts_with("/*") ? std::string_view() : action};
}

/// Where the action at the start of `text` ends. Braces in a string or a comment do not end it.
std::size_t end_of_action(std::string_view text) {
  if (trimmed_view(text).starts_with("/*")) {
    return text.find("}}", text.find("*/"));
  }
  char quote = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (quote == '"' && text[at] == '\\') {
      ++at;
    } else if (quote != 0) {
      quote = text[at] == quote ? '\0' : quote;
    } else if (text[at] == '"' || text[at] == '`') {
      quote = text[at];
    } else if (text.substr(at).starts_with("}}")) {
      return at;
    }
  }
  return std::string_view::npos;
}

std::vector<Piece> split_template(std::string_view whole) {
  std::vector<Piece> pieces;
  Cursor in{whole};
  while (!in.ended()) {
    auto text = in.rest().substr(0, in.rest().find("{{"));
    in.at += text.size();
    if (!in.take("{{")) {
      pieces.push_back({text, {}, {}});
      break;
    }
    if (in.peek() == '-' && in.blank(1)) {
      ++in.at;
      text = text.substr(0, text.find_last_not_of(" \t\n") + 1);
    }
    const auto length = end_of_action(in.rest());
    if (length == std::string_view::npos) {
      in.stop("opens {{ and never closes it");
    }
    auto action = in.rest().substr(0, length);
    in.at += length + 2;
    if (action.ends_with(" -")) {
      action.remove_suffix(1);
      in.skip(" \t\n");
    }
    pieces.push_back(piece_of(text, trimmed_view(action)));
  }
  return pieces;
}

class Renderer {
 public:
  Renderer(std::string_view text, const TemplateScope& scope)
      : pieces_(split_template(text)), scope_(scope), whole_{text} {}

  Rendered render() {
    if (run(0, nullptr, true) != pieces_.size()) {
      throw Unreadable{"an else or an end belongs to nothing"};
    }
    return std::move(made_);
  }

 private:
  /// `dot` is null where it is the root, which is too large to be copied for each action.
  Known lookup(std::string_view word, const Known* dot) {
    const auto head = word.substr(0, word.find('.'));
    const auto variable = variables_.find(std::string(head));
    if (head.size() > 1 && variable == variables_.end()) {
      return std::nullopt;
    }
    const Known* start = head.empty() ? dot : head == "$" ? nullptr : &variable->second;
    if (start != nullptr && !*start) {
      return std::nullopt;
    }
    const json::value* value = start == nullptr ? &scope_.root : &**start;
    const auto path = word.substr(std::min(head.size() + 1, word.size()));
    if (start == nullptr && path.empty()) {
      return std::nullopt;
    }
    if (start == nullptr) {
      made_.read.emplace_back(path);
    }
    for (Cursor steps{path}; !steps.ended() && value != nullptr; steps.take(".")) {
      const auto name = steps.until(".");
      value = value->is_object() ? value->get_object().if_contains(name) : nullptr;
    }
    if (value != nullptr) {
      steps_ += static_cast<int>(json::serialize(*value).size() / 1024);
      return *value;
    }
    return start != nullptr || path.starts_with("Values.") ? Known(json::value()) : Known();
  }

  Known operand(Cursor& in, const Known* dot) {
    step();
    if (in.take("(")) {
      Known inner = pipeline(in, dot);
      in.take(")");
      return in.until(" \t\n|)").empty() ? inner : Known();
    }
    if (in.peek() == '"') {
      return json::value(read_quoted(in));
    }
    if (in.take("`")) {
      const auto raw = in.until("`");
      in.take("`");
      return json::value(raw);
    }
    const auto word = in.until(" \t\n|)");
    if (word.starts_with('.') || word.starts_with('$')) {
      return lookup(word, dot);
    }
    const json::value constant = typed_scalar(word);
    return constant.is_string() ? Known() : Known(constant);
  }

  Known pipeline(Cursor& in, const Known* dot) {
    const Nested nested(in);
    Known result;
    bool piped = false;
    do {
      in.skip(" \t\n");
      const bool calls =
          in.peek() >= 'a' && in.peek() <= 'z' && !in.sees("true") && !in.sees("false");
      const auto function = calls ? in.until(" \t\n|()") : std::string_view();
      std::vector<Known> arguments;
      while (in.skip(" \t\n"), !in.ended() && in.peek() != '|' && in.peek() != ')') {
        arguments.push_back(operand(in, dot));
      }
      if (std::exchange(piped, true)) {
        arguments.push_back(std::move(result));
      }
      step();
      result = calls                   ? call_function(function, arguments, scope_)
               : arguments.size() == 1 ? arguments.front()
                                       : Known();
    } while (in.take("|"));
    return result;
  }

  /// The value of an action. `names` gets the variables that stand before := in it.
  Known evaluate(std::string_view action, const Known* dot, std::vector<std::string>& names) {
    Cursor in{action};
    Cursor declared = in;
    while (declared.peek() == '$') {
      names.emplace_back(declared.until(" ,:="));
      declared.skip(" ,");
    }
    if (declared.take(":=") || declared.take("=")) {
      in = declared;
    } else {
      names.clear();
    }
    Known value = pipeline(in, dot);
    if (!names.empty()) {
      variables_[names.back()] = value;
    }
    return value;
  }

  void step() {
    if (++steps_ > kMostSteps || made_.text.size() > kLongestRendering) {
      throw Unreadable{"its loops grow too large"};
    }
  }

  /// Gives the index of the else or end that stops it. Where not `live`, it only looks for that.
  std::size_t run(std::size_t at, const Known* dot, bool live) {
    const Nested nested(whole_);
    for (; at < pieces_.size(); ++at) {
      step();
      const Piece& piece = pieces_[at];
      made_.text += live ? piece.text : "";
      if (piece.keyword == "else" || piece.keyword == "end") {
        break;
      }
      if (!piece.keyword.empty()) {
        at = branch(piece, at, dot, live);
      } else if (live && !piece.action.empty()) {
        std::vector<std::string> names;
        const Known value = evaluate(piece.action, dot, names);
        const bool known = value && !value->is_null();
        made_.text += !names.empty() ? "" : known ? printed(*value) : std::string(kFillIn);
      }
    }
    return at;
  }

  void loop(const json::value& over, const std::vector<std::string>& names, std::size_t at) {
    const auto once = [&](json::value key, const json::value& element) {
      const Known dot(element);
      if (!names.empty()) {
        variables_[names.front()] = std::move(key);
        variables_[names.back()] = dot;
      }
      run(at, &dot, true);
    };
    if (over.is_object()) {
      for (const auto& member : over.get_object()) {
        once(json::value(member.key()), member.value());
      }
    } else if (over.is_array()) {
      std::int64_t index = 0;
      for (const auto& element : over.get_array()) {
        once(json::value(index++), element);
      }
    }
  }

  /// Gives the index of its end.
  std::size_t branch(const Piece& piece, std::size_t at, const Known* dot, bool live) {
    const Nested nested(whole_);
    std::vector<std::string> names;
    const Known value = live ? evaluate(piece.action, dot, names) : Known(json::value());
    const bool taken = !value || is_truthy(*value);
    const bool loops = value && piece.keyword == "range";
    made_.guessed = made_.guessed || !value;
    if (loops) {
      loop(*value, names, at + 1);
    }
    at = run(at + 1, piece.keyword == "if" ? dot : &value, taken && !loops);
    if (at < pieces_.size() && pieces_[at].keyword == "else") {
      const Piece next = piece_of({}, pieces_[at].action);
      at = next.keyword.empty() ? run(at + 1, dot, live && !taken)
                                : branch(next, at, dot, live && !taken);
    }
    if (at >= pieces_.size() || pieces_[at].keyword != "end") {
      throw Unreadable{"an if, a with or a range has no end"};
    }
    return at;
  }

  std::vector<Piece> pieces_;
  const TemplateScope& scope_;
  Cursor whole_;
  std::map<std::string, Known> variables_;
  Rendered made_;
  int steps_ = 0;
};

}  // namespace

Result<Rendered> render_template(std::string_view text, const TemplateScope& scope) {
  try {
    return Renderer(text, scope).render();
  } catch (const Unreadable& problem) {
    return make_error(ErrorKind::Malformed, problem.message);
  }
}

}  // namespace baokeeper::plugin::chart
