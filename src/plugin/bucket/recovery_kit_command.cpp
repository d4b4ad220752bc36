// kubectl baokeeper recovery-kit: writes recovery_kit.hpp's objects into a new file that only its
// owner can read, and notes on the cluster that a kit was taken. No value of a Secret is printed.
#include "../commands/change.hpp"
#include "../run.hpp"
#include "../view.hpp"
#include "recovery_kit.hpp"

#include "baokeeper/api/key_rotation.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/restore_from/backup_after_seal.hpp"
#include "baokeeper/api/restore_from/snapshot_key.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/manual.hpp"
#include "baokeeper/base/yaml.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <cerrno>
#include <fcntl.h>
#include <ostream>
#include <system_error>
#include <unistd.h>

namespace baokeeper::plugin {
namespace {

constexpr std::string_view kKitPage = "docs/operations/from-a-bucket.md";

/// "" when it is on the disk, else why not. An existing file stays: it may be the last kit with an
/// earlier key, and others may be able to read it.
std::string write_new_file(const std::string& path, std::string_view bytes) {
  const int file =
      ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);  // NOLINT: POSIX
  if (file < 0) {
    return std::generic_category().message(errno);
  }
  bool written = true;
  while (written && !bytes.empty()) {
    const auto count = ::write(file, bytes.data(), bytes.size());
    written = count > 0;
    bytes.remove_prefix(written ? static_cast<std::size_t>(count) : 0);
  }
  written = written && ::fsync(file) == 0;
  std::string why = written ? "" : std::generic_category().message(errno);
  ::close(file);
  if (!written) {
    ::unlink(path.c_str());
  }
  return why;
}

std::string why_no_kit(const api::Cluster& cluster) {
  const std::string& name = cluster.key.name;
  if (!at(cluster.spec, schema::kSpec.backup).is_object()) {
    return name + " has no spec.backup, so there is no bucket to come back from. Set it first; " +
           manual_page("docs/operations/backup.md") + " has an example for each object store.";
  }
  if (!cluster.initialized()) {
    return name + " has no data yet. Take the kit when it is Ready.";
  }
  return api::gets_other_seal(cluster.status)
             ? name + " is getting another seal or key. Take the kit when it is Ready again."
             : "";
}

/// False: one could not be read, which was told.
bool read_kit_secrets(World& world,
                      const Request& request,
                      const api::Cluster& cluster,
                      KitOrder& order) {
  for (const KitSecret& secret : kit_secrets(cluster)) {
    const auto answer =
        world.kubectl.run({"get", "secret", secret.name, "--ignore-not-found", "--output=json"});
    if (!answer.ok()) {
      fail(world, explain(answer, "read Secret " + secret.name, repeated_flags(request)));
      return false;
    }
    auto parsed = kube::parse_or_null(answer.out);
    if (parsed.is_object()) {
      order.secrets[secret.name] = std::move(parsed.get_object());
    } else if (secret.needed) {
      fail(world,
           fmt::format("Secret {} with {} does not exist, and a kit without it would not work. "
                       "See: {}",
                       secret.name,
                       secret.purpose,
                       command_for("status", cluster.key.name, repeated_flags(request))));
      return false;
    }
  }
  return true;
}

/// False as above.
bool read_earlier_keys(World& world,
                       const Request& request,
                       const api::Cluster& cluster,
                       KitOrder& order) {
  for (const std::string& name :
       {api::unseal_key_copy_name(cluster), api::former_keys_name(cluster.key.name)}) {
    const auto answer =
        world.kubectl.run({"get", "secret", name, "--ignore-not-found", "--output=json"});
    if (!answer.ok() && missing_right(answer).empty()) {
      fail(world, explain(answer, "read Secret " + name, repeated_flags(request)));
      return false;
    }
    if (!answer.ok()) {  // a kit without them still opens the newest snapshots
      world.err << paragraph(
          "",
          fmt::format(
              "You may not read Secret {}, so the kit lacks any earlier seal keys that it has.",
              name),
          0);
    } else if (const auto parsed = kube::parse_or_null(answer.out); parsed.is_object()) {
      keep_earlier_keys(order, parsed.get_object());
    }
  }
  return true;
}

/// "" for a cluster without a peer.
std::string about_other_site(const api::Cluster& cluster) {
  const auto peer = api::other_site(cluster);
  return !peer
             ? std::string()
             : fmt::format(
                   "While the other site, {0}, has its volumes, it may have newer data than any "
                   "snapshot. Then do not apply this kit, but promote that site: kubectl baokeeper "
                   "recover {0} -n {1}. The kit finds the snapshots of both sites if they have the "
                   "same bucket and pathPrefix.",
                   peer->name,
                   peer->namespace_);
}

std::string kit_text(const api::Cluster& cluster, const KitOrder& order, const std::string& time) {
  std::string text = fmt::format(
      "# Recovery kit of {}/{}, taken at {}. It is as secret as the data.\n"
      "# Stop the former cluster first, then: kubectl apply --server-side -f THIS_FILE\n# {}\n",
      cluster.key.namespace_,
      cluster.key.name,
      time,
      manual_page(kKitPage));
  if (const std::string site = about_other_site(cluster); !site.empty()) {
    text += "# " + site + "\n";
  }
  for (const kube::Object& object : kit_objects(cluster, order)) {
    text += "---\n" + yaml_text(object);
  }
  return text;
}

void describe_kit(World& world, const api::Cluster& cluster, const KitOrder& order) {
  for (const KitSecret& secret : kit_secrets(cluster)) {
    if (order.secrets.contains(secret.name)) {
      world.out << "  Secret " << secret.name << ": " << secret.purpose << "\n";
    }
  }
  if (!order.earlier_keys.empty()) {
    world.out << "  Secret " << api::former_keys_name(order.name)
              << ": the seal keys of all earlier rotations\n";
  }
  world.out << "  OpenBaoCluster " << order.name << ": today's spec, with restoreFrom\n";
  if (const std::string site = about_other_site(cluster); !site.empty()) {
    world.out << paragraph("", site, 0);
  }
  if (const auto others = secrets_outside_kit(cluster); !others.empty()) {
    world.out << paragraph(
        "", fmt::format("The cluster also needs these Secrets: {}.", fmt::join(others, ", ")), 0);
  }
  if (text_at(cluster.status, schema::kStatus.workload.recoveryLogin).empty()) {
    world.out << paragraph("",
                           "The cluster has no recovery login, so a new operator will need an "
                           "administrator's token; see " +
                               manual_page(kKitPage) + ".",
                           0);
  }
  world.out << paragraph(
      "", "Whoever has the file can read all data. Keep it outside Kubernetes and the bucket.", 0);
}

void warn_without_snapshot(World& world, const api::Cluster& cluster, const std::string& flags) {
  const bool new_seal = api::lacks_backup_with_new_seal(cluster);
  if (!new_seal && (api::backup_status(cluster).last_backup || api::follows_peer(cluster))) {
    return;
  }
  const std::string why =
      new_seal ? "No backup has succeeded since the seal was changed, and this kit opens no older "
                 "snapshot. Keep the earlier kit."
               : "Status shows no backup yet, and a kit without a snapshot brings nothing back.";
  world.err << paragraph(
      "", why + " Take one now: " + command_for("backup", cluster.key.name, flags) + " --wait", 0);
}

}  // namespace

