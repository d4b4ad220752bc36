#include "sim/bao/node/program.hpp"

#include "sim/kube/controllers/sidecar.hpp"

#include "baokeeper/job/peer_action.hpp"
#include "baokeeper/job/restore.hpp"
#include "baokeeper/job/snapshot.hpp"
#include "baokeeper/job/step_down.hpp"
#include "baokeeper/objectstore/problem.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>
#include <filesystem>
#include <vector>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;
using std::chrono::milliseconds;
using std::chrono::seconds;

constexpr auto kProgramStart = milliseconds{50};
constexpr std::string_view kTls = "/etc/bao/tls/ca.crt";

std::vector<std::string> words(const kube::Object& container) {
  std::vector<std::string> found;
  for (const auto* list : {"command", "args"}) {
    for (const auto& word : kube::array_at(container, {list})) {
      found.emplace_back(word.as_string());
    }
  }
  return found;
}

/// "value" of "--name=value"; "" without.
std::string flag(const std::vector<std::string>& line, std::string_view name) {
  const auto start = fmt::format("--{}=", name);
  for (const auto& word : line) {
    if (word.starts_with(start)) {
      return word.substr(start.size());
    }
  }
  return {};
}

bool has(const std::vector<std::string>& line, std::string_view word) {
  return std::ranges::count(line, word) > 0;
}

std::string login_mount_of(const std::vector<std::string>& line) {
  const std::string given = flag(line, "mount");
  return given.empty() ? job::LoginFlags().mount : given;
}

job::StepDownFlags step_down_flags(const std::vector<std::string>& line) {
  job::StepDownFlags flags;
  flags.operation = flag(line, "operation");
  flags.ns = flag(line, "namespace");
  flags.cluster = flag(line, "cluster");
  flags.stateful_set = flag(line, "stateful-set");
  flags.pod = flag(line, "pod");
  flags.role = flag(line, "role");
  flags.mount = login_mount_of(line);
  flags.server_name = flag(line, "server-name");
  flags.tls = !has(line, "--no-tls");
  const auto servers = flag(line, "servers");
  std::from_chars(servers.data(), servers.data() + servers.size(), flags.servers);
  if (const auto timeout = flag(line, "timeout"); !timeout.empty()) {
    flags.timeout = timeout;
  }
  return flags;
}

/// What the kubelet projects into the pod: a token of its ServiceAccount. The one without an
/// audience is for the API server, which knows its callers here without.
async::Task<Result<Sensitive<std::string>>> projected_token(Machine machine, kube::Object pod) {
  kube::Object body;
  for (const auto& volume : kube::array_at(pod, {"spec", "volumes"})) {
    for (const auto& source : kube::array_at(volume.as_object(), {"projected", "sources"})) {
      const auto& token = kube::object_at(source.as_object(), {"serviceAccountToken"});
      if (token.contains("audience")) {
        auto& spec = kube::make_at(body, {"spec"});
        spec["audiences"] = json::array{kube::at(token, {"audience"})};
        spec["expirationSeconds"] = kube::at(token, {"expirationSeconds"});
      }
    }
  }
  kube::Ref account{kube::kServiceAccounts,
                    {kube::key_of(pod).namespace_,
                     std::string(kube::text_at(pod, {"spec", "serviceAccountName"}))}};
  const auto answer = co_await machine.api.post(std::move(account), "token", std::move(body));
  if (!answer.ok()) {
    co_return answer.error();
  }
  co_return Sensitive<std::string>(std::string(kube::text_at(*answer, {"status", "token"})));
}

ProgramEnd end_of(const job::JobResult& result) {
  return {.exit_code = result.succeeded() ? 0 : 2, .message = job::to_termination_message(result)};
}

async::Task<ProgramEnd> step_down(Machine machine,
                                  kube::Object pod,
                                  PodFiles files,
                                  job::StepDownFlags flags) {
  auto asking = projected_token(machine, pod);
  const auto token = co_await std::move(asking);
  if (!token.ok()) {
    co_return end_of(job::bad_input(flags, token.error()));
  }
  const auto ca = files.find(std::string(kTls));
  auto pem = ca == files.end() ? nullptr : std::make_shared<const std::string>(ca->second);
  auto inputs = job::make_inputs(flags, *token, std::move(pem));
  if (!inputs.ok()) {
    co_return end_of(job::bad_input(flags, inputs.error()));
  }
  job::StepDown action(machine.context, machine.clock, machine.bao, std::move(inputs).value());
  co_await action.run();
  co_return end_of(action.result());
}

std::vector<std::string> list(const std::string& text) {
  std::vector<std::string> found;
  for (std::size_t start = 0; !text.empty() && start <= text.size();) {
    const auto end = std::min(text.find(',', start), text.size());
    found.push_back(text.substr(start, end - start));
    start = end + 1;
  }
  return found;
}

