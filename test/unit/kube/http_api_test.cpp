#include "baokeeper/kube/http_api.hpp"

#include "unit/net/loopback.hpp"

#include "baokeeper/telemetry/metrics.hpp"

#include <deque>
#include <filesystem>
#include <fstream>
#include <unistd.h>

namespace baokeeper::kube {
namespace http_api_test {

using namespace baokeeper::test;

/// Chunks of a watch; the last one stays open until the client leaves when `stays_open`.
class Chunks final : public net::BodySource {
 public:
  Chunks(asio::io_context& context, std::deque<std::string> chunks, bool stays_open)
      : timer_(context, 24h), chunks_(std::move(chunks)), stays_open_(stays_open) {}
  async::Task<std::string> next_chunk() override {
    if (chunks_.empty() && stays_open_) {
      co_await timer_.async_wait(asio::use_awaitable);
    }
    std::string chunk;
    if (!chunks_.empty()) {
      chunk = std::move(chunks_.front());
      chunks_.pop_front();
    }
    co_return chunk;
  }

 private:
  asio::steady_timer timer_;
  std::deque<std::string> chunks_;
  bool stays_open_;
};

constexpr const char* kObject = R"({"kind":"Pod"})";

class HttpApiTest : public Loopback {
 protected:
  void SetUp() override {
    const auto origin =
        serve([this](net::HttpRequest request) { return answer(std::move(request)); });
    Config config;
    config.address = origin.address;
    config.port = origin.port;
    config.tls = false;
    config.path_prefix = "/prefix";
    config.token = Sensitive<std::string>("secret-token");
    api_ = HttpApi::open(clock_, http_, config).value();
  }

  async::Task<net::HttpReply> answer(net::HttpRequest request) {
    requests_.push_back(std::move(request));
    net::HttpReply reply;
    reply.status = 404;
    if (!replies_.empty()) {
      reply = std::move(replies_.front());
      replies_.pop_front();
    }
    co_return reply;
  }
  void reply(int status, std::string body, net::Headers headers = {}) {
    net::HttpReply made;
    made.status = status;
    made.body = std::move(body);
    made.headers = std::move(headers);
    replies_.push_back(std::move(made));
  }
  void reply_stream(std::deque<std::string> chunks, bool stays_open) {
    net::HttpReply made;
    made.source = std::make_unique<Chunks>(context_, std::move(chunks), stays_open);
    replies_.push_back(std::move(made));
  }
  const net::HttpRequest& request(std::size_t index = 0) const { return requests_.at(index); }
  Object sent(std::size_t index = 0) const {
    return parse_or_null(request(index).body).as_object();
  }

