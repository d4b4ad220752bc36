# Metrics and telemetry of the servers.

Observability:
  description: Metrics.
  type: object
  properties:
    metrics:
      description: Prometheus metrics of the servers.
      type: object
      required: [enabled]
      x-kubernetes-validations:
      - rule: >-
          !self.enabled || !has(self.scrapeProfile) || self.scrapeProfile != 'AllNodes' ||
          !has(self.metricsOnlyListener) || !has(self.metricsOnlyListener.enabled) ||
          self.metricsOnlyListener.enabled
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: 'scrapeProfile AllNodes needs the listener; remove enabled: false'
        fieldPath: .metricsOnlyListener.enabled
      properties:
        enabled:
          description: true makes the servers keep Prometheus metrics; the default is false.
          type: boolean
          default: false
        scrapeProfile:
          description: >-
            Active (the default) scrapes the active server, AllNodes scrapes every server through
            metricsOnlyListener.
          type: string
          default: Active
          enum: [Active, AllNodes]
        metricsOnlyListener:
          $ref: MetricsListener
        serviceMonitor:
          $ref: ServiceMonitor

MetricsListener:
  description: Listener that serves nothing but metrics.
  type: object
  properties:
    enabled:
      description: true opens the listener; absent means only with scrapeProfile AllNodes.
      type: boolean
    port:
      description: Port of the listener; the default is 8202.
      type: integer
      format: int32
      default: 8202
      minimum: 1
      maximum: 65535
    unauthenticatedMetricsAccess:
      description: true serves metrics without a token, which standbys need.
      type: boolean

ServiceMonitor:
  description: ServiceMonitor for the Prometheus operator.
  type: object
  required: [enabled]
  properties:
    enabled:
      description: true (the default) creates it while metrics are on.
      type: boolean
      default: true
    interval:
      description: Time between scrapes; the default is 30s.
      type: string
      default: 30s
      pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
      maxLength: 64
      x-kubernetes-validations:
      - rule: >-
          self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$')
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: >-
          must be a duration of numbers with the units h, m or s, for example 30s, 5m or 720h
    scrapeTimeout:
      description: Longest time of one scrape, cut to the interval; the default is 10s.
      type: string
      default: 10s
      pattern: ^(([0-9]+(\.[0-9]+)?(ns|us|ms|s|m|h))+)?$
      maxLength: 64
      x-kubernetes-validations:
      - rule: >-
          self.matches('^(([0-9]+(\\.[0-9]+)?(ns|us|ms|s|m|h))+)?$')
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: >-
          must be a duration of numbers with the units h, m or s, for example 30s, 5m or 720h
    labels:
      description: Labels of the ServiceMonitor, for example those that your Prometheus selects.
      type: object
      additionalProperties:
        description: Value of this key.
        type: string
    annotations:
      description: Annotations of the ServiceMonitor.
      type: object
      additionalProperties:
        description: Value of this key.
        type: string
    jobLabel:
      description: >-
        Label of the Service that becomes the label job; absent means app.kubernetes.io/name.
      type: string
      maxLength: 317
    authorization:
      description: Token for the scrapes.
      type: object
      required: [credentialsSecret]
      properties:
        type:
          description: Type of the Authorization header; absent means Bearer.
          type: string
        credentialsSecret:
          $ref: KeyRef
          description: Secret that holds the token.
          properties:
            key:
              description: Key in it; absent means token.
    tlsConfig:
      description: How Prometheus verifies the servers; absent means the CA of the cluster.
      type: object
      x-kubernetes-validations:
      - rule: >-
          !(has(self.caConfigMap) && self.caConfigMap.name != '' && has(self.caSecret) &&
          self.caSecret.name != '')
          || (oldSelf.hasValue() && self == oldSelf.value())
        optionalOldSelf: true
        message: set caConfigMap or caSecret, not both
        fieldPath: .caSecret
      properties:
        serverName:
          description: Name to expect in the server certificate.
          type: string
          maxLength: 253
        insecureSkipVerify:
          description: true accepts any certificate; refused for Hardened clusters.
          type: boolean
        caConfigMap:
          $ref: KeyRef
          description: ConfigMap that holds the CA; excludes caSecret.
        caSecret:
          $ref: KeyRef
          description: Secret that holds the CA; excludes caConfigMap.

