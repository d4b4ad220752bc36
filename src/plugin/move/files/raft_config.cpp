#include "raft_config.hpp"

#include "../../import/readers/cursor.hpp"

#include "baokeeper/base/text.hpp"

namespace baokeeper::plugin::moving::files {
namespace {

namespace json = kube::json;
using chart::Cursor;

/// Files have no limit, and Raft takes 1 MiB by default.
constexpr const char* kLargestEntry = "67108864";

bool is_storage(std::string_view key) { return key == "storage" || key == "backend"; }
/// Raft storage takes none.
bool is_ha_storage(std::string_view key) { return key == "ha_storage" || key == "ha_backend"; }

void skip_past(Cursor& in, std::string_view end) {
  const auto found = in.text.find(end, in.at);
  in.at = found == std::string_view::npos ? in.text.size() : found + end.size();
}

/// The next word, string (without its quotes) or sign. Empty for a comment or a here document.
std::string_view next_token(Cursor& in) {
  if (in.take("#") || in.take("//")) {
    in.until("\n");
    return {};
  }
  if (in.take("/*")) {
    skip_past(in, "*/");
    return {};
  }
  if (in.take("<<")) {
    in.take("-");
    const auto mark = trimmed_view(in.until("\n"));
    while (in.take("\n") && trimmed_view(in.until("\n")) != mark) {
    }
    return {};
  }
  const auto from = in.at;
  if (in.take("\"")) {
    while (in.until("\"\\"), in.take("\\")) {
      ++in.at;
    }
    const auto inside = in.text.substr(from + 1, in.at - from - 1);
    in.take("\"");
    return inside == "{" || inside == "}" || inside == "=" ? std::string_view() : inside;
  }
  if (in.until(" \t\r\n{}=\"#/<").empty()) {
    ++in.at;
  }
  return in.text.substr(from, in.at - from);
}

struct Remainder {
  std::string text;
  bool had_storage = false;
  bool has_mlock = false;
};

Remainder without_storage(std::string_view text) {
  Remainder rest;
  Cursor in{text};
  int depth = 0;
  bool cutting = false;
  bool is_value = false;
  while (!in.ended()) {
    const auto from = in.at;
    const auto token = next_token(in);
    if (depth == 0 && !is_value) {
      cutting = cutting || is_storage(token) || is_ha_storage(token);
      rest.had_storage = rest.had_storage || is_storage(token);
      rest.has_mlock = rest.has_mlock || token == "disable_mlock";
    }
    if (!cutting) {
      rest.text += text.substr(from, in.at - from);
    }
    depth += static_cast<int>(token == "{") - static_cast<int>(token == "}");
    cutting = cutting && (token != "}" || depth > 0);
    if (!trimmed_view(text.substr(from, in.at - from)).empty()) {
      is_value = token == "=";
    }
  }
  return rest;
}

std::optional<std::string> json_with_raft(kube::Object config, kube::Object raft, bool vault) {
  if (config.erase("storage") + config.erase("backend") == 0) {
    return std::nullopt;
  }
  config.erase("ha_storage");
  config.erase("ha_backend");
  kube::make_at(config, {"storage"})["raft"] = std::move(raft);
  if (vault) {
    config.emplace("disable_mlock", true);
  }
  return json::serialize(config);
}

}  // namespace

// With the usual multiplier, a lone server waits five to ten seconds before it elects itself.
std::string raft_settings(std::string_view path, std::string_view node_id) {
  return "  path = " + json::serialize(json::string(path)) +
         "\n  node_id = " + json::serialize(json::string(node_id)) +
         "\n  performance_multiplier = \"1\"\n  max_entry_size = \"" + kLargestEntry + "\"\n";
}

std::optional<std::string> with_raft(std::string_view text,
                                     std::string_view path,
                                     std::string_view node_id,
                                     bool vault) {
  if (const json::value config = kube::parse_or_null(text); config.is_object()) {
    return json_with_raft(config.get_object(),
                          {{"path", path},
                           {"node_id", node_id},
                           {"performance_multiplier", "1"},
                           {"max_entry_size", kLargestEntry}},
                          vault);
  }
  const Remainder rest = without_storage(text);
  if (!rest.had_storage) {
    return std::nullopt;
  }
  return rest.text + "\nstorage \"raft\" {\n" + raft_settings(path, node_id) + "}\n" +
         (vault && !rest.has_mlock ? "disable_mlock = true\n" : "");
}

}  // namespace baokeeper::plugin::moving::files
