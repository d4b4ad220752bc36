title: Pods and restarts
reasons:
  Restarting:
    under: [Reconciling=True, Ready=False, Event, OpenBaoRestore]
    means: Servers are restarting.
  RestartInProgress:
    under: [Restarting=True, Upgrading=False, Degraded=True]
    recovery: docs/recovery/upgrade-refused.md
    means: >-
      Servers restart one by one for changed settings, certificate mode, `restartAt`, seal or volume size. The message names the server
      and counts the rounds. A blue-green upgrade waits two minutes for that.
    do: Retry such an upgrade; it begins after the last restart.
  RestartingServer:
    under: [Event]
    means: &RestartingServer One server is restarted; all run with the changed settings.
  ServersRestarted:
    under: [Event]
    means: *RestartingServer
  DeliberateOutage:
    under: [Event]
    means: >-
      A server restarts although the others have no quorum without it. The message says why: the cluster has one or two servers, no leader
      serves anyway, or a restore has brought the keys of another cluster.
  RestartBlocked:
    under: [Degraded=True, Event]
    means: A rolling restart has been waiting for minutes for what the message names. It resumes by itself.
    do: Remove that obstacle. Where OpenBao answers 429, change [the rate limit quota](../operations/health.md#rate-limit-quotas).
  SettingsFail:
    under: [Stalled=True]
    means: >-
      A server crashes or cannot lead with changed settings, so no other gets them. If it recovers, the last server follows after two
      minutes per crash, or 30 minutes if memory ran out.
    do: Correct the change.
  NewerTemplateWaits:
    under: [Restarting=False]
    means: >-
      An upgraded operator restarts no server, so those that the message names still run the program of an earlier release. Fixes, also
      those of its OpenSSL, reach them with their next restart.
    do: "[Renew them](../upgrade-operator.md#renew-the-servers) with `kubectl baokeeper restart`, or change `spec.runtime.restartAt`."
  SecretChanged:
    under: [Degraded=True, Event]
    means: A Secret that servers [read only at startup](../versions.md#secrets-that-servers-read-once) has changed.
    do: Change `spec.runtime.restartAt`. Revoke old credentials only afterwards.
  PrerequisitesMissing:
    under: [Degraded=True, Event]
    means: The StatefulSet waits for Secrets that the operator creates.
    do: Check the operator's log and RBAC.
  PodMissing:
    under: [Degraded=True]
    means: A quota, Pod Security or a webhook refuses a pod.
    do: >-
      Raise the quota, if the message names one. Otherwise `kubectl describe statefulset NAME` says what refuses the pod.
  ServerExits:
    under: [Degraded=True]
    means: A server exits at once. Its volume may hold data and is left alone.
    do: Read its error in the message.
  AppArmorUnsupported:
    under: [NodeSecurityCapabilityMismatch=True]
    means: A node refused a pod because of `spec.workloadHardening.appArmorEnabled`.
  Terminating:
    under: [Degraded=True, Event]
    means: A finalizer or an unresponsive node holds a deleted pod.
    do: >-
      Start the program that set the finalizer, or remove the finalizer if that program is gone for good. Delete the pod with `--force` only if the
      node is off for good; otherwise two servers may write to one volume.
  PodFailed:
    under: [Degraded=True]
    means: A pod failed, and Kubernetes gave no reason.
  Evicted:
    under: [Degraded=True]
    from: Kubernetes
    means: &Evicted The node ended or rejected the pod. The StatefulSet creates another.
  AppArmor:
    under: [Degraded=True]
    from: Kubernetes
    means: *Evicted
  OutOfcpu:
    under: [Degraded=True]
    from: Kubernetes
    means: *Evicted
  ContainerStatusUnknown:
    under: [Degraded=True]
    from: Kubernetes
    means: *Evicted
  OOMKilled:
    under: [Degraded=True, Event]
    from: Kubernetes
    means: The server exceeded its memory limit, or the node ran out. Its log does not show that.
    do: Raise the named field.
  CrashLoopBackOff:
    under: [Degraded=True, Event]
    from: Kubernetes
    means: &CrashLoopBackOff A container cannot start, or keeps exiting.
  StartError:
    under: [Degraded=True]
    from: Kubernetes
    means: *CrashLoopBackOff
  RunContainerError:
    under: [Degraded=True]
    from: Kubernetes
    means: *CrashLoopBackOff
  CreateContainerError:
    under: [Degraded=True]
    from: Kubernetes
    means: *CrashLoopBackOff
  CreateContainerConfigError:
    under: [Degraded=True]
    from: Kubernetes
    means: *CrashLoopBackOff
  ImagePullBackOff:
    under: [Degraded=True, Event]
    from: Kubernetes
    means: &ImagePullBackOff The node cannot get the image.
    do: &ImagePullBackOff-do Check its name and `spec.imagePullSecrets`.
  ErrImagePull:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  ErrImageNeverPull:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  InvalidImageName:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  ImageInspectError:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  ImageNotAvailable:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  RegistryUnavailable:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  SignatureValidationFailed:
    under: [Degraded=True]
    from: Kubernetes
    means: *ImagePullBackOff
    do: *ImagePullBackOff-do
  Unschedulable:
    under: [Degraded=True, Event]
    from: Kubernetes
    means: &Unschedulable The pod has no node.
    do: >-
      The message says what each node lacks, or that the server [keeps a node from getting the majority](../operations/nodes.md#no-node-gets-the-majority). If it names the node affinity of a PersistentVolume,
      [find out which node or zone the volume needs](../runbooks/node-gone.md#3-give-the-server-a-place), and whether that still exists.
  SchedulerError:
    under: [Degraded=True]
    from: Kubernetes
    means: *Unschedulable
  SchedulingGated:
    under: [Degraded=True]
    from: Kubernetes
    means: *Unschedulable
  ContainerCreating:
    under: [Degraded=True]
    from: Kubernetes
    means: &ContainerCreating The pod is still starting. It waits for a volume or an image, or its node does not respond.
  PodInitializing:
    under: [Degraded=True]
    from: Kubernetes
    means: *ContainerCreating
  ReferenceNotUsable:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: >-
      A Secret, ConfigMap or PVC that `spec.trust`, `env`, `volumes` or `tls.publicSecretName` names is missing or cannot be used.
      Running servers are not restarted for an edit meanwhile.
    do: Create or correct it, or remove the reference.
  AntiAffinityTooWide:
    under: [Event]
    means: A required pod anti-affinity of `spec.scheduling` may also keep Jobs and the new servers of an upgrade off the servers' nodes.
    do: "Use `spec.scheduling.spread` instead."
  ServerRanOutOfMemory:
    under: [Degraded=True, Event]
    means: >-
      A server was killed for memory in the last 24 hours, and runs again. The message has the limit and the number of leases, which a
      leader keeps in memory.
    do: Raise the named field, or [find what creates the leases](../operations/health.md#a-server-that-was-killed-for-memory).
