// What became of each value. Whatever nobody has accounted for at the end is reported, so a value
// cannot be dropped in silence by being forgotten. It holds paths and reasons, never values. Pure.
#pragma once

#include "node.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace baokeeper::plugin::chart {

/// In the order of the page.
enum class Fate {
  Lost,       // it changes how the servers run or are reached, and no field says it
  Beside,     // it is no part of the servers, and keeps running from the chart or by itself
  Otherwise,  // the operator does it in its own way
  NoEffect,
  Carried,  // or it says what the chart does anyway; not shown
};

struct Row {
  Fate fate = Fate::Carried;
  std::string path;
  std::string why;
};

class Ledger {
 public:
  /// For `node` and what is not marked below it. The first mark counts, except that Lost wins.
  void mark(const Node& node, Fate fate, std::string_view why = {});
  void carried(const Node& node) { mark(node, Fate::Carried); }
  void lost(const Node& node, std::string_view why) { mark(node, Fate::Lost, why); }
  void otherwise(const Node& node, std::string_view why) { mark(node, Fate::Otherwise, why); }
  void no_effect(const Node& node, std::string_view why) { mark(node, Fate::NoEffect, why); }
  /// Makes a row even where `node` is absent, because a default of the chart stood in for it.
  void lost_or_absent(const Node& node, const std::string& why) {
    node.value != nullptr ? lost(node, why) : add({Fate::Lost, node.path, why});
  }
  /// About something that is no single value, such as a default of the chart.
  void add(Row row) { rows_.push_back(std::move(row)); }
  bool is_marked(const Node& node) const { return marks_.contains(node.value); }

  /// Makes the rows of a tree. `unknown` judges what has no mark on it, above it or below it.
  void sweep(const Node& root, const std::function<Row(const Node&)>& unknown);
  const std::vector<Row>& rows() const { return rows_; }

 private:
  bool has_marks_below(const Node& node) const;
  void visit(const Node& node, const Row* above, const std::function<Row(const Node&)>& unknown);

  std::map<const json::value*, Row> marks_;
  std::vector<Row> rows_;
};

}  // namespace baokeeper::plugin::chart
