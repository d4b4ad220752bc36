#include "baokeeper/kube/list_whole.hpp"

#include <iterator>

namespace baokeeper::kube {

async::Task<Result<ListPage>> list_whole(Api& api,
                                         Resource resource,
                                         std::string ns,
                                         std::string selector) {
  ListPage whole;
  ListOptions options;
  options.label_selector = std::move(selector);
  do {
    auto page = co_await api.list(resource, ns, options);
    CO_RETURN_IF_ERROR(page);
    std::move(page->items.begin(), page->items.end(), std::back_inserter(whole.items));
    whole.resource_version = page->resource_version;
    options.continue_token = page->continue_token;
  } while (!options.continue_token.empty());
  co_return whole;
}

}  // namespace baokeeper::kube
