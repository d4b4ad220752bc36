// Where people read the manual. Messages name its pages by the command that prints them, until
// the program says at which address releases publish them (helm/baokeeper/Chart.yaml has it).
#pragma once

#include <string>
#include <string_view>

namespace baokeeper {

/// Once, before the first message: the address below which each release has its pages, in a folder
/// vVERSION. "" where there is none.
void publish_manual_at(std::string_view address);

/// `path`: the page from the root of the source, such as "docs/operations/backup.md#what-is-kept".
/// For the middle or the end of a sentence.
std::string manual_page(std::string_view path);

}  // namespace baokeeper
