// What is moved, and into which cluster: from the import of a release or from --address, with the
// person's own manifest and flags on top. It only reads.
#include "../import/import_command.hpp"
#include "../import/readers/yaml_reader.hpp"
#include "../openbao/reply.hpp"
#include "ending/left_to_do.hpp"
#include "move.hpp"

#include "baokeeper/api/cluster.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/kube/resource.hpp"

#include <fstream>
#include <iterator>
#include <ostream>

namespace baokeeper::plugin::moving {
namespace {

using schema::kSpec;

/// For a Vault at an address. 2.6 is the last version with LDAP built in.
constexpr std::string_view kPlainSpec = R"({
  "version": "2.6.2", "profile": "Development", "replicas": 3, "storage": {"size": "10Gi"},
  "tls": {"enabled": true}})";

Error mistyped(std::string words) { return make_error(ErrorKind::Misconfigured, std::move(words)); }

Result<Object> read_manifest(const std::string& path) {
  std::ifstream file(path);
  const auto documents = chart::read_yaml(std::string(std::istreambuf_iterator<char>(file), {}));
  if (!documents) {
    return mistyped("--manifest " + path + ": " + documents.error().message + ".");
  }
  for (const auto& one : *documents) {
    if (one.is_object() &&
        kube::text_at(one.get_object(), {"kind"}) == kube::kOpenBaoClusters.kind) {
      return one.get_object();
    }
  }
  return mistyped("--manifest " + path + " cannot be read, or has no OpenBaoCluster.");
}

/// That of -n, or of kubectl's context.
std::string own_namespace(Move& move) {
  constexpr std::string_view kFlag = "--namespace=";
  for (const std::string& flag : move.request.kubectl) {
    if (flag.starts_with(kFlag)) {
      return flag.substr(kFlag.size());
    }
  }
  const Answer viewed =
      move.world.kubectl.run({"config", "view", "--minify", "--output=jsonpath={..namespace}"});
  return viewed.ok() && !viewed.out.empty() ? viewed.out : "default";
}

Result<Done> take_addresses(Move& move) {
  move.old.vault = true;
  move.old.storage = "raft";
  move.old.addresses = chart::split_at(move.request.flag("address"), ',');
  for (const std::string& address : move.old.addresses) {
    const Url url = split_url(address);
    if ((url.scheme != "http" && url.scheme != "https") || url.authority.empty() ||
        chart::has_text(url.authority, "@") || url.target.size() > 1) {
      return mistyped(
          "--address takes addresses such as https://vault-1.example.com:8200, with commas "
          "between them.");
    }
  }
  move.old.namespace_ = own_namespace(move);
  move.manifest = {{"apiVersion", kube::kOpenBaoClusters.api_version()},
                   {"kind", kube::kOpenBaoClusters.kind},
                   {"metadata", Object()},
                   {"spec", kube::parse_or_null(kPlainSpec)}};
  return Done{};
}

Result<Findings> take_release(Move& move) {
  auto imported = import_release(move.world, move.request);
  RETURN_IF_ERROR(imported);
  if (!imported->immovable.empty()) {
    return stopped(imported->immovable + " Nothing was changed.");
  }
  if (const std::string& first = imported->old.pods.back(); first.ends_with("-interim-0")) {
    return stopped("Pod " + first + " is the interim server of a move whose record, ConfigMap " +
                   record_name(move) + ", is gone. Its volume has the current data. See " +
                   manual_page("docs/switch.md#if-the-record-is-lost"));
  }
  move.old = imported->old;
  move.manifest = imported->manifest;
  move.secrets = imported->secrets;
  move.progress["import"] =
      import_leftovers(*imported, kube::key_of(move.manifest).namespace_ == move.old.namespace_);
  Findings found;
  if (move.request.has("manifest")) {
    // They tell of import's own manifest.
    kube::make_at(move.progress, {"import"}).erase("notes");
    return found;
  }
  const std::string edit =
      "kubectl baokeeper import " + move.release + repeated_flags(move.request) + " > cluster.yaml";
  const std::string advice = " Print the manifest, edit it, and add --manifest cluster.yaml.";
  for (const std::string& refusal : imported->refused) {
    found.push_back({Finding::Grade::Blocks, "Import", refusal + advice, edit});
  }
  for (const std::string& field : imported->to_fill) {
    found.push_back(
        {Finding::Grade::Blocks, "Import", field + " has a placeholder." + advice, edit});
  }
  for (const auto& [member, grade] :
       {std::pair("warnings", Finding::Grade::Warning), {"notes", Finding::Grade::Note}}) {
    for (std::string& words : strings_in(kube::array_at(move.progress, {"import", member}))) {
      found.push_back({grade, "Import", std::move(words)});
    }
  }
  return found;
}

