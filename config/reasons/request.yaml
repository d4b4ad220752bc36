title: Failed requests
reasons:
  Unauthorized:
    under: [Request]
    means: The credentials are not valid (401).
  Forbidden:
    under: [Degraded=True, Event, Request, Job]
    means: RBAC, admission or an OpenBao policy denies the request, or the OpenBao token has expired (403).
    do: For a backup, grant `read` on `sys/storage/raft/snapshot`; for a restore, `update`.
  Invalid:
    under: [Request]
    means: The request cannot work as it is (400, 422).
  NotFound:
    under: [Request]
    means: &NotFound The object is missing, exists already, or has changed (404, 409, 410).
  AlreadyExists:
    under: [Request]
    means: *NotFound
  Conflict:
    under: [Request, Job]
    means: *NotFound
  Gone:
    under: [Request]
    means: *NotFound
  FieldNotInSchema:
    under: [Request]
    means: The API server does not know a field.
  Throttled:
    under: [Request, Job]
    means: &Throttled The server is overloaded or failed (429, 5xx).
  ServerError:
    under: [Event, Request, Job]
    means: *Throttled
  Unreachable:
    under: [Request, Job]
    means: &Unreachable No connection was made, so the request had no effect.
  NameUnknown:
    under: [Request]
    means: *Unreachable
  AddressRefused:
    under: [Request]
    means: *Unreachable
  ConnectTimeout:
    under: [Request]
    means: *Unreachable
  ConnectionsExhausted:
    under: [Request]
    means: *Unreachable
  ProxyRefused:
    under: [Request]
    means: *Unreachable
  TlsFailed:
    under: [Request]
    means: &TlsFailed The TLS handshake failed.
  CertificateRefused:
    under: [Request]
    means: *TlsFailed
  Timeout:
    under: [Request, Job]
    means: &Timeout The answer was late or cut off. A write may have taken effect.
  AnswerTimeout:
    under: [Request]
    means: *Timeout
  UnknownOutcome:
    under: [Request]
    means: *Timeout
  StreamBroken:
    under: [Request]
    means: *Timeout
  WatchEnded:
    under: [Request]
    means: *Timeout
  Cancelled:
    under: [Request]
    means: &Cancelled The operator is stopping, or lost its Lease.
  NotLeading:
    under: [Request]
    means: *Cancelled
  Malformed:
    under: [Request]
    means: An answer or file cannot be parsed.
  Misconfigured:
    under: [Request]
    means: A setting or an object cannot work.
  ImageNotSigned:
    under: [Request]
    means: No signature matches the key.
  InternalError:
    under: [Request]
    means: &InternalError Baokeeper has a bug.
    do: &InternalError-do Report it.
  Internal:
    under: [Request, Job]
    means: *InternalError
    do: *InternalError-do
