#include "moved_voter.hpp"

#include "../bolt_file.hpp"
#include "raft_chunks.hpp"

#include "baokeeper/base/protobuf.hpp"

#include <boost/json.hpp>

#include <algorithm>
#include <vector>

namespace baokeeper::pod {
namespace {

struct StoredMember {
  std::string id;
  std::string address;
  bool votes = true;
};

/// Field 2 has the members, each with its suffrage (0 for a voter), its id and its address.
std::vector<StoredMember> stored_members(std::string_view vault_db) {
  std::vector<StoredMember> members;
  const auto stored = find_in_bolt(vault_db, "config", "latest_config");
  for (const std::string_view message : protobuf_bytes(stored ? *stored : "", 2)) {
    StoredMember& member = members.emplace_back();
    for (const auto& field : protobuf_fields(message).value_or(std::vector<ProtobufField>())) {
      if (field.number == 1) {
        member.votes = field.value == 0;
      } else if (field.number == 2) {
        member.id = field.bytes.value_or("");
      } else if (field.number == 3) {
        member.address = field.bytes.value_or("");
      }
    }
  }
  return members;
}

/// Of POD.SERVICE.NAMESPACE.svc:PORT; "" of any other address.
std::string_view namespace_in_address(std::string_view address) {
  const std::string_view host = address.substr(0, address.rfind(".svc:"));
  return host.size() < address.size() && std::ranges::count(host, '.') == 2
             ? host.substr(host.rfind('.') + 1)
             : std::string_view();
}

/// The replay panics at a chunk, and the members may have changed since vault.db was written.
bool has_only_plain_entries(std::string_view raft_db, std::string_view vault_db) {
  constexpr std::uint64_t kConfigurationEntry = 5;
  const auto indexes = find_in_bolt(vault_db, "config", "latest_indexes");
  const auto applied = indexes ? parse_proto_numbers(*indexes) : std::nullopt;
  if (!applied) {
    return false;
  }
  const UnappliedLog log = read_unapplied(raft_db, (*applied)[1]);
  return !log.has_chunks &&
         std::ranges::count(log.entries, kConfigurationEntry, &LogEntry::type) == 0;
}

}  // namespace

std::string peers_of_moved_voter(std::string_view raft_db,
                                 std::string_view vault_db,
                                 std::string_view server,
                                 std::string_view own_namespace) {
  const std::vector<StoredMember> members = stored_members(vault_db);
  const auto voter = std::ranges::find(members, true, &StoredMember::votes);
  if (std::ranges::count(members, true, &StoredMember::votes) != 1 || voter->id != server) {
    return {};
  }
  const std::string_view former = namespace_in_address(voter->address);
  if (former.empty() || former == own_namespace || !has_only_plain_entries(raft_db, vault_db)) {
    return {};
  }
  boost::json::array peers;
  for (StoredMember member : members) {
    if (namespace_in_address(member.address) != former) {
      continue;  // the original's standby would take this server's log
    }
    const auto end = member.address.rfind(".svc:");
    member.address.replace(end - former.size(), former.size(), own_namespace);
    peers.push_back(boost::json::object{
        {"id", member.id}, {"address", member.address}, {"non_voter", !member.votes}});
  }
  return boost::json::serialize(peers);
}

}  // namespace baokeeper::pod
