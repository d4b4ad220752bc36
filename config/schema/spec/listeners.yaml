# The listeners in the server's configuration file.

Listener:
  description: Settings of the listeners for clients; their addresses belong to the operator.
  type: object
  x-kubernetes-validations:
  - rule: >-
      !(has(self.tlsMinVersion) && has(self.tlsMaxVersion) && self.tlsMinVersion == 'tls13' &&
      self.tlsMaxVersion == 'tls12')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: must not be older than tlsMinVersion
    fieldPath: .tlsMaxVersion
  - rule: >-
      !has(self.tlsDisable) || !self.tlsDisable || !(has(self.tlsMinVersion) ||
      has(self.tlsMaxVersion) || has(self.tlsKeyExchangePreferences))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      true leaves no TLS to configure; remove tlsMinVersion, tlsMaxVersion and
      tlsKeyExchangePreferences
    fieldPath: .tlsDisable
  - rule: >-
      !has(self.tlsKeyExchangePreferences) || self.tlsKeyExchangePreferences.exists(g, g in
      ['X25519', 'CurveP256', 'CurveP384', 'CurveP521']) || (has(self.tlsMinVersion) &&
      self.tlsMinVersion == 'tls13')
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: >-
      a list of post-quantum groups only needs tlsMinVersion tls13, because TLS 1.2 has none of them
    fieldPath: .tlsKeyExchangePreferences
  properties:
    proxyProtocolBehavior:
      description: >-
        Which senders of PROXY protocol headers are trusted; without this field the protocol is off.
      type: string
      enum: [use_always, allow_any, allow_authorized, deny_unauthorized]
    proxyProtocolAuthorizedAddrs:
      description: >-
        Addresses or networks of the proxies whose headers are trusted, for example [10.0.0.0/8]; needed for
        allow_authorized.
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
      description: Largest request in bytes, at least 1048576; absent means 33554432. Snapshots are exempt.
      type: integer
      format: int64
      minimum: 1048576
    maxRequestDuration:
      $ref: ServerDuration
      description: Time after which a request is cancelled, at least 30s; absent means 90s.
    maxRequestJSONMemory:
      description: >-
        Memory in bytes that the JSON of one request may take once it is parsed, at least 1048576; absent leaves the
        default of OpenBao.
      type: integer
      format: int64
      minimum: 1048576
    maxRequestJSONStrings:
      description: Strings that the JSON of one request may have, at least 1000; absent leaves the default of OpenBao.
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
      $ref: ForwardedFor

ForwardedFor:
  description: Proxies whose X-Forwarded-For header names the client, for audit logs and address rules.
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
      description: >-
        Number of addresses at the end of the header that belong to further proxies; absent means 0.
      type: integer
      format: int32
      minimum: 0
    rejectNotPresent:
      description: >-
        true refuses requests without the header, on extraListeners and the listener of tls.publicSecretName. Port 8200
        never does, because probes and Jobs send none.
      type: boolean
    rejectNotAuthorized:
      description: >-
        true refuses a request that has the header but does not come from authorizedAddrs. Otherwise the
        header of such a request is ignored.
      type: boolean

ExtraListeners:
  description: Further listeners, at most 8. Service <cluster>-active has a port for each that is not on loopback.
  type: array
  maxItems: 8
  x-kubernetes-list-type: map
  x-kubernetes-list-map-keys: [name]
  items:
    $ref: ExtraListener

ExtraListener:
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
        Its port, for example 8300. OpenBao also uses the next higher port. The operator reserves 8199 to
        8204.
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
        $ref: NetworkPeer
        description: One peer.
    loopback:
      description: true listens on 127.0.0.1 alone, for kubectl exec and port-forward.
      type: boolean
    allowGenerateRoot:
      description: >-
        true serves sys/generate-root without a token here; a Hardened cluster allows that only with loopback.
      type: boolean
