// Where each part of an inventory is read, and which members of the answers are kept. Nothing else
// of an answer gets into an inventory. Pure.
#pragma once

#include "baokeeper/inventory/take.hpp"

#include <string>
#include <vector>

namespace baokeeper::inventory {

struct Source {
  enum class Shape {
    List,    // `path` lists names; `facts` is of what `path`/NAME or `item_path`NAME reads
    Table,   // `path` lists names with key_info, and `facts` is of that
    Map,     // the data of `path` has a member for each name
    Single,  // the data of `path` is one item, whose name is empty
    KeySet,  // `path` is a JSON Web Key Set
    Tree,    // as List, with folders
    Count,   // as Tree, and no name is kept
  };

  Kind kind;
  Shape shape;
  std::string path;  // below the namespace; not escaped
  Facts (*facts)(const json::object& data) = nullptr;
  std::string item_path{};
  bool sudo = false;
};

/// Of a namespace as a whole.
std::vector<Source> sources_of_namespace(bool is_root);
/// What a mount holds, where it answers.
std::vector<Source> sources_of(const Mount& mount);
/// Nothing for a mount that never has leases.
std::optional<Source> source_of_leases(const Mount& mount);

}  // namespace baokeeper::inventory
