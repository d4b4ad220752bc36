#include "scenario/script.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

namespace baokeeper::scenario {
namespace {

bool is_comment(const std::string& line) { return line.empty() || line.front() == '#'; }

}  // namespace

Script load_script(const std::string& path) {
  std::ifstream file(path);
  if (!file) {
    throw std::runtime_error("cannot read " + path);
  }
  Script script;
  script.path = path;
  enum class In { Comments, Commands, Trace } in = In::Comments;
  Block block;
  std::string line;
  int number = 0;
  const auto finish = [&] {
    script.blocks.push_back(std::move(block));
    block = {};
    in = In::Comments;
  };
  while (std::getline(file, line)) {
    ++number;
    if (in == In::Trace) {
      if (line.empty()) {
        finish();
      } else {
        block.expected += line + "\n";
      }
    } else if (line == "----") {
      if (block.commands.empty()) {
        throw std::runtime_error(fmt::format("{}:{}: a trace without a command", path, number));
      }
      in = In::Trace;
    } else if (in == In::Comments && is_comment(line)) {
      block.comments.push_back(line);
    } else {
      in = In::Commands;
      block.commands.push_back(line);
    }
  }
  if (in == In::Trace) {
    finish();
  } else if (!block.commands.empty()) {
    throw std::runtime_error(path + ": the last block has no \"----\"");
  }
  script.trailing_comments = block.comments;
  return script;
}

std::string format_script(const Script& script) {
  std::string text;
  for (const auto& block : script.blocks) {
    for (const auto& line : block.comments) {
      text += line + "\n";
    }
    for (const auto& line : block.commands) {
      text += line + "\n";
    }
    text += "----\n" + block.expected + "\n";
  }
  for (const auto& line : script.trailing_comments) {
    text += line + "\n";
  }
  while (text.size() > 1 && text[text.size() - 2] == '\n') {
    text.pop_back();
  }
  return text;
}

std::string run_script(Script script,
                       const std::function<std::string(const std::string&)>& perform) {
  const bool rewrite = std::getenv("BAOKEEPER_REWRITE") != nullptr;
  std::string differences;
  for (auto& block : script.blocks) {
    std::string trace;
    for (const auto& command : block.commands) {
      trace += perform(command);
    }
    if (trace != block.expected) {
      differences += fmt::format("{}\n  after: {}\n--- expected\n{}--- got\n{}\n",
                                 script.path,
                                 block.commands.front(),
                                 block.expected,
                                 trace);
    }
    block.expected = std::move(trace);
  }
  if (rewrite) {
    std::ofstream(script.path) << format_script(script);
    return {};
  }
  return differences;
}

std::vector<std::string> scripts_in(const std::string& directory) {
  std::vector<std::string> paths;
  for (const auto& entry : std::filesystem::recursive_directory_iterator(directory)) {
    if (entry.path().extension() == ".txt") {
      paths.push_back(entry.path().string());
    }
  }
  std::sort(paths.begin(), paths.end());
  return paths;
}

}  // namespace baokeeper::scenario
