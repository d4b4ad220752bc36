#include "azure_upload.hpp"

#include "azure/azure_answers.hpp"

#include "baokeeper/base/base64.hpp"

#include <fmt/format.h>

namespace baokeeper::objectstore {

AzureUpload::AzureUpload(boost::asio::io_context& context,
                         Caller& caller,
                         UploadInputs inputs,
                         LookUp look_up)
    : context_(context),
      caller_(caller),
      inputs_(std::move(inputs)),
      look_up_(std::move(look_up)),
      filler_(inputs_.content, PartPlan{inputs_.part_size, kMostBlocks}, Algorithm::Md5),
      ours_(random_name()) {}

Call AzureUpload::call() const {
  Call made;
  made.purpose = "store";
  made.key = inputs_.key;
  made.method = "PUT";
  made.path = inputs_.path;
  return made;
}

// Asked after the end of the content.
net::Headers AzureUpload::blob_headers() const {
  net::Headers headers;
  headers.add("If-None-Match", "*");
  headers.add("x-ms-blob-content-type", "application/octet-stream");
  for (const auto& [name, value] : inputs_.headers) {
    headers.add(name, value);
  }
  for (const auto& [name, value] : inputs_.metadata) {
    headers.add("x-ms-meta-" + name, value);
  }
  headers.add(std::string("x-ms-meta-") + kOwnName, ours_);
  const std::string digest = inputs_.content.sha256();
  if (!digest.empty()) {
    headers.add("x-ms-meta-sha256", digest);
  }
  return headers;
}

// All ids of a blob are of the same length, those of others who write it too.
std::string AzureUpload::block_id(unsigned number) const {
  return base64_encode(fmt::format("{}-{:05}", ours_, number));
}

async::Task<Result<ObjectInfo>> AzureUpload::run() {
  Result<Part> first = co_await filler_.fill();
  CO_RETURN_IF_ERROR(first);
  const bool is_whole = filler_.ended();
  auto putting = is_whole ? put_whole(std::move(*first)) : put_blocks(std::move(*first));
  Result<ObjectInfo> done = co_await std::move(putting);
  co_return done;
}

async::Task<Result<ObjectInfo>> AzureUpload::put_whole(Part only) {
  Call put = call();
  put.headers = blob_headers();
  put.headers.add("x-ms-blob-type", "BlockBlob");
  put.headers.add("Content-MD5", base64_encode(only.digest));
  put.body = only.bytes;
  return finish(std::move(put));
}

async::Task<Result<ObjectInfo>> AzureUpload::put_blocks(Part first) {
  PartSender sender(context_, filler_, *this, inputs_.concurrency);
  auto sending = sender.run(std::move(first));
  const Result<Done> sent = co_await std::move(sending);
  CO_RETURN_IF_ERROR(sent);
  std::vector<std::string> ids;
  for (unsigned number = 1; number <= blocks_; ++number) {
    ids.push_back(block_id(number));
  }
  const auto list = std::make_shared<const std::string>(block_list(ids));
  Call commit = call();
  commit.query = {{"comp", "blocklist"}};
  commit.headers = blob_headers();
  commit.headers.add("Content-Type", "application/xml");
  commit.headers.add("Content-MD5", base64_encode(digest_of(Algorithm::Md5, *list)));
  commit.body = list;
  auto finishing = finish(std::move(commit));
  Result<ObjectInfo> done = co_await std::move(finishing);
  co_return done;
}

async::Task<Result<Done>> AzureUpload::send_part(Part part) {
  Call put = call();
  put.query = {{"comp", "block"}, {"blockid", block_id(part.number)}};
  put.headers.add("Content-MD5", base64_encode(part.digest));
  if (inputs_.headers.has(kEncryptionScope)) {
    put.headers.add(kEncryptionScope, std::string(inputs_.headers.get(kEncryptionScope)));
  }
  put.body = part.bytes;
  const Outcome outcome = co_await caller_.send(std::move(put));
  if (!outcome.answer.ok()) {
    co_return outcome.answer.error();
  }
  blocks_ = std::max(blocks_, part.number);
  co_return Done{};
}

async::Task<Result<ObjectInfo>> AzureUpload::finish(Call last) {
  const Outcome outcome = co_await caller_.send(last);
  if (!outcome.answer.ok()) {
    auto settling = settle(caller_,
                           call(),
                           outcome.answer.error(),
                           outcome.in_doubt,
                           look_up_,
                           ours_,
                           filler_.total());
    Result<ObjectInfo> settled = co_await std::move(settling);
    co_return settled;
  }
  ObjectInfo info;
  info.key = inputs_.key;
  info.size = filler_.total();
  info.modified = caller_.clock().wall_now();
  info.sha256 = inputs_.content.sha256();
  info.metadata = inputs_.metadata;
  co_return info;
}

}  // namespace baokeeper::objectstore
