#include "../output/ways_out.hpp"
#include "../view.hpp"
#include "findings.hpp"

#include "baokeeper/api/backup.hpp"
#include "baokeeper/api/backup/restore_copy.hpp"
#include "baokeeper/api/restore_from/restore_from.hpp"
#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/api/supported.hpp"

#include <algorithm>

namespace baokeeper::plugin {
namespace {

using kube::at;
using kube::number_at;
using kube::text_at;

std::string subject_of(const View& view, bool everywhere) {
  return everywhere ? view.where + "/" + view.name : view.name;
}

Grade grade_of(const View& view) {
  const bool is_wrong =
      view.state == State::Down || view.state == State::NeedsYou || view.state == State::Warning;
  if (view.problems.empty()) {
    const bool is_unattended = view.state == State::Paused || view.state == State::Unknown;
    return is_wrong ? Grade::Broken : is_unattended ? Grade::Look : Grade::Good;
  }
  const api::RankedProblem& first = view.problems.front();
  const bool passes = !first.ways.empty() && first.ways.front().action == api::Remedy::Wait;
  // A warning tells of a risk that a person may have chosen, such as a single node.
  const bool is_grave = first.problem_class != api::ProblemClass::Notice &&
                        !first.reason.appears_under("Warnings=True");
  return is_grave || (is_wrong && !(passes && first.problem_class == api::ProblemClass::Notice))
             ? Grade::Broken
             : Grade::Look;
}

Finding about_state(const Object& cluster, const std::string& flags, bool everywhere) {
  const std::string here =
      everywhere ? " -n " + std::string(text_at(cluster, {"metadata", "namespace"})) + flags
                 : flags;
  const View view = view_of(cluster, here);
  Finding found{grade_of(view),
                subject_of(view, everywhere),
                std::string(to_string(view.state)) + ", " + ready_servers(view),
                {}};
  if (view.problems.empty()) {
    if (view.state == State::Unknown) {
      found.words += ". No operator has written its status yet.";
    } else if (found.grade != Grade::Good && !is_status_old(cluster)) {
      found.way_out = "next: " + next_step(cluster, view, here);
    }
    return found;
  }
  const api::RankedProblem& first = view.problems.front();
  found.words += ". " + first.reason + ": " + first.message;
  found.way_out =
      "next: " + (open_move(cluster).empty() ? ways_text(first, kube::key_of(cluster), here)
                                             : next_step(cluster, view, here));
  for (std::size_t i = 1; i < view.problems.size(); ++i) {
    found.way_out += (i == 1 ? "\nAlso: " : ", ") + view.problems[i].reason;
  }
  return found;
}

std::string name_of(const kube::json::value& item) {
  return std::string(text_at(item.get_object(), {"metadata", "name"}));
}

bool is_default(const kube::json::value& storage_class) {
  return kube::annotation_of(storage_class.get_object(),
                             "storageclass.kubernetes.io/is-default-class") == "true";
}

void look_at_storage(const Object& cluster,
                     const std::string& subject,
                     const kube::json::array& classes,
                     Findings& found) {
  const std::string wanted(text_at(cluster, schema::kOpenBaoCluster.spec.storage.storageClassName));
  std::string names;
  for (const auto& item : classes) {
    names += (names.empty() ? "" : ", ") + name_of(item);
  }
  const std::string choice = names.empty() ? "There is none at all: install a storage provisioner."
                                           : "Those that exist: " + names + ".";
  const bool there = std::any_of(classes.begin(), classes.end(), [&](const auto& item) {
    return wanted.empty() ? is_default(item) : name_of(item) == wanted;
  });
  if (there) {
    return;
  }
  // Volumes that are there need their class no more, but a new server would wait for ever.
  found.push_back(
      {Grade::Broken,
       subject,
       wanted.empty()
           ? "spec.storage.storageClassName is not set, and no StorageClass is the default one."
           : "StorageClass " + wanted + " of spec.storage.storageClassName does not exist.",
       choice});
}

/// The field acts again when the cluster loses its volumes, and should then find its own backups.
void look_at_restore_from(const Object& object, const std::string& subject, Findings& found) {
  const auto cluster = api::parse_cluster(object);
  if (!cluster || !cluster->initialized()) {
    return;
  }
  const auto from = api::restore_from(*cluster);
  const auto backup = api::backup_spec(*cluster);
  if (!from || !backup) {
    return;
  }
  const api::StoreTarget target = api::store_target(from->target);
  const bool finds_own =
      (from->former == cluster->key || from->peer == cluster->key) && from->key.empty() &&
      from->before.empty() && target.endpoint == backup->target.endpoint &&
      target.bucket == backup->target.bucket && target.path_prefix == backup->target.path_prefix;
  if (!finds_own) {
    found.push_back(
        {Grade::Look,
         subject,
         "spec.restoreFrom does not ask for this cluster's latest backup. If the cluster is "
         "lost, the same manifest asks for older data.",
         "In the manifest, set spec.restoreFrom to {cluster: " + cluster->key.name +
             (api::is_kept_copy(*cluster)
                  ? ", replacesOriginal: false}, and keep only isolation beside that."
                  : "} and nothing else.")});
  }
}

/// A refused field that status does not report, because the operator cannot write it, for example.
void look_at_spec(const Object& object, const std::string& subject, Findings& found) {
  const auto cluster = api::parse_cluster(object);
  const auto problems = cluster ? api::validate(*cluster) : std::vector<api::FieldProblem>();
  const bool observed = !at(object, schema::kOpenBaoCluster.status.release).is_null() &&
                        number_at(object, schema::kOpenBaoCluster.status.observedGeneration) ==
                            number_at(object, {"metadata", "generation"});
  if (!problems.empty() && !observed && found.back().grade != Grade::Broken) {
    found.push_back(
        {Grade::Broken,
         subject,
         harmless(api::summary(problems)),
         "Correct the field. Its status does not report this: before Kubernetes 1.33, definitions "
         "of an earlier release refuse every write of status for such a field."});
  }
}

}  // namespace

Findings look_at_clusters(const kube::json::array& clusters,
                          const kube::json::array* storage_classes,
                          const std::string& flags,
                          bool everywhere) {
  Findings found;
  for (const auto& item : clusters) {
    const Object& cluster = item.get_object();
    found.push_back(about_state(cluster, flags, everywhere));
    const std::string subject = found.back().subject;
    look_at_spec(cluster, subject, found);
    if (is_status_old(cluster)) {
      found.push_back({Grade::Look,
                       subject,
                       "Its status is older than the last edit of spec.",
                       "If that lasts although the operator is at work, its log says why."});
    }
    if (storage_classes != nullptr) {
      look_at_storage(cluster, subject, *storage_classes, found);
    }
    look_at_restore_from(cluster, subject, found);
  }
  return found;
}

}  // namespace baokeeper::plugin
