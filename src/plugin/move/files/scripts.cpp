#include "scripts.hpp"

#include "raft_config.hpp"

namespace baokeeper::plugin::moving::files {
namespace {

std::string word(std::string_view text) {
  std::string quoted = "'";
  for (const char letter : text) {
    quoted += letter == '\'' ? std::string("'\\''") : std::string(1, letter);
  }
  return quoted + "'";
}

/// The whole mount, because plugins or certificates may lie beside the data.
std::string copy_script(const std::string& to) {
  return "mkdir -p " + word(to) + "\nfor f in " + kOldPath + "/* " + kOldPath +
         "/.[!.]*; do\n  if [ -e \"$f\" ] && [ \"${f##*/}\" != lost+found ]; then cp -RP \"$f\" " +
         word(to) + "; fi\ndone\n";
}

std::string migrate_script(const Release& release,
                           const std::string& from,
                           const std::string& destination,
                           const std::string& file) {
  const std::string config = "storage_source \"" + release.old.storage +
                             "\" {\n  path = " + json::serialize(json::string(from)) + "\n}\n" +
                             destination;
  return "printf %s " + word(config) + " > " + word(file) + "\n" + server_program(release) +
         " operator migrate -log-level=error -config=" + word(file);
}

}  // namespace

std::string as_directory(std::string_view path) {
  return std::string(path.substr(0, path.find_last_not_of('/') + 1)) + "/";
}

void write_scripts(const Release& release,
                   const std::string& root,
                   const std::string& cluster_address,
                   Interim& interim) {
  const std::string raft = root + kRaftDirectory;
  const std::string below = as_directory(release.old.storage_path).substr(root.size());
  interim.start = ": > " + word(root + kStartFile);
  // A signal ends the migration with exit code 0, so its last word counts.
  interim.migrate =
      copy_script(root) + "mkdir " + word(raft) + "\n" +
      migrate_script(release,
                     root + below,
                     "storage_destination \"raft\" {\n" + raft_settings(raft, interim.pod) +
                         "}\ncluster_addr = \"" + cluster_address + "\"\n",
                     raft + ".hcl") +
      " > " + word(raft + ".out") + "\nsuccess=\nwhile read -r line; do case $line in *Success*) " +
      "success=1;; esac; done < " + word(raft + ".out") + "\n[ -n \"$success\" ]\n" + interim.start;
  if (release.old.storage == "file") {
    interim.print_stored_keys = stored_keys_script(kOldPath + ("/" + below));
    return;
  }
  // Only OpenBao can read PebbleDB, so it writes the entries of a copy as files.
  const std::string trial = root + "baokeeper-trial/";
  interim.print_stored_keys =
      "trial=" + word(trial) + "\ntrap 'rm -rf \"$trial\"' EXIT\n" + copy_script(trial + "copy/") +
      migrate_script(release,
                     trial + "copy/" + below,
                     "storage_destination \"file\" {\n  path = " +
                         json::serialize(json::string(trial + "files")) + "\n}\n",
                     trial + "migrate.hcl") +
      " -start=core/hsm >&2\n" + stored_keys_script(trial + "files");
}

std::string waiting_script(const std::string& migrate) {
  const std::string on_signal = "if [ -s " + std::string(kSignalPath) +
                                "/copy ]; then /bin/sh -ec " + word(migrate) +
                                " || exit; else sleep 0.1; fi";
  return R"(trap 'exit 0' TERM; until [ -e "$0" ]; do )" +
         (migrate.empty() ? "sleep 0.2" : on_signal) + R"(; done; exec "$@")";
}

std::string server_program(const Release& release) { return release.old.vault ? "vault" : "bao"; }

// Vault's chart starts OpenBao's image under the name vault.
std::string stop_script(const Release& release) {
  return std::string("kill -TERM $(pidof ") + (release.old.vault ? "vault" : "bao vault") +
         ") || true";
}

std::string stored_keys_script(std::string_view path) {
  return "cat " + word(as_directory(path) + "core/hsm/_barrier-unseal-keys");
}

}  // namespace baokeeper::plugin::moving::files
