// What has become of a pull pod: whether its node has the image now, and which version that image
// really is. Pure; from stripped objects of the store.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <string>

namespace baokeeper::operations {

struct ExpectedPull {
  std::string name;
  std::string cluster_uid;
  std::string run_id;    // resources::run_id()
  std::string image;     // that it pulls
  std::string version;   // that the image has to be; a leading "v" does not count
  bool created = false;  // as ExpectedJob::created
};

struct PullReading {
  enum class Kind {
    Absent,        // not made yet
    Running,       // under way
    Present,       // the node has the image, and it is the version
    WrongVersion,  // the node has the image, and it is another version
    NoRoom,        // the node did not take or keep the pod, or broke its start off
    CannotPull,    // the image cannot be pulled, so far
    CannotRun,     // the image is there and does not run, or says nothing of a version
    Deleted,
    NotOurs,
  };
  Kind kind = Kind::Absent;
  std::string sentence;
  std::string version;  // what the image calls itself, once it has
};

PullReading read_pull(const ExpectedPull& expected, const kube::Object* pod);

/// "2.7.2" of "OpenBao v2.7.2 (9e0a0d3c), committed ..."; "" when the text is none of OpenBao's.
std::string printed_version(std::string_view text);

}  // namespace baokeeper::operations
