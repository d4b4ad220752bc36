#include "baokeeper/crds/definition_installer.hpp"

#include "baokeeper/api/schema.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/crds/definitions.hpp"

namespace baokeeper::crds {
namespace {

using kube::Object;

/// An API server learns of a new role a moment after it was made.
constexpr std::chrono::seconds kRightsDelay{15};
/// A new definition is served some tenths of a second later, which is nothing to speak of.
constexpr unsigned kSilentPauses = 2;

Error not_yet(const kube::Ref& ref, const std::string& why) {
  return make_error(ErrorKind::ServerError, ref.key.name + " " + why);
}

/// The condition of that type; an empty object where there is none.
Object condition_of(const Object& definition, std::string_view type) {
  for (const auto& one : kube::array_at(definition, {"status", "conditions"})) {
    if (one.is_object() && kube::text_at(one.get_object(), {"type"}) == type) {
      return one.get_object();
    }
  }
  return {};
}

bool is_established(const Object& definition) {
  return kube::text_at(condition_of(definition, "Established"), {"status"}) == "True";
}

Error why_not_served(const kube::Ref& ref, const Object& definition) {
  const Object names = condition_of(definition, "NamesAccepted");
  if (kube::text_at(names, {"status"}) != "False") {
    return not_yet(ref, "was accepted, but the API server does not serve it yet");
  }
  return not_yet(ref,
                 "is not served: " + std::string(kube::text_at(names, {"message"})) +
                     "; remove the definition that has this name");
}

/// With what a person can do.
Error told(Error error) {
  if (error.kind == ErrorKind::Forbidden) {
    error.message +=
        ". The definitions belong to the whole Kubernetes cluster: let one of its administrators "
        "run `baokeeper crds apply`, or install the chart.";
  }
  return error;
}

}  // namespace

bool is_newer_and_whole(const Object& served, const Object& definition) {
  const auto theirs = parse_version(kube::annotation_of(served, kSchemaVersion));
  const auto ours = parse_version(kube::annotation_of(definition, kSchemaVersion));
  return theirs && ours && *theirs > *ours &&
         api::dropped_fields(served, definition, "spec").empty() &&
         api::dropped_fields(served, definition, "status").empty();
}

DefinitionInstaller::DefinitionInstaller(kube::Api& api,
                                         async::Clock& clock,
                                         async::Duration patience)
    : api_(api),
      clock_(clock),
      began_(clock.now()),
      deadline_(began_ + patience),
      pauses_({std::chrono::milliseconds{200}, std::chrono::seconds{5}}) {}

async::Task<Result<Installed>> DefinitionInstaller::install(Object definition) {
  kube::Ref ref{kube::kCustomResourceDefinitions, kube::key_of(definition)};
  pauses_.reset();
  for (;;) {
    const auto done = co_await put(definition);
    if (done) {
      pauses_.reset();
      const auto served = co_await await_established(std::move(ref));
      if (!served) {
        co_return told(served.error());
      }
      co_return done;
    }
    const bool again = co_await pause_after(done.error());
    if (!again) {
      co_return told(done.error());
    }
  }
}

async::Task<Result<Installed>> DefinitionInstaller::put(Object definition) {
  const kube::Ref ref{kube::kCustomResourceDefinitions, kube::key_of(definition)};
  const auto live = co_await api_.get(ref);
  if (!live && !live.is(ErrorKind::NotFound)) {
    co_return live.error();
  }
  if (live && kube::is_deleting(*live)) {
    co_return not_yet(ref, "is being deleted, and every object of its kind with it");
  }
  if (live && is_newer_and_whole(*live, definition)) {
    co_return Installed::KeptNewer;
  }
  kube::WriteOptions options{.field_manager = "baokeeper-crds", .force = true};
  const auto applied = co_await api_.apply(ref, std::move(definition), std::move(options));
  CO_RETURN_IF_ERROR(applied);
  if (!live) {
    co_return Installed::Created;
  }
  const bool same = kube::resource_version_of(*live) == kube::resource_version_of(*applied);
  co_return same ? Installed::Unchanged : Installed::Updated;
}

async::Task<Result<Done>> DefinitionInstaller::await_established(kube::Ref ref) {
  for (;;) {
    const auto live = co_await api_.get(ref);
    if (live && is_established(*live)) {
      co_return Done{};
    }
    const Error why = live ? why_not_served(ref, *live) : live.error();
    const bool again = co_await pause_after(why);
    if (!again) {
      co_return why;
    }
  }
}

/// False when another try makes no sense or comes too late.
async::Task<bool> DefinitionInstaller::pause_after(const Error& error) {
  const auto now = clock_.now();
  const bool may_be_new =
      (error.kind == ErrorKind::Forbidden || error.kind == ErrorKind::Unauthorized) &&
      now - began_ < kRightsDelay;
  const async::Duration pause = pauses_.next(now);
  if ((!is_transient(error.kind) && !may_be_new) || now + pause >= deadline_) {
    co_return false;
  }
  if (on_wait_ && pauses_.attempts() > kSilentPauses) {
    on_wait_(error);
  }
  co_await clock_.sleep_for(pause);
  co_return true;
}

}  // namespace baokeeper::crds
