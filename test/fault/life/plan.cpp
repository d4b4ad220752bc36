#include "fault/life/plan.hpp"

#include "fault/spoil.hpp"
#include "scenario/reading.hpp"

#include <fmt/format.h>

#include <array>
#include <random>
#include <string_view>

namespace baokeeper::fault {
namespace {

constexpr int kHoursOfALife = 30 * 24;

/// "{server}" is one server in both halves of a line, and "{node}" one node.
constexpr auto kFaults = std::to_array<std::string_view>({
    "node {node} dies then node {node} back",
    "node {node} dies then node {node} replaced",
    "node {node} cut-off then node {node} back",
    "node {node} drained 0s then node {node} back",
    "kill-server {server}",
    "delete Pod {server}",
    "wipe {server}",
    "fill {server} 0 then fill {server} 60",
    "hangs {server} disk then hangs {server} no",
    "cut-off {server} then cut-off {server} no",
    "silent {server} then silent",
    "answered-by proxy {server} then answered-by",
    "gets-snapshot {server}",
    "vote {server} no",
    "lead {server}",
    "kms-gone all then kms-gone all no",
    "store-away then store-away no",
    "image {version} gone then image {version} there",
    "stateful-sets stand then stateful-sets go",
    "refuse {request} 500 then refuse",
    "delete {object}",
    "stop-operator then restart-operator",
    "restart-operator",
    "operator-meets {spoil}",
    R"(edit c {{"spec": {{"paused": true}}}} then edit c {{"spec": {{"paused": false}}}})",
    "take-back",
    "apply-anew",
    "velero",
});

class Planner {
 public:
  explicit Planner(std::uint64_t seed) : random_(seed) {}

  std::vector<std::string> plan() {
    begin();
    // Each life has only some kinds of faults, so that the same few meet each other often.
    while (kinds_.size() < 2) {
      for (const std::string_view kind : kFaults) {
        if (chance(kind.starts_with("operator-meets") || kind.starts_with("node ") ? 35 : 18)) {
          kinds_.push_back(kind);
        }
      }
    }
    std::vector<int> faults(4 + below(3));
    const std::array incidents{below(faults.size()), below(faults.size()), below(faults.size())};
    for (std::size_t left = 2 + below(9); left > 0; --left) {
      ++faults[incidents.at(below(incidents.size()))];
    }
    for (const int count : faults) {
      // The minutes decide whether the nightly backup falls into the episode.
      add("jump {}h{}m", kHoursOfALife / faults.size(), below(60));
      add("run {}", one_of({"1s", "30s", "1m"}));
      episode(count);
    }
    return std::move(lines_);
  }

 private:
  std::size_t below(std::size_t count) { return random_() % count; }
  bool chance(std::size_t percent) { return below(100) < percent; }
  std::string_view one_of(std::initializer_list<std::string_view> choices) {
    return std::data(choices)[below(choices.size())];
  }
  template <typename... Values>
  void add(fmt::format_string<Values...> format, Values&&... values) {
    lines_.push_back(fmt::format(format, std::forward<Values>(values)...));
  }
  void edit(const std::string& members) { add(R"(edit c {{"spec": {{{}}}}})", members); }

