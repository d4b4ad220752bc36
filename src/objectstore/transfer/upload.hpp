// What uploads have in common, whichever provider: their inputs, how they know their own object
// again, and what they make of an answer that was lost.
//
// Parts are sent while the next one is filled. Only the last request makes the object visible: a
// PUT on condition that there is none, the end of a multipart upload, a list of blocks, or the last
// chunk. An upload that ends early, by cancellation too, is taken back.
#pragma once

#include "../caller.hpp"

#include "baokeeper/objectstore/store.hpp"

#include <functional>
#include <string>

namespace baokeeper::objectstore {

struct UploadInputs {
  std::string key;
  std::string path;  // of the object, escaped
  std::string bucket_path;
  Metadata metadata;
  Content& content;
  std::uint64_t part_size;
  unsigned concurrency;
  net::Headers headers{};  // what else the provider wants with an object
};

/// The metadata by which an upload knows its object; kept with it, and not shown.
inline constexpr const char* kOwnName = "uploadid";
/// The metadata that says how large its first part was, from which all others follow.
inline constexpr const char* kPartSizeName = "partsize";

/// Asks the store about the object, kOwnName included: for when an answer was lost.
using LookUp = std::function<async::Task<Result<ObjectInfo>>()>;

/// What `error` comes to. With `in_doubt` an earlier try may have had its effect unseen, so the
/// store is asked: an object of `size` bytes that calls itself `own` is a success, another one
/// ObjectExists.
async::Task<Result<ObjectInfo>> settle(Caller& caller,
                                       Call call,
                                       Error error,
                                       bool in_doubt,
                                       LookUp look_up,
                                       std::string own,
                                       std::uint64_t size);

/// As the caller of a store sees it: without those two, the digest where it belongs.
ObjectInfo tidy(ObjectInfo info);
Result<ObjectInfo> tidy(Result<ObjectInfo> found);

}  // namespace baokeeper::objectstore
