#include "azure_store.hpp"

#include "azure/azure_answers.hpp"
#include "azure/azure_upload.hpp"
#include "store_limits.hpp"
#include "transfer/resuming_download.hpp"

namespace baokeeper::objectstore {

AzureStore::AzureStore(boost::asio::io_context& context,
                       async::Clock& clock,
                       Target target,
                       Way way,
                       std::unique_ptr<AzureSign> sign)
    : context_(context),
      target_(std::move(target)),
      container_(std::move(way.container)),
      http_(context, clock, client_limits(target_.concurrency)),
      dialect_(clock, std::move(sign)),
      caller_(clock, http_, dialect_, way.origin, std::move(way.place), target_.patience) {}

Call AzureStore::call(const char* purpose, const char* method, const std::string& key) const {
  Call made;
  made.purpose = purpose;
  made.key = key;
  made.method = method;
  made.path = container_ + "/" + percent_encoded(key, "/");
  return made;
}

async::Task<Result<ObjectInfo>> AzureStore::put_stream(std::string key,
                                                       Content& content,
                                                       Metadata metadata) {
  const Call put = call("store", "PUT", key);
  if (!is_key(key) || !is_metadata(metadata)) {
    co_return caller_.error(Problem::RequestInvalid, put, "its name or metadata");
  }
  UploadInputs inputs{
      key, put.path, "", std::move(metadata), content, target_.part_size, target_.concurrency};
  if (!target_.storage_class.empty()) {
    inputs.headers.add("x-ms-access-tier", target_.storage_class);
  }
  if (!target_.encryption_key.empty()) {
    inputs.headers.add(kEncryptionScope, target_.encryption_key);
  }
  const auto ask = [this, key] { return look_up(key); };
  AzureUpload upload(context_, caller_, std::move(inputs), ask);
  auto running = upload.run();
  Result<ObjectInfo> done = co_await std::move(running);
  co_return tidy(std::move(done));
}

async::Task<Result<std::unique_ptr<Download>>> AzureStore::get_stream(std::string key) {
  if (!is_key(key)) {
    co_return caller_.error(Problem::ObjectMissing, call("read", "GET", key));
  }
  const auto read = [plain = call("read", "GET", key)](std::uint64_t offset,
                                                       const net::Headers& first) {
    Call made = plain;
    if (offset > 0) {
      made.headers.add("x-ms-range", "bytes=" + std::to_string(offset) + "-");
      made.headers.add("If-Match", std::string(first.get("ETag")));
    }
    return made;
  };
  const auto info = [key](const net::Headers& headers) -> Result<Told> {
    Result<ObjectInfo> told = read_azure_info(key, headers);
    RETURN_IF_ERROR(told);
    return Told{tidy(std::move(*told)), nullptr};
  };
  auto opening = open_download(caller_, read, info);
  Result<std::unique_ptr<Download>> download = co_await std::move(opening);
  co_return download;
}

async::Task<Result<ObjectInfo>> AzureStore::look_up(std::string key) {
  Call ask = call("look for", "HEAD", key);
  const Outcome outcome = co_await caller_.send(std::move(ask));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  co_return read_azure_info(key, outcome.answer->headers);
}

async::Task<Result<ObjectInfo>> AzureStore::head(std::string key) {
  if (!is_key(key)) {
    co_return caller_.error(Problem::ObjectMissing, call("look for", "HEAD", key));
  }
  Result<ObjectInfo> found = co_await look_up(key);
  co_return tidy(std::move(found));
}

async::Task<Result<Listing>> AzureStore::list(std::string prefix, std::string from) {
  Call ask = call("list", "GET", {});
  ask.key = prefix;
  ask.path = container_;
  ask.query = {{"restype", "container"}, {"comp", "list"}, {"maxresults", "1000"}};
  if (!prefix.empty()) {
    ask.query.emplace_back("prefix", prefix);
  }
  if (!from.empty()) {
    ask.query.emplace_back("marker", from);
  }
  const Outcome outcome = co_await caller_.send(std::move(ask));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  co_return read_azure_list(outcome.answer->body);
}

async::Task<Result<Done>> AzureStore::remove(std::string key) {
  if (!is_key(key)) {
    co_return Done{};
  }
  Call end = call("remove", "DELETE", key);
  const Outcome outcome = co_await caller_.send(std::move(end));
  co_return removed(outcome);
}

}  // namespace baokeeper::objectstore
