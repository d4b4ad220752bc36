// Objects as the Table that kubectl prints: names, states and ages. Pure. Source: meta.k8s.io/v1
// Table, printers/internalversion.
#pragma once

#include "sim/kube/request.hpp"

#include <chrono>
#include <string>
#include <vector>

namespace baokeeper::sim {

struct Column {
  std::string name;
  std::string path;             // ".status.phase"; or the name of a computed cell, without a dot
  std::string type = "string";  // "date" shows the age
  int priority = 0;             // above 0, kubectl prints the column only with -o wide
};

/// The columns of a built-in kind; a custom resource's are its additionalPrinterColumns
/// (`declared`).
std::vector<Column> columns_of(const Resource& resource, const boost::json::array& declared);

/// The table of `object`, which is a list or a single object. Each row carries its object's
/// metadata, or all of it.
Object table_of(const Object& object,
                const std::vector<Column>& columns,
                std::chrono::system_clock::time_point now,
                bool whole_objects = false);

}  // namespace baokeeper::sim
