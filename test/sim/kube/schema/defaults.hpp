// What kube-apiserver fills into built-in objects before it stores them: a client that compares
// what it wants with what is stored meets all of it. Pure; the server hands in what must be
// allocated. Source: pkg/apis/*/v1/defaults.go.
#pragma once

#include "sim/kube/request.hpp"

#include <functional>
#include <string>

namespace baokeeper::sim {

struct Allocator {
  std::function<std::string()> cluster_ip;
  std::function<std::int64_t()> node_port;
  std::function<std::string()> uid;
};

/// Fills the defaults of a built-in kind; custom resources take theirs from their schema. Whoever
/// creates the object owns them.
void set_defaults(const Resource& resource, Object& object);

/// What the server itself decides on creation and keeps afterwards: addresses, selectors, what
/// admission plugins add. Nobody owns it. `before` is the live object, or empty on creation.
void allocate(const Resource& resource, const Object& before, Object& object, Allocator& allocator);

/// Defaults of a pod spec, as part of a template (`in_pod` false) or of a Pod.
void set_pod_spec_defaults(Object& spec, bool in_pod);
/// What admission adds to a new Pod, and its quality of service class.
void admit_pod(Object& pod);

}  // namespace baokeeper::sim
