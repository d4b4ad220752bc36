#include "old_server.hpp"

#include "../../report/redact.hpp"
#include "../join/old_release.hpp"

#include "baokeeper/base/text.hpp"

#include <algorithm>

namespace baokeeper::plugin::moving::files {

bool is_migrated(const Move& move) {
  return !move.old.stateful_set.empty() &&
         (move.old.storage == "file" || move.old.storage == "pebbledb");
}

Result<Release> read_release(Move& move) {
  const std::string& namespace_ = move.old.namespace_;
  const auto set = read_object(move, namespace_, "statefulset", move.old.stateful_set);
  RETURN_IF_ERROR(set);
  if (set->empty()) {
    return stopped("StatefulSet " + move.old.stateful_set + " is not in namespace " + namespace_ +
                   " any more.");
  }
  const auto pod = read_object(move, namespace_, "pod", move.old.stateful_set + "-0");
  RETURN_IF_ERROR(pod);
  const auto services = joining::list_objects(move, namespace_, "services");
  RETURN_IF_ERROR(services);
  Release release{move.old, *set, *pod, *services};
  for (const auto& [kind, name] : mounted_configs(release)) {
    const auto config = read_object(move, namespace_, lower(kind), name);
    RETURN_IF_ERROR(config);
    release.configs.push_back(*config);
  }
  if (const std::string name = data_claim(release); !name.empty()) {
    const auto claim = read_object(move, namespace_, "persistentvolumeclaim", name);
    RETURN_IF_ERROR(claim);
    release.claim = *claim;
  }
  return release;
}

std::string last_words(std::string_view output) {
  constexpr std::size_t kLongest = 400;
  std::string words = trimmed(redacted_text(output));
  std::ranges::replace(words, '\n', ' ');
  return harmless(words.substr(words.size() - std::min(words.size(), kLongest)));
}

Result<std::string> run_script(Move& move,
                               const std::string& pod,
                               const std::string& container,
                               const std::string& script) {
  const Answer answer = move.world.kubectl.run({"exec",
                                                "--namespace=" + move.old.namespace_,
                                                "--container=" + container,
                                                pod,
                                                "--",
                                                "/bin/sh",
                                                "-ec",
                                                script});
  if (!answer.ok()) {
    return stopped("A command in pod " + pod + " failed: " + last_words(answer.err) + ".");
  }
  return answer.out;
}

Finding judge_keys(Move& move,
                   const std::string& pod,
                   const std::string& container,
                   const std::string& script) {
  const auto printed = run_script(move, pod, container, script);
  const json::value file = printed ? kube::parse_or_null(*printed) : json::value();
  const auto entry = file.is_object() ? kube::text_at(file.get_object(), {"Value"}) : "";
  if (entry.empty()) {
    return {Finding::Grade::Blocks,
            kKeysCheck,
            "The unseal keys cannot be verified, and wrong ones would leave the server sealed. " +
                (printed ? "The sealed root key is not in the data." : printed.error().message),
            {},
            kKeysCheck};
  }
  const Object order{{"entry", entry}, {"keys", keys_json(move)}};
  const auto answer = run_step(move, "verify-stored-keys", order);
  if (!answer) {
    return {Finding::Grade::Blocks, kKeysCheck, answer.error().message};
  }
  return {Finding::Grade::Passed, kKeysCheck, "The unseal keys are those of the old server."};
}

// At its first start with Raft, OpenBao splits the mount tables of file storage. It writes the
// mounts of all namespaces into the root's table, and leaves their old tables. At the next start it
// reads only those, and crashes. Measured with 2.6.2. PebbleDB has split tables from the beginning.
std::string why_namespaces_break(const Move& move, const Object& read) {
  const auto& found = kube::array_at(read, {"namespaces"});
  if (move.old.storage != "file" || move.old.vault) {
    return {};
  }
  const std::string harm =
      "OpenBao damages the mount tables of namespaces when it takes them from file storage into "
      "Raft, and does not start again. ";
  if (!found.empty()) {
    return harm + "This server has " + counted(std::ssize(found), "namespace") + ", such as " +
           json::serialize(found.front()) +
           ". Save what they hold, delete them, and create them again after the move.";
  }
  return kube::array_at(read, {"unread"}).empty()
             ? ""
             : harm + "The token may not list sys/namespaces. Use that of an administrator.";
}

Result<Object> read_issuers(Move& move) {
  return run_step(move, "read-issuers", order_for_old(move));
}

}  // namespace baokeeper::plugin::moving::files
