#include "baokeeper/crds/schema_check.hpp"

#include "baokeeper/api/schema.hpp"
#include "baokeeper/async/backoff.hpp"
#include "baokeeper/crds/definitions.hpp"
#include "baokeeper/telemetry/log.hpp"

#include <fmt/format.h>

namespace baokeeper::crds {
namespace {

constexpr std::string_view kRefusal =
    "No upgrade, backup or restore starts or goes on, because Kubernetes would drop what they "
    "write "
    "into status: {}. Install the definitions of this release: {}";

/// Operations write into the status of these.
bool has_operations(const kube::Object& definition) {
  const auto plural = kube::text_at(definition, {"spec", "names", "plural"});
  return plural == kube::kOpenBaoClusters.plural || plural == kube::kOpenBaoRestores.plural;
}

std::string unreadable(const Error& error) {
  return "its definitions cannot be read (" + error.message +
         "; the chart's ClusterRole grants that right)";
}

}  // namespace

std::string schema_doubt(const kube::Object& served, const kube::Object& wanted) {
  const auto dropped = api::dropped_fields(served, wanted, "status");
  if (dropped.empty()) {
    return {};
  }
  std::string doubt = fmt::format("its definition of {} has no {}",
                                  kube::text_at(wanted, {"spec", "names", "kind"}),
                                  dropped.front());
  if (dropped.size() > 1) {
    doubt += fmt::format(" (and lacks {} more)", dropped.size() - 1);
  }
  return doubt;
}

kube::Object published_definition(const kube::Object& document, const kube::Object& wanted) {
  const auto kind = kube::text_at(wanted, {"spec", "names", "kind"});
  const auto& version = kube::array_at(wanted, {"spec", "versions"}).at(0).as_object();
  for (const auto& schema : kube::object_at(document, {"components", "schemas"})) {
    const auto& whose =
        kube::array_at(schema.value().as_object(), {"x-kubernetes-group-version-kind"});
    if (whose.size() == 1 && kube::text_at(whose.at(0).as_object(), {"kind"}) == kind) {
      kube::Object found;
      found["name"] = kube::text_at(version, {"name"});
      found["served"] = true;
      kube::make_at(found, {"schema"})["openAPIV3Schema"] = schema.value();
      kube::Object definition;
      kube::make_at(definition, {"spec"})["versions"].emplace_array().push_back(std::move(found));
      return definition;
    }
  }
  return {};
}

SchemaCheck::SchemaCheck(kube::Api& api, async::Clock& clock, std::string repair)
    : api_(api), clock_(clock), repair_(std::move(repair)) {}

async::Task<void> SchemaCheck::run(std::function<bool()> ready, std::function<void()> on_answer) {
  // A standby's turn comes with leadership.
  async::Backoff waits({std::chrono::milliseconds{50}, std::chrono::seconds{1}});
  while (!ready()) {
    const async::Duration wait = waits.next(clock_.now());
    co_await clock_.sleep_for(wait);
  }
  async::Backoff pauses({std::chrono::seconds{1}, std::chrono::seconds{30}});
  for (;;) {
    const auto found = co_await doubt();
    // A server that does not answer now says nothing about its schema.
    if (found || !is_transient(found.error().kind)) {
      const std::string why = found ? *found : unreadable(found.error());
      answer(why.empty() ? "" : fmt::format(kRefusal, why, repair_));
      on_answer();
    }
    if (answered_ && refusal_.empty()) {
      co_return;
    }
    const async::Duration pause = pauses.next(clock_.now());
    co_await clock_.sleep_for(pause);
  }
}

void SchemaCheck::answer(std::string refusal) {
  if (refusal != refusal_) {
    const bool over = refusal.empty();
    telemetry::log(over ? telemetry::Level::Info : telemetry::Level::Error,
                   over ? "The API's definitions are up to date; operations go on" : refusal,
                   {{"reason", "CRDOutdated"}});
  }
  refusal_ = std::move(refusal);
  answered_ = true;
}

/// An installation with rights in some namespaces only may not read the definition itself.
async::Task<Result<kube::Object>> SchemaCheck::read(kube::Object wanted) {
  kube::Ref ref{kube::kCustomResourceDefinitions, kube::key_of(wanted)};
  auto served = co_await api_.get(std::move(ref));
  if (!served.is(ErrorKind::Forbidden)) {
    co_return served;
  }
  std::string path = "/openapi/v3/apis/" + std::string(kube::kOpenBaoClusters.api_version());
  const auto document = co_await api_.get_path(std::move(path));
  auto published = document ? published_definition(*document, wanted) : kube::Object();
  if (published.empty()) {
    co_return served;
  }
  co_return published;
}

/// The first doubt; "" where there is none.
async::Task<Result<std::string>> SchemaCheck::doubt() {
  const auto all = definitions();
  for (const auto& wanted : all) {
    if (!has_operations(wanted)) {
      continue;
    }
    const auto served = co_await read(wanted);
    if (served.is(ErrorKind::NotFound)) {
      continue;  // served all the same: this server has no schemas that could drop a field
    }
    CO_RETURN_IF_ERROR(served);
    std::string found = schema_doubt(*served, wanted);
    if (!found.empty()) {
      co_return found;
    }
  }
  co_return std::string();
}

}  // namespace baokeeper::crds
