#include "sim/kube/http/http_route.hpp"

#include "sim/kube/http/protobuf.hpp"
#include "sim/kube/kinds.hpp"
#include "sim/kube/patch/json_patch.hpp"
#include "sim/kube/schema/custom_schemas.hpp"

#include <charconv>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

int hex_digit(char c) {
  return c >= '0' && c <= '9'   ? c - '0'
         : c >= 'a' && c <= 'f' ? c - 'a' + 10
         : c >= 'A' && c <= 'F' ? c - 'A' + 10
                                : -1;
}

std::string unescaped(std::string_view text, bool plus_is_space) {
  std::string plain;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool escape = text[i] == '%' && i + 2 < text.size() && hex_digit(text[i + 1]) >= 0 &&
                        hex_digit(text[i + 2]) >= 0;
    if (escape) {
      plain += static_cast<char>(hex_digit(text[i + 1]) * 16 + hex_digit(text[i + 2]));
      i += 2;
    } else {
      plain += plus_is_space && text[i] == '+' ? ' ' : text[i];
    }
  }
  return plain;
}

std::vector<std::string> segments_of(std::string_view path) {
  std::vector<std::string> segments;
  std::size_t start = 0;
  while (start < path.size()) {
    const auto slash = std::min(path.find('/', start), path.size());
    if (slash > start) {
      segments.push_back(unescaped(path.substr(start, slash - start), false));
    }
    start = slash + 1;
  }
  return segments;
}

Reply no_such_path() {
  return failure(404, "NotFound", "the server could not find the requested resource");
}

class Parameters {
 public:
  explicit Parameters(const std::map<std::string, std::string>& query) : query_(query) {}

  std::string text(const std::string& name) const {
    const auto found = query_.find(name);
    return found == query_.end() ? std::string{} : found->second;
  }
  bool flag(const std::string& name) const {
    const auto value = text(name);
    return value == "true" || value == "1";
  }
  int number(const std::string& name, int otherwise) const {
    const auto value = text(name);
    int number = otherwise;
    std::from_chars(value.data(), value.data() + value.size(), number);
    return number;
  }

 private:
  const std::map<std::string, std::string>& query_;
};

/// The resource part of a path: fills ref and subresource. False when nothing is served there.
bool read_path(const std::vector<std::string>& segments,
               const ResourceTable& resources,
               Request& request) {
  const bool core = !segments.empty() && segments[0] == "api";
  const bool grouped = !segments.empty() && segments[0] == "apis";
  std::size_t at = core ? 2 : 3;
  if ((!core && !grouped) || segments.size() <= at) {
    return false;
  }
  const std::string group = core ? "" : segments[1];
  const std::string& version = segments[at - 1];
  std::string ns;
  // "namespaces/x" alone is the Namespace itself, "namespaces/x/y" lies inside it.
  if (segments[at] == "namespaces" && segments.size() > at + 2 && segments[at + 2] != "status" &&
      segments[at + 2] != "finalize") {
    ns = segments[at + 1];
    at += 2;
  }
  const auto resource = resources.find(group, version, segments[at]);
  if (!resource || segments.size() > at + 3) {
    return false;
  }
  request.ref.resource = *resource;
  request.ref.key.namespace_ = ns;
  if (segments.size() > at + 1) {
    request.ref.key.name = segments[at + 1];
  }
  if (segments.size() > at + 2) {
    request.subresource = segments[at + 2];
  }
  return true;
}

/// JSON, or YAML where the body is not JSON. False: neither.
bool read_body(const std::string& text, Object& body) {
  if (text.empty()) {
    return true;
  }
  auto value = kube::parse_or_null(text);
  if (!value.is_object()) {
    try {
      const auto documents = read_yaml(text);
      value = documents.empty() ? json::value() : documents.front();
    } catch (const std::exception&) {
      return false;
    }
  }
  if (!value.is_object()) {
    return false;
  }
  body = std::move(value.get_object());
  return true;
}

void read_list(const Parameters& parameters, Route& route) {
  auto& request = route.request;
  request.verb = parameters.flag("watch") ? Verb::Watch : Verb::List;
  request.list = {.label_selector = parameters.text("labelSelector"),
                  .field_selector = parameters.text("fieldSelector"),
                  .limit = parameters.number("limit", 0),
                  .continue_token = parameters.text("continue"),
                  .resource_version = parameters.text("resourceVersion")};
  route.watch = {.label_selector = request.list.label_selector,
                 .field_selector = request.list.field_selector,
                 .resource_version = request.list.resource_version,
                 .send_initial_events = parameters.flag("sendInitialEvents"),
                 .timeout = std::chrono::seconds(parameters.number("timeoutSeconds", 1800))};
  route.allow_bookmarks = parameters.flag("allowWatchBookmarks");
}

