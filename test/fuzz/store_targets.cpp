// What object stores, identity services and registries answer, what lies in a store, and keys.
#include "api/validation/pgp_key.hpp"
#include "fuzz/target.hpp"
#include "job/one_secret/raw_json.hpp"
#include "objectstore/azure/azure_answers.hpp"
#include "objectstore/gcs/gcs_answers.hpp"
#include "objectstore/gcs/google_tokens.hpp"
#include "objectstore/s3/key_fetchers.hpp"
#include "objectstore/s3/parts_verifier.hpp"
#include "objectstore/s3/s3_answers.hpp"
#include "objectstore/times.hpp"
#include "objectstore/xml.hpp"
#include "plugin/report/gzip.hpp"
#include "registry/challenge.hpp"
#include "registry/signature.hpp"
#include "unit/snapshot/archive.hpp"
#include "unit/snapshot/bolt.hpp"

#include "baokeeper/api/one_secret/exchange.hpp"
#include "baokeeper/pki/chain.hpp"
#include "baokeeper/pki/issue.hpp"
#include "baokeeper/pki/jwks.hpp"
#include "baokeeper/pki/key.hpp"
#include "baokeeper/snapshot/container_check.hpp"
#include "baokeeper/snapshot/graft.hpp"
#include "baokeeper/snapshot/manifest.hpp"
#include "baokeeper/snapshot/object_key.hpp"

