# People sign in at an OIDC provider and an LDAP server whose certificates a company CA has signed.
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: lodge, namespace: lodge}
spec:
  version: "2.6.2"
  profile: Development
  replicas: 3
  storage: {size: 10Gi}
  tls: {enabled: true}
  trust:
    caBundles:
    - configMapKeyRef: {name: company-roots, key: bundle.pem}
  network:
    egressRules:
    - to: [{ipBlock: {cidr: 203.0.113.0/24}}]
      ports: [{protocol: TCP, port: 443}, {protocol: TCP, port: 636}]
