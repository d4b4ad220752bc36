#include "sim/bao/node/pod_worker.hpp"

#include "sim/bao/audit.hpp"
#include "sim/bao/node/audit_entry.hpp"
#include "sim/bao/node/examiner.hpp"
#include "sim/bao/node/isolation.hpp"
#include "sim/bao/node/nodes.hpp"
#include "sim/bao/node/probe_schedule.hpp"
#include "sim/bao/node/volume_program.hpp"
#include "sim/kube/controllers/job_controller.hpp"
#include "sim/kube/controllers/sidecar.hpp"

#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/hash.hpp"
#include "baokeeper/base/quantity.hpp"
#include "baokeeper/base/server_report.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;
using std::chrono::seconds;

constexpr std::string_view kServerContainer = "openbao";
constexpr auto kFirstBackOff = seconds{10};
constexpr auto kBackOffLimit = seconds{300};
constexpr auto kCalm = std::chrono::minutes{10};
// From `baokeeper pod render` on, of a server that had data, or had to wait for its name.
constexpr auto kHold = seconds{12};
// After which a kubelet looks at a ConfigMap again although nothing happened to the pod.
constexpr auto kSyncPeriod = seconds{60};
// Of a pod that was deleted by force: it still gets a TERM.
constexpr auto kForcedGrace = seconds{2};
constexpr auto kTimeToFill = seconds{1};

std::string replaced(std::string text, std::string_view from, std::string_view to) {
  for (auto at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size())) {
    text.replace(at, from.size(), to);
  }
  return text;
}

constexpr std::string_view kAuthority = "/etc/bao/tls/ca.crt";

/// "" where it cannot be read.
async::Task<std::string> read_authority(kube::Api& api, kube::Object pod, std::string container) {
  auto reading = read_pod_files(api, std::move(pod), std::move(container));
  const auto files = co_await std::move(reading);
  const auto found = files.ok() ? files->find(std::string(kAuthority)) : PodFiles::const_iterator{};
  co_return files.ok() && found != files->end() ? found->second : std::string();
}

}  // namespace

PodWorker::PodWorker(Kubelet& kubelet, kube::Object pod)
    : kubelet_(kubelet), pod_(std::move(pod)), changed_(kubelet.context_) {
  const auto& containers = kube::array_at(pod_, {"spec", "containers"});
  container_ = !container_of(pod_, kServerContainer).empty() || containers.empty()
                   ? std::string(kServerContainer)
                   : std::string(kube::text_at(main_container(pod_), {"name"}));
}

void PodWorker::update(kube::Object pod) {
  if (is_silent()) {
    unheard_ = std::move(pod);
    return;
  }
  pod_ = std::move(pod);
  wake();
}

// On a node that is cut off a Job runs on. Any other pod may get a successor of its name, and the
// simulation has room for only one of the two.
void PodWorker::gone() {
  unheard_gone_ = is_silent() && !kubelet_.nodes->is_off(node_) &&
                  !controlling(kube::kJobs, pod_).key.name.empty();
  gone_ = !unheard_gone_;
  wake();
}

void PodWorker::node_changed() {
  if (kubelet_.nodes->is_off(node_)) {
    powered_off_ = true;
    kubelet_.fleet_.kill(key());
  }
  kubelet_.fleet_.isolate(key(), kubelet_.nodes->is_cut_off(node_) ? node_ : "");
  if (!is_silent()) {
    pod_ = std::exchange(unheard_, std::nullopt).value_or(pod_);
    gone_ = gone_ || unheard_gone_;
    if (kube::text_at(pod_, {"status", "phase"}) == "Running") {
      state_.ready_since = kubelet_.clock_.wall_now();
      published_.clear();  // others may have written to it
    }
  }
  wake();
}

bool PodWorker::is_silent() const {
  return kubelet_.nodes != nullptr && kubelet_.nodes->is_silent(node_);
}

