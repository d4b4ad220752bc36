# How clients reach the servers: Service, Ingress and Gateway API.

Service:
  description: >-
    Service <cluster>-public for clients; absent means that it exists only for ingress or gateway.
  type: object
  properties:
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
      description: 'IP families of the Service, the first one first, for example [IPv6, IPv4].'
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

Ingress:
  description: Ingress in front of the Service.
  type: object
  x-kubernetes-validations:
  - rule: >-
      !(has(self.enabled) && self.enabled) || (has(self.host) && self.host.size() > 0)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: 'host is needed while the Ingress is enabled, for example bao.example.com'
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
    tlsSecretName:
      description: >-
        Secret with the certificate that the Ingress serves; absent means <cluster>-tls-server.
      type: string
      maxLength: 253
    annotations:
      description: Annotations of the Ingress.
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

Gateway:
  description: Route of the Gateway API in front of the Service.
  type: object
  required: [enabled]
  x-kubernetes-validations:
  - rule: >-
      !self.enabled || (has(self.hostname) && self.hostname.size() > 0)
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: 'hostname is needed while the route is enabled, for example bao.example.com'
    fieldPath: .hostname
  - rule: >-
      !self.enabled || (has(self.gatewayRef) && has(self.gatewayRef.name) && self.gatewayRef.name.size() >
      0)
      || (oldSelf.hasValue() && self == oldSelf.value())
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
        Host name of the route, for example bao.example.com; needed while enabled is true. It is added to
        the server certificate.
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
            Name to expect in the server certificate; absent means <cluster>-public.<namespace>.svc.
          type: string
          maxLength: 253
