// Stories of OpenBaoTenants (tenants/*.txt), played by the whole operator in the world in memory.
// They need other namespaces and other rights than the stories of clusters, so they have commands
// of their own.
#include "scenario/known_calls.hpp"
#include "scenario/reading.hpp"
#include "scenario/script.hpp"
#include "scenario/world.hpp"

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <filesystem>

namespace baokeeper::scenario {
namespace {

constexpr kube::Resource kQuotas{"", "v1", "resourcequotas", "ResourceQuota"};
constexpr kube::Resource kLimits{"", "v1", "limitranges", "LimitRange"};

class TenantStage {
 public:
  explicit TenantStage(sim::FaultRule faults = {}) : faults_(std::move(faults)) {
    world.server.add({kube::kNamespaces, {"", "platform"}}, {});
    world.options.settings.operator_namespace = "platform";
    world.options.watch_length = std::chrono::minutes{50};
  }

  /// operator off|limits|all|stopped; namespace NAME [JSON]; tenant NS/NAME JSON (a merge patch of
  /// it); delete NS/NAME; quota NS/NAME JSON|gone; refuse KIND; run TIME; show NS; quiet TIME;
  /// roles (the chart has tenants.roles); cluster NS/NAME [gone]
  std::string perform(const std::string& line) {
    std::istringstream words(line);
    std::string command, name;
    words >> command >> name;
    const std::string rest = rest_of(words);
    const auto slash = name.find('/');
    const ObjectKey key{name.substr(0, slash), name.substr(slash + 1)};
    if (command == "operator") {
      start(name);
    } else if (command == "namespace") {
      put({kube::kNamespaces, {"", name}}, rest.empty() ? "{}" : rest);
    } else if (command == "tenant") {
      put({kube::kOpenBaoTenants, key}, rest);
    } else if (command == "delete") {
      world.server.remove({kube::kOpenBaoTenants, key});
    } else if (command == "quota" && rest == "gone") {
      world.server.remove({kQuotas, key});
    } else if (command == "quota") {
      put({kQuotas, key}, rest);
    } else if (command == "cluster") {
      cluster(key, rest);
    } else if (command == "roles") {
      limit_rights();
    } else if (command == "refuse") {
      refuse(name);
    } else if (command == "show") {
      return show(name);
    } else if (command == "run" || command == "quiet") {
      return run(duration_of(name), command == "quiet");
    } else {
      throw std::runtime_error("no such command: " + line);
    }
    return {};
  }

  /// Its labels, quotas, limits and tenants.
  std::string show(const std::string& ns) {
    const kube::Object found = world.server.object({kube::kNamespaces, {"", ns}});
    kube::Object labels = kube::object_at(found, {"metadata", "labels"});
    labels.erase("kubernetes.io/metadata.name");
    std::string text = fmt::format("Namespace {} {}\n", ns, kube::canonical_text(labels));
    for (const auto& kind : {kLimits, kQuotas}) {
      for (const auto& object : world.server.store().list(kind, ns)) {
        text += fmt::format("  {} {} {}\n",
                            kind.kind,
                            kube::key_of(*object).name,
                            kube::canonical_text(kube::at(*object, {"spec"})));
      }
    }
    if (!world.server.object(binding_in(ns)).empty()) {
      text += "  RoleBinding baokeeper-tenant\n";
    }
    for (const auto& cluster : world.server.store().list(kube::kOpenBaoClusters, ns)) {
      text += fmt::format("  OpenBaoCluster {} {}\n",
                          kube::key_of(*cluster).name,
                          kube::text_at(*cluster, {"status", "phase"}));
    }
    for (const auto& tenant : world.server.store().list(kube::kOpenBaoTenants, ns)) {
      text += fmt::format("  OpenBaoTenant {} provisioned {}\n",
                          kube::key_of(*tenant).name,
                          kube::flag_at(*tenant, {"status", "provisioned"}));
    }
    return text;
  }

  World world;

 private:
  void start(const std::string& work) {
    world.crash_operator();
    world.options.tenants = work == "all"      ? tenants::TenantWork::All
                            : work == "limits" ? tenants::TenantWork::Limits
                                               : tenants::TenantWork::None;
    if (work != "stopped") {
      world.start_operator([this](OperatorLife& life) { life.api.faults = faults_; });
    }
  }