async::Task<void> PodWorker::await_node() {
  while (is_silent() && !gone_) {
    woken_ = false;
    co_await wait_until(async::TimePoint::max());
  }
}

// A kubelet restarts containers without the API server.
async::Task<void> PodWorker::await_power() {
  while (is_silent() && kubelet_.nodes->is_cut_off(node_) && !gone_) {
    woken_ = false;
    co_await wait_until(async::TimePoint::max());
  }
}

void PodWorker::wake() {
  woken_ = true;
  changed_.notify_all();
}

async::Task<void> PodWorker::run(std::shared_ptr<PodWorker> self) {
  auto life = self->live();
  co_await std::move(life);
  const auto key = self->key();
  const std::string uid(kube::uid_of(self->pod_));
  self->kubelet_.ended(key, uid);
}

async::Task<void> PodWorker::live() {
  co_await bind();
  co_await await_node();
  co_await mount();
  if (container_ == kServerContainer) {
    co_await serve();
  } else {
    co_await run_other();
  }
  co_await finish();
}

bool Kubelet::has_room(const kube::Object& pod) const {
  const std::string name = kube::key_of(pod).name;
  const auto left = std::ranges::find_if(room, [&name](const auto& entry) {
    const std::string& pods = entry.first;
    return pods.ends_with('*') ? name.starts_with(pods.substr(0, pods.size() - 1)) : name == pods;
  });
  double asked = 0;
  for (const auto& entry : kube::array_at(pod, {"spec", "containers"})) {
    const auto memory =
        parse_quantity(kube::text_at(entry.as_object(), {"resources", "requests", "memory"}));
    asked += memory.ok() ? *memory : 0;
  }
  return left == room.end() || asked <= parse_quantity(left->second).value();
}

bool PodWorker::fits() const {
  return !kubelet_.unschedulable.contains(kube::key_of(pod_).name) && kubelet_.has_room(pod_);
}

bool PodWorker::runs_out_of_memory(const std::map<std::string, std::string>& needs) const {
  const auto needed = needs.find(kube::key_of(pod_).name);
  const auto limit = parse_quantity(
      kube::text_at(container_of(pod_, container_), {"resources", "limits", "memory"}));
  return needed != needs.end() && limit.ok() && *limit < parse_quantity(needed->second).value();
}

// Schedules the pod once its claim is there to stay.
async::Task<void> PodWorker::bind() {
  node_ = std::string(kube::text_at(pod_, {"spec", "nodeName"}));
  while (node_.empty() && !stopping()) {
    if (!fits()) {
      state_.scheduled = false;
      state_.unschedulable = "0/3 nodes are available: 3 Insufficient memory.";
      co_await publish();
      co_await pause(kubelet_.options_.retry);
      continue;
    }
    if (kubelet_.awaits_volume(pod_)) {
      state_.scheduled = false;
      state_.unschedulable =
          "0/3 nodes are available: pod has unbound immediate PersistentVolumeClaims.";
      co_await publish();
      co_await pause(kubelet_.options_.retry);
      continue;
    }
    auto finding = find_pod_claim(kubelet_.api_, pod_);
    const auto claim = co_await std::move(finding);
    state_.scheduled = claim.ok();
    if (!claim.ok()) {
      state_.unschedulable = claim.error().message;
      co_await publish();
      co_await pause(kubelet_.options_.retry);
      continue;
    }
    const auto node = kubelet_.node_for(kube::key_of(pod_).name);
    if (kubelet_.nodes != nullptr && !kubelet_.nodes->empty()) {
      const auto chosen = kubelet_.nodes->schedule(pod_, node);
      state_.scheduled = chosen.ok();
      if (chosen.ok()) {
        node_ = *chosen;
        co_return;
      }
      state_.unschedulable = chosen.error().message;
      co_await publish();
      co_await pause(kubelet_.options_.retry);
      continue;
    }
    kube::Object patch{{"spec", json::object{{"nodeName", node}}}};
    const auto bound = co_await kubelet_.api_.merge_patch(ref(), patch, kube::WriteOptions{});
    if (bound.ok()) {
      node_ = node;
    } else {
      co_await pause(kubelet_.options_.retry);
    }
  }
}

