#include "sim/bao/node/kubelet.hpp"

#include "sim/bao/node/pod_worker.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <charconv>

namespace baokeeper::sim {
namespace {

namespace json = boost::json;

constexpr std::string_view kProtection = "kubernetes.io/pvc-protection";

// "c-2" -> 2; 0 without an ordinal.
unsigned ordinal_of(std::string_view pod_name) {
  const auto dash = pod_name.rfind('-');
  unsigned ordinal = 0;
  if (dash != std::string_view::npos) {
    std::from_chars(pod_name.data() + dash + 1, pod_name.data() + pod_name.size(), ordinal);
  }
  return ordinal;
}

// The value of `name` in "provider=k8s namespace=a label_selector=\"x=y\"".
std::string discovery_value(std::string_view text, std::string_view name) {
  const auto from = text.find(fmt::format("{}=", name));
  if (from == std::string_view::npos) {
    return {};
  }
  auto value = text.substr(from + name.size() + 1);
  if (value.starts_with('"')) {
    value.remove_prefix(1);
    return std::string(value.substr(0, value.find('"')));
  }
  return std::string(value.substr(0, value.find(' ')));
}

// Equality selectors only: that is what auto_join texts use.
bool selected(const kube::Object& pod, std::string_view selector) {
  while (!selector.empty()) {
    const auto comma = std::min(selector.find(','), selector.size());
    const auto term = selector.substr(0, comma);
    const auto equals = term.find('=');
    if (equals == std::string_view::npos ||
        kube::label_of(pod, term.substr(0, equals)) != term.substr(equals + 1)) {
      return false;
    }
    selector.remove_prefix(std::min(comma + 1, selector.size()));
  }
  return true;
}

kube::WatchOptions from_the_start() {
  kube::WatchOptions options;
  options.send_initial_events = true;
  return options;
}

}  // namespace

Kubelet::Kubelet(boost::asio::io_context& context, kube::Api& api, Fleet& fleet, Options options)
    : context_(context),
      api_(api),
      fleet_(fleet),
      clock_(fleet.timeline().clock()),
      options_(options),
      executors_(fleet),
      group_(context) {
  fleet_.on_change([this](Server& server) { wake(server.spec.key); });
  fleet_.on_exit([this](Server& server) { wake(server.spec.key); });
}

Kubelet::Kubelet(boost::asio::io_context& context, kube::Api& api, Fleet& fleet)
    : Kubelet(context, api, fleet, Options{}) {}

Kubelet::~Kubelet() = default;

async::Task<void> Kubelet::run() {
  group_.spawn("kubelet claims", watch_claims());
  auto pods = watch_pods();
  co_await group_.close_after(std::move(pods));
}

async::Task<void> Kubelet::watch_pods() {
  while (true) {
    auto following = follow_pods();
    const bool ended = co_await std::move(following);
    if (ended) {
      co_await clock_.sleep_for(options_.retry);
    }
  }
}

async::Task<void> Kubelet::watch_claims() {
  while (true) {
    auto following = follow_claims();
    const bool ended = co_await std::move(following);
    if (ended) {
      co_await clock_.sleep_for(options_.retry);
    }
  }
}

async::Task<bool> Kubelet::follow_pods() {
  const auto options = from_the_start();
  const auto stream = co_await api_.watch(kube::kPods, "", options);
  while (stream.ok()) {
    const auto event = co_await (*stream)->next();
    if (!event.ok()) {
      break;
    }
    see_pod(*event);
    if (event->type == kube::WatchEvent::Type::Deleted) {
      co_await release_claims(kube::key_of(event->object).namespace_);
    }
  }
  co_return true;
}

async::Task<bool> Kubelet::follow_claims() {
  const auto options = from_the_start();
  const auto stream = co_await api_.watch(kube::kPersistentVolumeClaims, "", options);
  while (stream.ok()) {
    const auto event = co_await (*stream)->next();
    if (!event.ok()) {
      break;
    }
    co_await see_claim(*event);
  }
  co_return true;
}

void Kubelet::see_pod(const kube::WatchEvent& event) {
  if (event.type == kube::WatchEvent::Type::Bookmark) {
    return;
  }
  const auto name = kube::key_of(event.object).text();
  const auto found = workers_.find(name);
  const bool known =
      found != workers_.end() && kube::uid_of(found->second->pod()) == kube::uid_of(event.object);
  if (event.type == kube::WatchEvent::Type::Deleted) {
    waiting_.erase(name);
    if (known) {
      found->second->gone();
    }
  } else if (known) {
    found->second->update(event.object);
  } else if (found != workers_.end()) {
    // Its predecessor of the same name was deleted by force and still stops.
    found->second->gone();
    waiting_[name] = event.object;
  } else {
    start_worker(event.object);
  }
}

void Kubelet::start_worker(kube::Object pod) {
  const auto phase = kube::text_at(pod, {"status", "phase"});
  if (phase == "Succeeded" || phase == "Failed") {
    return;
  }
  const auto name = kube::key_of(pod).text();
  auto worker = std::make_shared<PodWorker>(*this, std::move(pod));
  workers_[name] = worker;
  group_.spawn("pod " + name, PodWorker::run(worker));
}

void Kubelet::ended(const std::string& pod_key, const std::string& uid) {
  const auto found = workers_.find(pod_key);
  if (found != workers_.end() && kube::uid_of(found->second->pod()) == uid) {
    workers_.erase(found);
  }
  auto next = waiting_.extract(pod_key);
  if (next) {
    start_worker(std::move(next.mapped()));
  }
}

// Binds new claims and keeps deleted ones while a pod uses them, where no controller has done so.
async::Task<void> Kubelet::see_claim(kube::WatchEvent event) {
  if (event.type == kube::WatchEvent::Type::Bookmark) {
    co_return;
  }
  const auto name = kube::key_of(event.object);
  if (event.type == kube::WatchEvent::Type::Deleted) {
    claims_.erase(name);
    directories_.erase(std::string(kube::uid_of(event.object)));
    co_return;
  }
  claims_[name] = event.object;
  const kube::Object claim = event.object;
  if (kube::is_deleting(claim)) {
    co_await release_claims(name.namespace_);
    co_return;
  }
  const kube::Ref ref{kube::kPersistentVolumeClaims, name};
  const auto& finalizers = kube::array_at(claim, {"metadata", "finalizers"});
  if (std::ranges::count(finalizers, json::value(kProtection)) == 0) {
    json::array protected_by = finalizers;
    protected_by.emplace_back(kProtection);
    kube::Object patch{{"metadata", json::object{{"finalizers", std::move(protected_by)}}}};
    if (has_volume(claim)) {
      patch["spec"] = json::object{{"volumeName", fmt::format("pv-{}", kube::uid_of(claim))}};
    }
    const auto patched = co_await api_.merge_patch(ref, patch, kube::WriteOptions{});
    static_cast<void>(patched);  // the next event shows whether it worked
  }
  if (kube::text_at(claim, {"status", "phase"}) != "Bound" && has_volume(claim)) {
    const auto& wanted = kube::at(claim, {"spec", "resources", "requests", "storage"});
    kube::Object patch{{"status",
                        json::object{{"phase", "Bound"},
                                     {"accessModes", kube::at(claim, {"spec", "accessModes"})},
                                     {"capacity", json::object{{"storage", wanted}}}}}};
    kube::WriteOptions options;
    options.subresource = "status";
    const auto patched = co_await api_.merge_patch(ref, patch, options);
    static_cast<void>(patched);
  }
}

bool Kubelet::has_volume(const kube::Object& claim) const {
  return !provides || kube::text_at(claim, {"status", "phase"}) == "Bound" || provides(claim);
}

/// Whether a pod cannot be scheduled because a claim of it will not be bound.
bool Kubelet::awaits_volume(const kube::Object& pod) const {
  const auto& volumes = kube::array_at(pod, {"spec", "volumes"});
  return std::ranges::any_of(volumes, [&](const json::value& volume) {
    const std::string name(
        kube::text_at(volume.as_object(), {"persistentVolumeClaim", "claimName"}));
    const auto found = claims_.find({kube::key_of(pod).namespace_, name});
    return found != claims_.end() && !has_volume(found->second);
  });
}

async::Task<void> Kubelet::release_claims(std::string ns) {
  const auto claims = claims_;
  for (const auto& entry : claims) {
    if (entry.first.namespace_ != ns || !kube::is_deleting(entry.second) || in_use(entry.first)) {
      continue;
    }
    json::array finalizers = kube::array_at(entry.second, {"metadata", "finalizers"});
    const auto found = std::ranges::find(finalizers, json::value(kProtection));
    if (found == finalizers.end()) {
      continue;
    }
    finalizers.erase(found);
    kube::Object patch{{"metadata", json::object{{"finalizers", std::move(finalizers)}}}};
    const kube::Ref ref{kube::kPersistentVolumeClaims, entry.first};
    const auto patched = co_await api_.merge_patch(ref, patch, kube::WriteOptions{});
    static_cast<void>(patched);
  }
}

bool Kubelet::in_use(const ObjectKey& claim) const {
  return std::ranges::any_of(workers_, [&](const auto& entry) {
    const auto& pod = entry.second->pod();
    const auto& volumes = kube::array_at(pod, {"spec", "volumes"});
    return entry.second->bound() && kube::key_of(pod).namespace_ == claim.namespace_ &&
           std::ranges::any_of(volumes, [&](const json::value& volume) {
             return kube::text_at(volume.as_object(), {"persistentVolumeClaim", "claimName"}) ==
                    claim.name;
           });
  });
}

void Kubelet::wake(const std::string& pod_key) {
  const auto found = workers_.find(pod_key);
  if (found != workers_.end()) {
    found->second->wake();
  }
}

void Kubelet::node_changed(const std::string& node) {
  for (const auto& [name, worker] : workers_) {
    if (worker->node() == node) {
      worker->node_changed();
    }
  }
}

Unchanging& Kubelet::known_at(const std::string& node) {
  std::set<std::string> mounted;
  for (const auto& [name, worker] : workers_) {
    if (worker->node() == node && worker->has_files()) {
      for (const kube::Ref& ref : mounted_by(worker->pod())) {
        mounted.insert(ref.text());
      }
    }
  }
  Unchanging& known = known_[node];
  std::erase_if(known, [&mounted](const auto& entry) { return !mounted.contains(entry.first); });
  return known;
}

std::string Kubelet::next_address() {
  ++addresses_;
  return fmt::format("{}.{}.{}", options_.network, addresses_ / 250, 1 + addresses_ % 250);
}

std::string Kubelet::node_for(const std::string& pod_name) const {
  return fmt::format("node-{}", ordinal_of(pod_name) % static_cast<unsigned>(options_.nodes));
}

std::string Kubelet::version_of(const std::string& image) const {
  const auto named = versions.find(image);
  if (named != versions.end()) {
    return named->second;
  }
  const auto tagged = image.substr(0, image.find('@'));
  const auto colon = tagged.rfind(':');
  return colon == std::string::npos ? "" : tagged.substr(colon + 1);
}

std::shared_ptr<DataDirectory> Kubelet::directory(const std::string& claim_uid) {
  auto& directory = directories_[claim_uid];
  if (!directory) {
    directory = std::make_shared<DataDirectory>();
  }
  return directory;
}

std::shared_ptr<DataDirectory> Kubelet::data_of(const std::string& claim_uid) const {
  const auto found = directories_.find(claim_uid);
  return found == directories_.end() ? nullptr : found->second;
}

std::vector<std::string> Kubelet::discover(const std::string& auto_join) const {
  const auto ns = discovery_value(auto_join, "namespace");
  const auto selector = discovery_value(auto_join, "label_selector");
  std::vector<std::string> addresses;
  for (const auto& entry : workers_) {
    const auto& worker = *entry.second;
    if (kube::key_of(worker.pod()).namespace_ == ns && selected(worker.pod(), selector) &&
        worker.running()) {
      addresses.push_back(worker.address());
    }
  }
  return addresses;
}

}  // namespace baokeeper::sim
