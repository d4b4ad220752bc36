#include "leader_search.hpp"

#include "baokeeper/async/deadline.hpp"
#include "baokeeper/async/task_group.hpp"

#include <algorithm>

namespace baokeeper::job {
namespace {

using std::chrono::seconds;

constexpr seconds kSearchLook{5};                       // one question
constexpr std::chrono::milliseconds kAfterLeader{500};  // for the other answers
constexpr seconds kFirstSearchPause{1};
constexpr seconds kLongestSearchPause{8};

Error no_leader(baokeeper::Reason reason, std::string message) {
  return make_error(ErrorKind::NoLeader, std::move(message), std::move(reason));
}

}  // namespace

async::Task<Result<Leader>> LeaderSearch::find(async::TimePoint deadline) {
  Result<Leader> found;
  for (auto pause = kFirstSearchPause;; pause = std::min(pause * 2, kLongestSearchPause)) {
    found = co_await ask_everyone();
    if (found.ok() || clock_.now() + pause >= deadline) {
      co_return found;
    }
    co_await clock_.sleep_for(pause);
  }
}

async::Task<Result<bao::Health>> LeaderSearch::look(bao::Endpoint at) {
  auto asking = client_.health(at);
  auto health =
      co_await async::with_deadline(clock_, clock_.now() + kSearchLook, std::move(asking));
  if (!health.ok()) {
    co_return health;
  }
  if (!health->active()) {
    co_return no_leader("NoLeader", at.text() + " does not say that it is active");
  }
  auto confirming = confirm(std::move(at), std::move(*health));
  health = co_await std::move(confirming);
  co_return health;
}

async::Task<Result<bao::Health>> LeaderSearch::confirm(bao::Endpoint at, bao::Health health) {
  auto asking = client_.leader(at);
  const auto leader =
      co_await async::with_deadline(clock_, clock_.now() + kSearchLook, std::move(asking));
  CO_RETURN_IF_ERROR(leader);
  if (!leader->is_self) {
    co_return no_leader("NoLeader", at.text() + " is active, but does not lead");
  }
  co_return health;
}

async::Task<Result<Leader>> LeaderSearch::ask_everyone() {
  Answers answers;
  async::Notify answered(context_);
  async::TaskGroup questions(context_);
  for (const auto& [pod, at] : servers_) {
    questions.spawn("ask " + pod, ask(pod, answers, answered));
  }
  auto joining = await_answers(answers, answered);
  co_await questions.close_after(std::move(joining));
  Result<Leader> found = nobody(answers);
  for (const auto& [pod, health] : answers) {
    if (!health.ok() || !health->active()) {
      continue;
    }
    if (found.ok()) {
      co_return no_leader("TwoLeaders",
                          "the servers " + found->pod + " and " + pod + " both say that they lead");
    }
    found = Leader{pod, servers_.at(pod), *health};
  }
  co_return found;
}

// Of a server that is not active, its health all the same: it tells why.
async::Task<void> LeaderSearch::ask(std::string pod, Answers& answers, async::Notify& answered) {
  auto asking = client_.health(servers_.at(pod));
  auto answer =
      co_await async::with_deadline(clock_, clock_.now() + kSearchLook, std::move(asking));
  if (answer.ok() && answer->active()) {
    auto confirming = confirm(servers_.at(pod), *answer);
    answer = co_await std::move(confirming);
  }
  answers.emplace(std::move(pod), std::move(answer));
  answered.notify_all();
}

async::Task<void> LeaderSearch::await_answers(const Answers& answers, async::Notify& answered) {
  const auto leads = [](const auto& entry) { return entry.second.ok() && entry.second->active(); };
  while (answers.size() < servers_.size() && std::ranges::none_of(answers, leads)) {
    co_await answered.wait();
  }
  const async::TimePoint end = clock_.now() + kAfterLeader;
  for (bool in_time = true; in_time && answers.size() < servers_.size();) {
    in_time = co_await answered.wait_until(clock_, end);
  }
}

Error LeaderSearch::nobody(const Answers& answers) {
  const auto count = std::to_string(answers.size());
  const auto silent = [](const auto& entry) {
    return !entry.second.ok() && entry.second.error().kind != ErrorKind::NoLeader;
  };
  const auto sealed = [](const auto& entry) { return entry.second.ok() && entry.second->sealed; };
  if (std::ranges::all_of(answers, silent)) {
    return no_leader(
        "ServersUnreachable",
        "none of the " + count + " servers answers: " + answers.begin()->second.error().message);
  }
  if (std::ranges::all_of(answers, [&](const auto& one) { return silent(one) || sealed(one); })) {
    return no_leader("ServersSealed", "every server that answers is sealed. Unseal them");
  }
  return no_leader(
      "NoLeader",
      "none of the " + count + " servers leads. If that lasts, check why there is no quorum");
}

}  // namespace baokeeper::job
