#include "baokeeper/objectstore/store.hpp"

#include "baokeeper/objectstore/problem.hpp"

#include <algorithm>
#include <string_view>

namespace baokeeper::objectstore {
namespace {

bool is_printable(std::string_view text) {
  return std::all_of(text.begin(), text.end(), [](char c) { return c >= 0x20 && c < 0x7f; });
}

bool is_name(std::string_view name) {
  return !name.empty() && name.front() >= 'a' && name.front() <= 'z' &&
         std::all_of(name.begin(), name.end(), [](char c) {
           return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9');
         });
}

}  // namespace

async::Task<Result<std::vector<ObjectInfo>>> list_all(Store& store,
                                                      std::string prefix,
                                                      std::size_t limit) {
  std::vector<ObjectInfo> all;
  std::string from;
  do {
    Result<Listing> page = co_await store.list(prefix, from);
    CO_RETURN_IF_ERROR(page);
    all.insert(all.end(),
               std::make_move_iterator(page->objects.begin()),
               std::make_move_iterator(page->objects.end()));
    if (all.size() > limit) {
      co_return make_problem(
          Problem::TooLarge,
          "more than " + std::to_string(limit) + " objects begin with " + prefix);
    }
    from = std::move(page->next);
  } while (!from.empty());
  co_return all;
}

bool is_key(const std::string& key) {
  if (key.empty() || key.size() > 1024 || !is_printable(key) ||
      key.find('\\') != std::string::npos) {
    return false;
  }
  for (std::size_t begin = 0; begin <= key.size();) {
    const std::size_t end = std::min(key.find('/', begin), key.size());
    const std::string_view part = std::string_view(key).substr(begin, end - begin);
    if (part.empty() || part.back() == '.') {
      return false;
    }
    begin = end + 1;
  }
  return true;
}

bool is_metadata(const Metadata& metadata) {
  std::size_t size = 0;
  for (const auto& [name, value] : metadata) {
    if (!is_name(name) || name == "sha256" || name == "uploadid" || name == "partsize" ||
        value.empty() || !is_printable(value) || value.front() == ' ' || value.back() == ' ') {
      return false;
    }
    size += name.size() + value.size();
  }
  return size <= 2048;
}

}  // namespace baokeeper::objectstore
