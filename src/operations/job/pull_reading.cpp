#include "pull_reading.hpp"

#include "pod_trouble.hpp"

#include "baokeeper/api/names.hpp"
#include "baokeeper/base/version.hpp"
#include "baokeeper/servers/judge.hpp"

namespace baokeeper::operations {
namespace {

using PullReadingKind = PullReading::Kind;
using kube::text_at;

bool is_ours(const ExpectedPull& expected, const kube::Object& pod) {
  return !expected.cluster_uid.empty() && kube::controller_uid_of(pod) == expected.cluster_uid &&
         kube::annotation_of(pod, api::kOwnerUidAnnotation) == expected.cluster_uid &&
         kube::annotation_of(pod, api::kUpgradeRunIdAnnotation) == expected.run_id;
}

std::string without_v(std::string_view version) {
  return std::string(version.starts_with('v') ? version.substr(1) : version);
}

PullReading read_end(const ExpectedPull& expected, const kube::Object& ended, std::string where) {
  const auto words = text_at(ended, {"message"});
  const auto version = printed_version(words);
  if (const auto reason = text_at(ended, {"reason"});
      servers::node_is_to_blame(Reason::from_text(reason), words)) {
    return {PullReadingKind::NoRoom,
            where + "its node broke it off: " +
                std::string(words.empty() ? reason : words.substr(0, 200)),
            {}};
  }
  if (kube::number_at(ended, {"exitCode"}, -1) != 0 || version.empty()) {
    return {PullReadingKind::CannotRun,
            where + "image " + expected.image + " does not print a version of OpenBao (exit code " +
                std::to_string(kube::number_at(ended, {"exitCode"}, -1)) + ")" +
                (words.empty() ? "" : ": " + std::string(words.substr(0, 200))),
            {}};
  }
  // Equal in precedence is not enough: build metadata is another build.
  if (version != without_v(expected.version)) {
    return {PullReadingKind::WrongVersion,
            where + "image " + expected.image + " is OpenBao " + version + ", not " +
                without_v(expected.version),
            version};
  }
  return {PullReadingKind::Present, where + "the node has image " + expected.image, version};
}

}  // namespace

std::string printed_version(std::string_view text) {
  constexpr std::string_view kPrefix = "OpenBao v";
  if (!text.starts_with(kPrefix)) {
    return {};
  }
  text.remove_prefix(kPrefix.size());
  const std::string version(text.substr(0, text.find_first_of(" ,\r\n")));
  return parse_version(version).ok() ? version : "";
}

PullReading read_pull(const ExpectedPull& expected, const kube::Object* pod) {
  std::string where = "Pod " + expected.name + ": ";
  if (pod == nullptr) {
    return expected.created
               ? PullReading{PullReadingKind::Deleted, where + "it was deleted before it ended", {}}
               : PullReading{PullReadingKind::Absent, where + "it has not been made yet", {}};
  }
  if (!is_ours(expected, *pod)) {
    return {PullReadingKind::NotOurs,
            where + "a pod of this name exists that this operation did not make",
            {}};
  }
  const auto& ended = termination_of(*pod);
  const auto trouble = trouble_of(*pod);
  const bool put_out = trouble && trouble->kind == PodTrouble::Kind::Evicted &&
                       kube::number_at(ended, {"exitCode"}, -1) != 0;
  if (!ended.empty() && !put_out) {
    return read_end(expected, ended, std::move(where));
  }
  if (const auto failure = failure_before_start(*pod); !trouble && !failure.empty()) {
    return {PullReadingKind::NoRoom, where + failure, {}};  // says nothing about the image
  }
  if (trouble && trouble->of_node) {
    return {PullReadingKind::Running, where + trouble->sentence, {}};
  }
  if (trouble) {
    const auto kind = trouble->kind == PodTrouble::Kind::CannotPull    ? PullReadingKind::CannotPull
                      : trouble->kind == PodTrouble::Kind::CannotStart ? PullReadingKind::CannotRun
                                                                       : PullReadingKind::NoRoom;
    return {kind, where + trouble->sentence, {}};
  }
  if (kube::is_deleting(*pod)) {
    return {PullReadingKind::Deleted, where + "it is being deleted before it ended", {}};
  }
  return {PullReadingKind::Running, where + "its node pulls image " + expected.image, {}};
}

}  // namespace baokeeper::operations
