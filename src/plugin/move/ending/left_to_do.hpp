// The one list of what a person has to do after a move. Pure.
#pragma once

#include "../move.hpp"

namespace baokeeper::plugin::moving {

/// What import knows and the list needs later, when the release can no longer be imported: the
/// member `import` of the record. `stays`: the new cluster is in the release's namespace.
Object import_leftovers(const chart::Imported& imported, bool stays);

/// Where the command writes its files.
std::string manifests_directory(const Move& move);

/// What clients have to change although the Services are kept, as items of a list. "" for nothing.
std::string client_changes(const Move& move);

/// `left_out`: the titles of kept objects that are in no file.
std::string left_to_do(const Move& move, const std::vector<std::string>& left_out);

}  // namespace baokeeper::plugin::moving
