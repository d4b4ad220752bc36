// `baokeeper job secrets`, which the plugin runs in a copy's reader: compares secrets of the copy
// with the live cluster, prints them, or puts them back. The copy is read with a root token that
// exists for this one request. The live cluster only ever gets the person's token, and nothing of
// a secret is told unless the live cluster has just let that token read it. Nothing here logs.
// Lifetime: what it is given outlives the call. Reactor thread only.
#pragma once

#include "baokeeper/api/one_secret/exchange.hpp"
#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/transport.hpp"
#include "baokeeper/job/server_inputs.hpp"

#include <boost/asio/io_context.hpp>

#include <functional>
#include <string>

namespace baokeeper::job {

/// As bao::Transport::send.
using SendRequest = std::function<async::Task<Result<bao::Answer>>(bao::Request)>;

/// As the reader's environment has them.
struct ReaderFlags {
  ServerFlags live;
  std::string copy;  // its name, in the same namespace
  std::string copy_server_name;
  std::string copy_ca_file = "/etc/bao/copy-tls/ca.crt";
  std::string recovery_key_file = "/etc/bao/copy-key/recovery-key";
};

struct ReaderInputs {
  bao::Endpoint live;  // the server that leads
  bao::Endpoint copy;
  Sensitive<std::string> recovery_key;  // the copy's
};

/// Reads the files, and looks for the live cluster's leader.
async::Task<Result<ReaderInputs>> find_reader_inputs(boost::asio::io_context& context,
                                                     async::Clock& clock,
                                                     bao::Client& client,
                                                     ReaderFlags flags);

async::Task<api::SecretAnswer> answer_secret_request(async::Clock& clock,
                                                     SendRequest send,
                                                     ReaderInputs inputs,
                                                     api::SecretRequest request);

}  // namespace baokeeper::job
