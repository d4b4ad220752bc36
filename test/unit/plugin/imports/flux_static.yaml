# A HelmRelease with a static seal, a route, backups, and a variable that Flux substitutes.
apiVersion: source.toolkit.fluxcd.io/v1
kind: HelmRepository
metadata: {name: openbao}
---
apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: &app openbao, namespace: secrets}
spec:
  chart:
    spec: {chart: *app, version: 0.28.3}
  values:
    csi: {enabled: true}
    snapshotAgent:
      enabled: true
      schedule: 0 3 * * *
      s3CredentialsSecret: store
      config: {s3Host: s3.example.com, s3Uri: s3://snapshots/bao/, s3ExpireDays: "7"}
    server:
      affinity: ""
      authDelegator: {enabled: false}
      extraVolumes:
      - {type: secret, name: seal}
      gateway:
        httpRoute:
          enabled: true
          hosts: [bao.${DOMAIN}]
          parentRefs:
          - {name: edge, namespace: gateways, sectionName: https}
      standalone:
        config: >
          listener "tcp" { tls_disable = 1 }

          storage "raft" { path = "/openbao/data" }

          seal "static" {
            current_key_id = "spring"
            current_key = "file:///openbao/userconfig/seal/spring.key"
          }
