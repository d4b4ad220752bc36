// One object on its way into Google Cloud Storage: a resumable upload, whose chunks go one after
// the other while the next is filled. The object appears with the last chunk, is compared with what
// was sent by its CRC32C, and taken away again if it differs. Lives in the frame of put_stream;
// reactor thread only.
#pragma once

#include "gcs/gcs_answers.hpp"
#include "transfer/part_sender.hpp"
#include "transfer/upload.hpp"

#include "baokeeper/async/notify.hpp"

#include <boost/asio/io_context.hpp>

#include <optional>
#include <string>

namespace baokeeper::objectstore {

/// How an object is to be kept; "" = as the bucket says.
struct Keeping {
  std::string storage_class;
  std::string encryption_key;
};

class GcsUpload final : public PartSink {
 public:
  /// `begin_path` is where uploads begin, `object_path` where the object is then.
  GcsUpload(boost::asio::io_context& context,
            Caller& caller,
            UploadInputs inputs,
            std::string begin_path,
            Keeping keeping,
            LookUp look_up);

  /// Runs it to its end. REQUIRES: called once
  async::Task<Result<ObjectInfo>> run();

  async::Task<Result<Done>> send_part(Part part) override;

 private:
  Call call(const char* method) const;
  Call session_call(const char* method) const;
  std::string resource() const;
  async::Task<Result<ObjectInfo>> put(Part first);
  async::Task<Result<Done>> begin();
  async::Task<Result<Done>> send_bytes(std::shared_ptr<const std::string> bytes, bool is_last);
  async::Task<Result<Done>> take_step(std::shared_ptr<const std::string> bytes, bool is_last);
  async::Task<Result<Done>> ask_how_far();
  Result<Done> read_step(const net::HttpResponse& answer);
  async::Task<Result<ObjectInfo>> finish();
  async::Task<Result<ObjectInfo>> with_digest(GcsObject object);
  async::Task<void> abort();

  boost::asio::io_context& context_;
  Caller& caller_;
  UploadInputs inputs_;
  std::string begin_path_;
  Keeping keeping_;
  LookUp look_up_;
  PartFiller filler_;
  async::Notify turn_;
  unsigned next_ = 1;                // the part whose turn it is
  std::uint64_t at_ = 0;             // where that part begins
  std::uint64_t kept_ = 0;           // what the store has
  std::string ours_;                 // tells this upload's object from every other
  Sensitive<std::string> session_;   // path and query; who has it can write
  std::optional<GcsObject> object_;  // once it is there
  bool in_doubt_ = false;
};

}  // namespace baokeeper::objectstore
