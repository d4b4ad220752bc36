// From a server with file or PebbleDB storage to the interim server, which waits in its pod and
// copies the data by itself when it is told to. No Service leads there before it is whole, so until
// then nothing is lost by going back.
//
// `interim` has its `name`, `pod` and `container`, the `serving` StatefulSet, the `labels` by which
// Services select it, the OIDC `issuers` to write again, and whether it has `served` already.
#include "outage.hpp"

#include "baokeeper/api/restore_from/move_outage.hpp"

namespace baokeeper::mover {
namespace {

/// For the interim server to lead, once it answers.
constexpr int kOpenSeconds = 90;
constexpr int kReachSeconds = 20;

std::string of_interim(const Outage& outage, std::string_view member) {
  return std::string(text_at(outage.order, {"interim", member}));
}

kube::Ref interim_pod(const Outage& outage) {
  return old_object(outage, kube::kPods, of_interim(outage, "pod"));
}

kube::Ref interim_set(const Outage& outage) {
  return old_object(outage, kube::kStatefulSets, of_interim(outage, "name"));
}

/// Nothing listens there yet, so its pod refuses at once. Silence means that a policy is in the
/// way.
async::Task<Result<Done>> reach_interim(Outage& outage) {
  const auto pod = co_await read_object(outage, interim_pod(outage));
  CO_RETURN_IF_ERROR(pod);
  const auto server = server_in(outage, *pod, 0);
  const auto end = in_seconds(outage, kReachSeconds);
  Result<Done> done = Done{};
  while (server && done) {
    const Reply reply = co_await ask_briefly(outage.tools, *server, "sys/health");
    if (reply.error != kNoAnswer) {
      break;
    }
    done = co_await pause_until(
        outage,
        end,
        "The mover pod does not reach pod " + of_interim(outage, "pod") +
            ". Let your network policies admit it to pods with the label openbao.org/interim.");
  }
  co_return done;
}

async::Task<Result<Done>> stop_file_server(Outage& outage) {
  const json::object stop = object_at(outage.order, {"old", "stop"});
  auto done = co_await patch_object(outage, old_set(outage), stop, true);
  CO_RETURN_IF_ERROR(done);
  done = co_await reach_interim(outage);
  CO_RETURN_IF_ERROR(done);
  report(outage, api::outage::kSwitching, "The old server is stopped, and its data is copied.");
  done = co_await end_pods(outage, old_pods(outage));
  CO_RETURN_IF_ERROR(done);
  done = co_await patch_object(outage, old_set(outage), stop);
  CO_RETURN_IF_ERROR(done);
  done = co_await await_ended(outage, old_pods(outage));
  CO_RETURN_IF_ERROR(done);
  json::object signal;
  kube::make_at(signal, {"metadata", "annotations"})[api::outage::kCopyAnnotation] = "true";
  co_return co_await patch_object(outage, interim_pod(outage), std::move(signal));
}

async::Task<Result<Server>> open_interim(Outage& outage) {
  const bool served = flag_at(outage.order, {"interim", "served"});
  auto end = in_seconds(outage, number_at(outage.order, {"copySeconds"}));
  for (;;) {
    const auto pod = co_await read_object(outage, interim_pod(outage));
    CO_RETURN_IF_ERROR(pod);
    const auto words = container_end(*pod, of_interim(outage, "container"));
    if (!served && (words || kube::annotation_of(*pod, api::outage::kCopyAnnotation).empty())) {
      outage.state["log"] = words.value_or("");  // the plugin takes secrets out of it
      co_return make_error(ErrorKind::Invalid, "The interim server has ended.");
    }
    std::string trouble = "The interim server does not answer.";
    if (const auto server = server_in(outage, *pod, 0)) {
      const auto keys = texts_in(array_at(outage.order, {"keys"}));
      const auto seen = co_await unseal_with(outage.tools, *server, keys);
      CO_RETURN_IF_ERROR(seen);
      const Reply health = co_await ask_briefly(outage.tools, *server, "sys/health");
      if (health.status == 200) {
        co_return *server;
      }
      if (health.status != 0) {
        trouble = "The interim server is sealed, or does not lead.";
        end = std::min(end, in_seconds(outage, kOpenSeconds));
      }
    }
    const auto paused = co_await pause_until(outage, end, trouble);
    CO_RETURN_IF_ERROR(paused);
  }
}

/// The migration drops them.
async::Task<Result<Done>> write_issuers(Outage& outage, Server server) {
  for (const auto& issuer : object_at(outage.order, {"interim", "issuers"})) {
    const std::string path = std::string(issuer.key()) + "identity/oidc/config";
    json::object body;
    body["issuer"] = issuer.value();
    const Reply reply = co_await server.put(path, std::move(body));
    if (!reply.ok()) {
      co_return make_error(ErrorKind::Forbidden,
                           path + " could not be written again: " + reply.error +
                               ". Use the token of an administrator.");
    }
  }
  co_return Done{};
}

async::Task<Result<Done>> prepare_interim(Outage& outage) {
  if (!flag_at(outage.order, {"interim", "served"})) {
    const auto stopped = co_await stop_file_server(outage);
    CO_RETURN_IF_ERROR(stopped);
  }
  const auto server = co_await open_interim(outage);
  CO_RETURN_IF_ERROR(server);
  const auto written = co_await write_issuers(outage, *server);
  CO_RETURN_IF_ERROR(written);
  // This template is what tells a later run of the plugin that clients may have written.
  const auto applied =
      co_await outage.api.apply(interim_set(outage),
                                object_at(outage.order, {"interim", "serving"}),
                                {.field_manager = "baokeeper-move", .force = true});
  if (!applied) {
    co_return make_error(
        applied.error().kind,
        interim_set(outage).text() + " was not changed: " + applied.error().message + ".");
  }
  co_return Done{};
}

async::Task<Result<Done>> return_to_file_server(Outage& outage) {
  auto done = co_await remove_object(outage, interim_set(outage), {.propagation = "Background"});
  CO_RETURN_IF_ERROR(done);
  const std::vector pods(1, of_interim(outage, "pod"));
  done = co_await end_pods(outage, pods);
  CO_RETURN_IF_ERROR(done);
  done = co_await await_ended(outage, pods);
  CO_RETURN_IF_ERROR(done);
  co_return co_await revive_old_servers(outage);
}

}  // namespace

async::Task<Result<Done>> switch_to_interim(Outage& outage) {
  auto done = co_await prepare_interim(outage);
  if (!done && text_at(outage.state, {"stage"}) != api::outage::kPreparing) {
    turn_back(outage, done.error());
    co_return co_await return_to_file_server(outage);
  }
  CO_RETURN_IF_ERROR(done);
  json::object labels;
  kube::make_at(labels, {"metadata"})["labels"] = object_at(outage.order, {"interim", "labels"});
  done = co_await patch_object(outage, interim_pod(outage), std::move(labels));
  CO_RETURN_IF_ERROR(done);
  report(outage,
         api::outage::kSwitched,
         "The interim server serves the data from Raft, behind the old Services.");
  co_return Done{};
}

}  // namespace baokeeper::mover
