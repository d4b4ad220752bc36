// Vault's snapshot on the mover pod's disk. Each step is a process of its own, so all that the next
// one needs is in files. None has a key.
#pragma once

#include "../step.hpp"

#include <filesystem>
#include <string>

namespace baokeeper::mover {

/// Objects in the store. Their keys have a slash, as spec.restoreFrom.snapshot asks.
inline constexpr std::string_view kRehearsalSnapshot = "vault/rehearsal.snap";
inline constexpr std::string_view kFinalSnapshot = "vault/final.snap";
/// The servers that must not answer while the final snapshot is on offer.
inline constexpr std::string_view kGuardFile = "guard.json";
/// The store writes it before it sends a byte of the final snapshot.
inline constexpr std::string_view kFetchedFile = "fetched.json";

std::filesystem::path object_path(const Tools& tools, std::string_view key);
/// Empty where there is none.
json::object read_note(const Tools& tools, std::string_view name);
/// Whole or not at all.
Result<Done> write_note(const Tools& tools, std::string_view name, const json::object& note);

/// Fetches a snapshot in place of the last one, and checks that it is whole and that the keys open
/// it. Gives its index.
async::Task<Result<std::int64_t>> take_snapshot(Tools& tools, Server leader, json::object order);
/// Rewrites that snapshot into the store, with its manifest. Answers with `key` and `size`.
Result<json::object> offer_snapshot(Tools& tools, std::string_view key, const json::object& order);
/// The same for the last one, under the guard against the order's servers.
Result<Done> offer_final_snapshot(Tools& tools, const json::object& order);
bool is_on_offer(const Tools& tools, std::string_view key);
void withdraw_snapshot(const Tools& tools, std::string_view key);
/// Whether the new cluster may have the final snapshot. Once that is withdrawn, "no" stays true.
bool was_fetched(const Tools& tools);
/// Those of the rehearsal and of an earlier attempt.
Result<Done> forget_snapshots(const Tools& tools);

}  // namespace baokeeper::mover
