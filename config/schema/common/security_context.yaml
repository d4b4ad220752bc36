# Kubernetes' PodSecurityContext.

SecurityContext:
  description: Pod security context; each member that is set replaces that of the operator.
  type: object
  properties:
    appArmorProfile:
      $ref: SecurityProfile
      description: AppArmor profile of every container.
    fsGroup:
      description: >-
        Group that owns the mounted volumes; absent means 1000, or the namespace range on OpenShift.
      type: integer
      format: int64
    fsGroupChangePolicy:
      description: OnRootMismatch changes volume ownership only where needed, Always on every start.
      type: string
    runAsGroup:
      description: >-
        Primary group id of the processes; absent means 1000, or the namespace range on OpenShift.
      type: integer
      format: int64
    runAsNonRoot:
      description: true refuses to start a container as user 0; absent means true.
      type: boolean
    runAsUser:
      description: User id of the processes; absent means 100, or the namespace range on OpenShift.
      type: integer
      format: int64
    seLinuxChangePolicy:
      description: 'How volumes get the SELinux label: MountOption or Recursive.'
      type: string
    seLinuxOptions:
      description: SELinux label of every container.
      type: object
      properties:
        level:
          description: SELinux level, for example s0:c123,c456.
          type: string
        role:
          description: SELinux role, for example system_r.
          type: string
        type:
          description: SELinux type, for example container_t.
          type: string
        user:
          description: SELinux user, for example system_u.
          type: string
    seccompProfile:
      $ref: SecurityProfile
      description: Seccomp profile of every container; absent means RuntimeDefault.
    supplementalGroups:
      description: Further group ids of the processes.
      type: array
      items:
        description: One group id.
        type: integer
        format: int64
    supplementalGroupsPolicy:
      description: Merge adds the groups of the image, Strict leaves them out.
      type: string
    sysctls:
      description: Kernel parameters of the pod.
      type: array
      items:
        description: One kernel parameter.
        type: object
        required: [name, value]
        properties:
          name:
            description: Name, for example net.core.somaxconn.
            type: string
          value:
            description: Value that it is set to, for example 1024.
            type: string
    windowsOptions:
      description: Settings for Windows nodes; OpenBao pods run on Linux.
      type: object
      properties:
        gmsaCredentialSpec:
          description: >-
            Contents of the GMSA credential specification; OpenBao runs on Linux nodes, where it has no
            effect.
          type: string
        gmsaCredentialSpecName:
          description: >-
            Name of the GMSA credential specification; OpenBao runs on Linux nodes, where it has no
            effect.
          type: string
        hostProcess:
          description: true runs the containers as host processes.
          type: boolean
        runAsUserName:
          description: >-
            Windows user name of the processes, for example ContainerUser; OpenBao runs on Linux nodes,
            where it has no effect.
          type: string

SecurityProfile:
  type: object
  required: [type]
  properties:
    type:
      description: RuntimeDefault, Localhost or Unconfined.
      type: string
    localhostProfile:
      description: Profile loaded on the node; only with type Localhost.
      type: string
