# The servers that a cluster moves in from.

MoveFrom:
  description: >-
    OpenBao servers elsewhere whose data this cluster takes over while they run. The new servers join them and
    copy all data. Then they take over the votes and the leadership, and the old servers leave; a person
    approves each of these two steps. The field has no effect once the cluster has its data.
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
    tlsServerName:
      description: >-
        Name that the old servers' certificates have, for example vault.example.com, if they lack the hosts of
        the addresses. Absent means the host of each address.
      type: string
      maxLength: 253
    tokenSecretRef:
      $ref: MoveSecretRef
      description: >-
        Secret in the same namespace whose key token holds a token of an administrator of the old servers. It
        is needed until the move is over; delete it then, and revoke the token.
    unsealKeysSecretRef:
      $ref: MoveSecretRef
      description: >-
        Secret in the same namespace with enough unseal keys to unseal an old server, each in an entry of its
        own. It is needed only if people unseal the old servers by hand (Shamir). The operator unseals the new
        servers with these keys and does not store them. Delete the Secret when the move is over.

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
