// What a check reports: what is wrong, and what a person can do about it. Pure.
#pragma once

#include "baokeeper/base/reason.hpp"

#include <boost/describe/enum.hpp>

#include <string>
#include <vector>

namespace baokeeper::api {

/// What a person does. An object is named as kubectl takes it: "pod/vault-0", "pvc/data-vault-0".
BOOST_DEFINE_ENUM_CLASS(
    Remedy,
    Wait,            // nothing: the problem ends by itself
    Repair,          // what the message says; subject: an object to describe, if one tells more
    ReadLog,         // subject: the pod whose server logs the cause
    BringBack,       // the servers that are away; subject: a pod, or nodes, to describe
    EditSpec,        // subject: "spec.replicas"; value: JSON, "null" to remove, "" if not known
    Annotate,        // the cluster; subject: the annotation; value: "" to remove it
    Delete,          // subject: objects with blanks between; value: "", "force" or "kill"
    CreateSecret,    // subject: the Secret; value: its keys with blanks between
    Retry,           // the upgrade or the move
    Rollback,        // the upgrade or the move
    Promote,         // the new servers, or let the old ones go
    Acknowledge,     // status.breakGlass, after its steps
    Recover,         // from a surviving volume; also approves or follows a recovery
    Rejoin,          // this site gives its writes up; subject: "NAMESPACE/NAME" of another site
    Replace,         // volumes; subject: one server, or "" for all
    Backup,          // now
    SaveSnapshot,    // to a file on the person's machine
    ListBackups,     // to see what the store has
    ResumeRestore,   // subject: the OpenBaoRestore
    AbandonRestore,  // subject: the OpenBaoRestore
    Restart,         // the servers, one by one
    Resume,          // a paused cluster
    CreateLogin,     // for the operator, with an administrator's token
    TakeKit,         // a recovery kit
    ListLeases,      // to see who creates them
    EnterKeys,       // recovery keys; subject: the pod; value: arguments of `bao operator unseal`
    RunBao           // value: arguments of `bao`, run with an administrator's token
)

struct WayOut {
  Remedy action = Remedy::Repair;
  std::string subject{};
  std::string value{};
  /// When to take it, or to what end, where that is not obvious: "Only if the node is off for
  /// good".
  std::string when{};

  bool operator==(const WayOut&) const = default;
};

struct Problem {
  Reason reason;
  /// What is wrong and what to do, in a sentence or two. Commands belong in `ways`. No secrets.
  std::string message;
  bool needs_person = false;  // waiting alone does not help
  std::string subject{};      // what it is about, where a check has to recognise that later
  /// The best first. Without any, it has those of its reason in config/reasons/ranking.yaml.
  std::vector<WayOut> ways{};
  /// The servers or objects that the message names. Problems whose messages differ only in their
  /// one subject share a sentence, so such a message has to read well with "a and b" in its place.
  std::vector<std::string> subjects{};

  bool operator==(const Problem&) const = default;
};

}  // namespace baokeeper::api
