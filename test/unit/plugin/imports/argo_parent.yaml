# An Application of a parent chart, with values as text, parameters, and HCL as JSON.
apiVersion: argoproj.io/v1alpha1
kind: Application
metadata: {name: platform, namespace: argocd}
spec:
  destination: {namespace: platform}
  source:
    path: charts/platform
    helm:
      parameters:
      - {name: openbao.server.ha.replicas, value: "5"}
      - {name: 'openbao.server.annotations.example\.com/team', value: core}
      values: |
        dashboards: {enabled: true}
        openbao:
          injector: {enabled: false}
          ui: {enabled: true, serviceType: LoadBalancer, externalPort: 443, activeOpenbaoPodOnly: true}
          server:
            image: {tag: 2.6.1}
            extraSecretEnvironmentVars:
            - {envName: VAULT_TOKEN, secretName: transit, secretKey: token}
            ha:
              enabled: true
              raft:
                enabled: true
                config: |
                  {"listener": [{"tcp": {"tls_disable": true}}],
                   "storage": {"raft": {"path": "/openbao/data"}},
                   "seal": {"transit": {"address": "https://root.example.com", "key_name": "k", "mount_path": "transit/"}}}
