#include "api_command.hpp"

#include "baokeeper/base/duration.hpp"

#include <cstdio>

namespace baokeeper::app {

void add_api_flags(CLI::App& command, ApiFlags& flags, const char* about_timeout) {
  command.add_option("--kubeconfig",
                     flags.config.kubeconfig,
                     "Kubeconfig to use instead of the pod's service account");
  command.add_option("--context", flags.config.context, "Context of the kubeconfig");
  command.add_option("--timeout", flags.timeout, about_timeout);
}

int not_done(const Error& error) {
  std::fprintf(stderr, "%s\n", error.message.c_str());
  return 1;
}

int with_api(const ApiFlags& flags,
             const std::function<int(JobProcess&, kube::Api&, async::Duration)>& work) {
  const auto patience = parse_duration(flags.timeout);
  if (!patience || patience.value() <= async::Duration{}) {
    return not_done(
        make_error(ErrorKind::Misconfigured,
                   "--timeout: \"" + flags.timeout + "\" is not a duration such as 2m"));
  }
  auto config = kube::load_config(flags.config, kube::process_environment());
  if (!config) {
    return not_done(config.error());
  }
  JobProcess process;
  net::HttpClient http(process.context(), process.clock(), kube::api_server_limits());
  const auto api = kube::HttpApi::open(process.clock(), http, std::move(config).value());
  return api ? work(process, **api, patience.value()) : not_done(api.error());
}

}  // namespace baokeeper::app
