// A copy may read well and still take no new mount, as with an entry of Vault's plugin catalog. So
// the rehearsal does there what the operator and clients will do on the first day.
#include "steps.hpp"

#include <fmt/format.h>

#include <utility>

namespace baokeeper::mover {
namespace {

constexpr const char* kCopyWrites = "CopyWrites";

/// Requests that build on each other. After the first that fails, no more are sent.
class Trial {
 public:
  Trial(async::Clock& clock, Server server) : clock_(clock), server_(std::move(server)) {}

  /// `what` follows "could not". A body goes with PUT.
  async::Task<Reply> ask(std::string what,
                         std::string verb,
                         std::string path,
                         json::object body = {}) {
    constexpr int kTooManyRequests = 429;
    constexpr int kWaitsForRateLimit = 5;  // Vault's quotas have come along
    Reply reply;
    for (int waits = 0; failure_.empty(); ++waits) {
      auto sending = verb == "PUT"      ? server_.put(path, body)
                     : verb == "DELETE" ? server_.remove(path)
                                        : server_.get(path);
      reply = co_await std::move(sending);
      if (reply.status != kTooManyRequests || waits == kWaitsForRateLimit) {
        expect(reply.ok(), what, inventory::why_unread(reply));
        break;
      }
      co_await clock_.sleep_for(std::chrono::seconds{1});
    }
    co_return reply;
  }

  void expect(bool holds, std::string_view what, std::string_view why) {
    if (!holds && failure_.empty()) {
      failure_ =
          fmt::format("The copy could not {}, so the new cluster could not either: {}.", what, why);
    }
  }

  const std::string& failure() const { return failure_; }

 private:
  async::Clock& clock_;
  Server server_;
  std::string failure_;
};

json::object with(std::string_view key, std::string_view value) { return {{key, value}}; }

async::Task<void> try_engine(Trial& trial) {
  const std::string table = fmt::format("sys/mounts/{}", kTrialName);
  const std::string secret = fmt::format("{}/secret", kTrialName);
  co_await trial.ask("enable a secrets engine", "PUT", table, with("type", "kv"));
  co_await trial.ask("write a secret", "PUT", secret, with("value", "written"));
  const Reply read = co_await trial.ask("read a new secret", "GET", secret);
  trial.expect(
      text_at(read.data(), {"value"}) == "written", "read a new secret", "it has another value");
  co_await trial.ask("disable a secrets engine", "DELETE", table);
}

/// Gives the ID of the entity that the login has made.
async::Task<std::string> try_login(Trial& trial) {
  const std::string table = fmt::format("sys/auth/{}", kTrialName);
  const std::string role = fmt::format("auth/{}/role/trial", kTrialName);
  co_await trial.ask("enable an auth method", "PUT", table, with("type", "approle"));
  co_await trial.ask("write a role", "PUT", role, with("role_id", "trial"));
  const Reply made = co_await trial.ask("make a secret ID", "PUT", role + "/secret-id");
  json::object credentials = with("role_id", "trial");
  credentials["secret_id"] = text_at(made.data(), {"secret_id"});
  const Reply login = co_await trial.ask(
      "log a client in", "PUT", fmt::format("auth/{}/login", kTrialName), std::move(credentials));
  // Where MFA is enforced for every AppRole, asking for it is the right answer.
  trial.expect(!text_at(login.body, {"auth", "client_token"}).empty() ||
                   !object_at(login.body, {"auth", "mfa_requirement"}).empty(),
               "log a client in",
               "the answer has no token");
  co_await trial.ask("disable an auth method", "DELETE", table);
  co_return text_at(login.body, {"auth", "entity_id"});
}

}  // namespace

async::Task<Finding> try_writes(async::Clock& clock, Server copy) {
  Trial trial(clock, copy);
  // An attempt that was interrupted may have left them.
  co_await copy.remove(fmt::format("sys/mounts/{}", kTrialName));
  co_await copy.remove(fmt::format("sys/auth/{}", kTrialName));
  co_await try_engine(trial);
  const std::string entity = co_await try_login(trial);
  if (!entity.empty()) {
    // If this fails, the entity ends with the copy.
    co_await copy.remove("identity/entity/id/" + inventory::escaped(entity));
  }
  if (!trial.failure().empty()) {
    co_return Finding{Finding::Grade::Blocks, kCopyWrites, trial.failure()};
  }
  co_return Finding{
      Finding::Grade::Passed,
      kCopyWrites,
      "The copy took a secrets engine with a secret, and an auth method with a login."};
}

}  // namespace baokeeper::mover
