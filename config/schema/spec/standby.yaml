# The second site of a cluster.

Standby:
  description: >-
    Pairs this cluster with an OpenBaoCluster elsewhere. Both name each other. The servers of one vote and lead;
    those of the other follow without votes. status.standby says which is which.
  type: object
  required: [peer]
  properties:
    peer:
      description: The other OpenBaoCluster. Its servers' names, POD.NAME.NAMESPACE.svc, must resolve here.
      type: object
      required: [name]
      properties:
        name:
          description: Its name, which must differ from this cluster's.
          type: string
          minLength: 1
          maxLength: 63
        namespace:
          description: Its namespace; absent means the same name as this one.
          type: string
          maxLength: 63
        cidrs:
          description: >-
            Address ranges of its pods and its operator, for the network policy. Without this field, the
            policy admits the pods of the peer's namespace, which suits a multi-cluster mesh.
          type: array
          maxItems: 32
          x-kubernetes-list-type: atomic
          items:
            description: One range, for example 10.32.0.0/16.
            type: string
            maxLength: 64
        caSecretRef:
          $ref: MoveSecretRef
          description: Secret in this namespace whose key ca.crt holds the peer's CA; needed with TLS.
    startAs:
      description: >-
        What a cluster without data does: Standby joins the peer, Primary initializes itself. Absent means
        Standby. It has no effect once the cluster has data.
      type: string
      enum: [Standby, Primary]
    tokenSecretRef:
      $ref: MoveSecretRef
      description: >-
        Secret in this namespace whose key token holds an administrator's token. A standby uses it once, to create
        the logins of its operator and Jobs. Delete the Secret afterwards.
    maxLagSeconds:
      description: How far a standby may be behind before it is reported and stops being Ready; absent means 30.
      type: integer
      format: int32
      minimum: 1