  void put(const kube::Ref& ref, const std::string& json) {
    sim::Request request;
    request.verb = sim::Verb::MergePatch;
    request.ref = ref;
    request.body = parse_object(json);
    request.write.field_manager = "person";
    if (world.server.object(ref).empty()) {
      world.server.add(ref, request.body, "person");
    } else {
      EXPECT_TRUE(world.server.perform(request).ok()) << json;
    }
  }

  static kube::Ref binding_in(const std::string& ns) {
    return {kube::kRoleBindings, {ns, "baokeeper-tenant"}};
  }

  void cluster(const ObjectKey& key, const std::string& how) {
    if (how == "gone") {
      world.server.remove({kube::kOpenBaoClusters, key});
    } else {
      put({kube::kOpenBaoClusters, key},
          R"({"spec": {"version": "2.6.2", "profile": "Development", "replicas": 1,
          "storage": {"size": "1Gi"}, "tls": {"enabled": true}}})");
    }
  }

  /// Of what the chart withholds, Secrets stand for all: nothing is made before them.
  void limit_rights() {
    world.options.settings.tenant_role = "baokeeper-tenant";
    world.server.authorize = [this](const sim::Request& request) -> std::optional<sim::Reply> {
      if (request.ref.resource != kube::kSecrets ||
          !world.server.object(binding_in(request.ref.key.namespace_)).empty()) {
        return std::nullopt;
      }
      return sim::failure(403, "Forbidden", "secrets is forbidden");
    };
  }

  /// As a webhook does; "nothing" ends it.
  void refuse(const std::string& kind) {
    world.server.authorize = [kind](const sim::Request& request) -> std::optional<sim::Reply> {
      const bool writes = request.verb == sim::Verb::Apply || request.verb == sim::Verb::MergePatch;
      if (!writes || request.ref.resource.kind != kind) {
        return std::nullopt;
      }
      return sim::failure(403, "Forbidden", "a webhook denied the request");
    };
  }

  std::string run(async::Duration time, bool counts) {
    world.forget_trace();
    world.run_for(time);
    std::string text;
    for (const auto& notice : world.notices) {
      text += notice + "\n";
    }
    return counts ? text + fmt::format("writes {}\n", world.writes().size()) : text;
  }

  sim::FaultRule faults_;
};

std::string play(TenantStage& stage, const Script& script) {
  return run_script(script, [&stage](const std::string& line) { return stage.perform(line); });
}

/// test/manifests_test.py looks whether the chart grants these, and nothing more.
std::set<std::string> calls_for_tenants() {
  std::set<std::string> calls = calls_under_contract();
  calls.insert({"list RoleBinding", "delete RoleBinding"});  // with tenants.roles
  std::ifstream file("test/scenario/tenant_calls.txt");
  for (std::string line; std::getline(file, line);) {
    calls.insert(line);
  }
  return calls;
}

class Tenants : public testing::TestWithParam<std::string> {};

TEST_P(Tenants, Trace) {
  TenantStage stage;
  EXPECT_EQ(play(stage, load_script(GetParam())), "");
  const auto granted = calls_for_tenants();
  for (const auto& call : stage.world.calls()) {
    EXPECT_TRUE(granted.contains(call)) << call;
  }
}

/// What is in every namespace, some time after the story.
std::string end_of(const Script& script, sim::FaultRule faults) {
  TenantStage stage(std::move(faults));
  for (const auto& block : script.blocks) {
    for (const auto& line : block.commands) {
      stage.perform(line);
    }
    stage.perform("run 2m");
  }
  std::string text;
  for (const auto& ns : stage.world.server.store().list(kube::kNamespaces, "")) {
    text += stage.show(kube::key_of(*ns).name);
  }
  return text;
}

TEST_P(Tenants, EndTheSameWhenAnyOneWriteFails) {
  const Script script = load_script(GetParam());
  const std::string unspoiled = end_of(script, {});
  for (const auto& fault : {sim::Fault::lose_answer(), sim::Fault::refuse(500)}) {
    for (std::size_t write = 1, seen = 1; write <= seen; ++write) {
      seen = 0;
      const auto at_that_write = [&seen, write](const sim::Call& call) {
        return call.write > 0 && ++seen == write;
      };
      EXPECT_EQ(end_of(script, sim::when(at_that_write, fault)), unspoiled) << "write " << write;
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Stories,
                         Tenants,
                         testing::ValuesIn(scripts_in("test/scenario/tenants")),
                         [](const auto& story) {
                           return std::filesystem::path(story.param).stem().string();
                         });

}  // namespace
}  // namespace baokeeper::scenario
