// kubectl baokeeper status: reads what a page needs, all at the same time.
#include "../at_work.hpp"
#include "../kubectl/api_group.hpp"
#include "../output/status_page.hpp"
#include "../run.hpp"
#include "follow.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/manual.hpp"

#include <ostream>

namespace baokeeper::plugin {
namespace {

constexpr std::chrono::seconds kBetweenLooks{2};
/// A server that does not answer must not keep the others from being shown.
constexpr std::chrono::seconds kServerLimit{8};

std::string json_line(const kube::Object& object) { return kube::json::serialize(object) + "\n"; }

/// Parsed where it lies: a list of a hundred clusters is a megabyte, and it is read once.
kube::json::array items_of(const Answer& answer) {
  auto parsed = kube::parse_or_null(answer.out);
  if (!parsed.is_object() || !kube::at(parsed.get_object(), {"items"}).is_array()) {
    return {};
  }
  return std::move(parsed.get_object().at("items").get_array());
}

/// What each server says of itself. It needs no login, only the right to start a program there.
std::map<std::string, Object> ask_servers(World& world,
                                          const Object& cluster,
                                          const kube::json::array& pods,
                                          std::vector<std::string>& notes) {
  const bool tls = flag_at(cluster, schema::kOpenBaoCluster.spec.tls.enabled, true);
  std::vector<Call> calls;
  std::vector<std::string> names;
  for (const auto& item : pods) {
    if (!item.is_object() || !is_server(item.get_object()) ||
        !holds(item.get_object(), "Initialized") ||
        kube::text_at(item.get_object(), {"status", "phase"}) != "Running") {
      continue;
    }
    names.emplace_back(kube::text_at(item.get_object(), {"metadata", "name"}));
    std::vector<std::string> words{
        "exec", names.back(), "--container=openbao", "--", "bao", "status", "-format=json"};
    words.push_back(tls ? "-address=https://127.0.0.1:8200" : "-address=http://127.0.0.1:8200");
    if (tls) {
      words.emplace_back("-ca-cert=/etc/bao/tls/ca.crt");
    }
    calls.push_back({std::move(words), {}, kServerLimit});
  }
  std::map<std::string, Object> found;
  std::string missing;
  if (!calls.empty()) {
    const auto answers = world.kubectl.run(calls);
    for (std::size_t i = 0; i < answers.size(); ++i) {
      auto parsed =
          kube::parse_or_null(answers[i].out);  // a sealed server answers, and ends with code 2
      if (parsed.is_object()) {
        found.emplace(names[i], std::move(parsed.get_object()));
      } else if (missing.empty()) {
        missing = missing_right(answers[i]);
      }
    }
  }
  if (!missing.empty()) {
    notes.push_back("How far servers are behind is not shown: you may not " + missing + ".");
  }
  return found;
}

/// The records of `kubectl baokeeper move` that have not ended. A move stops servers before it
/// makes its cluster, so only these show it then.
Call list_open_moves(const Request& request) {
  Call call{
      {"get", "configmaps", "--selector=" + std::string(kOpenMoveAnnotation), "--output=json"},
      {},
      kServerLimit};
  if (request.everywhere) {
    call.words.emplace_back("--all-namespaces");
  }
  return call;
}

/// A note for each.
std::vector<std::string> open_moves_in(const Answer& answer) {
  std::vector<std::string> notes;
  for (const auto& record : items_of(answer)) {
    if (const std::string command = open_move(record.as_object()); !command.empty()) {
      notes.push_back("A move in namespace " + kube::key_of(record.as_object()).namespace_ +
                      " has not ended. The old servers may be stopped, and an interim server may "
                      "have the only current data, so delete nothing. If its command no longer "
                      "runs, run it again: " +
                      command);
    }
  }
  return notes;
}

std::optional<Seen> look(World& world, const Request& request) {
  const std::string& name = request.names.front();
  const auto answers = world.kubectl.run(with_operator_calls(
      {{{"get", full_name(kube::kOpenBaoClusters), name, "--output=json"}},
       {{"get", "pods", "--selector=openbao.org/cluster=" + name, "--output=json"}}}));
  auto parsed = kube::parse_or_null(answers[0].out);
  Seen seen;
  seen.flags = repeated_flags(request);
  if (!answers[0].ok() || !parsed.is_object()) {
    fail(world, explain(answers[0], "read the cluster " + name, seen.flags));
    if (answers[0].err.find("NotFound") != std::string::npos) {
      for (const std::string& note :
           open_moves_in(world.kubectl.run(std::vector{list_open_moves(request)}).front())) {
        fail(world, note);
      }
    }
    return std::nullopt;
  }
  seen.cluster = std::move(parsed.get_object());
  seen.absence = operator_absence(answers, {kube::key_of(seen.cluster).namespace_}, request);
  if (const Absence unseen =
          unwatched_accesses(operator_deployments(answers), seen.cluster, request);
      !unseen.empty()) {
    seen.notes.push_back(unseen.text());
  }
  if (answers[1].ok()) {
    const auto pods = items_of(answers[1]);
    seen.servers =
        servers_of(seen.cluster, pods, ask_servers(world, seen.cluster, pods, seen.notes));
  } else if (const auto right = missing_right(answers[1]); !right.empty()) {
    seen.notes.push_back("Servers are not shown: you may not " + right + ".");
  } else {
    seen.notes.push_back(explain(answers[1], "read the pods", seen.flags));
  }
  seen.manifests = judge_manifests(
      read_manifests(world.kubectl, kube::json::array(1, seen.cluster), seen.notes));
  seen.now = world.now();
  return seen;
}

struct Page {
  std::string text;
  std::string data;  // the same as JSON, whose times are dates and do not grow older
};

/// Nothing after a failure that was told.
std::optional<Page> page(World& world, const Request& request) {
  if (!request.names.empty()) {
    const auto seen = look(world, request);
    return !seen ? std::nullopt
                 : std::optional(
                       Page{status_page(*seen, world.style), json_line(status_json(*seen))});
  }
  std::vector<std::string> words{"get", full_name(kube::kOpenBaoClusters), "--output=json"};
  if (request.everywhere) {
    words.emplace_back("--all-namespaces");
  }
  const auto answers =
      world.kubectl.run(with_operator_calls({Call{std::move(words)}, list_open_moves(request)}));
  const Answer& answer = answers.front();
  if (!answer.ok()) {
    fail(world, explain(answer, "list the clusters", repeated_flags(request)));
    return std::nullopt;
  }
  const auto clusters = items_of(answer);
  const Absence absence = operator_absence(answers, namespaces_of(clusters), request);
  std::vector<std::string> moves = open_moves_in(answers[1]);
  if (clusters.empty() && !answers[1].ok()) {
    moves.emplace_back("Whether a move has begun is unknown: ConfigMaps could not be listed.");
  }
  Page made;
  if (request.has("output") || request.has("watch")) {
    Object list = status_list_json(clusters);
    if (!absence.empty()) {
      list["notes"].emplace_array().emplace_back(absence.words);
      list["next"] = absence.advice;
    }
    for (const std::string& note : moves) {
      kube::json::value& notes = list["notes"];
      (notes.is_array() ? notes.get_array() : notes.emplace_array()).emplace_back(note);
    }
    made.data = json_line(list);
  }
  if (!clusters.empty()) {
    made.text = status_list(
        clusters, repeated_flags(request), request.everywhere, world.now(), world.style);
  } else {
    made.text =
        request.everywhere
            ? paragraph(
                  "",
                  "There are no clusters. The first one: " + manual_page("docs/quickstart.md"),
                  0)
            : "There are no clusters in this namespace. In all: kubectl baokeeper status -A\n";
  }
  for (const std::string& note : moves) {
    made.text += "\n" + paragraph("", note, 0);
  }
  if (!absence.empty()) {
    made.text += "\n" + paragraph("", absence.text(), 0);
  }
  return made;
}

int watch(World& world, const Request& request) {
  std::string before;
  while (true) {
    const auto made = page(world, request);
    if (!made) {
      return kNotDone;
    }
    // On a terminal the page stays in its place; in a file the changes follow one another.
    if (world.terminal || made->data != before) {
      const std::string_view between = before.empty() ? "" : "\n";
      world.out << (world.terminal ? "\x1b[H\x1b[2J" : between)
                << (request.has("output") ? made->data : made->text) << std::flush;
      before = made->data;
    }
    world.wait(kBetweenLooks);
  }
}

}  // namespace

int run_status(World& world, const Request& request) {
  if (request.has("wait")) {
    if (request.names.empty()) {
      return fail(world,
                  "--wait needs the name of a cluster: kubectl baokeeper status NAME --wait",
                  kMistyped);
    }
    const auto flags = repeated_flags(request);
    return follow(world, request, request.names.front(), [&](const Object& cluster, Time now) {
      Progress progress = judge_settled(cluster, now, flags);
      // Other commands wait for something new. This one could take an old status for the end.
      if (progress.end == Progress::End::Well &&
          !operator_absence(world.kubectl.run(with_operator_calls({})),
                            {kube::key_of(cluster).namespace_},
                            request)
               .empty()) {
        progress = {Progress::End::NotYet, "status says ready, but no operator is at work"};
      }
      return progress;
    });
  }
  if (request.has("watch")) {
    return watch(world, request);
  }
  const auto made = page(world, request);
  if (made) {
    world.out << (request.has("output") ? made->data : made->text);
  }
  return made ? kDone : kNotDone;
}

}  // namespace baokeeper::plugin
