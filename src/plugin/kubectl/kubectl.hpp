// The way to the API server: the person's own kubectl, so that every cloud's login works. Commands
// know this interface only; tests answer in its place.
#pragma once

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::plugin {

struct Call {
  std::vector<std::string> words;  // what follows "kubectl"
  std::string input;               // for its standard input; "" leaves it the person's terminal
  std::chrono::seconds limit{0};   // after which it is stopped; 0 means never
};

struct Answer {
  int code = 0;  // as a shell shows it; 127 where there is no kubectl
  std::string out;
  std::string err;

  bool ok() const { return code == 0; }
};

class Kubectl {
 public:
  virtual ~Kubectl() = default;

  /// All at the same time; answers in the order of the calls.
  virtual std::vector<Answer> run(const std::vector<Call>& calls) = 0;

  /// Gives it this terminal, and its exit code. `first_input` goes to its standard input before
  /// anything else; "" leaves it as it is.
  virtual int hand_over(const std::vector<std::string>& words, const std::string& first_input) = 0;

  Answer run(std::vector<std::string> words, std::string input = {}) {
    return run(std::vector<Call>{{std::move(words), std::move(input)}}).front();
  }
};

}  // namespace baokeeper::plugin