// Makes the sandbox and reads the volumes; what is missing is waited for.
async::Task<void> PodWorker::mount() {
  if (stopping()) {
    co_return;
  }
  state_.start_time = state_.ready_since = kubelet_.clock_.wall_now();
  state_.node_address = "192.168.0." + node_.substr(node_.find('-') + 1);
  state_.container.image = wanted_image();
  co_await publish();
  co_await pause(kubelet_.options_.container_start);
  while (!stopping()) {
    auto finding = find_pod_claim(kubelet_.api_, pod_);
    const auto claim = co_await std::move(finding);
    auto reading = read_pod_files(kubelet_.api_, pod_, container_, &kubelet_.known_at(node_));
    const auto files = co_await std::move(reading);
    if (claim.ok() && files.ok()) {
      files_ = *files;
      data_ = claim->empty() ? std::make_shared<DataDirectory>() : kubelet_.directory(*claim);
      state_.address = kubelet_.next_address();
      co_await await_name();
      if (stopping()) {
        co_return;
      }
      state_.isolation = co_await check_isolation(kubelet_.api_, pod_);
      state_.initialized = true;
      state_.report.data_directory_empty = !data_->used;
      state_.report.tells_room = state_.report.watches = !kubelet_.earlier_release;
      state_.report.config_hash = sha256_hex(file_of("/etc/bao/config/config.hcl"));
      co_return;
    }
    state_.container.waiting_message = claim.ok() ? files.error().message : claim.error().message;
    co_await publish();
    co_await pause(kubelet_.options_.retry);
  }
}

Naming PodWorker::naming() const {
  return naming_of(file_of("/etc/bao/members/members"), kube::key_of(pod_).name);
}

// What `baokeeper pod render` does before a server may start.
async::Task<void> PodWorker::await_name() {
  bool asks = false;
  for (const auto& element : kube::array_at(pod_, {"spec", "initContainers"})) {
    for (const auto& word : kube::array_at(element.as_object(), {"args"})) {
      asks = asks || (word.is_string() && word.get_string().starts_with("--members="));
    }
  }
  const bool waits = asks && !data_->used && naming() == Naming::None;
  state_.waits_for_name = waits;
  while (state_.waits_for_name && !stopping()) {
    co_await publish();
    woken_ = false;
    co_await wait_until(kubelet_.clock_.now() + kSyncPeriod);
    auto reading = read_pod_files(kubelet_.api_, pod_, container_, &kubelet_.known_at(node_));
    const auto files = co_await std::move(reading);
    if (files.ok()) {
      files_ = *files;
    }
    state_.waits_for_name = naming() == Naming::None;
  }
  if (asks && (data_->used || waits)) {
    held_until_ = kubelet_.clock_.now() + kHold;
  }
}

// What `baokeeper pod run` does before it starts the server.
async::Task<void> PodWorker::await_turn() {
  while (!data_->used && naming() == Naming::Later && !stopping()) {
    state_.phase = "Running";
    state_.container.waiting.clear();
    state_.container.waiting_message.clear();
    state_.container.image = wanted_image();
    kubelet_.fleet_.refuse(state_.address);
    if (!std::exchange(awaited_, true)) {
      state_.container.started_at = kubelet_.clock_.wall_now();
    }
    woken_ = false;
    co_await publish();
    co_await wait_until(kubelet_.clock_.now() + kSyncPeriod);
    auto reading = read_pod_files(kubelet_.api_, pod_, container_, &kubelet_.known_at(node_));
    const auto files = co_await std::move(reading);
    if (files.ok()) {
      files_ = *files;
    }
  }
}

