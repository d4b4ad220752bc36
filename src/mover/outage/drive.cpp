// The process of an outage. A lock on a file keeps it the only one, and shows whether it still
// runs.
#include "../vault/snapshots.hpp"
#include "outage.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"
#include "baokeeper/kube/http_api.hpp"

#include <charconv>
#include <fcntl.h>
#include <unistd.h>

namespace baokeeper::mover {
namespace {

namespace stage = api::outage;

constexpr std::string_view kStateNote = "outage.json";
constexpr std::string_view kAnswerNote = "answer.json";
constexpr std::chrono::milliseconds kLookPause{50};

int open_lock(const std::string& directory) {
  return ::open((directory + "/outage.lock").c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600);
}

struct flock whole_file() {
  struct flock lock{};
  lock.l_type = F_WRLCK;
  return lock;
}

bool is_driven(const Tools& tools) {
  const int file = open_lock(tools.directory);
  auto lock = whole_file();
  const bool held = ::fcntl(file, F_OFD_GETLK, &lock) == 0 && lock.l_type != F_UNLCK;
  ::close(file);
  return held;
}

kube::Config config_of(const json::object& given) {
  const kube::Environment environment = kube::process_environment();
  const std::string port = environment("KUBERNETES_SERVICE_PORT");
  kube::Config config;
  config.address = environment("KUBERNETES_SERVICE_HOST");
  std::from_chars(port.data(), port.data() + port.size(), config.port);
  config.certificates.ca_file = "/kubernetes/ca.crt";
  config.token = Sensitive<std::string>(std::string(text_at(given, {"token"})));
  return config;
}

async::Task<void> do_task(Outage& outage) {
  const std::string task(text_at(outage.order, {"task"}));
  auto work = task == "vault"   ? switch_from_vault(outage)
              : task == "files" ? switch_to_interim(outage)
                                : revive_old_servers(outage);
  const auto done = co_await std::move(work);
  const std::string reached(text_at(outage.state, {"stage"}));
  if (!done) {
    const std::string before(text_at(outage.state, {"why"}));
    outage.state["why"] = before + (before.empty() ? "" : " ") + done.error().message;
    report(outage, reached == stage::kPreparing ? stage::kUnchanged : reached);
  }
  for (const auto& one : array_at(outage.order, {"kubernetes", "bindings"})) {
    const kube::Ref binding{kube::kRoleBindings, kube::key_of(one.as_object())};
    static_cast<void>(co_await outage.api.remove(binding, {}));  // the token also expires
  }
}

}  // namespace

Detached detach_outage(const std::string& directory) {
  const int file = open_lock(directory);
  auto lock = whole_file();
  if (::fcntl(file, F_OFD_SETLK, &lock) != 0) {
    return Detached::Caller;
  }
  // The child has the lock from here on, so the caller's answer never comes before it is held.
  if (::fork() != 0) {
    return Detached::Caller;
  }
  ::setsid();
  const int nowhere = ::open("/dev/null", O_RDWR | O_CLOEXEC);
  for (const int stream : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) {
    ::dup2(nowhere, stream);
  }
  return Detached::Driver;
}

void report(Outage& outage, std::string_view stage, std::string_view words) {
  outage.state["stage"] = stage;
  if (!words.empty()) {
    outage.state["words"].as_array().emplace_back(words);
  }
  // Clients wait, so it goes on without a listener.
  static_cast<void>(write_note(outage.tools, kStateNote, outage.state));
}

void turn_back(Outage& outage, const Error& why) {
  outage.state["why"] = why.message;
  report(outage, stage::kGoingBack, why.message + " The mover pod goes back to the old servers.");
}

bool has_answered(const Outage& outage, std::string_view answer) {
  const json::object note = read_note(outage.tools, kAnswerNote);
  return text_at(note, {"run"}) == text_at(outage.order, {"run"}) &&
         text_at(note, {"answer"}) == answer;
}

async::TimePoint in_seconds(const Outage& outage, std::int64_t seconds) {
  return outage.tools.clock.now() + std::chrono::seconds(seconds);
}

async::Task<Result<Done>> pause_until(Outage& outage, async::TimePoint end, std::string overdue) {
  const std::string_view reached = text_at(outage.state, {"stage"});
  if (reached != stage::kGoingBack && has_answered(outage, stage::kGoBack)) {
    co_return make_error(ErrorKind::Cancelled, "The switch was called off.");
  }
  if (outage.tools.clock.now() >= end) {
    co_return make_error(ErrorKind::Timeout, std::move(overdue));
  }
  co_await outage.tools.clock.sleep_for(kLookPause);
  co_return Done{};
}

StepResult drive_outage(Tools& tools, json::object order) {
  const std::string run(text_at(order, {"run"}));
  if (text_at(read_note(tools, kStateNote), {"run"}) == run) {
    co_return json::object();
  }
  json::object state{{"run", run}, {"task", text_at(order, {"task"})}, {"words", json::array()}};
  const json::object given = object_at(order, {"kubernetes"});
  kube::serve_api_group(text_at(given, {"group"}));
  net::HttpClient http(tools.context, tools.clock, kube::api_server_limits());
  // One request that gets lost must not take a third of the outage.
  const auto api = kube::HttpApi::open(
      tools.clock, http, config_of(given), {.request_timeout = std::chrono::seconds(5)});
  if (!api) {
    state["stage"] = stage::kUnchanged;
    state["why"] = "The mover pod cannot ask Kubernetes: " + api.error().message + ".";
    static_cast<void>(write_note(tools, kStateNote, state));
    co_return api.error();
  }
  Outage outage{tools, **api, std::move(order), std::move(state)};
  report(outage, stage::kPreparing);
  co_await do_task(outage);
  co_return json::object();
}

StepResult describe_outage(Tools& tools, json::object order) {
  if (order.contains("answer")) {
    const auto written = write_note(tools, kAnswerNote, order);
    CO_RETURN_IF_ERROR(written);
  }
  const bool running = is_driven(tools);  // first: once it has ended, its state is the last one
  json::object state = read_note(tools, kStateNote);
  state["running"] = running;
  co_return state;
}

}  // namespace baokeeper::mover
