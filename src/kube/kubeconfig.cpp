// Source: client-go tools/clientcmd/api/v1 for the fields, clientcmd.ClientConfigLoadingRules for
// the merge.
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/url.hpp"
#include "baokeeper/kube/config.hpp"
#include "baokeeper/net/text_file.hpp"

#include <yaml-cpp/yaml.h>

#include <algorithm>
#include <filesystem>
#include <optional>
#include <set>

namespace baokeeper::kube {
namespace {

namespace fs = std::filesystem;

// An entry of clusters, users or contexts with where it came from.
struct Entry {
  YAML::Node body;
  std::string file;
  std::string place;  // "users[ann].user", for messages
};

struct Merged {
  std::map<std::string, Entry> clusters, users, contexts;
  std::string current_context;
};

Error misconfigured(const Entry& entry, const std::string& field, const std::string& why) {
  return make_error(
      ErrorKind::Misconfigured,
      entry.file + ": " + entry.place + (field.empty() ? "" : "." + field) + " " + why);
}

bool is_set(const YAML::Node& node) {
  if (!node.IsDefined() || node.IsNull()) {
    return false;
  }
  return node.IsScalar() ? !node.Scalar().empty() : node.size() > 0;
}

std::string text(const Entry& entry, const char* field) {
  const YAML::Node node = entry.body[field];
  return node.IsDefined() && node.IsScalar() ? node.Scalar() : std::string();
}

// Fields that change what a connection means must be ones that we know.
Result<Done> refuse_others(const Entry& entry, const std::set<std::string>& known) {
  if (!entry.body.IsMap()) {
    return misconfigured(entry, "", "is not a mapping");
  }
  for (const auto& member : entry.body) {
    const std::string field = member.first.Scalar();
    if (!known.contains(field) && is_set(member.second)) {
      return misconfigured(entry, field, "is not supported");
    }
    if (known.contains(field) && field != "extensions" && is_set(member.second) &&
        !member.second.IsScalar()) {
      return misconfigured(entry, field, "must be text");
    }
  }
  return Done{};
}

Result<Done> collect(const YAML::Node& root,
                     const std::string& file,
                     const char* list,
                     const char* item,
                     std::map<std::string, Entry>& into) {
  const YAML::Node entries = root[list];
  if (!is_set(entries)) {
    return Done{};
  }
  if (!entries.IsSequence()) {
    return make_error(ErrorKind::Malformed, file + ": " + list + " is not a list");
  }
  for (const auto& entry : entries) {
    if (!entry.IsMap() || !entry["name"].IsDefined() || !entry["name"].IsScalar()) {
      return make_error(ErrorKind::Malformed, file + ": an entry of " + list + " has no name");
    }
    const std::string name = entry["name"].Scalar();
    into.emplace(name, Entry{entry[item], file, std::string(list) + "[" + name + "]." + item});
  }
  return Done{};
}

Result<Done> merge(const std::string& content, const std::string& file, Merged& into) {
  try {
    const YAML::Node root = YAML::Load(content);
    if (!is_set(root)) {
      return Done{};
    }
    if (!root.IsMap()) {
      return make_error(ErrorKind::Malformed, file + " is not a kubeconfig");
    }
    for (const auto& [list, item, entries] : {std::tuple{"clusters", "cluster", &into.clusters},
                                              std::tuple{"users", "user", &into.users},
                                              std::tuple{"contexts", "context", &into.contexts}}) {
      if (auto collected = collect(root, file, list, item, *entries); !collected.ok()) {
        return collected;
      }
    }
    const YAML::Node current = root["current-context"];
    if (into.current_context.empty() && is_set(current) && current.IsScalar()) {
      into.current_context = current.Scalar();
    }
  } catch (const YAML::Exception& exception) {
    // Only the place: the text of the exception may quote the file.
    return make_error(ErrorKind::Malformed,
                      file + " is not YAML, line " + std::to_string(exception.mark.line + 1));
  }
  return Done{};
}

Result<Done> server(const Entry& cluster, Config& config) {
  const std::string url_text = text(cluster, "server");
  const Url url = split_url(url_text, "/");
  const HostAndPort address = split_host_and_port(url.authority);
  const bool ipv6 = url.authority.starts_with('[');
  const bool printable = std::ranges::all_of(url_text, [](char c) { return c > ' ' && c <= '~'; });
  if ((url.scheme != "https" && url.scheme != "http") || address.host.empty() || !printable) {
    return misconfigured(cluster, "server", "is not an http or https URL");
  }
  if (url.authority.find('@') != std::string_view::npos ||
      url.rest.find_first_of("?#") != std::string_view::npos) {
    return misconfigured(cluster, "server", "must not have user, query or fragment");
  }
  config.tls = url.scheme == "https";
  config.address = address.host;
  config.port = address.port.value_or(config.tls ? 443 : 80);
  // split_host_and_port() passes over what is no port, so the parts must make up the whole.
  const std::string host = ipv6 ? "[" + config.address + "]" : config.address;
  if (url.authority != (address.port ? host + ":" + std::to_string(config.port) : host) ||
      (!ipv6 && address.host.find(':') != std::string_view::npos)) {
    return misconfigured(cluster, "server", "has no valid port");
  }
  config.path_prefix = url.target;
  while (!config.path_prefix.empty() && config.path_prefix.back() == '/') {
    config.path_prefix.pop_back();
  }
  return Done{};
}

// Sets `inline_text` from FIELD-data, or `file` from FIELD, relative to the kubeconfig's own
// directory.
Result<Done> material(const Entry& entry,
                      const std::string& field,
                      std::string& inline_text,
                      std::string& file) {
  const std::string data = text(entry, (field + "-data").c_str());
  if (!data.empty()) {
    Result<std::string> decoded = base64_decode(data);
    if (!decoded.ok()) {
      return misconfigured(entry, field + "-data", "is not base64");
    }
    inline_text = std::move(*decoded);
    return Done{};
  }
  const std::string path = text(entry, field.c_str());
  if (!path.empty()) {
    file = (fs::path(entry.file).parent_path() / path).string();
  }
  return Done{};
}

Result<Done> read_cluster(const Entry& cluster, Config& config) {
  const std::string skip_verify = text(cluster, "insecure-skip-tls-verify");
  if (!skip_verify.empty() && skip_verify != "false") {
    return misconfigured(cluster,
                         "insecure-skip-tls-verify",
                         "is not supported: give certificate-authority-data instead");
  }
  const auto known = refuse_others(cluster,
                                   {"server",
                                    "certificate-authority",
                                    "certificate-authority-data",
                                    "insecure-skip-tls-verify",
                                    "tls-server-name",
                                    "disable-compression",
                                    "extensions"});
  if (!known.ok()) {
    return known;
  }
  if (auto done = server(cluster, config); !done.ok()) {
    return done;
  }
  config.server_name = text(cluster, "tls-server-name");
  return material(cluster,
                  "certificate-authority",
                  config.certificates.material.ca,
                  config.certificates.ca_file);
}

Result<Done> read_user(const Entry& user, Config& config) {
  const auto known = refuse_others(user,
                                   {"token",
                                    "tokenFile",
                                    "client-certificate",
                                    "client-certificate-data",
                                    "client-key",
                                    "client-key-data",
                                    "extensions"});
  if (!known.ok()) {
    return known;
  }
  config.token = Sensitive<std::string>(text(user, "token"));
  const std::string token_file = text(user, "tokenFile");
  if (!token_file.empty()) {
    config.token_file = (fs::path(user.file).parent_path() / token_file).string();
  }
  auto done = material(user,
                       "client-certificate",
                       config.certificates.material.certificate,
                       config.certificates.certificate_file);
  if (!done.ok()) {
    return done;
  }
  std::string key;
  done = material(user, "client-key", key, config.certificates.key_file);
  config.certificates.material.key = Sensitive<std::string>(std::move(key));
  return done;
}

Result<Config> select(const Merged& merged, const std::string& context) {
  const std::string name = context.empty() ? merged.current_context : context;
  if (name.empty()) {
    return make_error(ErrorKind::Misconfigured, "the kubeconfig has no current-context");
  }
  const auto selected = merged.contexts.find(name);
  if (selected == merged.contexts.end()) {
    return make_error(ErrorKind::Misconfigured, "the kubeconfig has no context " + name);
  }
  const Entry& entry = selected->second;
  if (auto known = refuse_others(entry, {"cluster", "user", "namespace", "extensions"});
      !known.ok()) {
    return known.error();
  }
  const auto cluster = merged.clusters.find(text(entry, "cluster"));
  if (cluster == merged.clusters.end()) {
    return misconfigured(entry, "cluster", "names no cluster of the kubeconfig");
  }
  Config config;
  config.namespace_ = text(entry, "namespace");
  if (auto done = read_cluster(cluster->second, config); !done.ok()) {
    return done.error();
  }
  const std::string user_name = text(entry, "user");
  const auto user = merged.users.find(user_name);
  if (user == merged.users.end() && !user_name.empty()) {
    return misconfigured(entry, "user", "names no user of the kubeconfig");
  }
  if (user != merged.users.end()) {
    if (auto done = read_user(user->second, config); !done.ok()) {
      return done.error();
    }
  }
  return config;
}

}  // namespace

Result<Config> load_kubeconfig(const std::vector<std::string>& files, const std::string& context) {
  Merged merged;
  bool any = false;
  for (const std::string& file : files) {
    const Result<std::string> content = net::read_text_file(file, 16u << 20);
    if (content.is(ErrorKind::NotFound) && (files.size() > 1)) {
      continue;
    }
    if (!content.ok()) {
      return make_error(ErrorKind::Misconfigured, content.error().message);
    }
    any = true;
    if (auto done = merge(*content, file, merged); !done.ok()) {
      return done.error();
    }
  }
  if (!any) {
    return make_error(ErrorKind::Misconfigured, "none of the kubeconfig files exists");
  }
  try {
    return select(merged, context);
  } catch (const YAML::Exception&) {
    return make_error(ErrorKind::Malformed, "the kubeconfig is not of the expected form");
  }
}

}  // namespace baokeeper::kube
