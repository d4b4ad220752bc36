// All OpenBaoConfigurations of one cluster: each is compared when it changes, and every minute.
// One has a finalizer only while an item is to be deleted, or its tokens revoked. Reactor thread
// only.
#pragma once

#include "../pass.hpp"
#include "names/names.hpp"

namespace baokeeper::management {

async::Task<void> reconcile_configurations(Pass& pass);
/// Lets the new duties begin, after the tokens that manifests keep in Secrets have been replaced.
async::Task<void> begin_revocations(Pass& pass);
/// Gives the records of an earlier release their key, once. records.cpp has it.
async::Task<void> add_key_to_records(Pass& pass);

/// Says why its cluster is not configured. Unless that passes by itself, one that is being deleted
/// loses its finalizer, and OpenBao keeps all that it has.
Effect report_idle(const Services& services, Declared& declared, Outcome outcome);

inline constexpr std::chrono::seconds kCompareEvery{60};
inline constexpr std::chrono::milliseconds kBreakEvery{250};  // see let_edits_pass()

async::Task<void> compare_configuration(Pass& pass,
                                        Declared& declared,
                                        ConfigurationMemory& memory);

/// The comparison of one configuration.
struct Comparison {
  Pass& pass;
  Declared& declared;  // it gets the Events: the cluster, where the configuration is gone
  std::string name;
  bool corrects = true;
  std::vector<Line> lines;                           // of the items, in their order
  std::map<std::string, Mounts> mounts;              // by namespace; emptied when one changes
  Resolved resolved;                                 // all its items are in one namespace
  std::map<std::string, kube::Object> role_schemas;  // by the mount and folder of the roles
  std::map<Place, kube::Object> shown;               // what may_replace() has read
  Owners owners;
  std::vector<Item> protections;                   // see protections_among()
  std::vector<Line> deleted;                       // status.deleted
  std::vector<Line> left;                          // of the items that no manifest has any more
  Record listed;                                   // the configuration's own record
  async::TimePoint next_break{};                   // see let_edits_pass()
  async::TimePoint due = async::TimePoint::max();  // the end of a grace period
  bool awaits_snapshot = false;
  std::set<std::string> ignored;  // the unknown fields of the item that is being compared

  async::Task<Result<const Mounts*>> mounts_of(Place place);
  /// UnknownField, or else it takes such fields out of `given`, as spec.unknownFields has it.
  std::optional<Outcome> check_fields(const Endpoint& endpoint,
                                      kube::Object& given,
                                      std::string_view where);
  void event(const Place& place, Outcome what) const;
  void drift_corrected(const Place& place) const;
};

/// Whether a manifest declares it in another letter case, which OpenBao takes for the same item.
async::Task<Result<bool>> has_other_spelling(Comparison& run, Place item);
/// A long comparison calls it between two items: new accesses and edits of smaller configurations
/// do not wait for its end. True where manifests may have changed since.
async::Task<bool> let_edits_pass(Comparison& run);
Owners owners_of(const Pass& pass);

/// Replaces the references in `value`, or says why one cannot be.
Problem resolve_references(Comparison& run, Place place, kube::json::value& value);
/// Its ID; empty where OpenBao has none of that name.
async::Task<Result<std::string>> locate_listed(
    Pass& pass, std::string root, Listed item, std::string accessor, std::string former_id);

// Each brings one item into OpenBao, and notes in `line` what status has to remember.
async::Task<Outcome> sync_policy_or_mount(Comparison& run, Item item, Line& line);
async::Task<Outcome> sync_write(Comparison& run, Item item, Line& line);

/// Of an item that has left the manifest and stays in OpenBao: a later item at its path resets none
/// of its fields.
Effect release_item(Comparison& run, Place place);

/// Deletes what has left the manifest. Nothing when it is gone, or stays for good.
Problem remove_item(Comparison& run, Line& line);

// left_items.cpp, in their order.
std::vector<Line> lines_that_have_left(const Comparison& run, std::vector<Line> before);
async::Task<void> remove_left(Comparison& run, std::vector<Item> items);
/// Adds a line for each item that has left and is still there, or that a restore has brought back.
Effect find_left_behind(Comparison& run);

// withdrawal/gone_objects.cpp
/// Deletes again what a restore has brought back of a deleted object. Of all else that it has left,
/// the cluster gets an Event.
Effect follow_gone_configurations(Pass& pass);

// finalizer.cpp
/// Before anything is deleted: another manifest may get the item a moment later, or the cluster may
/// go too, as with `kubectl delete -f`. Its data must then stay as it was.
inline constexpr std::chrono::seconds kDeletionGrace{10};

/// Writes only where that changes something.
Effect set_finalizer(const Services& services, Declared& declared, bool wanted);

/// The stored lines. One whose item no longer asks for deletion says so at once.
std::vector<Line> stored_lines(const kube::Object& configuration);

bool any_deletes(const auto& all) {
  return std::ranges::any_of(all, [](const auto& one) { return one.deletes; });
}

/// Whether the tokens of one of its items are still to be revoked.
bool has_open_duty(const Pass& pass, std::string_view configuration);

/// Whether the items of a configuration that is being deleted are to be deleted now.
async::Task<bool> may_delete_items(Pass& pass, Declared& declared, ConfigurationMemory& memory);

}  // namespace baokeeper::management
