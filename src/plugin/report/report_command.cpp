// kubectl baokeeper report: gathers, takes the secrets out, and writes one file. Nothing reaches
// the disk before it has gone through redact.hpp.
#include "../kubectl/api_group.hpp"
#include "../output/status_page.hpp"
#include "../output/timeline.hpp"
#include "../run.hpp"
#include "archive.hpp"
#include "gzip.hpp"
#include "redact.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/yaml.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstring>
#include <fcntl.h>
#include <ostream>
#include <unistd.h>

namespace baokeeper::plugin {
namespace {

using kube::Object;
using kube::text_at;
using kube::json::array;

/// Names and keys leave kubectl, values never do.
constexpr std::string_view kSecretNames =
    "{{range .items}}{{.metadata.name}} ({{.type}}):{{range $key, $value := .data}} "
    "{{$key}}{{end}}{{\"\\n\"}}{{end}}";

struct Gathered {
  Object cluster;
  array objects;
  array manifests;
  array events;
  std::string secrets;
  std::string operator_log;
  std::vector<File> logs;
  std::string missing;  // what could not be read, one a line
};

array objects_in(const Answer& answer) {
  const auto parsed = kube::parse_or_null(answer.out);
  array found;
  if (parsed.is_object()) {
    for (const auto& item : kube::array_at(parsed.get_object(), {"items"})) {
      if (item.is_object()) {
        found.push_back(item);
      }
    }
  }
  return found;
}

void note(Gathered& all, const Answer& answer, std::string_view what) {
  if (!answer.ok()) {
    all.missing += redacted_text(explain(answer, what, "")) + "\n";
  }
}

/// Events have no labels: those of a cluster are about objects whose names begin with its own.
array events_about(array events, std::string_view name) {
  const auto other = [&](const auto& event) {
    const auto about = text_at(event.get_object(), {"involvedObject", "name"});
    const auto at = about.find(name);
    const bool ends = at != std::string_view::npos &&
                      (at + name.size() == about.size() || about[at + name.size()] == '-');
    return !ends || (at > 0 && about[at - 1] != '-');
  };
  events.erase(std::remove_if(events.begin(), events.end(), other), events.end());
  return events;
}

void gather_logs(World& world, Gathered& all) {
  std::vector<Call> calls;
  std::vector<std::string> names;
  const auto ask = [&](std::string_view pod, std::string_view container, bool previous) {
    std::vector<std::string> words{"logs",
                                   std::string(pod),
                                   "--container=" + std::string(container),
                                   "--timestamps",
                                   "--tail=5000"};
    if (previous) {
      words.emplace_back("--previous");
    }
    calls.push_back({std::move(words), {}, std::chrono::seconds(60)});
    names.push_back("logs/" + std::string(pod) + "." + std::string(container) +
                    (previous ? ".before" : "") + ".log");
  };
  for (const auto& object : all.objects) {
    if (text_at(object.get_object(), {"kind"}) != "Pod") {
      continue;
    }
    const auto pod = text_at(object.get_object(), {"metadata", "name"});
    for (const std::string_view list : {"initContainerStatuses", "containerStatuses"}) {
      for (const auto& status : kube::array_at(object.get_object(), {"status", list})) {
        const auto container = text_at(status.get_object(), {"name"});
        if (kube::at(status.get_object(), {"state", "waiting"}).is_null()) {
          ask(pod, container, false);
        }
        if (kube::number_at(status.get_object(), {"restartCount"}) > 0) {
          ask(pod, container, true);
        }
      }
    }
  }
  const auto answers = calls.empty() ? std::vector<Answer>() : world.kubectl.run(calls);
  for (std::size_t i = 0; i < answers.size(); ++i) {
    note(all, answers[i], "read " + names[i]);
    if (!answers[i].out.empty()) {
      all.logs.push_back({names[i], redacted_log(answers[i].out)});
    }
  }
}

/// It looks after other clusters, too: what it says of them is nobody's business here.
void gather_operator_log(World& world, const array& pods, Gathered& all) {
  std::vector<Call> calls;
  for (const auto& pod : pods) {
    calls.push_back(
        {{"logs",
          std::string(text_at(pod.get_object(), {"metadata", "name"})),
          "--namespace=" + std::string(text_at(pod.get_object(), {"metadata", "namespace"})),
          "--timestamps",
          "--tail=20000"},
         {},
         std::chrono::seconds(60)});
  }
  const auto answers = calls.empty() ? std::vector<Answer>() : world.kubectl.run(calls);
  for (const auto& answer : answers) {
    note(all, answer, "read the operator's log");
    all.operator_log += redacted_text(lines_about(answer.out,
                                                  text_at(all.cluster, {"metadata", "namespace"}),
                                                  text_at(all.cluster, {"metadata", "name"})));
  }
}

std::optional<Gathered> gather(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const std::string ours = "--selector=openbao.org/cluster=" + name;
  Gathered all;
  auto cluster = read_cluster(world, request, name);
  if (!cluster) {
    return std::nullopt;
  }
  all.cluster = std::move(*cluster);
  const auto answers = world.kubectl.run(std::vector<Call>{
      {{"get",
        "pods,statefulsets,services,configmaps,persistentvolumeclaims,jobs,networkpolicies,"
        "poddisruptionbudgets,ingresses",
        ours,
        "--output=json"}},
      {{"get", full_name(kube::kOpenBaoRestores), "--output=json"}},
      {{"get", "events", "--output=json"}},
      {{"get", "secrets", ours, "--output=go-template=" + std::string(kSecretNames)}},
      {{"get",
        "pods",
        "--all-namespaces",
        "--selector=app.kubernetes.io/name=openbao-operator,app.kubernetes.io/component=controller",
        "--output=json"}}});
  note(all, answers[0], "read the cluster's objects");
  note(all, answers[1], "read the restores");
  note(all, answers[2], "read the Events");
  note(all, answers[3], "list the names of the Secrets");
  note(all, answers[4], "find the operator");
  all.objects = objects_in(answers[0]);
  for (auto& restore : objects_in(answers[1])) {
    if (text_at(restore.get_object(), schema::kOpenBaoRestore.spec.cluster) == name) {
      all.objects.push_back(std::move(restore));
    }
  }
  std::vector<std::string> unlisted;
  for (const auto& manifest :
       read_manifests(world.kubectl, kube::json::array(1, all.cluster), unlisted)) {
    all.manifests.emplace_back(redacted_object(manifest.get_object()));  // status.txt quotes it
  }
  for (const std::string& line : unlisted) {
    all.missing += redacted_text(line) + "\n";
  }
  all.events = events_about(objects_in(answers[2]), name);
  all.secrets = answers[3].out;
  gather_operator_log(world, objects_in(answers[4]), all);
  gather_logs(world, all);
  return all;
}

std::string objects_text(const array& objects) {
  std::string text;
  for (const auto& object : objects) {
    text += "---\n" + yaml_text(redacted_object(object.get_object()));
  }
  return text;
}

/// The page that `status` shows, without what the servers themselves would say.
std::string status_text(const Gathered& all, Time now) {
  Seen seen;
  seen.cluster = redacted_object(all.cluster);
  seen.servers = servers_of(all.cluster, all.objects, {});
  seen.manifests = judge_manifests(all.manifests);
  seen.now = now;
  return status_page(seen, Style());
}

/// Only the person who made it may read it. "" when it is written, else why it is not.
std::string write_file(const std::string& path, std::string_view bytes) {
  const int file =
      ::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);  // NOLINT: POSIX
  bool written = file >= 0;
  while (written && !bytes.empty()) {
    const auto count = ::write(file, bytes.data(), bytes.size());
    written = count > 0;
    bytes.remove_prefix(written ? static_cast<std::size_t>(count) : 0);
  }
  const std::string why = written ? "" : std::strerror(errno);  // NOLINT: there is one thread
  return (file < 0 || ::close(file) == 0) ? why : std::strerror(errno);  // NOLINT
}

}  // namespace

