// Nobody but the other operator's provisioner ends the deletion of an OpenBaoTenant that carries
// its finalizer, and a namespace with one could never be deleted. It adds the finalizer again by
// itself when it works again, so that there is nothing to note.
#include "take_over_answers.hpp"

#include "baokeeper/takeover/take_over.hpp"
#include "baokeeper/tenants/decide_tenants.hpp"

namespace baokeeper::takeover {

/// Those of both API groups: each release of the other operator made them in its own.
async::Task<Result<Done>> TakeOver::free_tenants() {
  auto done = co_await free_tenants_of(kube::kOpenBaoTenants);
  if (done) {
    done = co_await free_tenants_of(kube::in_other_group(kube::kOpenBaoTenants));
  }
  co_return done;
}

async::Task<Result<Done>> TakeOver::free_tenants_of(kube::Resource kind) {
  const auto tenants = co_await all(kind, "", "");
  if (tenants.is(ErrorKind::NotFound)) {
    co_return Done{};  // the API server does not know the kind
  }
  CO_RETURN_IF_ERROR(tenants);
  for (const auto& tenant : *tenants) {
    auto patch = tenants::without_others_finalizer(tenant);
    if (!patch) {
      continue;
    }
    const auto key = kube::key_of(tenant);
    const auto patched =
        co_await api_.merge_patch(kube::Ref{kind, key}, std::move(*patch), take_over_writes());
    const auto done = done_or_gone(patched);
    if (!done) {
      co_return done;
    }
    say("OpenBaoTenant " + key.text() + " can be deleted without the other operator.");
  }
  co_return Done{};
}

}  // namespace baokeeper::takeover