KeyRef:
  type: object
  required: [name]
  properties:
    name:
      description: Name of the object.
      type: string
      maxLength: 253
    key:
      description: Key in it; absent means ca.crt.
      type: string

Telemetry:
  description: Telemetry of the server; observability.metrics sets what Prometheus needs.
  type: object
  properties:
    usageGaugePeriod:
      $ref: ServerDuration
      description: >-
        Interval of the costly usage gauges, for example 10m; absent leaves the default of OpenBao.
    maximumGaugeCardinality:
      description: Most label values of one gauge, for example 500; absent leaves the default of OpenBao.
      type: integer
      format: int32
    disableHostname:
      description: true leaves the host name out of metric names.
      type: boolean
    enableHostnameLabel:
      description: true adds a host label to every metric.
      type: boolean
    metricsPrefix:
      description: First part of metric names; absent leaves the default of OpenBao.
      type: string
    leaseMetricsEpsilon:
      $ref: ServerDuration
      description: >-
        Width of the buckets of lease expiry, for example 1h; absent leaves the default of OpenBao.
    prometheusRetentionTime:
      $ref: ServerDuration
      description: >-
        How long Prometheus metrics are kept in memory, for example 24h; absent means 30s with
        observability.metrics, else the default of OpenBao.
    statsiteAddress:
      description: Address host:port of a statsite server, for example statsite.example.com:8125.
      type: string
    statsdAddress:
      description: Address host:port of a statsd server, for example statsd.example.com:8125.
      type: string
    dogStatsdAddress:
      description: Address host:port of a DogStatsD server, for example datadog.example.com:8125.
      type: string
    dogStatsdTags:
      description: Tags of all DogStatsD metrics.
      type: array
      items:
        description: One tag.
        type: string
    prefixFilter:
      description: >-
        Prefixes of metrics that are sent (+) or left out (-), for example ["-vault.route"]; absent leaves none out.
      type: array
      maxItems: 64
      items:
        description: One prefix, with + or - before it.
        type: string
        maxLength: 256
    filterDefault:
      description: false sends only the metrics that prefixFilter names with +; absent means true.
      type: boolean
    circonusAPIKey:
      description: API token of Circonus, in clear text.
      type: string
    circonusAPIApp:
      description: Application name of the Circonus API token.
      type: string
    circonusAPIURL:
      description: URL of the Circonus API.
      type: string
    circonusSubmissionInterval:
      description: Interval of submissions to Circonus, for example 10s.
      type: string
    circonusCheckID:
      description: Id of an existing Circonus check.
      type: string
    circonusCheckForceMetricActivation:
      description: '"true" activates metrics that Circonus has switched off.'
      type: string
    circonusCheckInstanceID:
      description: Name of this instance at Circonus.
      type: string
    circonusCheckSearchTag:
      description: Tag by which Circonus finds the check.
      type: string
    circonusCheckDisplayName:
      description: Name of the check in the Circonus interface.
      type: string
    circonusCheckTags:
      description: Further tags of the Circonus check, with commas between.
      type: string
    circonusBrokerID:
      description: Id of the Circonus broker.
      type: string
    circonusBrokerSelectTag:
      description: Tag by which a Circonus broker is chosen.
      type: string
    stackdriverProjectID:
      description: Google Cloud project that receives the metrics.
      type: string
    stackdriverLocation:
      description: Google Cloud or AWS region of the metrics.
      type: string
    stackdriverNamespace:
      description: Identifier that separates several sources in one project.
      type: string
    stackdriverDebugLogs:
      description: true logs what is sent to Google Cloud.
      type: boolean