  telemetry::Metrics metrics_;
  net::HttpClient http_{context_, clock_, {}, count_requests(metrics_)};
  std::unique_ptr<HttpApi> api_;
  std::vector<net::HttpRequest> requests_;
  std::deque<net::HttpReply> replies_;
  const Ref pod_{kPods, {"ns", "p"}};
};

TEST_F(HttpApiTest, GetSendsPathTokenAndAgent) {
  reply(200, R"({"kind":"Pod","metadata":{"name":"p","managedFields":[{}]}})");
  const auto pod = await(api_->get(pod_));
  ASSERT_TRUE(pod.ok());
  EXPECT_EQ(key_of(*pod).name, "p");
  EXPECT_FALSE(at(*pod, {"metadata", "managedFields"}).is_null());
  EXPECT_EQ(request().method, "GET");
  EXPECT_EQ(request().target, "/prefix/api/v1/namespaces/ns/pods/p");
  EXPECT_EQ(request().headers.get("Authorization"), "Bearer secret-token");
  EXPECT_EQ(request().headers.get("User-Agent"), "baokeeper/" BAOKEEPER_VERSION);
  EXPECT_EQ(request().headers.get("Accept"), "application/json");
}

TEST_F(HttpApiTest, StatusAnswersBecomeErrors) {
  reply(404,
        R"({"kind":"Status","reason":"NotFound","message":"pods \"p\" not found","code":404})");
  const auto pod = await(api_->get(pod_));
  ASSERT_TRUE(pod.is(ErrorKind::NotFound));
  EXPECT_EQ(pod.error().message, "pods \"p\" not found");
  EXPECT_EQ(pod.error().http_status, 404);
}

TEST_F(HttpApiTest, BodiesThatAreNoStatusAreNotQuoted) {
  reply(502, "<html>token=abc</html>");
  const auto pod = await(api_->get(pod_));
  ASSERT_TRUE(pod.is(ErrorKind::ServerError));
  EXPECT_EQ(pod.error().message, "the API server answered 502");
}

TEST_F(HttpApiTest, OnlyTheApiServerCanSayThatAnObjectIsAbsent) {
  reply(404, "default backend - 404");
  reply(200, "{}");
  reply(200, R"({"message":"ok"})");
  EXPECT_TRUE(await(api_->get(pod_)).is(ErrorKind::Unreachable));
  EXPECT_TRUE(await(api_->get(pod_)).is(ErrorKind::Malformed));
  EXPECT_TRUE(await(api_->list(kPods, "ns", {})).is(ErrorKind::Malformed));
}

TEST_F(HttpApiTest, UnreadableSuccessIsMalformedOrUnknown) {
  reply(200, "{");
  reply(200, "{");
  EXPECT_TRUE(await(api_->get(pod_)).is(ErrorKind::Malformed));
  EXPECT_TRUE(await(api_->apply(pod_, Object{}, {})).is(ErrorKind::Unknown));
}

TEST_F(HttpApiTest, ListPagesFillInKindAndPassParameters) {
  reply(200,
        R"({"kind":"StatefulSetList","metadata":{"resourceVersion":"7","continue":"t=="},"items":[
      {"metadata":{"name":"a","managedFields":[{}]}},{"metadata":{"name":"b"}}]})");
  reply(200, R"({"metadata":{"resourceVersion":"7"},"items":null})");
  ListOptions options;
  options.label_selector = "app.kubernetes.io/managed-by=openbao-operator,x in (a, b)";
  options.field_selector = "metadata.name=a";
  options.limit = 2;
  options.resource_version = "0";
  const auto page = await(api_->list(kStatefulSets, "ns", options));
  ASSERT_TRUE(page.ok());
  EXPECT_EQ(page->resource_version, "7");
  EXPECT_EQ(page->continue_token, "t==");
  ASSERT_EQ(page->items.size(), 2u);
  EXPECT_EQ(text_at(page->items[1], {"apiVersion"}), "apps/v1");
  EXPECT_EQ(text_at(page->items[1], {"kind"}), "StatefulSet");
  EXPECT_TRUE(at(page->items[0], {"metadata", "managedFields"}).is_null());
  EXPECT_EQ(request().target,
            "/prefix/apis/apps/v1/namespaces/ns/statefulsets?labelSelector="
            "app.kubernetes.io%2Fmanaged-by%3Dopenbao-operator%2Cx%20in%20%28a%2C%20b%29"
            "&fieldSelector=metadata.name%3Da&limit=2&resourceVersion=0");
  options.continue_token = page->continue_token;
  const auto last = await(api_->list(kStatefulSets, "", options));
  ASSERT_TRUE(last.ok());
  EXPECT_EQ(last->continue_token, "");
  EXPECT_TRUE(last->items.empty());
  EXPECT_TRUE(request(1).target.ends_with("&limit=2&continue=t%3D%3D")) << request(1).target;
}

TEST_F(HttpApiTest, CreateFillsInIdentity) {
  reply(201, kObject);
  WriteOptions options;
  options.field_manager = "baokeeper-workload";
  const Ref job{kJobs, {"ns", "j"}};
  Object body;
  make_at(body, {"metadata"})["generateName"] = "j-";
  EXPECT_TRUE(await(api_->create(job, body, options)).ok());
  EXPECT_EQ(request().method, "POST");
  EXPECT_EQ(request().target,
            "/prefix/apis/batch/v1/namespaces/ns/"
            "jobs?fieldManager=baokeeper-workload&fieldValidation=Ignore");
  EXPECT_EQ(request().headers.get("Content-Type"), "application/json");
  EXPECT_EQ(
      json::serialize(sent()),
      R"({"metadata":{"generateName":"j-","namespace":"ns"},"apiVersion":"batch/v1","kind":"Job"})");
}

TEST_F(HttpApiTest, ApplyIsServerSide) {
  reply(200, kObject);
  WriteOptions options;
  options.force = true;
  options.dry_run = true;
  options.subresource = "status";
  EXPECT_TRUE(await(api_->apply(pod_, Object{}, options)).ok());
  EXPECT_EQ(request().method, "PATCH");
  EXPECT_EQ(
      request().target,
      "/prefix/api/v1/namespaces/ns/pods/p/status?fieldManager=baokeeper&force=true&dryRun=All"
      "&fieldValidation=Ignore");
  EXPECT_EQ(request().headers.get("Content-Type"), "application/apply-patch+yaml");
  EXPECT_EQ(text_at(sent(), {"metadata", "name"}), "p");
  EXPECT_EQ(text_at(sent(), {"kind"}), "Pod");
}