async::Task<void> PodWorker::serve() {
  while (!stopping()) {
    const auto image = co_await pull();
    if (image.empty()) {
      continue;
    }
    co_await await_turn();
    co_await pause(watchdog_.sits_out_until - kubelet_.clock_.now());
    co_await await_power();
    if (stopping() || wanted_image() != image) {
      continue;
    }
    auto& server = start(image);
    co_await attend(server);
    const bool crashed = !stopping() && wanted_image() == image;
    if (crashed) {
      co_await back_off();
    } else {
      quick_restarts_ = 1;  // the kubelet counts the restart for another image as the first
    }
  }
}

// Gives the image to start, or "" when there is none yet: asked again.
async::Task<std::string> PodWorker::pull() {
  woken_ = false;
  const auto image = wanted_image();
  const auto duration = kubelet_.images_.pull_time(node_, image, kubelet_.clock_.now());
  if (!duration) {
    state_.container.waiting = "ErrImagePull";
    state_.container.waiting_message = "failed to pull " + image;
    co_await publish();
    co_await wait_until(kubelet_.clock_.now() + kFirstBackOff);
    co_return "";
  }
  if (*duration > async::Duration::zero()) {
    co_await publish();
    co_await pause(*duration);
  }
  co_await await_power();
  kubelet_.images_.pulled(node_, image);
  co_return stopping() || wanted_image() != image ? "" : image;
}

Server& PodWorker::start(const std::string& image) {
  const auto name = kube::key_of(pod_);
  const auto cluster = kube::label_of(pod_, "openbao.org/cluster");
  const std::string subdomain(kube::text_at(pod_, {"spec", "subdomain"}));
  ServerSpec spec{.key = key(), .address = state_.address};
  spec.cluster = name.namespace_ + "/" + std::string(cluster);
  for (const auto* suffix : {"", ".cluster.local"}) {
    spec.names.push_back(
        fmt::format("{}.{}.{}.svc{}", name.name, subdomain, name.namespace_, suffix));
  }
  spec.version = kubelet_.version_of(image);
  spec.data = data_;
  spec.config = config_text() + directories_line(container_of(pod_, container_));
  const auto config = read_server_config(spec.config);
  if (config.ok()) {
    spec.seal_key = file_of(config->current_key_file);
    spec.previous_key = file_of(config->previous_key_file);
  }
  spec.ca_pem = file_of(std::string(kAuthority));
  spec.renewed_ca = [&api = kubelet_.api_, pod = pod_, container = container_] {
    return read_authority(api, pod, container);
  };
  spec.discover = [&kubelet = kubelet_](const std::string& text) { return kubelet.discover(text); };

  data_->used = true;
  state_.phase = "Running";
  auto& container = state_.container;
  container.waiting.clear();
  container.waiting_message.clear();
  container.image = image;
  if (!std::exchange(awaited_, false)) {
    container.started_at = kubelet_.clock_.wall_now();
  }
  container.started = container.ready = false;
  container_started_ = healthy_since_ = kubelet_.clock_.now();
  startup_probe_at_.reset();
  healthy_ = false;
  return kubelet_.fleet_.start(std::move(spec));
}

bool PodWorker::is_asked_to_restart(const Server& server) const {
  const auto asked = time_of_answer(kube::annotation_of(pod_, kRestartAnnotation),
                                    kube::annotation_of(pod_, kStaleCacheAnnotation));
  return server.stale_cache && !kubelet_.earlier_release && asked &&
         kubelet_.clock_.wall_now() - *asked <= kRestartLasts;
}

