// One blob on its way into Azure: Put Blob where one part holds it, blocks and their list
// otherwise. Blocks without a list are no blob and go after a week; the list is the last thing that
// is sent. Lives in the frame of put_stream; reactor thread only.
#pragma once

#include "transfer/part_sender.hpp"
#include "transfer/upload.hpp"

#include <boost/asio/io_context.hpp>

#include <string>
#include <vector>

namespace baokeeper::objectstore {

/// The header that each request of an upload has where one of them has it.
inline constexpr const char* kEncryptionScope = "x-ms-encryption-scope";

class AzureUpload final : public PartSink {
 public:
  AzureUpload(boost::asio::io_context& context,
              Caller& caller,
              UploadInputs inputs,
              LookUp look_up);

  /// Runs it to its end. REQUIRES: called once
  async::Task<Result<ObjectInfo>> run();

  async::Task<Result<Done>> send_part(Part part) override;

 private:
  Call call() const;
  net::Headers blob_headers() const;
  std::string block_id(unsigned number) const;
  async::Task<Result<ObjectInfo>> put_whole(Part only);
  async::Task<Result<ObjectInfo>> put_blocks(Part first);
  async::Task<Result<ObjectInfo>> finish(Call last);

  boost::asio::io_context& context_;
  Caller& caller_;
  UploadInputs inputs_;
  LookUp look_up_;
  PartFiller filler_;
  std::string ours_;  // tells this upload's object, and its blocks, from every other
  unsigned blocks_ = 0;
};

}  // namespace baokeeper::objectstore
