// A list with all of its pages, for what is read once and not watched. Lifetime: `api` outlives the
// call. Reactor thread only.
#pragma once

#include "baokeeper/kube/api.hpp"

#include <string>

namespace baokeeper::kube {

/// `ns` "": of all namespaces. `selector`: of labels; "" = all.
async::Task<Result<ListPage>> list_whole(Api& api,
                                         Resource resource,
                                         std::string ns,
                                         std::string selector);

}  // namespace baokeeper::kube
