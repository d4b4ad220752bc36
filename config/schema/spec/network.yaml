# Network policies and proxies.

Network:
  description: Which connections the cluster's NetworkPolicies allow.
  type: object
  properties:
    policy:
      description: >-
        Enabled (the default) refuses what these fields do not allow, in both directions. IngressOnly leaves
        egress open or to your own policies, and Disabled creates no NetworkPolicy. The temporary clusters of
        restores always have Enabled.
      type: string
      enum: [Enabled, IngressOnly, Disabled]
    apiServerEgress:
      description: A further policy that lets the pods reach the Kubernetes API; absent means none.
      type: object
      required: [mode]
      properties:
        mode:
          description: >-
            Cilium makes a CiliumNetworkPolicy, because Cilium does not match the API server by its addresses.
          type: string
          enum: [Cilium]
        port:
          description: Port of the API server behind its Service, for example 443 on EKS and AKS; the default is 6443.
          type: integer
          format: int32
          default: 6443
          minimum: 1
          maximum: 65535
    httpsProxy:
      description: >-
        Proxy through which the servers reach names outside of the cluster, such as a KMS, for example
        http://proxy.example.com:3128; absent means none. A change restarts the servers.
      type: string
      maxLength: 2048
    noProxy:
      description: >-
        Further names that the servers reach directly, for example [kms.example.com]. Addresses and names of Services
        never go through the proxy.
      type: array
      maxItems: 64
      items:
        description: One name, with all names below it.
        type: string
        maxLength: 253
    apiServerCIDR:
      description: >-
        Address range of the Kubernetes API, for example 10.43.0.1/32; absent means the address that
        pods are given.
      type: string
      maxLength: 64
    apiServerEndpointIPs:
      description: >-
        Addresses of API servers behind the Service, reached on port 6443, for example
        ["192.168.166.2"]; some network plugins need them.
      type: array
      maxItems: 64
      items:
        description: One IP address.
        type: string
        maxLength: 64
    dnsNamespace:
      description: Namespace of the DNS pods; the default is kube-system.
      type: string
      default: kube-system
      maxLength: 63
    dnsEndpointIPs:
      description: Addresses of DNS servers that are not pods, for example ["169.254.20.10"].
      type: array
      maxItems: 64
      items:
        description: One IP address.
        type: string
        maxLength: 64
    egressRules:
      description: Further egress rules of NetworkPolicy, for example to the seal or the object store.
      type: array
      maxItems: 128
      items:
        description: One egress rule.
        type: object
        properties:
          to:
            description: Destinations; absent or empty means everywhere.
            type: array
            items:
              $ref: NetworkPeer
              description: One destination.
          ports:
            $ref: NetworkPorts
            description: Destination ports; absent or empty means all.
    ingressRules:
      description: Further ingress rules of NetworkPolicy.
      type: array
      maxItems: 128
      items:
        description: One ingress rule.
        type: object
        properties:
          from:
            description: Sources; absent or empty means everywhere.
            type: array
            items:
              $ref: NetworkPeer
              description: One source.
          ports:
            $ref: NetworkPorts
            description: Ports of the OpenBao pods; absent or empty means all.
    trustedIngressPeers:
      description: >-
        Peers of NetworkPolicy that may reach port 8200, for example the namespace of the ingress
        controller.
      type: array
      maxItems: 128
      items:
        $ref: NetworkPeer
        description: One peer.

NetworkPeer:
  type: object
  properties:
    podSelector:
      $ref: LabelSelector
      description: >-
        Pods; in the namespaces of namespaceSelector, or in the own namespace without it. An
        empty selector means all pods.
    namespaceSelector:
      $ref: LabelSelector
      description: Namespaces whose pods are meant; an empty selector means all namespaces.
    ipBlock:
      description: Address range; excludes both selectors.
      type: object
      required: [cidr]
      properties:
        cidr:
          description: Range in CIDR form, for example 192.0.2.0/24 or 2001:db8::/64.
          type: string
        except:
          description: Ranges inside cidr that are left out.
          type: array
          items:
            description: One range in CIDR form.
            type: string

NetworkPorts:
  type: array
  items:
    description: One port or range of ports.
    type: object
    properties:
      port:
        description: Port number, or the name of a container port; absent means all ports.
        anyOf:
        - type: integer
        - type: string
        x-kubernetes-int-or-string: true
      endPort:
        description: >-
          Last port of a range that starts at port, for example 32767; needs port as a number.
        type: integer
        format: int32
      protocol:
        description: TCP, UDP or SCTP; absent means TCP.
        type: string