TEST_F(HttpApiTest, MergePatchSendsThePatchAlone) {
  reply(200, kObject);
  Object patch;
  make_at(patch, {"spec"})["paused"] = nullptr;
  EXPECT_TRUE(await(api_->merge_patch(pod_, patch, {})).ok());
  EXPECT_EQ(request().headers.get("Content-Type"), "application/merge-patch+json");
  EXPECT_EQ(request().body, R"({"spec":{"paused":null}})");
}

TEST_F(HttpApiTest, RemoveSendsPreconditions) {
  reply(200, R"({"kind":"Status","status":"Success"})");
  DeleteOptions options;
  options.uid = "u-1";
  options.resource_version = "5";
  options.propagation = "Foreground";
  options.grace_seconds = 0;
  EXPECT_TRUE(await(api_->remove(pod_, options)).ok());
  EXPECT_EQ(request().method, "DELETE");
  EXPECT_EQ(
      request().body,
      R"({"apiVersion":"v1","kind":"DeleteOptions","preconditions":{"uid":"u-1","resourceVersion":"5"},)"
      R"("propagationPolicy":"Foreground","gracePeriodSeconds":0})");
}

TEST_F(HttpApiTest, PostGoesToSubresourceOrCollection) {
  reply(201, kObject);
  reply(201, kObject);
  EXPECT_TRUE(await(api_->post({kServiceAccounts, {"ns", "s"}}, "token", Object{})).ok());
  EXPECT_EQ(request().target, "/prefix/api/v1/namespaces/ns/serviceaccounts/s/token");
  EXPECT_TRUE(await(api_->post({kTokenReviews, {}}, "", Object{})).ok());
  EXPECT_EQ(request(1).target, "/prefix/apis/authentication.k8s.io/v1/tokenreviews");
}

TEST_F(HttpApiTest, ThrottledRequestsWaitAsLongAsToldAndGoOn) {
  reply(429, "{}", {{"Retry-After", "2"}});
  reply(429, "{}");
  reply(200, kObject);
  const auto applying = start(api_->apply(pod_, Object{}, {}));
  poll();
  EXPECT_EQ(requests_.size(), 1u);
  clock_.advance(1999ms);
  poll();
  EXPECT_EQ(requests_.size(), 1u);
  clock_.advance(1ms);
  poll();
  EXPECT_EQ(requests_.size(), 2u);
  clock_.advance(1s);
  EXPECT_TRUE(await(applying).ok());
  EXPECT_EQ(requests_.size(), 3u);
}

TEST_F(HttpApiTest, ThrottlingBeyondTheDeadlineIsToldAtOnce) {
  reply(429, R"({"kind":"Status","message":"slow down"})", {{"Retry-After", "30"}});
  const auto pod = await(api_->get(pod_));
  ASSERT_TRUE(pod.is(ErrorKind::Throttled));
  EXPECT_EQ(pod.error().retry_after, 30s);
  EXPECT_EQ(requests_.size(), 1u);
}

TEST_F(HttpApiTest, ThrottlingIsNotWaitedOutForEver) {
  for (int i = 0; i < 10; ++i) {
    reply(429, "{}", {{"Retry-After", "0"}});
  }
  const auto getting = start(api_->get(pod_));
  poll();
  ASSERT_TRUE(getting->done);
  EXPECT_EQ(requests_.size(), 4u);
}

TEST_F(HttpApiTest, ARefusalRightAfterAnOutageIsNotFinal) {
  const std::string refusal = R"({"kind":"Status","reason":"Forbidden","message":"cannot get"})";
  reply(403, refusal);
  EXPECT_TRUE(await(api_->get(pod_)).is(ErrorKind::Forbidden));

  reply_stream({"{"}, true);
  const auto unanswered = start(api_->get(pod_));
  poll();
  clock_.advance(10s);
  ASSERT_TRUE(await(unanswered).is(ErrorKind::Timeout));
  clock_.advance(29s);
  reply(403, refusal);
  const auto early = await(api_->create(pod_, Object{}, {}));
  ASSERT_TRUE(early.is(ErrorKind::ServerError));
  EXPECT_EQ(early.error().message, "the API server may still be starting: cannot get");

  clock_.advance(1s);
  reply(403, refusal);
  EXPECT_TRUE(await(api_->create(pod_, Object{}, {})).is(ErrorKind::Forbidden));
}