namespace baokeeper::fuzz {
namespace {

namespace store = objectstore;

const async::WallTime kNow{std::chrono::seconds{1'800'000'000}};

template <auto kJudge>
void judge(const std::string& body) {
  for (const int status : {200, 400, 403, 503}) {
    (void)kJudge({.key = "k", .success_may_fail = true}, {status, {}, body});
  }
}

void s3(std::string_view bytes) {
  const std::string body(bytes);
  judge<store::judge_s3>(body);
  (void)store::region_wanted({400, {}, body});
  (void)store::read_s3_list(body);
  (void)store::read_upload_id(body);
  (void)store::read_upload_ids(body, "k");
}

void azure(std::string_view bytes) {
  judge<store::judge_azure>(std::string(bytes));
  (void)store::read_azure_list(std::string(bytes));
}

void gcs(std::string_view bytes) {
  judge<store::judge_gcs>(std::string(bytes));
  (void)store::read_gcs_object(std::string(bytes));
  (void)store::read_gcs_list(std::string(bytes));
}

/// The input is the headers as a JSON object.
void store_headers(std::string_view bytes) {
  net::Headers headers;
  for (const auto& field : object_in(bytes)) {
    if (const auto* text = field.value().if_string()) {
      headers.add(field.key(), std::string(*text));
    }
  }
  if (const auto info = store::read_s3_info("k", headers)) {
    (void)store::verify_parts(*info, headers);
  }
  (void)store::read_azure_info("k", headers);
  (void)store::read_kept(headers);
}

Seeds headers_of_objects() {
  return {R"({"Content-Length":"7","Last-Modified":"Sun, 06 Nov 1994 08:49:37 GMT","ETag":"\"a-2\"",
              "Range":"bytes=0-262143","x-amz-checksum-crc32c":"AAAAAA==-2","x-amz-version-id":"v",
              "x-amz-meta-part-size":"5242880","x-amz-meta-sha256":"00","x-ms-meta-sha256":"00"})"};
}

void store_times(std::string_view text) {
  for (const auto time : {store::parse_http_date(text), store::parse_iso_date(text)}) {
    require(!time || *time >= async::WallTime{}, "a time has wrapped around");
  }
  (void)store::unescape(text);
}

void credentials(std::string_view bytes) {
  (void)store::read_json_keys(object_in(bytes), "url");
  (void)store::read_google_token(object_in(bytes), "url", kNow);
}

Seeds lent_credentials() {
  return {
      R"({"AccessKeyId":"a","SecretAccessKey":"b","Token":"c","Expiration":"2027-01-15T09:00:00Z"})",
      R"({"access_token":"a","expires_in":3599})",
      R"({"accessToken":"a","expireTime":"2027-01-15T09:00:00Z"})"};
}

void check_snapshot(std::string_view bytes) {
  const snapshot::CheckLimits limits{1U << 20U, 1U << 20U};
  snapshot::ContainerCheck whole(limits);
  snapshot::ContainerCheck pieces(limits);
  whole.feed(bytes);
  in_pieces(bytes, [&pieces](std::string_view piece) { pieces.feed(piece); });
  require(whole.finish().ok() == pieces.finish().ok(), "the verdict depends on the pieces");
}

Seeds snapshots() { return {file_text("test/golden/snapshot/small.snap")}; }

/// Changed bytes of a snapshot seldom get past gzip: these are packed after the change.
Seeds archives() {
  const std::string meta = R"({"Version":1,"ID":"bolt-snapshot","Index":7,"Term":3,"Size":5})";
  const auto sums = sha256_hex(meta) + "  meta.json\n" + sha256_hex("state") + "  state.bin\n";
  return {snapshot::tar({{"meta.json", meta},
                         {"state.bin", "state"},
                         {"SHA256SUMS", sums},
                         {"SHA256SUMS.sealed", "sealed"}})};
}

/// The checksum of each tar header is put right, too.
void check_archive(std::string_view bytes) {
  constexpr std::size_t kBlock = 512;
  constexpr std::size_t kMagicAt = 257;
  std::string archive(bytes);
  for (std::size_t at = 0; at + kBlock <= archive.size(); at += kBlock) {
    if (archive.compare(at + kMagicAt, 5, "ustar") == 0) {
      archive.replace(at, kBlock, snapshot::with_sum(archive.substr(at, kBlock)));
    }
  }
  check_snapshot(snapshot::gzip(archive));
}

/// The bytes are a snapshot's state.bin.
void graft_entries(std::string_view state) {
  const std::string bytes = snapshot::gzip(snapshot::tar(snapshot::files_of(std::string(state))));
  snapshot::Surveyor surveyor;
  const auto survey = surveyor.feed(bytes) ? surveyor.finish() : Result<snapshot::Survey>();
  if (survey) {
    snapshot::Graft graft(*survey, survey->recovery);
    std::size_t size = 0;
    in_pieces(bytes, [&](std::string_view piece) { size += graft.feed(piece)->size(); });
    require(size + graft.finish()->size() == graft.size(), "a graft has not the size that it says");
  }
}

void raft_store(std::string_view bytes) {
  const std::string file(bytes);
  snapshot::StoreSnapshot store(snapshot::bolt::reader_of(file));
  if (const auto archive = snapshot::bolt::whole(store)) {
    snapshot::Surveyor surveyor;
    (void)surveyor.feed(*archive);
  }
}

Seeds storage_entries() {
  return {
      "\x08\x0a\x03k/a\x12\x01v\x0b\x0a\x06"
      "auth/a\x12\x01v"};
}

/// What the plugin, a copy's reader and the servers say to each other.
void secret_exchange(std::string_view text) {
  (void)api::parse_secret_request(text);
  (void)api::parse_secret_answer(text);
  (void)job::raw_members(text);
}

Seeds secret_messages() {
  api::SecretAnswer answer;
  answer.secrets.resize(1);
  api::SecretRequest request;
  request.token = Sensitive<std::string>("token");
  request.path = "secret/a";
  request.agreed[request.path] = "stamp";
  return {api::to_text(request).reveal(), api::to_text(answer).reveal()};
}

void manifest(std::string_view text) {
  if (const auto read = snapshot::parse_manifest(text)) {
    require(snapshot::parse_manifest(snapshot::to_text(*read)) == read,
            "a manifest is not what its own text says");
  }
}

void object_key(std::string_view text) {
  const snapshot::KeyScope scope{"", "ns", "c"};
  if (const auto parts = snapshot::parse_object_key(scope, text)) {
    require(snapshot::object_key(scope, *parts) == text, "retention would take a foreign object");
  }
}

void pem(std::string_view text) {
  if (const auto read = pki::parse_certificate(text)) {
    (void)pki::covers(read->names, "c.ns.svc");
  }
  (void)pki::why_refused(text, text, kNow);
  (void)pki::load_key(Sensitive<std::string>(std::string(text)));
  (void)pki::load_public_key(text);
}

Seeds pems() {
  const auto ca = pki::generate_ca("c", kNow).value();
  const auto server = pki::issue_server_certificate(ca, {{"*.ns.svc"}, {"::1"}}, "c", kNow).value();
  return {server.certificate_pem + ca.certificate_pem,
          server.key_pem.reveal(),
          file_text("test/golden/issuer_key.pem")};
}

void signature(std::string_view text) {
  static const auto key = pki::load_public_key(file_text("test/golden/issuer_key.pem")).value();
  require(!registry::bundle_vouches(key, text, "sha256:00"), "a bundle is taken without its key");
  require(!registry::payload_vouches(key, text, text, "sha256:00"), "a signature is taken");
}

Seeds bundles() {
  return {R"({"dsseEnvelope":{"payloadType":"application/vnd.in-toto+json","payload":"e30=",
              "signatures":[{"sig":"MAYCAQECAQE="}]}})"};
}

Seeds signing_keys() {
  return {R"({"keys":[{"kty":"RSA","use":"sig","alg":"RS256","e":"AQAB","n":")" +
          std::string(341, 'x') + R"(w"},{"kty":"EC","crv":"P-256",
          "x":"axfR8uEsQkf4vOblY6RA8ncDfYEt6zOg9KE5RdiYwpY","y":"T-NC4v4af5uO5-tKfA-eFivOM1drMV7Oy7ZAaDe_UfU"}]})"};
}

