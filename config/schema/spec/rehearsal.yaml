# The rehearsal of an upgrade on a copy of the data.

Rehearsal:
  description: >-
    Before each upgrade, a fresh snapshot goes into an isolated copy with one server, which is upgraded first. If
    the copy then differs or does not lead, the upgrade does not begin. {} turns it on, and it needs no bucket.
  type: object
  properties:
    enabled:
      description: false turns rehearsals off and keeps the other settings; the default is true.
      type: boolean
      default: true
    isolation:
      $ref: Isolation
      description: >-
        How the copy is kept away from other systems; absent means backup.restoreTest.isolation. The copy gets
        no snapshot until its pod has proven that it is isolated.
    scratchVolume:
      $ref: ScratchVolume
      description: >-
        The snapshot waits on a PVC of the size of spec.storage, which is deleted afterwards; absent means
        backup.restoreTest.scratchVolume, then the node's ephemeral storage.
