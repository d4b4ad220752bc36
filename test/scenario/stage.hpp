// The commands of scenario files, performed on a World. One function a command; the table in
// stage.cpp is the list.
#pragma once

#include "scenario/commands/backup_commands.hpp"
#include "scenario/commands/colour_commands.hpp"
#include "scenario/commands/drill_commands.hpp"
#include "scenario/commands/move_commands.hpp"
#include "scenario/commands/people_commands.hpp"
#include "scenario/commands/restore_commands.hpp"
#include "scenario/commands/taken_over_commands.hpp"
#include "scenario/commands/upgrade_commands.hpp"
#include "scenario/commands/watch_commands.hpp"
#include "scenario/invariants.hpp"
#include "scenario/world.hpp"

#include <map>
#include <sstream>
#include <string>

namespace baokeeper::scenario {

class Stage {
 public:
  /// `prepare` is given to every start of the operator; for fault tests.
  explicit Stage(std::function<void(OperatorLife&)> prepare = {});
  ~Stage();

  /// Performs one line and gives its trace. Throws std::runtime_error for a command that is none.
  std::string perform(const std::string& line);
  World& world() { return world_; }
  /// Requests that replace all data of a cluster, so far.
  int submissions() const { return invariants_.submissions(); }
  /// Before each step of time; a fault test restarts a crashed operator here.
  std::function<void()> between;

  /// Lets time pass until `done`, at most `limit`. True when done.
  bool wait(const std::function<bool()>& done, async::Duration limit);
  /// A person's, or a missing part of the operator's, edit of a cluster's status.
  void edit_status(const std::string& name, const std::function<void(kube::Object&)>& change);
  /// What the operator said since the last time.
  std::string take_notices();

 private:
  using Arguments = std::istringstream;

  std::string create(Arguments& arguments);
  std::string edit(Arguments& arguments);
  std::string remove(Arguments& arguments);
  std::string tamper(Arguments& arguments);
  std::string run(Arguments& arguments);
  std::string seal(Arguments& arguments);
  std::string refuse_keys(Arguments& arguments);
  std::string give_recovery_key(Arguments& arguments);
  std::string remove_peer(Arguments& arguments);
  std::string raft_names(Arguments& arguments);
  std::string full_nodes(Arguments& arguments);
  std::string one_node(Arguments& arguments);
  std::string earlier_pods(Arguments& arguments);
  std::string fill(Arguments& arguments);
  std::string room_for(Arguments& arguments);
  std::string needs_memory(Arguments& arguments);
  std::string sign_image(Arguments& arguments);
  std::string registries(Arguments& arguments);
  std::string images(Arguments& arguments);
  std::string signing_key(Arguments& arguments);
  std::string another_kubernetes(Arguments& arguments);
  std::string jump(Arguments& arguments);
  std::string until(Arguments& arguments);
  std::string restart(Arguments& arguments);
  std::string stop_operator(Arguments& arguments);
  std::string terminate(Arguments& arguments);
  std::string until_stopped(Arguments& arguments);
  std::string own(Arguments& arguments);
  std::string kill_server(Arguments& arguments);
  std::string tear_seal_move(Arguments& arguments);
  std::string busy(Arguments& arguments);
  std::string annotate(Arguments& arguments);
  std::string status_by_others(Arguments& arguments);
  std::string accepted_earlier(Arguments& arguments);
  std::string interrupt_join(Arguments& arguments);
  std::string wipe(Arguments& arguments);
  std::string accept_loss(Arguments& arguments);
  std::string initialize(Arguments& arguments);
  std::string spoil(Arguments& arguments);
  std::string secret(Arguments& arguments);
  std::string schema(Arguments& arguments);
  std::string account(Arguments& arguments);
  std::string claim(Arguments& arguments);
  std::string problems(Arguments& arguments);
  std::string show(Arguments& arguments);
  std::string servers(Arguments& arguments);
  std::string audit_devices(Arguments& arguments);
  std::string writes(Arguments& arguments);
  std::string quiet(Arguments& arguments);
  std::string cost(Arguments& arguments);
  std::string objects(Arguments& arguments);
  std::string annotation(Arguments& arguments);
  std::string field(Arguments& arguments);
  std::string data(Arguments& arguments);
  std::string api_servers(Arguments& arguments);
  std::string kubernetes(Arguments& arguments);
  std::string controller_says(Arguments& arguments);
  std::string schema_rules(Arguments& arguments);
  std::string volumes(Arguments& arguments);
  std::string claims(Arguments& arguments);
  std::string members(Arguments& arguments);
  std::string may_reach(Arguments& arguments);
  std::string leave_group(Arguments& arguments);
  std::string come_back(Arguments& arguments);
  std::string delete_former(Arguments& arguments);
  void start_operator();
  void run_to_rest();

  World world_;
  Invariants invariants_{world_};
  UpgradeCommands upgrades_{*this};
  BackupCommands backups_{*this};
  RestoreCommands restores_{*this};
  DrillCommands drills_{*this};
  ColourCommands colours_{*this};
  WatchCommands watches_{*this};
  MoveCommands moves_{*this};
  TakenOverCommands taken_over_{*this};
  PeopleCommands people_{*this, world_, invariants_};
  std::function<void(OperatorLife&)> prepare_;
  bool hangs_at_init_ = false;
  std::string lose_answer_of_;                 // a path of OpenBao
  std::size_t requests_told_ = 0;              // by `cost`
  std::map<std::string, std::size_t> hashes_;  // that were shown
  std::string taken_;  // a Secret of this name cannot be made, and is not there
  bool term_at_init_ = false;
  bool term_sent_ = false;  // the operator got its SIGTERM in the middle of something
};

/// The resource of a kind's name ("Service"). Throws for an unknown one.
const kube::Resource& resource_of(const std::string& kind);

}  // namespace baokeeper::scenario
