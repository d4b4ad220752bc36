title: Restore tests
reasons:
  Restored:
    under: [status.backup.restoreTest]
    means: The last test passed.
  NotTested:
    under: [status.backup.restoreTest]
    means: &NotTested No test has run yet, or there is no good backup to test.
  Withdrawn:
    under: [status.backup.restoreTest]
    means: You removed `restoreTest`, changed its namespace or deleted the cluster. This says nothing about the snapshot.
  DeadlineExceeded:
    under: [status.backup.restoreTest]
    means: The test took more than an hour.
  NamespaceNotFound:
    under: [status.backup.restoreTest]
    means: &NamespaceNotFound "`restoreTest.namespace` is missing or being deleted."
    do: &NamespaceNotFound-do Create it.
  NamespaceTerminating:
    under: [status.backup.restoreTest]
    means: *NamespaceNotFound
    do: *NamespaceNotFound-do
  NamespaceNotGranted:
    under: [status.backup.restoreTest]
    means: The namespace has not agreed to tests.
    do: Run the message's command.
  NamespaceNotWatched:
    under: [status.backup.restoreTest]
    means: The operator does not watch the namespace.
    do: Name a watched one.
  NamespaceUnreadable:
    under: [status.backup.restoreTest]
    means: The operator may not read namespaces.
    do: Update its ClusterRole.
  RestoreNameTaken:
    under: [status.backup.restoreTest]
    means: &RestoreNameTaken Somebody else's object has the test's name.
  RestoreTestNameTaken:
    under: [status.backup.restoreTest]
    means: *RestoreNameTaken
  RestoreTestRefused:
    under: [status.backup.restoreTest]
    means: A quota or a policy refused an object of the test.
  KMSNetworksMissing:
    under: [status.backup.restoreTest, OpenBaoRestore, status.rehearsal, Upgrading=False, Degraded=True]
    means: >-
      The copy would need a port open to every address: for a cloud KMS, or a plugin registry, Transit or KMIP server with a name
      outside Kubernetes.
    do: List the networks in `isolation.kmsCIDRs`.
  OtherPolicyAllowsEgress:
    under: [status.backup.restoreTest, OpenBaoRestore, status.rehearsal, Upgrading=False, Degraded=True]
    means: Another NetworkPolicy allows the copy more than DNS.
    do: Exclude pods with `openbao.org/component=openbaocluster` from it, or use another namespace. For a rehearsal, exclude the label that the message names.
  NetworkPolicyNotEnforced:
    under: [status.backup.restoreTest, OpenBaoRestore, status.rehearsal, Upgrading=False, Degraded=True]
    means: The copy reached a forbidden port.
    do: Use a network plugin that enforces egress rules. `isolation.acceptRisk` skips the check, but a copy that is not isolated can drop database users and change passwords that the original uses.
  IsolationNotProven:
    under: [status.backup.restoreTest, OpenBaoRestore, status.rehearsal, Upgrading=False, Degraded=True]
    means: The canary did not start, or was not reached within 30 s.
  CopyIsolated:
    under: [Degraded=True]
    means: >-
      The cluster is [a copy](../operations/drills.md#a-copy-must-be-isolated), so its servers reach only their seal, although
      `spec.network` allows more. A copy of volumes does not reach a cloud seal before you name its networks.
    do: >-
      If the original is off for good, remove the annotation `openbao.org/copy-of`. Otherwise set the annotation that `kubectl baokeeper status`
      names.
  CopyNotIsolated:
    under: [Degraded=True, Stalled=True, Event, Job]
    means: The volumes were [copied from another namespace](../operations/return.md#into-another-namespace), and nothing proves that their servers cannot act as the original. None starts. Or a restore was to bring the snapshot of a copy into a cluster that is not isolated, and has sent nothing.
    do: Put right what the message names, or set the annotation that `kubectl baokeeper status` prints. The operator checks again by itself. For a restore, set [`replacesOriginal`](../operations/drills.md#a-copy-that-is-kept).
  RestoreTestStarted:
    under: [Event]
    means: &RestoreTestStarted A test began, ended in this way, or cannot begin.
  RestoreTestPassed:
    under: [Event]
    means: *RestoreTestStarted
  RestoreTestFailed:
    under: [Event]
    means: The last restore test failed, so nothing proves that the backups can be restored. `status.backup.restoreTest.last` has the reason.
    do: Put that right. The notice stays until a test passes.
  RestoreTestBlocked:
    under: [Event]
    means: A restore test is due and cannot start. The condition in `status.backup.restoreTest` has the reason.
    do: Put that right, and the test starts.
  RestoreTestWithdrawn:
    under: [Event]
    means: *RestoreTestStarted