job::PeerFlags peer_flags(std::string_view action, const std::vector<std::string>& line) {
  job::PeerFlags flags;
  flags.action = action;
  flags.operation = flag(line, "operation");
  flags.servers.ns = flag(line, "namespace");
  flags.servers.cluster = flag(line, "cluster");
  flags.servers.server_name = flag(line, "server-name");
  flags.servers.tls = !has(line, "--no-tls");
  flags.login.role = flag(line, "role");
  flags.login.mount = login_mount_of(line);
  flags.blue = list(flag(line, "blue"));
  flags.green = list(flag(line, "green"));
  flags.remove = flag(line, "remove");
  if (const auto timeout = flag(line, "timeout"); !timeout.empty()) {
    flags.timeout = timeout;
  }
  const auto threshold = flag(line, "sync-threshold");
  std::from_chars(threshold.data(), threshold.data() + threshold.size(), flags.sync_threshold);
  return flags;
}

async::Task<ProgramEnd> change_peers(Machine machine,
                                     kube::Object pod,
                                     PodFiles files,
                                     job::PeerFlags flags) {
  auto asking = projected_token(machine, pod);
  const auto token = co_await std::move(asking);
  if (!token.ok()) {
    co_return end_of(job::bad_input(flags, token.error()));
  }
  const auto ca = files.find(std::string(kTls));
  auto pem = ca == files.end() ? nullptr : std::make_shared<const std::string>(ca->second);
  job::LoginInputs login{flags.login.mount, flags.login.role, *token};
  auto inputs = job::make_inputs(flags, std::move(login), std::move(pem));
  if (!inputs.ok()) {
    co_return end_of(job::bad_input(flags, inputs.error()));
  }
  job::PeerAction action(machine.context, machine.clock, machine.bao, std::move(inputs).value());
  co_await action.run();
  co_return end_of(action.result());
}

/// The value of a variable of the first container; "" without.
std::string variable(const kube::Object& pod, std::string_view name) {
  for (const auto& entry : kube::array_at(main_container(pod), {"env"})) {
    if (kube::text_at(entry.as_object(), {"name"}) == name) {
      return std::string(kube::text_at(entry.as_object(), {"value"}));
    }
  }
  return {};
}

template <class Number>
void read_number(const std::string& text, Number& number) {
  std::from_chars(text.data(), text.data() + text.size(), number);
}

job::SnapshotFlags snapshot_flags(const kube::Object& pod, const std::vector<std::string>& line) {
  job::SnapshotFlags flags;
  flags.operation = flag(line, "operation");
  flags.type = flag(line, "type");
  flags.key = variable(pod, "BACKUP_KEY");
  flags.origin = variable(pod, "BACKUP_ORIGIN");
  flags.owner = variable(pod, "BACKUP_OWNER");
  flags.former_owners = variable(pod, "BACKUP_FORMER_OWNERS");
  flags.owner_created = variable(pod, "BACKUP_OWNER_CREATED");
  flags.owner_since = variable(pod, "BACKUP_OWNER_SINCE");
  flags.acknowledged = variable(pod, "BACKUP_ACKNOWLEDGED");
  flags.check = variable(pod, "BACKUP_CHECK") == "true";
  flags.store.endpoint = variable(pod, "BACKUP_ENDPOINT");
  flags.peer = variable(pod, "BACKUP_PEER");
  flags.copy_of = variable(pod, "BACKUP_COPY_OF");
  flags.unfollowed_primary_since = variable(pod, "BACKUP_UNFOLLOWED_PRIMARY_SINCE");
  flags.recovery_login = variable(pod, "BACKUP_RECOVERY_LOGIN");
  flags.audit = variable(pod, "BAOKEEPER_AUDIT");
  flags.servers.ns = variable(pod, "CLUSTER_NAMESPACE");
  flags.servers.cluster = variable(pod, "CLUSTER_NAME");
  flags.servers.stateful_set = variable(pod, "STATEFULSET_NAME");
  flags.servers.server_name = flag(line, "server-name");
  flags.servers.tls = !has(line, "--no-tls");
  read_number(variable(pod, "CLUSTER_REPLICAS"), flags.servers.servers);
  flags.login.role = variable(pod, "BACKUP_JWT_AUTH_ROLE");
  flags.login.mount = login_mount_of(line);
  flags.store.bucket = variable(pod, "BACKUP_BUCKET");
  flags.store.path_prefix = variable(pod, "BACKUP_PATH_PREFIX");
  read_number(flag(line, "max-count"), flags.retention_max_count);
  flags.retention_max_age = flag(line, "max-age");
  for (const auto& word : line) {
    if (word.starts_with("--keep=")) {
      flags.keep.push_back(word.substr(7));
    }
  }
  return flags;
}

