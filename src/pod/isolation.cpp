#include "baokeeper/pod/isolation.hpp"

#include "countdown.hpp"
#include "descriptor.hpp"
#include "health_request.hpp"

#include <array>
#include <csignal>
#include <cstdio>
#include <fstream>
#include <netinet/in.h>
#include <poll.h>
#include <sys/socket.h>

namespace baokeeper::pod {
namespace {

constexpr std::string_view kCanaryGreeting = "baokeeper canary\n";
/// One lost packet must not pass for a policy.
constexpr int kBlockedInARow = 3;

/// On every address of the pod, in both families where it has IPv6.
Descriptor listen_on_port(std::uint16_t port) {
  constexpr int kKind = SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK;
  constexpr int kBacklog = 16;
  Descriptor socket(::socket(AF_INET6, kKind, 0));
  int bound = -1;
  if (socket) {
    const int off = 0;
    ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_V6ONLY, &off, sizeof off);
    sockaddr_in6 any{};
    any.sin6_family = AF_INET6;
    any.sin6_port = htons(port);
    bound = ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&any), sizeof any);
  } else {
    socket = Descriptor(::socket(AF_INET, kKind, 0));
    sockaddr_in any{};
    any.sin_family = AF_INET;
    any.sin_port = htons(port);
    bound = ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&any), sizeof any);
  }
  return bound == 0 && ::listen(socket.get(), kBacklog) == 0 ? std::move(socket) : Descriptor();
}

Result<Descriptor> connect_to_canary(const IsolationOptions& options,
                                     std::uint16_t port,
                                     const Countdown& time) {
  Target target;
  target.tls = false;
  target.host = options.canary;
  target.port = port;
  return connect(target, time);
}

/// The greeting tells the canary from a proxy that accepts everything, and from the next pod that
/// gets its address.
bool canary_answers(const IsolationOptions& options) {
  const Countdown time(options.connect_timeout);
  const auto socket = connect_to_canary(options, options.allowed_port, time);
  std::array<char, kCanaryGreeting.size()> said{};
  return socket && time.wait(socket->get(), POLLIN) &&
         ::read(socket->get(), said.data(), said.size()) == std::ssize(said) &&
         std::string_view(said.data(), said.size()) == kCanaryGreeting;
}

/// A forbidden connection counts as blocked only between two allowed ones that were answered.
std::string_view try_forbidden_port(const IsolationOptions& options) {
  if (!canary_answers(options)) {
    return isolation::kNoCanary;
  }
  if (connect_to_canary(options, options.forbidden_port, Countdown(options.connect_timeout))) {
    return isolation::kOpen;
  }
  return canary_answers(options) ? isolation::kBlocked : isolation::kNoCanary;
}

std::string_view find_isolation(const IsolationOptions& options) {
  const Countdown patience(options.patience);
  std::string_view otherwise = isolation::kNoCanary;
  for (int blocked = 0; blocked > 0 || !patience.over();) {
    const std::string_view found = try_forbidden_port(options);
    blocked = found == isolation::kBlocked ? blocked + 1 : 0;
    if (blocked == kBlockedInARow) {
      return found;
    }
    otherwise = found == isolation::kOpen ? found : otherwise;
    Countdown(options.connect_timeout / 4).wait(-1, 0);
  }
  return otherwise;
}

/// Process 1 gets no signal that it does not ask for.
void end_on_termination() {
  std::signal(SIGTERM, [](int) { ::_exit(128 + SIGTERM); });
}

}  // namespace

int serve_canary(const IsolationOptions& options) {
  end_on_termination();
  // The forbidden port first: an answer on the allowed one then proves that both listen.
  const Descriptor forbidden = listen_on_port(options.forbidden_port);
  const Descriptor allowed = forbidden ? listen_on_port(options.allowed_port) : Descriptor();
  if (!allowed) {
    std::fprintf(
        stderr, "baokeeper pod canary: %s\n", system_error("cannot listen").message.c_str());
    return 1;
  }
  std::array<pollfd, 2> listening{{{forbidden.get(), POLLIN, 0}, {allowed.get(), POLLIN, 0}}};
  for (;;) {
    ::poll(listening.data(), listening.size(), -1);
    for (const auto& port : listening) {
      const Descriptor peer(::accept4(port.fd, nullptr, nullptr, SOCK_CLOEXEC | SOCK_NONBLOCK));
      if (peer) {
        ::send(peer.get(), kCanaryGreeting.data(), kCanaryGreeting.size(), MSG_NOSIGNAL);
      }
    }
  }
}

int check_isolation(const IsolationOptions& options) {
  end_on_termination();
  std::ofstream report(options.report);
  report << find_isolation(options) << std::flush;
  return report ? 0 : 1;
}

}  // namespace baokeeper::pod
