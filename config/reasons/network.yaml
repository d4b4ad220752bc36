title: Network and monitoring
reasons:
  APIServerAddressUnknown:
    under: [Degraded=True]
    means: The operator runs outside a pod, so network policies lack the API server's address.
    do: Set `spec.network.apiServerCIDR` or `--api-server-cidr`.
  APIServerEndpointsUnknown:
    under: [Degraded=True, Event]
    means: The operator may not read the API server's endpoints, so network policies may keep the servers from it.
    do: Apply the operator's Role in namespace `default` (chart or `config/rbac`), or set `spec.network.apiServerEndpointIPs`.
  CiliumMissing:
    under: [Degraded=True, Stalled=True, Event]
    blocks_ready: true
    means: &CiliumMissing The API server does not know the kind CiliumNetworkPolicy, or refused the policy.
    do: &CiliumMissing-do Without Cilium, remove `spec.network.apiServerEgress`.
  CiliumPolicyRefused:
    under: [Degraded=True]
    blocks_ready: true
    means: *CiliumMissing
    do: *CiliumMissing-do
  NetworkEgressRulesRequired:
    under: [Degraded=True, OpenBaoRestore]
    means: A Hardened cluster has no egress rule for the object store.
    do: Set `spec.network.egressRules`.
  GatewayAPIMissing:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: &GatewayAPIMissing The objects for `spec.gateway` cannot be created, or the Gateway rejects them.
    do: &GatewayAPIMissing-do See [Gateways](../operations/access.md#a-gateway).
  GatewayRefused:
    under: [Degraded=True, Ready=False, Event]
    blocks_ready: true
    means: *GatewayAPIMissing
    do: *GatewayAPIMissing-do
  NoAddress:
    under: [IngressIntegrationReady=False]
    means: >-
      No controller has published an address for the Ingress. Nothing waits for it. With `readinessMode: Created` the condition needs
      none.
  ServersOpenToAll:
    under: [Event]
    means: With an Ingress and no trusted peers, the network policy admits everybody.
    do: Set `spec.network.trustedIngressPeers`.
  ServiceMonitorMissing:
    under: [Degraded=True, Event]
    means: &ServiceMonitorMissing The API server does not know the kind ServiceMonitor, or refused the object.
    do: &ServiceMonitorMissing-do Install the Prometheus Operator, or disable `spec.observability.metrics.serviceMonitor`.
  ServiceMonitorRefused:
    under: [Degraded=True]
    means: *ServiceMonitorMissing
    do: *ServiceMonitorMissing-do
  MetricsNeedToken:
    under: [Event]
    means: &MetricsNeedToken Prometheus lacks a token for the servers, or the network policy blocks it.
    do: &MetricsNeedToken-do See [metrics](../metrics.md).
  MetricsNotReachable:
    under: [Event]
    means: *MetricsNeedToken
    do: *MetricsNeedToken-do
  ClientsNotAdmitted:
    under: [Degraded=True, Event]
    means: A load balancer, a node port or an extra listener exists, and the network policy lets no client reach it.
    do: >-
      Add the lines from the message. A load balancer can use `spec.service.loadBalancerSourceRanges` with `externalTrafficPolicy: Local`
      instead. With policies of your own, set `spec.network.policy: Disabled`. See [the network](../operations/network.md).
  MountUnreachable:
    under: [Degraded=True, Event]
    means: The network policy keeps the servers from the identity provider or database of a mount. A move does not begin.
    do: >-
      Add the rule from the message to `spec.network.egressRules`, as narrow as you can; the message then names the next mount. With
      egress policies of your own, set `spec.network.policy: IngressOnly`.
  MountsNotChecked:
    under: [Event]
    means: The operator may not read a mount's configuration, so it cannot tell whether the servers reach what it names.
    do: >-
      Check the egress rules yourself, or add read and list on the paths from the message to policy `openbao-operator`. The connections of a database
      mount can show passwords and client keys.
  TokenReviewNotAllowed:
    under: [Degraded=True, Event]
    blocks_ready: true
    means: The servers may not create TokenReviews, so Kubernetes logins fail with 403. A move does not begin.
    do: Set `spec.serviceAccount.tokenReview`, or run the command from the message.
  IngressSecretMissing:
    under: [Event]
    means: The Ingress names the servers' TLS Secret, which does not exist without TLS.
    do: Set `spec.ingress.certificate` or `spec.ingress.tlsSecretName`.
  ClientConfigNotCopied:
    under: [Degraded=True, Event]
    means: A namespace of `spec.clientConfig.namespaceSelector` did not get the ConfigMap with the CA.
    do: Let the operator list namespaces and write ConfigMaps there, remove the ConfigMap that is in the way, or narrow the selector.
