// The table of steps.
#include "inventory/steps.hpp"

#include "join/join_steps.hpp"
#include "outage/outage.hpp"
#include "step.hpp"
#include "vault/vault_steps.hpp"
#include "vault_checks/check_vault.hpp"

#include <utility>

namespace baokeeper::mover {
namespace {

struct NamedStep {
  std::string_view name;
  StepResult (*run)(Tools&, json::object);
};

constexpr NamedStep kNamedSteps[] = {
    // For every move
    {"request", send_request},
    {"unseal", unseal_server},
    {"digest-keys", digest_keys},
    {"verify-keys", verify_keys},
    {"serve", serve_snapshots},
    {kDriveStep, drive_outage},
    {"outage", describe_outage},

    // From OpenBao
    {"check-join", check_join},
    {"verify-stored-keys", verify_stored_keys},
    {"read-issuers", read_issuers},

    // Inventories and the checks of a Vault
    {"inventory", take_inventory},
    {"compare", compare_inventory},
    {"check-vault", check_vault},

    // From Vault
    {"store", describe_store},
    {"rehearsal-snapshot", snapshot_for_rehearsal},
    {"keep", keep_note},
    {"quotas", read_quotas},
    {"thaw", thaw_server},
};

}  // namespace

StepResult run_step(Tools& tools, std::string name, json::object order) {
  for (const NamedStep& step : kNamedSteps) {
    if (step.name == name) {
      auto running = step.run(tools, std::move(order));
      co_return co_await std::move(running);
    }
  }
  co_return make_error(ErrorKind::Invalid,
                       "The operator's image does not know the step " + name +
                           ". Use the plugin and the operator of the same release.");
}

}  // namespace baokeeper::mover
