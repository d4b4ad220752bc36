#include "peers.hpp"

#include "check.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <memory>
#include <netdb.h>
#include <netinet/in.h>
#include <sstream>
#include <sys/socket.h>

namespace baokeeper::pod {
namespace {

constexpr std::uint16_t kPeerPort = 8201;
/// No shorter than an answer, so that the port amplifies nothing.
constexpr std::string_view kQuestion = "baokeeper 1: can you lead instead of me?";
constexpr std::string_view kKillNotice = "baokeeper 1: the leader is killed";
/// It has no name and no address, because anybody could send them. Kubernetes is asked for those.
constexpr std::string_view kJoinNotice = "baokeeper 1: I join without DNS";
/// The name of a pod follows, because its address may have passed to another one.
constexpr std::string_view kGreeting = "baokeeper 1: do you serve, ";
/// The name of the pod follows, and the term and index at which its log ends.
constexpr std::string_view kWaitNotice = "baokeeper 1: I wait to start, ";
constexpr int kMostAtOnce = 16;  // a flood must not keep the watchdog from its checks
constexpr std::chrono::milliseconds kAnswerTime{900};
constexpr std::chrono::milliseconds kBetweenAnswerReads{20};
constexpr int kDatagram = SOCK_DGRAM | SOCK_NONBLOCK | SOCK_CLOEXEC;

struct PeerSocket {
  Descriptor socket;
  std::string address;
};

/// A socket for both families shows an IPv4 sender with a prefix, which is left out.
std::string text_of_address(const sockaddr* address, socklen_t length) {
  constexpr std::string_view kMapped = "::ffff:";
  std::array<char, NI_MAXHOST> buffer{};
  ::getnameinfo(address, length, buffer.data(), buffer.size(), nullptr, 0, NI_NUMERICHOST);
  const std::string_view text(buffer.data());
  return std::string(text.substr(text.starts_with(kMapped) ? kMapped.size() : 0));
}

PeerSocket connect_to_peer(const std::string& host, int flags) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_DGRAM;
  wanted.ai_flags = AI_NUMERICSERV | flags;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), std::to_string(kPeerPort).c_str(), &wanted, &found) != 0) {
    return {};
  }
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(found, ::freeaddrinfo);
  Descriptor socket(::socket(found->ai_family, kDatagram, 0));
  if (::connect(socket.get(), found->ai_addr, found->ai_addrlen) != 0) {
    return {};
  }
  return {std::move(socket), text_of_address(found->ai_addr, found->ai_addrlen)};
}

PeerSocket send_to_peer(const std::string& host, std::string_view text, int flags) {
  PeerSocket peer = connect_to_peer(host, flags);
  return ::send(peer.socket.get(), text.data(), text.size(), 0) < 0 ? PeerSocket()
                                                                    : std::move(peer);
}

/// Its address and its answer on one line, or "".
std::string ask_peer(const std::string& host) {
  const PeerSocket peer = send_to_peer(host, kQuestion, 0);
  std::array<char, 64> buffer{};
  const auto size = peer.socket && Countdown(kAnswerTime).wait(peer.socket.get(), POLLIN)
                        ? ::recv(peer.socket.get(), buffer.data(), buffer.size(), 0)
                        : 0;
  if (size <= 0) {
    return {};
  }
  const std::string_view answer(buffer.data(), static_cast<std::size_t>(size));
  return fmt::format("{} {}\n", peer.address, answer.substr(0, answer.find('\n')));
}

template <class Address>
Descriptor bound_to(int family, const Address& address) {
  Descriptor socket(::socket(family, kDatagram, 0));
  const int both_families = 0;
  ::setsockopt(socket.get(), IPPROTO_IPV6, IPV6_V6ONLY, &both_families, sizeof both_families);
  return ::bind(socket.get(), reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0
             ? std::move(socket)
             : Descriptor();
}

}  // namespace

void PeerPort::open() {
  socket_ =
      bound_to(AF_INET6, sockaddr_in6{.sin6_family = AF_INET6, .sin6_port = htons(kPeerPort)});
  if (!socket_) {
    socket_ = bound_to(AF_INET, sockaddr_in{.sin_family = AF_INET, .sin_port = htons(kPeerPort)});
  }
}

