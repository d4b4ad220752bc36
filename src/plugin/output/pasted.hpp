// What a person pastes has to reach the same cluster as what was typed: every command of kubectl
// that the plugin shows, also one that the operator wrote into a condition, repeats --context and
// its like.
#pragma once

#include "../command_line.hpp"

#include <ostream>
#include <streambuf>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace baokeeper::plugin {

struct Repeated {
  std::vector<std::string> flags;  // of every kubectl, quoted for a shell
  std::string typed_group;         // --api-group; "" where it was not typed
  std::string group;               // the same, or that of the environment

  bool empty() const { return flags.empty() && group.empty(); }
};

/// `group`: what the environment names. Namespaces are no part of it: each command has its own.
Repeated repeated_by(const Request& request, std::string_view group);

/// One line of text with the flags in each of its commands. Pure.
std::string pasted(std::string_view line, const Repeated& repeated);

/// Passes text on line by line, with the flags in it.
class PastedText final : public std::streambuf {
 public:
  PastedText(std::ostream& to, Repeated repeated) : to_(to), repeated_(std::move(repeated)) {}
  ~PastedText() override { pass_on(); }
  PastedText(const PastedText&) = delete;
  PastedText& operator=(const PastedText&) = delete;

 protected:
  int_type overflow(int_type letter) override;
  int sync() override;

 private:
  void pass_on();

  std::ostream& to_;
  Repeated repeated_;
  std::string line_;
};

}  // namespace baokeeper::plugin
