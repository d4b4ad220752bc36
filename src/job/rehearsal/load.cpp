#include "load.hpp"

#include "../common/sign_in.hpp"
#include "../one_secret/copy_login.hpp"
#include "../restore/restore_graft.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/snapshot/graft.hpp"

#include <utility>

namespace baokeeper::job::rehearsal {
namespace {

using std::chrono::seconds;

constexpr int kTries = 3;
constexpr seconds kBetweenTries{5};
constexpr seconds kStall{120};  // without a byte from the leader
constexpr seconds kSealedForGood{60};
constexpr std::chrono::milliseconds kBetweenLooks{200};

struct Fetched {
  std::unique_ptr<StagedFile> file;
  std::string cluster_id;
};

Error while_doing(std::string_view doing, Error error) {
  error.message = std::string(doing) + ": " + error.message;
  return error;
}

async::Task<Result<Fetched>> fetch(const Examiner& examiner, RehearsalFlags flags) {
  auto login = read_login(flags.login);
  CO_RETURN_IF_ERROR(login);
  auto file = StagedFile::make(flags.scratch);
  CO_RETURN_IF_ERROR(file);
  const auto leader = co_await find_live_leader(
      examiner.context, examiner.clock, examiner.client, flags.reader.live);
  CO_RETURN_IF_ERROR(leader);
  const auto signed_in = co_await sign_in(examiner.clock, examiner.client, leader->at, *login);
  CO_RETURN_IF_ERROR(signed_in);
  const auto source = co_await examiner.client.snapshot(leader->at, signed_in->token);
  CO_RETURN_IF_ERROR(source);
  for (;;) {
    auto reading = (*source)->next();
    const auto piece = co_await async::with_deadline(
        examiner.clock, examiner.clock.now() + kStall, std::move(reading));
    CO_RETURN_IF_ERROR(piece);
    if (piece->empty()) {
      co_return Fetched{std::move(file).value(), leader->health.cluster_id};
    }
    const auto written = (*file)->write(*piece);
    CO_RETURN_IF_ERROR(written);
  }
}

/// A server answers before it has begun to restore. The operator's deadline ends the wait.
async::Task<void> await_data(const Examiner& examiner, bao::Endpoint copy, std::string cluster_id) {
  for (auto open_at = examiner.clock.now(); examiner.clock.now() - open_at < kSealedForGood;) {
    const auto health = co_await examiner.client.health(copy);
    if (health.ok() && health->active() && health->cluster_id == cluster_id) {
      co_return;
    }
    open_at = health.ok() && health->sealed ? open_at : examiner.clock.now();
    co_await examiner.clock.sleep_for(kBetweenLooks);
  }
}

}  // namespace

async::Task<Result<std::string>> load(const Examiner& examiner, RehearsalFlags flags) {
  const auto inputs = read_copy_inputs(flags.reader);
  CO_RETURN_IF_ERROR(inputs);
  const auto token = co_await enter_copy(examiner.clock, examiner.send, *inputs);
  CO_RETURN_IF_ERROR(token);
  const snapshot::Keep keep = [leases = !flags.without_leases](std::string_view key) {
    return snapshot::is_for_rehearsal(key, leases);
  };
  // A change of leader cuts a snapshot short, which only the graft's reading of it shows.
  for (int tries = 1;; ++tries) {
    const auto fetched = co_await fetch(examiner, flags);
    Result<Grafted> grafted = Grafted{};
    if (fetched.ok()) {
      grafted = co_await graft_for(examiner.client, inputs->copy, *token, *fetched->file, keep);
    }
    if (fetched.ok() && grafted.ok()) {
      const auto sent = co_await examiner.client.restore(
          inputs->copy, *token, *grafted->content, grafted->size, true);
      if (!sent.ok()) {
        co_return while_doing("The copy did not take the snapshot", sent.error());
      }
      co_await await_data(examiner, inputs->copy, fetched->cluster_id);
      co_return fetched->cluster_id;
    }
    if (tries == kTries) {
      co_return fetched.ok() ? while_doing("The snapshot does not fit the copy", grafted.error())
                             : while_doing("No snapshot could be taken", fetched.error());
    }
    co_await examiner.clock.sleep_for(kBetweenTries);
  }
}

}  // namespace baokeeper::job::rehearsal
