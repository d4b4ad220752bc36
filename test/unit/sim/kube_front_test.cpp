// The simulated API over HTTP: routes, users, refusals, discovery and counts. That HttpApi
// understands it all is shown by the contract.
#include "sim/kube/http/discovery.hpp"
#include "sim/kube/http/http_front.hpp"
#include "sim/kube/http/table.hpp"

#include "baokeeper/net/http_client.hpp"

#include <gtest/gtest.h>

namespace baokeeper::sim {
namespace kube_front_test {

namespace json = boost::json;

class Routes : public testing::Test {
 protected:
  Route route(std::string method,
              std::string target,
              std::string type = {},
              std::string body = {}) {
    auto routed =
        route_of(request(std::move(method), std::move(target), std::move(type), body), table);
    EXPECT_TRUE(std::holds_alternative<Route>(routed));
    return std::get<Route>(std::move(routed));
  }
  int refusal(std::string method,
              std::string target,
              std::string type = {},
              std::string body = {}) {
    auto routed =
        route_of(request(std::move(method), std::move(target), std::move(type), body), table);
    return std::holds_alternative<Reply>(routed) ? std::get<Reply>(routed).status : 0;
  }
  static net::HttpRequest request(std::string method,
                                  std::string target,
                                  std::string type,
                                  std::string body) {
    net::HttpRequest http;
    http.method = std::move(method);
    http.target = std::move(target);
    http.headers.add("User-Agent", "kubectl/v1.34");
    if (!type.empty()) {
      http.headers.add("Content-Type", std::move(type));
    }
    http.body = std::move(body);
    return http;
  }
  ResourceTable table;
};

TEST_F(Routes, FindObjectsListsAndSubresources) {
  const auto one = route("GET", "/apis/apps/v1/namespaces/ns/statefulsets/a").request;
  EXPECT_EQ(one.verb, Verb::Get);
  EXPECT_EQ(one.ref, (Ref{kube::kStatefulSets, {"ns", "a"}}));
  const auto all = route("GET", "/api/v1/pods?labelSelector=a%3Db%2Cc&limit=5&continue=x").request;
  EXPECT_EQ(all.verb, Verb::List);
  EXPECT_EQ(all.ref, (Ref{kube::kPods, {"", ""}}));
  EXPECT_EQ(all.list.label_selector, "a=b,c");
  EXPECT_EQ(all.list.limit, 5);
  EXPECT_EQ(all.list.continue_token, "x");
  const auto status = route("PATCH",
                            "/apis/openbao.org/v1alpha1/namespaces/ns/openbaoclusters/a/"
                            "status?fieldManager=m&force=true&dryRun=All",
                            "application/apply-patch+yaml",
                            "{\"status\":{}}")
                          .request;
  EXPECT_EQ(status.verb, Verb::Apply);
  EXPECT_EQ(status.subresource, "status");
  EXPECT_EQ(status.write.field_manager, "m");
  EXPECT_TRUE(status.write.force);
  EXPECT_TRUE(status.write.dry_run);
  const auto space = route("GET", "/api/v1/namespaces/ns").request;
  EXPECT_EQ(space.ref, (Ref{kube::kNamespaces, {"", "ns"}}));
  const auto token = route("POST", "/api/v1/namespaces/ns/serviceaccounts/sa/token").request;
  EXPECT_EQ(token.verb, Verb::Post);
}

TEST_F(Routes, ReadWatchesAndDeletes) {
  const auto watch = route("GET",
                           "/api/v1/namespaces/ns/pods?watch=true&resourceVersion=7&"
                           "sendInitialEvents=true&allowWatchBookmarks=true&timeoutSeconds=9");
  EXPECT_EQ(watch.request.verb, Verb::Watch);
  EXPECT_EQ(watch.watch.resource_version, "7");
  EXPECT_TRUE(watch.watch.send_initial_events);
  EXPECT_TRUE(watch.allow_bookmarks);
  EXPECT_EQ(watch.watch.timeout, std::chrono::seconds{9});
  const auto removal =
      route("DELETE",
            "/api/v1/namespaces/ns/pods/p",
            "application/json",
            R"({"preconditions":{"uid":"u"},"propagationPolicy":"Orphan","gracePeriodSeconds":0})")
          .request;
  EXPECT_EQ(removal.verb, Verb::Remove);
  EXPECT_EQ(removal.remove.uid, "u");
  EXPECT_EQ(removal.remove.propagation, "Orphan");
  EXPECT_EQ(removal.remove.grace_seconds, 0);
}

TEST_F(Routes, TakeYamlBodiesAndTheAgentsName) {
  const auto made =
      route("POST", "/api/v1/namespaces/ns/configmaps", "application/yaml", "data: {a: '1'}")
          .request;
  EXPECT_EQ(made.verb, Verb::Create);
  EXPECT_EQ(kube::text_at(made.body, {"data", "a"}), "1");
  EXPECT_EQ(made.write.field_manager, "kubectl");
}

TEST_F(Routes, RefuseWhatIsNotServed) {
  EXPECT_EQ(refusal("POST", "/apis/none.org/v1/things"), 404);
  EXPECT_EQ(refusal("DELETE", "/api/v1/namespaces/ns/pods"), 405);
  const auto strategic = "application/strategic-merge-patch+json";
  EXPECT_TRUE(route("PATCH", "/api/v1/namespaces/ns/pods/p", strategic, "{}").request.strategic);
  const auto cluster = "/apis/openbao.org/v1alpha1/namespaces/ns/openbaoclusters/c";
  EXPECT_EQ(refusal("PATCH", cluster, strategic, "{}"), 415);
  EXPECT_EQ(refusal("POST", "/api/v1/namespaces/ns/pods", "application/json", "[1"), 400);
}

TEST_F(Routes, DiscoverWhatDefinitionsAdd) {
  EXPECT_FALSE(discovery(table, "/apis/gateway.example/v1"));
  table.add({{"spec",
              json::object{{"group", "gateway.example"},
                           {"scope", "Namespaced"},
                           {"names", json::object{{"kind", "Route"}, {"plural", "routes"}}},
                           {"versions", json::array{json::object{{"name", "v1"}}}}}}});
  const auto document = discovery(table, "/apis/gateway.example/v1");
  ASSERT_TRUE(document);
  EXPECT_EQ(kube::array_at(*document, {"resources"})[0].at("kind"), "Route");
  EXPECT_EQ(route("GET", "/apis/gateway.example/v1/routes").request.ref.resource.kind, "Route");
}

TEST(Tables, ShowWhatPeopleLookFor) {
  const std::chrono::system_clock::time_point now{std::chrono::seconds{1'800'000'000}};
  const Object cluster{
      {"metadata", json::object{{"name", "a"}, {"creationTimestamp", "2027-01-15T07:55:00Z"}}},
      {"status", json::object{{"phase", "Running"}}}};
  const json::array declared{
      json::object{{"name", "Phase"}, {"type", "string"}, {"jsonPath", ".status.phase"}},
      json::object{{"name", "Age"}, {"type", "date"}, {"jsonPath", ".metadata.creationTimestamp"}},
      json::object{{"name", "Other"}, {"type", "string"}, {"jsonPath", ".status.other"}}};
  const auto table = table_of(
      {{"items", json::array{cluster}}}, columns_of(kube::kOpenBaoClusters, declared), now);
  ASSERT_EQ(kube::array_at(table, {"rows"}).size(), 1U);
  EXPECT_EQ(kube::array_at(table, {"rows"})[0].at("cells"),
            (json::array{"a", "Running", "5m", ""}));
  const Object pod{{"metadata", json::object{{"name", "p"}, {"deletionTimestamp", "x"}}},
                   {"spec", json::object{{"containers", json::array{json::object{}}}}}};
  const auto row = table_of(pod, columns_of(kube::kPods, {}), now);
  EXPECT_EQ(kube::array_at(row, {"rows"})[0].at("cells"),
            (json::array{"p", "0/1", "Terminating", "0", "<unknown>"}));
}

TEST(Tables, ShowTheConditionThatAColumnSelects) {
  const auto declared = json::parse(R"([
    {"name": "Ready", "type": "string", "jsonPath": ".status.conditions[?(@.type=='Ready')].status"},
    {"name": "Message", "type": "string", "priority": 1,
     "jsonPath": ".status.conditions[?(@.type=='Ready')].message"}])");
  const auto list = json::parse(R"({"items": [
    {"metadata": {"name": "broken"}, "status": {"conditions": [
      {"type": "Stalled", "status": "True"},
      {"type": "Ready", "status": "False", "message": "The path is not allowed."}]}},
    {"metadata": {"name": "other"}, "status": {"conditions": [{"type": "Stalled", "status": "True"}]}},
    {"metadata": {"name": "new"}}]})");
  const auto table =
      table_of(list.as_object(), columns_of(kube::kOpenBaoClusters, declared.as_array()), {});
  const auto& rows = table.at("rows");
  EXPECT_EQ(rows.at(0).at("cells"), (json::array{"broken", "False", "The path is not allowed."}));
  EXPECT_EQ(rows.at(1).at("cells"), (json::array{"other", "", ""}));
  EXPECT_EQ(rows.at(2).at("cells"), (json::array{"new", "", ""}));
  // kubectl prints a column with a priority only with -o wide.
  EXPECT_EQ(table.at("columnDefinitions").at(1).at("priority"), 0);
  EXPECT_EQ(table.at("columnDefinitions").at(2).at("priority"), 1);
}

/// A front on a real socket; requests are plain HTTP.
class Front : public testing::Test {
 protected:
  Front() {
    server.tokens().add_static("secret", "operator");
    EXPECT_TRUE(front.listen().ok());
    tasks.spawn("front", front.run());
  }
  ~Front() override {
    boost::asio::post(context, [this] { tasks.cancel(); });
    while (!tasks.cancelled() || tasks.size() > 0) {
      context.run_one();
    }
  }
  net::HttpResponse send(std::string method, std::string target, std::string token = "secret") {
    net::HttpRequest request;
    request.method = std::move(method);
    request.target = std::move(target);
    if (!token.empty()) {
      request.headers.add("Authorization", "Bearer " + token);
    }
    net::Origin origin;
    origin.address = "127.0.0.1";
    origin.port = front.port();
    Result<net::HttpResponse> answer;
    bool done = false;
    boost::asio::co_spawn(
        context,
        client.send(origin, std::move(request), {clock.now() + std::chrono::seconds{5}, false}),
        [&](std::exception_ptr, Result<net::HttpResponse> response) {
          answer = std::move(response);
          done = true;
        });
    while (!done) {
      context.run_one();
    }
    EXPECT_TRUE(answer.ok());
    return answer.ok() ? std::move(*answer) : net::HttpResponse{};
  }

