#include "gcs_store.hpp"

#include "gcs/gcs_answers.hpp"
#include "gcs/gcs_upload.hpp"
#include "store_limits.hpp"
#include "transfer/resuming_download.hpp"

namespace baokeeper::objectstore {

GcsStore::GcsStore(boost::asio::io_context& context,
                   async::Clock& clock,
                   Target target,
                   Way way,
                   std::unique_ptr<TokenFetcher> tokens)
    : context_(context),
      target_(std::move(target)),
      way_(std::move(way)),
      http_(context, clock, client_limits(target_.concurrency)),
      dialect_(context, clock, std::move(tokens)),
      caller_(clock, http_, dialect_, way_.origin, way_.place, target_.patience) {}

Call GcsStore::call(const char* purpose, const char* method, const std::string& key) const {
  Call made;
  made.purpose = purpose;
  made.key = key;
  made.method = method;
  made.path = way_.objects + "/" + percent_encoded(key);
  return made;
}

async::Task<Result<ObjectInfo>> GcsStore::put_stream(std::string key,
                                                     Content& content,
                                                     Metadata metadata) {
  const Call put = call("store", "PUT", key);
  if (!is_key(key) || !is_metadata(metadata)) {
    co_return caller_.error(Problem::RequestInvalid, put, "its name or metadata");
  }
  UploadInputs inputs{
      key, put.path, "", std::move(metadata), content, target_.part_size, target_.concurrency};
  const auto ask = [this, key] { return look_up(key); };
  Keeping keeping{target_.storage_class, target_.encryption_key};
  GcsUpload upload(context_, caller_, std::move(inputs), way_.uploads, std::move(keeping), ask);
  auto running = upload.run();
  Result<ObjectInfo> done = co_await std::move(running);
  co_return tidy(std::move(done));
}

async::Task<Result<GcsObject>> GcsStore::resource(std::string key) {
  Call ask = call("look for", "GET", key);
  const Outcome outcome = co_await caller_.send(std::move(ask));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  co_return read_gcs_object(outcome.answer->body);
}

// An answer that carries content says nothing of metadata, so those come first; the generation
// makes sure that both are about the same object.
async::Task<Result<std::unique_ptr<Download>>> GcsStore::get_stream(std::string key) {
  if (!is_key(key)) {
    co_return caller_.error(Problem::ObjectMissing, call("read", "GET", key));
  }
  Result<GcsObject> object = co_await resource(key);
  if (!object.ok() && problem_of(object.error()) == Problem::ObjectMissing) {
    // The store says the same of an object and of a whole bucket.
    const Result<Listing> bucket = co_await list(key, "");
    const bool no_bucket = !bucket.ok() && problem_of(bucket.error()) == Problem::BucketMissing;
    co_return no_bucket ? bucket.error() : object.error();
  }
  CO_RETURN_IF_ERROR(object);
  Call plain = call("read", "GET", key);
  plain.query = {{"alt", "media"}, {"generation", object->generation}};
  const auto read = [plain](std::uint64_t offset, const net::Headers&) {
    Call made = plain;
    if (offset > 0) {
      made.headers.add("Range", "bytes=" + std::to_string(offset) + "-");
    }
    return made;
  };
  const auto info = [told = tidy(std::move(object->info))](const net::Headers&) {
    return Result<Told>(Told{told, nullptr});
  };
  auto opening = open_download(caller_, read, info);
  Result<std::unique_ptr<Download>> download = co_await std::move(opening);
  co_return download;
}

async::Task<Result<ObjectInfo>> GcsStore::look_up(std::string key) {
  Result<GcsObject> object = co_await resource(std::move(key));
  CO_RETURN_IF_ERROR(object);
  co_return std::move(object->info);
}

async::Task<Result<ObjectInfo>> GcsStore::head(std::string key) {
  if (!is_key(key)) {
    co_return caller_.error(Problem::ObjectMissing, call("look for", "GET", key));
  }
  Result<ObjectInfo> found = co_await look_up(std::move(key));
  co_return tidy(std::move(found));
}

async::Task<Result<Listing>> GcsStore::list(std::string prefix, std::string from) {
  Call ask = call("list", "GET", {});
  ask.key = prefix;
  ask.path = way_.objects;
  ask.query = {{"maxResults", "1000"}, {"prefix", prefix}};
  if (!from.empty()) {
    ask.query.emplace_back("pageToken", from);
  }
  const Outcome outcome = co_await caller_.send(ask);
  if (!outcome.answer.ok()) {
    const bool missing = problem_of(outcome.answer.error()) == Problem::ObjectMissing;
    co_return missing ? caller_.error(Problem::BucketMissing, ask) : outcome.answer.error();
  }
  Result<Listing> page = read_gcs_list(outcome.answer->body);
  if (page.ok()) {
    for (ObjectInfo& object : page->objects) {
      object = tidy(std::move(object));
      object.metadata.clear();
    }
  }
  co_return page;
}

async::Task<Result<Done>> GcsStore::remove(std::string key) {
  if (!is_key(key)) {
    co_return Done{};
  }
  Call end = call("remove", "DELETE", key);
  const Outcome outcome = co_await caller_.send(std::move(end));
  co_return removed(outcome);
}

}  // namespace baokeeper::objectstore
