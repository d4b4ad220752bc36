// The checks of the pre-flight table, by what they read. Each answers from the observation alone.
#pragma once

#include "between_versions.hpp"
#include "preflight.hpp"

namespace baokeeper::operations::upgrade {

// Versions and images (preflight_versions.cpp).
Finding check_version_grammar(const Checked& seen);
Finding check_no_downgrade(const Checked& seen);
Finding check_version_step(const Checked& seen);
Finding check_forwarding(const Checked& seen);
Finding check_standby_first(const Checked& seen);
Finding check_image_matches(const Checked& seen);

// The cluster as it runs (preflight_cluster.cpp).
Finding check_pods_ready(const Checked& seen);
Finding check_servers_healthy(const Checked& seen);
Finding check_one_leader(const Checked& seen);
Finding check_servers_vote(const Checked& seen);
Finding check_servers_follow(const Checked& seen);
Finding check_autopilot(const Checked& seen);
Finding check_claims(const Checked& seen);
Finding check_quorum(const Checked& seen);
Finding check_snapshot(const Checked& seen);
Finding check_login(const Checked& seen);

// The catalog and the mounts against spec.plugins (preflight_plugins.cpp).
Finding check_plugins(const Checked& seen);

// What the target no longer has (preflight_removals.cpp).
Finding check_seal(const Checked& seen);
Finding check_mounts(const Checked& seen);
Finding check_config(const Checked& seen);
/// `names`: what `target` lacks; `keys`: what is rendered.
Finding find_removed_key(const std::vector<std::string_view>& names,
                         const std::optional<std::vector<std::string>>& keys,
                         std::string_view target);

}  // namespace baokeeper::operations::upgrade
