// A tiny cluster for the upgrade's model check: pods and servers, Raft as far as it decides who may
// lead, the StatefulSet's controller, Jobs, and a workload pass that renders what status says. Time
// goes in seconds. It counts what was taken down by the upgrade's hand and complains when a rule is
// broken; chance comes from outside.
#pragma once

#include "upgrade/upgrade_cluster.hpp"

#include "baokeeper/base/version.hpp"

#include <map>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace baokeeper::operations::upgrade {

struct World {
  struct Server {
    bool exists = true;
    int uid = 0;
    int node = 0;
    std::string image;
    std::string revision;
    int restarts = 0;
    int up_at = 0;      // answers from then on; -1: never (broken)
    int follow_at = 0;  // the leader replicates to it from then on
    std::uint64_t applied = 10;
    bool by_our_hand = false;  // down, or not following yet, because of the upgrade
  };
  struct Job {
    int attempt = 0;
    int ordinal = -1;
    int runs_at = 0;
    bool done = false, failed = false;
  };
  struct SnapshotJob {
    std::string operation;
    std::string key;
    int ends_at = 0;
    bool fails = false;
  };

  int now = 0;
  std::vector<Server> servers;
  int leader = 0;
  int election_at = -1;
  std::map<int, int> sits_out;  // ordinal -> until
  std::uint64_t commit = 10;
  std::set<std::string> led{"2.6.2"};
  // StatefulSet
  std::string template_image = image_of("2.6.2"), update_revision = "2.6.2",
              current_revision = "2.6.2";
  int partition = 0;
  bool other_difference = false;
  std::optional<Job> job;
  std::map<std::string, SnapshotJob> snapshot_jobs;  // by name
  std::map<int, WorkView> pulls;
  std::map<int, int> pull_done_at;
  std::set<std::string> broken_versions;
  std::set<std::string> missing_images;
  int last_step_down = -1000;
  bool leader_moved_by_itself = false;
  std::vector<std::string> broken_rules;

  explicit World(int replicas, int first_leader) : leader(first_leader) {
    for (int ordinal = 0; ordinal < replicas; ++ordinal) {
      Server server;
      server.uid = ordinal;
      server.node = ordinal % 3;
      server.image = image_of("2.6.2");
      server.revision = "2.6.2";
      servers.push_back(server);
    }
  }

  int size() const { return static_cast<int>(servers.size()); }
  static std::string version_of(const std::string& image) {
    return image.substr(image.find(':') + 1);
  }
  bool up(int o) const {
    const Server& s = servers[static_cast<std::size_t>(o)];
    return s.exists && s.up_at >= 0 && s.up_at <= now;
  }
  bool follows(int o) const {
    return up(o) && servers[static_cast<std::size_t>(o)].follow_at <= now;
  }
  int following(int except) const {
    int count = 0;
    for (int o = 0; o < size(); ++o) {
      count += o != except && follows(o) ? 1 : 0;
    }
    return count;
  }
  /// No later version has led.
  bool may_ever_lead(const std::string& image) const {
    for (const std::string& version : led) {
      if (is_newer(version, version_of(image))) {
        return false;
      }
    }
    return true;
  }
  bool can_lead(int o) const {
    return may_ever_lead(servers[static_cast<std::size_t>(o)].image) && follows(o);
  }
  void broken(const std::string& rule) {
    broken_rules.push_back(std::to_string(now) + " s: " + rule);
  }

