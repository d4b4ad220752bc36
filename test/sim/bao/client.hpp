// bao::Client over a Fleet, with a journal of every call and a hook that spoils calls: failed
// before it had an effect, its answer lost, or hanging until its deadline. Everything completes
// through the reactor and takes fake time, as a network does. Lifetime: outlives its calls; the
// Fleet outlives it. Reactor thread only.
#pragma once

#include "sim/bao/answer_stream.hpp"
#include "sim/bao/fleet.hpp"
#include "sim/bao/server_api.hpp"

#include "baokeeper/async/notify.hpp"
#include "baokeeper/bao/api_client.hpp"
#include "baokeeper/bao/transport.hpp"

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

namespace baokeeper::sim {

enum class BaoFault {
  None,
  FailBefore,  // Unreachable; the server never saw it
  LoseAnswer,  // the effect happens; Unknown for a mutating call, Timeout for a read
  Hang,   // the server never saw it, but the caller cannot know: as LoseAnswer, after the whole
          // deadline
  Crash,  // the effect happens, then the caller dies: on_crash is called, and the call never
          // returns
  SayNothing,  // 200 without a body and without an effect, as a standby or a proxy can answer
};

/// One call, for the fault hook and the journal.
struct BaoCall {
  std::uint64_t number = 0;  // 1 for the first
  std::string verb;
  std::string path;
  std::string address;
  std::string server;  // key of the server at that address, "" when there is none
  bool mutating = false;
  int status = 0;       // 0 until answered, or when no answer came
  std::string outcome;  // ErrorKind of the transport, "" when answered

  /// "12 PUT sys/step-down a/c-0 -> 204"
  std::string text() const;
};

class BaoClient final : public bao::ApiClient, private bao::Transport {
 public:
  explicit BaoClient(Fleet& fleet)
      : bao::ApiClient(static_cast<bao::Transport&>(*this)),
        fleet_(fleet),
        api_(fleet),
        forever_(fleet.timeline().context()) {}

  /// Asked before each call is sent. Empty: nothing fails.
  void on_call(std::function<BaoFault(const BaoCall&)> hook) { hook_ = std::move(hook); }
  const std::function<BaoFault(const BaoCall&)>& hook() const { return hook_; }
  /// Asked when an answer begins to come piece by piece. Empty: nothing happens to it.
  void on_stream(std::function<StreamFault(const BaoCall&)> hook) {
    stream_hook_ = std::move(hook);
  }
  /// Called after the effect of the call that crashed the caller.
  std::function<void()> on_crash;
  /// Every call so far, in the order of sending.
  const std::vector<BaoCall>& journal() const { return journal_; }
  void clear_journal() { journal_.clear(); }

  bao::Transport& transport() { return *this; }
  /// A request of any kind, for what bao::Client has no function for: "PUT kv/a {...}".
  async::Task<Result<bao::Answer>> request(bao::Request request) {
    return send(std::move(request));
  }

 private:
  async::Task<Result<bao::Answer>> send(bao::Request request) override;
  async::Task<Result<bao::Answer>> upload(bao::Request request,
                                          bao::Stream& body,
                                          std::uint64_t size) override;
  async::Task<Result<bao::StreamedAnswer>> open(bao::Request request) override;
  async::Task<Result<bao::Answer>> deliver(bao::Request request, std::string bytes);
  async::Task<Result<bao::Answer>> exchange(bao::Request request, std::string bytes);
  async::Task<Result<bao::Answer>> ask(ServerApi::Call call);

  Fleet& fleet_;
  ServerApi api_;
  std::function<BaoFault(const BaoCall&)> hook_;
  std::function<StreamFault(const BaoCall&)> stream_hook_;
  std::vector<BaoCall> journal_;
  std::uint64_t calls_ = 0;
  async::Notify forever_;
};

}  // namespace baokeeper::sim
