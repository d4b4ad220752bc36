# A load balancer with a fixed address on port 443 that leads to the leader alone and keeps the clients' addresses.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: quay, namespace: quay}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 5
  storage: {size: 20Gi}
  tls: {enabled: true, extraSANs: [bao.example.com, 192.0.2.20]}
  service:
    type: LoadBalancer
    target: Active
    port: 443
    loadBalancerIP: 192.0.2.20
    loadBalancerSourceRanges: [198.51.100.0/24]
    externalTrafficPolicy: Local
    labels: {example.com/address-pool: office}
