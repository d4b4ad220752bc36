// Field ownership: what server-side apply merges, refuses and removes, and what every other write
// does to the owners. Pure. Source: sigs.k8s.io/structured-merge-diff/v6/merge (Updater) and
// apimachinery/pkg/util/managedfields.
#pragma once

#include "sim/kube/patch/field_rules.hpp"

#include <boost/json.hpp>

#include <string>
#include <vector>

namespace baokeeper::sim {

/// Who writes, as metadata.managedFields identifies an entry.
struct Writer {
  std::string manager;
  bool apply = false;  // operation Apply or Update
  std::string subresource;
  std::string api_version;
};

struct FieldConflict {
  std::string manager;
  std::string api_version;
  FieldPath path;
};

struct ApplyOutcome {
  boost::json::object object;  // merged, with managedFields; meaningless when there are conflicts
  std::vector<FieldConflict> conflicts;
};

/// Merges `applied` into `live` (empty when the object is new) for `writer`. A field of another
/// manager that would change is a conflict unless `force`, which takes it over. Fields that only
/// this writer applied before and no longer applies are removed. `now` is RFC 3339, for entries
/// that change.
ApplyOutcome server_side_apply(const boost::json::object& live,
                               boost::json::object applied,
                               const Writer& writer,
                               bool force,
                               const FieldRules& rules,
                               std::string_view now);

/// Sets the managedFields of `written`, which replaces `live`: `writer` now owns what it added or
/// changed, and nobody what is gone.
/// `status_apart`: the kind has a status subresource, so that each of the two owns its part only.
void track_update(const boost::json::object& live,
                  boost::json::object& written,
                  const Writer& writer,
                  const FieldRules& rules,
                  std::string_view now,
                  bool status_apart);

/// Equal apart from the times in managedFields: such a write is a no-op.
bool same_but_for_times(const boost::json::object& a, const boost::json::object& b);

}  // namespace baokeeper::sim