TEST_F(HttpApiTest, CreateAndPostAreNeverRepeated) {
  reply(429, "{}", {{"Retry-After", "1"}});
  reply(429, "{}", {{"Retry-After", "1"}});
  EXPECT_TRUE(await(api_->create(pod_, Object{}, {})).is(ErrorKind::Throttled));
  EXPECT_TRUE(await(api_->post(pod_, "eviction", Object{})).is(ErrorKind::Throttled));
  EXPECT_EQ(requests_.size(), 2u);
}

TEST_F(HttpApiTest, RequestsAreCounted) {
  reply(200, kObject);
  reply(409, "{}");
  (void)await(api_->get(pod_));
  (void)await(api_->apply(pod_, Object{}, {}));
  const std::string text = metrics_.text();
  EXPECT_NE(text.find("rest_client_requests_total{code=\"200\",method=\"GET\",host=\"127.0.0.1:"),
            std::string::npos)
      << text;
  EXPECT_NE(text.find("rest_client_requests_total{code=\"409\",method=\"PATCH\""),
            std::string::npos);
}

TEST_F(HttpApiTest, WatchAsksForBookmarksAndASpreadTimeout) {
  for (int i = 0; i < 20; ++i) {
    reply_stream({}, false);
    WatchOptions options;
    options.label_selector = "a=b";
    options.resource_version = "12";
    options.send_initial_events = i % 2 == 1;
    ASSERT_TRUE(await(api_->watch(kPods, "ns", options)).ok());
    const std::string& target = request(static_cast<std::size_t>(i)).target;
    const std::string head =
        "/prefix/api/v1/namespaces/ns/pods?watch=1&labelSelector=a%3Db"
        "&resourceVersion=12&allowWatchBookmarks=true";
    ASSERT_TRUE(target.starts_with(head)) << target;
    EXPECT_EQ(target.find("&sendInitialEvents=true&resourceVersionMatch=NotOlderThan") !=
                  std::string::npos,
              options.send_initial_events);
    const int seconds = std::stoi(target.substr(target.rfind('=') + 1));
    EXPECT_GE(seconds, 240);
    EXPECT_LE(seconds, 290);
  }
}

TEST_F(HttpApiTest, WatchGivesEventsAsTheyComeAndItsEnd) {
  reply_stream({R"({"type":"ADDED","object":{"metadata":{"name":"a"}}}{"type":"MODI)",
                R"(FIED","object":{"metadata":{"name":"b"}}})"},
               false);
  const auto watch = await(api_->watch(kPods, "", {}));
  ASSERT_TRUE(watch.ok());
  const auto added = await((*watch)->next());
  ASSERT_TRUE(added.ok());
  EXPECT_EQ(key_of(added->object).name, "a");
  const auto modified = await((*watch)->next());
  ASSERT_TRUE(modified.ok());
  EXPECT_EQ(modified->type, WatchEvent::Type::Modified);
  const auto end = await((*watch)->next());
  ASSERT_TRUE(end.is(ErrorKind::Unreachable));
  EXPECT_EQ(end.error().reason, "WatchEnded");
  EXPECT_TRUE(await((*watch)->next()).is(ErrorKind::Unreachable)) << "and stays dead";
}

TEST_F(HttpApiTest, ExpiredWatchIsGoneAsStatusAndAsEvent) {
  reply(410, R"({"kind":"Status","reason":"Expired","message":"too old","code":410})");
  EXPECT_TRUE(await(api_->watch(kPods, "", {})).is(ErrorKind::Gone));
  reply_stream({R"({"type":"ERROR","object":{"kind":"Status","reason":"Expired","code":410}})"},
               true);
  const auto watch = await(api_->watch(kPods, "", {}));
  ASSERT_TRUE(watch.ok());
  EXPECT_TRUE(await((*watch)->next()).is(ErrorKind::Gone));
  poll();
  EXPECT_EQ(servers_.front()->connections(), 0u) << "the connection is closed at once";
}

