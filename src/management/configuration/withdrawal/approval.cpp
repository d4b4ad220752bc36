// Which deletions wait for a person, and the ConfigMap that remembers approved ones of whole
// objects.
#include "withdrawal.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

constexpr std::size_t kMostApprovals = 1024;

kube::Ref approvals_of(const api::Cluster& cluster) {
  return {kube::kConfigMaps, {cluster.key.namespace_, cluster.key.name + "-approved-deletions"}};
}

bool is_approved(const Comparison& run, std::string_view what) {
  const kube::json::string given(
      kube::annotation_of(run.declared.object, kApproveDeletionAnnotation));
  return std::ranges::count(words_of(given), what) > 0;
}

std::string approving_command(const Comparison& run, std::string_view what) {
  const bool is_plain = api::is_plain_path(what, "_.@=+:,-");
  std::string quoted;
  for (const char letter : what) {
    quoted += letter == '\'' ? R"('\'')" : std::string(1, letter);
  }
  return fmt::format("kubectl -n {} annotate --overwrite openbaoconfiguration {} {}={}",
                     run.pass.cluster->key.namespace_,
                     run.name,
                     kApproveDeletionAnnotation,
                     is_plain ? quoted : "'" + quoted + "'");
}

std::map<Place, Outcome> hold_whole_object(const Comparison& run) {
  const Outcome waits =
      told("DeletionNeedsApproval",
           "The object is being deleted. That would also delete its items that grant access, and "
           "revoke their tokens. To keep them, declare them in another configuration, or set their "
           "deletionPolicy to Retain. To approve: {}",
           approving_command(run, run.name));
  std::map<Place, Outcome> held;
  for (const Line& line : run.left) {
    held[line] = waits;
  }
  return held;
}

}  // namespace

async::Task<Result<std::map<Place, Outcome>>> find_unapproved(Comparison& run) {
  std::map<Place, Outcome> held;
  if (kube::is_deleting(run.declared.object) && std::ranges::any_of(run.left, &Line::grants)) {
    if (!is_approved(run, run.name)) {
      co_return hold_whole_object(run);
    }
    const auto noted = co_await note_approved_deletion(
        run.pass, std::string(kube::uid_of(run.declared.object)), run.name);
    CO_RETURN_IF_ERROR(noted);
    co_return held;
  }
  const auto last = co_await find_last_logins(run);
  CO_RETURN_IF_ERROR(last);
  std::vector<std::string> names;
  for (const Place& place : *last) {
    names.push_back(place.name);
  }
  for (const Place& place : *last) {
    if (!is_approved(run, place.name)) {
      held[place] =
          told("DeletionNeedsApproval",
               "It has left the manifest, and without it no administrator that a manifest "
               "declares could log in. Declare another one, or declare it again. To delete "
               "it all the same: {}",
               approving_command(run, fmt::to_string(fmt::join(names, ","))));
    }
  }
  co_return held;
}

Effect note_approved_deletion(Pass& pass, std::string uid, std::string name) {
  const kube::Ref ref = approvals_of(*pass.cluster);
  const kube::WriteOptions options{.field_manager = kFieldManager};
  const auto live = co_await pass.services.api.get(ref);
  if (!live && !live.is(ErrorKind::NotFound)) {
    co_return live.error();
  }
  const kube::Object known = live ? kube::object_at(*live, {"data"}) : kube::Object();
  if (known.contains(uid)) {
    co_return Done{};
  }
  kube::Object map;
  kube::make_at(map, {"data"})[uid] = fmt::format("{} {}", format_rfc3339(pass.wall_now()), name);
  if (known.size() >= kMostApprovals) {
    const auto time = [&known](const auto& one) { return kube::text_at(known, {one.key()}); };
    kube::make_at(map, {"data"})[std::ranges::min_element(known, {}, time)->key()] = nullptr;
  }
  if (live) {
    co_return done_or_error(co_await pass.services.api.merge_patch(ref, std::move(map), options));
  }
  const kube::Object owner{{"apiVersion", kube::kOpenBaoClusters.api_version()},
                           {"kind", kube::kOpenBaoClusters.kind},
                           {"name", pass.cluster->key.name},
                           {"uid", pass.cluster->uid}};
  map["apiVersion"] = "v1";
  map["kind"] = "ConfigMap";
  kube::make_at(map, {"metadata"})["name"] = ref.key.name;
  kube::make_at(map, {"metadata"})["ownerReferences"].emplace_array().push_back(owner);
  co_return done_or_error(co_await pass.services.api.create(ref, std::move(map), options));
}

async::Task<Result<bool>> was_deletion_approved(Pass& pass, std::string uid) {
  const auto live = co_await pass.services.api.get(approvals_of(*pass.cluster));
  if (!live && !live.is(ErrorKind::NotFound)) {
    co_return live.error();
  }
  co_return live&& kube::object_at(*live, {"data"}).contains(uid);
}

}  // namespace baokeeper::management
