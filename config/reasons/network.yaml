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
