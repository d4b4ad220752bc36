// All OpenBaoConfigurations of one cluster: each is compared when it changes, and every minute.
// One has a finalizer only while an item asks for deletion. Reactor thread only.
#pragma once

#include "../pass.hpp"
#include "../report.hpp"
#include "decide_endpoint.hpp"
#include "decide_items.hpp"
#include "names/decide_names.hpp"
#include "names/decide_owners.hpp"
#include "names/decide_references.hpp"

namespace baokeeper::management {

async::Task<void> reconcile_configurations(Pass& pass);

/// Says why its cluster is not configured. Unless that passes by itself, one that is being deleted
/// loses its finalizer, and OpenBao keeps all that it has.
async::Task<Result<Done>> report_idle(const Services& services,
                                      Declared& declared,
                                      Outcome outcome);

/// The comparison of one configuration.
struct Comparison {
  Pass& pass;
  Declared& declared;
  bool corrects = true;
  std::vector<Line> lines;               // of the items, in their order
  std::map<std::string, Mounts> mounts;  // by namespace; emptied when one changes
  Resolved resolved;                     // all its items are in one namespace
  Owners owners;
  std::vector<Item> protections;  // see protections_among()
  std::vector<Line> deleted;      // status.deleted
  bool awaits_snapshot = false;
  std::set<std::string> ignored;  // the unknown fields of the item that is being compared

  async::Task<Result<const Mounts*>> mounts_of(Place place);
  /// UnknownField, or else it takes such fields out of `given`, as spec.unknownFields has it.
  std::optional<Outcome> check_fields(const Endpoint& endpoint,
                                      kube::Object& given,
                                      std::string_view where);
  void event(bool warning, Reason reason, const Place& place, std::string_view what) const;
  void drift_corrected(const Place& place) const;
};

/// Whether another spelling of this item's name is the same item.
async::Task<bool> is_case_ignored(Comparison& run, Place item);

/// Replaces the references in `value`, or says why one cannot be.
async::Task<std::optional<Outcome>> resolve_references(Comparison& run,
                                                       Place place,
                                                       kube::json::value& value);
/// Its ID; empty where OpenBao has none of that name.
async::Task<Result<std::string>> locate_listed(
    Pass& pass, std::string root, Listed item, std::string accessor, std::string former_id);

// Each brings one item into OpenBao, and notes in `line` what status has to remember.
async::Task<Outcome> sync_policy_or_mount(Comparison& run, Item item, Line& line);
async::Task<Outcome> sync_write(Comparison& run, Item item, Line& line);

/// Of an item that has left the manifest and stays in OpenBao: a later item at its path resets none
/// of its fields.
async::Task<Result<Done>> release_item(Comparison& run, Place place);

/// Deletes what has left the manifest. Nothing when it is gone.
async::Task<std::optional<Outcome>> remove_item(Comparison& run, Line& line);
/// Adds a line for each deleted item that a restore has brought back.
async::Task<void> find_returned(Comparison& run);

}  // namespace baokeeper::management
