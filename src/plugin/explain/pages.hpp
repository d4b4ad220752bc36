// The pages of docs/, which the build puts into the program (cmake/embed_manual.py).
#pragma once

#include <span>
#include <string_view>

namespace baokeeper::plugin {

struct ManualPage {
  std::string_view name;  // "operations/backup"
  std::string_view text;  // Markdown
};

std::span<const ManualPage> manual_pages();

}  // namespace baokeeper::plugin
