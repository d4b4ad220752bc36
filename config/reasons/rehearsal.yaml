title: Rehearsals
reasons:
  Rehearsing:
    under: [Upgrading=True, Event]
    means: The upgrade is being [rehearsed on a copy](../operations/rehearsal.md). No server has changed.
  RehearsalPassed:
    under: [status.rehearsal, Event]
    means: The copy leads with the target, and nothing differs.
  RehearsalIncomplete:
    under: [status.rehearsal, Event]
    means: Nothing differs in what could be read, so the upgrade begins. The findings with verdict `Unknown` name the rest.
  RehearsalDiffers:
    under: [Upgrading=False, Degraded=True, status.rehearsal]
    means: Something that the copy had or could do before its upgrade is gone or fails afterwards. No server has changed.
    do: &Rehearsal-do "[Take the version back, fix the cause and retry, or accept it](../operations/rehearsal.md#it-stopped)."
  RehearsalTargetFails:
    under: [Upgrading=False, Degraded=True, status.rehearsal]
    means: With the target, the copy crashes, runs out of memory, or does not come to lead. No server has changed.
    do: *Rehearsal-do
  RehearsalNotPossible:
    under: [Upgrading=False, Degraded=True, status.rehearsal]
    means: The rehearsal lacks a login or room, or its copy could not be loaded. This says nothing about the target.
    do: Fix what the message names, and set `spec.upgrade.requests.retry` to a new value.
  RehearsalFailed:
    under: [Event]
    means: A rehearsal has stopped an upgrade. `status.rehearsal.reason` says why.
  RehearsalOverridden:
    under: [Event]
    means: The rehearsal failed, and the upgrade begins because `spec.upgrade.skipChecks` names `Rehearsal`.
  RehearsalWithdrawn:
    under: [Event]
    means: The rehearsal was given up without a result, for an edit, a pause or another operation. Its copy is deleted.