// Until the server has exited: by itself, or because the pod stops or wants another image.
async::Task<void> PodWorker::attend(Server& server) {
  const auto incarnation = server.incarnation;
  const auto image = wanted_image();
  std::optional<async::TimePoint> kill_at;
  while (server.process != Server::Process::Exited && server.incarnation == incarnation) {
    woken_ = false;
    if (!kill_at && (stopping() || wanted_image() != image || is_asked_to_restart(server))) {
      const auto grace =
          seconds(kube::number_at(pod_, {"spec", "terminationGracePeriodSeconds"}, 30));
      kill_at = kubelet_.clock_.now() + (gone_ ? kForcedGrace : grace);
      kubelet_.fleet_.terminate(key());
    }
    if (kill_at && gone_) {
      kill_at = std::min(*kill_at, kubelet_.clock_.now() + kForcedGrace);
    }
    if (kill_at && *kill_at <= kubelet_.clock_.now()) {
      kubelet_.fleet_.kill(key());
      continue;
    }
    const auto full_at = container_started_ + kTimeToFill;
    const bool fills = runs_out_of_memory(kubelet_.needed);
    const bool leads = Fleet::is_active(server);
    if ((fills && full_at <= kubelet_.clock_.now()) ||
        (leads && runs_out_of_memory(kubelet_.needed_to_lead))) {
      out_of_memory_ = true;
      kubelet_.fleet_.kill(key());
      continue;
    }
    const auto next_look = co_await watch(server, kill_at.has_value());
    if (server.process == Server::Process::Exited) {
      continue;
    }
    auto next = std::min(next_look, fills ? std::min(full_at, probe(server)) : probe(server));
    const auto next_label = co_await publish_labels(server);
    next = std::min(next, next_label);
    co_await publish_report(server);
    co_await publish();
    next = kill_at ? std::min(next, *kill_at) : next;
    co_await wait_until(next);
  }
  record_exit(server);
  co_await publish();
}

async::Task<async::TimePoint> PodWorker::watch(Server& server, bool ending) {
  if (!state_.report.watches) {
    co_return async::TimePoint::max();
  }
  if (server.hang != Server::Hang::None) {
    auto reading = read_pod_files(kubelet_.api_, pod_, container_, &kubelet_.known_at(node_));
    const auto files = co_await std::move(reading);
    files_ = files.ok() ? *files : files_;
  }
  const bool may_kill = file_of("/etc/bao/members/" + std::string(kHungLeaderKey)) != kOnlyReport;
  co_return watchdog_.look(kubelet_.fleet_, server, may_kill, ending);
}

// Sets started and ready as the probes would; gives when they would say something else.
async::TimePoint PodWorker::probe(const Server& server) {
  const auto now = kubelet_.clock_.now();
  const auto& container = container_of(pod_, container_);
  auto& state = state_.container;
  if (!state.started) {
    const bool probed = container.contains("startupProbe");
    const auto listening = server.process == Server::Process::Serving;
    const auto schedule = ProbeSchedule::of(container, "startupProbe", container_started_);
    if (probed && !listening) {
      return async::TimePoint::max();
    }
    // Remembered, because a clock that is not turned by hand is past the probe when it wakes us.
    if (probed && !startup_probe_at_) {
      startup_probe_at_ = schedule.next(now);
    }
    if (probed && *startup_probe_at_ > now) {
      return *startup_probe_at_;
    }
    state.started = true;
  }
  const auto next = probe_readiness(server);
  return held_until_ > now ? std::min(next, held_until_) : next;
}

async::TimePoint PodWorker::probe_readiness(const Server& server) {
  const auto now = kubelet_.clock_.now();
  const auto& container = container_of(pod_, container_);
  auto& state = state_.container;
  const auto status = Fleet::health_status(server);
  const bool healthy = (watchdog_.not_serving.empty() || watchdog_.stays_ready) &&
                       (status == 200 || (status == 429 && held_until_ <= now &&
                                          (!server.stale_cache || kubelet_.earlier_release)));
  if (healthy != healthy_) {
    healthy_ = healthy;
    healthy_since_ = now;
  }
  if (!container.contains("readinessProbe")) {
    state.ready = true;
  }
  if (healthy_ == state.ready) {
    return async::TimePoint::max();
  }
  const auto schedule = ProbeSchedule::of(container, "readinessProbe", container_started_);
  const auto due = healthy_ ? schedule.passes(healthy_since_) : schedule.fails(healthy_since_);
  if (due > now) {
    return due;
  }
  state.ready = healthy_;
  state_.ready_since = kubelet_.clock_.wall_now();
  return async::TimePoint::max();
}

