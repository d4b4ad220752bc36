"""Fields of spec that have no row in the table of edits, each with the reason.

An entry stands for the field and all below it; one that ends with * for every field that begins so.
The fields that ask for an operation are not here: its file in dev/life/operations names them.
"""

# The servers' configuration file has nothing of these.
NOT_IN_CONFIGURATION = """
    breakGlassAck controllerJWTMode deletionPolicy gateway image imagePullSecrets
    imageVerification ingress initContainer jobPodMetadata jobResources maintenance network
    operatorImageVerification paused podMetadata probes profile readReplicas reconcilePolicies
    recoveryKeys replicas resources restore runtime securityContext service serviceAccount storage
    version workloadHardening clientConfig env scheduling trust volumes
    management
    configuration.extraListeners[].from
    configuration.raft.autopilot observability.metrics.scrapeProfile
    observability.metrics.serviceMonitor tls.extraSANs tls.rotationPeriod
    unseal.credentialsSecretRef.namespace
""".split()

CLOUD = "it needs a stand-in for the cloud, which cloud_seals_test.py and awskms_test.py have"
PLUGIN = "it needs the program of a plugin"

REASONS = {
    "audit[].syslogOptions": "it is refused",
    "configuration.acmeCARoot": "it needs an ACME directory, which acme_test.py has",
    "configuration.plugin.directory": "it needs another image of the server, which installations_test.py has",
    "plugins[].command": "it needs another image of the server, which plugins_test.py has",
    "selfInit": "servers read it at their first start only; copied_test.py plays that",
    "standby": "it needs a second site, which standby_test.py has",
    "telemetry.circonus*": "the server would call a service that the sandbox has no stand-in for",
    "telemetry.stackdriver*": "the server would ask Google's metadata service for credentials",
    "tls.acme": "it needs an ACME directory, which acme_test.py has",
    "tls.enabled": "every client and Job of this test would have to change with it",
    "tls.mode": "acme_test.py plays ACME; External changes only where the certificate comes from",
    "tls.publicSecretName": "installations_test.py plays it, with an election and a renewal",
    "unseal.awskms": CLOUD,
    "unseal.azureKeyVault": CLOUD,
    "unseal.gcpCloudKMS": CLOUD,
    "unseal.ocikms": "the sandbox has no stand-in for that cloud",
    "unseal.kmip": "the sandbox has no KMIP server",
    "unseal.kms": PLUGIN,
    "unseal.pkcs11": "it needs an HSM, which pkcs11_test.py has",
    "unseal.static": "another key is a rotation and cannot be removed; keys_test.py plays it",
    "unseal.transit.namespace": "the key store of this test has no namespaces",
    "unseal.transit.tlsClientCert": "the key store of this test asks for no client certificate",
    "unseal.transit.tlsClientKey": "the key store of this test asks for no client certificate",
    "unseal.transit.token": "the configuration names a file, as it does for a token in the Secret",
}
