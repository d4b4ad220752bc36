// The words behind a command, as values. Each throws std::runtime_error for what is none.
#pragma once

#include "scenario/world.hpp"

#include <sstream>
#include <string>

namespace baokeeper::scenario {

kube::Object parse_object(const std::string& text);
/// As a JSON merge patch does.
void merge(kube::Object& into, const kube::Object& patch);
std::string rest_of(std::istringstream& arguments);
async::Duration duration_of(const std::string& text);
/// An object of the stories' namespace.
kube::Ref ref(const kube::Resource& resource, const std::string& name);

}  // namespace baokeeper::scenario