ProgramEnd end_of(const job::SnapshotReport& report) {
  return {.exit_code = job::exit_code(report.failure),
          .message = job::to_termination_message(report)};
}

async::Task<Result<job::LoginInputs>> login_of(Machine machine,
                                               kube::Object pod,
                                               PodFiles files,
                                               job::LoginFlags flags) {
  if (flags.role.empty()) {
    const auto token = files.find(flags.bao_token_file);
    co_return token == files.end()
        ? Result<job::LoginInputs>(make_error(ErrorKind::Misconfigured, "no token file"))
        : job::LoginInputs{flags.mount, "", Sensitive<std::string>(token->second)};
  }
  auto asking = projected_token(machine, std::move(pod));
  const auto token = co_await std::move(asking);
  if (!token.ok()) {
    co_return token.error();
  }
  co_return job::LoginInputs{flags.mount, flags.role, *token};
}

/// Refuses every call.
class RefusingStore final : public objectstore::Store {
 public:
  explicit RefusingStore(objectstore::Problem problem)
      : error_(objectstore::make_problem(problem, "the store says no")) {}

  async::Task<Result<objectstore::ObjectInfo>> put_stream(std::string,
                                                          objectstore::Content&,
                                                          objectstore::Metadata) override {
    co_return error_;
  }
  async::Task<Result<std::unique_ptr<objectstore::Download>>> get_stream(std::string) override {
    co_return error_;
  }
  async::Task<Result<objectstore::ObjectInfo>> head(std::string) override { co_return error_; }
  async::Task<Result<objectstore::Listing>> list(std::string, std::string) override {
    co_return error_;
  }
  async::Task<Result<Done>> remove(std::string) override { co_return error_; }

 private:
  Error error_;
};

/// There is no bucket named "missing", and a Secret with a key named "wrong" is not accepted.
async::Task<ProgramEnd> snapshot(Machine machine,
                                 kube::Object pod,
                                 PodFiles files,
                                 job::SnapshotFlags flags) {
  auto asking = login_of(machine, pod, files, flags.login);
  auto login = co_await std::move(asking);
  if (flags.check) {
    login = job::LoginInputs{};
  }
  if (!login.ok()) {
    co_return end_of(job::bad_input(flags, login.error()));
  }
  const auto ca = files.find(std::string(kTls));
  auto pem = ca == files.end() ? nullptr : std::make_shared<const std::string>(ca->second);
  auto inputs = job::make_inputs(
      flags, std::move(login).value(), std::move(pem), std::string(kube::uid_of(pod)));
  if (!inputs.ok()) {
    co_return end_of(job::bad_input(flags, inputs.error()));
  }
  const bool is_wrong = files.contains(flags.store.credentials_dir + "/wrong");
  RefusingStore refusing(is_wrong ? objectstore::Problem::CredentialsRefused
                                  : objectstore::Problem::BucketMissing);
  objectstore::Store* store = machine.objects;
  if (is_wrong || flags.store.bucket == "missing") {
    store = &refusing;
  }
  job::Snapshot action(
      machine.context, machine.clock, machine.bao, *store, std::move(inputs).value());
  co_await action.run();
  co_return end_of(action.report());
}

job::RestoreFlags restore_flags(const kube::Object& pod, const std::vector<std::string>& line) {
  const auto common = snapshot_flags(pod, line);
  job::RestoreFlags flags;
  flags.operation = variable(pod, "RESTORE_REQUEST_UID");
  flags.request = variable(pod, "RESTORE_REQUEST_NAME");
  flags.servers = common.servers;
  flags.login = common.login;
  flags.key = variable(pod, "RESTORE_KEY");
  flags.store = common.store;
  flags.select = flag(line, "select");
  flags.before = flag(line, "before");
  flags.peer = variable(pod, "RESTORE_PEER");
  flags.own = variable(pod, "RESTORE_OWN");
  flags.own_prefix = variable(pod, "RESTORE_OWN_PATH_PREFIX");
  flags.ignore_newer = variable(pod, "RESTORE_IGNORE_NEWER");
  flags.expected_since = variable(pod, "RESTORE_EXPECTED_SINCE");
  flags.seal_keys = variable(pod, "RESTORE_SEAL_KEYS");
  read_number(variable(pod, "RESTORE_VOLUME_SIZE"), flags.volume_size);
  flags.audit = variable(pod, "BAOKEEPER_AUDIT");
  flags.expected_digest = flag(line, "expected-digest");
  read_number(flag(line, "expected-size"), flags.expected_size);
  flags.expected_cluster_id = flag(line, "expected-cluster-id");
  flags.expected_version = flag(line, "expected-version");
  flags.force = variable(pod, "RESTORE_FORCE") == "true";
  flags.refuses_copies = variable(pod, "RESTORE_REFUSES_COPIES") == "true";
  flags.deadline = variable(pod, "RESTORE_PREPARATION_DEADLINE");
  flags.pod_name = kube::key_of(pod).name;
  flags.pod_uid = kube::uid_of(pod);
  flags.scratch = std::filesystem::temp_directory_path().string();
  return flags;
}

