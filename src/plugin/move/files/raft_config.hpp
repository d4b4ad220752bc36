// Turns the configuration of a server with file or PebbleDB storage into that of one with Raft. All
// else stays as it is written, placeholders included. Pure.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace baokeeper::plugin::moving::files {

/// The members of a Raft block, as both HCL and the migration take them.
std::string raft_settings(std::string_view path, std::string_view node_id);

/// `text` is HCL or JSON. Nothing where it has no storage block. `vault`: from 1.20 on, Vault needs
/// disable_mlock beside Raft.
std::optional<std::string> with_raft(std::string_view text,
                                     std::string_view path,
                                     std::string_view node_id,
                                     bool vault);

}  // namespace baokeeper::plugin::moving::files
