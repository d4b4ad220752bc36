#include "shared_login.hpp"

#include "../health/active_server.hpp"
#include "../steps.hpp"

#include <utility>

namespace baokeeper::workload {
namespace {

/// A token of an earlier pass may have expired, or a restore may have replaced it.
async::Task<void> drop_dead_token(Pass& pass, bao::Endpoint leader, bao::Token token) {
  const auto alive = co_await pass.services.bao.lookup_self(std::move(leader), std::move(token));
  if (alive.is(ErrorKind::Forbidden)) {
    pass.memory.login.shared.reset();
  }
}

}  // namespace

async::Task<Result<servers::OperatorLogin>> shared_login(Pass& pass,
                                                         bao::Endpoint leader,
                                                         std::uint64_t index) {
  LoginMemory& memory = pass.memory.login;
  if (!pass.login.index_before) {
    pass.login.index_before = index;
    if (memory.shared) {
      co_await drop_dead_token(pass, leader, memory.shared->token);
    }
  }
  if (!memory.shared && !pass.login.failure) {
    auto login = co_await operator_login(pass, std::move(leader));
    if (login) {
      memory.shared = std::move(login).value();
    } else {
      pass.login.failure = login.error();
    }
  }
  if (memory.shared) {
    co_return *memory.shared;
  }
  co_return pass.login.failure.value_or(Error{});
}

void skip_keyring_write(Pass& pass, std::uint64_t index) {
  constexpr std::uint64_t kKeyringEntries = 3;  // the keyring, the root key, and a legacy key's end
  // The next two resyncs see it. Three entries at another time are somebody else's. If those are
  // mistaken for it even so, the keyring still follows, and moves the index again.
  constexpr std::chrono::minutes kEarliest{4};
  constexpr std::chrono::minutes kLatest{11};
  LoginMemory& memory = pass.memory.login;
  const async::Duration passed = pass.services.clock.now() - memory.shared_ended_at;
  if (pass.asked || memory.index_after_shared == 0 || passed < kEarliest || passed > kLatest ||
      index != memory.index_after_shared + kKeyringEntries) {
    return;
  }
  const std::uint64_t before = std::exchange(memory.index_after_shared, 0);
  for (std::uint64_t* read_at : {&pass.memory.access.mounts_index, &pass.memory.raft.votes.index}) {
    *read_at = *read_at == before ? index : *read_at;
  }
}

async::Task<Next> step_end_shared_login(Pass& pass) {
  const SharedLogin used = std::exchange(pass.login, {});
  LoginMemory& memory = pass.memory.login;
  if (!memory.shared || used.keep) {
    co_return Next::Continue;
  }
  servers::OperatorLogin login = std::move(*memory.shared);
  memory.shared.reset();
  const auto leader = active_pod(pass.observe());
  if (login.lease.count() == 0 || !leader) {
    co_return Next::Continue;
  }
  const bao::Endpoint at = pass.endpoint(*leader);
  const auto revoked = co_await pass.services.bao.write_at(
      at, std::move(login.token), "auth/token/revoke-self", kube::Object());
  const auto after = co_await pass.services.bao.leader(at);
  if (!after || revoked.is(ErrorKind::Unknown) || !used.index_before) {
    co_return Next::Continue;
  }
  memory.index_after_shared = after->applied_index;
  memory.shared_ended_at = pass.services.clock.now();
  // Also for a step that had no reason to read, or the two would wake each other for ever.
  for (std::uint64_t* read_at : {&pass.memory.access.mounts_index, &pass.memory.raft.votes.index}) {
    if (*read_at >= *used.index_before) {
      *read_at = after->applied_index;
    }
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
