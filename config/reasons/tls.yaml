title: Certificates
reasons:
  Disabled:
    under: [TLSReady=True]
    means: TLS is off.
  TLSSecretMissing:
    under: [Degraded=True, TLSReady=False, Event]
    blocks_ready: true
    means: &TLSSecretMissing >-
      A certificate's or CA's Secret is missing or unusable. Running servers keep their certificates, and none is restarted.
    do: &TLSSecretMissing-do >-
      With `tls.mode: External`, [correct it](../operations/certificates.md#your-own-certificates). Otherwise put it back, or delete it
      to get a new one.
  TLSSecretInvalid:
    under: [Degraded=True, TLSReady=False, Stalled=True, Event]
    blocks_ready: true
    means: *TLSSecretMissing
    do: *TLSSecretMissing-do
  TLSCertificateExpired:
    under: [Degraded=True, TLSReady=False]
    means: &TLSCertificateExpired Your certificate has expired, expires within 30 days, or lacks names that clients use.
    do: &TLSCertificateExpired-do Update the Secret that the message names, `NAME-tls-server` or that of `spec.tls.publicSecretName`. Servers load it within a minute.
  TLSCertificateExpiring:
    under: [Degraded=True, Event]
    means: *TLSCertificateExpired
    do: *TLSCertificateExpired-do
  TLSNamesMissing:
    under: [Degraded=True, TLSReady=False, Event]
    means: *TLSCertificateExpired
    do: *TLSCertificateExpired-do
  TLSAuthorityExpired:
    under: [Degraded=True, TLSReady=False, Event]
    means: &TLSAuthorityExpired >-
      Your CA in Secret `NAME-tls-ca` has expired or expires within 30 days. With `External`, every CA of the chain counts.
    do: &TLSAuthorityExpired-do >-
      Supply a longer-lived chain or CA (`ca.crt`, `ca.key`), or delete the Secret to have one generated. Clients must trust the new
      one.
  TLSAuthorityExpiring:
    under: [Degraded=True, Event]
    means: *TLSAuthorityExpired
    do: *TLSAuthorityExpired-do
  ACMECertificateMissing:
    under: [Degraded=True]
    means: The ACME directory has issued no certificate, so clients cannot connect. Raft is unaffected.
    do: >-
      Look for `acme` in the leader's log, and check [the requirements](../operations/certificates.md#from-an-acme-directory).
  AuthorityRenewed:
    under: [Event]
    means: The operator renewed its CA with the same key, a year before expiry.
    do: Update clients' copies of `ca.crt` within that year.
  CertificateReissued:
    under: [Event]
    means: &CertificateReissued The operator, or you, replaced the server certificate.
  CertificateChanged:
    under: [Event]
    means: *CertificateReissued
