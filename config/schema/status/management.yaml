# OpenBaoAccess.status and OpenBaoConfiguration.status.

AccessStatus:
  description: What the operator observed.
  type: object
  properties:
    observedGeneration:
      description: The metadata.generation that this status is about.
      type: integer
      format: int64
    conditions:
      $ref: Conditions
      description: The condition Ready says whether the application can log in, and why not.

ItemStatus:
  description: One policy, mount or write.
  type: object
  properties:
    kind:
      description: Policy, Mount or Write.
      type: string
    name:
      description: Name of the policy, or path of the mount or write.
      type: string
    namespace:
      description: Namespace of OpenBao that it is in; absent means the root namespace.
      type: string
    state:
      description: InSync, Unverified, LeftBehind, NotRevocable, or the reason why it keeps the configuration from being Ready.
      type: string
    message:
      description: What could not be compared, or why the item is not in sync and what to do.
      type: string
    applied:
      description: Hash of the item as OpenBao last had it. No value of a Secret goes into it.
      type: string
    fields:
      description: Fields of the item that the manifest has set. One that leaves the manifest is reset.
      type: array
      items:
        description: Name of a field.
        type: string
    revision:
      description: The item's revision when OpenBao last had it. Only another one makes a key or a password again.
      type: string
    reported:
      description: >-
        Under drift Report, hashes of the fields of an item that has never been in sync. They tell which field a later
        edit changes. No value of a Secret goes into them.
      type: array
      items:
        description: Name and hash of a field.
        type: string
    notTaken:
      description: Settings of a policy or mount that OpenBao was sent and shows otherwise. They are not sent again.
      type: array
      items:
        description: Name of a setting.
        type: string
    baseline:
      description: >-
        Hashes of the fields that the manifest does not name, as the operator left them. A field that has its default is
        absent. Of a secret it only says that there is one.
      type: object
      additionalProperties:
        description: Hash of this field.
        type: string
    uuid:
      description: OpenBao's identifier of the mount. No other mount of that path is deleted.
      type: string
    made:
      description: Fingerprint of the key or CA that the item stands for. It tells when OpenBao has another one in its place.
      type: string
    deletionPolicy:
      description: The item's deletionPolicy, which counts once it leaves the manifest.
      type: string
    grantsAccess:
      description: The item grants access and does not say Retain, so it is deleted once it leaves the manifest.
      type: boolean
    leftAt:
      description: When the item left the manifest, or OpenBao. It is deleted ten seconds later at the earliest.
      type: string
      format: date-time
    snapshotRequestedAt:
      description: When the operator asked for the snapshot that must exist before the mount is deleted.
      type: string
      format: date-time

DeclaredStatus:
  description: What the operator observed.
  type: object
  properties:
    observedGeneration:
      description: The metadata.generation that this status is about.
      type: integer
      format: int64
    items:
      description: One line for each item of spec, and for each that has left it and is still in OpenBao or has tokens to revoke.
      type: array
      items:
        $ref: ItemStatus
    deleted:
      description: The last 256 items that the operator has deleted or retained. After a restore it deletes one that grants access again, and reports another.
      type: array
      items:
        $ref: ItemStatus
    conditions:
      $ref: Conditions
      description: The condition Ready says whether OpenBao has all items as declared, and names the first that differs.
