# The pods of servers and Jobs: version, storage, metadata, resources, identity and probes.

Version:
  description: >-
    OpenBao version to run, for example 2.7.2; a change starts an upgrade, which has no way back once a server of
    the new version has led. A leading v is allowed, a tag
    such as latest is not.
  type: string
  pattern: >-
    ^v?(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)\.(0|[1-9][0-9]*)(-(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*)(\.(0|[1-9][0-9]*|[0-9]*[A-Za-z-][0-9A-Za-z-]*))*)?(\+[0-9A-Za-z-]+(\.[0-9A-Za-z-]+)*)?$
  minLength: 1
  maxLength: 64
  x-kubernetes-validations:
  - rule: >-
      self.matches('^v?[0-9]+\\.[0-9]+\\.[0-9]+([-+].+)?$')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      must be a full version of three numbers, for example 2.7.2 or v2.7.2-rc1; tags such as latest or
      2.7 say nothing about what runs and are refused

Storage:
  description: Data volumes of the servers.
  type: object
  required: [size]
  properties:
    size:
      description: >-
        Size of the volume of each server, for example 10Gi. A larger size expands the volumes, where the class
        allows it. For a smaller size the servers move to new volumes, if the data fits.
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
      description: >-
        StorageClass of the volumes, for example fast-ssd; absent means the default class of the
        Kubernetes cluster. For another class the servers move to new volumes.
      type: string
      maxLength: 253
    replace:
      $feature: volume-replacement
      description: >-
        Asks for new volumes although size and class stay the same: to win back space, or to leave a node or a
        zone. Removing it cancels a replacement that is under way.
      type: object
      required: [request]
      properties:
        request:
          description: Each new value, for example the date, starts one replacement or retries a failed one.
          type: string
          minLength: 1
          maxLength: 256
        server:
          description: Name of the one pod that gets a new volume; absent means all servers.
          type: string
          maxLength: 253
        deletePVC:
          description: >-
            The new PVC of a single server needs the name of its old one, so that one is deleted. With
            deletionPolicy Retain, this must be true to allow that.
          type: boolean
    metadata:
      $ref: PodMetadata
      description: Further labels and annotations of the servers' PVCs; a change reaches those that exist.
      properties:
        labels:
          description: Labels added to the PVCs; the operator's own labels are refused.
        annotations:
          description: Annotations added to the PVCs; those under openbao.org are refused.

PodMetadata:
  description: Further labels and annotations of the pods.
  type: object
  properties:
    labels:
      description: Labels added to the pods; they cannot override the operator's labels.
      type: object
      additionalProperties:
        description: Value of this key.
        type: string
    annotations:
      description: Annotations added to the pods; they cannot override the operator's annotations.
      type: object
      additionalProperties:
        description: Value of this key.
        type: string

Resources:
  description: Requests and limits of the OpenBao container; absent means requests of 100m and 256Mi.
  type: object
  properties:
    requests:
      description: >-
        Amount that the scheduler reserves for each resource, for example cpu: 250m and memory: 256Mi;
        absent means the limits.
      type: object
      additionalProperties:
        $ref: Quantity
        description: Reserved amount of this resource.
    limits:
      description: >-
        Most that the container may use of each resource, for example cpu: "1" and memory: 512Mi; absent
        means no limit.
      type: object
      additionalProperties:
        $ref: Quantity
        description: Most that may be used of this resource.
    claims:
      description: >-
        Dynamic resource claims that this container uses. They are refused, because the pods have none.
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

JobResources:
  description: >-
    Requests and limits of the short-lived pods: backups, restores, upgrades and hooks. Each amount replaces
    the operator's own. Set this if a LimitRange refuses the operator's amounts.
  type: object
  properties:
    requests:
      description: 'Amount that the scheduler reserves, for example cpu: 100m.'
      type: object
      additionalProperties:
        $ref: Quantity
        description: Reserved amount of this resource.
    limits:
      description: 'Most that such a pod may use, for example cpu: 400m.'
      type: object
      additionalProperties:
        $ref: Quantity
        description: Most that may be used of this resource.

ServiceAccount:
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
        true lets the servers create TokenReviews, which OpenBao's Kubernetes auth method needs; it restarts no server.
      type: boolean

InitContainer:
  description: >-
    Init container that puts the configuration into the pod; leave it out unless you need your own
    image.
  type: object
  x-kubernetes-validations:
  - rule: >-
      !has(self.enabled) || self.enabled
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: 'cannot be false: pods without the init container have no configuration; remove the field'
    fieldPath: .enabled
  properties:
    enabled:
      description: >-
        Must stay true: the init container puts the configuration and the probe into the pod.
      type: boolean
      default: true
    image:
      description: >-
        Image of the init container, for example registry.example.com/baokeeper:0.1.0; absent means the
        image of the operator.
      type: string
      maxLength: 1024

Probes:
  description: What happens to servers that start slowly or hang.
  type: object
  properties:
    hungLeader:
      description: >-
        What happens to a leader whose disk or audit device hangs; absent means Kill, so that another server
        leads. With Report, the leader keeps running and a condition reports it. An edit restarts no server.
      type: string
      enum: [Kill, Report]
    startup:
      description: The startup probe of the servers.
      type: object
      properties:
        failureThreshold:
          description: >-
            Failed probes, 5 seconds apart, after which a starting server is killed, for example 240 for a
            large store; absent means 60, which is 5 minutes.
          type: integer
          format: int32
          minimum: 60
          maximum: 720
