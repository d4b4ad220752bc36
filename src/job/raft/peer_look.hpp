// One look at all servers of both colours, asked at once: their health, and what they say of
// leadership and of their own index. Lifetime: what it refers to outlives it. Reactor thread only.
#pragma once

#include "peer_survey.hpp"

#include "baokeeper/async/clock.hpp"
#include "baokeeper/bao/client.hpp"
#include "baokeeper/job/server_inputs.hpp"

#include <boost/asio/io_context.hpp>

namespace baokeeper::job {

/// A survey without the configuration; without a leader where none was found, and then why.
struct PeerLook {
  PeerSurvey survey;
  Reason doubt = Reason::None;
  std::string why;
};

/// No server gets longer than a few seconds, and those in `doubted` only a moment.
async::Task<PeerLook> look_at_peers(boost::asio::io_context& context,
                                    async::Clock& clock,
                                    bao::Client& client,
                                    Servers servers,
                                    std::set<std::string> doubted);

}  // namespace baokeeper::job