void read_delete(const Parameters& parameters, Request& request) {
  request.verb = Verb::Remove;
  const auto& body = request.body;
  auto& options = request.remove;
  options.uid = kube::text_at(body, {"preconditions", "uid"});
  options.resource_version = kube::text_at(body, {"preconditions", "resourceVersion"});
  options.propagation = kube::text_at(body, {"propagationPolicy"});
  if (options.propagation.empty()) {
    options.propagation = parameters.text("propagationPolicy");
  }
  const auto grace = kube::at(body, {"gracePeriodSeconds"});
  if (grace.is_number()) {
    options.grace_seconds = grace.to_number<int>();
  } else if (!parameters.text("gracePeriodSeconds").empty()) {
    options.grace_seconds = parameters.number("gracePeriodSeconds", 30);
  }
  request.write.dry_run = request.write.dry_run || !kube::array_at(body, {"dryRun"}).empty();
}

/// Only built-in kinds take them.
bool is_strategic(std::string_view type, const Request& request) {
  return type.starts_with("application/strategic-merge-patch+json") &&
         is_built_in(request.ref.resource);
}

bool is_review(const Request& request) {
  return request.ref.resource == kube::kTokenReviews ||
         request.ref.resource == kube::kSubjectAccessReviews || request.subresource == "token";
}

}  // namespace

Target parse_target(std::string_view text) {
  Target target;
  const auto question = text.find('?');
  target.path = std::string(text.substr(0, question));
  while (question != std::string_view::npos) {
    auto rest = text.substr(question + 1);
    while (!rest.empty()) {
      const auto end = std::min(rest.find('&'), rest.size());
      const auto pair = rest.substr(0, end);
      const auto equals = pair.find('=');
      const auto value =
          equals == std::string_view::npos ? std::string_view{} : pair.substr(equals + 1);
      target.query[unescaped(pair.substr(0, equals), true)] = unescaped(value, true);
      rest.remove_prefix(std::min(end + 1, rest.size()));
    }
    break;
  }
  return target;
}

std::variant<Route, Reply> route_of(const net::HttpRequest& http, const ResourceTable& resources) {
  const auto target = parse_target(http.target);
  const Parameters parameters(target.query);
  Route route;
  route.as_table = http.headers.get("Accept").find("as=Table") != std::string_view::npos;
  route.whole_objects = parameters.text("includeObject") == "Object";
  auto& request = route.request;
  request.write = {.field_manager = parameters.text("fieldManager"),
                   .force = parameters.flag("force"),
                   .dry_run = parameters.text("dryRun") == "All"};
  request.strict = parameters.text("fieldValidation") == "Strict";
  if (!read_path(segments_of(target.path), resources, request)) {
    if (http.method != "GET") {
      return no_such_path();
    }
    request.verb = Verb::GetPath;
    request.path = target.path;
    return route;
  }
  const bool named = !request.ref.key.name.empty();
  if (http.method == "PATCH" && named &&
      http.headers.get("Content-Type").starts_with("application/json-patch+json")) {
    auto patch = merge_patch_of(http.body);
    if (!patch) {
      return failure(422, "Invalid", patch.error().message);
    }
    request.verb = Verb::MergePatch;
    request.body = std::move(patch).value();
    return route;
  }
  if (is_protobuf(http.body)) {
    auto object = read_protobuf(http.body);
    if (!object) {
      return failure(415,
                     "UnsupportedMediaType",
                     "this kind of object is not read in protobuf here: write a manifest, and "
                     "kubectl apply -f it");
    }
    request.body = std::move(*object);
  } else if (!read_body(http.body, request.body)) {
    return failure(400, "BadRequest", "the body is neither a JSON nor a YAML object");
  }
  if (request.write.field_manager.empty() && http.method != "PATCH") {
    // As the server does: the first word of the user agent.
    const auto agent = http.headers.get("User-Agent");
    request.write.field_manager = std::string(agent.substr(0, agent.find('/')));
  }
  if (http.method == "GET") {
    if (named) {
      request.verb = Verb::Get;
    } else {
      read_list(parameters, route);
    }
    return route;
  }
  if (http.method == "POST" && request.subresource == "eviction") {
    request.verb = Verb::Post;
    return route;
  }
  if (http.method == "POST" && (!named || request.subresource == "token")) {
    request.verb = is_review(request) ? Verb::Post : Verb::Create;
    return route;
  }
  if (http.method == "PUT" && named) {
    request.verb = Verb::Update;
    return route;
  }
  if (http.method == "DELETE" && named) {
    read_delete(parameters, request);
    return route;
  }
  if (http.method == "PATCH" && named) {
    const auto type = http.headers.get("Content-Type");
    if (type.starts_with("application/apply-patch+yaml")) {
      request.verb = Verb::Apply;
    } else if (type.starts_with("application/merge-patch+json") || is_strategic(type, request)) {
      request.verb = Verb::MergePatch;
      request.strategic = is_strategic(type, request);
      if (request.write.field_manager.empty()) {
        const auto agent = http.headers.get("User-Agent");
        request.write.field_manager = std::string(agent.substr(0, agent.find('/')));
      }
    } else {
      return failure(415,
                     "UnsupportedMediaType",
                     "the body of the request was in an unknown format - accepted media types "
                     "include: application/json-patch+json, application/merge-patch+json, "
                     "application/apply-patch+yaml");
    }
    return route;
  }
  return failure(
      405, "MethodNotAllowed", "the server does not allow this method on the requested resource");
}

}  // namespace baokeeper::sim
