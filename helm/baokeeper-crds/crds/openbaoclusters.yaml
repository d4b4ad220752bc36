apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaoclusters.openbao.org
  annotations:
    openbao.org/schema-version: "0.1.0"
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoCluster
    listKind: OpenBaoClusterList
    plural: openbaoclusters
    singular: openbaocluster
    shortNames: [bao, baoc]
    categories: [openbao]
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
      scale:
        specReplicasPath: .spec.replicas
        statusReplicasPath: .status.readyReplicas
    additionalPrinterColumns:
    - name: Ready
      type: string
      jsonPath: .status.conditions[?(@.type=='Ready')].status
    - name: Servers
      type: integer
      description: Voting servers that are Ready.
      jsonPath: .status.readyReplicas
    - name: Running
      type: string
      description: Version that all servers run.
      jsonPath: .status.currentVersion
    - name: Leader
      type: string
      jsonPath: .status.activeLeader
    - name: Phase
      type: string
      jsonPath: .status.phase
    - name: Reason
      type: string
      description: What goes on, or what is wrong; condition Ready says more.
      jsonPath: .status.conditions[?(@.type=='Ready')].reason
    - name: Wanted
      type: string
      description: Version that spec asks for.
      jsonPath: .spec.version
      priority: 1
    - name: Message
      type: string
      jsonPath: .status.conditions[?(@.type=='Ready')].message
      priority: 1
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    schema:
      openAPIV3Schema:
        description: A cluster of OpenBao servers that the operator creates, repairs, upgrades and backs up.
        type: object
        required: [spec]
        x-kubernetes-validations:
        - rule: oldSelf.hasValue() || self.metadata.name.size() <= 52
          message: >-
            may have at most 52 characters, because names and revision labels of pods add to it and must fit in 63;
            choose a shorter name
          fieldPath: .metadata.name
          optionalOldSelf: true
        - rule: oldSelf.hasValue() || self.metadata.name.matches('^[a-z]([-a-z0-9]*[a-z0-9])?$')
          message: >-
            must consist of lower-case letters, digits and -, start with a letter and hold no dots, because Services
            are named after it
          fieldPath: .metadata.name
          optionalOldSelf: true
        - rule: >-
            !(has(self.spec.upgrade) && has(self.spec.upgrade.strategy) && self.spec.upgrade.strategy == 'BlueGreen')
            || self.metadata.name.size() <= 35 || (oldSelf.hasValue() && has(oldSelf.value().spec.upgrade) && has(oldSelf.value().spec.upgrade.strategy)
            && oldSelf.value().spec.upgrade.strategy == 'BlueGreen') || (oldSelf.hasValue() && self.spec == oldSelf.value().spec)
          message: >-
            strategy BlueGreen allows cluster names of at most 35 characters, because the revision adds 17 to names
            that must fit in 63; use RollingUpdate or a shorter name
          fieldPath: .spec.upgrade.strategy
          optionalOldSelf: true
        - rule: >-
            !has(self.status) || !has(self.status.initialized) || !self.status.initialized || (has(self.spec.storage.storageClassName)
            == has(oldSelf.spec.storage.storageClassName) && (!has(self.spec.storage.storageClassName) || self.spec.storage.storageClassName
            == oldSelf.spec.storage.storageClassName)) || self.spec == oldSelf.spec
          message: >-
            cannot be set, changed or removed once the cluster is initialized, because volumes keep their class; for
            another class, create a new cluster and restore a backup into it
          fieldPath: .spec.storage.storageClassName
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoCluster.'
            type: string
          metadata:
            type: object
            properties:
              name:
                type: string
                maxLength: 253
          spec:
            description: What you want.
            type: object
            required: [profile, replicas, storage, tls, version]
            x-kubernetes-validations:
            - rule: >-
                !(has(self.maintenance) && has(self.maintenance.restartAt) && has(self.runtime) && has(self.runtime.restartAt))
                || self.maintenance.restartAt == self.runtime.restartAt || self.maintenance.restartAt == '' || self.runtime.restartAt
                == '' || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: maintenance.restartAt is the older form of runtime.restartAt; set only one of them
              fieldPath: .maintenance.restartAt
            - rule: >-
                !has(self.recoveryKeys) || !has(self.recoveryKeys.initial) || (has(self.selfInit) && self.selfInit.enabled)
                || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: 'initial needs selfInit.enabled: true'
              fieldPath: .recoveryKeys
            - rule: >-
                !has(self.controllerJWTMode) || self.controllerJWTMode != 'Target' || (has(self.selfInit) && self.selfInit.enabled
                && has(self.selfInit.oidc) && self.selfInit.oidc.enabled) || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: 'Target needs selfInit.enabled: true and selfInit.oidc.enabled: true'
              fieldPath: .controllerJWTMode
            - rule: >-
                !has(oldSelf.controllerJWTMode) || oldSelf.controllerJWTMode != 'Target' || (has(self.controllerJWTMode)
                && self.controllerJWTMode == 'Target') || self == oldSelf
              message: cannot go back from Target; keep Target
              fieldPath: .controllerJWTMode
            - rule: >-
                !has(self.configuration) || !has(self.configuration.listener) || !has(self.configuration.listener.tlsKeyExchangePreferences)
                || self.version.matches('^v?(2\\.([7-9]|[1-9][0-9]+)|([3-9]|[1-9][0-9]+)\\.[0-9]+)\\.') || (oldSelf.hasValue()
                && self.version == oldSelf.value().version && has(oldSelf.value().configuration) && has(oldSelf.value().configuration.listener)
                && has(oldSelf.value().configuration.listener.tlsKeyExchangePreferences)) || (oldSelf.hasValue() &&
                self == oldSelf.value())
              message: >-
                listener.tlsKeyExchangePreferences needs version 2.7.0 or newer; upgrade first, then set it
              fieldPath: .configuration
              optionalOldSelf: true
            - rule: >-
                !has(self.configuration) || !has(self.configuration.plugin) || !(has(self.configuration.plugin.autoDownload)
                || has(self.configuration.plugin.autoRegister) || has(self.configuration.plugin.downloadBehavior))
                || self.version.matches('^v?(2\\.([5-9]|[1-9][0-9]+)|([3-9]|[1-9][0-9]+)\\.[0-9]+)\\.') || (oldSelf.hasValue()
                && self.version == oldSelf.value().version && has(oldSelf.value().configuration) && has(oldSelf.value().configuration.plugin)
                && (has(oldSelf.value().configuration.plugin.autoDownload) || has(oldSelf.value().configuration.plugin.autoRegister)
                || has(oldSelf.value().configuration.plugin.downloadBehavior))) || (oldSelf.hasValue() && self ==
                oldSelf.value())
              message: plugin.autoDownload, autoRegister and downloadBehavior need version 2.5.0 or newer
              fieldPath: .configuration
              optionalOldSelf: true
            - rule: >-
                !has(self.plugins) || self.version.matches('^v?(2\\.([7-9]|[1-9][0-9]+)|([3-9]|[1-9][0-9]+)\\.[0-9]+)\\.')
                || self.plugins.all(p, has(p.version) && has(p.binaryName) && has(p.sha256sum)) || (oldSelf.hasValue()
                && self.version == oldSelf.value().version && has(oldSelf.value().plugins) && !oldSelf.value().plugins.all(p,
                has(p.version) && has(p.binaryName) && has(p.sha256sum))) || (oldSelf.hasValue() && self == oldSelf.value())
              message: before version 2.7.0 every plugin needs version, binaryName and sha256sum
              fieldPath: .plugins
              optionalOldSelf: true
            properties:
              version:
                description: >-
                  OpenBao version to run, for example 2.7.2; a change starts an upgrade, which has no way back once
                  a server of the new version has led. A leading v is allowed, a tag such as latest is not.
                type: string
                pattern: >-
                  ^v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)(\.(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$
                minLength: 1
                maxLength: 64
                x-kubernetes-validations:
                - rule: >-
                    self.matches('^v?[0-9]+\\.[0-9]+\\.[0-9]+([-+].+)?$') || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: >-
                    must be a full version of three numbers, for example 2.7.2 or v2.7.2-rc1; tags such as latest
                    or 2.7 say nothing about what runs and are refused
              profile:
                description: >-
                  Security posture: Hardened for production (certificates of your own, self-initialisation, at least
                  3 servers; condition ProductionReady also wants the seal key in a KMS), Development for everything
                  else.
                type: string
                enum: [Hardened, Development]
              replicas:
                description: >-
                  Number of voting servers, at least 1; the default is 3. Use an odd number: 3 servers survive the
                  loss of 1, 5 of 2.
                type: integer
                format: int32
                default: 3
                minimum: 1
              storage:
                description: Data volumes of the servers.
                type: object
                required: [size]
                properties:
                  size:
                    description: >-
                      Size of the volume of each server, for example 10Gi. It may grow later, where the class allows
                      it. A volume never shrinks, but a size that no volume has reached yet may be taken back.
                    anyOf:
                    - type: integer
                    - type: string
                    x-kubernetes-int-or-string: true
                    pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
                    minLength: 1
                    maxLength: 32
                    x-kubernetes-validations:
                    - rule: >-
                        isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0')) || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a Kubernetes quantity greater than zero, for example 10Gi
                  storageClassName:
                    description: >-
                      StorageClass of the volumes, for example fast-ssd; absent means the default class of the Kubernetes
                      cluster. It can be changed until the cluster is initialized.
                    type: string
                    maxLength: 253
                  metadata:
                    description: Further labels and annotations of the servers' PVCs; a change reaches those that
                      exist.
                    type: object
                    properties:
                      labels:
                        description: Labels added to the PVCs; those of the operator are refused.
                        type: object
                        additionalProperties:
                          description: Value of this key.
                          type: string
                      annotations:
                        description: Annotations added to the PVCs; those under openbao.org are refused.
                        type: object
                        additionalProperties:
                          description: Value of this key.
                          type: string
              tls:
                description: TLS of the OpenBao API.
                type: object
                required: [enabled]
                x-kubernetes-validations:
                - rule: >-
                    !self.enabled || self.mode != 'ACME' || has(self.acme) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: mode ACME needs acme with at least directoryURL
                  fieldPath: .acme
                - rule: >-
                    self.mode == 'ACME' || !has(self.acme) || !has(self.acme.sharedCache) || (oldSelf.hasValue() &&
                    self == oldSelf.value())
                  optionalOldSelf: true
                  message: acme.sharedCache needs mode ACME; remove it or change mode
                  fieldPath: .acme
                properties:
                  enabled:
                    description: >-
                      true serves the API over TLS with the certificates that mode names; Hardened clusters need true.
                    type: boolean
                  mode:
                    description: >-
                      Who issues certificates: OperatorManaged keeps a CA for the cluster and renews (the default),
                      External reads Secrets <cluster>-tls-ca and <cluster>-tls-server that someone else writes, ACME
                      lets the servers ask an ACME directory.
                    type: string
                    default: OperatorManaged
                    enum: [OperatorManaged, External, ACME]
                  rotationPeriod:
                    description: >-
                      Remaining lifetime below which the server certificate is issued anew, as a Go duration; the
                      default 720h means 30 days before its end. Only with mode OperatorManaged.
                    type: string
                    default: 720h
                    pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue() && self
                        == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a duration of numbers with the units h, m or s, for example 720h
                    - rule: >-
                        !self.matches('^([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+$') || (duration(self) > duration('0s')
                        && duration(self) < duration('8760h')) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be longer than 0 and shorter than 8760h, the lifetime of a server certificate
                  extraSANs:
                    description: >-
                      Further names and addresses for the server certificate, for example ["bao.example.com", "192.0.2.10"].
                      Only with mode OperatorManaged.
                    type: array
                    maxItems: 256
                    items:
                      description: One DNS name or IP address.
                      type: string
                      minLength: 1
                      maxLength: 253
                  publicSecretName:
                    description: >-
                      Secret with tls.crt and tls.key of a public CA, as cert-manager makes it. Service <cluster>-public
                      shows that certificate; among themselves the servers keep the one that mode names. Not with
                      mode ACME.
                    type: string
                    maxLength: 253
                  acme:
                    description: Settings of mode ACME.
                    type: object
                    required: [directoryURL]
                    x-kubernetes-validations:
                    - rule: >-
                        !(has(self.domain) && has(self.domains) && self.domains.size() > 0) || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: set domain or domains, not both; domains is the newer form
                      fieldPath: .domain
                    properties:
                      directoryURL:
                        description: Directory of the ACME service, for example https://acme-v02.api.letsencrypt.org/directory.
                        type: string
                        minLength: 1
                        maxLength: 2048
                      domain:
                        description: One name to ask for, for example bao.example.com; the older form of domains.
                        type: string
                        minLength: 1
                        maxLength: 253
                      domains:
                        description: >-
                          Names to ask for, for example ["bao.example.com"]; absent means <cluster>-acme.<namespace>.svc.
                        type: array
                        minItems: 1
                        maxItems: 100
                        items:
                          description: One DNS name.
                          type: string
                          minLength: 1
                          maxLength: 253
                      email:
                        description: >-
                          Mail address given to the ACME service, for example security@example.com; absent gives none.
                        type: string
                      caSecretRef:
                        description: >-
                          Secret in the same namespace whose key ca.crt says who signed the certificate of the directory
                          itself; absent means a public authority.
                        type: object
                        required: [name]
                        properties:
                          name:
                            description: Name of the Secret.
                            type: string
                            minLength: 1
                            maxLength: 253
                      sharedCache:
                        description: ReadWriteMany volume on which all servers keep account and certificates.
                        type: object
                        required: [mode]
                        x-kubernetes-validations:
                        - rule: >-
                            self.mode != 'ManagedPVC' || has(self.size) || (oldSelf.hasValue() && self == oldSelf.value())
                          optionalOldSelf: true
                          message: mode ManagedPVC needs size, for example 1Gi
                          fieldPath: .size
                        - rule: >-
                            self.mode != 'ManagedPVC' || !has(self.existingClaimName) || (oldSelf.hasValue() && self
                            == oldSelf.value())
                          optionalOldSelf: true
                          message: only mode ExistingPVC takes existingClaimName; remove it or change mode
                          fieldPath: .existingClaimName
                        - rule: >-
                            self.mode != 'ExistingPVC' || has(self.existingClaimName) || (oldSelf.hasValue() && self
                            == oldSelf.value())
                          optionalOldSelf: true
                          message: mode ExistingPVC needs existingClaimName, the name of a claim in this namespace
                          fieldPath: .existingClaimName
                        - rule: >-
                            self.mode != 'ExistingPVC' || !has(self.size) || (oldSelf.hasValue() && self == oldSelf.value())
                          optionalOldSelf: true
                          message: only mode ManagedPVC takes size; an existing claim keeps its own
                          fieldPath: .size
                        - rule: >-
                            self.mode != 'ExistingPVC' || !has(self.storageClassName) || self.storageClassName.size()
                            == 0 || (oldSelf.hasValue() && self == oldSelf.value())
                          optionalOldSelf: true
                          message: only mode ManagedPVC takes storageClassName; an existing claim keeps its own
                          fieldPath: .storageClassName
                        properties:
                          mode:
                            description: >-
                              ManagedPVC lets the operator create the claim (size is needed), ExistingPVC uses the
                              claim that existingClaimName names.
                            type: string
                            enum: [ManagedPVC, ExistingPVC]
                          existingClaimName:
                            description: Name of a ReadWriteMany claim in the same namespace; only with mode ExistingPVC.
                            type: string
                            minLength: 1
                            maxLength: 253
                          size:
                            description: >-
                              Size of the created claim for the ACME cache, for example 1Gi, which may grow but never
                              shrink; only with mode ManagedPVC.
                            anyOf:
                            - type: integer
                            - type: string
                            x-kubernetes-int-or-string: true
                            pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
                            minLength: 1
                            maxLength: 32
                            x-kubernetes-validations:
                            - rule: >-
                                isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0')) ||
                                (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a Kubernetes quantity greater than zero, for example 10Gi
                            - rule: >-
                                !isQuantity(string(self)) || !isQuantity(string(oldSelf)) || quantity(string(self)).compareTo(quantity(string(oldSelf)))
                                >= 0 || self == oldSelf
                              message: 'volumes cannot shrink: keep the present size or ask for more'
                          storageClassName:
                            description: >-
                              StorageClass of the created claim, which must allow ReadWriteMany; absent means the
                              default class; only with mode ManagedPVC.
                            type: string
                            maxLength: 253
              image:
                description: >-
                  OpenBao image; absent means the repository that the operator was given, openbao/openbao by default,
                  with version as the tag. A version in the tag must agree with version.
                type: string
                maxLength: 1024
              imagePullSecrets:
                description: Secrets for pulling images.
                type: array
                maxItems: 16
                items:
                  description: One Secret.
                  type: object
                  x-kubernetes-map-type: atomic
                  properties:
                    name:
                      description: Name of a Secret of type kubernetes.io/dockerconfigjson.
                      type: string
                      default: ''
              resources:
                description: Requests and limits of the OpenBao container; absent means requests of 100m and 256Mi.
                type: object
                properties:
                  requests:
                    description: >-
                      Amount that the scheduler reserves for each resource, for example cpu: 250m and memory: 256Mi;
                      absent means the limits.
                    type: object
                    additionalProperties:
                      description: Reserved amount of this resource.
                      pattern: >-
                        ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-preserve-unknown-fields: true
                  limits:
                    description: >-
                      Most that the container may use of each resource, for example cpu: "1" and memory: 512Mi; absent
                      means no limit.
                    type: object
                    additionalProperties:
                      description: Most that may be used of this resource.
                      pattern: >-
                        ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-preserve-unknown-fields: true
                  claims:
                    description: Dynamic resource claims of the pod that this container uses; rarely needed.
                    type: array
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items:
                      description: One claim.
                      type: object
                      required: [name]
                      properties:
                        name:
                          description: Name of an entry of resourceClaims of the pod.
                          type: string
                        request:
                          description: Request inside the claim that this container uses; absent means all of it.
                          type: string
              podMetadata:
                description: Further labels and annotations of the pods.
                type: object
                properties:
                  labels:
                    description: Labels added to the pods; labels of the operator win.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  annotations:
                    description: Annotations added to the pods; annotations of the operator win.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
              serviceAccount:
                description: Identity of the pods.
                type: object
                properties:
                  name:
                    description: Name of the ServiceAccount; absent means <cluster>-serviceaccount.
                    type: string
                    maxLength: 253
                  annotations:
                    description: >-
                      Annotations of the ServiceAccount, for example eks.amazonaws.com/role-arn for workload identity.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  tokenReview:
                    description: >-
                      true lets the servers create TokenReviews, which OpenBao's Kubernetes auth method needs; it
                      restarts no server.
                    type: boolean
              securityContext:
                description: Pod security context; each member that is set replaces that of the operator.
                type: object
                properties:
                  appArmorProfile:
                    description: AppArmor profile of every container.
                    type: object
                    required: [type]
                    properties:
                      type:
                        description: RuntimeDefault, Localhost or Unconfined.
                        type: string
                      localhostProfile:
                        description: Profile loaded on the node; only with type Localhost.
                        type: string
                  fsGroup:
                    description: >-
                      Group that owns the mounted volumes; absent means 1000, or the namespace range on OpenShift.
                    type: integer
                    format: int64
                  fsGroupChangePolicy:
                    description: OnRootMismatch changes volume ownership only where needed, Always on every start.
                    type: string
                  runAsGroup:
                    description: Primary group id of the processes; absent means 1000, or the namespace range on OpenShift.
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
                    description: Seccomp profile of every container; absent means RuntimeDefault.
                    type: object
                    required: [type]
                    properties:
                      type:
                        description: RuntimeDefault, Localhost or Unconfined.
                        type: string
                      localhostProfile:
                        description: Profile loaded on the node; only with type Localhost.
                        type: string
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
                          Contents of the GMSA credential specification; OpenBao runs on Linux nodes, where it has
                          no effect.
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
              workloadHardening:
                description: Hardening that not every node supports.
                type: object
                properties:
                  appArmorEnabled:
                    description: >-
                      true gives pods and Jobs the AppArmor profile RuntimeDefault; absent leaves AppArmor to the
                      node.
                    type: boolean
              scheduling:
                description: >-
                  Where the servers run, and the default for read replicas. Jobs and restore tests take nodeSelector,
                  tolerations and node affinity from it. A change restarts the servers one by one.
                type: object
                properties:
                  nodeSelector:
                    description: Labels a node must have.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  tolerations:
                    description: Taints that these pods tolerate.
                    type: array
                    items:
                      type: object
                      properties:
                        key:
                          type: string
                        operator:
                          type: string
                        value:
                          type: string
                        effect:
                          type: string
                        tolerationSeconds:
                          type: integer
                          format: int64
                  affinity:
                    description: Nodes and pods to be near to or away from.
                    type: object
                    properties:
                      nodeAffinity:
                        type: object
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: object
                            x-kubernetes-map-type: atomic
                            required: [nodeSelectorTerms]
                            properties:
                              nodeSelectorTerms:
                                type: array
                                items:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              required: [preference, weight]
                              properties:
                                weight:
                                  type: integer
                                  format: int32
                                preference:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                    matchFields:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                      podAffinity:
                        type: object
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              required: [topologyKey]
                              properties:
                                topologyKey:
                                  type: string
                                labelSelector:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                namespaceSelector:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              required: [podAffinityTerm, weight]
                              properties:
                                weight:
                                  type: integer
                                  format: int32
                                podAffinityTerm:
                                  type: object
                                  required: [topologyKey]
                                  properties:
                                    topologyKey:
                                      type: string
                                    labelSelector:
                                      type: object
                                      x-kubernetes-map-type: atomic
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            required: [key, operator]
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                    namespaceSelector:
                                      type: object
                                      x-kubernetes-map-type: atomic
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            required: [key, operator]
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                      podAntiAffinity:
                        type: object
                        properties:
                          requiredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              required: [topologyKey]
                              properties:
                                topologyKey:
                                  type: string
                                labelSelector:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                namespaceSelector:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                namespaces:
                                  type: array
                                  items:
                                    type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                mismatchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                          preferredDuringSchedulingIgnoredDuringExecution:
                            type: array
                            items:
                              type: object
                              required: [podAffinityTerm, weight]
                              properties:
                                weight:
                                  type: integer
                                  format: int32
                                podAffinityTerm:
                                  type: object
                                  required: [topologyKey]
                                  properties:
                                    topologyKey:
                                      type: string
                                    labelSelector:
                                      type: object
                                      x-kubernetes-map-type: atomic
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            required: [key, operator]
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                    namespaceSelector:
                                      type: object
                                      x-kubernetes-map-type: atomic
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            required: [key, operator]
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                    namespaces:
                                      type: array
                                      items:
                                        type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    mismatchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                  priorityClassName:
                    description: >-
                      PriorityClass of these pods, for example platform-critical; absent means the default class.
                    type: string
                    maxLength: 253
                  spread:
                    description: >-
                      How the servers keep away from each other. The operator writes the selectors, so that the new
                      servers of a blue-green upgrade can start beside the old ones.
                    type: object
                    properties:
                      nodes:
                        description: Required never puts two servers on one node; Preferred (as if absent) avoids
                          it.
                        type: string
                        enum: [Preferred, Required]
                      zones:
                        description: >-
                          Required spreads the servers evenly over the zones, and uses only nodes that have a zone
                          label; Preferred (as if absent) tries to.
                        type: string
                        enum: [Preferred, Required]
                  topologySpreadConstraints:
                    description: How these pods spread over zones and nodes.
                    type: array
                    items:
                      type: object
                      required: [maxSkew, topologyKey, whenUnsatisfiable]
                      properties:
                        topologyKey:
                          type: string
                        maxSkew:
                          type: integer
                          format: int32
                        whenUnsatisfiable:
                          type: string
                        labelSelector:
                          type: object
                          x-kubernetes-map-type: atomic
                          properties:
                            matchLabels:
                              type: object
                              additionalProperties:
                                type: string
                            matchExpressions:
                              type: array
                              items:
                                type: object
                                required: [key, operator]
                                properties:
                                  key:
                                    type: string
                                  operator:
                                    type: string
                                  values:
                                    type: array
                                    items:
                                      type: string
                        matchLabelKeys:
                          type: array
                          items:
                            type: string
                        minDomains:
                          type: integer
                          format: int32
                        nodeAffinityPolicy:
                          type: string
                        nodeTaintsPolicy:
                          type: string
              trust:
                description: What the servers trust besides the CA certificates of their image.
                type: object
                properties:
                  caBundles:
                    description: >-
                      CA certificates in PEM form, at most 16 keys, for example of an OIDC provider or an LDAP server.
                      When their content changes, the servers restart one by one.
                    type: array
                    maxItems: 16
                    items:
                      description: One key of a ConfigMap or of a Secret.
                      type: object
                      properties:
                        configMapKeyRef:
                          description: Key of a ConfigMap in the same namespace.
                          type: object
                          required: [name, key]
                          properties:
                            name:
                              description: Name of the object.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              description: Key in that object, for example ca.crt.
                              type: string
                              minLength: 1
                              maxLength: 253
                            optional:
                              description: true lets the pods start without it.
                              type: boolean
                        secretKeyRef:
                          description: Key of a Secret in the same namespace.
                          type: object
                          required: [name, key]
                          properties:
                            name:
                              description: Name of the object.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              description: Key in that object, for example ca.crt.
                              type: string
                              minLength: 1
                              maxLength: 253
                            optional:
                              description: true lets the pods start without it.
                              type: boolean
              env:
                description: >-
                  Further environment variables of the OpenBao container, at most 64. Those that would override the
                  operator's configuration are refused.
                type: array
                maxItems: 64
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  description: One variable.
                  type: object
                  required: [name]
                  properties:
                    name:
                      description: Its name, for example GOMEMLIMIT.
                      type: string
                      minLength: 1
                      maxLength: 253
                    value:
                      description: Its value; everybody who may read the cluster sees it.
                      type: string
                    valueFrom:
                      description: Where its value comes from instead; servers read it when they start.
                      type: object
                      properties:
                        secretKeyRef:
                          description: Key of a Secret in the same namespace.
                          type: object
                          required: [name, key]
                          properties:
                            name:
                              description: Name of the object.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              description: Key in that object, for example ca.crt.
                              type: string
                              minLength: 1
                              maxLength: 253
                            optional:
                              description: true lets the pods start without it.
                              type: boolean
                        configMapKeyRef:
                          description: Key of a ConfigMap in the same namespace.
                          type: object
                          required: [name, key]
                          properties:
                            name:
                              description: Name of the object.
                              type: string
                              minLength: 1
                              maxLength: 253
                            key:
                              description: Key in that object, for example ca.crt.
                              type: string
                              minLength: 1
                              maxLength: 253
                            optional:
                              description: true lets the pods start without it.
                              type: boolean
                        fieldRef:
                          description: A field of the pod.
                          type: object
                          required: [fieldPath]
                          properties:
                            fieldPath:
                              description: Its path, for example status.hostIP.
                              type: string
                            apiVersion:
                              description: Version of that path; absent means v1.
                              type: string
                        resourceFieldRef:
                          description: A request or limit of the container.
                          type: object
                          required: [resource]
                          properties:
                            resource:
                              description: Which one, for example limits.memory.
                              type: string
                            divisor:
                              description: Unit of the value, for example 1Mi; absent leaves bytes and cores.
                              pattern: >-
                                ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-preserve-unknown-fields: true
              volumes:
                description: Further volumes of the OpenBao container, at most 16; each is mounted at /mnt/NAME.
                type: array
                maxItems: 16
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [name]
                items:
                  description: One volume, with exactly one source as in a pod.
                  type: object
                  required: [name]
                  x-kubernetes-validations:
                  - rule: '!has(self.hostPath) || (oldSelf.hasValue() && self == oldSelf.value())'
                    optionalOldSelf: true
                    message: >-
                      is refused, because restricted pods may not mount a node's files; use a PVC, a Secret or a ConfigMap
                    fieldPath: .hostPath
                  properties:
                    name:
                      description: Its name, for example queue for /mnt/queue.
                      type: string
                      minLength: 1
                      maxLength: 59
                    secret:
                      description: A Secret in the same namespace.
                      type: object
                      required: [secretName]
                      properties:
                        secretName:
                          description: Name of the Secret.
                          type: string
                        items:
                          description: Keys that become files; absent means all, under their own names.
                          type: array
                          maxItems: 64
                          items:
                            description: One file.
                            type: object
                            required: [key, path]
                            properties:
                              key:
                                description: The key.
                                type: string
                              path:
                                description: Path of the file in the volume.
                                type: string
                              mode:
                                description: Mode of the file; absent means defaultMode.
                                type: integer
                                format: int32
                        defaultMode:
                          description: Mode of the files, for example 0440; absent means 0644.
                          type: integer
                          format: int32
                        optional:
                          description: true lets the pods start without it.
                          type: boolean
                    configMap:
                      description: A ConfigMap in the same namespace.
                      type: object
                      required: [name]
                      properties:
                        name:
                          description: Name of the object.
                          type: string
                        items:
                          description: Keys that become files; absent means all, under their own names.
                          type: array
                          maxItems: 64
                          items:
                            description: One file.
                            type: object
                            required: [key, path]
                            properties:
                              key:
                                description: The key.
                                type: string
                              path:
                                description: Path of the file in the volume.
                                type: string
                              mode:
                                description: Mode of the file; absent means defaultMode.
                                type: integer
                                format: int32
                        defaultMode:
                          description: Mode of the files, for example 0755; absent means 0644. Not inside projected.
                          type: integer
                          format: int32
                        optional:
                          description: true lets the pods start without it.
                          type: boolean
                    projected:
                      description: Several sources in one directory.
                      type: object
                      required: [sources]
                      properties:
                        defaultMode:
                          description: Mode of the files, for example 0440; absent means 0644.
                          type: integer
                          format: int32
                        sources:
                          description: The sources, at most 16.
                          type: array
                          maxItems: 16
                          items:
                            description: One source.
                            type: object
                            properties:
                              secret:
                                description: A Secret in the same namespace.
                                type: object
                                required: [name]
                                properties:
                                  name:
                                    description: Name of the object.
                                    type: string
                                  items:
                                    description: Keys that become files; absent means all, under their own names.
                                    type: array
                                    maxItems: 64
                                    items:
                                      description: One file.
                                      type: object
                                      required: [key, path]
                                      properties:
                                        key:
                                          description: The key.
                                          type: string
                                        path:
                                          description: Path of the file in the volume.
                                          type: string
                                        mode:
                                          description: Mode of the file; absent means defaultMode.
                                          type: integer
                                          format: int32
                                  defaultMode:
                                    description: Mode of the files, for example 0755; absent means 0644. Not inside
                                      projected.
                                    type: integer
                                    format: int32
                                  optional:
                                    description: true lets the pods start without it.
                                    type: boolean
                              configMap:
                                description: A ConfigMap in the same namespace.
                                type: object
                                required: [name]
                                properties:
                                  name:
                                    description: Name of the object.
                                    type: string
                                  items:
                                    description: Keys that become files; absent means all, under their own names.
                                    type: array
                                    maxItems: 64
                                    items:
                                      description: One file.
                                      type: object
                                      required: [key, path]
                                      properties:
                                        key:
                                          description: The key.
                                          type: string
                                        path:
                                          description: Path of the file in the volume.
                                          type: string
                                        mode:
                                          description: Mode of the file; absent means defaultMode.
                                          type: integer
                                          format: int32
                                  defaultMode:
                                    description: Mode of the files, for example 0755; absent means 0644. Not inside
                                      projected.
                                    type: integer
                                    format: int32
                                  optional:
                                    description: true lets the pods start without it.
                                    type: boolean
                              serviceAccountToken:
                                description: A token of the servers' ServiceAccount.
                                type: object
                                required: [path]
                                properties:
                                  path:
                                    description: Path of the file in the volume.
                                    type: string
                                  audience:
                                    description: Audience of the token; absent means the API server.
                                    type: string
                                  expirationSeconds:
                                    description: Its lifetime, at least 600; absent means 3600.
                                    type: integer
                                    format: int64
                    emptyDir:
                      description: A directory that is gone with the pod.
                      type: object
                      properties:
                        medium:
                          description: Memory keeps it there; absent means the node's disk.
                          type: string
                        sizeLimit:
                          description: Most that it may hold, for example 64Mi.
                          pattern: >-
                            ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                          x-kubernetes-preserve-unknown-fields: true
                    persistentVolumeClaim:
                      description: A PVC that all servers mount.
                      type: object
                      required: [claimName]
                      properties:
                        claimName:
                          description: Name of the PVC.
                          type: string
                        readOnly:
                          description: true mounts it read-only.
                          type: boolean
                    csi:
                      description: An ephemeral volume of a CSI driver.
                      type: object
                      required: [driver]
                      properties:
                        driver:
                          description: Name of the driver, for example csi.spiffe.io.
                          type: string
                        readOnly:
                          description: true mounts it read-only.
                          type: boolean
                        fsType:
                          description: File system, for example ext4; absent lets the driver choose.
                          type: string
                        volumeAttributes:
                          description: Settings of the driver.
                          type: object
                          additionalProperties:
                            description: Value of this key.
                            type: string
                        nodePublishSecretRef:
                          description: Secret in the same namespace that the driver gets.
                          type: object
                          required: [name]
                          properties:
                            name:
                              description: Name of the Secret.
                              type: string
                    image:
                      description: The files of an OCI image, where Kubernetes has image volumes.
                      type: object
                      required: [reference]
                      properties:
                        reference:
                          description: The image, for example registry.example.com/plugins:1.0.
                          type: string
                        pullPolicy:
                          description: Always, IfNotPresent or Never, as for a container.
                          type: string
                    hostPath:
                      description: Refused. The field exists so that it is not dropped in silence.
                      type: object
                      properties:
                        path:
                          description: Refused.
                          type: string
                        type:
                          description: Refused.
                          type: string
              jobPodMetadata:
                description: >-
                  Further labels and annotations of the short-lived pods: backups, restores, upgrades and hooks. They
                  replace the defaults that keep out mesh sidecars and node autoscalers.
                type: object
                properties:
                  labels:
                    description: Labels added to these pods; labels that the operator selects them by win.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  annotations:
                    description: Annotations added to these pods; those under openbao.org are refused.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
              jobResources:
                description: >-
                  Requests and limits of the short-lived pods: backups, restores, upgrades and hooks. Each amount
                  replaces the operator's own. Set it where a LimitRange refuses those.
                type: object
                properties:
                  requests:
                    description: 'Amount that the scheduler reserves, for example cpu: 100m.'
                    type: object
                    additionalProperties:
                      description: Reserved amount of this resource.
                      pattern: >-
                        ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-preserve-unknown-fields: true
                  limits:
                    description: 'Most that such a pod may use, for example cpu: 400m.'
                    type: object
                    additionalProperties:
                      description: Most that may be used of this resource.
                      pattern: >-
                        ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                      x-kubernetes-preserve-unknown-fields: true
              initContainer:
                description: >-
                  Init container that puts the configuration into the pod; leave it out unless you need your own image.
                type: object
                x-kubernetes-validations:
                - rule: '!has(self.enabled) || self.enabled || (oldSelf.hasValue() && self == oldSelf.value())'
                  optionalOldSelf: true
                  message: 'cannot be false: pods without the init container have no configuration; remove the field'
                  fieldPath: .enabled
                properties:
                  enabled:
                    description: 'Must stay true: the init container puts the configuration and the probe into the
                      pod.'
                    type: boolean
                    default: true
                  image:
                    description: >-
                      Image of the init container, for example registry.example.com/baokeeper:0.1.0; absent means
                      the image of the operator.
                    type: string
                    maxLength: 1024
              configuration:
                description: >-
                  Settings of the OpenBao server; what is absent keeps the default of OpenBao or of the operator.
                type: object
                properties:
                  ui:
                    description: true serves the web interface, which is the default.
                    type: boolean
                    default: true
                  logLevel:
                    description: Least severe messages that are logged; the default is info.
                    type: string
                    default: info
                    enum: [trace, debug, info, warn, err]
                  logging:
                    description: Form and place of the server log.
                    type: object
                    properties:
                      format:
                        description: >-
                          standard for lines of text, json for one JSON object per line; absent leaves the default
                          of OpenBao.
                        type: string
                        enum: [standard, json]
                      file:
                        description: >-
                          File below /var/log, /tmp or /bao/data, gone with the pod in the first two; absent means
                          standard error, which kubectl logs shows.
                        type: string
                      pidFile:
                        description: File that receives the process id, for example /tmp/openbao.pid; absent means
                          none.
                        type: string
                      rotateBytes:
                        description: Bytes after which the log file is rotated, for example 104857600; absent means
                          no limit.
                        type: integer
                        format: int64
                        minimum: 0
                      rotateDuration:
                        description: Time after which the log file is rotated, for example 24h; absent means never.
                        type: string
                        pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                        maxLength: 64
                        x-kubernetes-validations:
                        - rule: >-
                            self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                            && self == oldSelf.value())
                          optionalOldSelf: true
                          message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                      rotateMaxFiles:
                        description: Rotated log files that are kept; absent means all.
                        type: integer
                        format: int32
                        minimum: 0
                  listener:
                    description: Settings of the listeners for clients; their addresses belong to the operator.
                    type: object
                    x-kubernetes-validations:
                    - rule: >-
                        !(has(self.tlsMinVersion) && has(self.tlsMaxVersion) && self.tlsMinVersion == 'tls13' && self.tlsMaxVersion
                        == 'tls12') || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must not be older than tlsMinVersion
                      fieldPath: .tlsMaxVersion
                    - rule: >-
                        !has(self.tlsDisable) || !self.tlsDisable || !(has(self.tlsMinVersion) || has(self.tlsMaxVersion)
                        || has(self.tlsKeyExchangePreferences)) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: >-
                        true leaves no TLS to configure; remove tlsMinVersion, tlsMaxVersion and tlsKeyExchangePreferences
                      fieldPath: .tlsDisable
                    - rule: >-
                        !has(self.tlsKeyExchangePreferences) || self.tlsKeyExchangePreferences.exists(g, g in ['X25519',
                        'CurveP256', 'CurveP384', 'CurveP521']) || (has(self.tlsMinVersion) && self.tlsMinVersion
                        == 'tls13') || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: >-
                        a list of post-quantum groups only needs tlsMinVersion tls13, because TLS 1.2 has none of
                        them
                      fieldPath: .tlsKeyExchangePreferences
                    properties:
                      proxyProtocolBehavior:
                        description: Whose PROXY protocol headers are believed; absent means that the protocol is
                          not spoken.
                        type: string
                        enum: [use_always, allow_any, allow_authorized, deny_unauthorized]
                      proxyProtocolAuthorizedAddrs:
                        description: >-
                          Addresses or networks of the proxies whose headers are believed, for example [10.0.0.0/8];
                          needed for allow_authorized.
                        type: array
                        minItems: 1
                        maxItems: 64
                        items:
                          description: IP address or CIDR.
                          type: string
                          minLength: 1
                          maxLength: 64
                      tlsDisable:
                        description: true serves plain HTTP; refused for Hardened clusters.
                        type: boolean
                      tlsMinVersion:
                        description: Oldest TLS version that is accepted; absent means tls12.
                        type: string
                        enum: [tls12, tls13]
                      tlsMaxVersion:
                        description: Newest TLS version that is accepted; absent means tls13.
                        type: string
                        enum: [tls12, tls13]
                      tlsKeyExchangePreferences:
                        description: >-
                          Key exchange groups that are accepted, from OpenBao 2.7.0 on, for example [X25519MLKEM768,
                          X25519]; absent leaves the choice to the server.
                        type: array
                        minItems: 1
                        maxItems: 7
                        x-kubernetes-list-type: set
                        items:
                          description: One group.
                          type: string
                          enum:
                          - X25519MLKEM768
                          - SecP256r1MLKEM768
                          - SecP384r1MLKEM1024
                          - X25519
                          - CurveP256
                          - CurveP384
                          - CurveP521
                      maxRequestSize:
                        description: Largest request in bytes, at least 1048576; absent means 33554432. Snapshots
                          are exempt.
                        type: integer
                        format: int64
                        minimum: 1048576
                      maxRequestDuration:
                        description: Time after which a request is cancelled, at least 30s; absent means 90s.
                        type: string
                        pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                        maxLength: 64
                        x-kubernetes-validations:
                        - rule: >-
                            self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                            && self == oldSelf.value())
                          optionalOldSelf: true
                          message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                      maxRequestJSONMemory:
                        description: >-
                          Memory in bytes that the JSON of one request may take once it is parsed, at least 1048576;
                          absent leaves the default of OpenBao.
                        type: integer
                        format: int64
                        minimum: 1048576
                      maxRequestJSONStrings:
                        description: >-
                          Strings that the JSON of one request may have, at least 1000; absent leaves the default
                          of OpenBao.
                        type: integer
                        format: int64
                        minimum: 1000
                      responseHeaders:
                        description: 'Headers of every answer, for example Strict-Transport-Security: max-age=63072000.'
                        type: object
                        additionalProperties:
                          description: Value of this header.
                          type: string
                      xForwardedFor:
                        description: Proxies whose X-Forwarded-For header names the client, for audit logs and address
                          rules.
                        type: object
                        required: [authorizedAddrs]
                        properties:
                          authorizedAddrs:
                            description: Addresses or networks of these proxies, for example [10.0.0.0/8].
                            type: array
                            minItems: 1
                            maxItems: 64
                            items:
                              description: IP address or CIDR.
                              type: string
                              minLength: 1
                              maxLength: 64
                          hopSkips:
                            description: Addresses at the end of the header that are further proxies; absent means
                              0.
                            type: integer
                            format: int32
                            minimum: 0
                          rejectNotPresent:
                            description: >-
                              true refuses requests without the header, on extraListeners and the listener of tls.publicSecretName.
                              Port 8200 never does, because probes and Jobs send none.
                            type: boolean
                          rejectNotAuthorized:
                            description: >-
                              true refuses a request that has the header and comes from elsewhere; absent ignores
                              the header then.
                            type: boolean
                  extraListeners:
                    description: >-
                      Further listeners, at most 8. Service <cluster>-active has a port for each that is not on loopback.
                    type: array
                    maxItems: 8
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items:
                      description: One listener.
                      type: object
                      required: [name, port]
                      properties:
                        name:
                          description: Name of its port in pods and Services, for example router.
                          type: string
                          minLength: 1
                          maxLength: 15
                        port:
                          description: >-
                            Its port, for example 8300. OpenBao also takes the next one; 8199 to 8204 are the operator's.
                          type: integer
                          format: int32
                          minimum: 1024
                          maximum: 65534
                        tls:
                          description: TLS of this listener; absent means as on port 8200.
                          type: object
                          properties:
                            disabled:
                              description: true serves plain HTTP; a Hardened cluster allows that only with loopback.
                              type: boolean
                        from:
                          description: Peers of NetworkPolicy that may reach this port; absent means nobody.
                          type: array
                          maxItems: 32
                          items:
                            description: One peer.
                            type: object
                            properties:
                              podSelector:
                                description: >-
                                  Pods; in the namespaces of namespaceSelector, or in the own namespace without it.
                                  An empty selector means all pods.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that must all be present with exactly these values.
                                    type: object
                                    additionalProperties:
                                      description: Required value of this label.
                                      type: string
                                  matchExpressions:
                                    description: Conditions on labels that must all hold.
                                    type: array
                                    items:
                                      description: One condition on a label.
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key:
                                          description: Label key the condition is about.
                                          type: string
                                        operator:
                                          description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                          type: string
                                        values:
                                          description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                          type: array
                                          items:
                                            description: One label value.
                                            type: string
                              namespaceSelector:
                                description: Namespaces whose pods are meant; an empty selector means all namespaces.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that must all be present with exactly these values.
                                    type: object
                                    additionalProperties:
                                      description: Required value of this label.
                                      type: string
                                  matchExpressions:
                                    description: Conditions on labels that must all hold.
                                    type: array
                                    items:
                                      description: One condition on a label.
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key:
                                          description: Label key the condition is about.
                                          type: string
                                        operator:
                                          description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                          type: string
                                        values:
                                          description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                          type: array
                                          items:
                                            description: One label value.
                                            type: string
                              ipBlock:
                                description: Address range; excludes both selectors.
                                type: object
                                required: [cidr]
                                properties:
                                  cidr:
                                    description: Range in CIDR form, for example 192.0.2.0/24 or 2001:db8::/64.
                                    type: string
                                  except:
                                    description: Ranges inside cidr that are left out.
                                    type: array
                                    items:
                                      description: One range in CIDR form.
                                      type: string
                        loopback:
                          description: true listens on 127.0.0.1 alone, for kubectl exec and port-forward.
                          type: boolean
                        allowGenerateRoot:
                          description: >-
                            true serves sys/generate-root without a token here; a Hardened cluster allows that only
                            with loopback.
                          type: boolean
                  apiAddress:
                    description: >-
                      Address that the servers give out as their own, in redirects and as the issuer of identity tokens,
                      for example https://bao.example.com; absent means each pod's DNS name.
                    type: string
                    maxLength: 512
                  userLockout:
                    description: When failed logins lock a user out; absent means after 5 failures, for 15 minutes.
                    type: array
                    maxItems: 4
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [type]
                    items:
                      description: The settings of one auth method.
                      type: object
                      required: [type]
                      properties:
                        type:
                          description: The auth method; all gives the defaults of the others.
                          type: string
                          enum: [all, approle, ldap, userpass]
                        threshold:
                          description: Failed logins that lock a user out, for example 10.
                          type: integer
                          format: int32
                          minimum: 1
                        duration:
                          description: How long the user stays locked out, for example 5m.
                          type: string
                          pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                          maxLength: 64
                          x-kubernetes-validations:
                          - rule: >-
                              self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                              && self == oldSelf.value())
                            optionalOldSelf: true
                            message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                        counterReset:
                          description: Time without a failure after which the count starts again, for example 10m.
                          type: string
                          pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                          maxLength: 64
                          x-kubernetes-validations:
                          - rule: >-
                              self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                              && self == oldSelf.value())
                            optionalOldSelf: true
                            message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                        disabled:
                          description: true never locks anybody out.
                          type: boolean
                  logRequestsLevel:
                    description: Level at which every request is logged, for example debug; absent means off.
                    type: string
                    enum: [trace, debug, info, warn, error, 'off']
                  raft:
                    description: Raft storage.
                    type: object
                    properties:
                      performanceMultiplier:
                        description: >-
                          Factor of the Raft timings; 1 notices a dead leader soonest and suits good networks; absent
                          means 1 for clusters that this operator created and the default of OpenBao for adopted ones.
                        type: integer
                        format: int32
                        minimum: 0
                      maxEntrySize:
                        description: >-
                          Largest value that one write may store, in bytes, for example 4194304; a transaction may
                          have eight times as much; absent means 1048576.
                        type: integer
                        format: int64
                        minimum: 1048576
                        maximum: 67108864
                      snapshotThreshold:
                        description: Log entries after which a server may take a Raft snapshot; absent means 8192.
                        type: integer
                        format: int64
                        minimum: 1
                      snapshotInterval:
                        description: How often a server looks whether a Raft snapshot is due, at least 1s; absent
                          means 120s.
                        type: string
                        pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                        maxLength: 64
                        x-kubernetes-validations:
                        - rule: >-
                            self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                            && self == oldSelf.value())
                          optionalOldSelf: true
                          message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                      trailingLogs:
                        description: >-
                          Log entries that stay after a Raft snapshot; absent means 10000. Raise it when servers that
                          join under load never catch up.
                        type: integer
                        format: int64
                        minimum: 1
                      autopilot:
                        description: Autopilot, which watches the servers and removes dead ones.
                        type: object
                        properties:
                          cleanupDeadServers:
                            description: >-
                              true removes dead servers from Raft (the default); without the block autopilot it is
                              off for clusters of fewer than 3 servers.
                            type: boolean
                            default: true
                          deadServerLastContactThreshold:
                            description: >-
                              Silence after which a server counts as dead; the default is 5m, OpenBao refuses less
                              than 1m.
                            type: string
                            default: 5m
                            pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                          lastContactThreshold:
                            description: Silence after which a server counts as unhealthy; absent means 10s.
                            type: string
                            pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                          maxTrailingLogs:
                            description: Log entries a server may lag before it counts as unhealthy; absent means
                              1000.
                            type: integer
                            format: int32
                            minimum: 0
                          minQuorum:
                            description: >-
                              Servers that must stay when dead ones are removed, at least 3; absent means all replicas,
                              on Hardened clusters at least 3.
                            type: integer
                            format: int32
                            minimum: 3
                          serverStabilizationTime:
                            description: Time a new server must be healthy before it votes; absent means 10s.
                            type: string
                            pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                  plugin:
                    description: How the server loads plugins; the plugins themselves are in spec.plugins.
                    type: object
                    properties:
                      autoDownload:
                        description: >-
                          true (the default) downloads the images of spec.plugins at start, false lets the nodes pull
                          them; from OpenBao 2.5.0 on.
                        type: boolean
                      autoRegister:
                        description: >-
                          true makes each new leader register spec.plugins in the catalog, as OpenBao 2.7 does by
                          default; from OpenBao 2.5.0 on.
                        type: boolean
                      directory:
                        description: >-
                          Directory in which the servers look for plugins, for example /opt/plugins of your image
                          or /mnt/NAME of a volume; absent means /openbao/plugins.
                        type: string
                        maxLength: 1024
                      downloadBehavior:
                        description: >-
                          What a failed download means: fail stops the start, continue goes on; standard and direct
                          are older values. From OpenBao 2.5.0 on.
                        type: string
                        enum: [standard, direct, fail, continue]
                      filePermissions:
                        description: Octal mode that plugin files must have, for example "0755".
                        type: string
                      fileUID:
                        description: >-
                          User id that must own the plugin files, for example 100; absent leaves the default of OpenBao.
                        type: integer
                        format: int64
                  defaultLeaseTTL:
                    description: >-
                      Lifetime of tokens and leases that ask for none, for example 768h (the default of OpenBao).
                    type: string
                    pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                  maxLeaseTTL:
                    description: Longest lifetime of tokens and leases, for example 768h (the default of OpenBao).
                    type: string
                    pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                  cacheSize:
                    description: Entries of the read cache, for example 131072; absent leaves the default of OpenBao.
                    type: integer
                    format: int64
                    minimum: 0
                  disableCache:
                    description: true turns the read cache off; absent leaves the default of OpenBao.
                    type: boolean
                  detectDeadlocks:
                    description: true looks for deadlocks in the server; for debugging, refused for Hardened clusters.
                    type: boolean
                  rawStorageEndpoint:
                    description: >-
                      true serves sys/raw, which reads and writes storage directly; refused for Hardened clusters.
                    type: boolean
                  introspectionEndpoint:
                    description: true serves sys/internal/inspect; for debugging, refused for Hardened clusters.
                    type: boolean
                  impreciseLeaseRoleTracking:
                    description: true counts leases by role less exactly and faster.
                    type: boolean
                  unsafeAllowAPIAuditCreation:
                    description: true lets API calls create audit devices; refused for Hardened clusters.
                    type: boolean
                  allowAuditLogPrefixing:
                    description: true lets audit devices put a prefix before each line.
                    type: boolean
                  enableResponseHeaderHostname:
                    description: true puts the host name of the server into every answer.
                    type: boolean
                  enableResponseHeaderRaftNodeID:
                    description: true puts the Raft node id of the server into every answer.
                    type: boolean
                  acmeCARoot:
                    description: >-
                      File with the CA of the ACME directory; pki-ca.crt in the same directory is the CA that the
                      servers trust among themselves. Only with tls.mode ACME.
                    type: string
              unseal:
                description: >-
                  How the servers unseal themselves; absent means type static with a key that the operator makes.
                type: object
                x-kubernetes-validations:
                - rule: >-
                    self.type != 'awskms' || has(self.awskms) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type awskms needs the block awskms
                  fieldPath: .awskms
                - rule: >-
                    self.type != 'gcpckms' || has(self.gcpCloudKMS) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type gcpckms needs the block gcpCloudKMS
                  fieldPath: .gcpCloudKMS
                - rule: >-
                    self.type != 'azurekeyvault' || has(self.azureKeyVault) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type azurekeyvault needs the block azureKeyVault
                  fieldPath: .azureKeyVault
                - rule: >-
                    self.type != 'transit' || has(self.transit) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type transit needs the block transit
                  fieldPath: .transit
                - rule: self.type != 'kmip' || has(self.kmip) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type kmip needs the block kmip
                  fieldPath: .kmip
                - rule: >-
                    self.type != 'ocikms' || has(self.ocikms) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type ocikms needs the block ocikms
                  fieldPath: .ocikms
                - rule: >-
                    self.type != 'pkcs11' || has(self.pkcs11) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type pkcs11 needs the block pkcs11
                  fieldPath: .pkcs11
                - rule: self.type != 'kms' || has(self.kms) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: type kms needs the block kms
                  fieldPath: .kms
                - rule: >-
                    self.type == 'static' || !has(self.static) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block static belongs to type static; remove it or change type
                  fieldPath: .static
                - rule: >-
                    self.type == 'awskms' || !has(self.awskms) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block awskms belongs to type awskms; remove it or change type
                  fieldPath: .awskms
                - rule: >-
                    self.type == 'gcpckms' || !has(self.gcpCloudKMS) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block gcpCloudKMS belongs to type gcpckms; remove it or change type
                  fieldPath: .gcpCloudKMS
                - rule: >-
                    self.type == 'azurekeyvault' || !has(self.azureKeyVault) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block azureKeyVault belongs to type azurekeyvault; remove it or change type
                  fieldPath: .azureKeyVault
                - rule: >-
                    self.type == 'transit' || !has(self.transit) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block transit belongs to type transit; remove it or change type
                  fieldPath: .transit
                - rule: self.type == 'kmip' || !has(self.kmip) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block kmip belongs to type kmip; remove it or change type
                  fieldPath: .kmip
                - rule: >-
                    self.type == 'ocikms' || !has(self.ocikms) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block ocikms belongs to type ocikms; remove it or change type
                  fieldPath: .ocikms
                - rule: >-
                    self.type == 'pkcs11' || !has(self.pkcs11) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block pkcs11 belongs to type pkcs11; remove it or change type
                  fieldPath: .pkcs11
                - rule: self.type == 'kms' || !has(self.kms) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: the block kms belongs to type kms; remove it or change type
                  fieldPath: .kms
                properties:
                  type:
                    description: How the servers unseal themselves; static (the default) keeps the key in a Secret.
                    type: string
                    default: static
                    enum: [static, awskms, gcpckms, azurekeyvault, transit, kmip, ocikms, pkcs11, kms]
                  static:
                    description: >-
                      Settings of type static; absent means the key that the operator keeps in Secret <cluster>-unseal-key.
                    type: object
                    properties:
                      currentKey:
                        description: Where the server reads the key; absent means file:///etc/bao/unseal/key.
                        type: string
                      currentKeyID:
                        description: >-
                          Name of the key. Another name gives the servers a new key, while they serve; absent means
                          the operator chooses the name.
                        type: string
                      previousKeySecretRef:
                        description: >-
                          Secret in the same namespace whose key "key" the servers can open data with, too, so that
                          an old snapshot can be restored; absent means the key before the last rotation.
                        type: object
                        x-kubernetes-map-type: atomic
                        properties:
                          name:
                            description: Name of the Secret; empty counts as absent.
                            type: string
                            default: ''
                      previousKeyID:
                        description: Name that this key had when the data was sealed with it.
                        type: string
                  transit:
                    description: 'Settings of type transit: the Transit engine of another OpenBao.'
                    type: object
                    required: [address, keyName, mountPath]
                    properties:
                      address:
                        description: URL of the other OpenBao, for example https://bao.example.com:8200.
                        type: string
                        minLength: 1
                      keyName:
                        description: Name of the transit key, for example autounseal.
                        type: string
                        minLength: 1
                      mountPath:
                        description: Mount of the transit engine, for example transit/.
                        type: string
                        minLength: 1
                      namespace:
                        description: Namespace of the mount; absent means the root namespace.
                        type: string
                      token:
                        description: Token in clear text; prefer key token of credentialsSecretRef.
                        type: string
                      disableRenewal:
                        description: true leaves renewal of the token to someone else.
                        type: boolean
                      tlsCACert:
                        description: >-
                          File with the CA of the other server; with credentialsSecretRef, /etc/bao/seal-creds/ca.crt.
                        type: string
                      tlsClientCert:
                        description: File with a client certificate.
                        type: string
                      tlsClientKey:
                        description: File with the key of the client certificate.
                        type: string
                      tlsServerName:
                        description: Name to expect in the certificate of the other server.
                        type: string
                      tlsSkipVerify:
                        description: true accepts any certificate; refused for Hardened clusters.
                        type: boolean
                  awskms:
                    description: Settings of type awskms.
                    type: object
                    required: [kmsKeyID, region]
                    properties:
                      region:
                        description: AWS region of the key, for example eu-central-1.
                        type: string
                        minLength: 1
                      kmsKeyID:
                        description: Key id, ARN or alias/NAME of the key, for example alias/openbao.
                        type: string
                        minLength: 1
                      endpoint:
                        description: URL of the KMS service; absent means the public endpoint of the region.
                        type: string
                      accessKey:
                        description: Access key id in clear text; prefer credentialsSecretRef or workload identity.
                        type: string
                      secretKey:
                        description: Secret access key in clear text; prefer credentialsSecretRef or workload identity.
                        type: string
                      sessionToken:
                        description: Session token in clear text; prefer credentialsSecretRef or workload identity.
                        type: string
                  azureKeyVault:
                    description: Settings of type azurekeyvault.
                    type: object
                    required: [keyName, vaultName]
                    properties:
                      vaultName:
                        description: Name of the Key Vault, for example openbao-vault.
                        type: string
                        minLength: 1
                      keyName:
                        description: Name of the key.
                        type: string
                        minLength: 1
                      tenantID:
                        description: Tenant id; absent means AZURE_TENANT_ID of credentialsSecretRef.
                        type: string
                      clientID:
                        description: >-
                          Application id; absent means AZURE_CLIENT_ID of credentialsSecretRef or the managed identity.
                        type: string
                      clientSecret:
                        description: Application secret in clear text; prefer credentialsSecretRef or workload identity.
                        type: string
                      environment:
                        description: Azure cloud, for example AzurePublicCloud.
                        type: string
                      resource:
                        description: Resource to ask a token for, for example managedhsm.azure.net.
                        type: string
                      authMethod:
                        description: >-
                          How the servers sign in; workload_identity on AKS. Absent means the secret of credentialsSecretRef,
                          or the managed identity.
                        type: string
                        enum: [client_secret, certificate, managed_identity, workload_identity, environment, default]
                      workloadIdentity:
                        description: Identity of the servers' pods on AKS, with authMethod workload_identity.
                        type: object
                        required: [clientID]
                        properties:
                          clientID:
                            description: Client id of the managed identity that trusts the ServiceAccount.
                            type: string
                            minLength: 1
                  gcpCloudKMS:
                    description: Settings of type gcpckms.
                    type: object
                    required: [cryptoKey, keyRing, project, region]
                    properties:
                      project:
                        description: Project id, for example my-project-123.
                        type: string
                        minLength: 1
                      region:
                        description: Region of the key ring, for example europe-west1 or global.
                        type: string
                        minLength: 1
                      keyRing:
                        description: Name of the key ring, for example openbao.
                        type: string
                        minLength: 1
                      cryptoKey:
                        description: Name of the key.
                        type: string
                        minLength: 1
                      credentials:
                        description: >-
                          File with a service account key; absent means /etc/bao/seal-creds/credentials.json with
                          credentialsSecretRef, or workload identity.
                        type: string
                  kmip:
                    description: 'Settings of type kmip: endpoint with its members, or the older address with its
                      own.'
                    type: object
                    x-kubernetes-validations:
                    - rule: has(self.endpoint) != has(self.address) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: set endpoint or its older form address, and only one of them
                      fieldPath: .endpoint
                    - rule: >-
                        !has(self.endpoint) || (has(self.kmsKeyID) && has(self.clientCert) && has(self.clientKey))
                        || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: endpoint needs kmsKeyID, clientCert and clientKey beside it
                      fieldPath: .endpoint
                    - rule: >-
                        !has(self.endpoint) || !(has(self.certificate) || has(self.key) || has(self.tlsServerName)
                        || has(self.tlsSkipVerify)) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: >-
                        certificate, key, tlsServerName and tlsSkipVerify belong to the older address; with endpoint
                        use clientCert, clientKey and serverName
                      fieldPath: .endpoint
                    - rule: >-
                        !has(self.address) || !(has(self.kmsKeyID) || has(self.clientCert) || has(self.clientKey)
                        || has(self.serverName) || has(self.timeout) || has(self.encryptAlg) || has(self.tls12Ciphers))
                        || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: >-
                        kmsKeyID, clientCert, clientKey, serverName, timeout, encryptAlg and tls12Ciphers need endpoint
                        instead of address
                      fieldPath: .address
                    properties:
                      endpoint:
                        description: host:port of the KMIP server, for example kmip.example.com:5696.
                        type: string
                        minLength: 1
                      kmsKeyID:
                        description: Unique identifier of the key on the KMIP server; needed with endpoint.
                        type: string
                        minLength: 1
                      clientCert:
                        description: File with the client certificate; needed with endpoint.
                        type: string
                        minLength: 1
                      clientKey:
                        description: File with the key of the client certificate; needed with endpoint.
                        type: string
                        minLength: 1
                      caCert:
                        description: File with the CA of the KMIP server.
                        type: string
                      serverName:
                        description: Name to expect in the certificate of the KMIP server.
                        type: string
                      timeout:
                        description: Seconds one request may take, for example 10; absent leaves the default of OpenBao.
                        type: integer
                        format: int32
                        minimum: 1
                      encryptAlg:
                        description: Algorithm of the key.
                        type: string
                        enum: [AES_GCM, RSA_OAEP_SHA256, RSA_OAEP_SHA384, RSA_OAEP_SHA512]
                      tls12Ciphers:
                        description: Cipher suites allowed for TLS 1.2.
                        type: string
                      disabled:
                        description: true keeps the block but does not use it, as a seal migration asks for.
                        type: boolean
                      address:
                        description: Older form of endpoint.
                        type: string
                        minLength: 1
                      certificate:
                        description: Older form of clientCert; only with address.
                        type: string
                      key:
                        description: Older form of clientKey; only with address.
                        type: string
                      tlsServerName:
                        description: Older form of serverName; only with address.
                        type: string
                      tlsSkipVerify:
                        description: true accepts any certificate; refused for Hardened clusters; only with address.
                        type: boolean
                  ocikms:
                    description: Settings of type ocikms.
                    type: object
                    required: [cryptoEndpoint, keyID, managementEndpoint]
                    x-kubernetes-validations:
                    - rule: >-
                        !(has(self.authType) && has(self.authTypeAPIKey)) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: set authTypeAPIKey or its older form authType, not both
                      fieldPath: .authType
                    properties:
                      keyID:
                        description: OCID of the key, for example ocid1.key.oc1.iad.example.
                        type: string
                        minLength: 1
                      cryptoEndpoint:
                        description: >-
                          URL of the cryptographic endpoint of the vault, for example https://example-crypto.kms.us-ashburn-1.oraclecloud.com.
                        type: string
                        minLength: 1
                      managementEndpoint:
                        description: >-
                          URL of the management endpoint of the vault, for example https://example-management.kms.us-ashburn-1.oraclecloud.com.
                        type: string
                        minLength: 1
                      authTypeAPIKey:
                        description: >-
                          true signs in with the API key of an SDK config file; absent means the principal of the
                          instance.
                        type: boolean
                      disabled:
                        description: true keeps the block but does not use it, as a seal migration asks for.
                        type: boolean
                      authType:
                        description: Older form of authTypeAPIKey.
                        type: string
                      compartmentID:
                        description: OCID of the compartment; older servers only.
                        type: string
                  pkcs11:
                    description: 'Settings of type pkcs11: a hardware security module.'
                    type: object
                    required: [lib]
                    x-kubernetes-validations:
                    - rule: >-
                        (has(self.slot) && self.slot != '') || (has(self.tokenLabel) && self.tokenLabel != '') ||
                        (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: set slot or tokenLabel to name the token
                      fieldPath: .slot
                    - rule: >-
                        has(self.keyLabel) || (has(self.keyID) && self.keyID != '') || (oldSelf.hasValue() && self
                        == oldSelf.value())
                      optionalOldSelf: true
                      message: needs keyLabel or keyID to name the key
                      fieldPath: .keyLabel
                    properties:
                      lib:
                        description: >-
                          File of the PKCS#11 library of the vendor inside the image, for example /usr/lib/softhsm/libsofthsm2.so.
                        type: string
                        minLength: 1
                      slot:
                        description: Slot number of the token, for example 0; set slot or tokenLabel.
                        type: string
                      tokenLabel:
                        description: Label of the token, for example openbao; set slot or tokenLabel.
                        type: string
                      pin:
                        description: PIN in clear text; prefer key BAO_HSM_PIN of credentialsSecretRef.
                        type: string
                      keyLabel:
                        description: Label of the key, for example openbao-seal; needed unless keyID is set.
                        type: string
                        minLength: 1
                      keyID:
                        description: Identifier of the key, as hexadecimal digits, for example 0x01; may replace keyLabel.
                        type: string
                      hmacKeyLabel:
                        description: Label of the HMAC key, for mechanisms that need one; older servers only.
                        type: string
                      mechanism:
                        description: >-
                          Mechanism by name or number, for example CKM_AES_GCM; absent means the best one for the
                          key.
                        type: string
                      generateKey:
                        description: true creates the key when it does not exist; older servers only.
                        type: boolean
                      rsaEncryptLocal:
                        description: true does RSA encryption outside the module; older servers only.
                        type: boolean
                      rsaOAEPHash:
                        description: Hash of RSA OAEP padding.
                        type: string
                        enum: [sha1, sha224, sha256, sha384, sha512]
                      disableSoftwareEncryption:
                        description: true leaves all encryption to the module.
                        type: boolean
                      disabled:
                        description: true keeps the block but does not use it, as a seal migration asks for.
                        type: boolean
                      runtime:
                        description: What the library of the vendor needs around it.
                        type: object
                        properties:
                          libraryPath:
                            description: Directory added to LD_LIBRARY_PATH of the server.
                            type: string
                          env:
                            description: Environment variables whose value is a key of credentialsSecretRef.
                            type: array
                            maxItems: 16
                            items:
                              description: One variable.
                              type: object
                              required: [name, secretKey]
                              properties:
                                name:
                                  description: Name of the environment variable, for example HSM_CONFIG.
                                  type: string
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  minLength: 1
                                  maxLength: 256
                                secretKey:
                                  description: Key of credentialsSecretRef that holds the value, for example hsm-config.
                                  type: string
                                  pattern: ^[-._A-Za-z0-9]+$
                                  minLength: 1
                                  maxLength: 253
                          fileEnv:
                            description: Environment variables whose value is the path of a mounted key of credentialsSecretRef.
                            type: array
                            maxItems: 16
                            items:
                              description: One variable.
                              type: object
                              required: [name, secretKey]
                              properties:
                                name:
                                  description: Name of the environment variable, for example HSM_CONFIG.
                                  type: string
                                  pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                  minLength: 1
                                  maxLength: 256
                                secretKey:
                                  description: Key of credentialsSecretRef whose file is meant, for example hsm.conf.
                                  type: string
                                  pattern: ^[-._A-Za-z0-9]+$
                                  minLength: 1
                                  maxLength: 253
                  kms:
                    description: 'Settings of type kms: a seal that a plugin provides.'
                    type: object
                    required: [pluginName]
                    properties:
                      pluginName:
                        description: Name of an entry of plugins with type kms.
                        type: string
                        minLength: 1
                        maxLength: 253
                      config:
                        description: >-
                          Settings of the plugin as text; keep secrets in files of credentialsSecretRef and give their
                          paths here.
                        type: object
                        maxProperties: 64
                        additionalProperties:
                          description: Value of this setting.
                          type: string
                  credentialsSecretRef:
                    description: >-
                      Secret in the same namespace with what the seal needs (for example AWS_ACCESS_KEY_ID, credentials.json,
                      token, BAO_HSM_PIN); its keys are also files under /etc/bao/seal-creds. Absent means workload
                      identity.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      name:
                        description: Name of the Secret; empty counts as absent.
                        type: string
                        default: ''
                      namespace:
                        description: Has no effect; the Secret is in the namespace of this object.
                        type: string
              selfInit:
                description: Lets the first server initialise itself with API calls; no root token remains.
                type: object
                required: [enabled]
                properties:
                  enabled:
                    description: >-
                      true initialises this way, false (the default) lets the operator initialise and keep a root
                      token. Decided at the first start.
                    type: boolean
                    default: false
                  requests:
                    description: >-
                      API calls of the first start, in order; at most 64. Enable a way for people to sign in here,
                      or nobody can.
                    type: array
                    maxItems: 64
                    x-kubernetes-list-type: map
                    x-kubernetes-list-map-keys: [name]
                    items:
                      description: One API call.
                      type: object
                      required: [name, operation, path]
                      x-kubernetes-validations:
                      - rule: >-
                          self.path.startsWith('sys/audit/') == has(self.auditDevice) || (oldSelf.hasValue() && self
                          == oldSelf.value())
                        optionalOldSelf: true
                        message: paths under sys/audit/ need auditDevice, and only they take it
                        fieldPath: .auditDevice
                      - rule: >-
                          self.path.startsWith('sys/auth/') == has(self.authMethod) || (oldSelf.hasValue() && self
                          == oldSelf.value())
                        optionalOldSelf: true
                        message: paths under sys/auth/ need authMethod, and only they take it
                        fieldPath: .authMethod
                      - rule: >-
                          self.path.startsWith('sys/mounts/') == has(self.secretEngine) || (oldSelf.hasValue() &&
                          self == oldSelf.value())
                        optionalOldSelf: true
                        message: paths under sys/mounts/ need secretEngine, and only they take it
                        fieldPath: .secretEngine
                      - rule: >-
                          self.path.startsWith('sys/policies/') == has(self.policy) || (oldSelf.hasValue() && self
                          == oldSelf.value())
                        optionalOldSelf: true
                        message: paths under sys/policies/ need policy, and only they take it
                        fieldPath: .policy
                      - rule: >-
                          !has(dyn(self).data) || !(has(self.auditDevice) || has(self.authMethod) || has(self.secretEngine)
                          || has(self.policy)) || (oldSelf.hasValue() && self == oldSelf.value())
                        optionalOldSelf: true
                        message: data is not sent together with auditDevice, authMethod, secretEngine or policy; remove
                          it
                        fieldPath: .data
                      properties:
                        name:
                          description: >-
                            Name of the call, unique in the list, for example enable-kv; letters, digits, - and _,
                            not starting with a digit.
                          type: string
                          pattern: ^[A-Za-z_][A-Za-z0-9_-]*$
                          minLength: 1
                          maxLength: 64
                        operation:
                          description: What to do at the path.
                          type: string
                          enum: [create, read, update, delete, list, patch]
                        path:
                          description: >-
                            API path without /v1/, for example sys/auth/kubernetes or auth/userpass/users/ops; at
                            most 256 characters.
                          type: string
                          minLength: 1
                          maxLength: 256
                        headers:
                          description: Request headers, each with a list of values.
                          type: object
                          additionalProperties:
                            description: Values of this header.
                            type: array
                            items:
                              description: One value.
                              type: string
                        when:
                          description: >-
                            Whether to make the call: true, false, or an OpenBao expression object such as {eval_source:
                            cel, eval_type: bool, expression: "true"}; absent means true.
                          x-kubernetes-preserve-unknown-fields: true
                        dataFrom:
                          description: >-
                            Values from Secrets of this namespace, each under the name that it has in data; needs
                            version 2.6.0 or newer.
                          type: object
                          additionalProperties:
                            description: Where the value of this key is.
                            type: object
                            properties:
                              secretKeyRef:
                                description: Key of a Secret in the same namespace.
                                type: object
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                  key:
                                    description: Key in the Secret.
                                    type: string
                        allowFailure:
                          description: true goes on when the call fails; absent means that a failure stops the server
                            for good.
                          type: boolean
                        auditDevice:
                          description: Device to enable; needed for, and only for, paths under sys/audit/.
                          type: object
                          required: [type]
                          x-kubernetes-validations:
                          - rule: >-
                              self.type == 'file' || !has(self.fileOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                            optionalOldSelf: true
                            message: only a device of type file takes fileOptions; change type or remove the block
                            fieldPath: .fileOptions
                          - rule: >-
                              self.type == 'http' || !has(self.httpOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                            optionalOldSelf: true
                            message: only a device of type http takes httpOptions; change type or remove the block
                            fieldPath: .httpOptions
                          - rule: >-
                              self.type == 'syslog' || !has(self.syslogOptions) || (oldSelf.hasValue() && self ==
                              oldSelf.value())
                            optionalOldSelf: true
                            message: only a device of type syslog takes syslogOptions; change type or remove the block
                            fieldPath: .syslogOptions
                          - rule: >-
                              self.type == 'socket' || !has(self.socketOptions) || (oldSelf.hasValue() && self ==
                              oldSelf.value())
                            optionalOldSelf: true
                            message: only a device of type socket takes socketOptions; change type or remove the block
                            fieldPath: .socketOptions
                          - rule: >-
                              self.type != 'file' || has(self.fileOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                            optionalOldSelf: true
                            message: type file needs fileOptions.filePath
                            fieldPath: .fileOptions
                          - rule: >-
                              self.type != 'http' || has(self.httpOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                            optionalOldSelf: true
                            message: type http needs httpOptions.uri
                            fieldPath: .httpOptions
                          properties:
                            type:
                              description: 'Kind of device: file, syslog, socket or http.'
                              type: string
                              enum: [file, syslog, socket, http]
                            description:
                              description: Free text that OpenBao shows beside the device.
                              type: string
                            fileOptions:
                              description: Settings of a device of type file.
                              type: object
                              required: [filePath]
                              properties:
                                filePath:
                                  description: >-
                                    File to append to, for example /tmp/audit.log; stdout writes to the container
                                    log, discard throws away.
                                  type: string
                                  minLength: 1
                                mode:
                                  description: Octal file mode, for example "0640"; absent means 0600, "0000" leaves
                                    the mode alone.
                                  type: string
                            httpOptions:
                              description: Settings of a device of type http.
                              type: object
                              required: [uri]
                              properties:
                                uri:
                                  description: URL that every record is posted to, for example https://collector.example.com/audit.
                                  type: string
                                  minLength: 1
                                headers:
                                  description: 'Request headers, each with a list of values, for example X-Source:
                                    ["openbao"].'
                                  type: object
                                  additionalProperties:
                                    description: Any JSON value.
                                    nullable: true
                                    x-kubernetes-preserve-unknown-fields: true
                            socketOptions:
                              description: Settings of a device of type socket.
                              type: object
                              properties:
                                address:
                                  description: >-
                                    Where to connect: host:port, or the path of a Unix socket; for example collector.example.com:9090.
                                  type: string
                                socketType:
                                  description: Network name, for example tcp, udp or unix; absent means tcp.
                                  type: string
                                writeTimeout:
                                  description: Longest time one write may take, for example 2s (the default); 0 means
                                    no limit.
                                  type: string
                                  pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                                  maxLength: 64
                                  x-kubernetes-validations:
                                  - rule: >-
                                      self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                                      && self == oldSelf.value())
                                    optionalOldSelf: true
                                    message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts
                                      seconds
                            syslogOptions:
                              description: Settings of a device of type syslog.
                              type: object
                              properties:
                                facility:
                                  description: Syslog facility; absent means AUTH.
                                  type: string
                                tag:
                                  description: Syslog tag; absent means openbao.
                                  type: string
                        authMethod:
                          description: Auth method to enable; needed for, and only for, paths under sys/auth/.
                          type: object
                          required: [type]
                          properties:
                            type:
                              description: Type of the method, for example kubernetes, jwt or userpass.
                              type: string
                              minLength: 1
                            description:
                              description: Free text that OpenBao shows beside the mount.
                              type: string
                            config:
                              description: 'Settings of the mount as text, for example default_lease_ttl: 1h.'
                              type: object
                              additionalProperties:
                                description: Value of this setting.
                                type: string
                        secretEngine:
                          description: Secret engine to enable; needed for, and only for, paths under sys/mounts/.
                          type: object
                          required: [type]
                          properties:
                            type:
                              description: Type of the engine, for example kv, pki or transit.
                              type: string
                              minLength: 1
                            description:
                              description: Free text that OpenBao shows beside the mount.
                              type: string
                            options:
                              description: 'Options of the engine as text, for example version: "2" for kv.'
                              type: object
                              additionalProperties:
                                description: Value of this option.
                                type: string
                        policy:
                          description: Policy to write; needed for, and only for, paths under sys/policies/.
                          type: object
                          required: [policy]
                          properties:
                            policy:
                              description: Text of the policy in HCL or JSON.
                              type: string
                              minLength: 1
                        data:
                          description: >-
                            Body of the call for all other paths; it is stored in clear text, so it must hold no secrets.
                          type: object
                          additionalProperties:
                            description: Any JSON value.
                            nullable: true
                            x-kubernetes-preserve-unknown-fields: true
                  oidc:
                    description: Lets the operator and its Jobs sign in with Kubernetes tokens.
                    type: object
                    required: [enabled]
                    properties:
                      enabled:
                        description: true creates the auth method jwt-operator with policies and roles at the first
                          start.
                        type: boolean
                      audience:
                        description: Audience of the Jobs' tokens; absent means that of the installation, openbao-internal.
                        type: string
                        maxLength: 256
                      issuer:
                        description: >-
                          Issuer of the tokens, for example https://kubernetes.default.svc.cluster.local; absent means
                          the one that the API server names.
                        type: string
                        maxLength: 2048
                      policyApproverRef:
                        description: Has no effect, because the operator never changes its policies in OpenBao.
                        type: object
                        required: [name, namespace]
                        properties:
                          namespace:
                            description: Namespace of the ServiceAccount, for example security.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
                            minLength: 1
                            maxLength: 63
                          name:
                            description: Name of the ServiceAccount, for example policy-approver.
                            type: string
                            pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$
                            minLength: 1
                            maxLength: 253
                      additionalSubjects:
                        description: >-
                          Further identities for the same roles, so that a snapshot can be operated elsewhere after
                          a restore.
                        type: object
                        properties:
                          operator:
                            description: Further subjects of the role of the operator.
                            type: array
                            maxItems: 32
                            x-kubernetes-list-type: set
                            items:
                              description: One subject, for example system:serviceaccount:bao-dr:ops-backup-serviceaccount.
                              type: string
                              pattern: ^system:serviceaccount:[a-z0-9]([-a-z0-9]*[a-z0-9])?:[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              maxLength: 340
                          backup:
                            description: Further subjects of the role of backup Jobs.
                            type: array
                            maxItems: 32
                            x-kubernetes-list-type: set
                            items:
                              description: One subject, for example system:serviceaccount:bao-dr:ops-backup-serviceaccount.
                              type: string
                              pattern: ^system:serviceaccount:[a-z0-9]([-a-z0-9]*[a-z0-9])?:[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              maxLength: 340
                          restore:
                            description: Further subjects of the role of restore Jobs.
                            type: array
                            maxItems: 32
                            x-kubernetes-list-type: set
                            items:
                              description: One subject, for example system:serviceaccount:bao-dr:ops-backup-serviceaccount.
                              type: string
                              pattern: ^system:serviceaccount:[a-z0-9]([-a-z0-9]*[a-z0-9])?:[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              maxLength: 340
                          upgrade:
                            description: Further subjects of the role of upgrade Jobs.
                            type: array
                            maxItems: 32
                            x-kubernetes-list-type: set
                            items:
                              description: One subject, for example system:serviceaccount:bao-dr:ops-backup-serviceaccount.
                              type: string
                              pattern: ^system:serviceaccount:[a-z0-9]([-a-z0-9]*[a-z0-9])?:[a-z0-9]([-a-z0-9.]*[a-z0-9])?$
                              maxLength: 340
              recoveryKeys:
                description: Recovery keys of a self-initialised cluster, for people.
                type: object
                properties:
                  initial:
                    description: Recovery keys made at the first start, each encrypted for one person.
                    type: object
                    required: [recipients, shares, threshold]
                    x-kubernetes-validations:
                    - rule: self.threshold <= self.shares || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must not be greater than shares
                      fieldPath: .threshold
                    - rule: self.recipients.size() == self.shares || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must hold exactly as many entries as shares says
                      fieldPath: .recipients
                    properties:
                      shares:
                        description: Number of shares, from 1 to 255.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 255
                      threshold:
                        description: Shares that together allow a recovery; at most shares.
                        type: integer
                        format: int32
                        minimum: 1
                        maximum: 255
                      recipients:
                        description: One person for each share.
                        type: array
                        minItems: 1
                        maxItems: 255
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [name]
                        items:
                          description: One recipient.
                          type: object
                          required: [name, pgpPublicKey]
                          properties:
                            name:
                              description: Name of the recipient, unique in the list, for example alice.
                              type: string
                              pattern: ^[A-Za-z0-9][A-Za-z0-9_.-]*$
                              minLength: 1
                              maxLength: 64
                            fingerprint:
                              description: >-
                                Fingerprint of the OpenPGP key as 40 or 64 hexadecimal digits without spaces, for
                                example 0123456789abcdef0123456789abcdef01234567.
                              type: string
                              pattern: ^([0-9A-Fa-f]{40}|[0-9A-Fa-f]{64})$
                              maxLength: 64
                            pgpPublicKey:
                              description: OpenPGP public key, binary form in base64.
                              type: string
                              minLength: 1
                              maxLength: 65536
              reconcilePolicies:
                description: >-
                  Has no effect: where the operator's own policies in OpenBao lack rights, it replaces them if OpenBao
                  lets it, and a condition says what to do if not.
                type: boolean
              controllerJWTMode:
                description: >-
                  Audience of the operator's token. Absent: one for this cluster alone. Shared: that of the Jobs,
                  as in earlier releases. Target: one from the UID, which needs selfInit.oidc and cannot be taken
                  back.
                type: string
                enum: [Shared, Target]
              upgrade:
                description: >-
                  How a change of version or image is carried out; absent means RollingUpdate with all defaults.
                type: object
                properties:
                  strategy:
                    description: >-
                      RollingUpdate (the default) replaces the servers one by one, BlueGreen builds a second set beside
                      them and moves over.
                    type: string
                    default: RollingUpdate
                    enum: [RollingUpdate, BlueGreen]
                  podUpdate:
                    description: >-
                      How running pods get a new image. InPlaceIfPossible (the default) changes the image of the running
                      pod, so that its server is away for a second or two; where anything but the image differs, or
                      the change is refused, pods are replaced, and status.upgrade.modeReason says why. Replace always
                      replaces them.
                    type: string
                    default: InPlaceIfPossible
                    enum: [InPlaceIfPossible, Replace]
                  skipChecks:
                    description: >-
                      Names of pre-flight checks that may fail, or be unable to run, without stopping an upgrade,
                      for example [MountsSupported]. For a person who knows better: each one that was needed is shown
                      in status.upgrade.checks as Overridden and in a Warning Event. Remove the list after the upgrade.
                    type: array
                    maxItems: 16
                    items:
                      description: Name of one check; status.upgrade.checks shows what it found.
                      type: string
                      enum:
                      - ImageMatchesVersion
                      - AutopilotHealthy
                      - ClaimsBound
                      - ExecutorLogin
                      - SealSupported
                      - MountsSupported
                      - ConfigKnown
                      - RoomForGreen
                      - AuditDevicesMatch
                      - PluginsMatch
                      - TokenReviewAllowed
                      - MountsReachable
                      - StandbyFirst
                  preUpgradeSnapshot:
                    description: >-
                      true takes a snapshot with the settings of backup, which it needs, before an upgrade touches
                      anything, and stops the upgrade without it.
                    type: boolean
                  jwtAuthRole:
                    description: >-
                      JWT role at jwt-operator that step-down Jobs sign in with; absent means openbao-operator-upgrade
                      with selfInit.oidc. Without either, leaders hand over when they are stopped, and no Job is made.
                    type: string
                    maxLength: 256
                  tokenSecretRef:
                    description: >-
                      Older form, accepted without effect: upgrades use no token from a Secret. Where they log in,
                      they use jwtAuthRole.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      name:
                        description: Name of the Secret; empty counts as absent.
                        type: string
                        default: ''
                      namespace:
                        description: Has no effect; the Secret is in the namespace of this object.
                        type: string
                  image:
                    description: Image of upgrade Jobs; absent means the image of the operator.
                    type: string
                    maxLength: 1024
                  requests:
                    description: >-
                      Requests of a person; each acts once, when its value changes to a new one (the time of day will
                      do).
                    type: object
                    properties:
                      retry:
                        description: A new value, for example the date, tries a failed upgrade again.
                        type: string
                        minLength: 1
                        maxLength: 256
                      promote:
                        description: A new value lets a BlueGreen upgrade that waits for promotion go on.
                        type: string
                        minLength: 1
                        maxLength: 256
                      rollback:
                        description: A new value takes a BlueGreen upgrade back, as long as that is possible.
                        type: string
                        minLength: 1
                        maxLength: 256
                  blueGreen:
                    description: Settings of strategy BlueGreen.
                    type: object
                    required: [autoPromote]
                    properties:
                      autoPromote:
                        description: >-
                          true (the default) moves over as soon as the new servers have caught up, false waits for
                          requests.promote.
                        type: boolean
                        default: true
                      preUpgradeSnapshot:
                        description: true takes a snapshot first, like upgrade.preUpgradeSnapshot.
                        type: boolean
                      maxJobFailures:
                        description: Failed attempts at one step before the upgrade is taken back; the default is
                          5.
                        type: integer
                        format: int32
                        default: 5
                        minimum: 1
                      autoRollback:
                        description: What takes the upgrade back without a person; absent means all of it.
                        type: object
                        required: [enabled]
                        properties:
                          enabled:
                            description: false leaves a failed upgrade as it is, for a person; the default is true.
                            type: boolean
                            default: true
                          onJobFailure:
                            description: true (the default) takes back after maxJobFailures failures of one step.
                            type: boolean
                            default: true
                          onValidationFailure:
                            description: true (the default) takes back when the pre-promotion hook fails.
                            type: boolean
                            default: true
                      verification:
                        description: What must hold before the new servers take over.
                        type: object
                        properties:
                          minSyncDuration:
                            description: >-
                              Time the new servers stay in sync before they take over, for example 5m; absent means
                              none.
                            type: string
                            pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration of numbers with the units h, m or s, for example 30s, 5m
                                or 720h
                          prePromotionHook:
                            description: Job that must succeed before the new servers take over.
                            type: object
                            required: [image]
                            properties:
                              image:
                                description: Image of the Job.
                                type: string
                                minLength: 1
                                maxLength: 1024
                              command:
                                description: Command of the container; absent means the entry point of the image.
                                type: array
                                items:
                                  description: One word.
                                  type: string
                              args:
                                description: Arguments of the command.
                                type: array
                                items:
                                  description: One word.
                                  type: string
                              timeoutSeconds:
                                description: Seconds after which the Job counts as failed; the default is 300.
                                type: integer
                                format: int32
                                default: 300
                                minimum: 1
                      retiredDataHold:
                        description: >-
                          How long the volumes of replaced servers are kept, for example 24h; 0s deletes them at once.
                          Absent means 24h with deletionPolicy DeletePVCs or DeleteAll; with Retain they are kept
                          until a person deletes them. status.blueGreen.retired lists them.
                        type: string
                        pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                        maxLength: 64
                        x-kubernetes-validations:
                        - rule: >-
                            self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue() && self
                            == oldSelf.value())
                          optionalOldSelf: true
                          message: must be a duration of numbers with the units h, m or s, for example 30s, 5m or
                            720h
              backup:
                description: Scheduled snapshots in an object store; absent means none.
                type: object
                required: [schedule, target]
                properties:
                  schedule:
                    description: >-
                      When to take snapshots, as five cron fields (minute hour day-of-month month day-of-week) in
                      UTC, for example "0 3 * * *", or @daily and the like; CRON_TZ=Europe/Berlin may stand in front.
                      At most one every 15 minutes.
                    type: string
                    pattern: ^((CRON_TZ|TZ)=\S+\s+)?(@[a-z]+|\S+(\s+\S+){4})$
                    minLength: 1
                    maxLength: 128
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^((CRON_TZ|TZ)=\\S+\\s+)?(@[a-z]+|\\S+(\\s+\\S+){4})$') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: >-
                        must be five cron fields (minute hour day-of-month month day-of-week), for example 0 3 * *
                        *, or a word such as @daily; seconds are not known
                  startingDeadlineSeconds:
                    description: >-
                      How many seconds late a scheduled snapshot may begin, for example 3600; one that is later waits
                      for the next time of the schedule. 0 or absent means however late.
                    type: integer
                    format: int64
                    minimum: 0
                  target:
                    description: Where snapshots are stored.
                    type: object
                    required: [bucket]
                    x-kubernetes-validations:
                    - rule: >-
                        self.provider != 's3' || (has(self.endpoint) && self.endpoint != '') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: provider s3 needs endpoint, for example https://s3.eu-central-1.amazonaws.com
                      fieldPath: .endpoint
                    - rule: >-
                        self.provider == 'gcs' || !has(self.gcs) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: the block gcs belongs to provider gcs; remove it or change provider
                      fieldPath: .gcs
                    - rule: >-
                        self.provider == 'azure' || !has(self.azure) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: the block azure belongs to provider azure; remove it or change provider
                      fieldPath: .azure
                    - rule: >-
                        self.provider == 's3' || !has(self.objectLock) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: only provider s3 takes objectLock; set a retention policy on the bucket instead
                      fieldPath: .objectLock
                    - rule: >-
                        self.provider == 's3' || !has(self.roleArn) || self.roleArn == '' || (oldSelf.hasValue() &&
                        self == oldSelf.value())
                      optionalOldSelf: true
                      message: only provider s3 takes roleArn; use workloadIdentity
                      fieldPath: .roleArn
                    properties:
                      provider:
                        description: 'Kind of object store: s3 (the default, also for compatible stores), gcs or azure.'
                        type: string
                        default: s3
                        enum: [s3, gcs, azure]
                      bucket:
                        description: Bucket, or container on Azure, for example openbao-backups; it must exist.
                        type: string
                        minLength: 1
                        maxLength: 255
                      endpoint:
                        description: >-
                          URL of the service, for example https://s3.eu-central-1.amazonaws.com; needed for s3, absent
                          elsewhere means the public service.
                        type: string
                        maxLength: 2048
                      pathPrefix:
                        description: Prefix of all object keys, for example prod; absent means none.
                        type: string
                        maxLength: 1024
                      credentialsSecretRef:
                        description: >-
                          Secret in the same namespace with credentials: accessKeyId, secretAccessKey and optionally
                          sessionToken, region for s3; credentials.json for gcs; connectionString, accountKey, or
                          tenantId, clientId and clientSecret for azure; caCert and httpsProxy for all. Absent means
                          roleArn or workload identity.
                        type: object
                        x-kubernetes-map-type: atomic
                        properties:
                          name:
                            description: Name of the Secret; empty counts as absent.
                            type: string
                            default: ''
                          namespace:
                            description: Has no effect; the Secret is in the namespace of this object.
                            type: string
                      workloadIdentity:
                        description: Cloud identity of backup and restore Jobs, in place of credentialsSecretRef.
                        type: object
                        properties:
                          serviceAccountAnnotations:
                            description: Annotations added to the ServiceAccount of the Jobs.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                          podLabels:
                            description: Labels added to the pods of the Jobs; labels of the operator win.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                      region:
                        description: Region of an s3 bucket; absent means that of the endpoint, else us-east-1.
                        type: string
                        default: us-east-1
                        maxLength: 64
                      roleArn:
                        description: >-
                          Role that Jobs assume with their ServiceAccount token, for example arn:aws:iam::123456789012:role/openbao-backup;
                          only for s3.
                        type: string
                        maxLength: 2048
                      s3:
                        description: Other spelling of region, usePathStyle and roleArn; what is set here wins.
                        type: object
                        properties:
                          region:
                            description: Region of the bucket.
                            type: string
                            maxLength: 64
                          usePathStyle:
                            description: true puts the bucket into the path instead of the host name.
                            type: boolean
                          roleArn:
                            description: Role that Jobs assume with their ServiceAccount token.
                            type: string
                            maxLength: 2048
                      usePathStyle:
                        description: true puts the bucket into the path instead of the host name, as MinIO needs;
                          only for s3.
                        type: boolean
                        default: false
                      storageClass:
                        description: >-
                          Class in which snapshots are stored, as the provider calls it, for example STANDARD_IA (s3),
                          NEARLINE (gcs) or Cool (azure); absent means the default of the bucket. A class that cannot
                          be read at once, such as GLACIER, is refused.
                        type: string
                        maxLength: 64
                      encryptionKey:
                        description: >-
                          Key with which the store encrypts snapshots: id or ARN of a KMS key (s3), resource name
                          of a Cloud KMS key (gcs), or name of an encryption scope (azure); absent means the default
                          of the bucket.
                        type: string
                        maxLength: 2048
                      objectLock:
                        description: >-
                          For how long nobody can delete a snapshot; only for s3, and only where the bucket has Object
                          Lock. Absent means the default of the bucket.
                        type: object
                        required: [retainFor]
                        properties:
                          mode:
                            description: >-
                              Governance (the default) lets those delete who have a special right; Compliance lets
                              nobody.
                            type: string
                            default: Governance
                            enum: [Governance, Compliance]
                          retainFor:
                            description: Time from the upload on, for example 720h for thirty days.
                            type: string
                            minLength: 1
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration of numbers with the units h, m or s, for example 30s, 5m
                                or 720h
                      httpsProxy:
                        description: >-
                          Proxy through which Jobs reach the store and the service that gives them an identity, for
                          example http://proxy.example.com:3128. One that needs a password goes into the key httpsProxy
                          of the credentials Secret. Absent means no proxy.
                        type: string
                        maxLength: 2048
                      gcs:
                        description: Settings of provider gcs.
                        type: object
                        properties:
                          project:
                            description: Project id; absent means the project of the credentials.
                            type: string
                          workloadIdentityProvider:
                            description: >-
                              Provider of a workload identity pool that trusts this Kubernetes cluster, for example
                              projects/123456/locations/global/workloadIdentityPools/pool/providers/k8s; Jobs sign
                              in with their ServiceAccount token, also outside GKE.
                            type: string
                            maxLength: 512
                          serviceAccount:
                            description: >-
                              Email of the service account that Jobs become with workloadIdentityProvider; absent
                              means that the rights are those of the pool's identity.
                            type: string
                            maxLength: 256
                      azure:
                        description: Settings of provider azure.
                        type: object
                        properties:
                          storageAccount:
                            description: Name of the storage account; absent means the one of the connection string.
                            type: string
                            minLength: 1
                            maxLength: 64
                          container:
                            description: Name of the container; absent means bucket.
                            type: string
                            maxLength: 255
                          clientID:
                            description: >-
                              Client id of an application or identity that trusts this Kubernetes cluster: Jobs sign
                              in with their ServiceAccount token, also outside AKS. Needs tenantID.
                            type: string
                            maxLength: 64
                          tenantID:
                            description: Tenant of clientID.
                            type: string
                            maxLength: 64
                      partSize:
                        description: >-
                          Bytes of each part of an upload, at least 5242880 (5 MiB); the default is 10485760 (10 MiB).
                        type: integer
                        format: int64
                        default: 10485760
                        minimum: 5242880
                      concurrency:
                        description: Parts that are uploaded at the same time, from 1 to 10; the default is 3.
                        type: integer
                        format: int32
                        default: 3
                        minimum: 1
                        maximum: 10
                      insecureSkipVerify:
                        description: true accepts any certificate of the store; refused for Hardened clusters.
                        type: boolean
                  retention:
                    description: Which older snapshots are deleted after a good one; absent keeps all.
                    type: object
                    properties:
                      maxCount:
                        description: Newest snapshots that are kept, for example 14; 0 or absent keeps all.
                        type: integer
                        format: int32
                        minimum: 0
                      maxAge:
                        description: Age after which a snapshot is deleted, for example 168h for seven days; absent
                          keeps all.
                        type: string
                        pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                        maxLength: 64
                        x-kubernetes-validations:
                        - rule: >-
                            self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue() && self
                            == oldSelf.value())
                          optionalOldSelf: true
                          message: must be a duration of numbers with the units h, m or s, for example 30s, 5m or
                            720h
                  jwtAuthRole:
                    description: >-
                      JWT role that backup Jobs sign in with; absent means openbao-operator-backup with selfInit.oidc,
                      else tokenSecretRef.
                    type: string
                    maxLength: 256
                  tokenSecretRef:
                    description: >-
                      Secret in the same namespace whose key token holds an OpenBao token with read on sys/storage/raft/snapshot;
                      used when no JWT role is in force.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      name:
                        description: Name of the Secret; empty counts as absent.
                        type: string
                        default: ''
                      namespace:
                        description: Has no effect; the Secret is in the namespace of this object.
                        type: string
                  image:
                    description: Image of backup Jobs; absent means the image of the operator.
                    type: string
                    maxLength: 1024
                  restoreTest:
                    description: >-
                      Restores the latest snapshot into a new cluster now and then and deletes that cluster; absent
                      means never.
                    type: object
                    required: [clusterTemplate, namespace]
                    x-kubernetes-validations:
                    - rule: >-
                        has(self.schedule) != has(self.everySuccessfulBackups) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: set schedule or everySuccessfulBackups, and only one of them
                      fieldPath: .schedule
                    - rule: >-
                        self.clusterTemplate.tls.mode == 'OperatorManaged' || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: >-
                        clusterTemplate.tls.mode must be OperatorManaged, because the name of the new cluster is generated
                      fieldPath: .clusterTemplate
                    properties:
                      schedule:
                        description: >-
                          When to test, as five cron fields in UTC, for example "0 4 * * 0", or @weekly and the like;
                          set this or everySuccessfulBackups.
                        type: string
                        minLength: 1
                        maxLength: 128
                      everySuccessfulBackups:
                        description: Successful backups from one test to the next, for example 7; set this or schedule.
                        type: integer
                        format: int64
                        minimum: 1
                        maximum: 10000
                      maxSnapshotSizeBytes:
                        description: >-
                          Largest snapshot in bytes that is tested; absent means any, since the size of the last backup
                          is known.
                        type: integer
                        format: int64
                        minimum: 1
                        maximum: 5497558138880
                      namespace:
                        description: Namespace in which the new cluster is made.
                        type: string
                        minLength: 1
                        maxLength: 63
                      clusterTemplate:
                        description: >-
                          The new cluster; it has one server. kubectl explain openbaorestore.spec.clusterTemplate
                          has its fields.
                        type: object
                        required: [storage, tls, unseal]
                        x-kubernetes-validations:
                        - rule: >-
                            self.tls.enabled && self.tls.mode != 'ACME' || (oldSelf.hasValue() && self == oldSelf.value())
                          optionalOldSelf: true
                          message: a restore target needs TLS of mode OperatorManaged or External
                          fieldPath: .tls
                        properties:
                          version:
                            type: string
                            pattern: >-
                              ^v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)(\.(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$
                            minLength: 1
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^v?[0-9]+\\.[0-9]+\\.[0-9]+([-+].+)?$') || (oldSelf.hasValue() && self
                                == oldSelf.value())
                              optionalOldSelf: true
                              message: >-
                                must be a full version of three numbers, for example 2.7.2 or v2.7.2-rc1; tags such
                                as latest or 2.7 say nothing about what runs and are refused
                          image:
                            type: string
                            maxLength: 1024
                          storage:
                            type: object
                            required: [size]
                            properties:
                              size:
                                anyOf:
                                - type: integer
                                - type: string
                                x-kubernetes-int-or-string: true
                                pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
                                minLength: 1
                                maxLength: 32
                                x-kubernetes-validations:
                                - rule: >-
                                    isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0'))
                                    || (oldSelf.hasValue() && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: must be a Kubernetes quantity greater than zero, for example 10Gi
                              storageClassName:
                                type: string
                                maxLength: 253
                              metadata:
                                type: object
                                properties:
                                  labels:
                                    type: object
                                    additionalProperties:
                                      type: string
                                  annotations:
                                    type: object
                                    additionalProperties:
                                      type: string
                          tls:
                            type: object
                            required: [enabled]
                            x-kubernetes-validations:
                            - rule: >-
                                !self.enabled || self.mode != 'ACME' || has(self.acme) || (oldSelf.hasValue() && self
                                == oldSelf.value())
                              optionalOldSelf: true
                              message: mode ACME needs acme with at least directoryURL
                              fieldPath: .acme
                            - rule: >-
                                self.mode == 'ACME' || !has(self.acme) || !has(self.acme.sharedCache) || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: acme.sharedCache needs mode ACME; remove it or change mode
                              fieldPath: .acme
                            properties:
                              enabled:
                                type: boolean
                              mode:
                                type: string
                                default: OperatorManaged
                                enum: [OperatorManaged, External, ACME]
                              rotationPeriod:
                                type: string
                                default: 720h
                                pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                                maxLength: 64
                                x-kubernetes-validations:
                                - rule: >-
                                    self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue()
                                    && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: must be a duration of numbers with the units h, m or s, for example 720h
                                - rule: >-
                                    !self.matches('^([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+$') || (duration(self) >
                                    duration('0s') && duration(self) < duration('8760h')) || (oldSelf.hasValue() &&
                                    self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: must be longer than 0 and shorter than 8760h, the lifetime of a server
                                    certificate
                              extraSANs:
                                type: array
                                maxItems: 256
                                items:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                              publicSecretName:
                                type: string
                                maxLength: 253
                              acme:
                                type: object
                                required: [directoryURL]
                                x-kubernetes-validations:
                                - rule: >-
                                    !(has(self.domain) && has(self.domains) && self.domains.size() > 0) || (oldSelf.hasValue()
                                    && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: set domain or domains, not both; domains is the newer form
                                  fieldPath: .domain
                                properties:
                                  directoryURL:
                                    type: string
                                    minLength: 1
                                    maxLength: 2048
                                  domain:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  domains:
                                    type: array
                                    minItems: 1
                                    maxItems: 100
                                    items:
                                      type: string
                                      minLength: 1
                                      maxLength: 253
                                  email:
                                    type: string
                                  caSecretRef:
                                    type: object
                                    required: [name]
                                    properties:
                                      name:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                  sharedCache:
                                    type: object
                                    required: [mode]
                                    x-kubernetes-validations:
                                    - rule: >-
                                        self.mode != 'ManagedPVC' || has(self.size) || (oldSelf.hasValue() && self
                                        == oldSelf.value())
                                      optionalOldSelf: true
                                      message: mode ManagedPVC needs size, for example 1Gi
                                      fieldPath: .size
                                    - rule: >-
                                        self.mode != 'ManagedPVC' || !has(self.existingClaimName) || (oldSelf.hasValue()
                                        && self == oldSelf.value())
                                      optionalOldSelf: true
                                      message: only mode ExistingPVC takes existingClaimName; remove it or change
                                        mode
                                      fieldPath: .existingClaimName
                                    - rule: >-
                                        self.mode != 'ExistingPVC' || has(self.existingClaimName) || (oldSelf.hasValue()
                                        && self == oldSelf.value())
                                      optionalOldSelf: true
                                      message: mode ExistingPVC needs existingClaimName, the name of a claim in this
                                        namespace
                                      fieldPath: .existingClaimName
                                    - rule: >-
                                        self.mode != 'ExistingPVC' || !has(self.size) || (oldSelf.hasValue() && self
                                        == oldSelf.value())
                                      optionalOldSelf: true
                                      message: only mode ManagedPVC takes size; an existing claim keeps its own
                                      fieldPath: .size
                                    - rule: >-
                                        self.mode != 'ExistingPVC' || !has(self.storageClassName) || self.storageClassName.size()
                                        == 0 || (oldSelf.hasValue() && self == oldSelf.value())
                                      optionalOldSelf: true
                                      message: only mode ManagedPVC takes storageClassName; an existing claim keeps
                                        its own
                                      fieldPath: .storageClassName
                                    properties:
                                      mode:
                                        type: string
                                        enum: [ManagedPVC, ExistingPVC]
                                      existingClaimName:
                                        type: string
                                        minLength: 1
                                        maxLength: 253
                                      size:
                                        anyOf:
                                        - type: integer
                                        - type: string
                                        x-kubernetes-int-or-string: true
                                        pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
                                        minLength: 1
                                        maxLength: 32
                                        x-kubernetes-validations:
                                        - rule: >-
                                            isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0'))
                                            || (oldSelf.hasValue() && self == oldSelf.value())
                                          optionalOldSelf: true
                                          message: must be a Kubernetes quantity greater than zero, for example 10Gi
                                        - rule: >-
                                            !isQuantity(string(self)) || !isQuantity(string(oldSelf)) || quantity(string(self)).compareTo(quantity(string(oldSelf)))
                                            >= 0 || self == oldSelf
                                          message: 'volumes cannot shrink: keep the present size or ask for more'
                                      storageClassName:
                                        type: string
                                        maxLength: 253
                          unseal:
                            type: object
                            x-kubernetes-validations:
                            - rule: >-
                                self.type != 'awskms' || has(self.awskms) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: type awskms needs the block awskms
                              fieldPath: .awskms
                            - rule: >-
                                self.type != 'gcpckms' || has(self.gcpCloudKMS) || (oldSelf.hasValue() && self ==
                                oldSelf.value())
                              optionalOldSelf: true
                              message: type gcpckms needs the block gcpCloudKMS
                              fieldPath: .gcpCloudKMS
                            - rule: >-
                                self.type != 'azurekeyvault' || has(self.azureKeyVault) || (oldSelf.hasValue() &&
                                self == oldSelf.value())
                              optionalOldSelf: true
                              message: type azurekeyvault needs the block azureKeyVault
                              fieldPath: .azureKeyVault
                            - rule: >-
                                self.type != 'transit' || has(self.transit) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: type transit needs the block transit
                              fieldPath: .transit
                            - rule: self.type != 'kmip' || has(self.kmip) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: type kmip needs the block kmip
                              fieldPath: .kmip
                            - rule: >-
                                self.type != 'ocikms' || has(self.ocikms) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: type ocikms needs the block ocikms
                              fieldPath: .ocikms
                            - rule: >-
                                self.type != 'pkcs11' || has(self.pkcs11) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: type pkcs11 needs the block pkcs11
                              fieldPath: .pkcs11
                            - rule: self.type != 'kms' || has(self.kms) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: type kms needs the block kms
                              fieldPath: .kms
                            - rule: >-
                                self.type == 'static' || !has(self.static) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block static belongs to type static; remove it or change type
                              fieldPath: .static
                            - rule: >-
                                self.type == 'awskms' || !has(self.awskms) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block awskms belongs to type awskms; remove it or change type
                              fieldPath: .awskms
                            - rule: >-
                                self.type == 'gcpckms' || !has(self.gcpCloudKMS) || (oldSelf.hasValue() && self ==
                                oldSelf.value())
                              optionalOldSelf: true
                              message: the block gcpCloudKMS belongs to type gcpckms; remove it or change type
                              fieldPath: .gcpCloudKMS
                            - rule: >-
                                self.type == 'azurekeyvault' || !has(self.azureKeyVault) || (oldSelf.hasValue() &&
                                self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block azureKeyVault belongs to type azurekeyvault; remove it or change
                                type
                              fieldPath: .azureKeyVault
                            - rule: >-
                                self.type == 'transit' || !has(self.transit) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block transit belongs to type transit; remove it or change type
                              fieldPath: .transit
                            - rule: self.type == 'kmip' || !has(self.kmip) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block kmip belongs to type kmip; remove it or change type
                              fieldPath: .kmip
                            - rule: >-
                                self.type == 'ocikms' || !has(self.ocikms) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block ocikms belongs to type ocikms; remove it or change type
                              fieldPath: .ocikms
                            - rule: >-
                                self.type == 'pkcs11' || !has(self.pkcs11) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block pkcs11 belongs to type pkcs11; remove it or change type
                              fieldPath: .pkcs11
                            - rule: self.type == 'kms' || !has(self.kms) || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: the block kms belongs to type kms; remove it or change type
                              fieldPath: .kms
                            properties:
                              type:
                                type: string
                                default: static
                                enum: [static, awskms, gcpckms, azurekeyvault, transit, kmip, ocikms, pkcs11, kms]
                              static:
                                type: object
                                properties:
                                  currentKey:
                                    type: string
                                  currentKeyID:
                                    type: string
                                  previousKeySecretRef:
                                    type: object
                                    x-kubernetes-map-type: atomic
                                    properties:
                                      name:
                                        type: string
                                        default: ''
                                  previousKeyID:
                                    type: string
                              transit:
                                type: object
                                required: [address, keyName, mountPath]
                                properties:
                                  address:
                                    type: string
                                    minLength: 1
                                  keyName:
                                    type: string
                                    minLength: 1
                                  mountPath:
                                    type: string
                                    minLength: 1
                                  namespace:
                                    type: string
                                  token:
                                    type: string
                                  disableRenewal:
                                    type: boolean
                                  tlsCACert:
                                    type: string
                                  tlsClientCert:
                                    type: string
                                  tlsClientKey:
                                    type: string
                                  tlsServerName:
                                    type: string
                                  tlsSkipVerify:
                                    type: boolean
                              awskms:
                                type: object
                                required: [kmsKeyID, region]
                                properties:
                                  region:
                                    type: string
                                    minLength: 1
                                  kmsKeyID:
                                    type: string
                                    minLength: 1
                                  endpoint:
                                    type: string
                                  accessKey:
                                    type: string
                                  secretKey:
                                    type: string
                                  sessionToken:
                                    type: string
                              azureKeyVault:
                                type: object
                                required: [keyName, vaultName]
                                properties:
                                  vaultName:
                                    type: string
                                    minLength: 1
                                  keyName:
                                    type: string
                                    minLength: 1
                                  tenantID:
                                    type: string
                                  clientID:
                                    type: string
                                  clientSecret:
                                    type: string
                                  environment:
                                    type: string
                                  resource:
                                    type: string
                                  authMethod:
                                    type: string
                                    enum: [client_secret, certificate, managed_identity, workload_identity, environment,
                                      default]
                                  workloadIdentity:
                                    type: object
                                    required: [clientID]
                                    properties:
                                      clientID:
                                        type: string
                                        minLength: 1
                              gcpCloudKMS:
                                type: object
                                required: [cryptoKey, keyRing, project, region]
                                properties:
                                  project:
                                    type: string
                                    minLength: 1
                                  region:
                                    type: string
                                    minLength: 1
                                  keyRing:
                                    type: string
                                    minLength: 1
                                  cryptoKey:
                                    type: string
                                    minLength: 1
                                  credentials:
                                    type: string
                              kmip:
                                type: object
                                x-kubernetes-validations:
                                - rule: has(self.endpoint) != has(self.address) || (oldSelf.hasValue() && self ==
                                    oldSelf.value())
                                  optionalOldSelf: true
                                  message: set endpoint or its older form address, and only one of them
                                  fieldPath: .endpoint
                                - rule: >-
                                    !has(self.endpoint) || (has(self.kmsKeyID) && has(self.clientCert) && has(self.clientKey))
                                    || (oldSelf.hasValue() && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: endpoint needs kmsKeyID, clientCert and clientKey beside it
                                  fieldPath: .endpoint
                                - rule: >-
                                    !has(self.endpoint) || !(has(self.certificate) || has(self.key) || has(self.tlsServerName)
                                    || has(self.tlsSkipVerify)) || (oldSelf.hasValue() && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: >-
                                    certificate, key, tlsServerName and tlsSkipVerify belong to the older address;
                                    with endpoint use clientCert, clientKey and serverName
                                  fieldPath: .endpoint
                                - rule: >-
                                    !has(self.address) || !(has(self.kmsKeyID) || has(self.clientCert) || has(self.clientKey)
                                    || has(self.serverName) || has(self.timeout) || has(self.encryptAlg) || has(self.tls12Ciphers))
                                    || (oldSelf.hasValue() && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: >-
                                    kmsKeyID, clientCert, clientKey, serverName, timeout, encryptAlg and tls12Ciphers
                                    need endpoint instead of address
                                  fieldPath: .address
                                properties:
                                  endpoint:
                                    type: string
                                    minLength: 1
                                  kmsKeyID:
                                    type: string
                                    minLength: 1
                                  clientCert:
                                    type: string
                                    minLength: 1
                                  clientKey:
                                    type: string
                                    minLength: 1
                                  caCert:
                                    type: string
                                  serverName:
                                    type: string
                                  timeout:
                                    type: integer
                                    format: int32
                                    minimum: 1
                                  encryptAlg:
                                    type: string
                                    enum: [AES_GCM, RSA_OAEP_SHA256, RSA_OAEP_SHA384, RSA_OAEP_SHA512]
                                  tls12Ciphers:
                                    type: string
                                  disabled:
                                    type: boolean
                                  address:
                                    type: string
                                    minLength: 1
                                  certificate:
                                    type: string
                                  key:
                                    type: string
                                  tlsServerName:
                                    type: string
                                  tlsSkipVerify:
                                    type: boolean
                              ocikms:
                                type: object
                                required: [cryptoEndpoint, keyID, managementEndpoint]
                                x-kubernetes-validations:
                                - rule: >-
                                    !(has(self.authType) && has(self.authTypeAPIKey)) || (oldSelf.hasValue() && self
                                    == oldSelf.value())
                                  optionalOldSelf: true
                                  message: set authTypeAPIKey or its older form authType, not both
                                  fieldPath: .authType
                                properties:
                                  keyID:
                                    type: string
                                    minLength: 1
                                  cryptoEndpoint:
                                    type: string
                                    minLength: 1
                                  managementEndpoint:
                                    type: string
                                    minLength: 1
                                  authTypeAPIKey:
                                    type: boolean
                                  disabled:
                                    type: boolean
                                  authType:
                                    type: string
                                  compartmentID:
                                    type: string
                              pkcs11:
                                type: object
                                required: [lib]
                                x-kubernetes-validations:
                                - rule: >-
                                    (has(self.slot) && self.slot != '') || (has(self.tokenLabel) && self.tokenLabel
                                    != '') || (oldSelf.hasValue() && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: set slot or tokenLabel to name the token
                                  fieldPath: .slot
                                - rule: >-
                                    has(self.keyLabel) || (has(self.keyID) && self.keyID != '') || (oldSelf.hasValue()
                                    && self == oldSelf.value())
                                  optionalOldSelf: true
                                  message: needs keyLabel or keyID to name the key
                                  fieldPath: .keyLabel
                                properties:
                                  lib:
                                    type: string
                                    minLength: 1
                                  slot:
                                    type: string
                                  tokenLabel:
                                    type: string
                                  pin:
                                    type: string
                                  keyLabel:
                                    type: string
                                    minLength: 1
                                  keyID:
                                    type: string
                                  hmacKeyLabel:
                                    type: string
                                  mechanism:
                                    type: string
                                  generateKey:
                                    type: boolean
                                  rsaEncryptLocal:
                                    type: boolean
                                  rsaOAEPHash:
                                    type: string
                                    enum: [sha1, sha224, sha256, sha384, sha512]
                                  disableSoftwareEncryption:
                                    type: boolean
                                  disabled:
                                    type: boolean
                                  runtime:
                                    type: object
                                    properties:
                                      libraryPath:
                                        type: string
                                      env:
                                        type: array
                                        maxItems: 16
                                        items:
                                          type: object
                                          required: [name, secretKey]
                                          properties:
                                            name:
                                              type: string
                                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                              minLength: 1
                                              maxLength: 256
                                            secretKey:
                                              type: string
                                              pattern: ^[-._A-Za-z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                                      fileEnv:
                                        type: array
                                        maxItems: 16
                                        items:
                                          type: object
                                          required: [name, secretKey]
                                          properties:
                                            name:
                                              type: string
                                              pattern: ^[A-Za-z_][A-Za-z0-9_]*$
                                              minLength: 1
                                              maxLength: 256
                                            secretKey:
                                              type: string
                                              pattern: ^[-._A-Za-z0-9]+$
                                              minLength: 1
                                              maxLength: 253
                              kms:
                                type: object
                                required: [pluginName]
                                properties:
                                  pluginName:
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  config:
                                    type: object
                                    maxProperties: 64
                                    additionalProperties:
                                      type: string
                              credentialsSecretRef:
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  name:
                                    type: string
                                    default: ''
                                  namespace:
                                    type: string
                          serviceAccount:
                            type: object
                            properties:
                              name:
                                type: string
                                maxLength: 253
                              annotations:
                                type: object
                                additionalProperties:
                                  type: string
                              tokenReview:
                                type: boolean
                          probes:
                            type: object
                            properties:
                              hungLeader:
                                type: string
                                enum: [Kill, Report]
                              startup:
                                type: object
                                properties:
                                  failureThreshold:
                                    type: integer
                                    format: int32
                                    minimum: 60
                                    maximum: 720
                          service:
                            type: object
                            properties:
                              ipFamilyPolicy:
                                type: string
                                enum: [SingleStack, PreferDualStack, RequireDualStack]
                              ipFamilies:
                                type: array
                                maxItems: 2
                                items:
                                  type: string
                                  enum: [IPv4, IPv6]
                          podMetadata:
                            type: object
                            properties:
                              labels:
                                type: object
                                additionalProperties:
                                  type: string
                              annotations:
                                type: object
                                additionalProperties:
                                  type: string
                          scheduling:
                            type: object
                            properties:
                              nodeSelector:
                                type: object
                                additionalProperties:
                                  type: string
                              tolerations:
                                type: array
                                items:
                                  type: object
                                  properties:
                                    key:
                                      type: string
                                    operator:
                                      type: string
                                    value:
                                      type: string
                                    effect:
                                      type: string
                                    tolerationSeconds:
                                      type: integer
                                      format: int64
                              affinity:
                                type: object
                                properties:
                                  nodeAffinity:
                                    type: object
                                    properties:
                                      requiredDuringSchedulingIgnoredDuringExecution:
                                        type: object
                                        x-kubernetes-map-type: atomic
                                        required: [nodeSelectorTerms]
                                        properties:
                                          nodeSelectorTerms:
                                            type: array
                                            items:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                                matchFields:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                      preferredDuringSchedulingIgnoredDuringExecution:
                                        type: array
                                        items:
                                          type: object
                                          required: [preference, weight]
                                          properties:
                                            weight:
                                              type: integer
                                              format: int32
                                            preference:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                                matchFields:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                  podAffinity:
                                    type: object
                                    properties:
                                      requiredDuringSchedulingIgnoredDuringExecution:
                                        type: array
                                        items:
                                          type: object
                                          required: [topologyKey]
                                          properties:
                                            topologyKey:
                                              type: string
                                            labelSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaceSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaces:
                                              type: array
                                              items:
                                                type: string
                                            matchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                                            mismatchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                                      preferredDuringSchedulingIgnoredDuringExecution:
                                        type: array
                                        items:
                                          type: object
                                          required: [podAffinityTerm, weight]
                                          properties:
                                            weight:
                                              type: integer
                                              format: int32
                                            podAffinityTerm:
                                              type: object
                                              required: [topologyKey]
                                              properties:
                                                topologyKey:
                                                  type: string
                                                labelSelector:
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                  properties:
                                                    matchLabels:
                                                      type: object
                                                      additionalProperties:
                                                        type: string
                                                    matchExpressions:
                                                      type: array
                                                      items:
                                                        type: object
                                                        required: [key, operator]
                                                        properties:
                                                          key:
                                                            type: string
                                                          operator:
                                                            type: string
                                                          values:
                                                            type: array
                                                            items:
                                                              type: string
                                                namespaceSelector:
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                  properties:
                                                    matchLabels:
                                                      type: object
                                                      additionalProperties:
                                                        type: string
                                                    matchExpressions:
                                                      type: array
                                                      items:
                                                        type: object
                                                        required: [key, operator]
                                                        properties:
                                                          key:
                                                            type: string
                                                          operator:
                                                            type: string
                                                          values:
                                                            type: array
                                                            items:
                                                              type: string
                                                namespaces:
                                                  type: array
                                                  items:
                                                    type: string
                                                matchLabelKeys:
                                                  type: array
                                                  items:
                                                    type: string
                                                mismatchLabelKeys:
                                                  type: array
                                                  items:
                                                    type: string
                                  podAntiAffinity:
                                    type: object
                                    properties:
                                      requiredDuringSchedulingIgnoredDuringExecution:
                                        type: array
                                        items:
                                          type: object
                                          required: [topologyKey]
                                          properties:
                                            topologyKey:
                                              type: string
                                            labelSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaceSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaces:
                                              type: array
                                              items:
                                                type: string
                                            matchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                                            mismatchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                                      preferredDuringSchedulingIgnoredDuringExecution:
                                        type: array
                                        items:
                                          type: object
                                          required: [podAffinityTerm, weight]
                                          properties:
                                            weight:
                                              type: integer
                                              format: int32
                                            podAffinityTerm:
                                              type: object
                                              required: [topologyKey]
                                              properties:
                                                topologyKey:
                                                  type: string
                                                labelSelector:
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                  properties:
                                                    matchLabels:
                                                      type: object
                                                      additionalProperties:
                                                        type: string
                                                    matchExpressions:
                                                      type: array
                                                      items:
                                                        type: object
                                                        required: [key, operator]
                                                        properties:
                                                          key:
                                                            type: string
                                                          operator:
                                                            type: string
                                                          values:
                                                            type: array
                                                            items:
                                                              type: string
                                                namespaceSelector:
                                                  type: object
                                                  x-kubernetes-map-type: atomic
                                                  properties:
                                                    matchLabels:
                                                      type: object
                                                      additionalProperties:
                                                        type: string
                                                    matchExpressions:
                                                      type: array
                                                      items:
                                                        type: object
                                                        required: [key, operator]
                                                        properties:
                                                          key:
                                                            type: string
                                                          operator:
                                                            type: string
                                                          values:
                                                            type: array
                                                            items:
                                                              type: string
                                                namespaces:
                                                  type: array
                                                  items:
                                                    type: string
                                                matchLabelKeys:
                                                  type: array
                                                  items:
                                                    type: string
                                                mismatchLabelKeys:
                                                  type: array
                                                  items:
                                                    type: string
                              priorityClassName:
                                type: string
                                maxLength: 253
                              spread:
                                type: object
                                properties:
                                  nodes:
                                    type: string
                                    enum: [Preferred, Required]
                                  zones:
                                    type: string
                                    enum: [Preferred, Required]
                              topologySpreadConstraints:
                                type: array
                                items:
                                  type: object
                                  required: [maxSkew, topologyKey, whenUnsatisfiable]
                                  properties:
                                    topologyKey:
                                      type: string
                                    maxSkew:
                                      type: integer
                                      format: int32
                                    whenUnsatisfiable:
                                      type: string
                                    labelSelector:
                                      type: object
                                      x-kubernetes-map-type: atomic
                                      properties:
                                        matchLabels:
                                          type: object
                                          additionalProperties:
                                            type: string
                                        matchExpressions:
                                          type: array
                                          items:
                                            type: object
                                            required: [key, operator]
                                            properties:
                                              key:
                                                type: string
                                              operator:
                                                type: string
                                              values:
                                                type: array
                                                items:
                                                  type: string
                                    matchLabelKeys:
                                      type: array
                                      items:
                                        type: string
                                    minDomains:
                                      type: integer
                                      format: int32
                                    nodeAffinityPolicy:
                                      type: string
                                    nodeTaintsPolicy:
                                      type: string
                          trust:
                            type: object
                            properties:
                              caBundles:
                                type: array
                                maxItems: 16
                                items:
                                  type: object
                                  properties:
                                    configMapKeyRef:
                                      type: object
                                      required: [name, key]
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        optional:
                                          type: boolean
                                    secretKeyRef:
                                      type: object
                                      required: [name, key]
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        optional:
                                          type: boolean
                          env:
                            type: array
                            maxItems: 64
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys: [name]
                            items:
                              type: object
                              required: [name]
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                value:
                                  type: string
                                valueFrom:
                                  type: object
                                  properties:
                                    secretKeyRef:
                                      type: object
                                      required: [name, key]
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        optional:
                                          type: boolean
                                    configMapKeyRef:
                                      type: object
                                      required: [name, key]
                                      properties:
                                        name:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        key:
                                          type: string
                                          minLength: 1
                                          maxLength: 253
                                        optional:
                                          type: boolean
                                    fieldRef:
                                      type: object
                                      required: [fieldPath]
                                      properties:
                                        fieldPath:
                                          type: string
                                        apiVersion:
                                          type: string
                                    resourceFieldRef:
                                      type: object
                                      required: [resource]
                                      properties:
                                        resource:
                                          type: string
                                        divisor:
                                          pattern: >-
                                            ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                          x-kubernetes-preserve-unknown-fields: true
                          volumes:
                            type: array
                            maxItems: 16
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys: [name]
                            items:
                              type: object
                              required: [name]
                              x-kubernetes-validations:
                              - rule: '!has(self.hostPath) || (oldSelf.hasValue() && self == oldSelf.value())'
                                optionalOldSelf: true
                                message: >-
                                  is refused, because restricted pods may not mount a node's files; use a PVC, a Secret
                                  or a ConfigMap
                                fieldPath: .hostPath
                              properties:
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 59
                                secret:
                                  type: object
                                  required: [secretName]
                                  properties:
                                    secretName:
                                      type: string
                                    items:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required: [key, path]
                                        properties:
                                          key:
                                            type: string
                                          path:
                                            type: string
                                          mode:
                                            type: integer
                                            format: int32
                                    defaultMode:
                                      type: integer
                                      format: int32
                                    optional:
                                      type: boolean
                                configMap:
                                  type: object
                                  required: [name]
                                  properties:
                                    name:
                                      type: string
                                    items:
                                      type: array
                                      maxItems: 64
                                      items:
                                        type: object
                                        required: [key, path]
                                        properties:
                                          key:
                                            type: string
                                          path:
                                            type: string
                                          mode:
                                            type: integer
                                            format: int32
                                    defaultMode:
                                      type: integer
                                      format: int32
                                    optional:
                                      type: boolean
                                projected:
                                  type: object
                                  required: [sources]
                                  properties:
                                    defaultMode:
                                      type: integer
                                      format: int32
                                    sources:
                                      type: array
                                      maxItems: 16
                                      items:
                                        type: object
                                        properties:
                                          secret:
                                            type: object
                                            required: [name]
                                            properties:
                                              name:
                                                type: string
                                              items:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: object
                                                  required: [key, path]
                                                  properties:
                                                    key:
                                                      type: string
                                                    path:
                                                      type: string
                                                    mode:
                                                      type: integer
                                                      format: int32
                                              defaultMode:
                                                type: integer
                                                format: int32
                                              optional:
                                                type: boolean
                                          configMap:
                                            type: object
                                            required: [name]
                                            properties:
                                              name:
                                                type: string
                                              items:
                                                type: array
                                                maxItems: 64
                                                items:
                                                  type: object
                                                  required: [key, path]
                                                  properties:
                                                    key:
                                                      type: string
                                                    path:
                                                      type: string
                                                    mode:
                                                      type: integer
                                                      format: int32
                                              defaultMode:
                                                type: integer
                                                format: int32
                                              optional:
                                                type: boolean
                                          serviceAccountToken:
                                            type: object
                                            required: [path]
                                            properties:
                                              path:
                                                type: string
                                              audience:
                                                type: string
                                              expirationSeconds:
                                                type: integer
                                                format: int64
                                emptyDir:
                                  type: object
                                  properties:
                                    medium:
                                      type: string
                                    sizeLimit:
                                      pattern: >-
                                        ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                      x-kubernetes-preserve-unknown-fields: true
                                persistentVolumeClaim:
                                  type: object
                                  required: [claimName]
                                  properties:
                                    claimName:
                                      type: string
                                    readOnly:
                                      type: boolean
                                csi:
                                  type: object
                                  required: [driver]
                                  properties:
                                    driver:
                                      type: string
                                    readOnly:
                                      type: boolean
                                    fsType:
                                      type: string
                                    volumeAttributes:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    nodePublishSecretRef:
                                      type: object
                                      required: [name]
                                      properties:
                                        name:
                                          type: string
                                image:
                                  type: object
                                  required: [reference]
                                  properties:
                                    reference:
                                      type: string
                                    pullPolicy:
                                      type: string
                                hostPath:
                                  type: object
                                  properties:
                                    path:
                                      type: string
                                    type:
                                      type: string
                          configuration:
                            type: object
                            properties:
                              plugin:
                                type: object
                                properties:
                                  autoDownload:
                                    type: boolean
                                  autoRegister:
                                    type: boolean
                                  directory:
                                    type: string
                                    maxLength: 1024
                                  downloadBehavior:
                                    type: string
                                    enum: [standard, direct, fail, continue]
                                  filePermissions:
                                    type: string
                                  fileUID:
                                    type: integer
                                    format: int64
                          audit:
                            type: array
                            maxItems: 32
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys: [path]
                            items:
                              type: object
                              required: [path, type]
                              x-kubernetes-validations:
                              - rule: >-
                                  self.type == 'file' || !has(self.fileOptions) || (oldSelf.hasValue() && self ==
                                  oldSelf.value())
                                optionalOldSelf: true
                                message: only a device of type file takes fileOptions; change type or remove the block
                                fieldPath: .fileOptions
                              - rule: >-
                                  self.type == 'http' || !has(self.httpOptions) || (oldSelf.hasValue() && self ==
                                  oldSelf.value())
                                optionalOldSelf: true
                                message: only a device of type http takes httpOptions; change type or remove the block
                                fieldPath: .httpOptions
                              - rule: >-
                                  self.type == 'syslog' || !has(self.syslogOptions) || (oldSelf.hasValue() && self
                                  == oldSelf.value())
                                optionalOldSelf: true
                                message: only a device of type syslog takes syslogOptions; change type or remove the
                                  block
                                fieldPath: .syslogOptions
                              - rule: >-
                                  self.type == 'socket' || !has(self.socketOptions) || (oldSelf.hasValue() && self
                                  == oldSelf.value())
                                optionalOldSelf: true
                                message: only a device of type socket takes socketOptions; change type or remove the
                                  block
                                fieldPath: .socketOptions
                              properties:
                                path:
                                  type: string
                                  minLength: 1
                                  maxLength: 256
                                type:
                                  type: string
                                  enum: [file, syslog, socket, http]
                                description:
                                  type: string
                                fileOptions:
                                  type: object
                                  required: [filePath]
                                  properties:
                                    filePath:
                                      type: string
                                      minLength: 1
                                    mode:
                                      type: string
                                httpOptions:
                                  type: object
                                  required: [uri]
                                  properties:
                                    uri:
                                      type: string
                                      minLength: 1
                                    headers:
                                      type: object
                                      additionalProperties:
                                        nullable: true
                                        x-kubernetes-preserve-unknown-fields: true
                                    headersFrom:
                                      type: array
                                      maxItems: 8
                                      x-kubernetes-list-type: map
                                      x-kubernetes-list-map-keys: [name]
                                      items:
                                        type: object
                                        required: [name, secretKeyRef]
                                        properties:
                                          name:
                                            type: string
                                            minLength: 1
                                            maxLength: 128
                                          secretKeyRef:
                                            type: object
                                            required: [name, key]
                                            properties:
                                              name:
                                                type: string
                                                minLength: 1
                                                maxLength: 253
                                              key:
                                                type: string
                                                minLength: 1
                                                maxLength: 253
                                socketOptions:
                                  type: object
                                  properties:
                                    address:
                                      type: string
                                    socketType:
                                      type: string
                                    writeTimeout:
                                      type: string
                                      pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                                      maxLength: 64
                                      x-kubernetes-validations:
                                      - rule: >-
                                          self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                                          && self == oldSelf.value())
                                        optionalOldSelf: true
                                        message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts
                                          seconds
                                syslogOptions:
                                  type: object
                                  properties:
                                    facility:
                                      type: string
                                    tag:
                                      type: string
                                options:
                                  type: object
                                  additionalProperties:
                                    nullable: true
                                    x-kubernetes-preserve-unknown-fields: true
                          formerAuditFiles:
                            type: array
                            items:
                              type: string
                          plugins:
                            type: array
                            maxItems: 16
                            x-kubernetes-validations:
                            - rule: >-
                                self.all(p, (has(p.image) && p.image != '') || (has(p.command) && p.command != ''))
                                || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: each plugin needs image or command to say where its binary is
                            items:
                              type: object
                              required: [name, type]
                              properties:
                                type:
                                  type: string
                                  minLength: 1
                                  maxLength: 64
                                name:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                image:
                                  type: string
                                  maxLength: 1024
                                command:
                                  type: string
                                  maxLength: 4096
                                version:
                                  type: string
                                  minLength: 1
                                  maxLength: 128
                                binaryName:
                                  type: string
                                  minLength: 1
                                  maxLength: 253
                                sha256sum:
                                  type: string
                                  pattern: ^[0-9a-fA-F]{64}$
                                  minLength: 64
                                  maxLength: 64
                                args:
                                  type: array
                                  items:
                                    type: string
                                env:
                                  type: array
                                  items:
                                    type: string
                          resources:
                            type: object
                            properties:
                              requests:
                                type: object
                                additionalProperties:
                                  pattern: >-
                                    ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-preserve-unknown-fields: true
                              limits:
                                type: object
                                additionalProperties:
                                  pattern: >-
                                    ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-preserve-unknown-fields: true
                              claims:
                                type: array
                                x-kubernetes-list-type: map
                                x-kubernetes-list-map-keys: [name]
                                items:
                                  type: object
                                  required: [name]
                                  properties:
                                    name:
                                      type: string
                                    request:
                                      type: string
                          jobResources:
                            type: object
                            properties:
                              requests:
                                type: object
                                additionalProperties:
                                  pattern: >-
                                    ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-preserve-unknown-fields: true
                              limits:
                                type: object
                                additionalProperties:
                                  pattern: >-
                                    ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                                  x-kubernetes-preserve-unknown-fields: true
                          initContainer:
                            type: object
                            x-kubernetes-validations:
                            - rule: '!has(self.enabled) || self.enabled || (oldSelf.hasValue() && self == oldSelf.value())'
                              optionalOldSelf: true
                              message: 'cannot be false: pods without the init container have no configuration; remove
                                the field'
                              fieldPath: .enabled
                            properties:
                              enabled:
                                type: boolean
                                default: true
                              image:
                                type: string
                                maxLength: 1024
                          imagePullSecrets:
                            type: array
                            maxItems: 2
                            items:
                              type: object
                              x-kubernetes-map-type: atomic
                              properties:
                                name:
                                  type: string
                                  default: ''
                      credentialsSecretRef:
                        description: Secret in that namespace with credentials for the object store of backup.target.
                        type: object
                        x-kubernetes-map-type: atomic
                        properties:
                          name:
                            description: Name of the Secret; empty counts as absent.
                            type: string
                            default: ''
                          namespace:
                            description: Has no effect; the Secret is in the namespace of this object.
                            type: string
                      serviceAccountName:
                        description: >-
                          Existing ServiceAccount in that namespace that reads the snapshot, for example snapshot-reader.
                          With it the test takes no Secret and no cloud identity from backup.target.
                        type: string
                        maxLength: 253
                      roleArn:
                        description: >-
                          Role that the test assumes with the token of serviceAccountName, for example arn:aws:iam::123456789012:role/openbao-reader;
                          only for s3.
                        type: string
                        maxLength: 2048
                      workloadIdentity:
                        description: Cloud identity of the test; needs serviceAccountName.
                        type: object
                        properties:
                          serviceAccountAnnotations:
                            description: Annotations that the ServiceAccount has; the operator does not put them there.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                          podLabels:
                            description: Labels added to the pod of the Job; labels of the operator win.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                      isolation:
                        description: >-
                          A restored copy revokes leases and rotates passwords of the original if it can reach their
                          systems. So a Disposable cluster gets no snapshot until its pod has shown that it is isolated.
                        type: object
                        properties:
                          acceptRisk:
                            description: >-
                              true restores without that proof. The copy may then drop database users and change passwords
                              that the original still uses.
                            type: boolean
                          kmsCIDRs:
                            description: >-
                              Networks that the copy may reach where its seal would open a port to every address,
                              for example 10.0.8.0/28 for a private KMS endpoint. Such a seal needs them.
                            type: array
                            maxItems: 64
                            items:
                              description: An address, or a network of /8 or smaller.
                              type: string
                              maxLength: 43
                      scratchVolume:
                        description: >-
                          The Job keeps the snapshot on a PVC of the size that it needs, which is deleted with its
                          pod; absent uses the node's ephemeral storage.
                        type: object
                        properties:
                          storageClassName:
                            description: StorageClass of that PVC, for example standard; absent means the default
                              class.
                            type: string
                      cleanupAfterSeconds:
                        description: >-
                          Seconds the new cluster is kept for inspection after a good test, at most 86400; absent
                          deletes it at once.
                        type: integer
                        format: int32
                        minimum: 0
                        maximum: 86400
              restore:
                description: Sign-in of restores.
                type: object
                properties:
                  jwtAuthRole:
                    description: >-
                      JWT role that self-initialisation makes for restores; absent means openbao-operator-restore.
                    type: string
                    maxLength: 256
              moveFrom:
                description: >-
                  OpenBao servers elsewhere whose data this cluster takes over while they run. The new servers join
                  them, get all data, then the votes and the lead; the old ones leave when a person says so. Read
                  until the cluster has its data, and without effect afterwards.
                type: object
                required: [addresses, tokenSecretRef]
                properties:
                  addresses:
                    description: >-
                      API address of each old server, for example https://openbao-0.openbao-internal.vault.svc:8200,
                      with the host that Raft lists it under.
                    type: array
                    minItems: 1
                    maxItems: 16
                    x-kubernetes-list-type: atomic
                    items:
                      description: Address of one server.
                      type: string
                      minLength: 8
                      maxLength: 512
                  caSecretRef:
                    description: >-
                      Secret in the same namespace whose key ca.crt holds the CA of the old servers' certificates;
                      absent for addresses with http.
                    type: object
                    x-kubernetes-map-type: atomic
                    required: [name]
                    properties:
                      name:
                        description: Name of the Secret.
                        type: string
                        minLength: 1
                        maxLength: 253
                  tokenSecretRef:
                    description: >-
                      Secret in the same namespace whose key token holds a token of an administrator of the old servers.
                      It is needed until the move is over; delete it then, and revoke the token.
                    type: object
                    x-kubernetes-map-type: atomic
                    required: [name]
                    properties:
                      name:
                        description: Name of the Secret.
                        type: string
                        minLength: 1
                        maxLength: 253
                  unsealKeysSecretRef:
                    description: >-
                      Secret in the same namespace with as many unseal keys as it takes to open an old server, one
                      under each key. Only where people unseal the old servers by hand (Shamir). The operator opens
                      the new servers with them, and keeps them nowhere; delete the Secret when the move is over.
                    type: object
                    x-kubernetes-map-type: atomic
                    required: [name]
                    properties:
                      name:
                        description: Name of the Secret.
                        type: string
                        minLength: 1
                        maxLength: 253
              standby:
                description: >-
                  Pairs this cluster with an OpenBaoCluster elsewhere. Both name each other. The servers of one vote
                  and lead; those of the other follow without votes. status.standby says which is which.
                type: object
                required: [peer]
                properties:
                  peer:
                    type: object
                    required: [name]
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 63
                      namespace:
                        type: string
                        maxLength: 63
                      cidrs:
                        type: array
                        maxItems: 32
                        x-kubernetes-list-type: atomic
                        items:
                          type: string
                          maxLength: 64
                      caSecretRef:
                        type: object
                        x-kubernetes-map-type: atomic
                        required: [name]
                        properties:
                          name:
                            type: string
                            minLength: 1
                            maxLength: 253
                  startAs:
                    type: string
                    enum: [Standby, Primary]
                  tokenSecretRef:
                    type: object
                    x-kubernetes-map-type: atomic
                    required: [name]
                    properties:
                      name:
                        type: string
                        minLength: 1
                        maxLength: 253
                  maxLagSeconds:
                    type: integer
                    format: int32
                    minimum: 1
              restoreFrom:
                description: >-
                  Backups of a former cluster that this cluster starts from. It has an effect only while the cluster
                  has no data, so it may stay in the manifest.
                type: object
                required: [cluster]
                properties:
                  cluster:
                    type: string
                    minLength: 1
                    maxLength: 253
                  namespace:
                    type: string
                    maxLength: 63
                  peer:
                    type: object
                    required: [cluster]
                    properties:
                      cluster:
                        type: string
                        minLength: 1
                        maxLength: 253
                      namespace:
                        type: string
                        maxLength: 63
                  ignoreNewer:
                    type: string
                    maxLength: 1024
                  snapshot:
                    type: string
                    maxLength: 1024
                  target:
                    type: object
                    required: [bucket]
                    x-kubernetes-validations:
                    - rule: >-
                        self.provider != 's3' || (has(self.endpoint) && self.endpoint != '') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: provider s3 needs endpoint, for example https://s3.eu-central-1.amazonaws.com
                      fieldPath: .endpoint
                    - rule: >-
                        self.provider == 'gcs' || !has(self.gcs) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: the block gcs belongs to provider gcs; remove it or change provider
                      fieldPath: .gcs
                    - rule: >-
                        self.provider == 'azure' || !has(self.azure) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: the block azure belongs to provider azure; remove it or change provider
                      fieldPath: .azure
                    - rule: >-
                        self.provider == 's3' || !has(self.objectLock) || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: only provider s3 takes objectLock; set a retention policy on the bucket instead
                      fieldPath: .objectLock
                    - rule: >-
                        self.provider == 's3' || !has(self.roleArn) || self.roleArn == '' || (oldSelf.hasValue() &&
                        self == oldSelf.value())
                      optionalOldSelf: true
                      message: only provider s3 takes roleArn; use workloadIdentity
                      fieldPath: .roleArn
                    properties:
                      provider:
                        type: string
                        default: s3
                        enum: [s3, gcs, azure]
                      bucket:
                        type: string
                        minLength: 1
                        maxLength: 255
                      endpoint:
                        type: string
                        maxLength: 2048
                      pathPrefix:
                        type: string
                        maxLength: 1024
                      credentialsSecretRef:
                        type: object
                        x-kubernetes-map-type: atomic
                        properties:
                          name:
                            type: string
                            default: ''
                          namespace:
                            type: string
                      workloadIdentity:
                        type: object
                        properties:
                          serviceAccountAnnotations:
                            type: object
                            additionalProperties:
                              type: string
                          podLabels:
                            type: object
                            additionalProperties:
                              type: string
                      region:
                        type: string
                        default: us-east-1
                        maxLength: 64
                      roleArn:
                        type: string
                        maxLength: 2048
                      s3:
                        type: object
                        properties:
                          region:
                            type: string
                            maxLength: 64
                          usePathStyle:
                            type: boolean
                          roleArn:
                            type: string
                            maxLength: 2048
                      usePathStyle:
                        type: boolean
                        default: false
                      storageClass:
                        type: string
                        maxLength: 64
                      encryptionKey:
                        type: string
                        maxLength: 2048
                      objectLock:
                        type: object
                        required: [retainFor]
                        properties:
                          mode:
                            type: string
                            default: Governance
                            enum: [Governance, Compliance]
                          retainFor:
                            type: string
                            minLength: 1
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration of numbers with the units h, m or s, for example 30s, 5m
                                or 720h
                      httpsProxy:
                        type: string
                        maxLength: 2048
                      gcs:
                        type: object
                        properties:
                          project:
                            type: string
                          workloadIdentityProvider:
                            type: string
                            maxLength: 512
                          serviceAccount:
                            type: string
                            maxLength: 256
                      azure:
                        type: object
                        properties:
                          storageAccount:
                            type: string
                            minLength: 1
                            maxLength: 64
                          container:
                            type: string
                            maxLength: 255
                          clientID:
                            type: string
                            maxLength: 64
                          tenantID:
                            type: string
                            maxLength: 64
                      partSize:
                        type: integer
                        format: int64
                        default: 10485760
                        minimum: 5242880
                      concurrency:
                        type: integer
                        format: int32
                        default: 3
                        minimum: 1
                        maximum: 10
                      insecureSkipVerify:
                        type: boolean
                  maxSnapshotSizeBytes:
                    type: integer
                    format: int64
                    minimum: 1
                    maximum: 5497558138880
                  scratchVolume:
                    type: object
                    properties:
                      storageClassName:
                        type: string
              maintenance:
                description: Maintenance mode.
                type: object
                properties:
                  enabled:
                    description: >-
                      true marks pods and StatefulSet so that administrators may change or delete them, and allows
                      restarts for grown volumes.
                    type: boolean
                  restartAt:
                    description: Older form of runtime.restartAt, for example 2026-01-15T10:00:00Z.
                    type: string
                    maxLength: 256
              runtime:
                description: Requests about the running servers.
                type: object
                properties:
                  restartAt:
                    description: A new value restarts the servers one by one, for example the time 2026-01-15T10:00:00Z.
                    type: string
                    maxLength: 256
              probes:
                description: How patient Kubernetes is with the servers.
                type: object
                properties:
                  hungLeader:
                    description: >-
                      What becomes of a leader whose disk or audit device hangs; absent means Kill, so that another
                      server leads. Report only says so. An edit restarts no server.
                    type: string
                    enum: [Kill, Report]
                  startup:
                    description: While a server starts.
                    type: object
                    properties:
                      failureThreshold:
                        description: >-
                          Times 5 seconds for a server to start before it is killed, for example 240 for a large store;
                          absent means 60, which is 5 minutes.
                        type: integer
                        format: int32
                        minimum: 60
                        maximum: 720
              paused:
                description: true stops all work on this cluster apart from its deletion; what runs goes on running.
                type: boolean
              breakGlassAck:
                description: Copy of status.breakGlass.nonce that lets the operator go on after it stopped for safety.
                type: string
                maxLength: 256
              deletionPolicy:
                description: >-
                  What survives when this object is deleted: Retain (as if absent) keeps volumes and the unseal key,
                  DeletePVCs and DeleteAll delete them. Snapshots in the object store always stay.
                type: string
                enum: [Retain, DeletePVCs, DeleteAll]
              service:
                description: >-
                  Service <cluster>-public for clients; absent means that it exists only for ingress, gateway or tls.publicSecretName.
                type: object
                properties:
                  type:
                    description: Type of the Service; absent means ClusterIP.
                    type: string
                    enum: [ClusterIP, NodePort, LoadBalancer]
                  target:
                    description: >-
                      All (as if absent) leads to every ready server, whose reads may lag a moment; Active to the
                      leader alone.
                    type: string
                    enum: [All, Active]
                  port:
                    description: Port of the Service, for example 443; absent means 8200.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                  nodePort:
                    description: >-
                      Port on the nodes, for example 30820, with type NodePort or LoadBalancer; absent lets Kubernetes
                      choose.
                    type: integer
                    format: int32
                    minimum: 1
                    maximum: 65535
                  loadBalancerIP:
                    description: >-
                      Address that the load balancer is asked for, for example 192.0.2.20; absent lets it choose.
                    type: string
                    maxLength: 64
                  loadBalancerClass:
                    description: >-
                      Implementation of the load balancer, for example service.k8s.aws/nlb; Kubernetes does not let
                      it change later.
                    type: string
                    maxLength: 253
                  loadBalancerSourceRanges:
                    description: >-
                      Networks that may use the load balancer, for example [198.51.100.0/24]; the network policy admits
                      them, too.
                    type: array
                    maxItems: 256
                    items:
                      description: One range in CIDR form.
                      type: string
                      maxLength: 64
                  externalTrafficPolicy:
                    description: >-
                      Local keeps the addresses of clients; with Cluster (as if absent) the servers see those of nodes.
                    type: string
                    enum: [Cluster, Local]
                  labels:
                    description: Labels of the Service; those of the operator are refused.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  ipFamilyPolicy:
                    description: >-
                      Whether the Service has addresses of one IP family or of both; absent means the cluster's default.
                    type: string
                    enum: [SingleStack, PreferDualStack, RequireDualStack]
                  ipFamilies:
                    description: IP families of the Service, the first one first, for example [IPv6, IPv4].
                    type: array
                    maxItems: 2
                    items:
                      description: One IP family.
                      type: string
                      enum: [IPv4, IPv6]
                  annotations:
                    description: Annotations of the Service.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
              ingress:
                description: Ingress in front of the Service.
                type: object
                x-kubernetes-validations:
                - rule: >-
                    !(has(self.enabled) && self.enabled) || (has(self.host) && self.host.size() > 0) || (oldSelf.hasValue()
                    && self == oldSelf.value())
                  optionalOldSelf: true
                  message: host is needed while the Ingress is enabled, for example bao.example.com
                  fieldPath: .host
                properties:
                  enabled:
                    description: true creates the Ingress.
                    type: boolean
                  host:
                    description: >-
                      Host name, for example bao.example.com; needed while enabled is true. It is added to the server
                      certificate.
                    type: string
                    maxLength: 253
                  path:
                    description: Path that is routed to OpenBao; absent means /.
                    type: string
                    maxLength: 1024
                  pathType:
                    description: How path is compared; the default is Prefix.
                    type: string
                    default: Prefix
                    enum: [Prefix, Exact, ImplementationSpecific]
                  className:
                    description: IngressClass, for example nginx; absent means the default class.
                    type: string
                    maxLength: 253
                  certificate:
                    description: >-
                      What the Ingress serves: Secret (as if absent) the one in tlsSecretName, ControllerDefault the
                      controller's own certificate, None no TLS.
                    type: string
                    enum: [Secret, ControllerDefault, None]
                  tlsSecretName:
                    description: >-
                      Secret with the certificate that the Ingress serves; absent means that of tls.publicSecretName,
                      or else <cluster>-tls-server.
                    type: string
                    maxLength: 253
                  annotations:
                    description: Annotations of the Ingress.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  labels:
                    description: Labels of the Ingress; those of the operator are refused.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  readinessMode:
                    description: >-
                      When the Ingress counts as ready: LoadBalancerPublished (the default) once it has an address,
                      Created at once.
                    type: string
                    default: LoadBalancerPublished
                    enum: [LoadBalancerPublished, Created]
              gateway:
                description: Route of the Gateway API in front of the Service.
                type: object
                required: [enabled]
                x-kubernetes-validations:
                - rule: >-
                    !self.enabled || (has(self.hostname) && self.hostname.size() > 0) || (oldSelf.hasValue() && self
                    == oldSelf.value())
                  optionalOldSelf: true
                  message: hostname is needed while the route is enabled, for example bao.example.com
                  fieldPath: .hostname
                - rule: >-
                    !self.enabled || (has(self.gatewayRef) && has(self.gatewayRef.name) && self.gatewayRef.name.size()
                    > 0) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: 'gatewayRef.name is needed while the route is enabled: the Gateway that carries it'
                  fieldPath: .gatewayRef
                properties:
                  enabled:
                    description: true creates an HTTPRoute, or a TLSRoute with tlsPassthrough.
                    type: boolean
                  gatewayRef:
                    description: Gateway that carries the route; needed while enabled is true. It must exist.
                    type: object
                    properties:
                      name:
                        description: Name of the Gateway.
                        type: string
                        maxLength: 253
                      namespace:
                        description: Namespace of the Gateway; absent means that of the cluster.
                        type: string
                        maxLength: 63
                  hostname:
                    description: >-
                      Host name of the route, for example bao.example.com; needed while enabled is true. It is added
                      to the server certificate.
                    type: string
                    maxLength: 253
                  listenerName:
                    description: Listener of the Gateway to attach to; absent means any that fits.
                    type: string
                    maxLength: 253
                  path:
                    description: Path prefix that is routed to OpenBao; absent means /.
                    type: string
                    maxLength: 1024
                  annotations:
                    description: Annotations of the route.
                    type: object
                    additionalProperties:
                      description: Value of this key.
                      type: string
                  tlsPassthrough:
                    description: true passes TLS through to OpenBao; absent ends it at the Gateway.
                    type: boolean
                  backendTLS:
                    description: TLS between Gateway and OpenBao, without tlsPassthrough.
                    type: object
                    properties:
                      enabled:
                        description: true (the default) creates a BackendTLSPolicy.
                        type: boolean
                        default: true
                      hostname:
                        description: >-
                          Name to expect in the server certificate; absent means <cluster>-public.<namespace>.svc,
                          or with tls.publicSecretName the route's hostname.
                        type: string
                        maxLength: 253
              network:
                description: What the NetworkPolicies need to know.
                type: object
                properties:
                  policy:
                    description: >-
                      Enabled (as if absent) refuses what these fields do not allow, in both directions. IngressOnly
                      leaves egress open or to your own policies, and Disabled creates no NetworkPolicy. Restored
                      copies always have Enabled.
                    type: string
                    enum: [Enabled, IngressOnly, Disabled]
                  apiServerEgress:
                    description: A further policy that lets the pods reach the Kubernetes API; absent means none.
                    type: object
                    required: [mode]
                    properties:
                      mode:
                        description: >-
                          Cilium makes a CiliumNetworkPolicy, because Cilium does not know the API server by its addresses.
                        type: string
                        enum: [Cilium]
                      port:
                        description: >-
                          Port of the API server behind its Service, for example 443 on EKS and AKS; the default is
                          6443.
                        type: integer
                        format: int32
                        default: 6443
                        minimum: 1
                        maximum: 65535
                  httpsProxy:
                    description: >-
                      Proxy through which the servers reach names outside of the cluster, such as a KMS, for example
                      http://proxy.example.com:3128; absent means none. A change restarts the servers.
                    type: string
                    maxLength: 2048
                  noProxy:
                    description: >-
                      Further names that the servers reach directly, for example [kms.example.com]. Addresses and
                      names of Services never go through the proxy.
                    type: array
                    maxItems: 64
                    items:
                      description: One name, with all names below it.
                      type: string
                      maxLength: 253
                  apiServerCIDR:
                    description: >-
                      Address range of the Kubernetes API, for example 10.43.0.1/32; absent means the address that
                      pods are given.
                    type: string
                    maxLength: 64
                  apiServerEndpointIPs:
                    description: >-
                      Addresses of API servers behind the Service, reached on port 6443, for example ["192.168.166.2"];
                      some network plugins need them.
                    type: array
                    maxItems: 64
                    items:
                      description: One IP address.
                      type: string
                      maxLength: 64
                  dnsNamespace:
                    description: Namespace of the DNS pods; the default is kube-system.
                    type: string
                    default: kube-system
                    maxLength: 63
                  dnsEndpointIPs:
                    description: Addresses of DNS servers that are not pods, for example ["169.254.20.10"].
                    type: array
                    maxItems: 64
                    items:
                      description: One IP address.
                      type: string
                      maxLength: 64
                  egressRules:
                    description: Further egress rules of NetworkPolicy, for example to the seal or the object store.
                    type: array
                    maxItems: 128
                    items:
                      description: One egress rule.
                      type: object
                      properties:
                        to:
                          description: Destinations; absent or empty means everywhere.
                          type: array
                          items:
                            description: One destination.
                            type: object
                            properties:
                              podSelector:
                                description: >-
                                  Pods; in the namespaces of namespaceSelector, or in the own namespace without it.
                                  An empty selector means all pods.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that must all be present with exactly these values.
                                    type: object
                                    additionalProperties:
                                      description: Required value of this label.
                                      type: string
                                  matchExpressions:
                                    description: Conditions on labels that must all hold.
                                    type: array
                                    items:
                                      description: One condition on a label.
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key:
                                          description: Label key the condition is about.
                                          type: string
                                        operator:
                                          description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                          type: string
                                        values:
                                          description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                          type: array
                                          items:
                                            description: One label value.
                                            type: string
                              namespaceSelector:
                                description: Namespaces whose pods are meant; an empty selector means all namespaces.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that must all be present with exactly these values.
                                    type: object
                                    additionalProperties:
                                      description: Required value of this label.
                                      type: string
                                  matchExpressions:
                                    description: Conditions on labels that must all hold.
                                    type: array
                                    items:
                                      description: One condition on a label.
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key:
                                          description: Label key the condition is about.
                                          type: string
                                        operator:
                                          description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                          type: string
                                        values:
                                          description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                          type: array
                                          items:
                                            description: One label value.
                                            type: string
                              ipBlock:
                                description: Address range; excludes both selectors.
                                type: object
                                required: [cidr]
                                properties:
                                  cidr:
                                    description: Range in CIDR form, for example 192.0.2.0/24 or 2001:db8::/64.
                                    type: string
                                  except:
                                    description: Ranges inside cidr that are left out.
                                    type: array
                                    items:
                                      description: One range in CIDR form.
                                      type: string
                        ports:
                          description: Destination ports; absent or empty means all.
                          type: array
                          items:
                            description: One port or range of ports.
                            type: object
                            properties:
                              port:
                                description: Port number, or the name of a container port; absent means all ports.
                                anyOf:
                                - type: integer
                                - type: string
                                x-kubernetes-int-or-string: true
                              endPort:
                                description: Last port of a range that starts at port, for example 32767; needs port
                                  as a number.
                                type: integer
                                format: int32
                              protocol:
                                description: TCP, UDP or SCTP; absent means TCP.
                                type: string
                  ingressRules:
                    description: Further ingress rules of NetworkPolicy.
                    type: array
                    maxItems: 128
                    items:
                      description: One ingress rule.
                      type: object
                      properties:
                        from:
                          description: Sources; absent or empty means everywhere.
                          type: array
                          items:
                            description: One source.
                            type: object
                            properties:
                              podSelector:
                                description: >-
                                  Pods; in the namespaces of namespaceSelector, or in the own namespace without it.
                                  An empty selector means all pods.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that must all be present with exactly these values.
                                    type: object
                                    additionalProperties:
                                      description: Required value of this label.
                                      type: string
                                  matchExpressions:
                                    description: Conditions on labels that must all hold.
                                    type: array
                                    items:
                                      description: One condition on a label.
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key:
                                          description: Label key the condition is about.
                                          type: string
                                        operator:
                                          description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                          type: string
                                        values:
                                          description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                          type: array
                                          items:
                                            description: One label value.
                                            type: string
                              namespaceSelector:
                                description: Namespaces whose pods are meant; an empty selector means all namespaces.
                                type: object
                                x-kubernetes-map-type: atomic
                                properties:
                                  matchLabels:
                                    description: Labels that must all be present with exactly these values.
                                    type: object
                                    additionalProperties:
                                      description: Required value of this label.
                                      type: string
                                  matchExpressions:
                                    description: Conditions on labels that must all hold.
                                    type: array
                                    items:
                                      description: One condition on a label.
                                      type: object
                                      required: [key, operator]
                                      properties:
                                        key:
                                          description: Label key the condition is about.
                                          type: string
                                        operator:
                                          description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                          type: string
                                        values:
                                          description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                          type: array
                                          items:
                                            description: One label value.
                                            type: string
                              ipBlock:
                                description: Address range; excludes both selectors.
                                type: object
                                required: [cidr]
                                properties:
                                  cidr:
                                    description: Range in CIDR form, for example 192.0.2.0/24 or 2001:db8::/64.
                                    type: string
                                  except:
                                    description: Ranges inside cidr that are left out.
                                    type: array
                                    items:
                                      description: One range in CIDR form.
                                      type: string
                        ports:
                          description: Ports of the OpenBao pods; absent or empty means all.
                          type: array
                          items:
                            description: One port or range of ports.
                            type: object
                            properties:
                              port:
                                description: Port number, or the name of a container port; absent means all ports.
                                anyOf:
                                - type: integer
                                - type: string
                                x-kubernetes-int-or-string: true
                              endPort:
                                description: Last port of a range that starts at port, for example 32767; needs port
                                  as a number.
                                type: integer
                                format: int32
                              protocol:
                                description: TCP, UDP or SCTP; absent means TCP.
                                type: string
                  trustedIngressPeers:
                    description: >-
                      Peers of NetworkPolicy that may reach port 8200, for example the namespace of the ingress controller.
                    type: array
                    maxItems: 128
                    items:
                      description: One peer.
                      type: object
                      properties:
                        podSelector:
                          description: >-
                            Pods; in the namespaces of namespaceSelector, or in the own namespace without it. An empty
                            selector means all pods.
                          type: object
                          x-kubernetes-map-type: atomic
                          properties:
                            matchLabels:
                              description: Labels that must all be present with exactly these values.
                              type: object
                              additionalProperties:
                                description: Required value of this label.
                                type: string
                            matchExpressions:
                              description: Conditions on labels that must all hold.
                              type: array
                              items:
                                description: One condition on a label.
                                type: object
                                required: [key, operator]
                                properties:
                                  key:
                                    description: Label key the condition is about.
                                    type: string
                                  operator:
                                    description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                    type: string
                                  values:
                                    description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                    type: array
                                    items:
                                      description: One label value.
                                      type: string
                        namespaceSelector:
                          description: Namespaces whose pods are meant; an empty selector means all namespaces.
                          type: object
                          x-kubernetes-map-type: atomic
                          properties:
                            matchLabels:
                              description: Labels that must all be present with exactly these values.
                              type: object
                              additionalProperties:
                                description: Required value of this label.
                                type: string
                            matchExpressions:
                              description: Conditions on labels that must all hold.
                              type: array
                              items:
                                description: One condition on a label.
                                type: object
                                required: [key, operator]
                                properties:
                                  key:
                                    description: Label key the condition is about.
                                    type: string
                                  operator:
                                    description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                                    type: string
                                  values:
                                    description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                                    type: array
                                    items:
                                      description: One label value.
                                      type: string
                        ipBlock:
                          description: Address range; excludes both selectors.
                          type: object
                          required: [cidr]
                          properties:
                            cidr:
                              description: Range in CIDR form, for example 192.0.2.0/24 or 2001:db8::/64.
                              type: string
                            except:
                              description: Ranges inside cidr that are left out.
                              type: array
                              items:
                                description: One range in CIDR form.
                                type: string
              clientConfig:
                description: >-
                  ConfigMap <cluster>-connection, which always exists and has the keys ca.crt and address for clients.
                type: object
                properties:
                  namespaceSelector:
                    description: >-
                      Namespaces that get a copy of it, named <cluster>-connection.<namespace of the cluster>; an
                      empty selector means all, absent none. It opens no network policy.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      matchLabels:
                        description: Labels that must all be present with exactly these values.
                        type: object
                        additionalProperties:
                          description: Required value of this label.
                          type: string
                      matchExpressions:
                        description: Conditions on labels that must all hold.
                        type: array
                        items:
                          description: One condition on a label.
                          type: object
                          required: [key, operator]
                          properties:
                            key:
                              description: Label key the condition is about.
                              type: string
                            operator:
                              description: 'How the label is compared: In, NotIn, Exists or DoesNotExist.'
                              type: string
                            values:
                              description: Values for In and NotIn; leave empty for Exists and DoesNotExist.
                              type: array
                              items:
                                description: One label value.
                                type: string
              management:
                description: >-
                  Lets OpenBaoConfigurations and OpenBaoAccesses configure this cluster, through a login that equals
                  an administrator's; absent means the operator neither creates nor uses that login.
                type: object
                required: [enabled]
                properties:
                  enabled:
                    type: boolean
                  access:
                    type: object
                    properties:
                      namespaces:
                        type: array
                        items:
                          type: string
                      namespaceSelector:
                        type: object
                        x-kubernetes-map-type: atomic
                        properties:
                          matchLabels:
                            type: object
                            additionalProperties:
                              type: string
                          matchExpressions:
                            type: array
                            items:
                              type: object
                              required: [key, operator]
                              properties:
                                key:
                                  type: string
                                operator:
                                  type: string
                                values:
                                  type: array
                                  items:
                                    type: string
                      prefix:
                        type: string
                        maxLength: 128
                        pattern: ^([\w-][\w.-]*/)*([\w-][\w.-]*)?\{namespace\}[\w.-]*/([\w-][\w.-]*/)*$
                      audience:
                        type: string
                        maxLength: 253
                      externalSecretsNamespace:
                        type: string
                        maxLength: 63
                        pattern: ^[a-z0-9]([-a-z0-9]*[a-z0-9])?$
              observability:
                description: Metrics.
                type: object
                properties:
                  metrics:
                    description: Prometheus metrics of the servers.
                    type: object
                    required: [enabled]
                    x-kubernetes-validations:
                    - rule: >-
                        !self.enabled || !has(self.scrapeProfile) || self.scrapeProfile != 'AllNodes' || !has(self.metricsOnlyListener)
                        || !has(self.metricsOnlyListener.enabled) || self.metricsOnlyListener.enabled || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: 'scrapeProfile AllNodes needs the listener; remove enabled: false'
                      fieldPath: .metricsOnlyListener.enabled
                    properties:
                      enabled:
                        description: true makes the servers keep Prometheus metrics; the default is false.
                        type: boolean
                        default: false
                      scrapeProfile:
                        description: >-
                          Active (the default) scrapes the active server, AllNodes scrapes every server through metricsOnlyListener.
                        type: string
                        default: Active
                        enum: [Active, AllNodes]
                      metricsOnlyListener:
                        description: Listener that serves nothing but metrics.
                        type: object
                        properties:
                          enabled:
                            description: true opens the listener; absent means only with scrapeProfile AllNodes.
                            type: boolean
                          port:
                            description: Port of the listener; the default is 8202.
                            type: integer
                            format: int32
                            default: 8202
                            minimum: 1
                            maximum: 65535
                          unauthenticatedMetricsAccess:
                            description: true serves metrics without a token, which standbys need.
                            type: boolean
                      serviceMonitor:
                        description: ServiceMonitor for the Prometheus operator.
                        type: object
                        required: [enabled]
                        properties:
                          enabled:
                            description: true (the default) creates it while metrics are on.
                            type: boolean
                            default: true
                          interval:
                            description: Time between scrapes; the default is 30s.
                            type: string
                            default: 30s
                            pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration of numbers with the units h, m or s, for example 30s, 5m
                                or 720h
                          scrapeTimeout:
                            description: Longest time of one scrape, cut to the interval; the default is 10s.
                            type: string
                            default: 10s
                            pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
                            maxLength: 64
                            x-kubernetes-validations:
                            - rule: >-
                                self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$') || (oldSelf.hasValue()
                                && self == oldSelf.value())
                              optionalOldSelf: true
                              message: must be a duration of numbers with the units h, m or s, for example 30s, 5m
                                or 720h
                          labels:
                            description: Labels of the ServiceMonitor, for example those that your Prometheus selects.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                          annotations:
                            description: Annotations of the ServiceMonitor.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                          jobLabel:
                            description: Label of the Service that becomes the label job; absent means app.kubernetes.io/name.
                            type: string
                            maxLength: 317
                          authorization:
                            description: Token for the scrapes.
                            type: object
                            required: [credentialsSecret]
                            properties:
                              type:
                                description: Type of the Authorization header; absent means Bearer.
                                type: string
                              credentialsSecret:
                                description: Secret that holds the token.
                                type: object
                                required: [name]
                                properties:
                                  name:
                                    description: Name of the object.
                                    type: string
                                    maxLength: 253
                                  key:
                                    description: Key in it; absent means token.
                                    type: string
                          tlsConfig:
                            description: How Prometheus verifies the servers; absent means the CA of the cluster.
                            type: object
                            x-kubernetes-validations:
                            - rule: >-
                                !(has(self.caConfigMap) && self.caConfigMap.name != '' && has(self.caSecret) && self.caSecret.name
                                != '') || (oldSelf.hasValue() && self == oldSelf.value())
                              optionalOldSelf: true
                              message: set caConfigMap or caSecret, not both
                              fieldPath: .caSecret
                            properties:
                              serverName:
                                description: Name to expect in the server certificate.
                                type: string
                                maxLength: 253
                              insecureSkipVerify:
                                description: true accepts any certificate; refused for Hardened clusters.
                                type: boolean
                              caConfigMap:
                                description: ConfigMap that holds the CA; excludes caSecret.
                                type: object
                                required: [name]
                                properties:
                                  name:
                                    description: Name of the object.
                                    type: string
                                    maxLength: 253
                                  key:
                                    description: Key in it; absent means ca.crt.
                                    type: string
                              caSecret:
                                description: Secret that holds the CA; excludes caConfigMap.
                                type: object
                                required: [name]
                                properties:
                                  name:
                                    description: Name of the object.
                                    type: string
                                    maxLength: 253
                                  key:
                                    description: Key in it; absent means ca.crt.
                                    type: string
              telemetry:
                description: Telemetry of the server; observability.metrics sets what Prometheus needs.
                type: object
                properties:
                  usageGaugePeriod:
                    description: >-
                      Interval of the costly usage gauges, for example 10m; absent leaves the default of OpenBao.
                    type: string
                    pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                  maximumGaugeCardinality:
                    description: Most label values of one gauge, for example 500; absent leaves the default of OpenBao.
                    type: integer
                    format: int32
                  disableHostname:
                    description: true leaves the host name out of metric names.
                    type: boolean
                  enableHostnameLabel:
                    description: true adds a host label to every metric.
                    type: boolean
                  metricsPrefix:
                    description: First part of metric names; absent leaves the default of OpenBao.
                    type: string
                  leaseMetricsEpsilon:
                    description: >-
                      Width of the buckets of lease expiry, for example 1h; absent leaves the default of OpenBao.
                    type: string
                    pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                  prometheusRetentionTime:
                    description: >-
                      How long Prometheus metrics are kept in memory, for example 24h; absent means 30s with observability.metrics,
                      else the default of OpenBao.
                    type: string
                    pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                    maxLength: 64
                    x-kubernetes-validations:
                    - rule: >-
                        self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                  statsiteAddress:
                    description: Address host:port of a statsite server, for example statsite.example.com:8125.
                    type: string
                  statsdAddress:
                    description: Address host:port of a statsd server, for example statsd.example.com:8125.
                    type: string
                  dogStatsdAddress:
                    description: Address host:port of a DogStatsD server, for example datadog.example.com:8125.
                    type: string
                  dogStatsdTags:
                    description: Tags of all DogStatsD metrics.
                    type: array
                    items:
                      description: One tag.
                      type: string
                  prefixFilter:
                    description: >-
                      Prefixes of metrics that are sent (+) or left out (-), for example ["-vault.route"]; absent
                      leaves none out.
                    type: array
                    maxItems: 64
                    items:
                      description: One prefix, with + or - before it.
                      type: string
                      maxLength: 256
                  filterDefault:
                    description: false sends only the metrics that prefixFilter names with +; absent means true.
                    type: boolean
                  circonusAPIKey:
                    description: API token of Circonus, in clear text.
                    type: string
                  circonusAPIApp:
                    description: Application name of the Circonus API token.
                    type: string
                  circonusAPIURL:
                    description: URL of the Circonus API.
                    type: string
                  circonusSubmissionInterval:
                    description: Interval of submissions to Circonus, for example 10s.
                    type: string
                  circonusCheckID:
                    description: Id of an existing Circonus check.
                    type: string
                  circonusCheckForceMetricActivation:
                    description: '"true" activates metrics that Circonus has switched off.'
                    type: string
                  circonusCheckInstanceID:
                    description: Name of this instance at Circonus.
                    type: string
                  circonusCheckSearchTag:
                    description: Tag by which Circonus finds the check.
                    type: string
                  circonusCheckDisplayName:
                    description: Name of the check in the Circonus interface.
                    type: string
                  circonusCheckTags:
                    description: Further tags of the Circonus check, with commas between.
                    type: string
                  circonusBrokerID:
                    description: Id of the Circonus broker.
                    type: string
                  circonusBrokerSelectTag:
                    description: Tag by which a Circonus broker is chosen.
                    type: string
                  stackdriverProjectID:
                    description: Google Cloud project that receives the metrics.
                    type: string
                  stackdriverLocation:
                    description: Google Cloud or AWS region of the metrics.
                    type: string
                  stackdriverNamespace:
                    description: Identifier that separates several sources in one project.
                    type: string
                  stackdriverDebugLogs:
                    description: true logs what is sent to Google Cloud.
                    type: boolean
              audit:
                description: Audit devices, at most 32.
                type: array
                maxItems: 32
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [path]
                items:
                  description: One audit device.
                  type: object
                  required: [path, type]
                  x-kubernetes-validations:
                  - rule: >-
                      self.type == 'file' || !has(self.fileOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                    optionalOldSelf: true
                    message: only a device of type file takes fileOptions; change type or remove the block
                    fieldPath: .fileOptions
                  - rule: >-
                      self.type == 'http' || !has(self.httpOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                    optionalOldSelf: true
                    message: only a device of type http takes httpOptions; change type or remove the block
                    fieldPath: .httpOptions
                  - rule: >-
                      self.type == 'syslog' || !has(self.syslogOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                    optionalOldSelf: true
                    message: only a device of type syslog takes syslogOptions; change type or remove the block
                    fieldPath: .syslogOptions
                  - rule: >-
                      self.type == 'socket' || !has(self.socketOptions) || (oldSelf.hasValue() && self == oldSelf.value())
                    optionalOldSelf: true
                    message: only a device of type socket takes socketOptions; change type or remove the block
                    fieldPath: .socketOptions
                  properties:
                    path:
                      description: >-
                        Name of the device, unique in the list, for example stdout. Once its settings change, OpenBao
                        lists it with a suffix.
                      type: string
                      minLength: 1
                      maxLength: 256
                    type:
                      description: 'Kind of device: file, syslog, socket or http.'
                      type: string
                      enum: [file, syslog, socket, http]
                    description:
                      description: Free text that OpenBao shows beside the device.
                      type: string
                    fileOptions:
                      description: Settings of a device of type file.
                      type: object
                      required: [filePath]
                      properties:
                        filePath:
                          description: >-
                            File to append to, for example /tmp/audit.log; stdout writes to the container log, discard
                            throws away.
                          type: string
                          minLength: 1
                        mode:
                          description: Octal file mode, for example "0640"; absent means 0600, "0000" leaves the mode
                            alone.
                          type: string
                    httpOptions:
                      description: Settings of a device of type http.
                      type: object
                      required: [uri]
                      properties:
                        uri:
                          description: URL that every record is posted to, for example https://collector.example.com/audit.
                          type: string
                          minLength: 1
                        headers:
                          description: 'Request headers, each with a list of values, for example X-Source: ["openbao"].'
                          type: object
                          additionalProperties:
                            description: Any JSON value.
                            nullable: true
                            x-kubernetes-preserve-unknown-fields: true
                        headersFrom:
                          description: Request headers whose values are in Secrets, at most 8.
                          type: array
                          maxItems: 8
                          x-kubernetes-list-type: map
                          x-kubernetes-list-map-keys: [name]
                          items:
                            description: One header.
                            type: object
                            required: [name, secretKeyRef]
                            properties:
                              name:
                                description: Name of the header, for example Authorization.
                                type: string
                                minLength: 1
                                maxLength: 128
                              secretKeyRef:
                                description: >-
                                  Where its whole value is, without a line break at the end; servers read it when
                                  they start.
                                type: object
                                required: [name, key]
                                properties:
                                  name:
                                    description: Name of a Secret in the same namespace.
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                                  key:
                                    description: Key in that Secret, for example token.
                                    type: string
                                    minLength: 1
                                    maxLength: 253
                    socketOptions:
                      description: Settings of a device of type socket.
                      type: object
                      properties:
                        address:
                          description: >-
                            Where to connect: host:port, or the path of a Unix socket; for example collector.example.com:9090.
                          type: string
                        socketType:
                          description: Network name, for example tcp, udp or unix; absent means tcp.
                          type: string
                        writeTimeout:
                          description: Longest time one write may take, for example 2s (the default); 0 means no limit.
                          type: string
                          pattern: ^([0-9]+|([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$
                          maxLength: 64
                          x-kubernetes-validations:
                          - rule: >-
                              self.matches('^([0-9]+|([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h|d))+)?$') || (oldSelf.hasValue()
                              && self == oldSelf.value())
                            optionalOldSelf: true
                            message: must be a duration such as 30s, 5m, 720h or 7d; a bare number counts seconds
                    syslogOptions:
                      description: Settings of a device of type syslog.
                      type: object
                      properties:
                        facility:
                          description: Syslog facility; absent means AUTH.
                          type: string
                        tag:
                          description: Syslog tag; absent means openbao.
                          type: string
                    options:
                      description: >-
                        Options of the device by their OpenBao names; used when the block of the type sets nothing.
                      type: object
                      additionalProperties:
                        description: Any JSON value.
                        nullable: true
                        x-kubernetes-preserve-unknown-fields: true
              formerAuditFiles:
                description: >-
                  Files that audit devices of a snapshot, or of servers that are moved in, write to. Pods get an empty
                  directory for each, because a server that can open none of the devices in its data cannot lead.
                type: array
                items:
                  description: One file, for example /vault/audit/audit.log.
                  type: string
              auditFileStorage:
                description: Volumes for audit files, so that they outlast the pods.
                type: object
                required: [mode]
                x-kubernetes-validations:
                - rule: >-
                    self.mode != 'ManagedPVC' || has(self.size) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: mode ManagedPVC needs size, for example 1Gi
                  fieldPath: .size
                - rule: >-
                    self.mode != 'ManagedPVC' || !has(self.existingClaimName) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: only mode ExistingPVC takes existingClaimName; remove it or change mode
                  fieldPath: .existingClaimName
                - rule: >-
                    self.mode != 'ExistingPVC' || has(self.existingClaimName) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: mode ExistingPVC needs existingClaimName, the name of a claim in this namespace
                  fieldPath: .existingClaimName
                - rule: >-
                    self.mode != 'ExistingPVC' || !has(self.size) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: only mode ManagedPVC takes size; an existing claim keeps its own
                  fieldPath: .size
                - rule: >-
                    self.mode != 'ExistingPVC' || !has(self.storageClassName) || self.storageClassName.size() == 0
                    || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: only mode ManagedPVC takes storageClassName; an existing claim keeps its own
                  fieldPath: .storageClassName
                - rule: >-
                    self.mode != 'PerServer' || (has(self.size) && !has(self.existingClaimName)) || (oldSelf.hasValue()
                    && self == oldSelf.value())
                  optionalOldSelf: true
                  message: mode PerServer needs size, for example 5Gi, and takes no existingClaimName
                  fieldPath: .size
                properties:
                  mode:
                    description: >-
                      ManagedPVC creates one ReadWriteMany claim for all servers, ExistingPVC uses the one that existingClaimName
                      names. PerServer gives each server a claim of its own, in a new cluster or with a blue-green
                      upgrade.
                    type: string
                    enum: [ManagedPVC, ExistingPVC, PerServer]
                  existingClaimName:
                    description: Name of a ReadWriteMany claim in the same namespace; only with mode ExistingPVC.
                    type: string
                    minLength: 1
                    maxLength: 253
                  size:
                    description: >-
                      Size of each created claim, for example 1Gi, which may grow but never shrink; needed with the
                      modes ManagedPVC and PerServer.
                    anyOf:
                    - type: integer
                    - type: string
                    x-kubernetes-int-or-string: true
                    pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
                    minLength: 1
                    maxLength: 32
                    x-kubernetes-validations:
                    - rule: >-
                        isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0')) || (oldSelf.hasValue()
                        && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be a Kubernetes quantity greater than zero, for example 10Gi
                    - rule: >-
                        !isQuantity(string(self)) || !isQuantity(string(oldSelf)) || quantity(string(self)).compareTo(quantity(string(oldSelf)))
                        >= 0 || self == oldSelf
                      message: 'volumes cannot shrink: keep the present size or ask for more'
                  storageClassName:
                    description: >-
                      StorageClass of the created claims, which with mode ManagedPVC must allow ReadWriteMany; absent
                      means the default class.
                    type: string
                    maxLength: 253
                  mountPath:
                    description: Directory in the pods; the default is /openbao/audit.
                    type: string
                    default: /openbao/audit
                    minLength: 1
                    maxLength: 1024
                    x-kubernetes-validations:
                    - rule: self.startsWith('/') && self != '/' || (oldSelf.hasValue() && self == oldSelf.value())
                      optionalOldSelf: true
                      message: must be an absolute path below /, for example /openbao/audit
              plugins:
                description: Plugins that the servers declare, at most 64.
                type: array
                maxItems: 64
                x-kubernetes-validations:
                - rule: >-
                    self.all(p, (has(p.image) && p.image != '') || (has(p.command) && p.command != '')) || (oldSelf.hasValue()
                    && self == oldSelf.value())
                  optionalOldSelf: true
                  message: each plugin needs image or command to say where its binary is
                items:
                  description: One plugin.
                  type: object
                  required: [name, type]
                  properties:
                    type:
                      description: 'Kind of plugin: secret, auth, database or kms.'
                      type: string
                      minLength: 1
                      maxLength: 64
                    name:
                      description: Name under which mounts use the plugin, for example vault-plugin-secrets-example.
                      type: string
                      minLength: 1
                      maxLength: 253
                    image:
                      description: >-
                        OCI image that holds the binary, for example registry.example.com/plugin; version is its tag.
                        From OpenBao 2.7 on it may have a tag and a digest of its own. Wins over command.
                      type: string
                      maxLength: 1024
                    command:
                      description: >-
                        File of a binary that is already in the plugin directory of the image, for example openbao-plugin-secrets-example.
                      type: string
                      maxLength: 4096
                    version:
                      description: >-
                        Version of the plugin, for example v1.2.0; several can be declared side by side. Needed before
                        OpenBao 2.7, and for an image without a tag.
                      type: string
                      minLength: 1
                      maxLength: 128
                    binaryName:
                      description: >-
                        File name of the binary in the image, for example openbao-plugin-secrets-example; needed before
                        OpenBao 2.7.
                      type: string
                      minLength: 1
                      maxLength: 253
                    sha256sum:
                      description: >-
                        SHA-256 of the binary as 64 hexadecimal digits, for example 0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef;
                        needed before OpenBao 2.7, and to download an image without a digest.
                      type: string
                      pattern: ^[0-9a-fA-F]{64}$
                      minLength: 64
                      maxLength: 64
                    args:
                      description: Arguments of the plugin process; of no effect for a plugin that is registered by
                        hand.
                      type: array
                      items:
                        description: One argument.
                        type: string
                    env:
                      description: >-
                        Environment of the plugin process as KEY=value; of no effect for a plugin that is registered
                        by hand.
                      type: array
                      items:
                        description: One KEY=value.
                        type: string
              imageVerification:
                description: Signature check of the OpenBao image; absent means none.
                type: object
                required: [enabled, failurePolicy]
                x-kubernetes-validations:
                - rule: >-
                    !self.enabled || (has(self.publicKey) && self.publicKey != '') || (has(self.issuer) && self.issuer
                    != '' && has(self.subject) && self.subject != '') || (has(self.issuerRegExp) && self.issuerRegExp
                    != '' && has(self.subjectRegExp) && self.subjectRegExp != '') || (oldSelf.hasValue() && self ==
                    oldSelf.value())
                  optionalOldSelf: true
                  message: >-
                    needs publicKey, or issuer and subject, or issuerRegExp and subjectRegExp to know whose signature
                    to trust
                - rule: >-
                    !self.enabled || (has(self.issuerRegExp) && self.issuerRegExp != '') == (has(self.subjectRegExp)
                    && self.subjectRegExp != '') || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: issuerRegExp and subjectRegExp only work together; set both or none
                  fieldPath: .issuerRegExp
                properties:
                  enabled:
                    description: true checks signatures before an image is used.
                    type: boolean
                  failurePolicy:
                    description: >-
                      Block (the default) stops before an image that fails the check, Warn writes an Event and goes
                      on.
                    type: string
                    default: Block
                    enum: [Warn, Block]
                  publicKey:
                    description: 'Cosign public key as PEM: the content of cosign.pub. Absent means keyless verification.'
                    type: string
                    maxLength: 16384
                  caSecretRef:
                    description: >-
                      Secret in the same namespace with the CA certificates of a private registry, as PEM under ca.crt.
                      They are trusted besides those of the system.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      name:
                        description: Name of the Secret; empty counts as absent.
                        type: string
                        default: ''
                  issuer:
                    description: >-
                      OIDC issuer of the signer for keyless verification, for example https://token.actions.githubusercontent.com.
                    type: string
                    maxLength: 2048
                  subject:
                    description: >-
                      Identity of the signer for keyless verification, for example https://github.com/example/release/.github/workflows/release.yml@refs/heads/main.
                    type: string
                    maxLength: 2048
                  issuerRegExp:
                    description: Regular expression in place of issuer; needs subjectRegExp.
                    type: string
                    maxLength: 2048
                  subjectRegExp:
                    description: Regular expression in place of subject; needs issuerRegExp.
                    type: string
                    maxLength: 2048
                  ignoreTlog:
                    description: true skips the transparency log; only with publicKey.
                    type: boolean
                    default: false
                  imagePullSecrets:
                    description: Secrets for the registry that holds the signatures.
                    type: array
                    items:
                      description: One Secret.
                      type: object
                      x-kubernetes-map-type: atomic
                      properties:
                        name:
                          description: Name of a Secret of type kubernetes.io/dockerconfigjson.
                          type: string
                          default: ''
              operatorImageVerification:
                description: Signature check of the images of init container, Jobs and hooks; absent means none.
                type: object
                required: [enabled, failurePolicy]
                x-kubernetes-validations:
                - rule: >-
                    !self.enabled || (has(self.publicKey) && self.publicKey != '') || (has(self.issuer) && self.issuer
                    != '' && has(self.subject) && self.subject != '') || (has(self.issuerRegExp) && self.issuerRegExp
                    != '' && has(self.subjectRegExp) && self.subjectRegExp != '') || (oldSelf.hasValue() && self ==
                    oldSelf.value())
                  optionalOldSelf: true
                  message: >-
                    needs publicKey, or issuer and subject, or issuerRegExp and subjectRegExp to know whose signature
                    to trust
                - rule: >-
                    !self.enabled || (has(self.issuerRegExp) && self.issuerRegExp != '') == (has(self.subjectRegExp)
                    && self.subjectRegExp != '') || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: issuerRegExp and subjectRegExp only work together; set both or none
                  fieldPath: .issuerRegExp
                properties:
                  enabled:
                    description: true checks signatures before an image is used.
                    type: boolean
                  failurePolicy:
                    description: >-
                      Block (the default) stops before an image that fails the check, Warn writes an Event and goes
                      on.
                    type: string
                    default: Block
                    enum: [Warn, Block]
                  publicKey:
                    description: 'Cosign public key as PEM: the content of cosign.pub. Absent means keyless verification.'
                    type: string
                    maxLength: 16384
                  caSecretRef:
                    description: >-
                      Secret in the same namespace with the CA certificates of a private registry, as PEM under ca.crt.
                      They are trusted besides those of the system.
                    type: object
                    x-kubernetes-map-type: atomic
                    properties:
                      name:
                        description: Name of the Secret; empty counts as absent.
                        type: string
                        default: ''
                  issuer:
                    description: >-
                      OIDC issuer of the signer for keyless verification, for example https://token.actions.githubusercontent.com.
                    type: string
                    maxLength: 2048
                  subject:
                    description: >-
                      Identity of the signer for keyless verification, for example https://github.com/example/release/.github/workflows/release.yml@refs/heads/main.
                    type: string
                    maxLength: 2048
                  issuerRegExp:
                    description: Regular expression in place of issuer; needs subjectRegExp.
                    type: string
                    maxLength: 2048
                  subjectRegExp:
                    description: Regular expression in place of subject; needs issuerRegExp.
                    type: string
                    maxLength: 2048
                  ignoreTlog:
                    description: true skips the transparency log; only with publicKey.
                    type: boolean
                    default: false
                  imagePullSecrets:
                    description: Secrets for the registry that holds the signatures.
                    type: array
                    items:
                      description: One Secret.
                      type: object
                      x-kubernetes-map-type: atomic
                      properties:
                        name:
                          description: Name of a Secret of type kubernetes.io/dockerconfigjson.
                          type: string
                          default: ''
              readReplicas:
                description: Servers that never vote and answer reads; absent means none.
                type: object
                properties:
                  replicas:
                    description: Number of these servers, for example 2; absent means 0.
                    type: integer
                    format: int32
                    minimum: 0
                  service:
                    description: Service NAME-read of these servers; while none of them is ready, the voters answer
                      there.
                    type: object
                    properties:
                      enabled:
                        description: true creates the Service.
                        type: boolean
                      type:
                        description: Type of the Service; absent means ClusterIP.
                        type: string
                        enum: [ClusterIP, NodePort, LoadBalancer]
                      ipFamilyPolicy:
                        description: >-
                          Whether the Service has addresses of one IP family or of both; absent means the cluster's
                          default.
                        type: string
                        enum: [SingleStack, PreferDualStack, RequireDualStack]
                      ipFamilies:
                        description: IP families of the Service, the first one first, for example [IPv6, IPv4].
                        type: array
                        maxItems: 2
                        items:
                          description: One IP family.
                          type: string
                          enum: [IPv4, IPv6]
                      annotations:
                        description: Annotations of the Service.
                        type: object
                        additionalProperties:
                          description: Value of this key.
                          type: string
                  storage:
                    description: Data volumes of these servers; what is absent is as for the voters.
                    type: object
                    properties:
                      size:
                        description: >-
                          Size of the volume of each server, for example 10Gi, which may grow but never shrink; absent
                          means storage.size.
                        anyOf:
                        - type: integer
                        - type: string
                        x-kubernetes-int-or-string: true
                        pattern: ^[0-9]+(\.[0-9]+)?(m|k|M|G|T|P|E|Ki|Mi|Gi|Ti|Pi|Ei|[eE][+-]?[0-9]+)?$
                        minLength: 1
                        maxLength: 32
                        x-kubernetes-validations:
                        - rule: >-
                            isQuantity(string(self)) && quantity(string(self)).isGreaterThan(quantity('0')) || (oldSelf.hasValue()
                            && self == oldSelf.value())
                          optionalOldSelf: true
                          message: must be a Kubernetes quantity greater than zero, for example 10Gi
                        - rule: >-
                            !isQuantity(string(self)) || !isQuantity(string(oldSelf)) || quantity(string(self)).compareTo(quantity(string(oldSelf)))
                            >= 0 || self == oldSelf
                          message: 'volumes cannot shrink: keep the present size or ask for more'
                      storageClassName:
                        description: StorageClass of the volumes. Without it they have the class of the voters.
                        type: string
                        maxLength: 253
                  template:
                    description: Pods of these servers; what is absent is as for the voters.
                    type: object
                    properties:
                      metadata:
                        description: Further labels and annotations of these pods.
                        type: object
                        properties:
                          labels:
                            description: Labels added to the pods; labels of the operator win.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                          annotations:
                            description: Annotations added to the pods; annotations of the operator win.
                            type: object
                            additionalProperties:
                              description: Value of this key.
                              type: string
                      resources:
                        description: Requests and limits of the OpenBao container of these pods.
                        type: object
                        properties:
                          requests:
                            description: >-
                              Amount that the scheduler reserves for each resource, for example cpu: 250m and memory:
                              256Mi; absent means the limits.
                            type: object
                            additionalProperties:
                              description: Reserved amount of this resource.
                              pattern: >-
                                ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-preserve-unknown-fields: true
                          limits:
                            description: >-
                              Most that the container may use of each resource, for example cpu: "1" and memory: 512Mi;
                              absent means no limit.
                            type: object
                            additionalProperties:
                              description: Most that may be used of this resource.
                              pattern: >-
                                ^(\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))(([KMGTPE]i)|[numkMGTPE]|([eE](\+|-)?(([0-9]+(\.[0-9]*)?)|(\.[0-9]+))))?$
                              x-kubernetes-preserve-unknown-fields: true
                          claims:
                            description: Dynamic resource claims of the pod that this container uses; rarely needed.
                            type: array
                            x-kubernetes-list-type: map
                            x-kubernetes-list-map-keys: [name]
                            items:
                              description: One claim.
                              type: object
                              required: [name]
                              properties:
                                name:
                                  description: Name of an entry of resourceClaims of the pod.
                                  type: string
                                request:
                                  description: Request inside the claim that this container uses; absent means all
                                    of it.
                                  type: string
                      scheduling:
                        description: Where these pods run.
                        type: object
                        properties:
                          nodeSelector:
                            type: object
                            additionalProperties:
                              type: string
                          tolerations:
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                operator:
                                  type: string
                                value:
                                  type: string
                                effect:
                                  type: string
                                tolerationSeconds:
                                  type: integer
                                  format: int64
                          affinity:
                            type: object
                            properties:
                              nodeAffinity:
                                type: object
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    type: object
                                    x-kubernetes-map-type: atomic
                                    required: [nodeSelectorTerms]
                                    properties:
                                      nodeSelectorTerms:
                                        type: array
                                        items:
                                          type: object
                                          x-kubernetes-map-type: atomic
                                          properties:
                                            matchExpressions:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                            matchFields:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                    type: array
                                    items:
                                      type: object
                                      required: [preference, weight]
                                      properties:
                                        weight:
                                          type: integer
                                          format: int32
                                        preference:
                                          type: object
                                          x-kubernetes-map-type: atomic
                                          properties:
                                            matchExpressions:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                            matchFields:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                              podAffinity:
                                type: object
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    type: array
                                    items:
                                      type: object
                                      required: [topologyKey]
                                      properties:
                                        topologyKey:
                                          type: string
                                        labelSelector:
                                          type: object
                                          x-kubernetes-map-type: atomic
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                        namespaceSelector:
                                          type: object
                                          x-kubernetes-map-type: atomic
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                        namespaces:
                                          type: array
                                          items:
                                            type: string
                                        matchLabelKeys:
                                          type: array
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          items:
                                            type: string
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                    type: array
                                    items:
                                      type: object
                                      required: [podAffinityTerm, weight]
                                      properties:
                                        weight:
                                          type: integer
                                          format: int32
                                        podAffinityTerm:
                                          type: object
                                          required: [topologyKey]
                                          properties:
                                            topologyKey:
                                              type: string
                                            labelSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaceSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaces:
                                              type: array
                                              items:
                                                type: string
                                            matchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                                            mismatchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                              podAntiAffinity:
                                type: object
                                properties:
                                  requiredDuringSchedulingIgnoredDuringExecution:
                                    type: array
                                    items:
                                      type: object
                                      required: [topologyKey]
                                      properties:
                                        topologyKey:
                                          type: string
                                        labelSelector:
                                          type: object
                                          x-kubernetes-map-type: atomic
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                        namespaceSelector:
                                          type: object
                                          x-kubernetes-map-type: atomic
                                          properties:
                                            matchLabels:
                                              type: object
                                              additionalProperties:
                                                type: string
                                            matchExpressions:
                                              type: array
                                              items:
                                                type: object
                                                required: [key, operator]
                                                properties:
                                                  key:
                                                    type: string
                                                  operator:
                                                    type: string
                                                  values:
                                                    type: array
                                                    items:
                                                      type: string
                                        namespaces:
                                          type: array
                                          items:
                                            type: string
                                        matchLabelKeys:
                                          type: array
                                          items:
                                            type: string
                                        mismatchLabelKeys:
                                          type: array
                                          items:
                                            type: string
                                  preferredDuringSchedulingIgnoredDuringExecution:
                                    type: array
                                    items:
                                      type: object
                                      required: [podAffinityTerm, weight]
                                      properties:
                                        weight:
                                          type: integer
                                          format: int32
                                        podAffinityTerm:
                                          type: object
                                          required: [topologyKey]
                                          properties:
                                            topologyKey:
                                              type: string
                                            labelSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaceSelector:
                                              type: object
                                              x-kubernetes-map-type: atomic
                                              properties:
                                                matchLabels:
                                                  type: object
                                                  additionalProperties:
                                                    type: string
                                                matchExpressions:
                                                  type: array
                                                  items:
                                                    type: object
                                                    required: [key, operator]
                                                    properties:
                                                      key:
                                                        type: string
                                                      operator:
                                                        type: string
                                                      values:
                                                        type: array
                                                        items:
                                                          type: string
                                            namespaces:
                                              type: array
                                              items:
                                                type: string
                                            matchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                                            mismatchLabelKeys:
                                              type: array
                                              items:
                                                type: string
                          priorityClassName:
                            type: string
                            maxLength: 253
                          spread:
                            type: object
                            properties:
                              nodes:
                                type: string
                                enum: [Preferred, Required]
                              zones:
                                type: string
                                enum: [Preferred, Required]
                          topologySpreadConstraints:
                            type: array
                            items:
                              type: object
                              required: [maxSkew, topologyKey, whenUnsatisfiable]
                              properties:
                                topologyKey:
                                  type: string
                                maxSkew:
                                  type: integer
                                  format: int32
                                whenUnsatisfiable:
                                  type: string
                                labelSelector:
                                  type: object
                                  x-kubernetes-map-type: atomic
                                  properties:
                                    matchLabels:
                                      type: object
                                      additionalProperties:
                                        type: string
                                    matchExpressions:
                                      type: array
                                      items:
                                        type: object
                                        required: [key, operator]
                                        properties:
                                          key:
                                            type: string
                                          operator:
                                            type: string
                                          values:
                                            type: array
                                            items:
                                              type: string
                                matchLabelKeys:
                                  type: array
                                  items:
                                    type: string
                                minDomains:
                                  type: integer
                                  format: int32
                                nodeAffinityPolicy:
                                  type: string
                                nodeTaintsPolicy:
                                  type: string
          status:
            description: What the operator observed and decided.
            type: object
            default:
              observedGeneration: -1
            properties:
              observedGeneration:
                description: metadata.generation that this status was computed from; -1 before there is one.
                type: integer
                format: int64
                minimum: -1
              phase:
                description: >-
                  One word for the state of the cluster: Initializing before the first start is done, Recovering while
                  an initialised cluster lacks servers, Failed when an upgrade failed.
                type: string
                enum: [Initializing, Running, Recovering, Upgrading, BackingUp, Failed]
              activeLeader:
                description: Name of the pod that leads.
                type: string
              readyReplicas:
                description: Voting servers that are Ready.
                type: integer
                format: int32
                minimum: 0
              currentVersion:
                description: Version that all servers run.
                type: string
              release:
                description: >-
                  Version and image that pods are rendered with; written at creation and by upgrades, never by an
                  edit of spec.
                type: object
                nullable: true
                properties:
                  version:
                    description: Version, for example 2.7.2.
                    type: string
                    maxLength: 64
                  image:
                    description: Image, with its digest when it was verified.
                    type: string
                    maxLength: 1024
                  raftTimings:
                    description: >-
                      Fast when the configuration carries the short Raft timings, Server when it leaves them to OpenBao
                      as in adopted clusters.
                    type: string
                    enum: [Fast, Server]
              initialized:
                description: true once OpenBao is initialised.
                type: boolean
              selfInitialized:
                description: true when OpenBao initialised itself, so that no root token exists.
                type: boolean
              acceptedUpgradeStrategy:
                description: Strategy in force; a change of spec is accepted only while nothing runs.
                type: string
                enum: [RollingUpdate, BlueGreen]
              upgradeRequests:
                description: Requests of spec.upgrade.requests that were acted on.
                type: object
                nullable: true
                properties:
                  lastHandledRetry:
                    description: Last value of retry that was acted on.
                    type: string
                  lastHandledPromote:
                    description: Last value of promote that was acted on.
                    type: string
                  lastHandledRollback:
                    description: Last value of rollback that was acted on.
                    type: string
                  lastHandledForceRollback:
                    description: Last value of the annotation openbao.org/force-rollback that was acted on.
                    type: string
              upgradeCheck:
                description: >-
                  Answer to the annotation openbao.org/check-upgrade: what the checks before an upgrade say of a version
                  that nobody has asked to run yet.
                type: object
                nullable: true
                properties:
                  request:
                    description: Value of the annotation that this answers.
                    type: string
                  targetVersion:
                    description: Version that was asked about.
                    type: string
                  checkedAt:
                    description: When the checks were made.
                    type: string
                    format: date-time
                  checks:
                    description: Pre-flight checks and what they found.
                    type: array
                    maxItems: 64
                    items:
                      description: One check.
                      type: object
                      required: [name, verdict]
                      properties:
                        name:
                          description: Name of the check, as spec.upgrade.skipChecks takes it.
                          type: string
                        verdict:
                          description: >-
                            Passed; Refused, it found a reason not to upgrade; Unknown, it could not run, which counts
                            as not passed; Overridden, it would have stopped the upgrade, and spec.upgrade.skipChecks
                            names it.
                          type: string
                          enum: [Passed, Refused, Unknown, Overridden]
                        message:
                          description: What it found, as a sentence.
                          type: string
              upgrade:
                description: The rolling upgrade in progress; absent when there is none.
                type: object
                nullable: true
                required: [currentPartition, fromVersion, targetVersion]
                properties:
                  fromVersion:
                    type: string
                  targetVersion:
                    type: string
                  operationId:
                    type: string
                  fromImage:
                    type: string
                  targetImage:
                    type: string
                  replicas:
                    type: integer
                    format: int32
                    minimum: 0
                  phase:
                    type: string
                    enum: [Preflight, Snapshot, PullImage, PlaceLeader, AcceptTemplate, Pods, Converge, Done]
                  phaseStartedAt:
                    type: string
                    format: date-time
                  pausedSeconds:
                    type: integer
                    format: int64
                    minimum: 0
                  pausedAt:
                    type: string
                    format: date-time
                  mode:
                    type: string
                    enum: [InPlace, Replace]
                  modeReason:
                    type: string
                  currentPod:
                    type: string
                  podStartedAt:
                    type: string
                    format: date-time
                  commitTarget:
                    type: integer
                    format: int64
                    minimum: 0
                  commitFor:
                    type: string
                  replacedPods:
                    type: array
                    maxItems: 1024
                    items:
                      type: integer
                      format: int32
                      minimum: 0
                  attempt:
                    type: integer
                    format: int32
                    minimum: 0
                  stepDownPod:
                    type: string
                  stepDowns:
                    type: integer
                    format: int32
                    minimum: 0
                  elections:
                    type: integer
                    format: int32
                    minimum: 0
                  leader:
                    type: string
                  wayBack:
                    type: string
                    enum: [Open, Closed]
                  waitingFor:
                    type: string
                  waitingSince:
                    type: string
                    format: date-time
                  checks:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required: [name, verdict]
                      properties:
                        name:
                          type: string
                        verdict:
                          type: string
                          enum: [Passed, Refused, Unknown, Overridden]
                        message:
                          type: string
                  snapshot:
                    type: object
                    properties:
                      attempts:
                        type: integer
                        format: int32
                        minimum: 0
                      job:
                        type: string
                      key:
                        type: string
                      startedAt:
                        type: string
                        format: date-time
                      completedAt:
                        type: string
                        format: date-time
                      size:
                        type: integer
                        format: int64
                        minimum: 0
                      digest:
                        type: string
                      failedAt:
                        type: string
                        format: date-time
                      failureReason:
                        type: string
                      failureMessage:
                        type: string
                  startedAt:
                    type: string
                    format: date-time
                  currentPartition:
                    type: integer
                    format: int32
                    minimum: 0
                  completedPods:
                    type: array
                    maxItems: 1024
                    items:
                      type: integer
                      format: int32
                      minimum: 0
                  lastStepDownTime:
                    type: string
                    format: date-time
                  failure:
                    type: object
                    nullable: true
                    properties:
                      reason:
                        type: string
                      message:
                        type: string
                      at:
                        type: string
                        format: date-time
                  lastErrorReason:
                    type: string
                  lastErrorMessage:
                    type: string
                  lastErrorAt:
                    type: string
                    format: date-time
              blueGreen:
                description: State of blue-green upgrades.
                type: object
                nullable: true
                properties:
                  phase:
                    type: string
                    enum:
                    - Idle
                    - Preflight
                    - Snapshot
                    - DeployingGreen
                    - JoiningMesh
                    - Syncing
                    - Promoting
                    - DemotingBlue
                    - Cleanup
                    - RestoringReadReplicas
                    - RollingBack
                    - RollbackCleanup
                  operationID:
                    type: string
                  startedAt:
                    type: string
                    format: date-time
                  startTime:
                    type: string
                    format: date-time
                  pausedSeconds:
                    type: integer
                    format: int64
                    minimum: 0
                  pausedAt:
                    type: string
                    format: date-time
                  blueRevision:
                    type: string
                  blueControllerRevision:
                    type: string
                  blueVersion:
                    type: string
                  blueImage:
                    type: string
                  blueReplicas:
                    type: integer
                    format: int32
                    minimum: 1
                  greenRevision:
                    type: string
                  greenImage:
                    type: string
                  greenVersion:
                    type: string
                  greenReplicas:
                    type: integer
                    format: int32
                    minimum: 1
                  manualPromotionRequired:
                    type: boolean
                  promotionApprovedAt:
                    type: string
                    format: date-time
                  jobAction:
                    type: string
                    enum: [join, promote, demote, remove-peers, repair-consensus]
                  jobAttempt:
                    type: integer
                    format: int32
                    minimum: 0
                  jobStartedAt:
                    type: string
                    format: date-time
                  jobFailureCount:
                    type: integer
                    format: int32
                    minimum: 0
                  lastJobFailure:
                    type: string
                  preUpgradeSnapshotJobName:
                    type: string
                  validationHook:
                    type: object
                    nullable: true
                    required: [greenRevision, jobName, operationID, specHash, stage]
                    properties:
                      operationID:
                        type: string
                      greenRevision:
                        type: string
                      specHash:
                        type: string
                      stage:
                        type: string
                        enum: [Prepared, Committed, Created, TerminalObserved, Unknown]
                      jobName:
                        type: string
                      jobUID:
                        type: string
                      preparedAt:
                        type: string
                        format: date-time
                      committedAt:
                        type: string
                        format: date-time
                      createdAt:
                        type: string
                        format: date-time
                      terminalResult:
                        type: string
                        enum: [Succeeded, Failed]
                      terminalObservedAt:
                        type: string
                        format: date-time
                  syncedSince:
                    type: string
                    format: date-time
                  announcedAt:
                    type: string
                    format: date-time
                  lastStepDownTime:
                    type: string
                    format: date-time
                  wayBack:
                    type: string
                    enum: [Open, Closed]
                  traffic:
                    type: string
                    enum: [Blue, Green]
                  trafficSince:
                    type: string
                    format: date-time
                  removing:
                    type: string
                    enum: [Blue, Green]
                  elections:
                    type: integer
                    format: int32
                    minimum: 0
                  leader:
                    type: string
                  waitingFor:
                    type: string
                  waitingReason:
                    type: string
                  waitingSince:
                    type: string
                    format: date-time
                  checks:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required: [name, verdict]
                      properties:
                        name:
                          type: string
                        verdict:
                          type: string
                          enum: [Passed, Refused, Unknown, Overridden]
                        message:
                          type: string
                  snapshot:
                    type: object
                    properties:
                      attempts:
                        type: integer
                        format: int32
                        minimum: 0
                      job:
                        type: string
                      key:
                        type: string
                      startedAt:
                        type: string
                        format: date-time
                      completedAt:
                        type: string
                        format: date-time
                      size:
                        type: integer
                        format: int64
                        minimum: 0
                      digest:
                        type: string
                      failedAt:
                        type: string
                        format: date-time
                      failureReason:
                        type: string
                      failureMessage:
                        type: string
                  failure:
                    type: object
                    nullable: true
                    properties:
                      reason:
                        type: string
                      message:
                        type: string
                      at:
                        type: string
                        format: date-time
                  failedTarget:
                    type: object
                    properties:
                      version:
                        type: string
                      image:
                        type: string
                      revision:
                        type: string
                      reason:
                        type: string
                      message:
                        type: string
                      at:
                        type: string
                        format: date-time
                  retired:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required: [replicas]
                      properties:
                        revision:
                          type: string
                        version:
                          type: string
                        image:
                          type: string
                        replicas:
                          type: integer
                          format: int32
                          minimum: 1
                        retiredAt:
                          type: string
                          format: date-time
                        deleteAfter:
                          type: string
                          format: date-time
                  rollbackReason:
                    type: string
                  rollbackMessage:
                    type: string
                  rollbackStartTime:
                    type: string
                    format: date-time
                  rollbackAttempt:
                    type: integer
                    format: int32
                    minimum: 0
              moveIn:
                description: The move from the servers that spec.moveFrom names.
                type: object
                nullable: true
                properties:
                  phase:
                    type: string
                    enum:
                    - Idle
                    - Preflight
                    - DeployingGreen
                    - JoiningMesh
                    - Syncing
                    - Promoting
                    - DemotingBlue
                    - Cleanup
                    - RollingBack
                    - RollbackCleanup
                  operationID:
                    type: string
                  startedAt:
                    type: string
                    format: date-time
                  startTime:
                    type: string
                    format: date-time
                  pausedSeconds:
                    type: integer
                    format: int64
                    minimum: 0
                  pausedAt:
                    type: string
                    format: date-time
                  version:
                    type: string
                  seal:
                    type: string
                  ownSealSince:
                    type: string
                    format: date-time
                  oldServers:
                    type: array
                    maxItems: 16
                    items:
                      type: object
                      required: [id, address]
                      properties:
                        id:
                          type: string
                        address:
                          type: string
                        clusterAddress:
                          type: string
                  syncedSince:
                    type: string
                    format: date-time
                  promotionApprovedAt:
                    type: string
                    format: date-time
                  leadingSince:
                    type: string
                    format: date-time
                  releaseApprovedAt:
                    type: string
                    format: date-time
                  wayBack:
                    type: string
                    enum: [Open, Closed]
                  leader:
                    type: string
                  elections:
                    type: integer
                    format: int32
                    minimum: 0
                  removing:
                    type: boolean
                  waitingFor:
                    type: string
                  waitingReason:
                    type: string
                  waitingSince:
                    type: string
                    format: date-time
                  checks:
                    type: array
                    maxItems: 64
                    items:
                      type: object
                      required: [name, verdict]
                      properties:
                        name:
                          type: string
                        verdict:
                          type: string
                          enum: [Passed, Refused, Unknown, Overridden]
                        message:
                          type: string
                  failure:
                    type: object
                    nullable: true
                    properties:
                      reason:
                        type: string
                      message:
                        type: string
                      at:
                        type: string
                        format: date-time
                  completedAt:
                    type: string
                    format: date-time
              recovery:
                description: The last recovery from a surviving volume, which annotation openbao.org/recover asks
                  for.
                type: object
                nullable: true
                properties:
                  phase:
                    type: string
                    enum: [Idle, Survey, AwaitingApproval, Fencing, Saving, Recovering, Regrowing]
                  request:
                    type: string
                  operationID:
                    type: string
                  startTime:
                    type: string
                    format: date-time
                  generation:
                    type: integer
                    format: int32
                    minimum: 0
                  nextGeneration:
                    type: integer
                    format: int32
                    minimum: 0
                  rejoin:
                    type: boolean
                  volumes:
                    type: array
                    maxItems: 256
                    items:
                      type: object
                      required: [server]
                      properties:
                        server:
                          type: string
                        claimUID:
                          type: string
                        node:
                          type: string
                        state:
                          type: string
                          enum: [Data, Empty, Unreadable]
                        term:
                          type: integer
                          format: int64
                          minimum: 0
                        index:
                          type: integer
                          format: int64
                          minimum: 0
                        lastWrite:
                          type: string
                          format: date-time
                        setAside:
                          type: boolean
                        message:
                          type: string
                  proposed:
                    type: string
                  writesLostFrom:
                    type: string
                    format: date-time
                  highestIndex:
                    type: integer
                    format: int64
                    minimum: 0
                  nonce:
                    type: string
                  refusedApproval:
                    type: string
                  survivor:
                    type: string
                  approvedAt:
                    type: string
                    format: date-time
                  waitingFor:
                    type: string
                  waitingReason:
                    type: string
                  completedAt:
                    type: string
                    format: date-time
                  message:
                    type: string
              standby:
                description: The role of this cluster beside spec.standby.peer.
                type: object
                nullable: true
                properties:
                  phase:
                    type: string
                    enum: [Joining, Following, TakingOver, Leading, HandingOver]
                  startTime:
                    type: string
                    format: date-time
                  nonce:
                    type: string
                  peer:
                    type: object
                    properties:
                      name:
                        type: string
                      namespace:
                        type: string
                      cidrs:
                        type: array
                        items:
                          type: string
                      caSecret:
                        type: string
                  peerLeader:
                    type: string
                  peerServers:
                    type: array
                    maxItems: 256
                    items:
                      type: object
                      required: [name]
                      properties:
                        name:
                          type: string
                        version:
                          type: string
                  lagMilliseconds:
                    type: integer
                    format: int64
                    minimum: 0
                  measuredAt:
                    type: string
                    format: date-time
                  behindSince:
                    type: string
                    format: date-time
                  switchRequestedAt:
                    type: string
                    format: date-time
                  waitingFor:
                    type: string
                  waitingReason:
                    type: string
                  message:
                    type: string
              backup:
                description: State of backups.
                type: object
                nullable: true
                properties:
                  lastBackupTime:
                    type: string
                    format: date-time
                  lastBackupName:
                    type: string
                  lastBackupSize:
                    type: integer
                    format: int64
                    minimum: 0
                  lastBackupDuration:
                    type: string
                  latestSnapshot:
                    type: object
                    required: [clusterID, digest, size, version]
                    properties:
                      clusterID:
                        type: string
                        maxLength: 128
                      version:
                        type: string
                        maxLength: 64
                      size:
                        type: integer
                        format: int64
                        minimum: 1
                        maximum: 5497558138880
                      digest:
                        type: string
                        pattern: ^sha256:[a-f0-9]{64}$
                      sealKeyID:
                        type: string
                  lastAttemptTime:
                    type: string
                    format: date-time
                  lastAttemptScheduledTime:
                    type: string
                    format: date-time
                  nextScheduledBackup:
                    type: string
                    format: date-time
                  scheduleHash:
                    type: string
                  active:
                    type: object
                    nullable: true
                    required: [operationId, type, key, job, startedAt]
                    properties:
                      operationId:
                        type: string
                      type:
                        type: string
                        enum: [scheduled, manual, pre-upgrade]
                      key:
                        type: string
                      job:
                        type: string
                      startedAt:
                        type: string
                        format: date-time
                  blocked:
                    type: object
                    nullable: true
                    required: [reason, message, since]
                    properties:
                      reason:
                        type: string
                      message:
                        type: string
                      since:
                        type: string
                        format: date-time
                  lastHandledManualTrigger:
                    type: string
                  consecutiveFailures:
                    type: integer
                    format: int32
                    minimum: 0
                  lastFailureReason:
                    type: string
                  lastFailureMessage:
                    type: string
                  lastFailureTime:
                    type: string
                    format: date-time
                  successfulBackups:
                    type: integer
                    format: int64
                    minimum: 0
                  restoreTest:
                    type: object
                    properties:
                      active:
                        type: object
                        nullable: true
                        required: [key, name, namespace, startedAt]
                        properties:
                          namespace:
                            type: string
                          name:
                            type: string
                          uid:
                            type: string
                          key:
                            type: string
                          digest:
                            type: string
                          size:
                            type: integer
                            format: int64
                            minimum: 0
                          clusterID:
                            type: string
                          version:
                            type: string
                          sealKeyID:
                            type: string
                          startedAt:
                            type: string
                            format: date-time
                      last:
                        type: object
                        required: [finishedAt, name, outcome]
                        properties:
                          name:
                            type: string
                          namespace:
                            type: string
                          key:
                            type: string
                          digest:
                            type: string
                          outcome:
                            type: string
                            enum: [Passed, Failed]
                          reason:
                            type: string
                            maxLength: 64
                          message:
                            type: string
                            maxLength: 512
                          finishedAt:
                            type: string
                            format: date-time
                      lastSuccessTime:
                        type: string
                        format: date-time
                      lastScheduledAt:
                        type: string
                        format: date-time
                      nextScheduledTest:
                        type: string
                        format: date-time
                      scheduleHash:
                        type: string
                      lastBackupCount:
                        type: integer
                        format: int64
                        minimum: 0
                      conditions:
                        type: array
                        x-kubernetes-list-type: map
                        x-kubernetes-list-map-keys: [type]
                        items:
                          type: object
                          required: [lastTransitionTime, message, reason, status, type]
                          properties:
                            type:
                              type: string
                              pattern: >-
                                ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                              maxLength: 316
                            status:
                              type: string
                              enum: ['True', 'False', Unknown]
                            reason:
                              type: string
                              pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                              minLength: 1
                              maxLength: 1024
                            message:
                              type: string
                              maxLength: 32768
                            lastTransitionTime:
                              type: string
                              format: date-time
                            observedGeneration:
                              type: integer
                              format: int64
                              minimum: 0
              lastBackupTime:
                description: Older form of backup.lastBackupTime.
                type: string
                format: date-time
              restore:
                description: Restart after a restore, as earlier operators recorded it; only read.
                type: object
                nullable: true
                properties:
                  name:
                    description: Name of the OpenBaoRestore.
                    type: string
                  uid:
                    description: UID of the OpenBaoRestore.
                    type: string
                  restartCompletedAt:
                    description: When all servers had been restarted.
                    type: string
                    format: date-time
              operationLock:
                description: Held while an upgrade, backup or restore runs, so that no two do at once.
                type: object
                nullable: true
                x-kubernetes-map-type: atomic
                properties:
                  operation:
                    description: What runs.
                    type: string
                    enum: [Upgrade, Backup, Restore, MoveIn, Recovery]
                  holder:
                    description: Who holds the lock, for example openbaocluster/upgrade or openbaorestore/<name>.
                    type: string
                  operationId:
                    description: Attempt that holds it, as in status.upgrade.operationId.
                    type: string
                  message:
                    description: Why, as a sentence.
                    type: string
                  acquiredAt:
                    description: When it was taken.
                    type: string
                    format: date-time
                  renewedAt:
                    description: When it was last renewed.
                    type: string
                    format: date-time
              breakGlass:
                description: >-
                  Set when the operator stopped because going on could lose data; spec.breakGlassAck lets it go on.
                type: object
                nullable: true
                properties:
                  active:
                    description: true while it is stopped.
                    type: boolean
                  reason:
                    description: What happened.
                    type: string
                    enum: [RollbackConsensusRepairFailed, RollbackCleanupPeerRemovalFailed]
                  message:
                    description: What happened, as a sentence.
                    type: string
                  nonce:
                    description: Value to copy to spec.breakGlassAck.
                    type: string
                  enteredAt:
                    description: When it stopped.
                    type: string
                    format: date-time
                  acknowledgedAt:
                    description: When it was allowed to go on.
                    type: string
                    format: date-time
                  refusedAck:
                    description: Last value of spec.breakGlassAck that was not the nonce, and was answered.
                    type: string
                  steps:
                    description: What to do, step by step.
                    type: array
                    maxItems: 64
                    items:
                      description: One step.
                      type: string
              workload:
                description: Notes of the part that renders, repairs and initialises.
                type: object
                nullable: true
                properties:
                  lastError:
                    type: object
                    nullable: true
                    properties:
                      reason:
                        type: string
                      message:
                        type: string
                      at:
                        type: string
                        format: date-time
                  initialization:
                    type: object
                    nullable: true
                    properties:
                      startedAt:
                        type: string
                        format: date-time
                      volume:
                        type: string
                      sealRefusal:
                        type: string
                      refusedAttempt:
                        type: string
                  dataLoss:
                    type: object
                    nullable: true
                    properties:
                      nonce:
                        type: string
                      accepted:
                        type: string
                  selfInit:
                    type: object
                    nullable: true
                    properties:
                      failedHash:
                        type: string
                      attempts:
                        type: integer
                        format: int32
                        minimum: 0
                      at:
                        type: string
                        format: date-time
                      message:
                        type: string
                      applied:
                        type: object
                        nullable: true
                        properties:
                          hash:
                            type: string
                          enabled:
                            type: boolean
                          oidc:
                            type: boolean
                          audience:
                            type: string
                  audit:
                    type: object
                    properties:
                      paths:
                        type: object
                        additionalProperties:
                          type: string
                      files:
                        type: array
                        items:
                          type: string
                      unknownOrigin:
                        type: boolean
                  keptFields:
                    type: array
                    items:
                      type: string
                  autopilotHash:
                    type: string
                  login:
                    type: object
                    nullable: true
                    properties:
                      pending:
                        type: boolean
                      request:
                        type: string
                      error:
                        type: string
                  loginAudience:
                    type: string
                  uncheckedLogins:
                    type: array
                    items:
                      type: string
                  loginMount:
                    type: string
                  highestIndex:
                    type: integer
                    format: int64
                    minimum: 0
                  recoveryLogin:
                    type: string
                  restoreFrom:
                    type: object
                    nullable: true
                    properties:
                      stage:
                        type: string
                      origin:
                        type: string
                      madeWith:
                        type: string
                      former:
                        type: string
                      snapshotKey:
                        type: string
                      recoveryLogin:
                        type: string
                  tokenReviewAccounts:
                    type: array
                    items:
                      type: string
                  trustHash:
                    type: string
                  clientConfigCopied:
                    type: boolean
                  loginKeysHash:
                    type: string
                  replicas:
                    format: int32
                    type: integer
                  seal:
                    type: string
                  images:
                    type: array
                    x-kubernetes-list-type: atomic
                    items:
                      type: object
                      properties:
                        image:
                          type: string
                        digest:
                          type: string
                        key:
                          type: string
                        pinned:
                          type: boolean
                  formerUIDs:
                    type: array
                    items:
                      type: string
                  returning:
                    type: object
                    properties:
                      version:
                        type: string
                      earlierVersion:
                        type: string
                      asked:
                        type: string
                      unseal:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      foundServers:
                        type: boolean
                      leaderless:
                        type: boolean
                  sealKeyLocation:
                    type: string
                  startupSecrets:
                    type: array
                    items:
                      type: object
                      properties:
                        name:
                          type: string
                        digest:
                          type: string
                        changedAt:
                          type: string
                          format: date-time
                  sealAccess:
                    type: string
                  sealFailingSince:
                    type: string
                    format: date-time
                  auditDevices:
                    type: string
                  sealPlugin:
                    type: string
                  sealKeyID:
                    type: string
                  previousKeyID:
                    type: string
                  keyRotation:
                    nullable: true
                    type: object
                    properties:
                      fingerprint:
                        type: string
                      keyID:
                        type: string
                      stage:
                        type: string
                  sealChange:
                    nullable: true
                    type: object
                    properties:
                      after:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      before:
                        type: object
                        x-kubernetes-preserve-unknown-fields: true
                      credentialKeys:
                        type: array
                        items:
                          type: string
                      stage:
                        type: string
                      takenBack:
                        type: boolean
                  sealKeyFingerprint:
                    type: string
                  policyRevision:
                    type: string
                  policyReconciliation:
                    type: object
                    nullable: true
                    properties:
                      revisions:
                        type: object
                        additionalProperties:
                          type: string
                      attemptedRevision:
                        type: string
                      lastVerified:
                        type: string
                        format: date-time
                      retryAfter:
                        type: string
                        format: date-time
                      lastError:
                        type: object
                        nullable: true
                        properties:
                          reason:
                            type: string
                          message:
                            type: string
                          at:
                            type: string
                            format: date-time
              adminOps:
                description: Notes of the part that runs upgrades and backups.
                type: object
                nullable: true
                properties:
                  lastError:
                    description: Last error; absent after a pass without one.
                    type: object
                    nullable: true
                    properties:
                      reason:
                        description: One CamelCase word for the error.
                        type: string
                      message:
                        description: What went wrong, as a sentence.
                        type: string
                      at:
                        description: When it was seen.
                        type: string
                        format: date-time
              readReplicas:
                description: Servers that never vote.
                type: object
                nullable: true
                properties:
                  desiredReplicas:
                    description: Number wanted.
                    type: integer
                    format: int32
                    minimum: 0
                  readyReplicas:
                    description: Number that are Ready.
                    type: integer
                    format: int32
                    minimum: 0
                  registeredReplicas:
                    description: Number that Raft knows as non-voters.
                    type: integer
                    format: int32
                    minimum: 0
                  healthyReplicas:
                    description: Number that are Ready and in Raft.
                    type: integer
                    format: int32
                    minimum: 0
                  storage:
                    description: Their volumes.
                    type: object
                    properties:
                      desiredPVCs:
                        description: Number of claims wanted.
                        type: integer
                        format: int32
                        minimum: 0
                      boundPVCs:
                        description: Number of claims that are bound.
                        type: integer
                        format: int32
                        minimum: 0
                      storageClassName:
                        description: Class of the claims, when all have the same.
                        type: string
              conditions:
                description: Conditions such as Available, Degraded, TLSReady, Upgrading and BackingUp.
                type: array
                x-kubernetes-list-type: map
                x-kubernetes-list-map-keys: [type]
                items:
                  description: One condition.
                  type: object
                  required: [lastTransitionTime, message, reason, status, type]
                  properties:
                    type:
                      description: What the condition is about, in CamelCase.
                      type: string
                      pattern: >-
                        ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      maxLength: 316
                    status:
                      description: True, False or Unknown.
                      type: string
                      enum: ['True', 'False', Unknown]
                    reason:
                      description: One CamelCase word that says why.
                      type: string
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      minLength: 1
                      maxLength: 1024
                    message:
                      description: One sentence for a person; may be empty.
                      type: string
                      maxLength: 32768
                    lastTransitionTime:
                      description: When status last changed.
                      type: string
                      format: date-time
                    observedGeneration:
                      description: metadata.generation that the condition was computed from.
                      type: integer
                      format: int64
                      minimum: 0
