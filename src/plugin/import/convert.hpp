// Turns the values of a release into an OpenBaoCluster, and says what became of each. Pure.
#pragma once

#include "ledger.hpp"
#include "source.hpp"

#include <string>
#include <vector>

namespace baokeeper::plugin::chart {

struct Order {
  Source source;
  std::string name;  // of the new cluster; "" takes one that the release does not use
  std::string into;  // its namespace; "" is that of the release
  json::array pods;  // of the old servers, where the release runs
};

/// Something that the person does before or after applying the manifest.
struct Step {
  std::string words;
  std::string command;
};

struct Imported {
  Object manifest;
  std::vector<Row> rows;
  std::vector<std::string> notes;  // assumptions, and what is different afterwards
  std::vector<Step> steps;
  std::vector<std::string> to_fill;  // fields with a placeholder
  std::vector<std::string> refused;  // why the operator would not take the manifest as it is
  std::string immovable;             // why the data cannot be joined; "" where it can

  std::size_t count(Fate fate) const;
};

/// Invalid or Malformed: the values run no server, or their HCL cannot be read.
Result<Imported> convert(const Order& order);

/// Everything but the manifest, for a person. Its last line says whether the import is whole.
std::string import_page(const Imported& imported);

}  // namespace baokeeper::plugin::chart
