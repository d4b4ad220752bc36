#include "upload.hpp"

namespace baokeeper::objectstore {

async::Task<Result<ObjectInfo>> settle(Caller& caller,
                                       Call call,
                                       Error error,
                                       bool in_doubt,
                                       LookUp look_up,
                                       std::string own,
                                       std::uint64_t size) {
  if (!in_doubt) {
    co_return error;
  }
  auto looking = look_up();
  Result<ObjectInfo> found = co_await std::move(looking);
  if (found.ok() && found->metadata[kOwnName] == own && found->size == size) {
    co_return found;
  }
  if (found.ok()) {
    co_return caller.error(Problem::ObjectExists, call);
  }
  const bool is_gone = problem_of(found.error()) == Problem::ObjectMissing;
  co_return is_gone ? error : caller.error(Problem::OutcomeUnknown, call);
}

ObjectInfo tidy(ObjectInfo info) {
  info.metadata.erase(kOwnName);
  info.metadata.erase(kPartSizeName);
  const auto digest = info.metadata.find("sha256");
  if (digest != info.metadata.end()) {
    info.sha256 = digest->second;
    info.metadata.erase(digest);
  }
  return info;
}

Result<ObjectInfo> tidy(Result<ObjectInfo> found) {
  return found.ok() ? Result<ObjectInfo>(tidy(std::move(*found))) : found;
}

}  // namespace baokeeper::objectstore
