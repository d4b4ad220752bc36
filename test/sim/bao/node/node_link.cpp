#include "sim/bao/node/node_link.hpp"

namespace baokeeper::sim {
namespace {

template <class Answer>
async::Task<Result<Answer>> vanish(async::Clock& clock, std::string server) {
  constexpr std::chrono::seconds kTimeToConnect{5};
  co_await clock.sleep_for(kTimeToConnect);
  co_return make_error(ErrorKind::Unreachable, server + ": no answer");
}

}  // namespace

NodeLink::NodeLink(ApiServer& server, bao::Transport& servers)
    : bao::ApiClient(static_cast<bao::Transport&>(*this)),
      kubernetes(server, "system:node"),
      clock_(server.clock()),
      servers_(servers) {
  kubernetes.faults = [this](const sim::Call&) {
    return down ? std::optional(Fault::lose_request()) : std::nullopt;
  };
}

async::Task<Result<bao::Answer>> NodeLink::send(bao::Request request) {
  return down ? vanish<bao::Answer>(clock_, request.at.text()) : servers_.send(std::move(request));
}

async::Task<Result<bao::Answer>> NodeLink::upload(bao::Request request,
                                                  bao::Stream& body,
                                                  std::uint64_t size) {
  return down ? vanish<bao::Answer>(clock_, request.at.text())
              : servers_.upload(std::move(request), body, size);
}

async::Task<Result<bao::StreamedAnswer>> NodeLink::open(bao::Request request) {
  return down ? vanish<bao::StreamedAnswer>(clock_, request.at.text())
              : servers_.open(std::move(request));
}

}  // namespace baokeeper::sim
