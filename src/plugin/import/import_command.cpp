// kubectl baokeeper import: gets the values from files, from Helm's record or from the object that
// Argo CD or Flux has, and the pods of the release. It only reads.
#include "import_command.hpp"

#include "../run.hpp"
#include "../takeover/takeover.hpp"
#include "convert.hpp"
#include "read_running.hpp"
#include "readers/directives.hpp"

#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/yaml.hpp"

#include <fstream>
#include <istream>
#include <ostream>

namespace baokeeper::plugin {
namespace {

using chart::Node;
using chart::Source;

Error import_error(std::string words) { return make_error(ErrorKind::Invalid, std::move(words)); }

Result<Source> source_in(std::string_view text, const std::string& release) {
  for (const std::string_view title : {"USER-SUPPLIED VALUES:", "COMPUTED VALUES:"}) {
    text.remove_prefix(text.starts_with(title) ? title.size() : 0);  // of `helm get values`
  }
  const auto documents = chart::read_yaml(text);
  RETURN_IF_ERROR(documents);
  // Helm takes an empty file, and `helm get values` prints null for a release without values.
  if (std::ranges::all_of(*documents, [](const auto& one) { return !Node{&one, {}, {}}; })) {
    return Source();
  }
  return chart::find_source(*documents, release);
}

Result<Source> read_values_file(World& world, const std::string& name, const std::string& release) {
  constexpr std::size_t kLargest = std::size_t{8} << 20U;
  const std::string failed =
      "Could not import " + (name == "-" ? "the standard input" : name) + ": ";
  std::ifstream file;
  if (name != "-") {
    file.open(name, std::ios::binary);
  }
  std::istream& in = name == "-" ? world.in : file;
  std::string text(kLargest + 1, '\0');
  const bool opened = in.good();
  text.resize(static_cast<std::size_t>(in.read(text.data(), std::ssize(text)).gcount()));
  if (!opened || in.bad() || text.size() > kLargest) {
    return import_error(failed + (text.size() > kLargest ? "it is larger than 8 MiB."
                                                         : "it cannot be read. Check its path."));
  }
  auto source = source_in(text, release);
  if (const auto plain = source ? chart::WithoutDirectives() : chart::without_directives(text);
      plain.first_line > 0) {
    source = source_in(plain.text, release);
    if (source) {
      source->first_directive = plain.first_line;
    }
  }
  if (source) {
    return source;
  }
  const std::string way =
      "Helm has a record of the values that it made: kubectl baokeeper import RELEASE -n NAMESPACE";
  const bool is_program =
      chart::is_among(name.substr(std::min(name.rfind('.'), name.size())),
                      ".tf .tofu .hcl .py .ts .js .go .cs .java .nix .jsonnet .cue");
  return import_error(
      failed + (is_program
                    ? "it is a program, and import reads YAML. " + way
                    : source.error().message +
                          ".\nIf the file is for a tool such as Terraform or Pulumi, " + way));
}

Result<Source> read_values_files(World& world, const Request& request, const std::string& release) {
  Source all;
  for (const std::string& name : chart::split_at(request.flag("filename"), '\n')) {
    const auto one = read_values_file(world, name, release);
    RETURN_IF_ERROR(one);
    chart::merge_source(all, *one);
  }
  return all;
}

kube::json::array items_in(const Answer& answer) {
  const auto list = kube::parse_or_null(answer.ok() ? answer.out : "");
  return list.is_object() ? kube::array_at(list.get_object(), {"items"}) : kube::json::array();
}

/// Where Helm has no record, because Argo CD or Flux in another namespace made the objects.
Result<Source> read_owner(World& world,
                          const Request& request,
                          const std::string& release,
                          const Answer& of_helm) {
  std::vector<Call> calls;
  for (const auto* kind : {"applications.argoproj.io", "helmreleases.helm.toolkit.fluxcd.io"}) {
    calls.push_back({{"get", kind, "--all-namespaces", "--output=json"}, {}});
  }
  const auto pods = items_in(
      world.kubectl.run({"get",
                         "pods",
                         "--selector=component=server,app.kubernetes.io/instance=" + release,
                         "--output=json"}));
  const std::string here =
      pods.empty() ? "" : Node{&pods.front(), {}, {}}["metadata.namespace"].text();
  std::vector<Source> found;
  for (const Answer& answer : world.kubectl.run(calls)) {
    for (const auto& object : items_in(answer)) {
      const auto source = chart::find_source(kube::json::array(1, object), release);
      if (source && source->release == release && source->namespace_ == here &&
          source->elsewhere.empty()) {
        found.push_back(*source);
      }
    }
  }
  if (found.size() == 1) {
    return found.front();
  }
  const std::string flags = repeated_flags(request);
  return import_error(
      (of_helm.ok()
           ? "Helm has no deployed release " + release + " in this namespace; name another with -n."
           : explain(of_helm, "read Helm's record of " + release, flags) + ".") +
      " No single Application or HelmRelease has all its values either.\nIf the release runs, give "
      "its values yourself: kubectl baokeeper import " +
      release + " -f FILE" + flags);
}

Result<Source> read_release_values(World& world,
                                   const Request& request,
                                   const std::string& release) {
  const Answer answer = world.kubectl.run(
      {"get", "secrets", "--selector=owner=helm,status=deployed,name=" + release, "--output=json"});
  const auto secrets = items_in(answer);
  if (secrets.empty()) {
    return read_owner(world, request, release, answer);
  }
  const auto& newest = *std::ranges::max_element(secrets, {}, [](const auto& secret) {
    const std::string revision = Node{&secret, {}, {}}["metadata.labels.version"].text();
    return std::pair(revision.size(), revision);
  });
  const auto record = helm_record(newest.is_object() ? newest.get_object() : kube::Object());
  auto source = record ? chart::source_of_record(*record) : record.error();
  if (source) {
    source->recorded = true;
  }
  return source ? source
                : import_error("Could not import " + release + ": " + source.error().message + ".");
}

Result<kube::json::array> read_old_pods(World& world,
                                        const Request& request,
                                        const Source& source) {
  std::vector<std::string> words{
      "get",
      "pods",
      "--selector=component=server,app.kubernetes.io/instance=" + source.release,
      "--output=json"};
  const auto elsewhere = kube::text_at(source.values, {"global", "namespace"});
  // What the person typed wins over what a file says, but not over where Helm has put the pods.
  const bool typed = chart::has_text(repeated_flags(request), " -n ");
  const std::string ns = !elsewhere.empty()                 ? std::string(elsewhere)
                         : typed && request.has("filename") ? ""
                                                            : source.namespace_;
  if (!ns.empty()) {
    words.push_back("--namespace=" + ns);
  }
  const Answer answer = world.kubectl.run(words);
  if (!answer.ok()) {
    return import_error(
        explain(answer, "list the pods of " + source.release, repeated_flags(request)));
  }
  auto pods = items_in(answer);
  // A parent chart may have other pods with these labels.
  const auto is_other = [](const auto& pod) {
    return std::ranges::none_of(Node{&pod, {}, {}}["spec.containers"].items(),
                                [](const Node& container) {
                                  return chart::is_among(container["name"].text(), "openbao vault");
                                });
  };
  pods.erase(std::remove_if(pods.begin(), pods.end(), is_other), pods.end());
  if (pods.empty()) {
    return import_error("Release " + source.release +
                        " has no server pods here, so there is nothing to move. Name its "
                        "namespace with -n, or import its values alone with -f FILE and without "
                        "the release's name.");
  }
  return pods;
}

/// Whether `order` has got the old servers' certificate. Without it import goes by the values.
bool read_old_certificate(World& world, const chart::Imported& imported, chart::Order& order) {
  const chart::SecretSource& source = imported.certificate;
  if (order.pods.empty() || source.secret.empty() || source.in_config_map()) {
    return false;
  }
  const Answer answer = world.kubectl.run({"get",
                                           "secret/" + source.secret,
                                           "--namespace=" + imported.old.namespace_,
                                           "--output=json"});
  const auto secret = kube::parse_or_null(answer.ok() ? answer.out : "");
  const Node data = Node{&secret, {}, {}}["data"];
  const auto pem = base64_decode(data.member(source.key).text());
  order.certificate = pem ? chart::read_certificates(*pem) : std::nullopt;
  order.ca_beside_certificate = static_cast<bool>(data.member("ca.crt"));
  return answer.ok();
}

/// With the flags that made this import.
std::string move_command_for(const Request& request, const std::string& release) {
  std::string command = "kubectl baokeeper move " + release + repeated_flags(request);
  for (const std::string& file : chart::split_at(request.flag("filename"), '\n')) {
    const bool plain =
        file != "-" && file.find_first_of(" \t'\"\\$`;&|<>()*?") == std::string::npos;
    command += " -f " + (plain ? printable(file) : "FILE");
  }
  for (const std::string flag : {"name", "into"}) {
    command += request.has(flag) ? " --" + flag + " " + request.flag(flag) : "";
  }
  return command;
}

bool is_label(std::string_view name) {
  return !name.empty() && name.size() <= 63 && !name.starts_with('-') && !name.ends_with('-') &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") == std::string_view::npos;
}

}  // namespace

Result<chart::Imported> import_release(World& world, const Request& request) {
  const std::string release = request.names.empty() ? "" : request.names.front();
  chart::Order order{{}, request.flag("name"), request.flag("into"), {}};
  for (const auto& [what, word] :
       {std::pair("The release", release), {"--name", order.name}, {"--into", order.into}}) {
    if (!word.empty() && !is_label(word)) {
      return make_error(
          ErrorKind::Misconfigured,
          std::string(what) +
              " takes a name of lower-case letters, digits and hyphens. A file follows -f.");
    }
  }
  auto source = request.has("filename") ? read_values_files(world, request, release)
                                        : read_release_values(world, request, release);
  RETURN_IF_ERROR(source);
  order.source = std::move(*source);
  if (!release.empty()) {
    order.source.release = release;
    auto pods = read_old_pods(world, request, order.source);
    RETURN_IF_ERROR(pods);
    order.pods = std::move(*pods);
  } else if (const auto flags = chart::split_at(repeated_flags(request), ' ');
             flags.size() > 1 && flags[0] == "-n") {
    order.source.namespace_ = flags[1];
  }
  auto imported = chart::convert(order);
  if (imported && !release.empty() && !order.source.recorded) {
    order.running = read_running(world, request, imported->old);
  }
  if (imported && (read_old_certificate(world, *imported, order) || order.running)) {
    imported = chart::convert(order);
  }
  if (imported && !release.empty()) {
    imported->move_command = move_command_for(request, release);
  }
  return imported ? imported : import_error("Could not import: " + imported.error().message + ".");
}

int run_import(World& world, const Request& request) {
  const std::string release = request.names.empty() ? "" : request.names.front();
  if (release.empty() && request.flag("filename").empty()) {
    return fail(
        world,
        "import needs a release, or values with -f FILE. See: kubectl baokeeper import --help",
        kMistyped);
  }
  const auto imported = import_release(world, request);
  if (!imported) {
    const bool mistyped = imported.is(ErrorKind::Misconfigured);
    return fail(world, imported.error().message, mistyped ? kMistyped : kNotDone);
  }
  world.out << yaml_text(imported->manifest) << std::flush;
  world.err << chart::import_page(*imported);
  // A script that applied this manifest would get an empty cluster.
  const bool stranded =
      !release.empty() && kube::object_at(imported->manifest, {"spec", "moveFrom"}).empty();
  return stranded || !imported->refused.empty() || !imported->to_fill.empty() ? kNotDone : kDone;
}

}  // namespace baokeeper::plugin
