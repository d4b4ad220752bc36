// Objects of a few kilobytes, such as manifests, that are held as a whole.
#pragma once

#include "baokeeper/objectstore/store.hpp"

#include <string>

namespace baokeeper::job {

/// Stores `text` under `key`; done also when exactly that is there already, which is what a lost
/// answer leaves.
async::Task<Result<Done>> put_text(objectstore::Store& store, std::string key, std::string text);

/// TooLarge when it has more than `limit` bytes.
async::Task<Result<std::string>> get_text(objectstore::Store& store,
                                          std::string key,
                                          std::size_t limit);

}  // namespace baokeeper::job
