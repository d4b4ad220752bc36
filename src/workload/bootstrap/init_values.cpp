#include "init_values.hpp"

#include "../secrets.hpp"
#include "../ways.hpp"

#include "baokeeper/api/init_values.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"

#include <fmt/format.h>

namespace baokeeper::workload {

async::Task<bool> has_init_values(Pass& pass) {
  if (api::awaits_snapshot(pass.cluster)) {
    co_return true;  // no request of spec runs
  }
  for (const auto& [name, keys] : api::init_value_secrets(pass.cluster)) {
    const auto found = co_await pass.services.api.get(pass.ref(kube::kSecrets, name));
    if (!found && !found.is(ErrorKind::NotFound)) {
      pass.failed(found.error(), fmt::format("Secret {} could not be read", name));
      co_return false;
    }
    for (const std::string& key : keys) {
      if (found && secret_value(*found, key)) {
        continue;
      }
      pass.problem(
          stalling("InitValueMissing",
                   fmt::format("spec.selfInit.requests needs key \"{}\" of Secret {}, which {}. "
                               "Create it, and the first server starts.",
                               key,
                               name,
                               found ? "has no such key" : "does not exist"),
                   {found ? way::repair("secret/" + name) : way::create_secret(name, key),
                    way::edit("spec.selfInit.requests", "If it names the wrong Secret or key")}));
      pass.poll_after(std::chrono::seconds{10});
      co_return false;
    }
  }
  co_return true;
}

}  // namespace baokeeper::workload
