// The mover pod as a read-only store, so that a move from Vault needs no bucket and the restore
// stays the ordinary one. It answers HEAD and GET of its objects as S3 does, over TLS, to whoever
// names its random access key. It withdraws the final snapshot for good when Vault answers again.
#include "snapshots.hpp"
#include "vault_steps.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/net/http_server.hpp"
#include "baokeeper/pki/issue.hpp"
#include "baokeeper/snapshot/object_key.hpp"

#include <openssl/crypto.h>
#include <openssl/rand.h>

#include <array>
#include <cstdlib>
#include <fstream>
#include <functional>

namespace baokeeper::mover {
namespace {

constexpr std::string_view kStoreNote = "store.json";
constexpr std::string_view kBucketPath = "/move/";
constexpr std::uint16_t kStorePort = 8443;
constexpr std::size_t kServedPiece = 256U << 10U;
constexpr std::chrono::milliseconds kGuardPause{500};

class FileSource final : public net::BodySource {
 public:
  explicit FileSource(std::ifstream file) : file_(std::move(file)) {}

  async::Task<std::string> next_chunk() override {
    std::string piece(kServedPiece, '\0');
    piece.resize(static_cast<std::size_t>(file_.read(piece.data(), std::ssize(piece)).gcount()));
    co_return piece;
  }

 private:
  std::ifstream file_;
};

net::HttpReply store_error(int status, std::string_view code) {
  net::HttpReply reply;
  reply.status = status;
  reply.body = "<Error><Code>" + std::string(code) + "</Code></Error>";
  return reply;
}

bool names_access_key(const net::HttpRequest& request, const std::string& access_key) {
  const std::string wanted = "AWS4-HMAC-SHA256 Credential=" + access_key + "/";
  const std::string_view given = request.headers.get("Authorization");
  return given.size() >= wanted.size() &&
         CRYPTO_memcmp(given.data(), wanted.data(), wanted.size()) == 0;
}

bool is_offered_key(std::string_view key) {
  const std::string_view of_manifest = snapshot::key_of_manifest(key);
  key = of_manifest.empty() ? key : of_manifest;
  return key == kRehearsalSnapshot || key == kFinalSnapshot;
}

async::Task<net::HttpReply> answer_store(const Tools* tools,
                                         std::string access_key,
                                         net::HttpRequest request) {
  if (!names_access_key(request, access_key) ||
      (request.method != "GET" && request.method != "HEAD")) {
    co_return store_error(403, "AccessDenied");
  }
  const std::string key =
      request.target.starts_with(kBucketPath) ? request.target.substr(kBucketPath.size()) : "";
  std::ifstream file;
  if (is_offered_key(key)) {
    file.open(object_path(*tools, key), std::ios::binary | std::ios::ate);
  }
  if (!file.is_open()) {
    co_return store_error(404, "NoSuchKey");
  }
  net::HttpReply reply;
  reply.headers.add("Content-Length", std::to_string(file.tellg()));
  reply.headers.add("Last-Modified", "Thu, 01 Jan 1970 00:00:00 GMT");  // the manifest has the time
  file.seekg(0);
  reply.source = std::make_unique<FileSource>(std::move(file));
  co_return reply;
}

async::Task<void> guard_final_snapshot(Tools& tools) {
  for (;;) {
    co_await tools.clock.sleep_for(kGuardPause);
    const json::object guard = read_note(tools, kGuardFile);
    for (const Server& server : servers_of(tools, guard)) {
      const auto answer = co_await ask_briefly(tools, server, "sys/seal-status");
      // A new freeze has removed the note.
      if (answer.body.contains("sealed") && read_note(tools, kGuardFile) == guard) {
        withdraw_snapshot(tools, kFinalSnapshot);
      }
    }
  }
}

}  // namespace

StepResult serve_snapshots(Tools& tools, json::object /*order*/) {
  const char* variable = std::getenv("POD_IP");  // NOLINT(concurrency-mt-unsafe): one thread
  const std::string address = variable == nullptr ? "127.0.0.1" : variable;
  const auto pair = pki::self_signed_certificate({{}, {address}}, "mover", tools.clock.wall_now());
  CO_RETURN_IF_ERROR(pair);
  auto tls = net::make_server_tls({{}, pair->certificate_pem, pair->key_pem});
  CO_RETURN_IF_ERROR(tls);
  std::array<unsigned char, 16> random{};
  if (RAND_bytes(random.data(), random.size()) != 1) {
    co_return make_error(ErrorKind::Internal, "There are no random numbers.");
  }
  const std::string access_key = to_hex(random);
  net::HttpServerOptions options;
  options.address = address;
  options.port = kStorePort;
  options.tls = std::move(*tls);
  net::HttpServer server(tools.context,
                         tools.clock,
                         std::move(options),
                         std::bind_front(answer_store, &tools, access_key));
  const auto listens = server.listen();
  CO_RETURN_IF_ERROR(listens);
  const std::string host = address.find(':') == std::string::npos ? address : "[" + address + "]";
  json::object note;
  note["endpoint"] = "https://" + host + ":" + std::to_string(kStorePort);
  note["port"] = kStorePort;
  note["ca"] = pair->certificate_pem;
  note["accessKey"] = access_key;
  const auto noted = write_note(tools, kStoreNote, note);
  CO_RETURN_IF_ERROR(noted);
  async::TaskGroup guard(tools.context);
  guard.spawn("guard", guard_final_snapshot(tools));
  co_await guard.close_after(server.run());
  co_return json::object();
}

StepResult describe_store(Tools& tools, json::object /*order*/) {
  json::object note = read_note(tools, kStoreNote);
  if (!note.empty()) {
    std::error_code ignored;
    note["final"] = std::filesystem::exists(
        object_path(tools, snapshot::manifest_key(kFinalSnapshot)), ignored);
  }
  co_return note;
}

}  // namespace baokeeper::mover
