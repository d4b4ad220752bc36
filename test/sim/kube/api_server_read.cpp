// Reads: get, list in pages, watch, and the paths that are no resources.
#include "sim/kube/api_server.hpp"
#include "sim/kube/http/discovery.hpp"
#include "sim/kube/kinds.hpp"

#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace baokeeper::sim {
namespace json = boost::json;

namespace {

std::optional<std::uint64_t> parse_revision(std::string_view text) {
  std::uint64_t revision = 0;
  const auto end = text.data() + text.size();
  const auto parsed = std::from_chars(text.data(), end, revision);
  if (parsed.ec != std::errc{} || parsed.ptr != end) {
    return std::nullopt;
  }
  return revision;
}

Reply bad_query(std::string message) { return failure(400, "BadRequest", std::move(message)); }

Reply expired(std::string message) { return failure(410, "Expired", std::move(message)); }

Reply future(std::uint64_t asked, std::uint64_t current) {
  auto reply = failure(
      504, "Timeout", fmt::format("Too large resource version: {}, current: {}", asked, current));
  reply.retry_after = 1;
  return reply;
}

struct Position {
  std::uint64_t revision = 0;
  ObjectKey after;
};

std::string continue_token(const Position& position) {
  json::object token{
      {"rv", position.revision}, {"ns", position.after.namespace_}, {"name", position.after.name}};
  return base64_encode(json::serialize(token));
}

std::optional<Position> parse_continue(const std::string& token) {
  const auto text = base64_decode(token);
  if (!text.ok()) {
    return std::nullopt;
  }
  const auto value = kube::parse_or_null(*text);
  if (!value.is_object()) {
    return std::nullopt;
  }
  const auto& members = value.get_object();
  return Position{
      static_cast<std::uint64_t>(kube::number_at(members, {"rv"})),
      {std::string(kube::text_at(members, {"ns"})), std::string(kube::text_at(members, {"name"}))}};
}

}  // namespace

/// What a client sees that is held at `horizon`. What was compacted away cannot be shown to it.
std::uint64_t ApiServer::at_horizon(std::uint64_t horizon) const {
  return std::max(store_.oldest(), std::min(horizon, store_.revision()));
}

Reply ApiServer::get(const Request& request, std::uint64_t horizon) {
  if (request.subresource == "status" ? !has_status(request.ref.resource)
                                      : !request.subresource.empty()) {
    return failure(404, "NotFound", "the server could not find the requested resource");
  }
  const auto at = at_horizon(horizon);
  const auto& objects = store_.view_at(at);
  const auto found = objects.find(request.ref);
  return found == objects.end() ? not_found(request.ref) : Reply{.body = *found->second};
}

Reply ApiServer::list(const Request& request, std::uint64_t horizon) {
  const auto& options = request.list;
  const auto current = at_horizon(horizon);
  const auto selector =
      Selector::parse(request.ref.resource, options.label_selector, options.field_selector);
  if (!selector.ok()) {
    return bad_query(selector.error().message);
  }
  Position start{current, {}};
  if (!options.continue_token.empty()) {
    const auto position = parse_continue(options.continue_token);
    if (!position) {
      return bad_query("continue key is not valid");
    }
    start = *position;
    if (start.revision < store_.oldest()) {
      return expired(
          "The provided continue parameter is too old to display a consistent list result.");
    }
  } else if (!options.resource_version.empty() && options.resource_version != "0") {
    const auto asked = parse_revision(options.resource_version);
    if (!asked) {
      return bad_query("resourceVersion: Invalid value");
    }
    if (*asked > current) {
      return future(*asked, current);
    }
    // With a limit and no resourceVersionMatch the server reads exactly that version; without a
    // limit any newer one.
    if (options.limit > 0) {
      if (*asked < store_.oldest()) {
        return expired(fmt::format("The resourceVersion for the provided list is too old."));
      }
      start.revision = *asked;
    }
  }
  const auto objects =
      Store::list(store_.view_at(start.revision), request.ref.resource, request.ref.key.namespace_);
  json::array items;
  std::string next;
  std::int64_t remaining = 0;
  ObjectKey last;
  for (const auto& object : objects) {
    const auto key = kube::key_of(*object);
    if ((!options.continue_token.empty() && !(start.after < key)) || !selector->matches(*object)) {
      continue;
    }
    if (options.limit > 0 && items.size() == static_cast<std::size_t>(options.limit)) {
      if (next.empty()) {
        next = continue_token({start.revision, last});
      }
      ++remaining;
      continue;
    }
    last = key;
    items.push_back(*object);
  }
  json::object metadata{{"resourceVersion", std::to_string(start.revision)}};
  if (!next.empty()) {
    metadata["continue"] = next;
    if (options.label_selector.empty() && options.field_selector.empty()) {
      metadata["remainingItemCount"] = remaining;
    }
  }
  return {.body = {{"kind", std::string(request.ref.resource.kind) + "List"},
                   {"apiVersion", request.ref.resource.api_version()},
                   {"metadata", std::move(metadata)},
                   {"items", std::move(items)}}};
}

Result<std::unique_ptr<ServerWatch>> ApiServer::watch(const Resource& resource,
                                                      const std::string& ns,
                                                      const kube::WatchOptions& options,
                                                      std::uint64_t horizon) {
  auto selector = Selector::parse(resource, options.label_selector, options.field_selector);
  if (!selector.ok()) {
    return selector.error();
  }
  const auto current = at_horizon(horizon);
  auto start = current;
  const auto& asked = options.resource_version;
  const bool from_now = asked.empty() || asked == "0";
  if (!from_now) {
    const auto revision = parse_revision(asked);
    if (!revision) {
      return make_error(ErrorKind::Invalid, "resourceVersion: Invalid value");
    }
    start = *revision;
  }
  std::vector<StoredObject> initial;
  if (from_now || options.send_initial_events) {
    // A WatchList with a version answers from any state that is not older.
    start = std::max(start, current);
    initial = Store::list(store_.view_at(current), resource, ns);
  }
  auto watch = std::make_unique<ServerWatch>(store_,
                                             resource,
                                             ns,
                                             std::move(*selector),
                                             start,
                                             std::move(initial),
                                             options.send_initial_events);
  if (options.send_initial_events && !serves_watch_lists) {
    watch->refuse(error_of(failure(500,
                                   "InternalError",
                                   "a watch stream was requested by the client but the required "
                                   "storage feature RequestWatchProgress is disabled")));
  }
  return watch;
}

Reply ApiServer::get_path(const Request& request) {
  if (request.path == "/.well-known/openid-configuration") {
    return {.body = tokens_.discovery()};
  }
  if (request.path == "/openid/v1/jwks") {
    return {.body = tokens_.jwks()};
  }
  if (request.path == "/version") {
    return {.body = {{"major", "1"}, {"minor", "34"}, {"gitVersion", "v1.34.4-sandbox"}}};
  }
  if (is_openshift && request.path == "/apis/security.openshift.io") {
    return {.body = {{"kind", "APIGroup"}, {"name", "security.openshift.io"}}};
  }
  if (auto document = discovery(resources(), request.path)) {
    return {.body = std::move(*document)};
  }
  return failure(404, "NotFound", "the server could not find the requested resource");
}

}  // namespace baokeeper::sim
