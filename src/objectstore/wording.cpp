#include "wording.hpp"

#include <algorithm>

namespace baokeeper::objectstore {
namespace {

std::string_view why(Problem problem) {
  switch (problem) {
    case Problem::ObjectMissing:
      return "there is no such object";
    case Problem::ObjectExists:
      return "an object of this name exists already, and is never overwritten";
    case Problem::BucketMissing:
      return "the bucket does not exist; create it, or correct its name";
    case Problem::CredentialsMissing:
      return "there are no credentials; set credentialsSecretRef";
    case Problem::CredentialsRefused:
      return "the store does not accept the credentials; check key, secret and token";
    case Problem::CredentialsExpired:
      return "the credentials have expired; renew them";
    case Problem::AccessDenied:
      return "the credentials lack a right";
    case Problem::ObjectLocked:
      return "the store keeps the object: it has a legal hold, a retention period, a lease or "
             "snapshots";
    case Problem::ObjectArchived:
      return "the object is archived; move it to a storage class that can be read at once, which "
             "may take hours, and try again";
    case Problem::ClockWrong:
      return "the clocks of the node and of the store differ too much; correct the one that is "
             "wrong";
    case Problem::RegionWrong:
      return "the bucket is in another region or at another endpoint";
    case Problem::StoreFull:
      return "the store has no space left, or a quota is used up";
    case Problem::TooLarge:
      return "it is larger than the store allows";
    case Problem::ChecksumMismatch:
      return "what arrived differs from what was sent";
    case Problem::Throttled:
      return "the store gets too many requests";
    case Problem::StoreFailing:
      return "the store reports an internal error";
    case Problem::Unreachable:
      return "the endpoint is wrong or down, or a network policy, firewall or proxy blocks its "
             "port";
    case Problem::CertificateRefused:
      return "the TLS connection failed; check the store's certificate and caCert";
    case Problem::TimedOut:
      return "there was no answer in time";
    case Problem::OutcomeUnknown:
      return "the answer was lost, so it may have happened or not";
    case Problem::EndpointRefused:
      return "the endpoint leads to a loopback, link-local or metadata address, where no object "
             "store may be";
    case Problem::RequestInvalid:
      return "the store rejects the request";
    case Problem::AnswerMalformed:
      return "the answer is not one of such a store; check provider and endpoint";
  }
  return "";
}

Error worded(
    Problem problem, std::string text, int status, std::string_view code, std::string_view detail) {
  text += why(problem);
  if (!detail.empty()) {
    text += " (" + std::string(detail) + ")";
  }
  if (status != 0) {
    text += " (HTTP " + std::to_string(status);
    text += is_plain(code) ? ", " + std::string(code) + ")" : ")";
  }
  Error error = make_problem(problem, std::move(text));
  error.http_status = status;
  return error;
}

}  // namespace

bool is_plain(std::string_view word) {
  return !word.empty() && word.size() <= 64 && std::all_of(word.begin(), word.end(), [](char c) {
    return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' ||
           c == '.' || c == '_';
  });
}

Error describe(Problem problem,
               const char* purpose,
               const std::string& key,
               const Place& place,
               int status,
               std::string_view code,
               std::string_view detail) {
  if (problem == Problem::Unreachable) {  // it is the same for every object and request
    return worded(
        problem, "cannot reach the object store at " + place.host + ": ", status, code, detail);
  }
  std::string text = std::string("cannot ") + purpose + " ";
  text += key.empty() ? "" : key + " in ";
  text += "bucket " + place.bucket + " at " + place.host + ": ";
  return worded(problem, std::move(text), status, code, detail);
}

Error describe_sign_in(Problem problem,
                       const std::string& host,
                       int status,
                       std::string_view code,
                       std::string_view detail) {
  std::string text = "cannot get credentials for the object store from " + host + ": ";
  return worded(problem, std::move(text), status, code, detail);
}

Problem problem_of_connection(const Error& error) {
  switch (error.kind) {
    case ErrorKind::Unreachable:
      if (error.reason == "CertificateRefused" || error.reason == "TlsFailed") {
        return Problem::CertificateRefused;
      }
      return error.reason == "AddressRefused" ? Problem::EndpointRefused : Problem::Unreachable;
    case ErrorKind::Unknown:
      return Problem::OutcomeUnknown;
    case ErrorKind::Timeout:
      return Problem::TimedOut;
    case ErrorKind::Malformed:
      return Problem::AnswerMalformed;
    default:
      return Problem::RequestInvalid;
  }
}

}  // namespace baokeeper::objectstore
