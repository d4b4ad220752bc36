// What a story has broken in the world so far, and the commands that repair it. The rest of a story
// is not played once a person has acted, so these commands stand in for its repairs. Pure.
#pragma once

#include <set>
#include <string>

namespace baokeeper::fault {

class Troubles {
 public:
  /// The story performs this command.
  void note(const std::string& command);
  const std::set<std::string>& repairs() const { return repairs_; }

 private:
  std::set<std::string> repairs_;
};

}  // namespace baokeeper::fault
