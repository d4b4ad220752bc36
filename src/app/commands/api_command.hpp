// Commands that work on the API server for a while and end: the flags that they share, and the way
// to a connection.
#pragma once

#include "commands.hpp"
#include "job_reactor.hpp"

#include "baokeeper/kube/config.hpp"
#include "baokeeper/kube/http_api.hpp"

namespace baokeeper::app {

struct ApiFlags {
  kube::ConfigSelection config;
  std::string timeout;  // the default, until the flag is read
};

/// --kubeconfig, --context and --timeout.
void add_api_flags(CLI::App& command, ApiFlags& flags, const char* about_timeout);

/// Says why on standard error; the exit code 1.
int not_done(const Error& error);

/// `work` has that much time; gives the exit code. It is not called where a flag is wrong or there
/// is no way to the API server, which is told.
int with_api(
    const ApiFlags& flags,
    const std::function<int(JobProcess& process, kube::Api& api, async::Duration patience)>& work);

}  // namespace baokeeper::app
