// A label selector as kubectl and the API server write it: "a=b,c in (d,e),!f". The API server
// selects the clusters; this answers what it is not asked: whether a restore has the labels, and
// which labels a new cluster needs. Pure. Source: k8s.io/apimachinery/pkg/labels/selector.go.
#pragma once

#include "baokeeper/base/result.hpp"
#include "baokeeper/kube/object.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace baokeeper::kube {

class LabelSelector {
 public:
  /// Selects everything.
  LabelSelector() = default;
  /// Misconfigured, with the requirement that cannot be read.
  static Result<LabelSelector> parse(std::string_view text);

  bool selects_all() const { return requirements_.empty(); }
  bool matches(const kube::Object& object) const;
  /// Labels with which an object matches, as long as it has no others.
  std::map<std::string, std::string> labels() const;

 private:
  enum class Operator { In, NotIn, Exists, DoesNotExist };
  struct Requirement {
    std::string key;
    Operator op;
    std::vector<std::string> values;
  };
  static Result<Requirement> read(std::string_view text);
  static bool holds(const Requirement& requirement, const kube::Object& labels);

  std::vector<Requirement> requirements_;
};

}  // namespace baokeeper::kube
