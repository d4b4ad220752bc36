#include "scenario/commands/drill_commands.hpp"

#include "scenario/stage.hpp"

#include "baokeeper/api/restore_test.hpp"
#include "baokeeper/base/duration.hpp"

#include <fmt/format.h>

#include <map>

namespace baokeeper::scenario {
namespace {

namespace json = boost::json;
using kube::text_at;

std::string or_dash(std::string_view text) {
  return text.empty() ? std::string("-") : std::string(text);
}

}  // namespace

World& DrillCommands::world() { return stage_.world(); }

kube::Object DrillCommands::status_of(const std::string& name) {
  return kube::object_at(world().object(kube::kOpenBaoClusters, name),
                         {"status", "backup", "restoreTest"});
}

std::optional<std::string> DrillCommands::perform(const std::string& name,
                                                  std::istringstream& arguments) {
  using Command = std::string (DrillCommands::*)(Arguments&);
  static const std::map<std::string, Command> commands = {
      {"namespace", &DrillCommands::make_namespace},
      {"drills", &DrillCommands::show},
      {"left-in", &DrillCommands::left},
      {"damage", &DrillCommands::damage},
      {"lose-restore", &DrillCommands::lose_restore},
  };
  const auto found = commands.find(name);
  return found == commands.end() ? std::nullopt : std::optional((this->*found->second)(arguments));
}

/// namespace NAME [FROM | gone]: a namespace that takes restore tests of FROM, or of nobody.
std::string DrillCommands::make_namespace(Arguments& arguments) {
  std::string name, from;
  arguments >> name >> from;
  const kube::Ref ref{kube::kNamespaces, {"", name}};
  if (from == "gone") {
    world().server.remove(ref);
    return {};
  }
  kube::Object annotations;
  if (!from.empty()) {
    annotations[api::kRestoreTestsFromAnnotation] = from;
  }
  const auto put = [&annotations](kube::Object& object) {
    kube::make_at(object, {"metadata"})["annotations"] = annotations;
  };
  if (world().server.object(ref).empty()) {
    kube::Object body;
    put(body);
    world().server.add(ref, std::move(body), "somebody");
  } else {
    world().server.edit(ref, put, "", "somebody");
  }
  return {};
}

/// drills NAME: what status.backup.restoreTest says.
std::string DrillCommands::show(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto test = status_of(name);
  std::string text = fmt::format("next {}; last success {}; backups at the last start {}\n",
                                 or_dash(text_at(test, {"nextScheduledTest"})),
                                 or_dash(text_at(test, {"lastSuccessTime"})),
                                 kube::number_at(test, {"lastBackupCount"}));
  if (const auto& active = kube::object_at(test, {"active"}); !active.empty()) {
    text += fmt::format("active {}/{} of {}\n",
                        text_at(active, {"namespace"}),
                        text_at(active, {"name"}),
                        text_at(active, {"key"}));
  }
  if (const auto& last = kube::object_at(test, {"last"}); !last.empty()) {
    text += fmt::format("last {} {}: {}\n",
                        text_at(last, {"outcome"}),
                        text_at(last, {"reason"}),
                        text_at(last, {"message"}));
  }
  for (const auto& condition : api::parse_conditions(kube::at(test, {"conditions"}))) {
    text += fmt::format("{}={} {}: {}\n",
                        condition.type,
                        api::to_string(condition.status),
                        condition.reason,
                        condition.message);
  }
  return text;
}

/// left-in NAMESPACE: what there is of clusters, restores and Secrets.
std::string DrillCommands::left(Arguments& arguments) {
  std::string ns, text;
  arguments >> ns;
  for (const auto& resource : {kube::kOpenBaoClusters,
                               kube::kOpenBaoRestores,
                               kube::kSecrets,
                               kube::kStatefulSets,
                               kube::kPods,
                               kube::kPersistentVolumeClaims}) {
    for (const auto& object : world().server.store().list(resource, ns)) {
      text += fmt::format("{} {}\n", resource.kind, kube::key_of(*object).name);
    }
  }
  return text.empty() ? "nothing\n" : text;
}

/// damage KEY: a byte of the object in the store is another one.
std::string DrillCommands::damage(Arguments& arguments) {
  std::string key;
  arguments >> key;
  const auto found = world().objects.objects().find(key);
  if (found == world().objects.objects().end()) {
    return "there is none\n";
  }
  std::string bytes = found->second.bytes;
  bytes[bytes.size() / 2] = static_cast<char>(bytes[bytes.size() / 2] ^ 1);
  world().objects.spoil(key, std::move(bytes));
  return {};
}

/// lose-restore NAME: somebody deletes the restore of the test that runs.
std::string DrillCommands::lose_restore(Arguments& arguments) {
  std::string name;
  arguments >> name;
  const auto active = kube::object_at(status_of(name), {"active"});
  const kube::Ref ref{
      kube::kOpenBaoRestores,
      {std::string(text_at(active, {"namespace"})), std::string(text_at(active, {"name"}))}};
  return world().server.remove(ref) ? "" : "there is none\n";
}

std::string DrillCommands::until(const std::string& name,
                                 const std::string& what,
                                 std::istringstream& arguments) {
  std::string limit = "48h";
  arguments >> limit;
  const bool begins = what == "drilling";
  const auto reached = [this, &name, begins] {
    const auto test = status_of(name);
    const auto& active = kube::object_at(test, {"active"});
    const auto last = text_at(test, {"last", "name"});
    return begins ? !text_at(active, {"uid"}).empty() : active.empty() && last != last_;
  };
  const bool done = stage_.wait(reached, parse_duration(limit).value());
  if (!begins) {
    last_ = text_at(status_of(name), {"last", "name"});
  }
  const auto trace = stage_.take_notices();
  return done ? trace : trace + fmt::format("{} was not {} within {}\n", name, what, limit);
}

}  // namespace baokeeper::scenario
