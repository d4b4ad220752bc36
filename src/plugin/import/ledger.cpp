#include "ledger.hpp"

#include <algorithm>

namespace baokeeper::plugin::chart {
namespace {

std::vector<Node> children(const Node& node) {
  return node.is_map() ? node.members() : node.items();
}

/// Such as {pod: {}, container: {}} in a copy of the chart's own values.
bool is_hollow(const Node& node) {
  return !node || (node.is_map() && std::ranges::all_of(node.members(), is_hollow));
}

}  // namespace

void Ledger::mark(const Node& node, Fate fate, std::string_view why) {
  if (node.value == nullptr) {
    return;
  }
  const Row row{fate, node.path, std::string(why)};
  Row& kept = marks_.try_emplace(node.value, row).first->second;
  if (fate == Fate::Lost && kept.fate != Fate::Lost) {
    kept = row;
  }
}

bool Ledger::has_marks_below(const Node& node) const {
  return std::ranges::any_of(children(node), [this](const Node& child) {
    return is_marked(child) || has_marks_below(child);
  });
}

void Ledger::visit(const Node& node,
                   const Row* above,
                   const std::function<Row(const Node&)>& unknown) {
  const auto found = marks_.find(node.value);
  const Row* own = found == marks_.end() ? nullptr : &found->second;
  const Row* row = own != nullptr ? own : above;
  if ((own == nullptr || own->fate != Fate::Lost) && has_marks_below(node)) {
    for (const Node& child : children(node)) {
      visit(child, row, unknown);
    }
  } else if (own != nullptr && own->fate == Fate::Lost) {
    rows_.push_back(*own);
  } else if (!is_hollow(node)) {
    const Row judged = row != nullptr ? Row{row->fate, node.path, row->why} : unknown(node);
    if (judged.fate != Fate::Carried) {
      rows_.push_back(judged);
    }
  }
}

void Ledger::sweep(const Node& root, const std::function<Row(const Node&)>& unknown) {
  if (is_marked(root) || root.is_list()) {
    visit(root, nullptr, unknown);
    return;
  }
  for (const Node& child : root.members()) {
    visit(child, nullptr, unknown);
  }
}

}  // namespace baokeeper::plugin::chart