/// The person's manifest need not say where the old servers are.
Result<Done> take_manifest(Move& move) {
  auto given = read_manifest(move.request.flag("manifest"));
  RETURN_IF_ERROR(given);
  Object& spec = kube::make_at(*given, {"spec"});
  const auto& from = at(kube::object_at(move.manifest, {"spec"}), kSpec.moveFrom);
  if (!from.is_null() && at(spec, kSpec.moveFrom).is_null()) {
    put_at(spec, kSpec.moveFrom) = from;
  }
  Object& metadata = kube::make_at(*given, {"metadata"});
  for (const auto& [member, flag] : {std::pair("name", "name"), {"namespace", "into"}}) {
    const auto own = kube::text_at(metadata, {member});
    const auto imported = kube::text_at(move.manifest, {"metadata", member});
    if (own.empty()) {
      metadata[member] = imported;
    } else if (own != imported && !imported.empty()) {
      return mistyped("The manifest's " + std::string(member) + " is " + std::string(own) +
                      ". Add --" + flag + " " + std::string(own) +
                      ", so that its Secrets are made for it.");
    }
  }
  move.manifest = std::move(*given);
  return Done{};
}

Result<Done> take_flags(Move& move) {
  Object& spec = kube::make_at(move.manifest, {"spec"});
  if (move.request.has("to")) {
    if (!move.old.vault || !parse_version(move.request.flag("to"))) {
      return mistyped(
          "--to takes a version of OpenBao, such as 2.7.2, and is only for a Vault. OpenBao "
          "moves with the version that it runs; upgrade afterwards.");
    }
    put_at(spec, kSpec.version) = move.request.flag("to");
  }
  if (move.request.has("server-name")) {
    move.old.server_name = move.request.flag("server-name");
    if (!at(spec, kSpec.moveFrom).is_null()) {
      put_at(spec, kSpec.moveFrom.tlsServerName) = move.old.server_name;
    }
  }
  return Done{};
}

Findings check_manifest(const Move& move) {
  Findings found;
  const auto cluster = api::parse_cluster(move.manifest);
  if (!cluster) {
    return {{Finding::Grade::Blocks, "Manifest", cluster.error().message}};
  }
  if (flag_at(cluster->spec, kSpec.paused)) {
    found.push_back({Finding::Grade::Blocks,
                     "Manifest",
                     "spec.paused is true, so the cluster would never start. Remove it."});
  }
  if (!array_at(cluster->spec, kSpec.selfInit.requests).empty()) {
    found.push_back({Finding::Grade::Warning,
                     "Manifest",
                     "spec.selfInit.requests do not run, because the cluster gets the old data. "
                     "Its logins stay as they are."});
  }
  for (const auto& problem : api::validate(*cluster)) {
    found.push_back({Finding::Grade::Blocks, "Manifest", problem.message});
  }
  return found;
}

}  // namespace

Result<Findings> find_source(Move& move) {
  Result<Findings> found = Findings();
  if (move.release.empty()) {
    const auto taken = take_addresses(move);
    RETURN_IF_ERROR(taken);
    const std::string into = move.request.flag("into");
    move.manifest["metadata"] = Object{{"name", move.request.flag("name")},
                                       {"namespace", into.empty() ? move.old.namespace_ : into}};
  } else {
    found = take_release(move);
    RETURN_IF_ERROR(found);
  }
  const auto own = move.request.has("manifest") ? take_manifest(move) : Done{};
  RETURN_IF_ERROR(own);
  const auto flags = take_flags(move);
  RETURN_IF_ERROR(flags);
  if (std::ranges::count(*found, Finding::Grade::Blocks, &Finding::grade) == 0) {
    std::ranges::move(check_manifest(move), std::back_inserter(*found));
  }
  return found;
}

}  // namespace baokeeper::plugin::moving
