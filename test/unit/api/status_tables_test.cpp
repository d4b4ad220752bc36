// The member tables against the CRDs and against their structs. A status that has every field of
// the CRD must come back unchanged, and must set every member of the struct.

#include "baokeeper/api/status_tables.hpp"

#include "golden/golden.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/blue_green.hpp"
#include "baokeeper/api/move_in.hpp"
#include "baokeeper/api/raft/recovery.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/warnings/warnings.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/status/workload_status.hpp"

#include <boost/core/type_name.hpp>
#include <gtest/gtest.h>

#include <map>
#include <set>
#include <tuple>

namespace baokeeper::api {
namespace status_tables_test {

using kube::json::value;
using Leaves = std::map<std::string, value>;  // by JSON pointer
using Names = std::set<std::string>;

constexpr std::size_t kLongestEnum = 16;

value status_schema(const std::string& plural) {
  return sim::read_yaml(golden::read_text("config/crd/" + plural + ".yaml"))
      .at(0)
      .at_pointer("/spec/versions/0/schema/openAPIV3Schema/properties/status");
}

const value& cluster_block(std::string_view name) {
  static const value schema = status_schema("openbaoclusters");
  return schema.at("properties").at(name);
}

/// Every field, each with a value of its own. `round` chooses among the values of an enum.
value sample(const value& schema, std::size_t round, int& counter) {
  const Object& node = schema.as_object();
  const auto type = kube::text_at(node, {"type"});
  ++counter;
  if (const auto& values = kube::array_at(node, {"enum"}); !values.empty()) {
    return values[round % values.size()];
  }
  if (type == "array") {
    return kube::json::array(1, sample(node.at("items"), round, counter));
  }
  if (type == "object") {
    Object object;
    for (const auto& member : kube::object_at(node, {"properties"})) {
      object[member.key()] = sample(member.value(), round, counter);
    }
    return object.empty() ? Object{{"any", "x"}} : object;
  }
  if (kube::text_at(node, {"format"}) == "date-time") {
    return value(format_rfc3339(WallTime(std::chrono::hours(counter))));
  }
  return type == "boolean"   ? value(true)
         : type == "integer" ? value(counter)
                             : value("text" + std::to_string(counter));
}

Leaves leaves_of(const value& json, const std::string& path = "") {
  if (json.is_array() && !json.get_array().empty()) {
    return leaves_of(json.at(0), path + "/0");
  }
  Leaves leaves;
  if (!json.is_object()) {
    leaves[path] = json;
    return leaves;
  }
  for (const auto& member : json.get_object()) {
    leaves.merge(leaves_of(member.value(), path + "/" + std::string(member.key())));
  }
  return leaves;
}

/// Records for each member, as "Struct::member", whether it has ever been set.
template <class Value>
void note_members(const Value& read, std::map<std::string, bool>& was_set) {
  if constexpr (std::is_aggregate_v<Value>) {
    // Clang calls this like printf, also for inherited members, which Boost.PFR cannot list. A
    // member comes as format, indent, type, name and value, or a pointer to a value that printf
    // cannot print.
    const auto visit = [&was_set](auto... arguments) {
      if constexpr (sizeof...(arguments) == 5) {
        const auto [format, indent, type, name, member] = std::tuple(arguments...);
        bool& set = was_set[boost::core::type_name<Value>() + "::" + name];
        if constexpr (std::is_pointer_v<decltype(member)>) {
          set |= *member != std::remove_cvref_t<decltype(*member)>{};
          note_members(*member, was_set);
        } else {
          set |= member != decltype(member){};
        }
      }
    };
    __builtin_dump_struct(&read, visit);
  } else if constexpr (requires { read.has_value(); }) {
    note_members(read.value_or(typename Value::value_type{}), was_set);
  } else if constexpr (requires { read.front(); }) {
    note_members(read.empty() ? typename Value::value_type{} : read.front(), was_set);
  }
}

/// `not_kept`: fields, or "field=value" of an enum, that the CRD has and the struct does not keep.
template <class Struct>
void expect_match(const value& schema,
                  const Names& not_kept = {},
                  Struct (*read)(const Object&) = MemberTable::read<Struct>) {
  std::map<std::string, bool> was_set;
  std::map<std::string, std::map<std::string, bool>> came_back;
  value full;
  for (std::size_t round = 0; round < kLongestEnum; ++round) {
    int counter = 0;
    full = sample(schema, round, counter);
    const Struct status = read(full.as_object());
    note_members(status, was_set);
    Leaves written = leaves_of(to_json(status));
    for (const auto& [path, leaf] : leaves_of(full)) {
      came_back[path][leaf.is_string() ? leaf.get_string().c_str() : ""] |= written[path] == leaf;
      written.erase(path);
    }
    EXPECT_EQ(written, Leaves{}) << "written, but not in the CRD";
  }

  Names lost;
  for (const auto& [path, values] : came_back) {
    const auto block = std::ranges::find_if(not_kept, [&field = path](const std::string& name) {
      return field.starts_with(name + "/");
    });
    for (const auto& [text, kept] : values) {
      if (!kept) {
        lost.insert(block != not_kept.end() ? *block
                    : values.size() > 1     ? path + "=" + text
                                            : path);
      }
    }
  }
  EXPECT_EQ(lost, not_kept) << "in the CRD, but not in the member table";

  for (const auto& [path, leaf] : leaves_of(full)) {
    if (!path.ends_with("/any") && !path.starts_with("/workload/audit/")) {  // these stay raw JSON
      value wrong = full;
      value absent = full;
      wrong.at_pointer(path) = leaf.is_string() ? value(7) : value("7");
      absent.at_pointer(path) = nullptr;
      const Struct status = read(absent.as_object());
      EXPECT_TRUE(read(wrong.as_object()) == status)
          << path << " of the wrong type must read as absent";
      note_members(status, was_set);  // some members are set only where another one is absent
    }
  }
  EXPECT_FALSE(was_set.empty());
  was_set.erase("baokeeper::api::UpgradeStatus::waiting_reason");  // inherited; the CRD lacks it
  for (const std::string status : {"RecoveryStatus", "StandbyStatus"}) {  // they have no timeouts
    for (const char* member : {"paused", "paused_at", "waiting_since"}) {
      was_set.erase("baokeeper::api::" + status + "::" + member);
    }
  }
  for (const auto& [member, set] : was_set) {
    EXPECT_TRUE(set) << member << " has no row in the member table";
  }
}

TEST(StatusTables, OfSmallBlocksMatchTheCrd) {
  expect_match<Release>(cluster_block("release"));
  expect_match<OperationLock>(cluster_block("operationLock"));
  expect_match<UpgradeTrial>(cluster_block("upgradeCheck"));
  expect_match<HandledRequests>(cluster_block("upgradeRequests"));
  expect_match<BreakGlass>(cluster_block("breakGlass"));
}

TEST(StatusTables, OfOperationsMatchTheCrd) {
  expect_match<MoveInStatus>(cluster_block("moveIn"));
  expect_match<RecoveryStatus>(cluster_block("recovery"));
  expect_match<StandbyStatus>(cluster_block("standby"));
  expect_match<BackupStatus>(cluster_block("backup"));
  expect_match<WarningsStatus>(cluster_block("warnings"));
  // These are another operator's spellings.
  expect_match<UpgradeStatus>(cluster_block("upgrade"),
                              {"/lastErrorAt", "/lastErrorMessage", "/lastErrorReason"});
  expect_match<BlueGreenStatus>(cluster_block("blueGreen"),
                                {"/phase=RestoringReadReplicas", "/preUpgradeSnapshotJobName"});
}

TEST(StatusTables, OfTheWorkloadMatchTheCrd) {
  Object schema{{"type", "object"}};
  for (const auto* name : {"initialized", "selfInitialized", "workload"}) {
    kube::make_at(schema, {"properties"})[name] = cluster_block(name);
  }
  // The CRD allows any string as a stage.
  Object& workload = kube::make_at(schema, {"properties", "workload", "properties"});
  kube::make_at(workload, {"sealChange", "properties", "stage"})["enum"] = {"BothSeals", "NewSeal"};
  kube::make_at(workload, {"keyRotation", "properties", "stage"})["enum"] = {
      "NewKeyKnown", "NewKeyUsed", "NewKeyAlone", "OldSecretLeaves"};
  // Only another operator writes these.
  expect_match(schema,
               {"/workload/policyReconciliation", "/workload/policyRevision"},
               status::parse_workload_status);
}

TEST(StatusTables, OfRestoresMatchTheCrd) {
  const value schema = status_schema("openbaorestores");
  expect_match<RestoreStatus>(schema, {"/submissionClaim"});  // the Job writes it on its own
  expect_match<SubmissionClaim>(schema.at("properties").at("submissionClaim"));
}

}  // namespace status_tables_test
}  // namespace baokeeper::api
