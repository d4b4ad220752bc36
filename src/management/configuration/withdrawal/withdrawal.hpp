// What becomes of an item that grants access when it leaves its manifest: it is deleted, also
// without status and again after a restore, unless that could lock everybody out. Reactor thread
// only.
#pragma once

#include "../writes.hpp"

namespace baokeeper::management {

/// Its value lists what a person has approved: the object's name, or the names of items.
inline constexpr std::string_view kApproveDeletionAnnotation = "openbao.org/approve-deletion";

// item_list.cpp
/// No path begins with #, so no item has these records. The second has the names of the others.
inline constexpr const char* kOfConfiguration = "#deleted/";
inline constexpr const char* kOfAll = "#configurations";

/// All that a later comparison needs of an item that it does not compare.
Line bare(const Line& line);
kube::json::array list_of(const std::map<Place, Line>& lines);
/// Gives the items that grant access their default policy.
Effect mark_access_items(Comparison& run, std::vector<Item>& items);
/// Reads the configuration's record, and adds the items that grant access before any is sent.
Effect announce_items(Comparison& run, std::vector<Item> items);
Effect store_item_list(Comparison& run, Record record);
/// Adds to `before` what has left and status does not know: it was lost, the operator ended before
/// it was written, or a restore has brought the item back.
Effect add_unknown_leavers(Comparison& run, std::vector<Line>& before);

// approval.cpp
/// DeletionNeedsApproval for each of `run.left` that has to wait for a person.
async::Task<Result<std::map<Place, Outcome>>> find_unapproved(Comparison& run);

// administrators.cpp
/// Whether these rules let their holder write policies, and so give himself any right.
bool is_administrators_policy(std::string_view rules);
/// Those of `run.left` without which no administrator that a manifest declares could log in.
async::Task<Result<std::set<Place>>> find_last_logins(Comparison& run);

// replacement.cpp
/// Whether the deletion of `line` waits for `item`, which fails. `is_new`: it was never applied.
async::Task<Result<bool>> may_replace(Comparison& run, Item item, bool is_new, Line line);
/// A policy stays as long as a user, role or group that has left with it. Their lines follow the
/// `declared` ones.
Problem why_policy_waits(Comparison& run, Line policy, std::size_t declared);

// end_rights.cpp
/// Of a group, an entity or an alias. One that somebody has renamed is still the item.
Answer read_identity(Comparison& run, Line line);
/// The duty that comes with the deletion of that write, if any.
async::Task<Result<std::optional<Duty>>> duty_of_deletion(Comparison& run,
                                                          Line line,
                                                          Mount mount,
                                                          Record record);
/// An entity stays, without its rights, if its deletion would lose MFA keys or let somebody in who
/// is disabled. False for all else. `has_data`: OpenBao has a TOTP method.
async::Task<Result<bool>> strip_entity(Comparison& run, Line line, Mount mount, bool has_data);

// left_items.cpp
async::Task<Result<bool>> is_there(Comparison& run, Line line);

}  // namespace baokeeper::management
