#include "outliving.hpp"

#include "baokeeper/api/labels.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::plugin::moving {
namespace {

using chart::has_text;
using chart::is_among;
using chart::Node;
using Titles = std::set<std::string>;

constexpr std::string_view kTakenOut = "# Taken out by kubectl baokeeper move: ";

/// Each tool's name for whoever has applied the object; "" where it has not.
std::vector<std::string> owners_of(const Object& object) {
  const auto both = [](std::string_view first, std::string_view second) {
    return first.empty() ? "" : std::string(second) + "/" + std::string(first);
  };
  const auto tracked = kube::annotation_of(object, "argocd.argoproj.io/tracking-id");
  return {both(kube::annotation_of(object, "meta.helm.sh/release-name"),
               kube::annotation_of(object, "meta.helm.sh/release-namespace")),
          std::string(tracked.substr(0, tracked.find(':'))),
          std::string(kube::label_of(object, "argocd.argoproj.io/instance")),
          both(kube::label_of(object, "kustomize.toolkit.fluxcd.io/name"),
               kube::label_of(object, "kustomize.toolkit.fluxcd.io/namespace"))};
}

bool is_mark(std::string_view key) {
  return is_among(key,
                  "app.kubernetes.io/instance app.kubernetes.io/managed-by helm.sh/chart "
                  "argocd.argoproj.io/tracking-id argocd.argoproj.io/instance "
                  "argocd.argoproj.io/installation-id kustomize.toolkit.fluxcd.io/name "
                  "kustomize.toolkit.fluxcd.io/namespace helm.toolkit.fluxcd.io/name "
                  "helm.toolkit.fluxcd.io/namespace meta.helm.sh/release-name "
                  "meta.helm.sh/release-namespace");
}

void add_named(const Node& node, Titles& needed) {
  if (const auto kind = chart::kind_named_at(node.path); !kind.empty() && !node.text().empty()) {
    needed.insert(std::string(kind) + " " + node.text());
  }
  for (const Node& child : node.is_map() ? node.members() : node.items()) {
    add_named(child, needed);
  }
}

void add_named_by(const Object& object, Titles& needed) {
  const json::value spec = kube::object_at(object, {"spec"});
  add_named({&spec, {}, {}}, needed);
  // cert-manager gives a webhook the CA of the Certificate that this names.
  const auto source = kube::annotation_of(object, "cert-manager.io/inject-ca-from");
  needed.insert("Certificate " + std::string(source.substr(source.find('/') + 1)));
}

/// Whether one of `services` is named anywhere below `node`, as routes name their backends.
bool names_service(const Node& node, const std::vector<std::string>& services) {
  return (node.name == "name" && std::ranges::count(services, node.text()) > 0) ||
         std::ranges::any_of(node.is_map() ? node.members() : node.items(), [&](const Node& child) {
           return child.name != "parentRefs" && names_service(child, services);
         });
}

/// What has a purpose of its own after the move.
bool serves_by_itself(const Move& move,
                      const Object& object,
                      const std::vector<std::string>& services) {
  const auto kind = kube::text_at(object, {"kind"});
  const std::string name = kube::key_of(object).name;
  const json::value spec = kube::object_at(object, {"spec"});
  if (is_among(kind, "Ingress HTTPRoute TLSRoute Route BackendTLSPolicy")) {
    // Few controllers follow an ExternalName, so a cluster elsewhere gets routes of its own.
    return move.namespace_ == move.old.namespace_ && names_service({&spec, {}, {}}, services);
  }
  const std::string names = name + " " + std::string(kube::label_of(object, api::kNameLabel));
  return is_among(kind, "PersistentVolumeClaim Namespace") ||
         (kind == "Service" && std::ranges::count(services, name) > 0) ||
         has_text(names, "-agent-injector") || has_text(names, "-csi-provider");
}

/// The Secret that a controller keeps up to date because of it; "" for other kinds.
std::string secret_made_by(const Object& object) {
  if (!is_among(kube::text_at(object, {"kind"}), "Certificate ExternalSecret SealedSecret")) {
    return {};
  }
  const json::value spec = kube::object_at(object, {"spec"});
  const Node wish{&spec, {}, {}};
  return "Secret " +
         either(wish["secretName"], wish["target.name"]).text(kube::key_of(object).name);
}

/// A Kubernetes login may have a long-lived token of the old servers' account as its
/// token_reviewer_jwt, which works only while Secret, account and binding exist.
void add_reviewer(const std::vector<Object>& objects, const Object& stateful_set, Titles& needed) {
  const auto account =
      kube::text_at(stateful_set, {"spec", "template", "spec", "serviceAccountName"});
  bool has_token = false;
  for (const Object& one : objects) {
    if (kube::text_at(one, {"type"}) == "kubernetes.io/service-account-token" &&
        kube::annotation_of(one, "kubernetes.io/service-account.name") == account) {
      needed.insert({title_of(one), "ServiceAccount " + std::string(account)});
      has_token = true;
    }
  }
  for (const Object& one : objects) {
    if (has_token && kube::text_at(one, {"roleRef", "name"}) == "system:auth-delegator") {
      needed.insert(title_of(one));
    }
  }
}

/// A document of Helm's manifest, as it is to be.
std::string document_without(const std::vector<std::string_view>& lines,
                             const std::vector<std::string>& titles) {
  std::string text;
  std::string commented;
  for (const std::string_view line : lines) {
    text += line;
    commented.append(kTakenOut).append(line);
  }
  const auto read = chart::read_yaml(text);
  const bool goes = read && !read->empty() && read->front().is_object() &&
                    std::ranges::count(titles, title_of(read->front().get_object())) > 0;
  return goes ? commented : text;
}

}  // namespace

