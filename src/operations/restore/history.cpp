#include "history.hpp"

#include "baokeeper/base/hash.hpp"

#include <algorithm>

namespace baokeeper::operations::restore {
namespace {

constexpr std::size_t kRequestDigits = 16;
/// About 14 KiB of the 256 KiB that the annotations of an object may have.
constexpr std::size_t kLongestHistory = 256;

std::string request_of(const api::Restore& restore) {
  return sha256_hex(restore.key.name + "\n" + restore.source().description())
             .substr(0, kRequestDigits) +
         "/";
}

std::string_view annotation_on(const api::Restore& restore, std::string_view name) {
  const auto found = restore.annotations.find(std::string(name));
  return found == restore.annotations.end() ? std::string_view() : found->second;
}

bool was_stopped_as(const api::Restore& restore, const Reason& reason) {
  const auto* ready =
      api::find(restore.status.conditions, api::condition::kRestoreConfigurationReady);
  return ready != nullptr && ready->reason == reason;
}

enum class Effect { NotKnown, MayHaveReplaced, ReplacedNothing };

Effect effect_on(const api::Restore& restore, std::string_view cluster_uid) {
  const auto& status = restore.status;
  if (restore.fresh()) {
    return Effect::NotKnown;  // it never runs on a cluster or a volume that exists
  }
  if (!status.execution) {
    const bool is_record = was_stopped_as(restore, kCameBack);
    const bool ran =
        status.phase == api::RestorePhase::Completed || status.phase == api::RestorePhase::Unknown;
    return is_record || ran ? Effect::MayHaveReplaced : Effect::NotKnown;
  }
  if (status.execution->target_uid != cluster_uid) {
    return Effect::NotKnown;
  }
  // While its cluster exists, a restore fails only when it is certain that the data is unchanged.
  return status.phase == api::RestorePhase::Failed ? Effect::ReplacedNothing
                                                   : Effect::MayHaveReplaced;
}

void add_once(History& history, const std::string& mark) {
  if (std::ranges::find(history, mark) == history.end()) {
    history.push_back(mark);
  }
}

}  // namespace

std::string mark_of(const api::Restore& restore) { return request_of(restore) + restore.uid; }

std::string marked_uid(const api::Restore& restore) {
  const std::string_view mark = annotation_on(restore, kMarkAnnotation);
  const std::string request = request_of(restore);
  return mark.starts_with(request) ? std::string(mark.substr(request.size())) : std::string();
}

bool came_back(const api::Restore& restore, bool restored_by_velero) {
  const auto& status = restore.status;
  const bool blank = !status.phase || status.phase == api::RestorePhase::Pending;
  if (status.execution || !(blank || status.phase == api::RestorePhase::Validating)) {
    return false;
  }
  if (!annotation_on(restore, kMarkAnnotation).empty()) {
    const std::string uid = marked_uid(restore);
    return !uid.empty() && (blank || uid != restore.uid);
  }
  // Earlier releases left no mark, but their finalizer.
  return blank && (restored_by_velero || restore.has_finalizer(api::kRestoreFinalizer));
}

History parse_history(std::string_view annotation) {
  History history;
  while (!annotation.empty()) {
    const std::size_t end = std::min(annotation.find(','), annotation.size());
    if (end > 0) {
      history.emplace_back(annotation.substr(0, end));
    }
    annotation.remove_prefix(std::min(end + 1, annotation.size()));
  }
  return history;
}

std::string history_text(const History& history) {
  std::string text;
  for (const auto& mark : history) {
    text += text.empty() ? mark : "," + mark;
  }
  return text;
}

History wanted_history(const std::vector<History>& on_volumes,
                       const std::vector<api::Restore>& restores,
                       std::string_view cluster_uid) {
  History wanted;
  for (const auto& history : on_volumes) {
    for (const auto& mark : history) {
      add_once(wanted, mark);
    }
  }
  History of_existing;
  for (const auto& restore : restores) {
    const Effect effect = effect_on(restore, cluster_uid);
    if (effect == Effect::MayHaveReplaced) {
      of_existing.push_back(mark_of(restore));
      add_once(wanted, of_existing.back());
    } else if (effect == Effect::ReplacedNothing) {
      std::erase(wanted, mark_of(restore));
    }
  }
  // The mark of a restore that still exists would be added again at once, so it stays.
  for (auto oldest = wanted.begin(); wanted.size() > kLongestHistory && oldest != wanted.end();) {
    const bool exists = std::ranges::find(of_existing, *oldest) != of_existing.end();
    oldest = exists ? oldest + 1 : wanted.erase(oldest);
  }
  return wanted;
}

bool repeats(const api::Restore& restore, const History& history) {
  const std::string request = request_of(restore);
  const bool only_into_empty = restore.fresh() || !restore.replaces().empty();
  return !only_into_empty && std::ranges::any_of(history, [&request](const std::string& mark) {
    return mark.starts_with(request);
  });
}

bool awaits_confirmation(const api::Restore& restore) {
  return was_stopped_as(restore, kAlreadyRestored) && !repetition_is_confirmed(restore);
}

bool repetition_is_confirmed(const api::Restore& restore) {
  return !restore.uid.empty() && annotation_on(restore, kRepeatAnnotation) == restore.uid;
}

}  // namespace baokeeper::operations::restore
