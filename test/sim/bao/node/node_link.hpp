// How the programs on one node reach the API server and OpenBao. While the link is down their
// requests vanish. Object stores are outside of the cluster, and stay in reach.
// Lifetime: outlives those programs; the API server and `servers` outlive it. Reactor thread only.
#pragma once

#include "sim/kube/api_client.hpp"

#include "baokeeper/bao/api_client.hpp"
#include "baokeeper/bao/transport.hpp"

namespace baokeeper::sim {

class NodeLink final : public bao::ApiClient, private bao::Transport {
 public:
  NodeLink(ApiServer& server, bao::Transport& servers);

  bool down = false;
  sim::ApiClient kubernetes;

 private:
  async::Task<Result<bao::Answer>> send(bao::Request request) override;
  async::Task<Result<bao::Answer>> upload(bao::Request request,
                                          bao::Stream& body,
                                          std::uint64_t size) override;
  async::Task<Result<bao::StreamedAnswer>> open(bao::Request request) override;

  async::Clock& clock_;
  bao::Transport& servers_;
};

}  // namespace baokeeper::sim
