// Parts on their way side by side while the next is being filled. As many buffers as parts may be
// on their way: that, and no more, is the memory of an upload. Lifetime: outlives run(); what it
// refers to outlives it. Reactor thread only.
#pragma once

#include "part_filler.hpp"

#include "baokeeper/async/notify.hpp"
#include "baokeeper/async/task_group.hpp"

#include <boost/asio/io_context.hpp>

#include <optional>

namespace baokeeper::objectstore {

class PartSink {
 public:
  virtual ~PartSink() = default;
  /// Stores one part, whatever that takes; several at once.
  virtual async::Task<Result<Done>> send_part(Part part) = 0;
};

class PartSender {
 public:
  PartSender(boost::asio::io_context& context, PartFiller& filler, PartSink& sink, unsigned at_once)
      : filler_(filler), sink_(sink), at_once_(at_once), changed_(context), workers_(context) {}

  /// Sends `first` and all that the filler gives after it. The first error ends it, and the parts
  /// that are on their way with it.
  async::Task<Result<Done>> run(Part first);

 private:
  async::Task<void> feed(Part first);
  async::Task<void> send(Part part);

  PartFiller& filler_;
  PartSink& sink_;
  unsigned at_once_;
  async::Notify changed_;
  async::TaskGroup workers_;
  unsigned sending_ = 0;
  std::optional<Error> error_;
};

}  // namespace baokeeper::objectstore
