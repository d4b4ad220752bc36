#include "sim/kube/api_client.hpp"

#include "sim/kube/client_stream.hpp"

#include <boost/asio/error.hpp>
#include <boost/asio/post.hpp>
#include <boost/system/system_error.hpp>

#include <cassert>

namespace baokeeper::sim {

using kube::ListPage;
using kube::WatchStream;

ApiClient::ApiClient(ApiServer& server, std::string user)
    : server_(server), user_(std::move(user)), forever_(server.context()) {}

ApiClient::~ApiClient() { assert(streams_.empty()); }

void ApiClient::freeze(std::uint64_t revision, bool gets_too) {
  horizon_ = {revision, revision, gets_too ? revision : kLive};
}

void ApiClient::serve_lists_from(std::uint64_t revision) { horizon_.lists = revision; }

void ApiClient::thaw() {
  horizon_ = {};
  server_.changed().notify_all();
}

void ApiClient::die() {
  crashed_ = true;
  dead_ = true;
  forever_.notify_all();
}

void ApiClient::end_watches(ErrorKind kind, const Resource* resource) {
  for (auto* stream : streams_) {
    if (!resource || stream->resource() == *resource) {
      stream->end(make_error(kind, "the watch was ended"));
    }
  }
  server_.changed().notify_all();
}

void ApiClient::silence_watches(const Resource* resource) {
  for (auto* stream : streams_) {
    if (!resource || stream->resource() == *resource) {
      stream->silence();
    }
  }
  server_.changed().notify_all();
}

void ApiClient::crash() {
  crashed_ = true;
  if (on_crash) {
    on_crash();
  }
}

async::Task<Result<kube::Object>> ApiClient::get(Ref ref) {
  Request request{.verb = Verb::Get, .ref = std::move(ref)};
  return perform_for_object(std::move(request));
}

async::Task<Result<ListPage>> ApiClient::list(Resource resource,
                                              std::string ns,
                                              kube::ListOptions options) {
  Request request{
      .verb = Verb::List, .ref = {resource, {std::move(ns), ""}}, .list = std::move(options)};
  auto reply = co_await perform(std::move(request));
  if (!reply.ok()) {
    co_return reply.error();
  }
  ListPage page;
  page.resource_version = kube::text_at(reply->body, {"metadata", "resourceVersion"});
  page.continue_token = kube::text_at(reply->body, {"metadata", "continue"});
  for (auto& item : reply->body["items"].as_array()) {
    auto& object = item.as_object();
    kube::make_at(object, {"metadata"}).erase("managedFields");  // as HttpApi does, for the stores
    page.items.push_back(std::move(object));
  }
  co_return std::move(page);
}

async::Task<Result<std::unique_ptr<WatchStream>>> ApiClient::watch(Resource resource,
                                                                   std::string ns,
                                                                   kube::WatchOptions options) {
  using Opened = Result<std::unique_ptr<WatchStream>>;
  Request request{.verb = Verb::Watch, .ref = {resource, {ns, ""}}};
  co_await travel(latency.request);
  const auto fault = fault_of(request);
  if (fault && fault->kind == Fault::Kind::Refuse) {
    record(request, fault->status, false);
    const auto refused = failure(fault->status, fault->reason, "refused by the test");
    co_return Opened(error_of(refused));
  }
  if (fault) {
    record(request, 0, false);
    co_return Opened(make_error(ErrorKind::Unreachable, "connection refused by the test"));
  }
  auto watch = server_.watch(resource, ns, options, horizon_.watches);
  record(request, watch.ok() ? 200 : 400, false);
  co_await travel(latency.answer);
  if (!watch.ok()) {
    co_return Opened(watch.error());
  }
  std::unique_ptr<WatchStream> stream = std::make_unique<Stream>(
      *this, std::move(*watch), resource, options.timeout, options.send_initial_events);
  co_return Opened(std::move(stream));
}

async::Task<Result<kube::Object>> ApiClient::create(Ref ref,
                                                    kube::Object body,
                                                    kube::WriteOptions options) {
  Request request{.verb = Verb::Create, .ref = std::move(ref), .body = std::move(body)};
  request.write = std::move(options);
  return perform_for_object(std::move(request));
}

async::Task<Result<kube::Object>> ApiClient::apply(Ref ref,
                                                   kube::Object body,
                                                   kube::WriteOptions options) {
  Request request{.verb = Verb::Apply, .ref = std::move(ref), .body = std::move(body)};
  request.subresource = options.subresource;
  request.write = std::move(options);
  return perform_for_object(std::move(request));
}

async::Task<Result<kube::Object>> ApiClient::merge_patch(Ref ref,
                                                         kube::Object patch,
                                                         kube::WriteOptions options) {
  Request request{.verb = Verb::MergePatch, .ref = std::move(ref), .body = std::move(patch)};
  request.subresource = options.subresource;
  request.write = std::move(options);
  return perform_for_object(std::move(request));
}

async::Task<Result<kube::Object>> ApiClient::remove(Ref ref, kube::DeleteOptions options) {
  Request request{.verb = Verb::Remove, .ref = std::move(ref), .remove = std::move(options)};
  request.write.field_manager.clear();
  return perform_for_object(std::move(request));
}

async::Task<Result<kube::Object>> ApiClient::post(Ref ref,
                                                  std::string subresource,
                                                  kube::Object body) {
  Request request{.verb = Verb::Post,
                  .ref = std::move(ref),
                  .subresource = std::move(subresource),
                  .body = std::move(body)};
  return perform_for_object(std::move(request));
}

async::Task<Result<kube::Object>> ApiClient::get_path(std::string path) {
  Request request{.verb = Verb::GetPath, .path = std::move(path)};
  return perform_for_object(std::move(request));
}

async::Task<Result<kube::Object>> ApiClient::perform_for_object(Request request) {
  auto reply = co_await perform(std::move(request));
  if (!reply.ok()) {
    co_return reply.error();
  }
  co_return std::move(reply->body);
}

async::Task<Result<Reply>> ApiClient::perform(Request request) {
  using Kind = Fault::Kind;
  request.user = user_;
  co_await travel(latency.request);
  const auto fault = fault_of(request);
  if (fault && (fault->kind == Kind::FailBefore || fault->kind == Kind::LoseRequest)) {
    record(request, 0, false);
    co_return fault->kind == Kind::FailBefore
        ? make_error(ErrorKind::Unreachable, "connection refused by the test")
        : make_error(ErrorKind::Unknown, "request lost by the test");
  }
  if (fault && fault->kind == Kind::Late) {
    co_await travel(fault->delay);
  }
  Reply reply;
  if (fault && fault->kind == Kind::Refuse) {
    reply = failure(fault->status, fault->reason, "refused by the test");
    if (fault->retry_after > 0) {
      reply.retry_after = fault->retry_after;
      reply.body["details"] = kube::Object{{"retryAfterSeconds", fault->retry_after}};
    }
  } else {
    reply = server_.perform(request, horizon_of(request.verb));
  }
  record(request, reply.status, reply.changed);
  if (fault && fault->kind == Kind::Crash) {
    crash();
  }
  co_await travel(latency.answer);
  if (fault && fault->kind == Kind::LoseAnswer) {
    co_return make_error(ErrorKind::Unknown, "answer lost by the test");
  }
  if (!reply.ok()) {
    co_return error_of(reply);
  }
  co_return std::move(reply);
}

async::Task<void> ApiClient::travel(async::Duration duration) {
  if (duration > async::Duration::zero()) {
    co_await server_.clock().sleep_for(duration);
  } else {
    co_await boost::asio::post(server_.context(), boost::asio::use_awaitable);
  }
  if (crashed_) {
    co_await never();
  }
}

async::Task<void> ApiClient::never() {
  while (!dead_) {
    co_await forever_.wait();  // ends by cancellation or die()
  }
  throw boost::system::system_error(boost::asio::error::operation_aborted);
}

std::optional<Fault> ApiClient::fault_of(const Request& request) {
  const bool writes = is_write(request.verb);
  ++requests_;
  writes_ += writes ? 1 : 0;
  if (!faults) {
    return std::nullopt;
  }
  return faults(Call{request, requests_, writes ? writes_ : 0});
}

void ApiClient::record(const Request& request, int status, bool changed) {
  const bool no_op = is_write(request.verb) && status >= 200 && status < 300 && !changed;
  journal_.add({request.verb,
                request.ref.resource,
                request.ref.key,
                request.subresource,
                request.path,
                is_write(request.verb) ? request.write.field_manager : std::string{},
                no_op,
                status,
                server_.store().revision()});
}

std::uint64_t ApiClient::horizon_of(Verb verb) const {
  return verb == Verb::List ? horizon_.lists : verb == Verb::Get ? horizon_.gets : kLive;
}

}  // namespace baokeeper::sim
