#include "part_sender.hpp"

#include "baokeeper/objectstore/problem.hpp"

#include <fmt/format.h>

namespace baokeeper::objectstore {

async::Task<Result<Done>> PartSender::run(Part first) {
  auto feeding = feed(std::move(first));
  co_await workers_.close_after(std::move(feeding));
  if (error_) {
    co_return *error_;
  }
  co_return Done{};
}

async::Task<void> PartSender::feed(Part first) {
  Part part = std::move(first);
  while (!error_) {
    if (part.number > filler_.plan().most) {
      error_ = make_problem(Problem::TooLarge,
                            fmt::format("the content has more than the {} parts of {} bytes that "
                                        "the store takes; set a larger partSize",
                                        filler_.plan().most,
                                        filler_.plan().size));
      break;
    }
    ++sending_;
    workers_.spawn("part", send(std::move(part)));
    while (sending_ >= at_once_ && !error_) {
      co_await changed_.wait();
    }
    if (error_ || filler_.ended()) {
      break;
    }
    Result<Part> next = co_await filler_.fill();
    if (!next.ok()) {
      error_ = next.error();
      break;
    }
    part = std::move(*next);
    if (part.bytes->empty()) {
      break;
    }
  }
  while (sending_ > 0 && !error_) {
    co_await changed_.wait();
  }
}

async::Task<void> PartSender::send(Part part) {
  const Result<Done> sent = co_await sink_.send_part(part);
  --sending_;
  if (!sent.ok() && !error_) {
    error_ = sent.error();
  }
  filler_.give_back(std::move(part));
  changed_.notify_all();
}

}  // namespace baokeeper::objectstore
