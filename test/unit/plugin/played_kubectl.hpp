// A kubectl that gives the answers that a test has put in, and notes what it was asked.
#pragma once

#include "world.hpp"

#include <deque>
#include <map>
#include <sstream>
#include <string>
#include <vector>

namespace baokeeper::plugin {

class PlayedKubectl : public Kubectl {
 public:
  /// To calls that contain `words`, one blank between two. Several answers to the same words are
  /// given one after the other, the last one for ever.
  void answer(const std::string& words, Answer given) {
    answers_[words].push_back(std::move(given));
  }
  void answer(const std::string& words, const kube::Object& object) {
    answer(words, Answer{0, kube::json::serialize(object), {}});
  }
  /// To calls that end with `words`. It goes before the other answers.
  void answer_ending(const std::string& words, Answer given) { endings_[words] = std::move(given); }

  using Kubectl::run;
  std::vector<Answer> run(const std::vector<Call>& calls) override {
    std::vector<Answer> given;
    ++times;
    for (const auto& call : calls) {
      given.push_back(one(line_of(call.words)));
      inputs += call.input;
    }
    return given;
  }

  int hand_over(const std::vector<std::string>& words, const std::string& first_input) override {
    inputs += first_input;
    return one(line_of(words)).code;
  }

  /// The first call that contains `words`, or "".
  std::string asked(const std::string& words) const {
    for (const auto& line : lines) {
      if (line.find(words) != std::string::npos) {
        return line;
      }
    }
    return {};
  }

  std::vector<std::string> lines;
  std::string inputs;
  int times = 0;  // that somebody waited for answers

 private:
  static std::string line_of(const std::vector<std::string>& words) {
    std::string line;
    for (const auto& word : words) {
      line += (line.empty() ? "" : " ") + word;
    }
    return line;
  }

  Answer one(const std::string& line) {
    lines.push_back(line);
    for (const auto& [words, given] : endings_) {
      if (line.ends_with(words)) {
        return given;
      }
    }
    for (auto& [words, given] : answers_) {
      if (line.find(words) != std::string::npos) {
        const Answer first = given.front();
        if (given.size() > 1) {
          given.pop_front();
        }
        return first;
      }
    }
    return {1, {}, "error: this test has no answer to: " + line};
  }

  std::map<std::string, std::deque<Answer>> answers_;
  std::map<std::string, Answer> endings_;
};

/// A person at a terminal, or a script, whose time passes only while a command waits.
struct Stage {
  PlayedKubectl kubectl;
  std::ostringstream out;
  std::ostringstream err;
  std::istringstream in;
  Time time = Time(std::chrono::seconds(1798117200));  // 2026-12-24T13:00:00Z
  std::map<std::string, std::string> environment;
  World world{.kubectl = kubectl,
              .out = out,
              .err = err,
              .in = in,
              .style = {},
              .terminal = false,
              .now = [this] { return time; },
              .wait = [this](std::chrono::milliseconds length) { time += length; },
              .token = [] { return "0a1b2c3d"; },
              .variable = [this](std::string_view name) { return environment[std::string(name)]; }};

  int run(const std::vector<std::string>& words);
};

/// As `bao` reports an answer of OpenBao that is no success, through `kubectl exec`.
Answer bao_refusal(int status, const std::string& error = {});

/// As kubectl reports a missing right.
Answer forbidden(const std::string& verb, const std::string& resource);

/// A cluster that is Ready, as the API server shows one.
kube::Object ready_cluster();

/// With this JSON as status.problems, and condition Degraded if `degraded`.
kube::Object with_problems(kube::Object cluster, std::string_view problems, bool degraded = true);
/// As an operator of an earlier release leaves it.
kube::Object without_list(kube::Object cluster);

}  // namespace baokeeper::plugin
