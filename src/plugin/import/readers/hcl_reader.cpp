#include "hcl_reader.hpp"

#include "cursor.hpp"
#include "yaml_scalars.hpp"

#include "baokeeper/base/text.hpp"

#include <vector>

namespace baokeeper::plugin::chart {
namespace {

class HclReader {
 public:
  explicit HclReader(std::string_view text) : in_{text} {}

  Object body(bool in_braces) {
    const Nested nested(in_);
    const Cursor begin = in_;
    Object members;
    while (skip_space(), !(in_braces && in_.take("}"))) {
      if (in_.ended() && in_braces) {
        begin.stop("opens a block that is never closed");
      }
      if (in_.ended()) {
        break;
      }
      if (const auto length = placeholder_length(in_.rest()); length > 0) {
        // What a loop of Terraform repeats is read once.
        const auto directive = in_.rest().substr(0, length);
        if (directive.front() != '%' || directive.find("for") == std::string_view::npos) {
          members[kUnknownPart] = true;
        }
        in_.at += length;
      } else if (!in_.take(",")) {
        item(members);
      }
    }
    return members;
  }

 private:
  void skip_space() {
    while (in_.skip(" \t\n"), in_.sees("#") || in_.sees("//") || in_.sees("/*")) {
      if (in_.take("/*")) {
        const auto end = in_.text.find("*/", in_.at);
        if (end == std::string_view::npos) {
          in_.stop("opens a comment that is never closed");
        }
        in_.at = end + 2;
      } else {
        in_.until("\n");
      }
    }
  }

  std::string word() {
    if (in_.peek() == '"') {
      return quoted();
    }
    const auto from = in_.at;
    do {
      in_.at += placeholder_length(in_.rest());
      in_.until(" \t\n=,{}[]\"#$/");
    } while (placeholder_length(in_.rest()) > 0 ||
             (!in_.sees("//") && !in_.sees("/*") && in_.take("/")));
    if (in_.at == from) {
      in_.stop("is not valid HCL");
    }
    return std::string(in_.text.substr(from, in_.at - from));
  }

  std::string quoted() {
    std::string text;
    for (++in_.at; !in_.take("\"");) {
      if (in_.peek() == '\n') {
        in_.stop("opens a quote that is never closed");
      }
      if (in_.take("\\")) {
        read_escape(in_, text);
      } else {  // a placeholder may have quotes of its own
        const auto length = std::max<std::size_t>(placeholder_length(in_.rest()), 1);
        text += in_.rest().substr(0, length);
        in_.at += length;
      }
    }
    return text;
  }

  std::string heredoc() {
    const Cursor begin = in_;
    in_.take("-");
    const auto mark = trimmed_view(in_.until("\n"));
    std::string text;
    while (in_.take("\n")) {
      const auto line = in_.until("\n");
      if (trimmed_view(line) == mark) {
        return text;
      }
      text.append(line).append("\n");
    }
    begin.stop("opens a here document that is never closed");
  }

  json::value value() {
    const Nested nested(in_);
    skip_space();
    if (in_.peek() == '"') {
      return json::value(quoted());
    }
    if (in_.take("<<")) {
      return json::value(heredoc());
    }
    if (!in_.sees("{{") && in_.take("{")) {
      return body(true);
    }
    if (!in_.take("[")) {
      return typed_scalar(word());
    }
    json::array items;
    while (skip_space(), !in_.take("]")) {
      if (!in_.take(",")) {
        items.push_back(value());
      }
    }
    return items;
  }

  void item(Object& members) {
    constexpr std::size_t kMostLabels = 4;
    const Cursor begin = in_;
    std::vector<std::string> keys;
    do {
      keys.push_back(word());
      skip_space();
      if (keys.size() > kMostLabels) {
        begin.stop("is not valid HCL");
      }
    } while (in_.peek() != '{' && in_.peek() != '=');
    if (in_.take("=") && keys.size() > 1) {
      begin.stop("is not valid HCL");
    }
    json::value content = value();
    Object* inside = &members;
    for (std::size_t i = 0; i + 1 < keys.size(); ++i) {
      inside = &kube::make_at(*inside, {keys[i]});
    }
    json::value& place = (*inside)[keys.back()];
    if (content.is_object() && place.is_object()) {
      place = json::array(1, place);
    }
    if (content.is_object() && place.is_array()) {
      place.get_array().push_back(std::move(content));
    } else {
      place = std::move(content);
    }
  }

  Cursor in_;
};

}  // namespace

Result<Object> read_hcl(std::string_view text) {
  if (const auto start = trimmed_view(text); start.starts_with('{') && !start.starts_with("{{")) {
    const auto documents = read_yaml(text);  // of which JSON is a part
    RETURN_IF_ERROR(documents);
    if (documents->size() != 1 || !documents->front().is_object()) {
      return make_error(ErrorKind::Malformed, "line 1 does not begin one object of JSON");
    }
    return documents->front().get_object();
  }
  const std::string plain = with_plain_lines(text);
  try {
    return HclReader(plain).body(false);
  } catch (const Unreadable& problem) {
    return make_error(ErrorKind::Malformed, problem.message);
  }
}

}  // namespace baokeeper::plugin::chart
