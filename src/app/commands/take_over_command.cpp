// `baokeeper job take-over` and `baokeeper job give-back`: what the chart's Jobs run where its
// value takeOver is set. Each step is a line of the log. Exit codes: 0: done, or nothing to do; 1:
// not.
#include "../api_group_flag.hpp"
#include "api_command.hpp"
#include "job_flags.hpp"

#include "baokeeper/api/other_operator.hpp"
#include "baokeeper/kube/event_recorder.hpp"
#include "baokeeper/takeover/take_over.hpp"

#include <cstdio>
#include <memory>

namespace baokeeper::app {
namespace {

struct TakeOverFlags {
  ApiFlags api{{}, "3m"};
  takeover::TakeOverRelease release;
  std::string pod_name = "baokeeper-take-over";
};

async::Task<void> act(takeover::TakeOver& work,
                      kube::EventRecorder& events,
                      async::TaskGroup& beside,
                      bool back,
                      int& code) {
  beside.spawn("events", events.run());
  const auto done = back ? co_await work.give_back() : co_await work.take();
  code = done ? 0 : not_done(done.error());
  co_await events.close();
  co_await beside.close();
}

int take_over(const TakeOverFlags& flags,
              bool back,
              JobProcess& process,
              kube::Api& api,
              async::Duration patience) {
  kube::EventRecorder events(process.context(), api, process.clock(), flags.pod_name);
  async::TaskGroup beside(process.context());
  takeover::TakeOver work(api, process.clock(), flags.release, patience);
  work.on_step([](const std::string& sentence) {
    std::printf("%s\n", sentence.c_str());
    std::fflush(stdout);
  });
  work.on_deployment([&](const kube::Object& deployment, const std::string& sentence) {
    events.record({kube::Ref{api::kDeployments, kube::key_of(deployment)},
                   std::string(kube::uid_of(deployment)),
                   false,
                   back ? Reason("GivenBack") : Reason("TakenOver"),
                   back ? "GiveBack" : "TakeOver",
                   sentence});
  });
  int code = 1;
  process.run(back ? "give back" : "take over", act(work, events, beside, back, code));
  return code;
}

/// As the operator of this release had them.
void add_watched_clusters(CLI::App& command, takeover::TakeOverRelease& release) {
  command
      .add_option("--watch-namespace",
                  release.watch_namespaces,
                  "Only the clusters of these namespaces: a,b")
      ->delimiter(',');
  const auto select = [&release](const std::string& text) {
    auto selector = kube::LabelSelector::parse(text);
    if (!selector) {
      throw CLI::ValidationError("--watch-label-selector", selector.error().message);
    }
    release.watch_selector = std::move(selector).value();
  };
  command.add_option_function<std::string>(
      "--watch-label-selector", select, "Only the clusters with these labels");
}

void add_direction(CLI::App& job, Chosen& chosen, const char* name, const char* words, bool back) {
  auto* command = job.add_subcommand(name, words);
  auto flags = std::make_shared<TakeOverFlags>();
  command->add_option("--namespace", flags->release.ns, "Namespace of this release")
      ->envname("POD_NAMESPACE")
      ->required();
  command->add_option("--release", flags->release.name, "Helm's name of this release")->required();
  command
      ->add_option("--service-account",
                   flags->release.service_account,
                   "ServiceAccount that the clusters admit")
      ->required();
  command->add_option("--note", flags->release.note, "ConfigMap that holds what was changed")
      ->required();
  command->add_option("--helm-record",
                      flags->release.helm_record,
                      "Secret in which Helm remembers the other operator's release");
  if (back) {
    add_watched_clusters(*command, flags->release);
  }
  command->add_option("--pod-name", flags->pod_name, "Name of this Job's pod, for Events")
      ->envname("POD_NAME");
  add_api_flags(*command, flags->api, "Time for everything, such as 3m");
  add_api_group(*command);
  command->callback([&chosen, flags, back] {
    chosen = [flags, back] {
      return with_api(flags->api,
                      [&](JobProcess& process, kube::Api& api, async::Duration patience) {
                        return take_over(*flags, back, process, api, patience);
                      });
    };
  });
}

}  // namespace

void add_take_over(CLI::App& job, Chosen& chosen) {
  add_direction(job, chosen, "take-over", "Takes the clusters of the Go operator over", false);
  add_direction(job, chosen, "give-back", "Gives them back to it", true);
}

}  // namespace baokeeper::app