  /// The server stops; a leader hands over first where it is asked to.
  void stop_server(int o, bool graceful, int up_after, int follow_after) {
    Server& server = servers[static_cast<std::size_t>(o)];
    if (leader == o) {
      leader = -1;
      election_at = now + (graceful ? 1 : 3);
    }
    const bool starts = broken_versions.count(version_of(server.image)) == 0;
    server.up_at = starts ? now + up_after : -1;
    server.follow_at = now + follow_after;
    ++server.restarts;
  }
  void replace_pod(int o, bool graceful) {
    Server& server = servers[static_cast<std::size_t>(o)];
    const bool newest = o >= partition;
    server.revision = newest ? update_revision : current_revision;
    server.image = image_of(server.revision);
    stop_server(o, graceful, 3, 13);
    server.restarts = 0;
    server.uid += 100;
  }
  /// Called where the upgrade is about to take `o` down.
  void take_down(int o) {
    int ours = 0;
    for (int other = 0; other < size(); ++other) {
      ours += other != o && servers[static_cast<std::size_t>(other)].by_our_hand ? 1 : 0;
    }
    if (ours > 0) {
      broken("a second server is taken down: " + std::to_string(o));
    }
    if (follows(o) && size() > 1 && following(o) <= size() / 2) {
      broken("below quorum by taking down " + std::to_string(o));
    }
    servers[static_cast<std::size_t>(o)].by_our_hand = true;
  }

  /// One second passes.
  void tick(std::mt19937& chance, int rendered_partition, const std::string& rendered_image) {
    ++now;
    if (template_image != rendered_image) {
      template_image = rendered_image;
      update_revision = version_of(rendered_image);
    }
    partition = rendered_partition;
    run_controller();
    run_jobs(chance);
    if (leader >= 0 && following(-1) <= size() / 2) {
      leader = -1;
      election_at = now + 2;
    }
    if (leader < 0 && now >= election_at && following(-1) > size() / 2) {
      elect(chance);
    }
    commit += leader >= 0 && chance() % 4 == 0 ? 1 : 0;
    for (int o = 0; o < size(); ++o) {
      Server& server = servers[static_cast<std::size_t>(o)];
      if (follows(o) && leader >= 0) {
        server.applied = commit;
        server.by_our_hand = false;
      }
    }
  }

  void run_controller() {
    int updated = 0, ready = 0;
    for (int o = size() - 1; o >= 0; --o) {
      Server& server = servers[static_cast<std::size_t>(o)];
      if (!server.exists) {
        server.exists = true;
        replace_pod(o, false);
      }
      updated += server.revision == update_revision ? 1 : 0;
      ready += up(o) ? 1 : 0;
    }
    for (int o = size() - 1; o >= partition; --o) {
      Server& server = servers[static_cast<std::size_t>(o)];
      if (server.revision != update_revision) {
        server.by_our_hand = true;
        replace_pod(o, true);
        break;
      }
      if (!up(o)) {
        break;
      }
    }
    if (partition == 0 && updated == size() && ready == size()) {
      current_revision = update_revision;
    }
  }

  void run_jobs(std::mt19937& chance) {
    if (job && !job->done && !job->failed && now >= job->runs_at) {
      if (leader != job->ordinal) {
        job->failed = true;  // it looks for itself
      } else {
        if (now - last_step_down < 12) {
          broken("two step-downs within 12 s");
        }
        last_step_down = now;
        sits_out[job->ordinal] = now + 10;
        leader = -1;
        election_at = now + 1;
        job->done = true;
      }
    }
    (void)chance;
    for (auto& [node, at] : pull_done_at) {
      WorkView& pull = pulls[node];
      if (pull.state == WorkView::State::Running && now >= at) {
        const std::string version = version_of(pull.message);
        pull.bad_image = missing_images.count(version) > 0;
        pull.state = pull.bad_image ? WorkView::State::Failed : WorkView::State::Succeeded;
        pull.version = version;
      }
    }
  }

  void elect(std::mt19937& chance) {
    std::vector<int> candidates;
    for (int o = 0; o < size(); ++o) {
      if (can_lead(o) && sits_out[o] <= now) {
        candidates.push_back(o);
      }
    }
    if (candidates.empty()) {
      return;
    }
    leader = chance() % 5 != 0 ? candidates.front() : candidates[chance() % candidates.size()];
    led.insert(version_of(servers[static_cast<std::size_t>(leader)].image));
  }
};

}  // namespace baokeeper::operations::upgrade
