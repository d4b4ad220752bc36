// Uses the templates that nearly every unit uses, so that they are instantiated once, in the
// precompiled header. Nothing calls these functions.
#pragma once

#include "baokeeper/async/task.hpp"
#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <fmt/format.h>

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <vector>

namespace baokeeper_precompiled {

using baokeeper::Result;
using baokeeper::async::Task;

template <class T>
void use_value(T value = {}) {
  T copy = value;
  copy = value;
  T moved = std::move(copy);
  value = std::move(moved);
}

template <class T>
Task<T> use_task(Task<T> task) {
  co_return co_await std::move(task);
}

template <class... T>
void use_all() {
  (use_value<std::optional<T>>(T{}), ...);
  (use_value<Result<T>>(T{}), ...);
  (use_value<Result<T>>(baokeeper::Error{}), ...);
  ((void)use_task<T>({}), ...);
  ((void)use_task<Result<T>>({}), ...);
}

inline void use_templates(const std::string& text, std::string_view view, int number) {
  use_all<bool, std::string, baokeeper::Done, baokeeper::kube::Object>();
  (void)use_task<void>({});
  use_value<std::optional<int>>(number);
  use_value<std::optional<std::int64_t>>();
  use_value<std::optional<std::chrono::nanoseconds>>();
  use_value<std::optional<std::chrono::system_clock::time_point>>();
  use_value<std::optional<std::chrono::steady_clock::time_point>>();
  use_value<std::shared_ptr<const std::string>>();
  use_value<std::function<void()>>();
  std::vector<std::string> list{text};
  list.push_back(text);
  list.push_back(text + "" + text);
  list.emplace_back(view);
  use_value(list);
  std::map<std::string, std::string> map;
  map[text] = fmt::format("{}{}{}{}", text, view, number, text.size());
  use_value(map);
  std::set<std::string> set;
  set.insert(text);
  use_value(set);
}

}  // namespace baokeeper_precompiled