PeerPort::News PeerPort::receive(std::string_view name, const PeerAnswer& own) const {
  News news;
  for (int count = 0; count < kMostAtOnce; ++count) {
    std::array<char, 128> buffer{};
    sockaddr_storage storage{};
    auto* from = reinterpret_cast<sockaddr*>(&storage);
    socklen_t length = sizeof storage;
    const auto size = ::recvfrom(socket_.get(), buffer.data(), buffer.size(), 0, from, &length);
    if (size < 0) {
      break;
    }
    const std::string_view text(buffer.data(), static_cast<std::size_t>(size));
    news.leader_killed = news.leader_killed || text == kKillNotice;
    news.server_joins = news.server_joins || text == kJoinNotice;
    if (text == kQuestion) {
      news.asked = true;
      const std::string answer = fmt::format("{:d} {:d} {}",
                                             own.can_lead,
                                             own.seal_fails,
                                             own.since_kill.value_or(Elapsed{-1}).count());
      ::sendto(socket_.get(), answer.data(), answer.size(), 0, from, length);
    } else if (text.starts_with(kGreeting) && text.substr(kGreeting.size()) == name) {
      // Earlier releases send and read only the first byte.
      const std::string answer = fmt::format("{:d}{}", own.passes, own.index);
      ::sendto(socket_.get(), answer.data(), answer.size(), 0, from, length);
    }
  }
  return news;
}

std::vector<WaitingVoter> PeerPort::receive_waiting() const {
  std::vector<WaitingVoter> heard;
  for (int count = 0; count < kMostAtOnce; ++count) {
    std::array<char, 192> buffer{};
    sockaddr_storage storage{};
    auto* from = reinterpret_cast<sockaddr*>(&storage);
    socklen_t length = sizeof storage;
    if (::recvfrom(socket_.get(), buffer.data(), buffer.size() - 1, 0, from, &length) < 0) {
      break;
    }
    const std::string_view text(buffer.data());
    if (!text.starts_with(kWaitNotice)) {
      continue;
    }
    WaitingVoter voter{.address = text_of_address(from, length)};
    std::istringstream words{std::string(text.substr(kWaitNotice.size()))};
    if (words >> voter.name >> voter.term >> voter.index) {
      heard.push_back(std::move(voter));
    }
  }
  return heard;
}

void announce_waiting(const WaitingVoter& own) {
  send_to_peer(own.address,
               fmt::format("{}{} {} {}", kWaitNotice, own.name, own.term, own.index),
               AI_NUMERICHOST);
}

void announce_join(const std::string& address) {
  send_to_peer(address, kJoinNotice, AI_NUMERICHOST);
}

std::string address_of_peer(const std::string& host) { return connect_to_peer(host, 0).address; }

Descriptor socket_to_peer(const std::string& address) {
  return connect_to_peer(address, AI_NUMERICHOST).socket;
}

Greeting greet(const Descriptor& socket, std::string_view name) {
  Greeting last;
  for (int count = 0; count < kMostAtOnce; ++count) {
    std::array<char, 32> answer{};
    if (::recv(socket.get(), answer.data(), answer.size() - 1, 0) < 0) {
      last = errno == ECONNREFUSED ? Greeting{Greeting::Refused} : last;
      break;
    }
    last = {answer[0] == '1' ? Greeting::Passes : Greeting::Fails,
            std::strtoull(&answer[1], nullptr, 10)};
  }
  const std::string text = fmt::format("{}{}", kGreeting, name);
  ::send(socket.get(), text.data(), text.size(), 0);
  return last;
}

std::string ask_peers(const std::vector<std::string>& hosts) {
  // A child for each: DNS may take many seconds to say that a pod is gone.
  std::vector<Check> questions(hosts.size());
  for (std::size_t at = 0; at < hosts.size(); ++at) {
    questions[at].repeat({}, {}, [&host = hosts[at]] { return ask_peer(host); });
  }
  const Countdown time(kAnswerTime);
  std::string answers;
  for (std::size_t ended = 0; ended < questions.size() && !time.over();) {
    Countdown(kBetweenAnswerReads).wait(-1, 0);
    for (Check& question : questions) {
      if (const auto answer = question.collect({})) {
        answers += *answer;
        ++ended;
      }
    }
  }
  return answers;
}

void count_answers(std::string_view answers, Succession& succession) {
  for (const std::string_view line : lines_of(answers)) {
    std::istringstream words{std::string(line)};
    std::string address;
    PeerAnswer answer;
    Elapsed::rep since_kill = 0;
    if (!(words >> address >> answer.can_lead >> answer.seal_fails >> since_kill)) {
      continue;
    }
    succession.able += answer.can_lead ? 1 : 0;
    succession.seal_fails = succession.seal_fails || answer.seal_fails;
    if (since_kill >= 0 && Elapsed{since_kill} < succession.since_kill.value_or(Elapsed::max())) {
      succession.since_kill = Elapsed{since_kill};
    }
  }
}

void announce_kill(std::string_view answers) {
  for (const std::string_view line : lines_of(answers)) {
    send_to_peer(std::string(line.substr(0, line.find(' '))), kKillNotice, AI_NUMERICHOST);
  }
}

}  // namespace baokeeper::pod
