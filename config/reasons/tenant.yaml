title: Tenants
reasons:
  Provisioned:
    under: [OpenBaoTenant, Event]
    means: The namespace is prepared.
  NotSupported:
    under: [OpenBaoTenant, Event]
    means: Tenants are off.
    do: Set the chart's `tenants.enabled`.
  SecurityViolation:
    under: [OpenBaoTenant, Event]
    means: The target is somebody else's namespace, or begins with `kube-`.
    do: Delete the tenant; `spec.targetNamespace` is immutable.
  NamespaceTaken:
    under: [OpenBaoTenant, Event]
    means: Another tenant has the namespace.
    do: Delete one of them.
  NamespaceMissing:
    under: [OpenBaoTenant, Event]
    means: The namespace does not exist.
    do: Create it; it is prepared within a minute.
  RefusedByKubernetes:
    under: [OpenBaoTenant, Event]
    means: The API server refused one part, such as a mistyped resource. The others are created.
