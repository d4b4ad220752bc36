#include "baokeeper/app/operator.hpp"

#include "labelling_api.hpp"
#include "other_group.hpp"
#include "share.hpp"
#include "watches.hpp"

#include "baokeeper/api/restore.hpp"
#include "baokeeper/api/supported.hpp"
#include "baokeeper/async/backoff.hpp"
#include "baokeeper/crds/schema_check.hpp"
#include "baokeeper/management/reconciler.hpp"
#include "baokeeper/telemetry/log.hpp"
#include "baokeeper/tenants/tenants.hpp"

namespace baokeeper::app {
namespace {

/// How soon operations that wait for the API's definitions look again; it costs no request.
constexpr std::chrono::seconds kSchemaPause{30};
/// An API server forgets Events after an hour.
constexpr std::chrono::minutes kEventsLast{55};
/// How soon a restore is looked at again whose cluster is another installation's: when that one
/// deletes the cluster, no watch tells here.
constexpr std::chrono::minutes kNotOurs{5};

runtime::ControllerOptions controller_options(const OperatorOptions& options, std::string name) {
  runtime::ControllerOptions controller;
  controller.name = std::move(name);
  controller.slots = options.slots;
  controller.seed = options.seed;
  return controller;
}

/// A run forgets a cluster when it begins and finds none. One during which the cluster went is
/// followed by such a run.
runtime::Requeue after_its_end(bool was_there) {
  return was_there ? runtime::Requeue::after({}) : runtime::Requeue::gone();
}

/// Null where nothing needs a label.
std::unique_ptr<kube::Api> labelling(kube::Api& api, const std::string& selector) {
  auto labels = kube::LabelSelector::parse(selector).value().labels();
  return labels.empty() ? nullptr : std::make_unique<LabellingApi>(api, std::move(labels));
}

}  // namespace

Operator::Operator(Dependencies dependencies,
                   OperatorOptions options,
                   management::Declarations& declarations)
    : dependencies_(std::move(dependencies)),
      labelling_(labelling(dependencies_.api, options.watch_selector)),
      api_(labelling_ ? *labelling_ : dependencies_.api, [this] { return may_write(); }),
      bao_(dependencies_.bao, [this] { return may_write(); }),
      options_(std::move(options)),
      store_([this](const ClusterKey& key, const kube::Resource& resource) {
        changed(key, resource);
      }),
      share_(std::make_unique<Share>(api_,
                                     dependencies_.clock,
                                     store_,
                                     kube::LabelSelector::parse(options_.watch_selector).value())),
      status_(dependencies_.context, api_, store_),
      oidc_(api_, dependencies_.clock),
      api_endpoints_(api_, dependencies_.clock, options_.watch_length),
      images_(dependencies_.context, dependencies_.clock, api_, dependencies_.images),
      reconciler_(workload::Services{
          dependencies_.context,
          dependencies_.clock,
          api_,
          bao_,
          store_,
          status_,
          oidc_,
          api_endpoints_,
          dependencies_.metrics,
          options_.settings,
          dependencies_.notify,
          [this] { return may_write(); },
          &images_,
          [this](const ClusterKey& key) { return management_->open_revocation(key); }}),
      controller_(
          dependencies_.context,
          dependencies_.clock,
          dependencies_.metrics,
          controller_options(options_, "openbaocluster"),
          [this](ClusterKey key) { return reconcile(std::move(key)); },
          [this] { return ready(); }),
      operations_({{dependencies_.context,
                    dependencies_.clock,
                    api_,
                    bao_,
                    {options_.settings.operator_namespace,
                     options_.settings.operator_service_account,
                     options_.settings.jwt_audience}},
                   store_,
                   status_,
                   dependencies_.metrics,
                   options_.settings.operator_image,
                   options_.settings.openbao_repository,
                   options_.watch_namespace,
                   options_.settings.platform,
                   dependencies_.notify,
                   [this] { return may_write(); }}),
      operations_controller_(
          dependencies_.context,
          dependencies_.clock,
          dependencies_.metrics,
          controller_options(options_, "openbaocluster-operations"),
          [this](ClusterKey key) { return operate(std::move(key)); },
          [this] { return may_operate(); }),
      platform_known_(!options_.detect_platform) {
  tenants_ = std::make_unique<tenants::Tenants>(
      api_,
      dependencies_.clock,
      tenants::TenantOptions{
          options_.tenants, options_.watch_namespace, options_.watch_length, options_.settings},
      dependencies_.notify,
      [this] { return may_write(); });
  management_ = std::make_unique<management::Reconciler>(
      management::Services{{dependencies_.context,
                            dependencies_.clock,
                            api_,
                            bao_,
                            {options_.settings.operator_namespace,
                             options_.settings.operator_service_account,
                             options_.settings.jwt_audience}},
                           store_,
                           declarations,
                           options_.watch_namespace,
                           [this] { return signing_keys(); },
                           [this](const ClusterKey& key) { return share_->rest(key); },
                           dependencies_.notify,
                           [this](const ClusterKey& key) { controller_.enqueue(key); }},
      dependencies_.metrics,
      controller_options(options_, "openbaocluster-management"),
      [this] { return ready(); });
  if (!options_.schema_repair.empty()) {
    schema_ =
        std::make_unique<crds::SchemaCheck>(api_, dependencies_.clock, options_.schema_repair);
  }
}

Operator::~Operator() = default;

void Operator::start(async::TaskGroup& group) {
  std::uint64_t seed = options_.seed;
  for (const auto& row : watches()) {
    kube::ReflectorOptions reflector{
        options_.watch_namespace,
        row.resource == kube::kOpenBaoClusters ? options_.watch_selector : row.label_selector,
        ++seed,
        options_.relist,
        options_.watch_length};
    reflectors_.push_back(std::make_unique<kube::Reflector>(
        api_, row.resource, std::move(reflector), store_, dependencies_.clock));
    group.spawn("watch " + std::string(row.resource.plural), reflectors_.back()->run());
  }
  group.spawn("tenants", tenants_->run());
  group.spawn("other API group",
              tell_of_other_group({api_,
                                   dependencies_.clock,
                                   store_,
                                   options_.watch_namespace,
                                   dependencies_.notify,
                                   [this] { return ready(); }}));
  group.spawn("API server's addresses", api_endpoints_.run([this] { look_at_all(); }));
  group.spawn("signatures of images",
              images_.run([this](const ClusterKey& key) { controller_.enqueue(key); }));
  group.spawn("leaders", reconciler_.watch_leaders([this](const ClusterKey& key) {
    controller_.enqueue(key);
  }));
  if (options_.detect_platform) {
    group.spawn("platform", find_platform());
  }
  if (schema_) {
    group.spawn(
        "schema",
        schema_->run([this] { return ready(); }, [this] { operations_controller_.wake(); }));
  }
  group.spawn("controller", controller_.run());
  group.spawn("operations", operations_controller_.run());
  group.spawn("management", management_->run());
  group.spawn("revocations", management_->run_revocations());
}

async::Task<Result<resources::OidcFacts>> Operator::signing_keys() {
  oidc_.look_again();
  auto facts = co_await oidc_.facts();
  CO_RETURN_IF_ERROR(facts);
  co_return resources::OidcFacts{std::move(facts->issuer), std::move(facts->jwks_pems)};
}

/// OpenShift gives each namespace its own user ids, so pods there must not name theirs. It is told
/// by its API group, which discovery shows to everybody.
async::Task<void> Operator::find_platform() {
  async::Backoff backoff({std::chrono::milliseconds{200}, std::chrono::seconds{30}});
  for (;;) {
    std::string path = "/apis/security.openshift.io";
    const auto found = co_await api_.get_path(std::move(path));
    if (found || found.is(ErrorKind::NotFound)) {
      const bool is_openshift = found.ok();
      const auto platform =
          is_openshift ? resources::Platform::OpenShift : resources::Platform::Kubernetes;
      reconciler_.use_platform(platform);
      operations_.use_platform(platform);
      telemetry::log(telemetry::Level::Info,
                     "The platform is known",
                     {{"platform", is_openshift ? "openshift" : "kubernetes"}});
      break;
    }
    telemetry::log(
        telemetry::Level::Warning,
        "The operator cannot tell yet whether this is OpenShift; set --platform to say so",
        {{"reason", found.error().shown_reason()}, {"error", found.error().message}});
    const async::Duration pause = backoff.next(dependencies_.clock.now());
    co_await dependencies_.clock.sleep_for(pause);
  }
  platform_known_ = true;
  wake();
}

void Operator::wake() {
  controller_.wake();
  operations_controller_.wake();
  management_->wake();
}

/// What every cluster's objects depend on has changed.
void Operator::look_at_all() {
  for (const auto& key : store_.clusters()) {
    controller_.enqueue(key, runtime::Cause::Routine);
  }
  wake();
}

void Operator::stop() {
  stopped_ = true;
  controller_.stop();
  operations_controller_.stop();
  management_->stop();
}

std::uint64_t Operator::passes() const { return controller_.started() + management_->passes(); }

bool Operator::synced() const {
  for (const auto& row : watches()) {
    if (!store_.synced(row.resource)) {
      return false;
    }
  }
  return true;
}

void Operator::changed(const ClusterKey& key, const kube::Resource& resource) {
  // The first lists name every cluster.
  const auto cause = ready() ? runtime::Cause::News : runtime::Cause::Routine;
  if (share_->concerns(key, resource)) {
    controller_.enqueue(key, cause);
    operations_controller_.enqueue(key, cause);
    management_->changed(key, resource);
  }
  if (const auto source = operations_.source_of(key)) {
    operations_controller_.enqueue(*source, cause);
  }
}

async::Task<Result<runtime::Requeue>> Operator::reconcile(ClusterKey key) {
  if (const auto rest = share_->rest(key); rest > async::Duration::zero()) {
    co_return runtime::Requeue::after(rest);
  }
  ClusterKey same = key;
  const bool was_there = store_.find(kube::kOpenBaoClusters, key) != nullptr;
  const auto next = co_await reconciler_.reconcile(std::move(key));
  CO_RETURN_IF_ERROR(next);
  if (store_.find(kube::kOpenBaoClusters, same) == nullptr) {
    dependencies_.deleted({kube::kOpenBaoClusters, same});
    co_return after_its_end(was_there);
  }
  co_return runtime::Requeue::after(next->after);
}

bool Operator::may_operate() const { return ready() && (!schema_ || schema_->answered()); }

async::Task<Result<runtime::Requeue>> Operator::operate(ClusterKey key) {
  if (const auto rest = share_->rest(key); rest > async::Duration::zero()) {
    co_return runtime::Requeue::after(rest);
  }
  const auto ours = co_await share_->operates(key);
  CO_RETURN_IF_ERROR(ours);
  if (!*ours && !restores_under_way(key).empty()) {
    co_return runtime::Requeue::after(kNotOurs);
  }
  if (!*ours) {
    // There is nothing to do: what was remembered of the cluster is forgotten.
    const auto forgotten = co_await operations_.reconcile(key);
    co_return forgotten ? Result<runtime::Requeue>(runtime::Requeue::gone()) : forgotten.error();
  }
  const auto is_there = [&] {
    return store_.find(kube::kOpenBaoClusters, key) != nullptr ||
           !store_.of_cluster(key, kube::kOpenBaoRestores).empty();
  };
  const bool was_there = is_there();
  Result<async::Duration> after(kSchemaPause);
  if (schema_ && !schema_->refusal().empty()) {
    tell_of_schema(key, "CRDOutdated", schema_->refusal());
  } else {
    after = co_await operations_.reconcile(key);
  }
  if (!after && after.error().reason == status::kStatusRefused) {
    tell_of_schema(key, after.error().reason, after.error().message);
  }
  CO_RETURN_IF_ERROR(after);
  co_return is_there() ? runtime::Requeue::after(*after) : after_its_end(was_there);
}

std::vector<const kube::Cached*> Operator::restores_under_way(const ClusterKey& key) const {
  std::vector<const kube::Cached*> found;
  for (const auto* restore : store_.of_cluster(key, kube::kOpenBaoRestores)) {
    const auto parsed = api::parse_restore(kube::Store::parse(*restore));
    if (parsed && !parsed->settled()) {
      found.push_back(restore);
    }
  }
  return found;
}

/// Why nothing happens, where a person looks: at the cluster, and at restores that are not over.
void Operator::tell_of_schema(const ClusterKey& key,
                              const Reason& reason,
                              const std::string& message) {
  const auto now = dependencies_.clock.now();
  async::TimePoint& next = told_of_schema_[key];
  if (now < next) {
    return;
  }
  next = now + kEventsLast;
  std::vector<const kube::Cached*> objects = restores_under_way(key);
  if (const auto* cluster = store_.find(kube::kOpenBaoClusters, key)) {
    objects.insert(objects.begin(), cluster);
  }
  for (const auto* object : objects) {
    dependencies_.notify({{object->resource(), object->key()},
                          std::string(object->uid()),
                          true,
                          reason,
                          "Operate",
                          message});
  }
}

}  // namespace baokeeper::app
