// Cells of kubectl's tables that are no field of the object, but made of several.
#pragma once

#include "baokeeper/kube/object.hpp"

#include <chrono>
#include <string>
#include <string_view>

namespace baokeeper::sim {

/// "5s", "3m", "2h", "4d", as kubectl rounds it.
std::string age(std::string_view since, std::chrono::system_clock::time_point now);

/// `what` is "ready of pod" and the like; "" for what is not known.
std::string computed(std::string_view what,
                     const kube::Object& object,
                     std::chrono::system_clock::time_point now);

}  // namespace baokeeper::sim