  boost::asio::io_context context{1};
  async::RealClock clock{context};
  ApiServer server{context, clock};
  HttpFront front{server, {}};
  net::HttpClient client{context, clock};
  async::TaskGroup tasks{context};
};

TEST_F(Front, KnowsItsUsers) {
  EXPECT_EQ(send("GET", "/api/v1/namespaces").status, 200);
  EXPECT_EQ(send("GET", "/api/v1/namespaces", "wrong").status, 401);
  EXPECT_EQ(send("GET", "/api/v1/namespaces", "").status, 401);
}

TEST_F(Front, RefusesOnDemand) {
  server.authorize = [](const Request& request) -> std::optional<Reply> {
    if (request.ref.resource != kube::kSecrets) {
      return std::nullopt;
    }
    auto reply = failure(429, "TooManyRequests", "slow down");
    reply.retry_after = 7;
    return reply;
  };
  EXPECT_EQ(send("GET", "/api/v1/namespaces").status, 200);
  const auto refused = send("GET", "/api/v1/secrets");
  EXPECT_EQ(refused.status, 429);
  EXPECT_EQ(refused.headers.get("Retry-After"), "7");
  EXPECT_EQ(send("GET", "/api/v1/secrets?watch=true").status, 429);
}

TEST_F(Front, CountsRequestsByUser) {
  send("GET", "/api/v1/namespaces");
  send("GET", "/api/v1/namespaces");
  const auto counts = kube::parse_or_null(send("GET", "/sandbox/requests").body);
  EXPECT_EQ(kube::number_at(counts.as_object(), {"operator", "list namespaces"}), 2);
  send("DELETE", "/sandbox/requests");
  EXPECT_TRUE(front.counts().empty());
}

TEST_F(Front, ShowsEventsAsClientsOfTheCoreGroupKnowThem) {
  Request space;
  space.verb = Verb::Create;
  space.ref = {kube::kNamespaces, {"", "ns"}};
  space.body = {{"metadata", {{"name", "ns"}}}};
  ASSERT_TRUE(server.perform(space).ok());
  for (const char* name : {"a", "b"}) {
    Request request;
    request.verb = Verb::Create;
    request.ref = {kube::kEvents, {"ns", name}};
    request.body = {
        {"metadata", {{"name", name}, {"namespace", "ns"}}},
        {"eventTime", "2026-12-22T10:00:00.000000Z"},
        {"reason", "Running"},
        {"type", "Normal"},
        {"note", "It runs."},
        {"action", "Run"},
        {"reportingController", "openbao.org/baokeeper"},
        {"reportingInstance", "baokeeper-0"},
        {"regarding", {{"kind", "OpenBaoCluster"}, {"namespace", "ns"}, {"name", name}}}};
    const auto made = server.perform(request);
    ASSERT_TRUE(made.ok()) << json::serialize(made.body);
  }
  const auto found = kube::parse_or_null(
      send("GET", "/api/v1/namespaces/ns/events?fieldSelector=involvedObject.name%3Da").body);
  const auto& items = kube::array_at(found.as_object(), {"items"});
  ASSERT_EQ(items.size(), 1U);
  const auto& event = items[0].as_object();
  EXPECT_EQ(kube::text_at(event, {"apiVersion"}), "v1");
  EXPECT_EQ(kube::text_at(event, {"message"}), "It runs.");
  EXPECT_EQ(kube::text_at(event, {"involvedObject", "name"}), "a");
  EXPECT_FALSE(event.contains("note"));
  const auto row =
      kube::array_at(table_of(event, columns_of(kube::kEvents, {}), clock.wall_now()), {"rows"})[0];
  EXPECT_EQ(row.at("cells").at(3), "openbaocluster/a");
  EXPECT_EQ(row.at("cells").at(4), "It runs.");
}

}  // namespace kube_front_test
}  // namespace baokeeper::sim