int run_report(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const auto all = gather(world, request);
  if (!all) {
    return kNotDone;
  }
  const Time now = world.now();
  const std::string status = status_text(*all, now);
  array events;
  for (const auto& event : all->events) {
    events.emplace_back(redacted_object(event.get_object()));
  }
  const std::string title = std::string(text_at(all->cluster, {"metadata", "namespace"})) + "/" +
                            name + " at " + format_rfc3339(now);
  const std::string page = timeline_page(
      title, status, timeline(redacted_object(all->cluster), events, all->operator_log));
  std::string bytes = page;
  if (!request.has("html")) {
    std::vector<File> files{
        {"status.txt", status},
        {"timeline.html", page},
        {"cluster.yaml", yaml_text(redacted_object(all->cluster))},
        {"objects.yaml", objects_text(all->objects) + objects_text(all->manifests)},
        {"events.yaml", objects_text(events)},
        {"secrets.txt", all->secrets},
        {"logs/operator.log", all->operator_log}};
    files.insert(files.end(), all->logs.begin(), all->logs.end());
    if (!all->missing.empty()) {
      files.push_back({"missing.txt", all->missing});
    }
    for (auto& file : files) {
      file.name.insert(0, name + "-report/");
    }
    bytes = gzip(tar(files, now));
  }
  std::string time = format_rfc3339(now);
  std::erase(time, ':');
  const std::string path = request.has("output") ? request.flag("output")
                                                 : name + "-report-" + time +
                                                       (request.has("html") ? ".html" : ".tar.gz");
  if (const auto why = write_file(path, bytes); !why.empty()) {
    return fail(world, path + " cannot be written: " + why + ". Name another file: --output FILE");
  }
  world.out << paragraph(
      "",
      path + " (" + plugin::bytes(static_cast<std::int64_t>(bytes.size())) +
          ") is written. Secrets are taken out; "
          "names of servers and addresses are in it. Read it before you give it away.",
      0);
  if (!all->missing.empty()) {
    world.out << "\nWhat is missing in it:\n"
              << paragraph("  ", all->missing.substr(0, all->missing.size() - 1), 2);
  }
  return kDone;
}

}  // namespace baokeeper::plugin
