# A cluster that uses every block is accepted whole.
# expect: accepted
# returns: spec.selfInit.requests.4.data.nested.n=1
# returns: spec.selfInit.requests.1.when=true
# returns: spec.audit.1.options.n=5
# returns: spec.network.egressRules.0.ports.1.port=https
# returns: spec.backup.restoreTest.clusterTemplate.tls.rotationPeriod=720h
# returns: spec.resources.limits.cpu=2
apiVersion: openbao.org/v1alpha1
kind: OpenBaoCluster
metadata:
  name: everything
spec:
  version: v2.7.2
  profile: Hardened
  replicas: 3
  storage:
    size: 10Gi
    storageClassName: fast
  tls:
    enabled: true
    extraSANs:
    - bao.example.com
    - 192.0.2.10
    rotationPeriod: 1440h30m
  image: registry.example.com/openbao/openbao:2.7.2
  imagePullSecrets:
  - name: pull
  resources:
    requests:
      cpu: 250m
      memory: 256Mi
    limits:
      cpu: 2
      memory: 1Gi
  podMetadata:
    labels:
      team: a
    annotations:
      note: b
  serviceAccount:
    name: bao
    annotations:
      eks.amazonaws.com/role-arn: arn:aws:iam::1:role/bao
  securityContext:
    runAsUser: 100
    fsGroupChangePolicy: OnRootMismatch
    seccompProfile:
      type: RuntimeDefault
    supplementalGroups:
    - 1
    - 2
  jobPodMetadata:
    labels: {sidecar.istio.io/inject: "true"}
    annotations: {karpenter.sh/do-not-disrupt: "false"}
  jobResources:
    requests: {cpu: 100m}
    limits: {cpu: 1}
  workloadHardening:
    appArmorEnabled: true
  initContainer:
    enabled: true
    image: registry.example.com/init:1
  configuration:
    ui: false
    logLevel: debug
    logging:
      format: json
      rotateDuration: 24h
    cacheSize: 131072
    defaultLeaseTTL: 768h
    maxLeaseTTL: 30d
    listener:
      proxyProtocolBehavior: use_always
      tlsMinVersion: tls13
      tlsMaxVersion: tls13
      tlsKeyExchangePreferences:
      - X25519MLKEM768
      - SecP256r1MLKEM768
    raft:
      performanceMultiplier: 1
      autopilot:
        minQuorum: 3
        maxTrailingLogs: 500
    plugin:
      autoDownload: true
      autoRegister: true
      downloadBehavior: continue
      filePermissions: '0755'
      fileUID: 100
  unseal:
    type: awskms
    awskms:
      region: eu-central-1
      kmsKeyID: alias/bao
    credentialsSecretRef:
      name: seal
  selfInit:
    enabled: true
    oidc:
      enabled: true
      audience: openbao-internal
      issuer: https://kubernetes.default.svc
      policyApproverRef:
        namespace: admin
        name: approver
      additionalSubjects:
        backup:
        - system:serviceaccount:bao-dr:bao-backup-serviceaccount
    requests:
    - name: audit-stdout
      operation: update
      path: sys/audit/stdout
      auditDevice:
        type: file
        fileOptions:
          filePath: stdout
    - name: userpass
      operation: create
      path: sys/auth/userpass
      authMethod:
        type: userpass
        config:
          default_lease_ttl: 1h
      when: true
    - name: kv
      operation: update
      path: sys/mounts/kv
      secretEngine:
        type: kv
        options:
          version: '2'
      allowFailure: true
    - name: ops
      operation: update
      path: sys/policies/acl/ops
      policy:
        policy: path "*" { capabilities = ["read"] }
    - name: _user
      operation: update
      path: auth/userpass/users/ops
      data:
        token_policies:
        - ops
        nested:
          n: 1
      headers:
        X-Vault-Namespace:
        - a
      when:
        eval_source: cel
        eval_type: bool
        expression: 'true'
  recoveryKeys:
    initial:
      shares: 1
      threshold: 1
      recipients:
      - name: anna
        fingerprint: abababababababababababababababababababab
        pgpPublicKey: bQ==
  controllerJWTMode: Target
  upgrade:
    strategy: BlueGreen
    preUpgradeSnapshot: true
    jwtAuthRole: up
    requests:
      retry: '1'
      promote: '2'
      rollback: '3'
    blueGreen:
      autoPromote: false
      maxJobFailures: 3
      preUpgradeSnapshot: true
      verification:
        minSyncDuration: 5m
        prePromotionHook:
          image: hook:1
          command:
          - /check
          args:
          - -v
          timeoutSeconds: 60
  backup:
    schedule: CRON_TZ=Europe/Berlin 0 3 * * mon-fri
    target:
      provider: azure
      bucket: snapshots
      azure:
        storageAccount: acct
      workloadIdentity:
        podLabels:
          azure.workload.identity/use: 'true'
    retention:
      maxCount: 7
      maxAge: 168h
    jwtAuthRole: b
    restoreTest:
      everySuccessfulBackups: 7
      namespace: drill
      isolation: {acceptRisk: false, kmsCIDRs: [10.0.8.0/28]}
      scratchVolume: {storageClassName: standard}
      cleanupAfterSeconds: 300
      credentialsSecretRef:
        name: store
      clusterTemplate:
        version: 2.7.2
        storage:
          size: 10Gi
        tls:
          enabled: true
        unseal:
          type: transit
          transit:
            address: https://seal.example.com:8200
            keyName: k
            mountPath: transit/
  restore:
    jwtAuthRole: r
  runtime:
    restartAt: '2026-01-15T10:00:00Z'
  maintenance:
    enabled: true
  deletionPolicy: DeletePVCs
  service:
    type: LoadBalancer
    annotations:
      a: b
  ingress:
    enabled: true
    host: bao.example.com
    className: nginx
    path: /
    pathType: Exact
  gateway:
    enabled: true
    gatewayRef:
      name: gw
      namespace: edge
    hostname: bao2.example.com
    listenerName: tls
    backendTLS: {}
  network:
    apiServerCIDR: 10.96.0.1/32
    apiServerEndpointIPs:
    - 192.0.2.1
    dnsEndpointIPs:
    - 169.254.20.10
    egressRules:
    - to:
      - ipBlock:
          cidr: 192.0.2.0/24
          except:
          - 192.0.2.9/32
      ports:
      - protocol: TCP
        port: 443
        endPort: 445
      - port: https
    ingressRules:
    - from:
      - namespaceSelector:
          matchExpressions:
          - key: team
            operator: In
            values:
            - a
    trustedIngressPeers:
    - podSelector:
        matchLabels:
          app: traefik
      namespaceSelector: {}
  observability:
    metrics:
      enabled: true
      scrapeProfile: AllNodes
      metricsOnlyListener:
        unauthenticatedMetricsAccess: true
      serviceMonitor:
        enabled: true
        labels:
          release: prom
        authorization:
          credentialsSecret:
            name: tok
        tlsConfig:
          caSecret:
            name: ca
  telemetry:
    prometheusRetentionTime: 24h
    dogStatsdTags:
    - a
  audit:
  - type: file
    path: file
    fileOptions:
      filePath: /openbao/audit/a.log
      mode: '0640'
  - type: socket
    path: s
    options:
      address: x:1
      n: 5
  - type: http
    path: h
    httpOptions:
      uri: https://c.example.com
      headers:
        X-A:
        - b
  auditFileStorage:
    mode: ExistingPVC
    existingClaimName: audit
  plugins:
  - type: secret
    name: x
    image: registry.example.com/x:1
    args:
    - -a
    env:
    - A=b
  imageVerification:
    enabled: true
    publicKey: '-----BEGIN PUBLIC KEY-----'
  operatorImageVerification:
    enabled: true
    issuerRegExp: ^https://a$
    subjectRegExp: ^b$
    failurePolicy: Warn
  readReplicas:
    replicas: 2
    service:
      enabled: true
    storage:
      size: 5Gi
    template:
      metadata:
        labels:
          a: b
      resources:
        limits:
          memory: 1Gi
      scheduling:
        nodeSelector:
          a: b
        tolerations:
        - key: k
          operator: Exists
          effect: NoSchedule
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 1
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    a: b
        topologySpreadConstraints:
        - maxSkew: 1
          topologyKey: zone
          whenUnsatisfiable: ScheduleAnyway
