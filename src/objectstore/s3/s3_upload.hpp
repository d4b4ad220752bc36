// One object on its way into S3: a single PUT where one part holds it, a multipart upload
// otherwise. It is taken back whatever ends it early. Lives in the frame of put_stream; reactor
// thread only.
#pragma once

#include "caller.hpp"
#include "s3/s3_answers.hpp"
#include "transfer/part_sender.hpp"
#include "transfer/upload.hpp"

#include "baokeeper/objectstore/store.hpp"

#include <boost/asio/io_context.hpp>

#include <string>
#include <vector>

namespace baokeeper::objectstore {

class S3Upload final : public PartSink {
 public:
  S3Upload(boost::asio::io_context& context, Caller& caller, UploadInputs inputs, LookUp look_up);

  /// Runs it to its end. REQUIRES: called once
  async::Task<Result<ObjectInfo>> run();

  async::Task<Result<Done>> send_part(Part part) override;

 private:
  Call call(const char* method) const;
  net::Headers object_headers() const;
  async::Task<Result<ObjectInfo>> put_whole(Part only);
  async::Task<Result<ObjectInfo>> put_parts(Part first);
  async::Task<Result<Done>> create();
  async::Task<Result<ObjectInfo>> complete();
  async::Task<Outcome> send_if_free(Call last);
  async::Task<void> take_back();
  async::Task<void> abort(std::string upload_id);
  async::Task<void> abort_strays();
  async::Task<Result<ObjectInfo>> settled(Error error, bool in_doubt);
  ObjectInfo stored(bool with_digest) const;

  boost::asio::io_context& context_;
  Caller& caller_;
  UploadInputs inputs_;
  LookUp look_up_;
  PartFiller filler_;
  std::string ours_;  // tells this upload's object from every other
  std::string upload_id_;
  std::vector<StoredPart> parts_;
  bool completed_ = false;
  bool has_strays_ = false;  // an upload may have been begun whose id was lost
};

}  // namespace baokeeper::objectstore