std::string title_of(const Object& object) {
  return std::string(kube::text_at(object, {"kind"})) + " " + kube::key_of(object).name;
}

std::string resource_of(const Object& object) {
  const auto parts = chart::split_at(kube::text_at(object, {"apiVersion"}), '/');
  return std::string(kube::text_at(object, {"kind"})) +
         (parts.size() == 2 ? "." + parts[1] + "." + parts[0] : "");
}

bool shares_owner(const Object& object, const Object& stateful_set) {
  const auto wanted = owners_of(stateful_set);
  const auto found = owners_of(object);
  bool is_marked = false;
  for (std::size_t tool = 0; tool < wanted.size(); ++tool) {
    if (!wanted[tool].empty() && wanted[tool] == found[tool]) {
      return true;
    }
    is_marked = is_marked || !wanted[tool].empty() || !found[tool].empty();
  }
  // Argo CD's oldest mark is a label of the chart, which releases of other namespaces may share.
  const auto instance = kube::label_of(stateful_set, api::kInstanceLabel);
  return !is_marked && !instance.empty() && kube::label_of(object, api::kInstanceLabel) == instance;
}

Object ownership_marks(const Object& object) {
  Object marks;
  for (const auto* part : {"labels", "annotations"}) {
    for (const auto& mark : kube::object_at(object, {"metadata", part})) {
      if (is_mark(mark.key())) {
        kube::make_at(marks, {"metadata", part})[mark.key()] = mark.value();
      }
    }
  }
  return marks;
}

Object without_marks(Object marks) {
  for (auto& part : kube::make_at(marks, {"metadata"})) {
    for (auto& mark : part.value().as_object()) {
      mark.value() = nullptr;
    }
  }
  kube::make_at(marks, {"metadata", "annotations"})
      ["kubectl.kubernetes.io/"
       "last-applied-configuration"] = nullptr;
  return marks;
}

std::vector<Object> outliving_objects(const Move& move,
                                      const std::vector<Object>& objects,
                                      const Object& stateful_set,
                                      const std::vector<std::string>& services) {
  Titles needed;
  if (move.namespace_ == move.old.namespace_) {  // elsewhere it has copies
    add_named_by(move.manifest, needed);
  }
  add_reviewer(objects, stateful_set, needed);
  std::vector<Object> kept;
  Titles taken;
  for (bool grows = true; grows;) {
    grows = false;
    for (const Object& one : objects) {
      const bool is_needed = needed.contains(title_of(one)) ||
                             needed.contains(secret_made_by(one)) ||
                             serves_by_itself(move, one, services);
      // What a controller has made goes or stays with its owner.
      if (is_needed && shares_owner(one, stateful_set) && kube::controller_uid_of(one).empty() &&
          taken.insert(title_of(one)).second) {
        kept.push_back(one);
        add_named_by(one, needed);
        grows = true;
      }
    }
  }
  return kept;
}

std::string manifest_without(std::string_view manifest, const std::vector<std::string>& titles) {
  std::string made;
  std::vector<std::string_view> document;
  while (!manifest.empty()) {
    std::string_view line =
        manifest.substr(0, std::min(manifest.find('\n'), manifest.size() - 1) + 1);
    manifest.remove_prefix(line.size());
    if (line.starts_with("---")) {
      made.append(document_without(std::exchange(document, {}), titles)).append(line);
    } else {
      line.remove_prefix(line.starts_with(kTakenOut) ? kTakenOut.size() : 0);
      document.push_back(line);
    }
  }
  return made + document_without(document, titles);
}

}  // namespace baokeeper::plugin::moving
