apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata: {name: a-cluster-with-the-longest-name-that-there-can-be-ok, namespace: team, uid: 0d7a5b0e-0000-4000-8000-000000000001, generation: 1}
spec:
  version: 2.7.2
  profile: Development
  replicas: 5
  storage: {size: 1Gi}
  jobResources: {requests: {cpu: 0.2}, limits: {memory: 1Gi}}
  tls: {enabled: false}
  selfInit: {enabled: true, oidc: {enabled: true, audience: bao}}
---
platform: OpenShift
