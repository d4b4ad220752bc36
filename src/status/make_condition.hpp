// Conditions, put together by the parts of summarize(). Pure.
#pragma once

#include "baokeeper/base/reason.hpp"
#include "baokeeper/status/summary.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::status {

api::Condition make_condition(std::string_view type,
                              api::ConditionStatus status,
                              Reason reason,
                              std::string message);

/// Unknown, because the cluster is paused.
api::Condition paused(std::string_view type, std::string message);

/// Upgrading, BackingUp, Restoring, Restarting, OperationLockBlocked and Paused.
void set_operations(const api::Cluster& cluster,
                    const Facts& facts,
                    std::vector<api::Condition>& list,
                    std::string_view now);

/// What lets more people at the secrets than have to be.
std::vector<api::Problem> security_risks(const api::Cluster& cluster, const Facts& facts);

/// Whether clients are served.
api::Condition available(const api::Cluster& cluster, const Facts& facts);

/// Of a new cluster whose spec is refused: nothing was made, and there is nobody to ask.
bool has_no_servers(const Facts& facts);

/// What the profile means for secrets. A warning is True only while a person has something to do.
void set_security(const api::Cluster& cluster,
                  const Facts& facts,
                  std::vector<api::Condition>& list,
                  std::string_view now);

/// Whether the last recovery kit would bring the cluster back, only where it has backups.
void set_recovery_kit(const api::Cluster& cluster,
                      const Facts& facts,
                      std::vector<api::Condition>& list,
                      std::string_view now);

/// Whether an Ingress leads to the servers, only where spec asks for one.
void set_ingress(const api::Cluster& cluster,
                 const Facts& facts,
                 std::vector<api::Condition>& list,
                 std::string_view now);

/// Whether the read replicas are ready, only where spec asks for some; and status.readReplicas.
void set_read_replicas(const api::Cluster& cluster,
                       const Facts& facts,
                       std::vector<api::Condition>& list,
                       std::string_view now);
kube::Object to_json(const ReadReplicas& replicas);

/// Whether images carry the signatures that spec wants, only where it does.
void set_images(const api::Cluster& cluster,
                const Facts& facts,
                std::vector<api::Condition>& list,
                std::string_view now);

/// Whether the nodes have AppArmor, only where it is asked for.
void set_app_armor(const api::Cluster& cluster,
                   const Facts& facts,
                   std::vector<api::Condition>& list,
                   std::string_view now);

/// What status.warnings has, from the cluster's first warning on.
void set_warnings(const api::Cluster& cluster,
                  const Facts& facts,
                  std::vector<api::Condition>& list,
                  std::string_view now);

/// Ready, Reconciling and Stalled. `stalled` is that of the diagnosis. REQUIRES: the list has
/// Available of these facts.
void set_readiness(const api::Cluster& cluster,
                   const Facts& facts,
                   const api::Problem& stalled,
                   std::vector<api::Condition>& list,
                   std::string_view now);

}  // namespace baokeeper::status
