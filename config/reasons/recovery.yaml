title: Recovery from a survivor
reasons:
  RecoveringQuorum:
    under: [QuorumRecovery=True, Reconciling=True, Ready=False, OpenBaoRestore, status.backup]
    means: A [recovery](../recovery/from-a-survivor.md) runs. The message has its phase.
  AwaitingApproval:
    under: [QuorumRecovery=True, Event]
    means: The volumes are surveyed, and nothing has changed.
    do: Choose the survivor with `kubectl baokeeper recover`.
  ApprovalRefused:
    under: [Event]
    means: The nonce is not that of the last survey, or that server has no data.
  RecoveryBlocked:
    under: [QuorumRecovery=True, Degraded=True, Event, OpenBaoRestore]
    means: >-
      A restore, a move or a pod that cannot run holds the recovery up. On an OpenBaoRestore: Resume waits for the Job's pods to
      end, or for `spec.paused`.
    do: Remove the cause, and it continues. A pod that does not start is made anew after an edit of spec, such as of `spec.jobResources`. Removing annotation `openbao.org/recover` cancels the recovery.
  RecoveryPhase:
    under: [Event]
    means: The recovery reached this step.
  RecoveryCompleted:
    under: [QuorumRecovery=False, Event]
    means: All servers are back.
    do: Repeat the revocations and rotations of the lost time.
  RecoveryEnded:
    under: [QuorumRecovery=False, Event]
    means: A server leads after all, no volume has data, or you cancelled. No data was changed.
  OldServersStopped:
    under: [Event]
    means: Servers from before a recovery were found and deleted. Their volumes stay.
