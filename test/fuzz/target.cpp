#include "fuzz/target.hpp"

#include "baokeeper/kube/object.hpp"

#include <cctype>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <set>
#include <sstream>

namespace baokeeper::fuzz {
namespace {

/// Takes the letters behind a backslash from `rest`.
char unescaped(std::string_view& rest) {
  const char letter = rest.front();
  rest.remove_prefix(1);
  if (letter == 'x' && rest.size() > 2) {
    const auto byte = std::strtol(std::string(rest.substr(0, 2)).c_str(), nullptr, 16);
    rest.remove_prefix(2);
    return static_cast<char>(byte);
  }
  return letter == 'n' ? '\n' : letter == 'r' ? '\r' : letter == 't' ? '\t' : letter;
}

/// Takes the literal that `rest` begins with.
std::string take_literal(std::string_view& rest) {
  std::string text;
  if (rest.starts_with("R\"")) {
    const auto open = rest.find('(');
    const std::string end = ")" + std::string(rest.substr(2, open - 2)) + "\"";
    const auto close = rest.find(end, open);
    text = rest.substr(open + 1, close - open - 1);
    rest.remove_prefix(close == std::string_view::npos ? rest.size() : close + end.size());
    return text;
  }
  rest.remove_prefix(1);
  while (rest.size() > 1) {
    const char letter = rest.front();
    rest.remove_prefix(1);
    if (letter == '"' || letter == '\n') {
      break;
    }
    text += letter == '\\' ? unescaped(rest) : letter;
  }
  return text;
}

/// Literals that follow each other are one, as for the compiler.
void add_literals(std::string_view rest, std::set<std::string>& to) {
  std::string joined;
  while (rest.size() > 1) {
    if (rest.starts_with('"') || rest.starts_with("R\"(") || rest.starts_with("R\"x(")) {
      joined += take_literal(rest);
      continue;
    }
    if (!joined.empty() && std::isspace(static_cast<unsigned char>(rest.front())) == 0) {
      to.insert(std::exchange(joined, {}));
    }
    rest.remove_prefix(1);
  }
}

}  // namespace

Targets all_targets() {
  Targets all;
  for (const auto& some : {text_targets(), wire_targets(), store_targets(), object_targets()}) {
    all.insert(all.end(), some.begin(), some.end());
  }
  return all;
}

std::string file_text(const std::string& path) {
  const std::ifstream file(path, std::ios::binary);
  require(file.good(), "cannot read " + path + "; run it from the top of the source tree");
  std::ostringstream text;
  text << file.rdbuf();
  return text.str();
}

Seeds seeds_of(const Target& target) {
  static const Seeds unit_tests = [] {
    Seeds texts;
    for (const auto& file : std::filesystem::recursive_directory_iterator("test/unit")) {
      if (file.path().string().ends_with("_test.cpp")) {
        texts.push_back(file_text(file.path()));
      }
    }
    return texts;
  }();
  std::set<std::string> found;
  for (const auto& text : unit_tests) {
    if (!target.tested_as.empty() && text.find(target.tested_as) != std::string::npos) {
      add_literals(text, found);
    }
  }
  require(target.tested_as.empty() || !found.empty(),
          "no unit test contains " + std::string(target.tested_as));
  if (target.more_seeds != nullptr) {
    const Seeds more = target.more_seeds();
    found.insert(more.begin(), more.end());
  }
  require(!found.empty(), std::string(target.name) + " has no seeds");
  return {found.begin(), found.end()};
}

void require(bool holds, std::string_view what) {
  if (!holds) {
    std::cerr << "ERROR: " << what << '\n';
    std::abort();
  }
}

boost::json::object object_in(std::string_view bytes) {
  auto value = kube::parse_or_null(bytes);
  return value.is_object() ? std::move(value.get_object()) : boost::json::object{};
}

}  // namespace baokeeper::fuzz
