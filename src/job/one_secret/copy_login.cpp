#include "copy_login.hpp"

#include "../common/input_text.hpp"
#include "kv_client.hpp"

#include "baokeeper/api/one_secret/copy.hpp"
#include "baokeeper/base/root_token.hpp"
#include "baokeeper/kube/object.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::job {
namespace {

constexpr std::chrono::seconds kReaderPatience{30};
constexpr std::chrono::milliseconds kReaderPause{500};

async::Task<Result<kube::Object>> tell_copy(SendRequest send,
                                            bao::Endpoint copy,
                                            std::string verb,
                                            std::string path,
                                            std::string body = {},
                                            bao::Token token = {}) {
  bao::Request request;
  request.at = std::move(copy);
  request.verb = std::move(verb);
  request.path = std::move(path);
  request.token = std::move(token);
  request.body = Sensitive<std::string>(std::move(body));
  request.mutating = true;
  const auto answer = co_await send(std::move(request));
  CO_RETURN_IF_ERROR(answer);
  if (answer->status / 100 != 2) {
    co_return make_error(ErrorKind::ServerError,
                         fmt::format("it answered {}: {}", answer->status, errors_of(*answer)));
  }
  co_return body_of(*answer);
}

async::Task<Result<bao::Token>> generate_root(SendRequest send, ReaderInputs inputs) {
  // A request that was cut off may have left an attempt open.
  const auto cleared = co_await tell_copy(send, inputs.copy, "DELETE", "sys/generate-root/attempt");
  CO_RETURN_IF_ERROR(cleared);
  const auto begun =
      co_await tell_copy(send, inputs.copy, "PUT", "sys/generate-root/attempt", "{}");
  CO_RETURN_IF_ERROR(begun);
  kube::Object share;
  share["key"] = inputs.recovery_key.reveal();
  share["nonce"] = kube::text_at(*begun, {"nonce"});
  const auto ended = co_await tell_copy(
      send, inputs.copy, "PUT", "sys/generate-root/update", kube::json::serialize(share));
  CO_RETURN_IF_ERROR(ended);
  co_return decode_root_token(std::string(kube::text_at(*ended, {"encoded_token"})),
                              kube::text_at(*begun, {"otp"}));
}

Result<Servers> servers_of(const ServerFlags& flags) {
  const auto roots = read_roots(flags);
  RETURN_IF_ERROR(roots);
  return make_servers(flags, *roots);
}

}  // namespace

Result<ReaderInputs> read_copy_inputs(const ReaderFlags& flags) {
  ServerFlags of_copy;
  of_copy.ns = flags.live.ns;
  of_copy.cluster = flags.copy;
  of_copy.servers = 1;
  of_copy.ca_file = flags.copy_ca_file;
  of_copy.server_name = flags.copy_server_name;
  const auto copy = servers_of(of_copy);
  RETURN_IF_ERROR(copy);
  auto key = text_of(flags.recovery_key_file, "--recovery-key-file");
  RETURN_IF_ERROR(key);
  ReaderInputs inputs{{}, copy->begin()->second, Sensitive<std::string>(std::move(key).value())};
  inputs.copy.port = api::kReaderPort;
  return inputs;
}

async::Task<Result<Leader>> find_live_leader(boost::asio::io_context& context,
                                             async::Clock& clock,
                                             bao::Client& client,
                                             ServerFlags live) {
  const auto servers = servers_of(live);
  CO_RETURN_IF_ERROR(servers);
  LeaderSearch search(context, clock, client, *servers);
  co_return co_await search.find(clock.now() + kReaderPatience);
}

async::Task<Result<ReaderInputs>> find_reader_inputs(boost::asio::io_context& context,
                                                     async::Clock& clock,
                                                     bao::Client& client,
                                                     ReaderFlags flags) {
  auto inputs = read_copy_inputs(flags);
  CO_RETURN_IF_ERROR(inputs);
  const auto leader = co_await find_live_leader(context, clock, client, flags.live);
  if (leader.is(ErrorKind::Misconfigured)) {
    co_return leader.error();
  }
  if (!leader.ok()) {
    co_return make_error(ErrorKind::NoLeader,
                         fmt::format("Cluster {} must have a leader, which says what you may "
                                     "read: {}.",
                                     flags.live.cluster,
                                     leader.error().message));
  }
  inputs.value().live = leader->at;
  co_return inputs;
}

async::Task<Result<bao::Token>> enter_copy(async::Clock& clock,
                                           SendRequest send,
                                           ReaderInputs inputs) {
  const auto deadline = clock.now() + kReaderPatience;
  for (;;) {
    auto token = co_await generate_root(send, inputs);
    if (token.ok()) {
      co_return token;
    }
    if (clock.now() >= deadline) {
      co_return make_error(token.error().kind,
                           "The reader cannot log in to the copy: " + token.error().message + ".");
    }
    co_await clock.sleep_for(kReaderPause);
  }
}

async::Task<void> leave_copy(SendRequest send, bao::Endpoint copy, bao::Token token) {
  [[maybe_unused]] const auto revoked = co_await tell_copy(
      std::move(send), std::move(copy), "PUT", "auth/token/revoke-self", "", std::move(token));
}

}  // namespace baokeeper::job
