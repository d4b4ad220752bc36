// The structure of YAML: documents, maps, lists, anchors and merge keys.
#include "yaml_reader.hpp"

#include "yaml_scalars.hpp"

#include <map>
#include <optional>

namespace baokeeper::plugin::chart {
namespace {

/// What aliases may copy, in bytes of memory. A few lines could ask for terabytes otherwise.
constexpr std::size_t kMostCopied = std::size_t{16} << 20U;

class YamlReader {
 public:
  explicit YamlReader(std::string_view text) : in_{text} {}

  json::array documents() {
    json::array found;
    while (skip_space(), !in_.ended()) {
      if (in_.sees("%YAML") || in_.sees("%TAG")) {
        in_.until("\n");
      } else if (at_document_edge(in_)) {
        in_.at += 3;
      } else {
        found.push_back(node(-1, false));
        if (skip_space(), !in_.ended() && !at_document_edge(in_)) {
          unexpected();
        }
      }
    }
    return found;
  }

 private:
  struct Properties {
    std::string anchor;
    bool is_text = false;
  };

  void skip_space() {
    while (in_.skip(" \t\n"), in_.peek() == '#') {
      in_.until("\n");
    }
  }

  std::size_t line_start() const { return in_.at == 0 ? 0 : in_.text.rfind('\n', in_.at - 1) + 1; }
  int column() const { return static_cast<int>(in_.at - line_start()); }
  bool begins_line() const { return in_.text.find_first_not_of(" \t", line_start()) == in_.at; }
  bool at_dash() const { return in_.peek() == '-' && in_.blank(1); }
  bool at_quote() const { return in_.peek() == '"' || in_.peek() == '\''; }
  bool at_flow() const { return in_.peek() == '[' || (in_.peek() == '{' && !in_.sees("{{")); }
  bool at_end() const { return in_.ended() || at_document_edge(in_); }

  [[noreturn]] void unexpected() const {
    in_.stop(in_.sees("{{") || in_.sees("{%") || in_.sees("%{") || in_.sees("${")
                 ? "belongs to a template of another tool; let that tool render the file first"
                 : "is not valid YAML; check its indentation and its quotes");
  }

  /// Reads "KEY:" where that is next, and nothing otherwise.
  std::optional<std::string> key() {
    if (at_flow() || at_dash() || in_.peek() == '|' || in_.peek() == '>') {
      return std::nullopt;
    }
    Cursor next = in_;
    std::string name = at_quote() ? read_quoted(next) : std::string(read_plain_line(next, false));
    next.skip(" \t");
    if (!next.take(":") || !next.blank()) {
      return std::nullopt;
    }
    if (in_.peek() == '*') {
      const json::value named = alias();
      name = named.is_string() ? std::string(named.get_string()) : json::serialize(named);
    } else if (in_.peek() == '&') {
      const auto blank = std::min(name.find(' '), name.size() - 1);
      const std::string anchor = name.substr(1, blank - 1);
      name.erase(0, blank + 1);
      remember(anchor, json::value(name));
    }
    in_.at = next.at;
    return name;
  }

  bool at_key() {
    const auto from = in_.at;
    const bool found = key().has_value();
    in_.at = from;
    return found;
  }

  bool read_property(Properties& properties) {
    const char sign = in_.peek();
    if (sign != '&' && sign != '!') {
      return false;
    }
    const auto word = in_.until(" \t\n,]}");
    properties.anchor = sign == '&' ? std::string(word.substr(1)) : properties.anchor;
    properties.is_text = properties.is_text || word == "!!str";
    return true;
  }

  void charge(const json::value& value, int depth) {
    copied_ += sizeof(value) + (value.is_string() ? value.get_string().size() : 0);
    if (copied_ > kMostCopied || depth > kDeepest) {
      in_.stop("has aliases that grow too large");
    }
    if (value.is_object()) {
      for (const auto& member : value.get_object()) {
        copied_ += member.key().size();
        charge(member.value(), depth + 1);
      }
    } else if (value.is_array()) {
      for (const auto& item : value.get_array()) {
        charge(item, depth + 1);
      }
    }
  }

  json::value remember(const std::string& anchor, json::value value) {
    if (!anchor.empty()) {
      charge(value, 0);
      anchors_[anchor] = value;
    }
    return value;
  }

