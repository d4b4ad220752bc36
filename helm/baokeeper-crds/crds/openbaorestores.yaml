apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: openbaorestores.openbao.org
  annotations:
    openbao.org/schema-version: "0.1.0"
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
spec:
  group: openbao.org
  scope: Namespaced
  names:
    kind: OpenBaoRestore
    listKind: OpenBaoRestoreList
    plural: openbaorestores
    singular: openbaorestore
    shortNames: [obrestore]
    categories: [openbao]
  versions:
  - name: v1alpha1
    served: true
    storage: true
    subresources:
      status: {}
    additionalPrinterColumns:
    - name: Cluster
      type: string
      jsonPath: .spec.cluster
    - name: Phase
      type: string
      jsonPath: .status.phase
    - name: Recovery
      type: string
      jsonPath: .status.conditions[?(@.type=='RecoveryReleased')].reason
    - name: Age
      type: date
      jsonPath: .metadata.creationTimestamp
    - name: Message
      type: string
      jsonPath: .status.message
      priority: 1
    schema:
      openAPIV3Schema:
        description: One restore of a snapshot; it runs once.
        type: object
        required: [spec]
        properties:
          apiVersion:
            description: 'Version of this API: openbao.org/v1alpha1.'
            type: string
          kind:
            description: 'Kind of this object: OpenBaoRestore.'
            type: string
          metadata:
            type: object
          spec:
            description: What you want; it cannot be changed after creation.
            type: object
            required: [cluster, source]
            x-kubernetes-validations:
            - rule: self == oldSelf
              message: a restore runs once and cannot be changed; delete it and create another one
            - rule: >-
                !has(self.overrideOperationLock) || !self.overrideOperationLock || (has(self.force) && self.force)
                || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: 'needs force: true'
              fieldPath: .overrideOperationLock
            - rule: >-
                !has(self.clusterTemplate) || has(self.targetLifecycle) || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: 'is needed with clusterTemplate: Retain or Disposable'
              fieldPath: .targetLifecycle
            - rule: >-
                !has(self.clusterTemplate) || (has(self.force) && self.force) || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: must be true with clusterTemplate
              fieldPath: .force
            - rule: >-
                !has(self.clusterTemplate) || !(has(self.tokenSecretRef) || has(self.jwtAuthRole)) || (oldSelf.hasValue()
                && self == oldSelf.value())
              optionalOldSelf: true
              message: >-
                excludes jwtAuthRole and tokenSecretRef, because the new cluster makes its own sign-in; remove them
              fieldPath: .clusterTemplate
            - rule: >-
                !has(self.clusterTemplate) || !has(self.overrideOperationLock) || !self.overrideOperationLock || (oldSelf.hasValue()
                && self == oldSelf.value())
              optionalOldSelf: true
              message: has no use with clusterTemplate; remove it
              fieldPath: .overrideOperationLock
            - rule: >-
                !has(self.clusterTemplate) || has(self.secretsFor) || (has(self.source.expectedClusterID) && self.source.expectedClusterID
                != '') || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: expectedClusterID is needed with clusterTemplate
              fieldPath: .source
            - rule: >-
                !has(self.clusterTemplate) || has(self.secretsFor) || (has(self.source.expectedVersion) && has(self.clusterTemplate.version)
                && self.source.expectedVersion == self.clusterTemplate.version) || (oldSelf.hasValue() && self ==
                oldSelf.value())
              optionalOldSelf: true
              message: expectedVersion must be set and equal to clusterTemplate.version
              fieldPath: .source
            - rule: >-
                has(self.clusterTemplate) || !has(self.targetLifecycle) || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: needs clusterTemplate; remove it for a restore into an existing cluster
              fieldPath: .targetLifecycle
            - rule: >-
                !has(self.cleanupAfterSeconds) || (has(self.targetLifecycle) && self.targetLifecycle == 'Disposable')
                || (oldSelf.hasValue() && self == oldSelf.value())
              optionalOldSelf: true
              message: 'needs clusterTemplate and targetLifecycle: Disposable'
              fieldPath: .cleanupAfterSeconds
            - rule: >-
                !has(self.secretsFor) || (has(self.targetLifecycle) && self.targetLifecycle == 'Disposable') || (oldSelf.hasValue()
                && self == oldSelf.value())
              optionalOldSelf: true
              message: 'needs clusterTemplate and targetLifecycle: Disposable'
              fieldPath: .secretsFor
            properties:
              cluster:
                description: >-
                  Name of the OpenBaoCluster in this namespace that receives the data; with clusterTemplate, the name
                  of the new cluster.
                type: string
                minLength: 1
                maxLength: 253
              source:
                description: The snapshot.
                type: object
                required: [target]
                x-kubernetes-validations:
                - rule: has(self.key) != has(self.select) || (oldSelf.hasValue() && self == oldSelf.value())
                  optionalOldSelf: true
                  message: needs either key or select
                properties:
                  target:
                    description: Object store that holds the snapshot.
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
                  key:
                    description: >-
                      Full key of the snapshot in the bucket, for example prod/team/bao/2026-01-15T03-00-00Z-1a2b3c4d.snap.
                    type: string
                    minLength: 1
                    maxLength: 1024
                  select:
                    description: >-
                      Instead of key: the Job takes the newest snapshot of a cluster that has a manifest, below target.pathPrefix.
                      status.snapshotKey and status.snapshotTime then name it.
                    type: object
                    required: [cluster]
                    properties:
                      cluster:
                        description: Name of the cluster that the snapshot was taken from.
                        type: string
                        minLength: 1
                        maxLength: 253
                      namespace:
                        description: Namespace of that cluster; absent means the restore's own.
                        type: string
                        maxLength: 63
                      peer:
                        description: >-
                          Other site of a cluster with a standby, whose snapshots count too. A peer that the newest
                          manifest names counts without this field.
                        type: object
                        required: [cluster]
                        properties:
                          cluster:
                            description: Name of the cluster.
                            type: string
                            minLength: 1
                            maxLength: 253
                          namespace:
                            description: Namespace of the cluster; absent means that of the first site.
                            type: string
                            maxLength: 63
                      before:
                        description: >-
                          Only snapshots taken at or before this time count, for example 2027-01-15T03:00:00Z; absent
                          means the latest.
                        type: string
                        format: date-time
                  expectedClusterID:
                    description: Cluster id that the restored data must have; needed with clusterTemplate.
                    type: string
                    maxLength: 128
                  expectedVersion:
                    description: Version that took the snapshot; needed with clusterTemplate.
                    type: string
                    maxLength: 64
                  expectedDigest:
                    description: >-
                      SHA-256 that the snapshot must have, 64 lower-case hexadecimal digits, for example sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef.
                    type: string
                    pattern: ^sha256:[a-f0-9]{64}$
                    maxLength: 71
                  expectedSize:
                    description: Bytes that the snapshot must have, at most 5497558138880 (5 TiB).
                    type: integer
                    format: int64
                    minimum: 1
                    maximum: 5497558138880
                  maxSnapshotSizeBytes:
                    description: >-
                      Largest snapshot in bytes that is fetched; the Job reserves so much scratch space, and time
                      in proportion. Absent means 8589934592 (8 GiB), or more where expectedSize or the last backup
                      of the cluster is larger.
                    type: integer
                    format: int64
                    minimum: 1
                    maximum: 5497558138880
              force:
                description: >-
                  true restores although the cluster is unhealthy or the seal key of the snapshot is another one;
                  the default is false.
                type: boolean
                default: false
              overrideOperationLock:
                description: >-
                  true takes the lock from an upgrade or backup that holds it; needs force; the default is false.
                type: boolean
                default: false
              serviceAccountName:
                description: >-
                  Existing ServiceAccount that the Job runs as, for example snapshot-reader; the operator does not
                  change it. Absent means CLUSTER-restore-serviceaccount, which the operator makes.
                type: string
                maxLength: 253
              jwtAuthRole:
                description: >-
                  JWT role that the restore signs in with; absent means openbao-operator-restore with selfInit.oidc,
                  else tokenSecretRef.
                type: string
                maxLength: 256
              tokenSecretRef:
                description: >-
                  Secret in the same namespace whose key token holds an OpenBao token with update on sys/storage/raft/snapshot
                  (with force, on snapshot-force); used when no JWT role is in force.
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
                description: >-
                  Image of the restore Job; absent means the image of backup Jobs, then that of the operator.
                type: string
                minLength: 1
                maxLength: 1024
              clusterTemplate:
                description: Restores into a new cluster with one server instead of an existing one.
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
                    description: >-
                      OpenBao version of the new cluster, for example 2.7.2; it must be the version that took the
                      snapshot. A restore test may leave it out.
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
                  image:
                    description: OpenBao image; absent means the one of version.
                    type: string
                    maxLength: 1024
                  storage:
                    description: Data volume of the new cluster.
                    type: object
                    required: [size]
                    properties:
                      size:
                        description: >-
                          Size of the volume of each server, for example 10Gi; it may grow later, where the class
                          allows it, but never shrink.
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
                          StorageClass of the volumes, for example fast-ssd; absent means the default class of the
                          Kubernetes cluster. Fixed at creation.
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
                    description: 'TLS of the new cluster: OperatorManaged or External.'
                    type: object
                    required: [enabled]
                    x-kubernetes-validations:
                    - rule: >-
                        !self.enabled || self.mode != 'ACME' || has(self.acme) || (oldSelf.hasValue() && self == oldSelf.value())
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
                        description: >-
                          true serves the API over TLS with the certificates that mode names; Hardened clusters need
                          true.
                        type: boolean
                      mode:
                        description: >-
                          Who issues certificates: OperatorManaged keeps a CA for the cluster and renews (the default),
                          External reads Secrets <cluster>-tls-ca and <cluster>-tls-server that someone else writes,
                          ACME lets the servers ask an ACME directory.
                        type: string
                        default: OperatorManaged
                        enum: [OperatorManaged, External, ACME]
                      rotationPeriod:
                        description: >-
                          Remaining lifetime below which the server certificate is issued anew, as a Go duration;
                          the default 720h means 30 days before its end. Only with mode OperatorManaged.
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
                          Further names and addresses for the server certificate, for example ["bao.example.com",
                          "192.0.2.10"]. Only with mode OperatorManaged.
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
                              Mail address given to the ACME service, for example security@example.com; absent gives
                              none.
                            type: string
                          caSecretRef:
                            description: >-
                              Secret in the same namespace whose key ca.crt says who signed the certificate of the
                              directory itself; absent means a public authority.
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
                                self.mode != 'ManagedPVC' || !has(self.existingClaimName) || (oldSelf.hasValue() &&
                                self == oldSelf.value())
                              optionalOldSelf: true
                              message: only mode ExistingPVC takes existingClaimName; remove it or change mode
                              fieldPath: .existingClaimName
                            - rule: >-
                                self.mode != 'ExistingPVC' || has(self.existingClaimName) || (oldSelf.hasValue() &&
                                self == oldSelf.value())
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
                                  ManagedPVC lets the operator create the claim (size is needed), ExistingPVC uses
                                  the claim that existingClaimName names.
                                type: string
                                enum: [ManagedPVC, ExistingPVC]
                              existingClaimName:
                                description: Name of a ReadWriteMany claim in the same namespace; only with mode ExistingPVC.
                                type: string
                                minLength: 1
                                maxLength: 253
                              size:
                                description: >-
                                  Size of the created claim for the ACME cache, for example 1Gi, which may grow but
                                  never shrink; only with mode ManagedPVC.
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
                                description: >-
                                  StorageClass of the created claim, which must allow ReadWriteMany; absent means
                                  the default class; only with mode ManagedPVC.
                                type: string
                                maxLength: 253
                  unseal:
                    description: Seal of the new cluster; it must be able to decrypt the snapshot.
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
                        self.type != 'azurekeyvault' || has(self.azureKeyVault) || (oldSelf.hasValue() && self ==
                        oldSelf.value())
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
                        self.type == 'azurekeyvault' || !has(self.azureKeyVault) || (oldSelf.hasValue() && self ==
                        oldSelf.value())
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
                        description: >-
                          How the servers unseal themselves; static (the default) uses a key in a Secret and is refused
                          for Hardened clusters.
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
                              Name of the key. Another name gives the servers a new key, while they serve; absent
                              means the operator chooses the name.
                            type: string
                          previousKeySecretRef:
                            description: >-
                              Secret in the same namespace whose key "key" the servers can open data with, too, so
                              that an old snapshot can be restored; absent means the key before the last rotation.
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
                            description: Secret access key in clear text; prefer credentialsSecretRef or workload
                              identity.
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
                              Application id; absent means AZURE_CLIENT_ID of credentialsSecretRef or the managed
                              identity.
                            type: string
                          clientSecret:
                            description: Application secret in clear text; prefer credentialsSecretRef or workload
                              identity.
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
                        description: 'Settings of type kmip: endpoint with its members, or the older address with
                          its own.'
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
                            kmsKeyID, clientCert, clientKey, serverName, timeout, encryptAlg and tls12Ciphers need
                            endpoint instead of address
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
                            description: Seconds one request may take, for example 10; absent leaves the default of
                              OpenBao.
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
                              true signs in with the API key of an SDK config file; absent means the principal of
                              the instance.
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
                            (has(self.slot) && self.slot != '') || (has(self.tokenLabel) && self.tokenLabel != '')
                            || (oldSelf.hasValue() && self == oldSelf.value())
                          optionalOldSelf: true
                          message: set slot or tokenLabel to name the token
                          fieldPath: .slot
                        - rule: >-
                            has(self.keyLabel) || (has(self.keyID) && self.keyID != '') || (oldSelf.hasValue() &&
                            self == oldSelf.value())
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
                            description: Identifier of the key, as hexadecimal digits, for example 0x01; may replace
                              keyLabel.
                            type: string
                          hmacKeyLabel:
                            description: Label of the HMAC key, for mechanisms that need one; older servers only.
                            type: string
                          mechanism:
                            description: >-
                              Mechanism by name or number, for example CKM_AES_GCM; absent means the best one for
                              the key.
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
                              Settings of the plugin as text; keep secrets in files of credentialsSecretRef and give
                              their paths here.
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
                          true lets the servers create TokenReviews, which OpenBao's Kubernetes auth method needs;
                          it restarts no server.
                        type: boolean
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
                              Times 5 seconds for a server to start before it is killed, for example 240 for a large
                              store; absent means 60, which is 5 minutes.
                            type: integer
                            format: int32
                            minimum: 60
                            maximum: 720
                  service:
                    description: Service <cluster>-public of the new cluster.
                    type: object
                    properties:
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
                  scheduling:
                    description: >-
                      Where the new cluster and its Jobs run. Without it a restore test takes nodeSelector, tolerations
                      and node affinity from the cluster that it tests.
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
                          How the servers keep away from each other. The operator writes the selectors, so that the
                          new servers of a blue-green upgrade can start beside the old ones.
                        type: object
                        properties:
                          nodes:
                            description: Required never puts two servers on one node; Preferred (as if absent) avoids
                              it.
                            type: string
                            enum: [Preferred, Required]
                          zones:
                            description: >-
                              Required spreads the servers evenly over the zones, and uses only nodes that have a
                              zone label; Preferred (as if absent) tries to.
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
                          CA certificates in PEM form, at most 16 keys, for example of an OIDC provider or an LDAP
                          server. When their content changes, the servers restart one by one.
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
                      Further environment variables of the OpenBao container, at most 64. Those that would override
                      the operator's configuration are refused.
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
                          is refused, because restricted pods may not mount a node's files; use a PVC, a Secret or
                          a ConfigMap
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
                  configuration:
                    description: Settings of the server that a seal plugin needs.
                    type: object
                    properties:
                      plugin:
                        description: How the server loads plugins; the plugins themselves are in spec.plugins.
                        type: object
                        properties:
                          autoDownload:
                            description: >-
                              true (the default) downloads the images of spec.plugins at start, false lets the nodes
                              pull them; from OpenBao 2.5.0 on.
                            type: boolean
                          autoRegister:
                            description: >-
                              true makes each new leader register spec.plugins in the catalog, as OpenBao 2.7 does
                              by default; from OpenBao 2.5.0 on.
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
                              User id that must own the plugin files, for example 100; absent leaves the default of
                              OpenBao.
                            type: integer
                            format: int64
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
                            Name of the device, unique in the list, for example stdout. Once its settings change,
                            OpenBao lists it with a suffix.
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
                                File to append to, for example /tmp/audit.log; stdout writes to the container log,
                                discard throws away.
                              type: string
                              minLength: 1
                            mode:
                              description: Octal file mode, for example "0640"; absent means 0600, "0000" leaves the
                                mode alone.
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
                      Files that audit devices of a snapshot, or of servers that are moved in, write to. Pods get
                      an empty directory for each, because a server that can open none of the devices in its data
                      cannot lead.
                    type: array
                    items:
                      description: One file, for example /vault/audit/audit.log.
                      type: string
                  plugins:
                    description: Plugins that the seal needs.
                    type: array
                    maxItems: 16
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
                            OCI image that holds the binary, for example registry.example.com/plugin; version is its
                            tag. From OpenBao 2.7 on it may have a tag and a digest of its own. Wins over command.
                          type: string
                          maxLength: 1024
                        command:
                          description: >-
                            File of a binary that is already in the plugin directory of the image, for example openbao-plugin-secrets-example.
                          type: string
                          maxLength: 4096
                        version:
                          description: >-
                            Version of the plugin, for example v1.2.0; several can be declared side by side. Needed
                            before OpenBao 2.7, and for an image without a tag.
                          type: string
                          minLength: 1
                          maxLength: 128
                        binaryName:
                          description: >-
                            File name of the binary in the image, for example openbao-plugin-secrets-example; needed
                            before OpenBao 2.7.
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
                          description: Arguments of the plugin process; of no effect for a plugin that is registered
                            by hand.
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
                  resources:
                    description: Requests and limits of the OpenBao container.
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
                              description: Request inside the claim that this container uses; absent means all of
                                it.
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
                    description: Init container of the pods.
                    type: object
                    x-kubernetes-validations:
                    - rule: '!has(self.enabled) || self.enabled || (oldSelf.hasValue() && self == oldSelf.value())'
                      optionalOldSelf: true
                      message: 'cannot be false: pods without the init container have no configuration; remove the
                        field'
                      fieldPath: .enabled
                    properties:
                      enabled:
                        description: 'Must stay true: the init container puts the configuration and the probe into
                          the pod.'
                        type: boolean
                        default: true
                      image:
                        description: >-
                          Image of the init container, for example registry.example.com/baokeeper:0.1.0; absent means
                          the image of the operator.
                        type: string
                        maxLength: 1024
                  imagePullSecrets:
                    description: Secrets for pulling images.
                    type: array
                    maxItems: 2
                    items:
                      description: One Secret.
                      type: object
                      x-kubernetes-map-type: atomic
                      properties:
                        name:
                          description: Name of a Secret of type kubernetes.io/dockerconfigjson.
                          type: string
                          default: ''
              targetLifecycle:
                description: >-
                  What becomes of the new cluster: Retain keeps it, Disposable deletes it after the restore was confirmed;
                  needed with clusterTemplate.
                type: string
                enum: [Retain, Disposable]
              secretsFor:
                description: >-
                  Name of a live cluster in this namespace; kubectl baokeeper restore --path sets it. The Disposable
                  cluster then gets that cluster's static key and no login, and a pod that gives people the secrets
                  that the live cluster lets them read. The restore deletes itself with its copy.
                type: string
                minLength: 1
                maxLength: 253
              isolation:
                description: >-
                  A restored copy revokes leases and rotates passwords of the original if it can reach their systems.
                  So a Disposable cluster gets no snapshot until its pod has shown that it is isolated.
                type: object
                properties:
                  acceptRisk:
                    description: >-
                      true restores without that proof. The copy may then drop database users and change passwords
                      that the original still uses.
                    type: boolean
                  kmsCIDRs:
                    description: >-
                      Networks that the copy may reach where its seal would open a port to every address, for example
                      10.0.8.0/28 for a private KMS endpoint. Such a seal needs them.
                    type: array
                    maxItems: 64
                    items:
                      description: An address, or a network of /8 or smaller.
                      type: string
                      maxLength: 43
              scratchVolume:
                description: >-
                  The Job keeps the snapshot on a PVC of the size that it needs, which is deleted with its pod; absent
                  uses the node's ephemeral storage.
                type: object
                properties:
                  storageClassName:
                    description: StorageClass of that PVC, for example standard; absent means the default class.
                    type: string
              cleanupAfterSeconds:
                description: >-
                  Seconds a Disposable cluster is kept for inspection, at most 86400; absent deletes it at once.
                type: integer
                format: int32
                minimum: 0
                maximum: 86400
          status:
            description: What the operator observed and decided.
            type: object
            default:
              phase: Pending
              conditions:
              - type: Ready
                status: Unknown
                reason: Pending
                message: The operator has not looked at the restore yet.
                lastTransitionTime: '1970-01-01T00:00:00Z'
            properties:
              phase:
                description: >-
                  One word for the state; Unknown when the snapshot may have been submitted and nobody can tell, which
                  a person must resolve.
                type: string
                default: Pending
                enum: [Pending, Validating, Running, Completed, Failed, Unknown]
              message:
                description: The state as a sentence.
                type: string
              startTime:
                description: When it began.
                type: string
                format: date-time
              completionTime:
                description: When it ended.
                type: string
                format: date-time
              snapshotKey:
                description: Object key of the snapshot.
                type: string
              snapshotTime:
                description: When the snapshot that source.select chose was taken.
                type: string
                format: date-time
              failureReason:
                description: >-
                  Why the restore has failed, as one word from the manual's list of reasons. It is empty in every
                  other phase.
                type: string
              missingSealKeyID:
                description: Name of the seal key that the snapshot needs, if the servers have no key of that name.
                type: string
              readableSnapshotKey:
                description: >-
                  With missingSealKeyID, the newest snapshot that was sealed with a key that the servers have.
                type: string
              snapshotSize:
                description: Bytes of the snapshot.
                type: integer
                format: int64
                minimum: 0
              execution:
                description: The one run of this restore and how far it is known to have come.
                type: object
                nullable: true
                required: [jobName, operationID, stage]
                properties:
                  operationID:
                    description: Id of the run, the UID of this object.
                    type: string
                  stage:
                    description: How far it has come; Unknown when it may have run and cannot be run again.
                    type: string
                    enum: [Prepared, Committed, Created, TerminalObserved, FollowThroughComplete, Unknown]
                  targetUID:
                    description: UID of the cluster, so that a new one of the same name is not taken for it.
                    type: string
                  jobName:
                    description: Name of the Job.
                    type: string
                  jobUID:
                    description: UID of the Job.
                    type: string
                  preparedAt:
                    description: When everything was checked.
                    type: string
                    format: date-time
                  committedAt:
                    description: When the decision to create the Job was stored.
                    type: string
                    format: date-time
                  createdAt:
                    description: When the created Job was stored.
                    type: string
                    format: date-time
                  terminalResult:
                    description: How the Job ended.
                    type: string
                    enum: [Succeeded, Failed]
                  terminalObservedAt:
                    description: When the end was stored.
                    type: string
                    format: date-time
                  followThroughCompletedAt:
                    description: When the recovery after the restore was done.
                    type: string
                    format: date-time
              submissionClaim:
                description: Written by the Job just before it sends the snapshot, so that it is sent at most once.
                type: object
                nullable: true
                required:
                - claimedAt
                - digest
                - podUID
                - size
                - targetContainerID
                - targetPodIP
                - targetPodName
                - targetPodUID
                properties:
                  podUID:
                    description: UID of the pod that sends.
                    type: string
                  targetPodName:
                    description: Name of the OpenBao pod that receives.
                    type: string
                  targetPodUID:
                    description: UID of the OpenBao pod that receives.
                    type: string
                  targetPodIP:
                    description: Address of the OpenBao pod that receives.
                    type: string
                  targetContainerID:
                    description: Id of the OpenBao container that receives.
                    type: string
                  targetClusterID:
                    description: Id that OpenBao gave the cluster's data before the restore.
                    type: string
                  key:
                    description: Object key of the snapshot, where source.select chose it.
                    type: string
                  takenAt:
                    description: When that snapshot was taken.
                    type: string
                    format: date-time
                  recoveryLogin:
                    description: >-
                      What the snapshot's manifest says of the operator's login, for spec.restoreFrom of a cluster.
                    type: string
                  digest:
                    description: SHA-256 of the bytes that are sent.
                    type: string
                    pattern: ^sha256:[a-f0-9]{64}$
                  size:
                    description: Bytes that are sent.
                    type: integer
                    format: int64
                    minimum: 1
                    maximum: 5497558138880
                  claimedAt:
                    description: When it was written.
                    type: string
                    format: date-time
              restart:
                description: >-
                  Restart of all servers: after an administrator chose Resume, or because the data is another cluster's.
                type: object
                nullable: true
                required: [pods]
                properties:
                  pods:
                    description: The pods as they were, in any order.
                    type: array
                    minItems: 1
                    maxItems: 1024
                    x-kubernetes-list-type: atomic
                    items:
                      description: One pod.
                      type: object
                      required: [name, statefulSetUID, uid]
                      properties:
                        name:
                          description: Name.
                          type: string
                        uid:
                          description: UID; another UID means that it was replaced.
                          type: string
                        statefulSetUID:
                          description: UID of its StatefulSet.
                          type: string
                  completedAt:
                    description: When all had been replaced and were Ready.
                    type: string
                    format: date-time
              target:
                description: The new cluster, with clusterTemplate.
                type: object
                nullable: true
                required: [reservedAt]
                properties:
                  reservedAt:
                    description: When its creation was decided.
                    type: string
                    format: date-time
                  uid:
                    description: UID of the OpenBaoCluster.
                    type: string
                  dataPVCUID:
                    description: UID of its data claim.
                    type: string
                  bootstrapClusterID:
                    description: Cluster id before the restore.
                    type: string
                  appliedAt:
                    description: When it reported the expected cluster id.
                    type: string
                    format: date-time
                  cleanup:
                    description: Deletion of a Disposable cluster.
                    type: string
                    enum: [Pending, Complete, Failed]
              administratorDisposition:
                description: >-
                  What an administrator chose after Unknown: Resume restarts the servers and goes on, Abandon leaves
                  the cluster paused.
                type: string
                enum: [Resume, Abandon]
              conditions:
                description: Conditions such as RestoreComplete, RestoreConfigurationReady and OperationLockOverride.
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
