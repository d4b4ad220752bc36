// Checks a download against the checksum that S3 keeps of an object in parts, which is one of its
// parts' checksums. How the parts were cut follows from the size of the first, which uploads leave
// in the metadata. Pure.
#pragma once

#include "transfer/resuming_download.hpp"

#include "baokeeper/net/http_message.hpp"

#include <memory>
#include <string>

namespace baokeeper::objectstore {

/// The way to check the object of the answer with these headers; null where the store tells no
/// checksum of parts, or it is not of the parts that we made.
std::unique_ptr<Verifier> verify_parts(const ObjectInfo& info, const net::Headers& headers);

}  // namespace baokeeper::objectstore
