# Seals whose key is in the KMS of a cloud.

AwsSeal:
  description: Settings of type awskms.
  type: object
  required: [kmsKeyID, region]
  properties:
    region:
      description: AWS region of the key, for example eu-central-1.
      type: string
      minLength: 1
    kmsKeyID:
      description: Key id, ARN or alias/NAME of the key, for example alias/openbao.
      type: string
      minLength: 1
    endpoint:
      description: URL of the KMS service; absent means the public endpoint of the region.
      type: string
    accessKey:
      description: Access key id in clear text; prefer credentialsSecretRef or workload identity.
      type: string
    secretKey:
      description: >-
        Secret access key in clear text; prefer credentialsSecretRef or workload identity.
      type: string
    sessionToken:
      description: Session token in clear text; prefer credentialsSecretRef or workload identity.
      type: string

AzureSeal:
  description: Settings of type azurekeyvault.
  type: object
  required: [keyName, vaultName]
  properties:
    vaultName:
      description: Name of the Key Vault, for example openbao-vault.
      type: string
      minLength: 1
    keyName:
      description: Name of the key.
      type: string
      minLength: 1
    tenantID:
      description: Tenant id; absent means AZURE_TENANT_ID of credentialsSecretRef.
      type: string
    clientID:
      description: >-
        Application id; absent means AZURE_CLIENT_ID of credentialsSecretRef or the managed
        identity.
      type: string
    clientSecret:
      description: >-
        Application secret in clear text; prefer credentialsSecretRef or workload identity.
      type: string
    environment:
      description: Azure cloud, for example AzurePublicCloud.
      type: string
    resource:
      description: Resource to ask a token for, for example managedhsm.azure.net.
      type: string
    authMethod:
      description: >-
        How the servers sign in; workload_identity on AKS. Absent means the secret of credentialsSecretRef, or the
        managed identity.
      type: string
      enum: [client_secret, certificate, managed_identity, workload_identity, environment, default]
    workloadIdentity:
      description: Identity of the servers' pods on AKS, with authMethod workload_identity.
      type: object
      required: [clientID]
      properties:
        clientID:
          description: Client id of the managed identity that trusts the ServiceAccount.
          type: string
          minLength: 1

GcpSeal:
  description: Settings of type gcpckms.
  type: object
  required: [cryptoKey, keyRing, project, region]
  properties:
    project:
      description: Project id, for example my-project-123.
      type: string
      minLength: 1
    region:
      description: Region of the key ring, for example europe-west1 or global.
      type: string
      minLength: 1
    keyRing:
      description: Name of the key ring, for example openbao.
      type: string
      minLength: 1
    cryptoKey:
      description: Name of the key.
      type: string
      minLength: 1
    credentials:
      description: >-
        File with a service account key; absent means /etc/bao/seal-creds/credentials.json with
        credentialsSecretRef, or workload identity.
      type: string

OciSeal:
  description: Settings of type ocikms.
  type: object
  required: [cryptoEndpoint, keyID, managementEndpoint]
  x-kubernetes-validations:
  - rule: >-
      !(has(self.authType) && has(self.authTypeAPIKey))
      || (oldSelf.hasValue() && self == oldSelf.value())
    optionalOldSelf: true
    message: set authTypeAPIKey or its older form authType, not both
    fieldPath: .authType
  properties:
    keyID:
      description: OCID of the key, for example ocid1.key.oc1.iad.example.
      type: string
      minLength: 1
    cryptoEndpoint:
      description: >-
        URL of the cryptographic endpoint of the vault, for example
        https://example-crypto.kms.us-ashburn-1.oraclecloud.com.
      type: string
      minLength: 1
    managementEndpoint:
      description: >-
        URL of the management endpoint of the vault, for example
        https://example-management.kms.us-ashburn-1.oraclecloud.com.
      type: string
      minLength: 1
    authTypeAPIKey:
      description: >-
        true signs in with the API key of an SDK config file; absent means the principal of the
        instance.
      type: boolean
    disabled:
      description: true keeps the block but does not use it, as a seal migration asks for.
      type: boolean
    authType:
      description: Older form of authTypeAPIKey.
      type: string
    compartmentID:
      description: OCID of the compartment; older servers only.
      type: string
