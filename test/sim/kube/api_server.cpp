#include "sim/kube/api_server.hpp"

#include "sim/kube/kinds.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"

#include <boost/asio/post.hpp>
#include <fmt/format.h>

#include <stdexcept>
#include <utility>

namespace baokeeper::sim {
namespace json = boost::json;

ApiServer::ApiServer(boost::asio::io_context& context, async::Clock& clock)
    : context_(context), clock_(clock), changed_(context) {
  allocator_.cluster_ip = [this] {
    const auto number = addresses_++;
    return fmt::format("10.96.{}.{}", number / 250, number % 250 + 1);
  };
  allocator_.node_port = [this] { return node_ports_++; };
  allocator_.uid = [this] { return new_uid(); };
  observer_ = store_.observe([this](const Change& change) { note(change); });
  for (const auto name : {"default", "kube-system"}) {
    add({kube::kNamespaces, {"", name}}, {});
  }
  // Out of the row of UIDs, which names in stories follow from.
  const std::uint64_t uids = std::exchange(uids_, 1'000'000);
  listen_at({"172.30.0.1:6443"});
  uids_ = uids;
}

void ApiServer::listen_at(const std::vector<std::string>& endpoints) {
  json::array listed;
  std::int64_t port = 6443;
  for (const auto& endpoint : endpoints) {
    const auto colon = endpoint.rfind(':');
    port = std::stol(endpoint.substr(colon + 1));
    listed.push_back(
        {{"addresses", json::array{endpoint.substr(0, colon)}}, {"conditions", {{"ready", true}}}});
  }
  const Ref ref{kube::kEndpointSlices, {"default", "kubernetes"}};
  const auto fill = [&](Object& slice) {
    slice["addressType"] = "IPv4";
    slice["endpoints"] = std::move(listed);
    slice["ports"] = json::array{{{"name", "https"}, {"port", port}, {"protocol", "TCP"}}};
  };
  if (!edit(ref, fill)) {
    Object slice;
    kube::make_at(slice, {"metadata", "labels"})["kubernetes.io/service-name"] = "kubernetes";
    fill(slice);
    add(ref, std::move(slice));
  }
}

void ApiServer::note(const Change& change) {
  if (change.ref.resource == kube::kCustomResourceDefinitions &&
      change.type != Change::Type::Deleted) {
    schemas_.add(*change.object);
    resources_.add(*change.object);
  }
  // In small steps: freeing tens of thousands of objects at once stops the server for seconds.
  if (history > 0 && store_.revision() - store_.oldest() > history + history / 100) {
    boost::asio::post(context_, [this] { compact(store_.revision() - history); });
  }
  changed_.notify_all();
}

Reply ApiServer::perform(const Request& request, std::uint64_t horizon) {
  if (authorize) {
    if (auto refusal = authorize(request)) {
      return std::move(*refusal);
    }
  }
  const Resource& asked = request.ref.resource;
  if (request.verb != Verb::GetPath && !resources_.find(asked.group, asked.version, asked.plural)) {
    return failure(404, "NotFound", "the server could not find the requested resource");
  }
  switch (request.verb) {
    case Verb::Get:
      return get(request, horizon);
    case Verb::List:
      return list(request, horizon);
    case Verb::Create:
      return create(request);
    case Verb::Update:
      return update(request);
    case Verb::MergePatch:
      return merge_patch(request);
    case Verb::Apply:
      return apply(request);
    case Verb::Remove:
      return remove(request);
    case Verb::Post:
      return post(request);
    case Verb::GetPath:
      return get_path(request);
    case Verb::Watch:
      break;
  }
  return failure(405, "MethodNotAllowed", "watches are started by watch()");
}

void ApiServer::compact(std::uint64_t revision) {
  store_.compact(std::min(revision, store_.revision()));
  changed_.notify_all();
}

bool ApiServer::load_schemas(const std::string& directory) { return schemas_.load(directory); }

std::string ApiServer::timestamp() const { return format_rfc3339(clock_.wall_now()); }

FoundObject ApiServer::object(const Ref& ref) const { return FoundObject(store_.find(ref)); }

namespace {

void must(const Reply& reply, const Ref& ref) {
  if (!reply.ok()) {
    throw std::runtime_error(
        fmt::format("{}: {}", ref.text(), std::string(kube::text_at(reply.body, {"message"}))));
  }
}

}  // namespace

Object ApiServer::add(const Ref& ref, Object body, const std::string& manager) {
  Request request{.verb = Verb::Create, .ref = ref, .body = std::move(body)};
  request.write.field_manager = manager;
  auto reply = create(request);
  must(reply, ref);
  const bool with_status = has_status(ref.resource) && request.body.contains("status");
  if (with_status) {
    const auto status = request.body.at("status");
    edit(ref, [&status](Object& object) { object["status"] = status; }, "status", manager);
    return object(ref);
  }
  return std::move(reply.body);
}

bool ApiServer::edit(const Ref& ref,
                     const std::function<void(Object&)>& change,
                     const std::string& subresource,
                     const std::string& manager) {
  const auto live = store_.find(ref);
  if (!live) {
    return false;
  }
  Request request{.verb = Verb::Update, .ref = ref, .subresource = subresource, .body = *live};
  request.write.field_manager = manager;
  change(request.body);
  must(update(request), ref);
  return true;
}

bool ApiServer::remove(const Ref& ref, kube::DeleteOptions options) {
  Request request{.verb = Verb::Remove, .ref = ref, .remove = std::move(options)};
  const auto reply = remove(request);
  if (reply.status == 404) {
    return false;
  }
  must(reply, ref);
  return true;
}

const FieldRules& ApiServer::rules(const Resource& resource) {
  const auto custom = schemas_.rules(resource);
  return custom ? *custom : built_in_rules();
}

Writer ApiServer::writer_of(const Request& request) const {
  return {request.write.field_manager,
          request.verb == Verb::Apply,
          request.subresource,
          request.ref.resource.api_version()};
}

std::string ApiServer::new_uid() {
  const auto number = ++uids_;
  return fmt::format("{:08x}-0000-4000-8000-{:012x}", fnv1a(std::to_string(number)) >> 32, number);
}

std::string ApiServer::random_suffix() {
  constexpr std::string_view alphabet = "bcdfghjklmnpqrstvwxz2456789";
  auto number = fnv1a(fmt::format("suffix {}", ++suffixes_));
  std::string suffix;
  for (int i = 0; i < 5; ++i, number /= alphabet.size()) {
    suffix += alphabet[number % alphabet.size()];
  }
  return suffix;
}

}  // namespace baokeeper::sim
