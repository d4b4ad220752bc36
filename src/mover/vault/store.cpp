// The mover pod as a read-only store, so that a move from Vault needs no bucket and the restore
// stays the ordinary one. It answers HEAD and GET of its objects as S3 does, over TLS, to whoever
// names its random access key. It withdraws the final snapshot for good when Vault answers again.
// In the pod that has Vault's volume, it also gives a snapshot of that, as a server would.
#include "snapshots.hpp"
#include "vault_steps.hpp"

#include "baokeeper/async/task_group.hpp"
#include "baokeeper/base/text.hpp"
#include "baokeeper/kube/config.hpp"
#include "baokeeper/net/http_server.hpp"
#include "baokeeper/pki/issue.hpp"
#include "baokeeper/snapshot/object_key.hpp"
#include "baokeeper/snapshot/raft_store.hpp"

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

/// An error ends the archive before its checksums, so that nobody takes it for whole.
class VolumeSource final : public net::BodySource {
 public:
  explicit VolumeSource(snapshot::ReadAt read) : snapshot_(std::move(read)) {}

  async::Task<std::string> next_chunk() override {
    auto piece = snapshot_.next();
    co_return piece ? std::move(*piece) : std::string();
  }

 private:
  snapshot::StoreSnapshot snapshot_;
};

std::string read_file_at(const std::shared_ptr<std::ifstream>& file,
                         std::uint64_t offset,
                         std::size_t size) {
  std::string bytes(size, '\0');
  file->clear();
  file->seekg(static_cast<std::streamoff>(offset));
  bytes.resize(static_cast<std::size_t>(file->read(bytes.data(), std::ssize(bytes)).gcount()));
  return bytes;
}

net::HttpReply answer_from_volume(std::string_view target) {
  const std::string path = kube::process_environment()("RAFT_STORE");
  const auto file = std::make_shared<std::ifstream>(path, std::ios::binary);
  const snapshot::ReadAt read = std::bind_front(read_file_at, file);
  const auto index = file->is_open()
                         ? snapshot::applied_index(read)
                         : make_error(ErrorKind::NotFound, "it is missing, or may not be read");
  net::HttpReply reply;
  if (!index) {
    reply.status = 500;
    reply.body = json::serialize(
        json::object{{"errors", json::array{"vault.db is of no use: " + index.error().message}}});
  } else if (target == "/v1/sys/storage/raft/snapshot") {
    reply.source = std::make_unique<VolumeSource>(read);
  } else {
    reply.body = json::serialize(json::object{{"raft_applied_index", *index}});
  }
  return reply;
}

net::HttpReply store_error(int status, std::string_view code) {
  net::HttpReply reply;
  reply.status = status;
  reply.body = "<Error><Code>" + std::string(code) + "</Code></Error>";
  return reply;
}

bool header_begins(const net::HttpRequest& request,
                   std::string_view header,
                   const std::string& wanted) {
  const std::string_view given = request.headers.get(header);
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
  if (request.method == "GET" && header_begins(request, "X-Vault-Token", access_key)) {
    co_return answer_from_volume(request.target);
  }
  if (!header_begins(request, "Authorization", "AWS4-HMAC-SHA256 Credential=" + access_key + "/") ||
      (request.method != "GET" && request.method != "HEAD")) {
    co_return store_error(403, "AccessDenied");
  }
  const std::string key =
      request.target.starts_with(kBucketPath) ? request.target.substr(kBucketPath.size()) : "";
  std::ifstream file;
  const bool fetches = key == kFinalSnapshot && request.method == "GET";
  if (is_offered_key(key) && (!fetches || write_note(*tools, kFetchedFile, {{"fetched", true}}))) {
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
      // A new attempt has removed the note.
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
  co_return read_note(tools, kStoreNote);
}

}  // namespace baokeeper::mover