TEST_F(HttpApiTest, SilentWatchEndsFiveSecondsAfterItsTime) {
  reply_stream({R"({"type":"ADDED","object":{}})"}, true);
  const auto watch = await(api_->watch(kPods, "", {}));
  ASSERT_TRUE(watch.ok());
  ASSERT_TRUE(await((*watch)->next()).ok());
  const auto waiting = start((*watch)->next());
  poll();
  clock_.advance(240s);
  poll();
  EXPECT_FALSE(waiting->done);
  clock_.advance(55s);
  EXPECT_TRUE(await(waiting).is(ErrorKind::Timeout));
}

TEST_F(HttpApiTest, CancelledWatchClosesItsConnection) {
  reply_stream({}, true);
  auto watch = await(api_->watch(kPods, "", {}));
  ASSERT_TRUE(watch.ok());
  const auto waiting = start((*watch)->next());
  poll();
  EXPECT_EQ(servers_.front()->connections(), 1u);
  cancel([&] { waiting->cancel.emit(asio::cancellation_type::terminal); });
  EXPECT_TRUE(waiting->thrown);
  watch->reset();
  poll();
  EXPECT_EQ(servers_.front()->connections(), 0u);
}

TEST_F(HttpApiTest, ThrottledWatchWaits) {
  reply(429, "{}", {{"Retry-After", "1"}});
  reply_stream({}, true);
  const auto watching = start(api_->watch(kPods, "", {}));
  poll();
  EXPECT_FALSE(watching->done);
  clock_.advance(1s);
  EXPECT_TRUE(await(watching).ok());
}

TEST_F(HttpApiTest, IdentifiesByCertificateAndFollowsTheTokenFile) {
  net::HttpServerOptions options;
  net::TlsMaterial server = authority_.issue("DNS:kubernetes,IP:127.0.0.1");
  server.ca = authority_.pem();
  options.tls = net::make_server_tls(server).value();
  const auto origin = serve(
      [this](net::HttpRequest request) { return answer(std::move(request)); }, false, options);
  const std::string path = ::testing::TempDir() + "baokeeper-token-" + std::to_string(::getpid());
  std::ofstream(path) << "first";
  Config config;
  config.address = origin.address;
  config.port = origin.port;
  config.server_name = "kubernetes";
  config.certificates.material = authority_.issue("DNS:me");
  config.certificates.material.ca = authority_.pem();
  config.token_file = path;
  const auto api = HttpApi::open(clock_, http_, config).value();
  reply(200, kObject);
  reply(200, kObject);
  reply(401, R"({"kind":"Status","reason":"Unauthorized"})");
  reply(200, kObject);
  reply(401, R"({"kind":"Status","reason":"Unauthorized"})");
  EXPECT_TRUE(await(api->get(pod_)).ok());
  EXPECT_EQ(request().headers.get("Authorization"), "Bearer first");
  EXPECT_EQ(request().headers.get("Host"), "kubernetes:" + std::to_string(origin.port));
  std::ofstream(path) << "second";
  EXPECT_TRUE(await(api->get(pod_)).ok());
  EXPECT_EQ(request(1).headers.get("Authorization"), "Bearer first")
      << "read at most once a minute";
  const auto made = await(api->create(pod_, Object{}, {}));
  EXPECT_TRUE(made.ok()) << "a refused write had no effect, so it is sent once more";
  EXPECT_EQ(request(2).headers.get("Authorization"), "Bearer first");
  EXPECT_EQ(request(3).headers.get("Authorization"), "Bearer second") << "read after a refusal";
  EXPECT_TRUE(await(api->get(pod_)).is(ErrorKind::Unauthorized)) << "the same token again";
  EXPECT_EQ(requests_.size(), 5U);
  std::filesystem::remove(path);
}

TEST_F(HttpApiTest, UnusableCertificatesAreToldAtOnce) {
  Config config;
  config.certificates.ca_file = "/absent/ca.crt";
  EXPECT_TRUE(HttpApi::open(clock_, http_, config).is(ErrorKind::Misconfigured));
}

TEST_F(HttpApiTest, UnansweredWriteIsUnknownAndReadTimesOut) {
  const auto origin = serve_raw(wait_for_end);
  Config config;
  config.address = origin.address;
  config.port = origin.port;
  config.tls = false;
  const auto silent = HttpApi::open(clock_, http_, config).value();
  const auto getting = start(silent->get(pod_));
  const auto applying = start(silent->apply(pod_, Object{}, {}));
  poll();
  clock_.advance(10s);
  EXPECT_TRUE(await(getting).is(ErrorKind::Timeout));
  EXPECT_TRUE(await(applying).is(ErrorKind::Unknown));
}

}  // namespace http_api_test
}  // namespace baokeeper::kube
