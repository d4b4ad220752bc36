#include "sim/bao/client.hpp"

#include "baokeeper/async/deadline.hpp"

#include <fmt/format.h>

namespace baokeeper::sim {
namespace {

constexpr auto kHalfRoundTrip = std::chrono::milliseconds{1};
constexpr auto kConnectTimeout = std::chrono::seconds{5};

Error unanswered(const bao::Request& request) {
  return make_error(request.mutating ? ErrorKind::Unknown : ErrorKind::Timeout,
                    fmt::format("{} gave no answer to {}", request.at.text(), request.path));
}

Error unreachable(const bao::Request& request, std::string_view why) {
  return make_error(ErrorKind::Unreachable, fmt::format("{}: {}", request.at.text(), why));
}

bool trusts(const bao::Endpoint& at, const Server& server) {
  const auto& issuer = server.spec.ca_pem;
  return !at.tls || !at.ca_pem || issuer.empty() || *at.ca_pem == issuer;
}

}  // namespace

std::string BaoCall::text() const {
  return fmt::format("{} {} {} {} -> {}",
                     number,
                     verb,
                     path,
                     server.empty() ? address : server,
                     status ? std::to_string(status) : outcome);
}

async::Task<Result<bao::Answer>> BaoClient::send(bao::Request request) {
  return deliver(std::move(request), {});
}

async::Task<Result<bao::Answer>> BaoClient::upload(bao::Request request,
                                                   bao::Stream& body,
                                                   std::uint64_t size) {
  std::string bytes;
  for (;;) {
    const auto piece = co_await body.next();
    if (!piece.ok()) {
      co_return piece.error();
    }
    if (piece->empty()) {
      break;
    }
    bytes += *piece;
  }
  if (bytes.size() != size) {
    co_return make_error(ErrorKind::Internal, "a body is not as long as it was said to be");
  }
  auto delivering = deliver(std::move(request), std::move(bytes));
  auto answer = co_await std::move(delivering);
  co_return answer;
}

async::Task<Result<bao::Answer>> BaoClient::deliver(bao::Request request, std::string bytes) {
  auto* server = fleet_.at(request.at.address);
  BaoCall call;
  call.number = ++calls_;
  call.verb = request.verb;
  call.path = request.path;
  call.address = request.at.address;
  call.server = server ? server->spec.key : "";
  call.mutating = request.mutating;
  const auto fault = hook_ ? hook_(call) : BaoFault::None;
  const auto place = journal_.size();
  journal_.push_back(call);
  auto& clock = fleet_.timeline().clock();
  co_await clock.sleep_for(kHalfRoundTrip);

  Result<bao::Answer> answer = unanswered(request);
  if (fault == BaoFault::FailBefore) {
    answer = unreachable(request, "connection refused");
  } else if (fault == BaoFault::SayNothing) {
    answer = bao::Answer{200, {}};
  } else if (fault == BaoFault::Hang) {
    co_await clock.sleep_for(request.timeout);
  } else {
    auto exchanged = exchange(request, std::move(bytes));
    auto outcome = co_await std::move(exchanged);
    if (fault == BaoFault::Crash) {
      if (on_crash) {
        on_crash();
      }
      while (true) {
        co_await forever_.wait();  // ends by cancellation only
      }
    }
    const bool lost = fault == BaoFault::LoseAnswer && outcome.ok();
    if (!lost) {
      answer = std::move(outcome);
    }
  }
  if (place < journal_.size() && journal_[place].number == call.number) {
    journal_[place].status = answer.ok() ? answer->status : 0;
    journal_[place].outcome = answer.ok() ? "" : std::string(to_string(answer.error().kind));
  }
  co_return answer;
}

async::Task<Result<bao::StreamedAnswer>> BaoClient::open(bao::Request request) {
  BaoCall call{.verb = request.verb, .path = request.path, .address = request.at.address};
  auto sending = send(std::move(request));
  const auto answer = co_await std::move(sending);
  if (!answer.ok()) {
    co_return answer.error();
  }
  call.server = fleet_.at(call.address)->spec.key;
  const auto fault = answer->status == 200 && stream_hook_ ? stream_hook_(call) : StreamFault::None;
  co_return bao::StreamedAnswer{
      answer->status,
      std::make_unique<AnswerStream>(fleet_, call.server, answer->body.reveal(), fault)};
}

async::Task<Result<bao::Answer>> BaoClient::exchange(bao::Request request, std::string bytes) {
  auto& clock = fleet_.timeline().clock();
  auto* server = fleet_.at(request.at.address);
  if (!server && fleet_.refuses(request.at.address)) {
    co_return unreachable(request, "connection refused");
  }
  if (!server || !server->island.empty() ||
      (fleet_.is_link_cut() && request.at.cluster.ends_with(" (peer)"))) {
    co_await clock.sleep_for(kConnectTimeout);
    co_return unreachable(request, "no answer");
  }
  if (server->process != Server::Process::Serving) {
    co_return unreachable(request, "connection refused");
  }
  if (request.at.tls != server->config.tls) {
    co_return unreachable(request, "TLS on one side only");
  }
  if (!trusts(request.at, *server) && server->spec.renewed_ca) {
    const std::string key = server->spec.key;
    std::string ca_pem = co_await server->spec.renewed_ca();
    server = fleet_.at(request.at.address);
    if (!server || server->spec.key != key || server->process != Server::Process::Serving) {
      co_return unreachable(request, "connection reset");
    }
    server->spec.ca_pem = std::move(ca_pem);
  }
  if (!trusts(request.at, *server)) {
    co_return unreachable(request, "certificate signed by an unknown authority");
  }
  if (server->hung) {
    co_await clock.sleep_for(request.timeout);
    co_return unanswered(request);
  }
  ServerApi::Call call{.key = server->spec.key,
                       .verb = request.verb,
                       .path = request.path,
                       .token = request.token.reveal(),
                       .body = {},
                       .bytes = std::move(bytes),
                       .ns = request.ns};
  for (const auto& [query, verb] : {std::pair{std::string_view("?list=true"), "LIST"},
                                    std::pair{std::string_view("?scan=true"), "SCAN"}}) {
    if (call.path.ends_with(query)) {
      call.verb = verb;
      call.path.resize(call.path.size() - query.size());
    }
  }
  boost::system::error_code failed;
  auto body = boost::json::parse(request.body.reveal(), failed);
  if (!failed && body.is_object()) {
    call.body = std::move(body.get_object());
  }
  const auto incarnation = server->incarnation;
  auto operation = ask(std::move(call));
  auto answer =
      co_await async::with_deadline(clock, clock.now() + request.timeout, std::move(operation));
  co_await clock.sleep_for(kHalfRoundTrip);
  const bool gone = !server->island.empty() || server->incarnation != incarnation ||
                    server->process != Server::Process::Serving;
  if (!answer.ok() || gone) {
    co_return unanswered(request);
  }
  co_return answer;
}

async::Task<Result<bao::Answer>> BaoClient::ask(ServerApi::Call call) {
  auto asked = api_.answer(std::move(call));
  auto answer = co_await std::move(asked);
  co_return answer;
}

}  // namespace baokeeper::sim