  void begin() {
    kube::Object spec;
    const auto with = [&spec](const char* json) {
      scenario::merge(spec, scenario::parse_object(json));
    };
    add("workers {}", one_of({"a b c", "a b c", "a b c a b c"}));
    add("volumes-bound {}", one_of({"zone", "zone", "host", "nowhere"}));
    if (chance(15)) {
      add("kubernetes 1.37");
    }
    replicas_ = chance(82) ? 3 : chance(65) ? 5 : 1;
    spec["replicas"] = replicas_;
    const bool initializes_itself = chance(70);
    if (initializes_itself) {
      with(R"({"selfInit": {"enabled": true, "oidc": {"enabled": true}}})");
    }
    has_backups_ = chance(92);
    if (has_backups_) {
      with(R"({"backup": {"schedule": "0 3 * * *", "retention": {"maxCount": 3}, "target": {
          "endpoint": "https://store.example:9000", "bucket": "backups",
          "credentialsSecretRef": {"name": "s3"}}}})");
      if (!initializes_itself) {
        with(R"({"backup": {"tokenSecretRef": {"name": "c-root-token"}}})");
      }
      if (chance(50)) {
        with(R"({"upgrade": {"preUpgradeSnapshot": true}})");
      }
    }
    const bool has_static_seal = chance(60);
    can_rotate_key_ = has_static_seal && !initializes_itself;  // it takes a recovery key
    if (!has_static_seal) {
      with(R"({"unseal": {"type": "transit", "credentialsSecretRef": {"name": "token"}, "transit":
          {"address": "https://keys.one.svc:8200", "keyName": "a", "mountPath": "transit/"}}})");
    }
    if (has_backups_ && has_static_seal && initializes_itself && chance(15)) {
      with(R"({"backup": {"restoreTest": {"everySuccessfulBackups": 2, "namespace": "ns",
          "clusterTemplate": {"version": "2.6.2", "storage": {"size": "1Gi"},
                              "tls": {"enabled": true}, "unseal": {"type": "static"}}}}})");
    }
    if (replicas_ > 1 && chance(25)) {
      with(R"({"upgrade": {"strategy": "BlueGreen"}})");
      kube::make_at(spec, {"upgrade", "blueGreen"})["autoPromote"] = chance(70);
    }
    if (replicas_ > 1 && chance(8)) {
      with(R"({"readReplicas": {"replicas": 1}})");
    }
    add("cluster c {}", kube::canonical_text(kube::Object{{"spec", std::move(spec)}}));
  }

  void episode(int faults) {
    if (chance(5)) {
      add("jump 8050h");  // the servers' certificate is due
    } else {
      act();
    }
    if (chance(25)) {
      wait_briefly();
      act();
    }
    for (int count = 0; count < faults; ++count) {
      wait_briefly();
      fault();
      if (chance(35)) {
        wait_long();
        add("mend");
      }
    }
    if (faults > 0) {
      wait_long();
    }
    add("settle");
  }

  void wait_briefly() {
    if (chance(70)) {
      add("after-writes {}", 1 + below(chance(60) ? 8 : 40));
    } else {
      add("run {}s", 1 + below(chance(60) ? 10 : 120));
    }
  }

  /// Shorter or longer than a node's grace period, a pod's toleration, and the timeout of a phase.
  void wait_long() {
    if (chance(60)) {
      add("run {}", one_of({"5s", "20s", "90s"}));
    } else {
      add("{} {}", one_of({"endure", "endure", "attend"}), one_of({"4m", "7m", "16m"}));
    }
  }

  void act() {
    const std::string token = fmt::format("t{}", lines_.size());
    const std::size_t which = below(98);
    if (which < 26) {
      ++upgrades_;
      add("version c {}", version());
    } else if (which < 38) {
      edit(fmt::format(R"("configuration": {{"defaultLeaseTTL": "{}h"}})", lines_.size()));
    } else if (which < 48 && has_backups_) {
      add("ask-backup c {}", token);
    } else if (which < 60 && has_backups_) {
      add("restore {}", token);
    } else if (which < 68) {
      add("node NODE-OF-{0} drained 0s then node NODE-OF-{0} back", server());
      add("run {}", one_of({"5s", "1m"}));
    } else if (which < 76 && replicas_ > 1) {
      replicas_ = replicas_ == 3 ? 5 : 3;
      edit(fmt::format(R"("replicas": {})", replicas_));
    } else if (which < 81 && can_rotate_key_) {
      edit(fmt::format(R"("unseal": {{"static": {{"currentKeyID": "{}"}}}})", token));
    } else if (which < 86) {
      add("replace c {}", token);
    } else if (which < 90) {
      edit(fmt::format(R"("storage": {{"size": "{}Gi"}})", lines_.size()));
    } else if (which < 93 && !std::exchange(has_new_signing_key_, true)) {
      for (const auto* step : {"signing-key published", "run 7m", "signing-key signs", "run 1m"}) {
        add("{}", step);
      }
      add("signing-key done");
    } else {
      add("restart-operator docker.io/baokeeper/baokeeper:{}", token);
    }
  }

  std::string version() const { return fmt::format("2.7.{}", 1 + upgrades_); }
  std::string_view server() { return one_of({"LEADER", "LEADER", "FIRST", "LAST", "NEWEST"}); }

  void fault() {
    const std::string_view kind = kinds_[below(kinds_.size())];
    const std::string_view victim = server();
    const std::string node = fmt::format("NODE-OF-{}", chance(25) ? "JOB" : victim);
    const auto request = one_of(
        {"create Job", "create Pod", "patch Pod", "delete Pod", "apply StatefulSet", "get Secret"});
    const auto object = one_of({"Service c-active",
                                "Service c",
                                "ConfigMap c-members",
                                "ConfigMap c-accepted",
                                "Secret c-tls-server",
                                "StatefulSet c Orphan"});
    const auto of_operator = std::ranges::count_if(
        kinds(), [](const KindOfSpoil& one) { return one.place < Place::Person; });
    Spoil spoil{kinds()[below(of_operator)].kind, 1 + below(10)};
    // The write may be the one that orders a restart, so elections come by `lead` alone.
    spoil.kind = spoil.kind == Spoil::Kind::Election ? Spoil::Kind::Crash : spoil.kind;
    lines_.push_back(fmt::format(fmt::runtime(kind),
                                 fmt::arg("server", victim),
                                 fmt::arg("node", node),
                                 fmt::arg("version", version()),
                                 fmt::arg("request", request),
                                 fmt::arg("object", object),
                                 fmt::arg("spoil", text_of(spoil))));
  }

  std::mt19937_64 random_;
  std::vector<std::string> lines_;
  std::vector<std::string_view> kinds_;
  int replicas_ = 3;
  int upgrades_ = 0;
  bool has_backups_ = false;
  bool can_rotate_key_ = false;
  bool has_new_signing_key_ = false;
};

}  // namespace

std::vector<std::string> plan_life(std::uint64_t seed) { return Planner(seed).plan(); }

}  // namespace baokeeper::fault
