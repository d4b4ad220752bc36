#include "copy_turn.hpp"

#include "../known_cluster.hpp"
#include "perform.hpp"

#include "baokeeper/api/rehearsal/copy.hpp"
#include "baokeeper/api/restore_target.hpp"

namespace baokeeper::operations::rehearsal {
namespace {

/// The live cluster's changes do not wake the copy.
constexpr std::chrono::minutes kBetweenLooksAtLive{1};

class CopyTurn final : public ClusterTurn {
 public:
  CopyTurn(const Services& services,
           std::shared_ptr<const api::Cluster> copy,
           const ClusterMemory& memory)
      : ClusterTurn(services, std::move(copy)),
        memory_(memory),
        live_{cluster_->key.namespace_,
              std::string(cluster_->annotation(api::kRehearsalOfAnnotation))},
        live_uid_(cluster_->annotation(api::kRestoreTargetAnnotation)) {}

  async::Task<Result<Done>> look() override;
  bool acts() const override { return abandoned_; }
  async::Task<Outcome> perform() override { return clear_away(services_, live_, live_uid_); }
  bool conclude(const Outcome& outcome) override;
  void tell(bool /*stored*/) override {}
  Rest rest() override { return {kBetweenLooksAtLive}; }

 private:
  bool is_used_by(const api::Cluster& live) const {
    const auto status = api::rehearsal_status(live);
    return live.uid == live_uid_ && status && !status->has_ended() &&
           status->operation_id == cluster_->annotation(api::kRehearsalAttemptAnnotation);
  }

  const ClusterMemory& memory_;
  ClusterKey live_;
  std::string live_uid_;
  bool abandoned_ = false;
};

async::Task<Result<Done>> CopyTurn::look() {
  const auto cached = cluster_in(services_.store, live_);
  if (cluster_->deleting || (cached && is_used_by(*cached))) {
    co_return Done{};
  }
  const kube::Ref ref{kube::kOpenBaoClusters, live_};
  const auto found = co_await services_.api.get(ref);
  if (!found && !found.is(ErrorKind::NotFound)) {
    co_return found.error();
  }
  const auto live = api::parse_cluster(found ? *found : kube::Object());
  abandoned_ = !live || !is_used_by(*live);
  co_return Done{};
}

bool CopyTurn::conclude(const Outcome& /*outcome*/) {
  next_ = record_;
  // The problem may be an image that still waits for its signature.
  if (!abandoned_ && next_.release && cluster_->initialized() && memory_.spec_problem.empty()) {
    const api::Release wanted = api::wanted_release(*cluster_, services_.openbao_repository);
    next_.release->version = wanted.version;
    next_.release->image = wanted.image;
  }
  return next_ != record_;
}

}  // namespace

std::unique_ptr<Turn> turn_of_copy(const Services& services,
                                   std::shared_ptr<const api::Cluster> copy,
                                   const ClusterMemory& memory) {
  return std::make_unique<CopyTurn>(services, std::move(copy), memory);
}

}  // namespace baokeeper::operations::rehearsal
