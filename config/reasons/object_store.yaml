title: Object stores
reasons:
  CredentialsMissing:
    under: [Job]
    means: &CredentialsMissing The Job cannot [sign in](../operations/object-stores.md#how-jobs-sign-in) to the store.
  CredentialsRefused:
    under: [Job]
    means: *CredentialsMissing
  CredentialsExpired:
    under: [Job]
    means: *CredentialsMissing
  AccessDenied:
    under: [Job]
    means: The Job lacks the named [right](../operations/object-stores.md#the-least-rights).
  BucketMissing:
    under: [Job]
    means: The bucket does not exist.
  RegionWrong:
    under: [Job]
    means: The bucket is in the region that the message names.
    do: Use its endpoint.
  ClockWrong:
    under: [Job]
    means: The clocks of node and store differ too much.
  StoreUnreachable:
    under: [Job]
    means: &StoreUnreachable The connection to the store failed.
    do: &StoreUnreachable-do Check the endpoint, `caCert`, `httpsProxy` and egress rules.
  StoreCertificateRefused:
    under: [Job]
    means: *StoreUnreachable
    do: *StoreUnreachable-do
  StoreTimedOut:
    under: [Job]
    means: *StoreUnreachable
    do: *StoreUnreachable-do
  EndpointRefused:
    under: [Job]
    means: The Job will not send secrets to this endpoint.
  StoreFull:
    under: [Job]
    means: The store's space or quota is used up.
  StoreFailing:
    under: [Job]
    means: &StoreFailing The store keeps failing, rejects the request, or breaks the protocol.
  RequestInvalid:
    under: [Job]
    means: *StoreFailing
  AnswerMalformed:
    under: [Job]
    means: *StoreFailing
  ObjectExists:
    under: [Job]
    means: The key is taken. Nothing is overwritten.
  ObjectLocked:
    under: [Job]
    means: A legal hold or retention period keeps the object; on Azure also a lease or blob snapshots.
  ObjectArchived:
    under: [Job]
    means: The snapshot is in an archive class.
    do: Move it to a readable class.
  ObjectMissing:
    under: [Job]
    means: &ObjectMissing The store does not have the expected bytes under the key.
    do: &ObjectMissing-do >-
      Look for a proxy, or another writer under the prefix. Restore: check the key and [the object](../recovery/object-damaged.md).
  ObjectReplaced:
    under: [Job]
    means: *ObjectMissing
    do: *ObjectMissing-do
  SizeMismatch:
    under: [Job]
    means: *ObjectMissing
    do: *ObjectMissing-do
  DigestMismatch:
    under: [Job]
    means: *ObjectMissing
    do: *ObjectMissing-do
  ChecksumMismatch:
    under: [Job]
    means: *ObjectMissing
    do: *ObjectMissing-do
  OutcomeUnknown:
    under: [Job]
    means: The Job could not remove a partial upload. Without a manifest it is no backup.
    do: Delete it.
  StoreNotVerified:
    under: [Event]
    means: &StoreNotVerified The target has `insecureSkipVerify` or `http://`.
    do: &StoreNotVerified-do Use `https://` and `caCert`.
  StoreNotEncrypted:
    under: [Event]
    means: *StoreNotVerified
    do: *StoreNotVerified-do
  RoleArnUnused:
    under: [Event]
    means: "`roleArn` is ignored if the Secret has an `accessKeyId`."
