// How the inventory of a copy, or of the same servers later, differs from an earlier one. Pure.
#pragma once

#include "baokeeper/inventory/inventory.hpp"

#include <string>
#include <vector>

namespace baokeeper::inventory {

struct Difference {
  enum class Grade {
    Same,        // says what did not differ
    Expected,    // the caller has said so, or it is what a server in use does
    Changed,     // nothing is lost, and a person should know
    Unknown,     // it was not read before, or lies beyond a bound
    Unreadable,  // it could be read before, and cannot be now
    Lost,
  };

  Grade grade = Grade::Same;
  Kind kind = Kind::Cluster;
  std::string place;  // of the part
  std::string words;  // whole sentences

  bool is_harm() const { return grade >= Grade::Unreadable; }
  bool operator==(const Difference&) const = default;
};

/// Things that may differ in any way. For a mount, so may all that it holds.
struct Excuse {
  Kind kind = Kind::Cluster;
  std::string name;  // one that ends with "*" stands for all that begin so
  std::string why;   // a sentence
  Difference::Grade grade = Difference::Grade::Expected;
  std::string place{};  // of their part
};

struct Circumstances {
  /// The source served clients between the first inventory and the copy, so additions and edits are
  /// no loss. What is missing still is one, and so is a lower count or version.
  bool live = false;
  std::vector<Excuse> excuses{};
};

/// The last one has the grade Same, where anything is.
std::vector<Difference> compare(const Inventory& before,
                                const Inventory& after,
                                const Circumstances& circumstances = {});

}  // namespace baokeeper::inventory
