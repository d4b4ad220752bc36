# What people add to the servers' pods: CA certificates, variables and volumes.

Trust:
  description: What the servers trust besides the CA certificates of their image.
  type: object
  properties:
    caBundles:
      description: >-
        CA certificates in PEM form, at most 16 keys, for example of an OIDC provider or an LDAP server. When their
        content changes, the servers restart one by one.
      type: array
      maxItems: 16
      items:
        $ref: CaBundle

CaBundle:
  description: One key of a ConfigMap or of a Secret.
  type: object
  properties:
    configMapKeyRef:
      $ref: DataKeyRef
      description: Key of a ConfigMap in the same namespace.
    secretKeyRef:
      $ref: DataKeyRef
      description: Key of a Secret in the same namespace.

DataKeyRef:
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

Variables:
  description: >-
    Further environment variables of the OpenBao container, at most 64. Those that would override the operator's
    configuration are refused.
  type: array
  maxItems: 64
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [name]
  items:
    $ref: Variable

Variable:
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
          $ref: DataKeyRef
          description: Key of a Secret in the same namespace.
        configMapKeyRef:
          $ref: DataKeyRef
          description: Key of a ConfigMap in the same namespace.
        fieldRef:
          description: A field of the pod.
          type: object
          required: [fieldPath]
          properties:
            fieldPath:
              description: Its path, for example status.hostIP.
              type: string
            apiVersion:
              description: API version in which the path is written; absent means v1.
              type: string
        resourceFieldRef:
          description: A request or limit of the container.
          type: object
          required: [resource]
          properties:
            resource:
              description: The request or limit, for example limits.memory.
              type: string
            divisor:
              $ref: Quantity
              description: Unit of the value, for example 1Mi; absent leaves bytes and cores.

Volumes:
  description: Further volumes of the OpenBao container, at most 16; each is mounted at /mnt/NAME.
  type: array
  maxItems: 16
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [name]
  items:
    $ref: Volume

Volume:
  description: One volume, with exactly one source as in a pod.
  type: object
  required: [name]
  x-kubernetes-validations:
  - rule: >-
      !has(self.hostPath)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: is refused, because restricted pods may not mount a node's files; use a PVC, a Secret or a ConfigMap
    fieldPath: .hostPath
  properties:
    name:
      description: Its name, for example queue for /mnt/queue.
      type: string
      minLength: 1
      maxLength: 59
    secret:
      $ref: SecretVolume
    configMap:
      $ref: KeyFiles
      description: A ConfigMap in the same namespace.
    projected:
      $ref: ProjectedVolume
    emptyDir:
      description: A directory that is gone with the pod.
      type: object
      properties:
        medium:
          description: The value Memory keeps the directory in memory; absent means the node's disk.
          type: string
        sizeLimit:
          $ref: Quantity
          description: Largest size of the directory, for example 64Mi.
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
      $ref: CsiVolume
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
      description: >-
        Always refused, because the pods are restricted. The field exists so that the API server does not
        silently drop it.
      type: object
      properties:
        path:
          description: Has no use, because hostPath is refused.
          type: string
        type:
          description: Has no use, because hostPath is refused.
          type: string

SecretVolume:
  description: A Secret in the same namespace.
  type: object
  required: [secretName]
  properties:
    secretName:
      description: Name of the Secret.
      type: string
    items:
      $ref: KeysAsFiles
    defaultMode:
      description: Mode of the files, for example 0440; absent means 0644.
      type: integer
      format: int32
    optional:
      description: true lets the pods start without it.
      type: boolean

KeyFiles:
  type: object
  required: [name]
  properties:
    name:
      description: Name of the object.
      type: string
    items:
      $ref: KeysAsFiles
    defaultMode:
      description: Mode of the files, for example 0755; absent means 0644. Not inside projected.
      type: integer
      format: int32
    optional:
      description: true lets the pods start without it.
      type: boolean

KeysAsFiles:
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

ProjectedVolume:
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
        $ref: ProjectedSource

ProjectedSource:
  description: One source.
  type: object
  properties:
    secret:
      $ref: KeyFiles
      description: A Secret in the same namespace.
    configMap:
      $ref: KeyFiles
      description: A ConfigMap in the same namespace.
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

CsiVolume:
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
