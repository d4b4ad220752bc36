#include "scenario/world.hpp"

#include "scenario/promises/least_rights.hpp"

#include "baokeeper/pki/jwks.hpp"

#include <fmt/format.h>

namespace baokeeper::scenario {

app::OperatorOptions World::default_options() {
  app::OperatorOptions options;
  options.settings.operator_image = "docker.io/baokeeper/baokeeper:test";
  options.settings.operator_namespace = "openbao-operator-system";
  options.settings.operator_service_account = "openbao-operator-controller";
  options.relist =
      std::chrono::minutes{3};  // so that a story need not wait for the real quarter of an hour
  options.watch_length = std::chrono::seconds{270};
  options.settings.api_server.cidr = "10.96.0.1/32";
  return options;
}

namespace {

bool wrote(const sim::JournalEntry& entry) {
  using sim::Verb;
  const bool write = entry.verb != Verb::Get && entry.verb != Verb::List &&
                     entry.verb != Verb::Watch && entry.verb != Verb::GetPath &&
                     entry.verb != Verb::Post;
  return write && entry.resource != kube::kLeases;
}

}  // namespace

OperatorLife::OperatorLife(boost::asio::io_context& context,
                           sim::ApiServer& server,
                           sim::Fleet& fleet)
    : group(context), api(server, "baokeeper"), bao(fleet), server(server) {}

World::World() {
  const bool schemas = server.load_schemas("config/crd");
  if (!schemas) {
    throw std::runtime_error("config/crd has no schemas; run the test from the source tree");
  }
  server.untracked = {"kube-controller-manager", "kubelet", "openbao"};
  for (const auto* ns : {kNamespace, "openbao-operator-system"}) {
    server.add({kube::kNamespaces, {"", ns}}, {});
  }
  server.add({kube::kServiceAccounts, {"openbao-operator-system", "openbao-operator-controller"}},
             {});
  controllers_ = std::make_unique<sim::Controllers>(server);
  kubelet_ = std::make_unique<sim::Kubelet>(context, node_api, fleet);
  workers_ = std::make_unique<sim::Nodes>(server, nodes_, fleet, *kubelet_, controllers_->jobs);
  kubelet_->objects = &objects;
  kubelet_->provides = [this](const kube::Object& claim) {
    return controllers_->claims.can_be_met(claim);
  };
  fleet.signing_keys = [this] {
    // Every login asks, and to check an RSA key costs more than the rest of a login.
    static std::map<sim::TokenIssuer::KeyChange, std::vector<std::string>> known;
    auto& keys = known[server.tokens().key_change];
    if (keys.empty()) {
      keys = pki::jwks_to_pems(server.tokens().jwks()).value();
    }
    return keys;
  };
  nodes_.spawn("kubelet", kubelet_->run());
}

World::~World() {
  crash_operator();
  end_deposed_operator();
  stop_nodes();
}

void World::stop_nodes() {
  async::TaskGroup stopping(context);
  nodes_.cancel();
  stopping.spawn("nodes", nodes_.join());
  stopping.spawn("fleet", fleet.stop());
  stopping.spawn("controllers", controllers_->close());
  async::run_until(context, clock, [&] { return stopping.size() == 0; }, std::chrono::minutes{1});
}

void World::start_operator(const std::function<void(OperatorLife&)>& prepare) {
  life_ = std::make_unique<OperatorLife>(context, server, fleet);
  OperatorLife& life = *life_;
  app::Dependencies dependencies{
      context,
      operator_clock,
      life.api,
      life.bao,
      life.metrics,
      [this](workload::Notice notice) {
        check_words(*this, notice.note);
        if (hear) {
          hear(notice.note);
        }
        notices.push_back(fmt::format("{} {} {}: {}",
                                      notice.warning ? "Warning" : "Normal",
                                      notice.reason,
                                      notice.regarding.key.name,
                                      notice.note));
      },
      [&life] { return life.leader; },
      &registries};
  life.program = std::make_unique<app::Operators>(dependencies, options);
  if (prepare) {
    prepare(life);
  }
  life.program->start(life.group);
}

void World::crash_operator() {
  if (!life_) {
    return;
  }
  life_->leader = false;
  life_->program->stop();
  life_->group.cancel();
  life_->api.die();
  end_life();
}

void World::stop_operator() {
  if (!life_) {
    return;
  }
  life_->program->stop();
  life_->group.cancel();
  end_life();
}

void World::depose_operator() {
  end_deposed_operator();
  life_->leader = false;
  deposed_ = std::move(life_);
}

void World::end_deposed_operator() {
  if (const auto life = std::move(deposed_)) {
    life->program->stop();
    life->group.cancel();
    life->api.die();
    wait_for_end(*life);
  }
}

void World::wait_for_end(OperatorLife& life) {
  async::run_until(context, clock, [&] { return life.group.size() == 0; }, std::chrono::minutes{1});
}

void World::end_life() {
  OperatorLife& life = *life_;
  wait_for_end(life);
  remember_calls();
  for (const auto& entry : life.api.journal().entries()) {
    past_.push_back(entry);
  }
  life_.reset();
}

bool World::run_until(const std::function<bool()>& done, async::Duration limit) {
  return async::run_until(context, clock, done, limit);
}

void World::run_for(async::Duration duration) {
  const async::TimePoint end = clock.now() + duration;
  async::run_until(context, clock, [&] { return clock.now() >= end; }, duration);
  if (clock.now() < end) {
    clock.advance(end - clock.now());
    context.restart();
    context.poll();
  }
}

std::vector<sim::JournalEntry> World::writes() const {
  std::vector<sim::JournalEntry> all;
  const auto take = [&all](const std::vector<sim::JournalEntry>& entries) {
    for (const auto& entry : entries) {
      if (wrote(entry)) {
        all.push_back(entry);
      }
    }
  };
  take(past_);
  if (life_) {
    take(life_->api.journal().entries());
  }
  return all;
}

void World::remember_calls() {
  if (life_) {
    for (const auto& entry : life_->api.journal().entries()) {
      past_calls_.insert(entry.call());
    }
  }
}

std::set<std::string> World::calls() const {
  std::set<std::string> all = past_calls_;
  if (life_) {
    for (const auto& entry : life_->api.journal().entries()) {
      all.insert(entry.call());
    }
  }
  return all;
}

void World::forget_trace() {
  remember_calls();
  notices.clear();
  past_.clear();
  if (life_) {
    life_->api.journal().clear();
  }
}

}  // namespace baokeeper::scenario
