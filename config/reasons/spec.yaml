title: Spec
reasons:
  FieldNotSupported:
    under: [Degraded=True, Ready=False, Stalled=True, Event, OpenBaoRestore]
    means: &FieldNotSupported A field is not supported by this release, or its value cannot work. Nothing was created or changed.
    do: &FieldNotSupported-do Correct the named field.
  InvalidField:
    under: [Degraded=True, Ready=False, Stalled=True, OpenBaoRestore, Event]
    means: *FieldNotSupported
    do: *FieldNotSupported-do
  ProfileNotSet:
    under: [Available=False, Degraded=True, TLSReady=False, ProductionReady=False]
    means: "`spec.profile` is empty, so nothing is reconciled."
    do: Set it to `Development`.
  SpecRefused:
    under: [status.backup.restoreTest, status.backup, status.upgrade, status.blueGreen, status.moveIn]
    means: >-
      The operation and its deadlines wait for an invalid field. Backups depend only on `spec.backup` without `restoreTest`, the login,
      the TLS mode and their pod's settings; restore tests also on `restoreTest` and `spec.unseal`.
    do: Correct the named field.
  FieldKept:
    under: [Event]
    means: A field breaks a rule that is new in this release. The rule applies once you change the field.
  SettingWithoutEffect:
    under: [Event]
    means: &SettingWithoutEffect The named field has no effect, or none in the case that the message names.
    do: &SettingWithoutEffect-do Remove it, or do what the message says.
  TokenSecretUnused:
    under: [Event]
    means: *SettingWithoutEffect
    do: *SettingWithoutEffect-do
  ImageReplaced:
    under: [Event]
    means: A field names another operator's image; Baokeeper's is used instead.
    do: Remove the field.
  EvenReplicas:
    under: [Event]
    means: One server fewer would survive as many failures.
    do: Use an odd number.
  ManyVoters:
    under: [Event]
    means: Every write waits for many servers.
    do: Use `spec.readReplicas`.
  MinQuorumBelowReplicas:
    under: [Event]
    means: Autopilot may remove an absent server, which then returns with stale data.
    do: Raise `minQuorum`.
  ImageVersionMismatch:
    under: [Degraded=True, Upgrading=False, Event]
    recovery: docs/recovery/green-does-not-start.md
    means: The image's tag, or the server in it, has another version than `spec.version`.
    do: "Change both together, or omit `spec.image`. If it is intended: `spec.upgrade.skipChecks: [ImageMatchesVersion]`."
  ImagesVerified:
    under: [ImagesVerified=True]
    means: Every checked image is signed with its key.
  RegistryAsked:
    under: [ImagesVerified=Unknown]
    means: The first signature check is running.
  ImageVerificationFailed:
    under: [Degraded=True, ImagesVerified=False, Ready=False, Stalled=True, Event, OpenBaoRestore, status.backup, status.backup.restoreTest]
    means: An image is not signed with the key of its policy, or its registry does not answer. With `Block`, no new pod or Job runs it.
    do: "[Sign it](../operations/images.md), or name another. The check is repeated within five minutes."
  PluginsDiffer:
    under: [Upgrading=False, Degraded=True, Stalled=True, Event]
    means: An edit, upgrade or move would leave a mount without its plugin, or servers unable to lead. Nothing was changed.
    do: >-
      Keep the entry of a plugin until you have run `bao auth tune` or `bao secrets tune` with `-plugin-version`, and `bao plugin reload
      -scope=global`. See [plugins](../operations/plugins.md#what-is-checked).
  PluginsUnchecked:
    under: [Event]
    means: "An edit of the plugins proceeds unchecked: there is no login, or no leader for 15 s."
  PluginMayBeMissing:
    under: [Event]
    means: "With `downloadBehavior: continue`, a server without its plugin looks healthy but cannot lead."
    do: Remove the field.
