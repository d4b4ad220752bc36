#include "sim/bao/snapshot_archive.hpp"

#include "sim/bao/raft_group.hpp"
#include "unit/snapshot/archive.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/snapshot/container_check.hpp"

#include <boost/json.hpp>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

std::string state_of(const DataDirectory& data) {
  json::object state;
  for (const auto& path : data.group->storage().list("", data.applied_index)) {
    state[path] = *data.group->storage().get(path, data.applied_index);
  }
  return json::serialize(state);
}

std::string meta_of(const DataDirectory& data, std::string_view state) {
  json::array servers;
  for (const auto& member : data.group->configuration()) {
    servers.push_back(json::object{
        {"Suffrage", member.voter ? 0 : 1}, {"ID", member.node_id}, {"Address", member.address}});
  }
  return json::serialize(
      json::object{{"Version", 1},
                   {"ID", "bolt-snapshot"},
                   {"Index", data.applied_index},
                   {"Term", data.group->term()},
                   {"Peers", nullptr},
                   {"Configuration", json::object{{"Servers", std::move(servers)}}},
                   {"ConfigurationIndex", 1},
                   {"Size", state.size()}});
}

// A field of a protocol buffer, with a length that always takes two bytes.
std::string proto_field(int number, const std::string& bytes) {
  return std::string{static_cast<char>(number * 8 + 2),
                     static_cast<char>(bytes.size() % 128 + 128),
                     static_cast<char>(bytes.size() / 128)} +
         bytes;
}

// Of a real one nobody can see more than the name of the key. A real server finds the cluster's id
// among its data.
std::string sealed_of(const DataDirectory& data) {
  const std::string hidden = json::serialize(json::object{
      {"seal_key", base64_encode(data.seal_key)}, {"cluster_id", data.group->cluster_id()}});
  const std::string key_id =
      data.seal_type == "static" ? data.seal_key.substr(0, data.seal_key.find('/')) : "";
  return proto_field(5, proto_field(3, key_id)) + proto_field(1, hidden);
}

}  // namespace

std::string snapshot_of(const Server& server) {
  const auto state = state_of(server.data());
  const auto meta = meta_of(server.data(), state);
  const auto sums = snapshot::sums_of(meta, state);
  // Stored, not compressed: how much random names shrink differs from run to run, and stories show
  // the size.
  return snapshot::gzip(snapshot::tar({{"meta.json", meta},
                                       {"state.bin", state},
                                       {"SHA256SUMS", sums},
                                       {"SHA256SUMS.sealed", sealed_of(server.data())}}),
                        Z_NO_COMPRESSION);
}

Result<SnapshotContent> read_snapshot(const std::string& bytes) {
  snapshot::ContainerCheck check;
  check.feed(bytes);
  const auto verdict = check.finish();
  if (!verdict.ok()) {
    return make_error(ErrorKind::ServerError,
                      verdict.doubt == snapshot::Doubt::NotGzip
                          ? "failed to decompress snapshot: gzip: invalid header"
                      : verdict.doubt == snapshot::Doubt::Truncated
                          ? "failed to read snapshot file: failed to read or write snapshot data: "
                            "unexpected EOF"
                          : "failed to read snapshot file: failed checking integrity of snapshot: "
                            "hash check failed for \"state.bin\"");
  }
  const auto files = snapshot::untar(snapshot::gunzip(bytes));
  const auto state = json::parse(files.at("state.bin")).as_object();
  const std::string& sums = files.at("SHA256SUMS.sealed");
  const auto sealed = json::parse(sums.substr(sums.find("{\""))).as_object();
  const auto seal_key = base64_decode(sealed.at("seal_key").as_string());
  SnapshotContent content{.seal_key = seal_key.value(),
                          .cluster_id = std::string(sealed.at("cluster_id").as_string())};
  for (const auto& member : state) {
    content.values.emplace(member.key(), member.value());
  }
  return content;
}

}  // namespace baokeeper::sim