void PodWorker::record_exit(const Server& server) {
  auto& container = state_.container;
  const std::string log = (server.exit_code == 0 ? "" : audit_entry()) + server.exit_message;
  container.last = ContainerState::Termination{.exit_code = server.exit_code,
                                               .reason = out_of_memory_ ? "OOMKilled" : "",
                                               .message = log,
                                               .started_at = container.started_at,
                                               .finished_at = kubelet_.clock_.wall_now()};
  if (container.ready) {
    state_.ready_since = kubelet_.clock_.wall_now();
  }
  container.ready = container.started = false;
  container.waiting = "ContainerCreating";
  container.waiting_message.clear();
  ++container.restart_count;
  out_of_memory_ = false;
  labeller_ = Labeller(kubelet_.clock_.now());
  reported_ = reported_.empty() ? "" : "of an earlier container";
}

// The first restart comes at once, later ones wait longer and longer; a calm run starts over.
async::Task<void> PodWorker::back_off() {
  if (kubelet_.clock_.now() - container_started_ > kCalm) {
    quick_restarts_ = 0;
  }
  ++quick_restarts_;
  if (quick_restarts_ == 1) {
    co_return;
  }
  const auto delay = std::min<async::Duration>(
      kBackOffLimit, kFirstBackOff * (1 << std::min(quick_restarts_ - 2, 6)));
  state_.container.waiting = "CrashLoopBackOff";
  state_.container.waiting_message =
      fmt::format("back-off {} restarting failed container=openbao", format_duration(delay));
  co_await publish();
  const auto image = wanted_image();
  const auto until = kubelet_.clock_.now() + delay;
  while (kubelet_.clock_.now() < until && !stopping() && wanted_image() == image) {
    woken_ = false;
    co_await wait_until(until);
  }
}

async::Task<void> PodWorker::run_other() {
  while (!stopping()) {
    const auto image = co_await pull();
    if (image.empty()) {
      continue;
    }
    auto& container = state_.container;
    state_.phase = "Running";
    container.waiting.clear();
    container.started_at = state_.ready_since = kubelet_.clock_.wall_now();
    container.started = container.ready = true;
    powered_off_ = false;
    co_await publish();
    auto running = run_container();
    const auto end = co_await std::move(running);
    container.ready = container.started = false;
    container.terminated = ContainerState::Termination{.exit_code = end.exit_code,
                                                       .reason = {},
                                                       .message = end.message,
                                                       .started_at = container.started_at,
                                                       .finished_at = kubelet_.clock_.wall_now()};
    state_.phase = end.exit_code == 0 ? "Succeeded" : "Failed";
    co_await await_node();
    co_await publish();
    while (!stopping()) {
      woken_ = false;
      co_await wait_until(async::TimePoint::max());
    }
  }
}

// Runs the container's program until it ends, or until the pod stops: then it is told to.
async::Task<ProgramEnd> PodWorker::run_container() {
  std::optional<ProgramEnd> end;
  async::TaskGroup container(kubelet_.context_);
  container.spawn("container " + container_, run_program_into(end));
  auto waiting = until_ended(end);
  co_await container.close_after(std::move(waiting));
  co_return end.value_or(ProgramEnd{.exit_code = powered_off_ ? 255 : 143, .message = {}});
}

async::Task<void> PodWorker::until_ended(const std::optional<ProgramEnd>& end) {
  while (!end && !stopping() && !powered_off_) {
    woken_ = false;
    if (published_.empty()) {
      co_await publish();
    }
    co_await wait_until(async::TimePoint::max());
  }
}

