// HTTP, and what the API server, OpenBao and the operator's own Jobs answer, and a server's files.
#include "bao/codec.hpp"
#include "fuzz/target.hpp"
#include "kube/api_answer.hpp"
#include "net/message_parser.hpp"
#include "unit/pod/bolt_pages.hpp"

#include "baokeeper/job/restore_report.hpp"
#include "baokeeper/job/result.hpp"
#include "baokeeper/job/snapshot_report.hpp"
#include "baokeeper/kube/lease.hpp"
#include "baokeeper/kube/watch_decoder.hpp"
#include "baokeeper/pod/raft_files.hpp"

namespace baokeeper::fuzz {
namespace {

template <bool kRequest>
void http(std::string_view bytes) {
  constexpr std::uint64_t kLongestBody = 1024;
  net::MessageParser<kRequest> parser({.header = 2048, .body = kLongestBody});
  bool failed = false;
  in_pieces(bytes, [&](std::string_view piece) {
    failed = failed || parser.feed(piece).failed();
    while (!failed && parser.done()) {
      require(parser.take_body().size() <= kLongestBody, "a body is longer than its limit");
      failed = !parser.reusable() || parser.next().failed();
    }
  });
  if (!failed) {
    (void)parser.feed_end();
  }
}

Seeds requests() {
  return {"GET /metrics HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer b\r\n\r\n",
          "POST / HTTP/1.1\r\nExpect: 100-continue\r\nContent-Length: 2\r\n\r\nab"};
}

Seeds responses() {
  return {"HTTP/1.1 100 Continue\r\n\r\nHTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nab",
          "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n2;x\r\nab\r\n0\r\nA: b\r\n\r\n"};
}

void watch(std::string_view bytes) {
  const auto read = [bytes](kube::WatchDecoder decoder) {
    bool failed = false;
    in_pieces(bytes, [&](std::string_view piece) {
      decoder.feed(piece);
      while (!failed && !decoder.empty()) {
        failed = !decoder.next().ok();
        decoder.take_back();
      }
    });
  };
  read(kube::WatchDecoder(4096));
  read(kube::WatchDecoder::lending());
}

void kube_answer(std::string_view bytes) {
  for (const int status : {200, 403, 409, 422, 429, 500}) {
    const net::HttpResponse answer{
        status, {{"Retry-After", std::string(bytes)}}, std::string(bytes)};
    if (const auto object = kube::object_from(answer, true)) {
      (void)kube::lease_record(*object);
    }
    (void)kube::page_from(answer, kube::kPods);
  }
}

Seeds kube_answers() {
  return {R"({"kind":"PodList","metadata":{"resourceVersion":"7","continue":"a"},
              "items":[{"metadata":{"name":"a","managedFields":[{}]}}]})",
          R"({"metadata":{"uid":"u","resourceVersion":"1"},"spec":{"holderIdentity":"a",
              "leaseDurationSeconds":15,"renewTime":"2027-01-15T08:00:00.000000Z","leaseTransitions":1}})"};
}

void bao_answer(std::string_view bytes) {
  const Sensitive<std::string> body{std::string(bytes)};
  for (const int status : {400, 404, 503}) {
    (void)bao::decode_health({status, body});
    (void)bao::decode_namespaces({status, body});
  }
  const bao::Answer answer{200, body};
  (void)bao::decode_health(answer);
  (void)bao::decode_leader(answer);
  (void)bao::decode_init(answer);
  (void)bao::decode_raft_configuration(answer);
  (void)bao::decode_autopilot_state(answer);
  (void)bao::decode_autopilot_configuration(answer);
  (void)bao::decode_login(answer);
  (void)bao::decode_version_history(answer);
  (void)bao::decode_mounts(answer);
  (void)bao::decode_namespaces(answer);
  (void)bao::decode_plugin_catalog(answer);
  (void)bao::decode_plugin_registration(answer);
  (void)bao::decode_file_systems(answer);
  (void)bao::decode_seal_status(answer);
  (void)bao::decode_audit_devices(answer);
  (void)bao::decode_capabilities(answer, {"sys/mounts"});
  (void)bao::decode_done(answer);
}

Seeds bao_answers() {
  return {
      R"({"data":{"keys":["2.6.2"],"key_info":{"2.6.2":{"timestamp_installed":"2027-01-15T08:00:00Z"}}}})",
      R"({"data":{"disk":[{"path":"/bao/data","total":100,"free":5,"used":95}]}})",
      R"({"data":{"file/":{"type":"file","options":{"file_path":"stdout"}}}})",
      R"({"data":{"sys/mounts":["read"],"min_quorum":3,"cleanup_dead_servers":true,
              "dead_server_last_contact_threshold":"5m0s","max_trailing_logs":1000}})"};
}

void job_report(std::string_view text) {
  (void)job::parse_termination_message(text);
  (void)job::parse_snapshot_report(text);
  (void)job::parse_restore_report(text);
  (void)parse_volume_report(text);
}

Seeds job_reports() {
  return {job::to_termination_message(job::JobResult{}),
          job::to_termination_message(job::SnapshotReport{}),
          job::to_termination_message(job::RestoreReport{}),
          VolumeReport{3, 90, {}}.text()};
}

void raft_files(std::string_view bytes) {
  static const std::string whole = pod::bolt_pages::raft_db(3, 90);
  (void)pod::read_raft_position(bytes, bytes);
  (void)pod::read_raft_position(whole, bytes);
  (void)pod::replayable_log(bytes, pod::bolt_pages::vault_db(3, 89));
}

Seeds databases() { return {pod::bolt_pages::raft_db(3, 90), pod::bolt_pages::vault_db(3, 80)}; }

}  // namespace

Targets wire_targets() {
  return {
      {"http_request", "", http<true>, requests},
      {"http_response", "HttpClientTest", http<false>, responses},
      {"watch", "WatchDecoder", watch},
      {"kube_answer", "ErrorFromStatus", kube_answer, kube_answers},
      {"bao_answer", "CodecTest", bao_answer, bao_answers},
      {"job_report", "to_termination_message", job_report, job_reports},
      {"raft_files", "", raft_files, databases},
  };
}

}  // namespace baokeeper::fuzz
