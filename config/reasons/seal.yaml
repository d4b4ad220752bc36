title: Seals
reasons:
  Sealed:
    under: [OpenBaoSealed=True, Request]
    means: &Sealed The servers report this state.
  Unsealed:
    under: [OpenBaoSealed=False]
    means: *Sealed
  StaticUnsealInUse:
    under: [ProductionReady=False]
    means: The profile is Hardened, but the seal key is in a Secret.
    do: "[Move to a KMS](../operations/seals.md#from-one-seal-to-another)."
  ServerSealed:
    under: [Degraded=True, Event]
    means: >-
      A server cannot open its data: the key is wrong, the KMS refuses (which it retries), somebody sealed it, or it has not finished joining. `kubectl logs POD -c openbao` says which.
    do: >-
      Delete the pod, and the server unseals itself when it starts. If the static key is wrong, annotate the immutable Secret `NAME-unseal-key` with
      `openbao.org/by-hand=REASON`, and put the right key into it with `kubectl replace --force`. Then delete all sealed pods of a node together: the
      node caches the wrong key while one remains.
  SealUnavailable:
    under: [Degraded=True, Event]
    means: A server cannot start, because its KMS is down or refuses its login.
    do: "**Restart nothing.** [Bring the KMS back](../operations/seals.md#while-the-kms-is-away); the pod then starts."
  SealNotAnswering:
    under: [Degraded=True, Upgrading=False, Event]
    means: >-
      Running servers can no longer use their seal, so a server that restarts would stay down, and backups fail. The operator's restarts
      and upgrades wait.
    do: Bring the KMS back, or [restart the servers with new credentials](../operations/health.md#a-seal-that-no-longer-answers).
  SealCredentialsInvalid:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: >-
      The Secret of `spec.unseal.credentialsSecretRef` is missing, has the wrong keys, or a value ends with a newline. No server is
      started with it.
    do: >-
      [Correct it](../operations/seals.md). A static key is 32 bytes under `key`; `openssl rand -hex 32 > key` makes one for a new cluster.
  SecretInSpec:
    under: [Event]
    means: "`spec.unseal` shows secrets to every reader of the cluster."
    do: Use `credentialsSecretRef`.
  UnsealKeyMissing:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: Secrets `NAME-unseal-key` and `NAME-unseal-key-copy` are gone. Running servers continue, but none can start again.
    do: "**Restart nothing.** Restore the key from your backup or [a running pod](../conditions.md#the-seal-key-from-a-running-pod)."
  UnsealKeyChanged:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: The Secret holds another key than the one whose fingerprint is in status. A restarted server would stay sealed.
    do: >-
      **Restart nothing.** Delete the Secret, which is restored from its copy; without a copy, see UnsealKeyMissing. Only if the new key
      is right, set annotation `openbao.org/seal-key-accepted` as `kubectl baokeeper status` says.
  UnsealKeyInvalid:
    under: [Degraded=True]
    means: The Secret does not hold 32 bytes.
    do: Put the right key back.
  UnsealKeyRestored:
    under: [Event]
    means: The deleted Secret is back with the same key.
  ChangingSeal:
    under: [Reconciling=True, OpenBaoRestore]
    means: The data is getting another seal or key.
  SealChanged:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: >-
      The move to another seal or key waits for what the message names. Or the data needs the other seal of its last move, after a
      revert or a [return](../operations/return.md#when-no-server-leads).
    do: Fix that, or revert `spec.unseal`.
  SealHalfMoved:
    under: [Degraded=True]
    means: A server stopped during a seal change, no key opens its volume, and the others' quorum cannot be confirmed.
    do: Bring them back, or repair the named login. The operator then replaces the volume.
  SealKeysAwaited:
    under: [Degraded=True, Event]
    means: A seal change waits for recovery keys.
    do: >-
      Each key holder runs the command that `kubectl baokeeper status` prints.
  SealChangeBegun:
    under: [Event]
    means: &SealChangeBegun A seal change or key rotation began or ended.
  SealChangeCompleted:
    under: [Event]
    means: *SealChangeBegun
  UnsealKeyRotationBegun:
    under: [Event]
    means: *SealChangeBegun
  UnsealKeyRotationCompleted:
    under: [Event]
    means: *SealChangeBegun
  SealChangeDropped:
    under: [Event]
    means: You declared that the new address reaches the same key, so the data does not move.
  EarlierUnsealKeyForgotten:
    under: [Event]
    means: The previous key's Secret was deleted, so the servers restart without it.