async::Task<void> PodWorker::run_program_into(std::optional<ProgramEnd>& end) {
  const bool played = !kube::at(pod_, {"metadata", "annotations", kPlayedAnnotation}).is_null();
  if (played) {
    co_await kubelet_.clock_.sleep_until(async::TimePoint::max());
  }
  if (is_examiner(pod_)) {
    PlayedExaminer examiner(kubelet_.clock_, kubelet_.fleet_, pod_, kubelet_.breaks);
    const kube::json::array stages = kube::array_at(pod_, {"spec", "initContainers"});
    for (const auto& stage : stages) {
      const ProgramEnd ended = co_await examiner.next_stage();
      state_.stages.emplace_back(kube::text_at(stage.as_object(), {"name"}), ended.message);
      co_await publish();
    }
    end = co_await examiner.next_stage();
    wake();
    co_return;
  }
  NodeLink* link = kubelet_.nodes == nullptr ? nullptr : &kubelet_.nodes->link_of(node_);
  kube::Api& api = link == nullptr ? kubelet_.api_ : link->kubernetes;
  bao::Client& servers = link == nullptr ? static_cast<bao::Client&>(kubelet_.executors_) : *link;
  auto running =
      is_volume_pod(pod_)      ? run_volume_program(kubelet_, kubelet_.api_, kubelet_.fleet_, pod_)
      : kubelet_.run_other_pod ? kubelet_.run_other_pod(pod_, files_)
                               : run_program(Machine{.context = kubelet_.context_,
                                                     .clock = kubelet_.clock_,
                                                     .api = api,
                                                     .bao = servers,
                                                     .version = kubelet_.version_of(wanted_image()),
                                                     .objects = kubelet_.objects},
                                             pod_,
                                             files_);
  end = co_await std::move(running);
  wake();
}

async::Task<void> PodWorker::finish() {
  co_await await_node();
  if (container_ == kServerContainer) {
    kubelet_.fleet_.forget(key());
  }
  while (!gone_ && kubelet_.never_end.contains(kube::key_of(pod_).name)) {
    co_await kubelet_.clock_.sleep_for(kubelet_.options_.retry);
  }
  while (!gone_) {
    kube::DeleteOptions options;
    options.uid = std::string(kube::uid_of(pod_));
    options.grace_seconds = 0;
    const auto removed = co_await kubelet_.api_.remove(ref(), options);
    if (removed.ok() || removed.is(ErrorKind::NotFound) || removed.is(ErrorKind::Conflict)) {
      break;
    }
    co_await kubelet_.clock_.sleep_for(kubelet_.options_.retry);
  }
}

async::Task<void> PodWorker::publish() {
  auto status = pod_status(state_, container_);
  add_isolation_status(state_.isolation, status);
  add_sidecar_status(pod_, status);
  if (gone_ || is_silent() || status == published_) {
    co_return;
  }
  kube::Object patch{{"status", status}};
  kube::WriteOptions options;
  options.subresource = "status";
  options.field_manager = "kubelet";
  const auto patched = co_await kubelet_.api_.merge_patch(ref(), patch, options);
  if (patched.ok()) {
    published_ = std::move(status);
  } else if (!patched.is(ErrorKind::NotFound)) {
    woken_ = true;  // again after a pause
    co_await kubelet_.clock_.sleep_for(kubelet_.options_.retry);
  }
}