int run_recovery_kit(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const auto object = read_cluster(world, request, name);
  if (!object) {
    return kNotDone;
  }
  const auto cluster = api::parse_cluster(*object);
  if (const std::string why = cluster ? why_no_kit(*cluster) : cluster.error().message;
      !why.empty()) {
    return fail(world, why);
  }
  const std::string time = format_rfc3339(std::chrono::floor<std::chrono::seconds>(world.now()));
  KitOrder order{.api_version = std::string(kube::text_at(*object, {"apiVersion"})),
                 .name = request.has("name") ? request.flag("name") : name,
                 .annotation = kit_annotation(*cluster, time),
                 .secrets = {}};
  if (!read_kit_secrets(world, request, *cluster, order) ||
      !read_earlier_keys(world, request, *cluster, order)) {
    return kNotDone;
  }
  std::string stamp = time;
  std::erase_if(stamp, [](char letter) { return letter == ':' || letter == '-'; });
  const std::string path =
      request.has("output") ? request.flag("output") : name + "-recovery-kit-" + stamp + ".yaml";
  if (const auto why = write_new_file(path, kit_text(*cluster, order, time)); !why.empty()) {
    return fail(world, fmt::format("Could not create {}: {}. Name a new file with -o.", path, why));
  }
  world.out << "Wrote " << path << "\n";
  describe_kit(world, *cluster, order);
  warn_without_snapshot(world, *cluster, repeated_flags(request));
  if (const auto noted = annotate(world, name, kRecoveryKitAnnotation, order.annotation);
      !noted.ok()) {
    world.err << paragraph(
        "", explain(noted, "note the kit on the cluster, for doctor", repeated_flags(request)), 0);
  }
  return kDone;
}

}  // namespace baokeeper::plugin
