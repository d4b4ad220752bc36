title: Accesses and configurations
reasons:
  AccessGranted:
    under: [OpenBaoAccess]
    means: The ServiceAccount can log in.
  InSync:
    under: [OpenBaoConfiguration]
    means: >-
      OpenBao shows the item as declared, and its other fields as the operator left them. As the reason of Ready, it allows
      items that are Unverified.
  Unverified:
    under: [OpenBaoConfiguration]
    means: >-
      All that OpenBao shows of the item is as declared, and the message names what could not be compared, such as a
      password, or a field that had its value before the manifest. The configuration stays Ready.
  LeftBehind:
    under: [OpenBaoConfiguration, Event]
    means: >-
      An item with data or settings has left the manifest without `deletionPolicy`, and stays in OpenBao. So does what had left before
      the operator's upgrade. The configuration stays Ready.
    do: Delete the item in OpenBao, or declare it with a `deletionPolicy` and remove it again.
  Revoking:
    under: [OpenBaoAccess, OpenBaoConfiguration, Degraded=True]
    means: A role or user is deleted or has lost a right, and the operator revokes the tokens or leases that still have it. Where the manifest is deleted, the cluster says so.
  RevocationFailed:
    under: [OpenBaoAccess, OpenBaoConfiguration, Degraded=True, Event]
    means: OpenBao has refused to list, look up or revoke them, so they may still work. The operator tries again until it succeeds.
    do: Mend what the message names, such as a database that does not answer. If its account is gone already, end the lease with `bao lease revoke -force -prefix`.
  NotRevocable:
    under: [OpenBaoAccess, OpenBaoConfiguration, Event]
    means: Batch tokens or certificates may still have a right that Git has withdrawn. The message says when the last one ends. The object stays Ready.
    do: To end the rights of batch tokens sooner, give their policy another name. Revoke certificates by their serial numbers.
  CredentialReplaced:
    under: [Event]
    means: A role has lost a right, so the token or secret ID in the Secret of `toSecret` is a new one, and the former one has ended.
  DeletionNeedsApproval:
    under: [OpenBaoConfiguration, Event]
    means: A whole object with items that grant access is being deleted, or the last administrator's login has left the manifest. Those items still work.
    do: Run the command in the message, or declare the items again.
  UndeclaredChange:
    under: [OpenBaoConfiguration, Event]
    means: A field that the manifest does not name is no longer as the operator left it, or could not be reset when it left the manifest.
    do: Name the field with the value that it is to have, undo the change, or give a write a new `revision` to reset it.
  AliasTaken:
    under: [OpenBaoConfiguration, Event]
    means: Another group or entity has the alias. It may be disabled or have an MFA key, so the operator does not take the alias away.
    do: Declare that group or entity under its own name, merge the two entities, or delete the alias in OpenBao.
  ItemAdopted:
    under: [Event]
    means: The group or entity that had the item's alias, or that somebody had renamed, has got the item's name. It keeps its ID, its MFA keys and its other fields.
  ClusterMissing:
    under: [OpenBaoAccess, OpenBaoConfiguration]
    means: There is no such cluster, or this operator does not watch it.
    do: Correct `spec.cluster`.
  ManagementOff:
    under: [OpenBaoAccess, OpenBaoConfiguration]
    means: The cluster does not ask for the login. OpenBao keeps what it has, also of an access that is deleted.
    do: Set `spec.management.enabled`.
  ClusterBusy:
    under: [OpenBaoAccess, OpenBaoConfiguration]
    means: >-
      The cluster starts, has no leader, is paused or a standby, or a restore, recovery, move or seal change runs. Everything is
      compared afterwards.
  RateLimited:
    under: [OpenBaoAccess, OpenBaoConfiguration, Event]
    means: A rate limit quota has refused the operator for a minute. It goes on with the same item.
    do: Raise the quota's `rate`, or shorten its `block_interval`.
  ManagementLoginRefused:
    under: [OpenBaoAccess, OpenBaoConfiguration, Event]
    means: OpenBao lacks the login of `spec.management` or refuses it, and no root token works. Nothing is granted or taken away.
    do: Run `kubectl baokeeper create-login` with an administrator's token.
  ManagementLoginCreated:
    under: [Event]
    means: The operator created that login with the root token.
  ManagementLoginDeleted:
    under: [Event]
    means: The login is deleted, because `spec.management.enabled` is false.
  ManagementFailed:
    under: [Event]
    means: An access or the items of a deleted configuration could not be taken away, or the network policy or the operator's records could not be written. The operator tries again.
  NamespaceNotAllowed:
    under: [OpenBaoAccess, Event]
    means: The cluster does not allow this namespace. What the access had is taken away.
    do: Add the namespace to the cluster's `spec.management.access`.
  AccessInvalid:
    under: [OpenBaoAccess, Event]
    means: A path, or the cluster's prefix or selector, cannot be used. The access keeps the rights that it had.
    do: Correct the named field.
  AccessObjectRefused:
    under: [OpenBaoAccess, Event]
    means: The ConfigMap, the SecretStore or the network policy could not be written. One that is somebody else's is left alone.
    do: Install External Secrets, rename the access, or correct what the message names.
  MountMissing:
    under: [OpenBaoAccess, OpenBaoConfiguration, Event]
    means: No mount serves the path, or no KV mount the prefix.
    do: Declare the mount. The item follows by itself.
  RefusedByOpenBao:
    under: [OpenBaoAccess, OpenBaoConfiguration, Event]
    means: OpenBao answered with an error. The operator tries again.
  ItemInvalid:
    under: [OpenBaoConfiguration, Event]
    means: The item is the operator's own, belongs in another list, has a path that cannot be used, or would lose OpenBao's answer.
    do: Correct or remove it.
  ItemDeclaredTwice:
    under: [OpenBaoConfiguration, Event]
    means: An older OpenBaoConfiguration declares the same item, and that one counts.
    do: Remove one of the two.
  UnknownField:
    under: [OpenBaoConfiguration, Event]
    means: The server's schema has no such field or path. Nothing of the item was sent.
    do: Correct the spelling, remove the field, or set `spec.unknownFields` to Ignore.
  ValueMissing:
    under: [OpenBaoConfiguration, Event]
    means: A Secret of `dataFrom`, its key, or what a reference names is missing.
    do: Create it. The item follows by itself.
  PolicyMissing:
    under: [OpenBaoConfiguration, Event]
    means: The write names a policy that OpenBao does not have.
    do: Declare the policy, correct its name, or set `allowMissingPolicies`.
  EnforcementMissing:
    under: [OpenBaoConfiguration, Event]
    means: The write would open a new way to log in, and the MFA enforcement that is to protect it is not in sync.
    do: Correct the enforcement. The item follows by itself.
  Drifted:
    under: [OpenBaoConfiguration, Event]
    means: OpenBao differs from the manifest, and `spec.drift` is Report.
    do: Edit the manifest, or set `spec.drift` to Correct.
  DriftCorrected:
    under: [Event]
    means: Somebody had changed the item in OpenBao, or a restore had. It is as declared again.
  ValueNotTaken:
    under: [OpenBaoConfiguration, Event]
    means: OpenBao accepted the request and shows another value, such as the type of a transit key. It is not sent again.
    do: Write the value that OpenBao shows, or use another name.
  MountDiffers:
    under: [OpenBaoConfiguration, Event]
    means: The mount differs in what cannot be changed, or somebody has moved it. It is never replaced.
    do: Declare it as it is, or use another path.
  MountRecreated:
    under: [Event]
    means: A declared mount was gone and is there again, empty.
    do: Restore its data from a snapshot.
  PasswordRotated:
    under: [OpenBaoConfiguration, Event]
    means: The request would have to carry a password that OpenBao has replaced, or may have. It is not sent.
    do: Set a new password at its source, and put that into the Secret.
  SentWithoutAnswer:
    under: [OpenBaoConfiguration, Event]
    means: A request that is sent once may or may not have had its effect.
    do: Look in OpenBao. Then remove the item, or give it a new `revision` to send it again.
  Vanished:
    under: [OpenBaoConfiguration, Event]
    means: What was made once, such as a CA or a secret ID, is no longer in OpenBao, or another key is in its place. It is not made again by itself.
    do: Restore it from a snapshot, or give the item a new `revision` to make another.
  ValueLost:
    under: [OpenBaoConfiguration, Event]
    means: The Secret does not have the value that was generated for it, and OpenBao does not show that value again.
    do: Put the value back, or give the item a new `revision` to make another.
  SecretRefused:
    under: [OpenBaoConfiguration, Event]
    means: The Secret of `toSecret` or of a generated password cannot be written, or its key has somebody else's value.
    do: Name another Secret, or remove that key from it.
  CannotIssue:
    under: [OpenBaoConfiguration, Event]
    means: A CA has no certificate, or its certificate has expired or is revoked.
    do: Add `signedBy` to an intermediate CA, or give the item a new `revision`.
  WriteWarning:
    under: [Event]
    means: OpenBao warned when it made a key or a certificate, a write changed a field that the manifest does not name, or an unknown field was left out.
  DeletionWaits:
    under: [OpenBaoConfiguration]
    means: The item has left the manifest. It is deleted after ten seconds, once what may replace it is in sync. If it has data, it waits for all other items, its leases and a snapshot.
  SnapshotImpossible:
    under: [OpenBaoConfiguration, Event]
    means: A mount, a key, an entity or a secret is to be deleted, and the cluster has no `spec.backup`, or its backup failed.
    do: Mend the backup, or declare the item again with `deletionPolicy` Retain.
  ItemDeleted:
    under: [Event]
    means: An item that has left its manifest is gone from OpenBao. For a mount the Event names the snapshot.
  ItemReturned:
    under: [OpenBaoConfiguration, Event]
    means: The operator had deleted an item with data or settings, and a restore of an older snapshot has brought it back. It is not deleted again by itself.
    do: Delete it in OpenBao, or declare it again. Once it is in sync you can remove it, with or without `deletionPolicy`.
