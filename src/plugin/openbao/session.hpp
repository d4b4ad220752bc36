// Requests to OpenBao. The plugin talks only to kubectl, so each one is a run of `bao` in a pod.
// Token and body go through standard input: the words of a command are in the API server's audit
// log, and what is typed to it is not. A session lives as long as one command.
#pragma once

#include "../world.hpp"
#include "reply.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/sensitive.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin {

/// The container that has `bao`, in a server's pod and in the plugin's own.
inline constexpr std::string_view kBaoContainer = "openbao";

struct PodName {
  std::string name;
  std::string namespace_;  // "" means the one that the person chose
};

/// Lists the pod that says that it leads; first_pod() reads the answer.
Answer ask_for_leader(World& world, const std::string& cluster, const std::string& namespace_ = {});
std::string first_pod(const Answer& answer);
/// That pod, or else the leader that status names; "" where none leads.
std::string leader_of(World& world, const kube::Object& cluster);
/// What to tell a person when leader_of() finds none.
std::string why_no_leader(const kube::Object& cluster, const std::string& flags);

/// A pod keeps the program of the release that started it, and earlier ones have no `pod env`.
bool has_our_tools(World& world, const PodName& pod);

/// NAME=VALUE with which `bao` in a server's pod finds that server. `server_name` is for
/// certificates that do not name the loopback address.
std::vector<std::string> loopback_variables(bool tls,
                                            const std::string& server_name = {},
                                            int port = api::kApiPort);

/// What stands before a command, so that it has these variables, and BAO_TOKEN from the first line
/// of its input.
std::vector<std::string> environment_words(bool our_tools,
                                           const std::vector<std::string>& variables,
                                           bool with_token);

struct BaoQuery {
  enum Kind { Read, List, Scan, Help };
  std::string path;  // without /v1/
  Kind kind = Read;
};

class BaoSession {
 public:
  BaoSession(Kubectl& kubectl,
             const PodName& pod,
             bool our_tools,
             const std::vector<std::string>& variables);

  void use_token(std::string token) { token_ = Sensitive<std::string>(std::move(token)); }

  /// Replies in the order of the queries. After one that OpenBao did not answer, the rest get the
  /// same reply, so that nobody waits for a thousand timeouts.
  std::vector<BaoReply> read(const std::vector<BaoQuery>& queries);
  BaoReply read(const std::string& path, BaoQuery::Kind kind = BaoQuery::Read);
  BaoReply post(const std::string& path, const kube::Object& body);
  BaoReply remove(const std::string& path);

 private:
  Call call(const std::vector<std::string>& words, const std::string& body) const;

  Kubectl& kubectl_;
  std::vector<std::string> before_;
  Sensitive<std::string> token_;
};

}  // namespace baokeeper::plugin