  json::value alias() {
    ++in_.at;
    const auto found = anchors_.find(std::string(in_.until(" \t\n,]}:")));
    if (found == anchors_.end()) {
      in_.stop("has an alias without an anchor");
    }
    charge(found->second, in_.depth);
    return found->second;
  }

  json::value scalar(int parent, bool in_flow, bool is_text) {
    if (in_.peek() == '*') {
      return alias();
    }
    if (at_quote()) {
      return json::value(read_quoted(in_));
    }
    const Cursor begin = in_;
    const std::string text = read_plain(in_, parent, in_flow);
    if (!in_flow && in_.peek() == ':') {
      in_.at = placeholder_length(begin.rest()) > 0 ? begin.at : in_.at;
      unexpected();
    }
    return is_text ? json::value(text) : typed_scalar(text);
  }

  /// `parent` is the column of the key or the dash that the value belongs to.
  json::value node(int parent, bool after_key) {
    const Nested nested(in_);
    Properties properties;
    for (int read = 0; read <= 2; ++read) {  // at most an anchor and a tag come first
      skip_space();
      const bool fresh = begins_line();
      // A list may stand in the column of its key.
      if (at_end() || (fresh && column() < parent + (after_key && at_dash() ? 0 : 1))) {
        return remember(properties.anchor, nullptr);
      }
      if ((fresh || !after_key) && (at_dash() || at_key())) {
        return remember(properties.anchor, at_dash() ? list(column()) : map(column()));
      }
      if (!read_property(properties)) {
        break;
      }
    }
    if (in_.peek() == '|' || in_.peek() == '>') {
      return remember(properties.anchor, json::value(read_block_scalar(in_, parent)));
    }
    return remember(properties.anchor,
                    at_flow() ? flow() : scalar(parent, false, properties.is_text));
  }

  /// Whether the next entry belongs to a map or a list in this column.
  bool continues(int indent) {
    skip_space();
    if (!at_end() && (!begins_line() || column() > indent)) {
      unexpected();
    }
    return !at_end() && column() == indent;
  }

  json::value list(int indent) {
    json::array items;
    do {
      ++in_.at;
      items.push_back(node(indent, false));
    } while (continues(indent) && at_dash());
    return items;
  }

  void add(Object& members, const std::string& name, json::value value) const {
    if (name != "<<") {
      members[name] = std::move(value);
      return;
    }
    for (const auto& merged : value.is_array() ? value.get_array() : json::array(1, value)) {
      if (!merged.is_object()) {
        in_.stop("follows a merge key << whose value is not a map");
      }
      members.insert(merged.get_object().begin(), merged.get_object().end());
    }
  }

  json::value map(int indent) {
    Object members;
    do {
      const auto name = key();
      if (!name) {
        unexpected();
      }
      add(members, *name, node(indent, true));
    } while (continues(indent));
    return members;
  }

  json::value flow_node(bool is_key) {
    Properties properties{.anchor = {}, .is_text = is_key};
    while (skip_space(), read_property(properties)) {
    }
    json::value value = at_flow() ? flow() : scalar(-1, true, properties.is_text);
    skip_space();
    return remember(properties.anchor, std::move(value));
  }

  json::value flow() {
    const Nested nested(in_);
    const bool is_map = in_.peek() == '{';
    const std::string_view close = is_map ? "}" : "]";
    Object members;
    json::array items;
    for (++in_.at; skip_space(), !in_.take(close);) {
      json::value first = flow_node(is_map);
      const bool is_pair = in_.take(":");
      if (is_map || is_pair) {
        Object pair;
        add(is_map ? members : pair,
            first.is_string() ? std::string(first.get_string()) : json::serialize(first),
            is_pair ? flow_node(false) : json::value());
        first = std::move(pair);
      }
      items.push_back(std::move(first));
      if (!in_.take(",") && !in_.sees(close)) {
        unexpected();
      }
    }
    return is_map ? json::value(std::move(members)) : json::value(std::move(items));
  }

  Cursor in_;
  std::map<std::string, json::value> anchors_;
  std::size_t copied_ = 0;
};

}  // namespace

Result<json::array> read_yaml(std::string_view text) {
  const std::string plain = with_plain_lines(text);
  try {
    return YamlReader(plain).documents();
  } catch (const Unreadable& problem) {
    return make_error(ErrorKind::Malformed, problem.message);
  }
}

}  // namespace baokeeper::plugin::chart