ProgramEnd end_of(const job::RestoreReport& report) {
  return {.exit_code = job::exit_code(report.failure),
          .message = job::to_termination_message(report)};
}

async::Task<ProgramEnd> restore(Machine machine,
                                kube::Object pod,
                                PodFiles files,
                                job::RestoreFlags flags) {
  auto logging_in = login_of(machine, std::move(pod), files, flags.login);
  auto login = co_await std::move(logging_in);
  if (!login.ok()) {
    co_return end_of(job::bad_input(flags, login.error()));
  }
  const auto ca = files.find(std::string(kTls));
  auto pem = ca == files.end() ? nullptr : std::make_shared<const std::string>(ca->second);
  auto inputs = job::make_inputs(flags, std::move(login).value(), std::move(pem));
  if (!inputs.ok()) {
    co_return end_of(job::bad_input(flags, inputs.error()));
  }
  const auto tell = [](const job::RestoreReport&) { return true; };
  job::Restore action(machine.context,
                      machine.clock,
                      machine.bao,
                      *machine.objects,
                      machine.api,
                      std::move(inputs).value(),
                      tell);
  co_await action.run();
  co_return end_of(action.report());
}

/// An image with "distroless" in its name has nothing but `bao`. Our program is there only where an
/// init container has copied it.
bool lacks_program(const kube::Object& pod, const std::string& program) {
  const auto copies_it = [&program](const json::value& container) {
    return flag(words(container.as_object()), "copy-to") == program;
  };
  const auto image = kube::text_at(main_container(pod), {"image"});
  return image.find("distroless") != std::string_view::npos && program != "bao" &&
         std::ranges::none_of(kube::array_at(pod, {"spec", "initContainers"}), copies_it);
}

}  // namespace

async::Task<ProgramEnd> run_program(Machine machine, kube::Object pod, PodFiles files) {
  const auto line = words(main_container(pod));
  co_await machine.clock.sleep_for(kProgramStart);
  if (!line.empty() && lacks_program(pod, line.front())) {
    co_return ProgramEnd{
        .exit_code = 128,
        .message = fmt::format("exec: \"{}\": executable file not found in $PATH", line.front())};
  }
  if ((has(line, "pod") && has(line, "canary")) || (has(line, "job") && has(line, "idle"))) {
    co_await machine.clock.sleep_until(async::TimePoint::max());
  }
  if (has(line, "job") && has(line, "step-down")) {
    auto running = step_down(machine, std::move(pod), std::move(files), step_down_flags(line));
    co_return co_await std::move(running);
  }
  for (const auto action : job::kPeerActions) {
    if (has(line, "job") && has(line, action)) {
      auto flags = peer_flags(action, line);
      auto running = change_peers(machine, std::move(pod), std::move(files), std::move(flags));
      co_return co_await std::move(running);
    }
  }
  if (has(line, "job") && has(line, "snapshot") && machine.objects != nullptr) {
    auto flags = snapshot_flags(pod, line);
    auto running = snapshot(machine, std::move(pod), std::move(files), std::move(flags));
    co_return co_await std::move(running);
  }
  if (has(line, "job") && has(line, "restore") && machine.objects != nullptr) {
    auto flags = restore_flags(pod, line);
    auto running = restore(machine, std::move(pod), std::move(files), std::move(flags));
    co_return co_await std::move(running);
  }
  const bool told_version =
      has(line, "bao") && has(line, "version") && flag(line, "output") == "/dev/termination-log";
  if (told_version || (!line.empty() && line.back().find("bao version") != std::string::npos)) {
    co_return ProgramEnd{.exit_code = 0,
                         .message = fmt::format("OpenBao v{} (simulated)\n", machine.version)};
  }
  auto time = seconds{1};
  if (line.size() == 2 && line.front() == "/bin/sleep") {
    time = seconds{std::stoi(line.back())};
  }
  co_await machine.clock.sleep_for(time);
  const bool fails = !line.empty() && line.front() == "/bin/false";
  co_return ProgramEnd{.exit_code = fails ? 1 : 0, .message = {}};
}

}  // namespace baokeeper::sim
