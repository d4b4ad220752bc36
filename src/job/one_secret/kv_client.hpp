// KV 1 and KV 2 of one server, as one token sees them. Paths are those of `bao kv`: with the mount,
// without data/. A refusal is an answer here, not an error, because it is what the reader asks for.
// The answers were measured with OpenBao 2.6.2 and 2.7.2. Reactor thread only.
#pragma once

#include "kv_reading.hpp"

#include "baokeeper/job/one_secret.hpp"

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace baokeeper::job {

struct KvMount {
  std::string path;  // ends with a slash
  std::string type;
  bool versioned = false;

  bool is_kv() const { return type == "kv" || type == "generic"; }
};

class KvClient {
 public:
  /// `who` names the server in messages, which hold no path: a person may not know it.
  KvClient(SendRequest send, std::string who, bao::Endpoint at, bao::Token token, std::string ns);

  /// Nothing: there is none, or the token has no right in it. The server does not say which.
  async::Task<Result<std::optional<KvMount>>> mount_of(std::string path) const;
  /// `version` 0: the newest.
  async::Task<Result<KvReading>> read(KvMount mount,
                                      std::string path,
                                      std::int64_t version = 0) const;
  /// Names in `folder`; those of folders end with a slash.
  async::Task<Result<std::vector<std::string>>> list(KvMount mount, std::string folder) const;
  async::Task<bool> may_list(KvMount mount, std::string folder) const;
  /// False only where the server says so: a token need not have the right to ask.
  async::Task<bool> may_write(KvMount mount, std::string path, bool exists) const;
  /// Gives the new version. Forbidden; Conflict: the newest version is not `expected` (KV 2).
  /// Invalid: the server has held the write back for an approval.
  async::Task<Result<std::int64_t>> write(KvMount mount,
                                          std::string path,
                                          Sensitive<std::string> data,
                                          std::int64_t expected) const;
  /// KV 2: custom metadata and limits that are not the defaults, as the body that writes them; ""
  /// where all are. NotFound: the secret has no metadata at all.
  async::Task<Result<std::string>> read_settings(KvMount mount, std::string path) const;
  async::Task<Result<Done>> write_settings(KvMount mount, std::string path, std::string body) const;

 private:
  async::Task<Result<bao::Answer>> ask(std::string path, Sensitive<std::string> body = {}) const;
  Error unexpected(const bao::Answer& answer) const;

  SendRequest send_;
  std::string who_;
  bao::Endpoint at_;
  bao::Token token_;
  std::string ns_;
};

/// The body, where it is a JSON object.
boost::json::object body_of(const bao::Answer& answer);
/// The server's own words for a refusal, on one line.
std::string errors_of(const bao::Answer& answer);

}  // namespace baokeeper::job
