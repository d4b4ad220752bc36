// Who gets the operator's /metrics, and how thousands of clusters are told.
#include "../../src/app/endpoints/endpoints.hpp"
#include "coro.hpp"
#include "sim/kube/api_client.hpp"

#include <gtest/gtest.h>

namespace baokeeper::app {
namespace metrics_endpoint_test {

class MetricsEndpoint : public test::CoroTest {
 public:
  MetricsEndpoint() {
    server.tokens().add_static("of-prometheus", "prometheus");
    server.tokens().add_static("of-a-tenant", "tenant");
    server.allows = [](const kube::Object& spec) {
      return kube::text_at(spec, {"user"}) == "prometheus";
    };
  }

  async::Task<net::HttpReply> ask(const std::string& authorization) {
    return handler({.target = "/metrics", .headers = {{"Authorization", authorization}}});
  }

  sim::ApiServer server{context, clock};
  sim::ApiClient api{server};
  telemetry::Metrics metrics;
  MetricsAccess access{api, clock};
  net::HttpHandler handler = metrics_handler(metrics, &access);
};

CORO_TEST_F(MetricsEndpoint, AnswersOnlyWhomTheApiServerAllows) {
  const std::map<std::string, int> cases = {{"", 401},
                                            {"Bearer unknown", 401},
                                            {"Bearer of-a-tenant", 403},
                                            {"Bearer of-prometheus", 200}};
  for (const auto& [authorization, status] : cases) {
    const auto reply = co_await ask(authorization);
    EXPECT_EQ(reply.status, status) << authorization;
  }
  api.faults = [](const sim::Call&) { return sim::Fault::refuse(500); };
  co_await clock.sleep_for(std::chrono::minutes{2});
  const auto unchecked = co_await ask("Bearer of-prometheus");
  EXPECT_EQ(unchecked.status, 503);
}

CORO_TEST_F(MetricsEndpoint, TellsManyClustersPieceByPiece) {
  for (int number = 0; number < 50'000; ++number) {
    metrics.set("baokeeper_cluster_paused", {"ns", std::to_string(number)}, 0);
  }
  const auto reply = co_await ask("Bearer of-prometheus");
  CO_ASSERT_TRUE(reply.source != nullptr);
  std::string all;
  for (std::string piece = reply.body; !piece.empty();) {
    EXPECT_LT(piece.size(), 1'100'000U);
    all += piece;
    piece = co_await reply.source->next_chunk();
  }
  EXPECT_TRUE(all == metrics.text());
}

}  // namespace metrics_endpoint_test
}  // namespace baokeeper::app
