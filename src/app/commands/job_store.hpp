// The object store of an executor, from its flags: what snapshot and restore Jobs open alike.
#pragma once

#include "job_reactor.hpp"

#include "baokeeper/job/store_inputs.hpp"
#include "baokeeper/objectstore/store.hpp"

#include <memory>

namespace baokeeper::app {

/// The store that the flags name, with the credentials in their directory and the environment's;
/// logs what is unwise about it. It lives no longer than `process`. Errors: a sentence about the
/// flag, file or field that is wrong.
Result<std::unique_ptr<objectstore::Store>> open_job_store(JobProcess& process,
                                                           const job::StoreFlags& flags);

}  // namespace baokeeper::app
