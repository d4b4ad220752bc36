// Two and three faults at once. Whatever their order, status begins with the same problem and the
// same ways out. The cluster ends well if a person repairs only what that first entry points to.
#include "fault/advice.hpp"
#include "fault/oracle.hpp"

#include <fmt/format.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>

namespace baokeeper::fault {
namespace incidents_test {

struct Fault {
  std::string name;
  std::string server;  // two faults of one server hide each other
  std::vector<std::string> commands;
  Reason reason;
  std::string repair;  // "" if a way out is all that it takes
};
using Incident = std::vector<Fault>;

const std::vector<Fault>& faults() {
  static const std::vector<Fault> all{
      {"node", "c-1", {"node node-1 dies"}, "NodeNotResponding", "node node-1 back"},
      {"other_node", "c-2", {"node node-2 dies"}, "NodeNotResponding", "node node-2 back"},
      {"sealed", "c-0", {"seal c-0"}, "ServerSealed", ""},
      {"no_room", "c-2", {"full-nodes c-2", "delete Pod c-2"}, "Unschedulable", "full-nodes"},
      {"volume", "c-0", {"fill c-0 7"}, "VolumeNearlyFull", "fill c-0 60"},
      {"store", "", {"store-away", "ask-backup c now"}, "BackupFailed", "store-away no"}};
  return all;
}

std::vector<Incident> incidents() {
  std::vector<Incident> found{{}};
  for (const Fault& fault : faults()) {
    for (Incident incident : std::vector(found)) {
      if (incident.size() < 3 && std::ranges::count(incident, fault.server, &Fault::server) == 0) {
        incident.push_back(fault);
        found.push_back(std::move(incident));
      }
    }
  }
  std::erase_if(found, [](const Incident& incident) { return incident.size() < 2; });
  return found;
}

class Scene {
 public:
  explicit Scene(const Incident& incident) : left_(incident) {
    for (const char* command :
         {"workers a b c",
          "credentials s3 accessKeyId secretAccessKey",
          "snapshot-jobs really",
          R"(cluster c {"spec": {"selfInit": {"enabled": true, "oidc": {"enabled": true}},)"
          R"( "backup": {"schedule": "0 3 * * *", "target": {"endpoint": "https://s.example:9000",)"
          R"( "bucket": "backups", "credentialsSecretRef": {"name": "s3"}}}}})",
          "run 1m"}) {
      desk_.perform(command);
    }
    client_.write();
    for (const Fault& fault : incident) {
      std::ranges::for_each(fault.commands, [this](const auto& one) { desk_.perform(one); });
      desk_.perform("run 90s");
    }
    desk_.perform("run 8m");
  }

  std::string first_entry() const {
    const auto all = problems();
    if (all.empty()) {
      return {};
    }
    std::string text = all.front().reason;
    for (const api::WayOut& way : all.front().ways) {
      text += fmt::format(", {} {}", enum_name(way.action), way.subject);
    }
    return text;
  }

  /// What went wrong, with the log; "" if it has ended well.
  std::string follow_to_the_end() {
    Advice advice(desk_, kube::object_at(desk_.cluster(), {"spec"}));
    advice.trusts_spec = advice.awaits_repairs = true;
    const bool ended = advice.follow_until([this] {
      std::erase_if(left_, [this](const Fault& fault) { return repair_if_named(fault); });
      return !desk_.is_true(api::condition::kDegraded) && is_settled(desk_);
    });
    Complaints complaints;
    if (!ended) {
      complaints.emplace("ready", why_unsettled(desk_));
    }
    check_data(desk_, complaints);
    check_invariants(desk_, complaints);
    return complaints.empty() ? "" : listed(complaints) + desk_.perform("problems c") + desk_.log();
  }

 private:
  std::vector<api::RankedProblem> problems() const {
    return api::ranked_problems(kube::object_at(desk_.cluster(), {"status"}));
  }

  bool repair_if_named(const Fault& fault) {
    const auto all = problems();
    const auto own = std::ranges::find(all, fault.reason, &api::RankedProblem::reason);
    const auto is_own = [&own](const api::WayOut& way) {
      return way.action == own->ways.front().action && way.subject == own->ways.front().subject;
    };
    if (fault.repair.empty() || own == all.end() || std::ranges::none_of(all[0].ways, is_own)) {
      return false;
    }
    desk_.perform(fault.repair);
    return true;
  }

  scenario::Stage stage_;
  Client client_{stage_};
  Desk desk_{stage_, client_, "c"};
  Incident left_;
};

class Incidents : public testing::TestWithParam<std::size_t> {};

TEST_P(Incidents, HaveOneDiagnosisInAnyOrderAndItsAdviceWorks) {
  Incident incident = incidents().at(GetParam());
  std::ranges::sort(incident, {}, &Fault::name);
  std::string first;
  do {
    Scene scene(incident);
    SCOPED_TRACE(incident.front().name + " first, " + incident.back().name + " last");
    first = first.empty() ? scene.first_entry() : first;
    EXPECT_NE(first, "");
    EXPECT_EQ(scene.first_entry(), first);
    EXPECT_EQ(scene.follow_to_the_end(), "");
  } while (std::ranges::next_permutation(incident, {}, &Fault::name).found);
}

std::string name_of(const testing::TestParamInfo<std::size_t>& info) {
  const Incident incident = incidents().at(info.param);
  std::string name;
  for (const Fault& fault : incident) {
    name += (name.empty() ? "" : "_and_") + fault.name;
  }
  return name;
}

INSTANTIATE_TEST_SUITE_P(Faults,
                         Incidents,
                         testing::Range(std::size_t{0}, incidents().size()),
                         name_of);

}  // namespace incidents_test
}  // namespace baokeeper::fault
