// Field numbers are those of k8s.io/api's generated.proto files.
#include "sim/kube/http/protobuf_fields.hpp"

#include <array>
#include <map>

namespace baokeeper::sim::protobuf {
namespace {

constexpr std::array kMetadata{Field{1, "name", Type::Text},
                               Field{2, "generateName", Type::Text},
                               Field{3, "namespace", Type::Text},
                               Field{4, "selfLink", Type::Unused},
                               Field{5, "uid", Type::Text},
                               Field{6, "resourceVersion", Type::Text},
                               Field{7, "generation", Type::Unused},
                               Field{8, "creationTimestamp", Type::Unused},
                               Field{11, "labels", Type::TextMap},
                               Field{12, "annotations", Type::TextMap},
                               Field{14, "finalizers", Type::Text, true}};
constexpr Field kMeta{1, "metadata", Type::Message, false, kMetadata};

constexpr std::array kSecret{kMeta,
                             Field{2, "data", Type::BytesMap},
                             Field{3, "type", Type::Text},
                             Field{4, "stringData", Type::TextMap},
                             Field{5, "immutable", Type::Flag}};
constexpr std::array kConfigMap{kMeta,
                                Field{2, "data", Type::TextMap},
                                Field{3, "binaryData", Type::BytesMap},
                                Field{4, "immutable", Type::Flag}};
constexpr std::array kServiceAccount{kMeta, Field{4, "automountServiceAccountToken", Type::Flag}};
constexpr std::array kNamespace{
    kMeta, Field{2, "spec", Type::Unused}, Field{3, "status", Type::Unused}};
constexpr std::array kTokenSpec{Field{1, "audiences", Type::Text, true},
                                Field{4, "expirationSeconds", Type::Number}};
constexpr std::array kTokenRequest{
    kMeta, Field{2, "spec", Type::Message, false, kTokenSpec}, Field{3, "status", Type::Unused}};
constexpr std::array kRule{Field{1, "verbs", Type::Text, true},
                           Field{2, "apiGroups", Type::Text, true},
                           Field{3, "resources", Type::Text, true},
                           Field{4, "resourceNames", Type::Text, true},
                           Field{5, "nonResourceURLs", Type::Text, true}};
constexpr std::array kRole{kMeta, Field{2, "rules", Type::Message, true, kRule}};
constexpr std::array kSubject{Field{1, "kind", Type::Text},
                              Field{2, "apiGroup", Type::Text},
                              Field{3, "name", Type::Text},
                              Field{4, "namespace", Type::Text}};
constexpr std::array kRoleRef{
    Field{1, "apiGroup", Type::Text}, Field{2, "kind", Type::Text}, Field{3, "name", Type::Text}};
constexpr std::array kRoleBinding{kMeta,
                                  Field{2, "subjects", Type::Message, true, kSubject},
                                  Field{3, "roleRef", Type::Message, false, kRoleRef}};
constexpr std::array kPreconditions{Field{1, "uid", Type::Text},
                                    Field{2, "resourceVersion", Type::Text}};
constexpr std::array kDeleteOptions{Field{1, "gracePeriodSeconds", Type::Number},
                                    Field{2, "preconditions", Type::Message, false, kPreconditions},
                                    Field{3, "orphanDependents", Type::Flag},
                                    Field{4, "propagationPolicy", Type::Text},
                                    Field{5, "dryRun", Type::Text, true}};

}  // namespace

std::span<const Field> fields_of(std::string_view kind) {
  static const std::map<std::string_view, std::span<const Field>> kinds{
      {"Secret", kSecret},
      {"ConfigMap", kConfigMap},
      {"ServiceAccount", kServiceAccount},
      {"Namespace", kNamespace},
      {"TokenRequest", kTokenRequest},
      {"Role", kRole},
      {"ClusterRole", kRole},
      {"RoleBinding", kRoleBinding},
      {"ClusterRoleBinding", kRoleBinding},
      {"DeleteOptions", kDeleteOptions}};
  const auto found = kinds.find(kind);
  return found == kinds.end() ? std::span<const Field>{} : found->second;
}

}  // namespace baokeeper::sim::protobuf
