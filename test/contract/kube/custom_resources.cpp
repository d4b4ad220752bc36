#include "contract/kube/custom_resources.hpp"

#include "sim/kube/schema/custom_schemas.hpp"

#include <filesystem>
#include <fstream>
#include <sstream>
#include <stdexcept>

namespace baokeeper::contract {

namespace {

std::vector<kube::Object> definitions() {
  std::vector<kube::Object> found;
  for (const auto& entry : std::filesystem::directory_iterator("config/crd")) {
    if (entry.path().extension() != ".yaml") {
      continue;
    }
    std::ostringstream text;
    text << std::ifstream(entry.path()).rdbuf();
    for (auto& document : sim::read_yaml(text.str())) {
      const bool is_definition =
          document.is_object() &&
          kube::text_at(document.get_object(), {"kind"}) == "CustomResourceDefinition";
      if (is_definition) {
        found.push_back(std::move(document.get_object()));
      }
    }
  }
  return found;
}

}  // namespace

async::Task<void> install_custom_resources(kube::Api& api, async::Clock& clock) {
  auto all = definitions();
  for (auto& definition : all) {
    const kube::Ref ref{kube::kCustomResourceDefinitions, kube::key_of(definition)};
    kube::WriteOptions options{.field_manager = "installation", .force = true};
    const auto applied = co_await api.apply(ref, std::move(definition), std::move(options));
    if (!applied.ok()) {
      throw std::runtime_error(ref.text() + ": " + applied.error().message);
    }
  }
  for (const auto& resource : {kube::kOpenBaoClusters,
                               kube::kOpenBaoRestores,
                               kube::kOpenBaoTenants,
                               kube::kOpenBaoAccesses,
                               kube::kOpenBaoConfigurations}) {
    bool served = false;
    for (int tries = 0; !served && tries < 100; ++tries) {
      const auto page = co_await api.list(resource, "", {});
      served = page.ok();
      if (!served) {
        co_await clock.sleep_for(std::chrono::milliseconds{100});
      }
    }
    if (!served) {
      throw std::runtime_error("OpenBaoClusters are never served");
    }
  }
}

}  // namespace baokeeper::contract
