// Which namespaces may ask, and the network policy that admits those that have. A policy cannot
// select pods by ServiceAccount, so it admits the whole namespace; the login decides the rest.
#include "accesses.hpp"

#include "baokeeper/api/exposure.hpp"
#include "baokeeper/api/names.hpp"
#include "baokeeper/resources/connection.hpp"
#include "baokeeper/resources/management.hpp"

namespace baokeeper::management {
namespace {

constexpr std::chrono::seconds kNamespacesPoll{30};
constexpr int kNamespacesPage = 100;

const kube::Cached* find_policy(const Pass& pass, std::string name) {
  return pass.services.store.find(kube::kNetworkPolicies,
                                  {pass.cluster->key.namespace_, std::move(name)});
}

Effect delete_network_policy(Pass& pass) {
  const kube::Cached* live = find_policy(pass, resources::access_policy_name(pass.cluster->key));
  if (live == nullptr) {
    co_return Done{};
  }
  const auto removed = co_await pass.services.api.remove({kube::kNetworkPolicies, live->key()},
                                                         {.uid = std::string(live->uid())});
  co_return removed || removed.is(ErrorKind::NotFound) ? Result<Done>(Done{}) : removed.error();
}

}  // namespace

Effect select_namespaces(Pass& pass, kube::Object selector, bool unknown) {
  AccessMemory& memory = pass.memory.access;
  const auto is_known = [&memory](const auto& one) {
    return one.second.need != AccessEntry::Need::Changed ||
           memory.selected.contains(one.first.namespace_);
  };
  if (pass.now() >= memory.next_namespaces_list ||
      (unknown && !std::ranges::all_of(memory.entries, is_known))) {
    std::set<std::string> selected;
    kube::ListOptions options{.label_selector = resources::selector_text(selector),
                              .limit = kNamespacesPage};
    do {
      const auto page = co_await pass.services.api.list(kube::kNamespaces, {}, options);
      CO_RETURN_IF_ERROR(page);
      options.continue_token = page->continue_token;
      for (const kube::Object& found : page->items) {
        selected.insert(kube::key_of(found).name);
      }
    } while (!options.continue_token.empty());
    memory.selected = std::move(selected);
    memory.next_namespaces_list = pass.now() + kNamespacesPoll;
  }
  if (!memory.entries.empty()) {
    pass.requeue_at(memory.next_namespaces_list);
  }
  co_return Done{};
}

Effect drop_lone_network_policy(Pass& pass) {
  if (api::policy_mode(*pass.cluster) != api::PolicyMode::Disabled ||
      find_policy(pass, api::network_policy_name(*pass.cluster)) != nullptr) {
    co_return Done{};
  }
  co_return co_await delete_network_policy(pass);
}

Effect write_network_policy(Pass& pass, std::set<std::string> namespaces) {
  if (namespaces.empty()) {
    co_return co_await delete_network_policy(pass);
  }
  if (find_policy(pass, api::network_policy_name(*pass.cluster)) == nullptr) {
    co_return Done{};  // nothing shuts anybody out
  }
  resources::Desired wanted = resources::access_network_policy(*pass.cluster, namespaces);
  const kube::Cached* live = find_policy(pass, wanted.ref.key.name);
  if (live != nullptr && live->matched() == wanted.hash) {
    co_return Done{};
  }
  if (live != nullptr && live->has_body() &&
      kube::contains(kube::Store::parse(*live), wanted.body)) {
    pass.services.store.mark_matched(*live, wanted.hash);
    co_return Done{};
  }
  if (live == nullptr) {
    const auto foreign = co_await pass.services.api.get(wanted.ref);
    if (foreign && !pass.cluster->has_uid(kube::controller_uid_of(*foreign))) {
      co_return make_error(ErrorKind::AlreadyExists,
                           wanted.ref.text() + " is somebody else's; give that one another name");
    }
    if (!foreign && !foreign.is(ErrorKind::NotFound)) {
      co_return foreign.error();
    }
  }
  const auto applied = co_await pass.services.api.apply(
      wanted.ref, std::move(wanted.body), {.field_manager = kFieldManager, .force = true});
  CO_RETURN_IF_ERROR(applied);
  pass.services.store.write_through(kube::kNetworkPolicies, *applied, wanted.hash);
  co_return Done{};
}

}  // namespace baokeeper::management
