title: Nodes
reasons:
  NodeNotResponding:
    under: [Degraded=True, Ready=False, Stalled=True, Event]
    means: Servers and their nodes have stopped answering. Kubernetes does not move such a pod by itself. After a minute or two the message says whether Kubernetes misses the node too. If it does not, the cause is the load there or the pod network.
    do: Bring the node back, or [go on without it](../runbooks/node-gone.md).
  NodeLost:
    under: [Job, status.backup, Event]
    means: The node of a Job or a helper pod stopped answering, so the operator gave the pod up.
  MajorityOnOneNode:
    under: [Warnings=True, Event]
    means: The cluster would lose its quorum with one node.
    do: &spread >-
      Run the command in the message, which [moves a server](../operations/warnings.md#nodes-and-zones). If its volume can follow, it is
      enough to delete the pod. To accept the risk, add `Placement` to `spec.warnings.ignore`.
  MajorityInOneZone:
    under: [Warnings=True, Event]
    means: The cluster would lose its quorum with one zone, although there are several.
    do: *spread
  PeerChecksBlocked:
    under: [Degraded=True, Event]
    means: The servers' pods cannot reach each other on UDP port 8201, so [a server that does not serve](../operations/health.md) is not replaced.
    do: Allow that port between the nodes, and in your own network policies.
