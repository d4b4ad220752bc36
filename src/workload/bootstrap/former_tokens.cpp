#include "former_tokens.hpp"

#include "../annotate_cluster.hpp"
#include "../health/active_server.hpp"
#include "../secrets.hpp"
#include "../steps.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/api/restore_from/kit_sources.hpp"
#include "baokeeper/resources/unowned.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

namespace baokeeper::workload {
namespace {

/// When it was made, for a name: 20261218193000. So a second attempt makes no second copy.
std::string digits_of_birth(const kube::Object& secret) {
  std::string text(kube::text_at(secret, {"metadata", "creationTimestamp"}));
  std::erase_if(text, [](char c) { return c < '0' || c > '9'; });
  return text;
}

/// Whether the data knows the token of that Secret. Nothing: not known.
async::Task<std::optional<bool>> opens_data(Pass& pass, bao::Endpoint leader, SecretRead read) {
  if (read.state == SecretRead::State::Failed) {
    co_return std::nullopt;
  }
  auto token =
      read.state == SecretRead::State::Ours ? secret_value(read.object, "token") : std::nullopt;
  if (!token) {
    co_return false;
  }
  const auto alive = co_await pass.services.bao.lookup_self(std::move(leader), std::move(*token));
  co_return alive || alive.is(ErrorKind::Forbidden) ? std::optional(alive.ok()) : std::nullopt;
}

/// The present token is put aside in turn, because the restore may be undone.
async::Task<bool> take_token_back(Pass& pass, kube::Object former) {
  const bool aside = co_await put_token_aside(pass);
  if (!aside) {
    co_return false;
  }
  const Sensitive<std::string> none;
  resources::Desired desired =
      resources::root_token_secret(pass.cluster,
                                   secret_value(former, "token").value_or(none),
                                   secret_value(former, "recovery-key").value_or(none),
                                   {});
  const auto made = co_await create_secret(pass, std::move(desired));
  if (made.state != SecretRead::State::Ours) {
    co_return false;
  }
  pass.memory.bootstrap.root_token_gone = false;
  kube::DeleteOptions exactly;
  exactly.uid = kube::uid_of(former);
  kube::Ref ref = pass.ref(kube::kSecrets, kube::key_of(former).name);
  co_return co_await pass.remove(std::move(ref), std::move(exactly));
}

/// Nothing: it has to be tried again.
async::Task<std::optional<bool>> find_token_of_data(Pass& pass, bao::Endpoint leader) {
  std::vector<std::string> names = api::former_root_tokens(pass.cluster);
  names.insert(names.begin(), api::root_token_name(pass.cluster));
  for (const std::string& name : names) {
    const SecretRead read = co_await read_secret(pass, name);
    const auto opens = co_await opens_data(pass, leader, read);
    if (!opens || (*opens && name == names.front())) {
      co_return opens;
    }
    if (*opens) {
      pass.memory.report.kit_basis.clear();
      const bool is_back = co_await take_token_back(pass, read.object);
      co_return is_back ? opens : std::nullopt;
    }
  }
  co_return false;
}

}  // namespace

async::Task<bool> put_token_aside(Pass& pass) {
  std::string name = api::root_token_name(pass.cluster);
  const auto read = co_await read_secret(pass, std::move(name));
  if (read.state != SecretRead::State::Ours) {
    co_return read.state != SecretRead::State::Failed;
  }
  kube::Object copy{{"apiVersion", "v1"}, {"kind", "Secret"}, {"type", "Opaque"}};
  copy["immutable"] = true;
  copy["data"] = kube::at(read.object, {"data"});
  kube::Ref aside = pass.ref(
      kube::kSecrets, api::root_token_name(pass.cluster) + "-" + digits_of_birth(read.object));
  kube::Object& metadata = kube::make_at(copy, {"metadata"});
  metadata["name"] = aside.key.name;
  metadata["namespace"] = aside.key.namespace_;
  metadata["labels"] = kube::at(read.object, {"metadata", "labels"});
  resources::keep_from_pruning(metadata);
  std::vector<std::string> names = api::former_root_tokens(pass.cluster);
  if (std::ranges::count(names, aside.key.name) == 0) {
    names.push_back(aside.key.name);
    std::string list = fmt::format("{}", fmt::join(names, ","));
    const bool noted =
        co_await annotate_cluster(pass, std::string(api::kFormerTokensAnnotation), std::move(list));
    if (!noted) {
      co_return false;
    }
  }
  const auto made = co_await pass.create(std::move(aside), std::move(copy));
  if (!made && !made.is(ErrorKind::AlreadyExists)) {
    pass.failed(made.error(), "The old root token could not be put aside");
    co_return false;
  }
  kube::DeleteOptions exactly;
  exactly.uid = kube::uid_of(read.object);
  kube::Ref old = pass.ref(kube::kSecrets, api::root_token_name(pass.cluster));
  co_return co_await pass.remove(std::move(old), std::move(exactly));
}

async::Task<std::optional<bool>> has_token_of_data(Pass& pass) {
  BootstrapMemory& memory = pass.memory.bootstrap;
  const auto leader = active_pod(pass.observe());
  std::string data = leader ? pass.observe().servers.at(leader->ordinal).cluster_id : "";
  // In a restore, a server may have the new tokens and still name the former cluster id.
  if (!leader || data.empty() || api::is_in(api::State::Restoring, pass.cluster)) {
    co_return std::nullopt;
  }
  if (data != memory.data_of_root_token) {
    const auto found = co_await find_token_of_data(pass, pass.endpoint(*leader));
    if (!found) {
      pass.poll_after(std::chrono::seconds{10});
      co_return std::nullopt;
    }
    memory.has_token_of_data = *found;
    memory.data_of_root_token = std::move(data);
  }
  co_return memory.has_token_of_data;
}

async::Task<Next> step_former_tokens(Pass& pass) {
  if (pass.workload.initialized && !api::former_root_tokens(pass.cluster).empty()) {
    co_await has_token_of_data(pass);
  }
  co_return Next::Continue;
}

}  // namespace baokeeper::workload
