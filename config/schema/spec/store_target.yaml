# The object store that backups write to and restores read from.

StoreTarget:
  type: object
  required: [bucket]
  x-kubernetes-validations:
  - rule: >-
      self.provider != 's3' || (has(self.endpoint) && self.endpoint != '')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: provider s3 needs endpoint, for example https://s3.eu-central-1.amazonaws.com
    fieldPath: .endpoint
  - rule: >-
      self.provider == 'gcs' || !has(self.gcs)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block gcs belongs to provider gcs; remove it or change provider
    fieldPath: .gcs
  - rule: >-
      self.provider == 'azure' || !has(self.azure)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: the block azure belongs to provider azure; remove it or change provider
    fieldPath: .azure
  - rule: >-
      self.provider == 's3' || !has(self.objectLock)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: only provider s3 takes objectLock; set a retention policy on the bucket instead
    fieldPath: .objectLock
  - rule: >-
      self.provider == 's3' || !has(self.roleArn) || self.roleArn == ''
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: only provider s3 takes roleArn; use workloadIdentity
    fieldPath: .roleArn
  properties:
    provider:
      $valueFeatures: {gcs: other-stores, azure: other-stores}
      description: >-
        Kind of object store: s3 (the default, also for compatible stores), gcs or azure.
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
      $ref: SecretRef
      description: >-
        Secret in the same namespace with credentials: accessKeyId, secretAccessKey and optionally
        sessionToken, region for s3; credentials.json for gcs; connectionString, accountKey, or
        tenantId, clientId and clientSecret for azure; caCert and httpsProxy for all. Absent means
        roleArn or workload identity.
    workloadIdentity:
      $ref: WorkloadIdentity
    region:
      description: Region of an s3 bucket; absent means that of the endpoint, else us-east-1.
      type: string
      default: us-east-1
      maxLength: 64
    roleArn:
      description: >-
        Role that Jobs assume with their ServiceAccount token, for example
        arn:aws:iam::123456789012:role/openbao-backup; only for s3.
      type: string
      maxLength: 2048
    s3:
      description: Another place for region, usePathStyle and roleArn. Values here override those.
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
      description: >-
        true puts the bucket into the path instead of the host name, as MinIO needs; only for s3.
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
        Key with which the store encrypts snapshots: id or ARN of a KMS key (s3), resource name of a
        Cloud KMS key (gcs), or name of an encryption scope (azure); absent means the default of the
        bucket.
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
            Governance (the default) lets users with a special right delete a locked snapshot; with Compliance
            nobody can.
          type: string
          default: Governance
          enum: [Governance, Compliance]
        retainFor:
          description: How long a snapshot is locked after its upload, for example 720h for thirty days.
          type: string
          minLength: 1
          maxLength: 64
          x-kubernetes-validations:
          - rule: >-
              self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$')
              || (oldSelf.hasValue() && self == oldSelf.value())
            optionalOldSelf: true
            message: must be a duration of numbers with the units h, m or s, for example 30s, 5m or 720h
    httpsProxy:
      description: >-
        Proxy through which Jobs reach the store and the service that gives them an identity, for
        example http://proxy.example.com:3128. One that needs a password goes into the key httpsProxy
        of the credentials Secret. Absent means no proxy.
      type: string
      maxLength: 2048
    gcs:
      $feature: other-stores
      description: Settings of provider gcs.
      type: object
      properties:
        project:
          description: Project id; absent means the project of the credentials.
          type: string
        workloadIdentityProvider:
          description: >-
            Provider of a workload identity pool that trusts this Kubernetes cluster, for example
            projects/123456/locations/global/workloadIdentityPools/pool/providers/k8s; Jobs sign in
            with their ServiceAccount token, also outside GKE.
          type: string
          maxLength: 512
        serviceAccount:
          description: >-
            Email of the service account that Jobs become with workloadIdentityProvider; absent means
            that the rights are those of the pool's identity.
          type: string
          maxLength: 256
    azure:
      $feature: other-stores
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
            Client id of an application or identity that trusts this Kubernetes cluster: Jobs sign in
            with their ServiceAccount token, also outside AKS. Needs tenantID.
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

WorkloadIdentity:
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
      description: Labels added to the pods of the Jobs; they cannot override the operator's labels.
      type: object
      additionalProperties:
        description: Value of this key.
        type: string
