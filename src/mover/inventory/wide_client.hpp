// A client for servers with much data. The usual one takes answers of 4 MiB, and Vault gives a list
// of 100,000 leases or entities only whole. Lifetime: a local of a step; servers that were made
// with its tools end before it.
#pragma once

#include "baokeeper/inventory/take.hpp"
#include "baokeeper/mover/steps.hpp"

namespace baokeeper::mover {

class WideClient {
 public:
  explicit WideClient(const Tools& usual)
      : http_(usual.context, usual.clock, limits()),
        bao_(http_, usual.clock),
        tools_{usual.context, usual.clock, bao_, usual.directory} {}

  Tools& tools() { return tools_; }

 private:
  static net::HttpClientLimits limits() {
    net::HttpClientLimits limits = bao::http_limits();
    limits.body = inventory::kLargestAnswer;
    return limits;
  }

  net::HttpClient http_;
  bao::HttpClient bao_;
  Tools tools_;
};

}  // namespace baokeeper::mover
