// Which deletions wait for a person.
#include "withdrawal.hpp"

namespace baokeeper::management {
namespace {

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
           "Deleting this object also deletes its items that grant access, and revokes their "
           "tokens. To keep them, set their deletionPolicy to Retain. To approve: {}",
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
    co_return is_approved(run, run.name) ? held : hold_whole_object(run);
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

}  // namespace baokeeper::management
