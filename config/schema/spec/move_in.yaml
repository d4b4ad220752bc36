# The servers that a cluster moves in from.

MoveFrom:
  description: >-
    OpenBao servers elsewhere whose data this cluster takes over while they run. The new servers join them,
    get all data, then the votes and the lead; the old ones leave when a person says so. Read until the
    cluster has its data, and without effect afterwards.
  type: object
  required: [addresses, tokenSecretRef]
  properties:
    addresses:
      description: >-
        API address of each old server, for example
        https://openbao-0.openbao-internal.vault.svc:8200, with the host that Raft lists it under.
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
      $ref: MoveSecretRef
      description: >-
        Secret in the same namespace whose key ca.crt holds the CA of the old servers' certificates; absent
        for addresses with http.
    tokenSecretRef:
      $ref: MoveSecretRef
      description: >-
        Secret in the same namespace whose key token holds a token of an administrator of the old servers. It
        is needed until the move is over; delete it then, and revoke the token.
    unsealKeysSecretRef:
      $ref: MoveSecretRef
      description: >-
        Secret in the same namespace with as many unseal keys as it takes to open an old server, one under
        each key. Only where people unseal the old servers by hand (Shamir). The operator opens the new
        servers with them, and keeps them nowhere; delete the Secret when the move is over.

MoveSecretRef:
  type: object
  x-kubernetes-map-type: atomic
  required: [name]
  properties:
    name:
      description: Name of the Secret.
      type: string
      minLength: 1
      maxLength: 253
