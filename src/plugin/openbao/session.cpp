#include "session.hpp"

#include "../view.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

/// Each `bao` counts against the memory limit of the container, which may be a server's.
constexpr std::size_t kBaoRunsAtOnce = 3;
constexpr std::chrono::seconds kBaoRunLimit{90};

std::vector<std::string> in_namespace(std::vector<std::string> words, const std::string& ns) {
  if (!ns.empty()) {
    words.push_back("--namespace=" + ns);  // the last one counts
  }
  return words;
}

}  // namespace

Answer ask_for_leader(World& world, const std::string& cluster, const std::string& namespace_) {
  return world.kubectl.run(
      in_namespace({"get",
                    "pods",
                    "--selector=openbao-active=true,openbao.org/cluster=" + cluster,
                    "--output=name"},
                   namespace_));
}

std::string first_pod(const Answer& answer) {
  constexpr std::string_view kKind = "pod/";
  const std::string first = answer.out.substr(0, answer.out.find('\n'));
  return answer.ok() && first.starts_with(kKind) ? first.substr(kKind.size()) : "";
}

std::string leader_of(World& world, const kube::Object& cluster) {
  // Status may be older than the last election; the servers label their own pods.
  const std::string labelled = first_pod(ask_for_leader(world, kube::key_of(cluster).name));
  return labelled.empty()
             ? std::string(text_at(cluster, schema::kOpenBaoCluster.status.activeLeader))
             : labelled;
}

std::string why_no_leader(const kube::Object& cluster, const std::string& flags) {
  const std::string name = kube::key_of(cluster).name;
  const auto parsed = api::parse_cluster(cluster);
  const auto peer = parsed && api::has_no_votes(*parsed) ? api::peer_site(*parsed) : std::nullopt;
  if (!peer) {
    return "No server leads. Why: " + command_for("status", name, flags);
  }
  return name + " is a standby, so none of its servers leads. Run this for the primary: cluster " +
         printable(peer->name) + " in namespace " + printable(peer->namespace_) + ".";
}

bool has_our_tools(World& world, const PodName& pod) {
  auto words =
      in_namespace({"exec", "--container=" + std::string(kBaoContainer), pod.name}, pod.namespace_);
  words.insert(words.end(), {"--", std::string(api::kPodProgram), "pod", "cat", "/dev/null"});
  return world.kubectl.run(std::move(words)).ok();
}

std::vector<std::string> loopback_variables(bool tls, const std::string& server_name, int port) {
  const std::string address = "://127.0.0.1:" + std::to_string(port);
  if (!tls) {
    return {"BAO_ADDR=http" + address};
  }
  std::vector<std::string> variables{"BAO_ADDR=https" + address, "BAO_CACERT=/etc/bao/tls/ca.crt"};
  if (!server_name.empty()) {
    variables.push_back("BAO_TLS_SERVER_NAME=" + server_name);
  }
  return variables;
}

std::vector<std::string> environment_words(bool our_tools,
                                           const std::vector<std::string>& variables,
                                           bool with_token) {
  std::vector<std::string> words;
  if (our_tools) {
    words = {std::string(api::kPodProgram), "pod", "env"};
  } else if (!variables.empty()) {
    words = {"env"};
  }
  words.insert(words.end(), variables.begin(), variables.end());
  if (our_tools) {
    if (with_token) {
      words.emplace_back("--from-stdin=BAO_TOKEN");
    }
    words.emplace_back("--");
  } else if (with_token) {
    words.insert(words.end(),
                 {"sh", "-c", "IFS= read -r BAO_TOKEN; export BAO_TOKEN; exec \"$@\"", "sh"});
  }
  return words;
}

BaoSession::BaoSession(Kubectl& kubectl,
                       const PodName& pod,
                       bool our_tools,
                       const std::vector<std::string>& variables)
    : kubectl_(kubectl),
      before_(
          in_namespace({"exec", pod.name, "--container=" + std::string(kBaoContainer), "--stdin"},
                       pod.namespace_)) {
  before_.emplace_back("--");
  const auto environment = environment_words(our_tools, variables, true);
  before_.insert(before_.end(), environment.begin(), environment.end());
  before_.emplace_back("bao");
}

Call BaoSession::call(const std::vector<std::string>& words, const std::string& body) const {
  Call made{before_, token_.reveal() + "\n" + body, kBaoRunLimit};
  made.words.insert(made.words.end(), words.begin(), words.end());
  return made;
}

std::vector<BaoReply> BaoSession::read(const std::vector<BaoQuery>& queries) {
  std::vector<BaoReply> replies;
  while (replies.size() < queries.size()) {
    std::vector<Call> calls;
    for (auto i = replies.size(); i < queries.size() && calls.size() < kBaoRunsAtOnce; ++i) {
      // Only the raw format has the whole answer, and the status of a 404.
      std::vector<std::string> words{"read", "-format=raw", "--", queries[i].path};
      if (queries[i].kind != BaoQuery::Read) {
        words.emplace_back(queries[i].kind == BaoQuery::List   ? "list=true"
                           : queries[i].kind == BaoQuery::Scan ? "scan=true"
                                                               : "help=1");
      }
      calls.push_back(call(words, {}));
    }
    for (const auto& answer : kubectl_.run(calls)) {
      replies.push_back(bao_reply(answer));
      if (replies.back().status == 0) {
        replies.resize(queries.size(), BaoReply(replies.back()));
        break;
      }
    }
  }
  return replies;
}

BaoReply BaoSession::read(const std::string& path, BaoQuery::Kind kind) {
  return read(std::vector<BaoQuery>{{path, kind}}).front();
}

BaoReply BaoSession::post(const std::string& path, const kube::Object& body) {
  const std::vector<Call> calls{
      call({"write", "-format=json", "-force", "--", path, "-"}, kube::json::serialize(body))};
  return bao_reply(kubectl_.run(calls).front());
}

BaoReply BaoSession::remove(const std::string& path) {
  const std::vector<Call> calls{call({"delete", "--", path}, {})};
  return bao_reply(kubectl_.run(calls).front());
}

}  // namespace baokeeper::plugin