/// A primary key and a subkey of RSA, with numbers that are far too small.
Seeds pgp_keys() {
  const std::string body("\x04\x60\0\0\0\x01\0\x10\xc3\x51\0\x11\x01\0\x01", 15);
  return {"\xc6\x0f" + body + "\xcd\x01u" + "\xb8\x0f" + body};
}

}  // namespace

Targets store_targets() {
  return {
      {"xml", "parse_xml", [](std::string_view text) { (void)store::parse_xml(text); }},
      {"s3_answer", "read_s3_list", s3},
      {"azure_answer", "read_azure_list", azure},
      {"gcs_answer", "read_gcs_", gcs},
      {"store_headers", "", store_headers, headers_of_objects},
      {"store_times", "parse_http_date", store_times},
      {"credentials", "", credentials, lent_credentials},
      {"snapshot", "", check_snapshot, snapshots},
      {"snapshot_archive", "", check_archive, archives},
      {"snapshot_entries", "", graft_entries, storage_entries},
      {"raft_store", "", raft_store, [] { return Seeds{snapshot::bolt::file()}; }},
      {"secret_exchange", "", secret_exchange, secret_messages},
      {"snapshot_manifest", "parse_manifest", manifest},
      {"object_key",
       "parse_object_key",
       object_key,
       [] {
         return Seeds{snapshot::object_key({"", "ns", "c"}, {"pre-upgrade", {}, "0123abcd"})};
       }},
      {"pem", "BEGIN CERTIFICATE", pem, pems},
      {"jwks",
       "",
       [](std::string_view text) { (void)pki::jwks_to_pems(object_in(text)); },
       signing_keys},
      {"pgp_key", "", [](std::string_view bytes) { (void)api::read_pgp_key(bytes); }, pgp_keys},
      {"challenge",
       "parse_challenge",
       [](std::string_view text) { (void)registry::parse_challenge(text).url(); }},
      {"signature", "", signature, bundles},
      {"gunzip", "", [](std::string_view bytes) { (void)plugin::gunzip(bytes); }, snapshots},
  };
}

}  // namespace baokeeper::fuzz
