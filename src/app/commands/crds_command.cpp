// `baokeeper crds apply|print`: the API's definitions, from the program that needs them. The chart
// runs `apply` before each installation and upgrade. Exit codes: 0: served; 1: not.
#include "../api_group_flag.hpp"
#include "api_command.hpp"

#include "baokeeper/base/yaml.hpp"
#include "baokeeper/crds/definition_installer.hpp"
#include "baokeeper/crds/definitions.hpp"

#include <cstdio>
#include <memory>

namespace baokeeper::app {
namespace {

const char* words(crds::Installed installed) {
  switch (installed) {
    case crds::Installed::Created:
      return "created";
    case crds::Installed::Updated:
      return "updated to version " BAOKEEPER_VERSION;
    case crds::Installed::Unchanged:
      return "unchanged";
    case crds::Installed::KeptNewer:
      return "kept: a later Baokeeper installed it, and it has every field that this one needs";
  }
  return "";
}

async::Task<void> install_all(crds::DefinitionInstaller& installer, int& code) {
  auto all = crds::definitions();
  for (auto& definition : all) {
    const std::string name = kube::key_of(definition).name;
    const auto done = co_await installer.install(std::move(definition));
    if (!done) {
      code = not_done(done.error());
      co_return;
    }
    std::printf("%s %s\n", name.c_str(), words(*done));
    std::fflush(stdout);
  }
  code = 0;
}

int apply_definitions(JobProcess& process, kube::Api& api, async::Duration patience) {
  crds::DefinitionInstaller installer(api, process.clock(), patience);
  std::string told;
  installer.on_wait([&told](const Error& error) {
    if (error.message != told) {
      std::fprintf(stderr, "waiting: %s\n", error.message.c_str());
      told = error.message;
    }
  });
  int code = 1;
  process.run("definitions", install_all(installer, code));
  return code;
}

int print_definitions() {
  for (const auto& definition : crds::definitions()) {
    const std::string text = "---\n" + yaml_text(definition, YamlStyle::Quoted);
    std::fwrite(text.data(), 1, text.size(), stdout);
  }
  return std::fflush(stdout) == 0 ? 0 : 1;
}

}  // namespace

void add_crds_commands(CLI::App& root, Chosen& chosen) {
  auto* crds = root.add_subcommand("crds", "The API's CustomResourceDefinitions of this version");
  crds->require_subcommand(1);
  auto* apply_command = crds->add_subcommand(
      "apply", "Installs or updates them and waits until the API server serves them");
  auto flags = std::make_shared<ApiFlags>(ApiFlags{{}, "2m"});
  add_api_flags(*apply_command, *flags, "How long to wait for a busy API server, such as 2m");
  apply_command->callback(
      [&chosen, flags] { chosen = [flags] { return with_api(*flags, apply_definitions); }; });
  add_api_group(*apply_command);
  auto* print = crds->add_subcommand("print", "Prints them as YAML, for kubectl or a repository");
  add_api_group(*print);
  print->callback([&chosen] { chosen = print_definitions; });
}

}  // namespace baokeeper::app