// What `baokeeper pod run` notes, and `baokeeper pod probe` reports.
async::Task<void> PodWorker::publish_report(const Server& server) {
  // A server that forwards reads does a standby's setup only in its trial start.
  if (!server.config.disable_standby_reads ||
      (server.unsealed && std::exchange(tried_, server.incarnation) != server.incarnation)) {
    standby_error_ = fails_as_standby(server) ? setup_failure(server)->error : "";
  }
  if (!server.unsealed || Fleet::is_active(server)) {
    standby_error_.clear();
  }
  const std::string error =
      without_secrets(standby_error_.empty() ? server.error_as_leader : standby_error_);
  const std::string news = (server.stale_cache ? "stale\n" : "") + error + watchdog_.not_serving +
                           watchdog_.seal_error + watchdog_.leader_killed;
  if (news == reported_ || kubelet_.earlier_release || gone_ || is_silent() ||
      server.lacks_kubernetes) {
    co_return;
  }
  const auto value = [this](bool holds, std::string_view text) {
    return holds ? json::value(server_report(kubelet_.clock_.wall_now(), text)) : json::value();
  };
  kube::Object patch;
  auto& annotations = kube::make_at(patch, {"metadata", "annotations"});
  annotations[kSetupErrorAnnotation] = value(!error.empty(), error);
  annotations[kStaleCacheAnnotation] = value(server.stale_cache, kStaleUntilAsked);
  annotations[kNotServingAnnotation] = value(!watchdog_.not_serving.empty(), watchdog_.not_serving);
  annotations[kSealErrorAnnotation] = value(!watchdog_.seal_error.empty(), watchdog_.seal_error);
  if (!watchdog_.leader_killed.empty()) {
    annotations[kLeaderKilledAnnotation] = watchdog_.leader_killed;
  }
  kube::WriteOptions options;
  options.field_manager = "openbao";
  const auto patched = co_await kubelet_.api_.merge_patch(ref(), patch, options);
  if (patched.ok()) {
    reported_ = news;
  }
}

async::Task<void> PodWorker::wait_until(async::TimePoint deadline) {
  while (!woken_ && kubelet_.clock_.now() < deadline) {
    if (deadline == async::TimePoint::max()) {
      co_await changed_.wait();
    } else {
      const bool notified = co_await changed_.wait_until(kubelet_.clock_, deadline);
      static_cast<void>(notified);  // the condition tells
    }
  }
}

// Waits, but not when the pod stops.
async::Task<void> PodWorker::pause(async::Duration duration) {
  const auto until = kubelet_.clock_.now() + duration;
  while (!stopping() && kubelet_.clock_.now() < until) {
    woken_ = false;
    co_await wait_until(until);
  }
}

bool PodWorker::stopping() const { return gone_ || kube::is_deleting(pod_); }

std::string PodWorker::wanted_image() const {
  return std::string(kube::text_at(container_of(pod_, container_), {"image"}));
}

std::string PodWorker::key() const { return kube::key_of(pod_).text(); }

kube::Ref PodWorker::ref() const { return {kube::kPods, kube::key_of(pod_)}; }

// What the init container renders: placeholders filled in, and on server 0 the self-initialisation
// appended.
std::string PodWorker::config_text() const {
  const auto name = kube::key_of(pod_).name;
  auto text = file_of("/etc/bao/config/config.hcl");
  if (naming() == Naming::NonVoter) {
    text = joining_without_vote(std::move(text), file_of("/etc/bao/members/join"));
  }
  if (kubelet_.earlier_release && !text.contains("service_registration")) {
    text += "service_registration \"kubernetes\" {\n}\n";
  }
  if (name.ends_with("-0")) {
    text += file_of("/etc/bao/config-init/config.hcl");
  }
  for (const auto* dollar : {"$$", "$"}) {
    text = replaced(std::move(text), fmt::format("{}{{HOSTNAME}}", dollar), name);
    text = replaced(std::move(text), fmt::format("{}{{POD_IP}}", dollar), state_.address);
  }
  return text;
}

// "file:///a/b" or "/a/b"; "" when there is no such file.
std::string PodWorker::file_of(const std::string& url) const {
  const std::string_view scheme = "file://";
  const auto path = url.starts_with(scheme) ? url.substr(scheme.size()) : url;
  const auto found = files_.find(path);
  return found == files_.end() ? "" : found->second;
}

}  // namespace baokeeper::sim
