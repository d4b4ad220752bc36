# Servers without a vote that answer reads.

ReadReplicas:
  description: Servers that never vote and answer reads; absent means none.
  type: object
  properties:
    replicas:
      description: Number of these servers, for example 2; absent means 0.
      type: integer
      format: int32
      minimum: 0
    service:
      description: Service NAME-read of these servers; while none of them is ready, the voters answer there.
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
            Whether the Service has addresses of one IP family or of both; absent means the cluster's default.
          type: string
          enum: [SingleStack, PreferDualStack, RequireDualStack]
        ipFamilies:
          description: IP families of the Service, the primary one first, for example [IPv6, IPv4].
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
      description: Data volumes of these servers; fields that are absent have the voters' values.
      type: object
      properties:
        size:
          $ref: ClaimSize
          description: >-
            Size of the volume of each server, for example 10Gi, which may grow but never shrink; absent
            means storage.size.
        storageClassName:
          description: StorageClass of the volumes. Without it they have the class of the voters.
          type: string
          maxLength: 253
    template:
      description: Pods of these servers; fields that are absent have the voters' values.
      type: object
      properties:
        metadata:
          $ref: PodMetadata
          description: Further labels and annotations of these pods.
        resources:
          $ref: Resources
          description: Requests and limits of the OpenBao container of these pods.
        scheduling:
          $ref: Scheduling
