#include "take_out.hpp"

#include "../../commands/change.hpp"
#include "../../openbao/reply.hpp"
#include "../../report/gzip.hpp"
#include "../../takeover/takeover.hpp"
#include "../addresses/addresses.hpp"
#include "../join/old_release.hpp"
#include "outliving.hpp"

#include "baokeeper/base/base64.hpp"

#include <algorithm>
#include <set>

namespace baokeeper::plugin::moving {
namespace {

constexpr const char* kKeptCheck = "KeptObjects";
/// With a limit, kubectl's complaints about kinds that do not exist here stay off the terminal.
constexpr std::chrono::seconds kListLimit{60};

constexpr std::string_view kReleaseKinds =
    "services,ingresses,deployments,daemonsets,persistentvolumeclaims,secrets,configmaps,"
    "serviceaccounts,poddisruptionbudgets,networkpolicies roles,rolebindings "
    "clusterroles,clusterrolebindings,mutatingwebhookconfigurations,namespaces "
    "httproutes.gateway.networking.k8s.io tlsroutes.gateway.networking.k8s.io "
    "backendtlspolicies.gateway.networking.k8s.io routes.route.openshift.io "
    "certificates.cert-manager.io,issuers.cert-manager.io "
    "externalsecrets.external-secrets.io,secretstores.external-secrets.io "
    "sealedsecrets.bitnami.com";

std::vector<Object> listed_in(const std::string& text) {
  const json::value list = kube::parse_or_null(text);
  std::vector<Object> objects;
  for (const chart::Node& item : chart::Node{&list, {}, {}}["items"].items()) {
    objects.push_back(item.value->as_object());
  }
  return objects;
}

/// Whatever may be part of the release. `unread` gets the kinds that the person may not list.
Result<std::vector<Object>> read_candidates(Move& move, json::array& unread) {
  std::vector<Call> calls;
  for (const std::string& kinds : chart::split_at(kReleaseKinds, ' ')) {
    calls.push_back(
        {{"get", kinds, "--namespace=" + move.old.namespace_, "--output=json"}, {}, kListLimit});
  }
  std::vector<Object> objects;
  auto call = calls.begin();
  for (const Answer& answer : move.world.kubectl.run(calls)) {
    const std::string kinds = (call++)->words[1];
    Result<std::vector<Object>> listed = listed_in(answer.out);
    if (!missing_right(answer).empty()) {
      unread.emplace_back(kinds);
    } else if (!chart::has_text(answer.err, "doesn't have a resource type") &&
               (!answer.ok() || !kube::parse_or_null(answer.out).is_object())) {
      listed = joining::list_objects(move, move.old.namespace_, kinds);
    }
    RETURN_IF_ERROR(listed);
    std::ranges::move(*listed, std::back_inserter(objects));
  }
  std::erase_if(objects, [&move](const Object& one) {
    const std::string name = kube::key_of(one).name;
    return kube::text_at(one, {"kind"}) == "Namespace" && name != move.old.namespace_ &&
           name != move.namespace_;
  });
  return objects;
}

/// The member `kept` of the record.
Result<Object> plan_take_out(Move& move, const Object& stateful_set, const json::array& services) {
  json::array unread;
  const auto objects = read_candidates(move, unread);
  RETURN_IF_ERROR(objects);
  std::vector<std::string> names;
  for (const auto& entry : services) {
    names.emplace_back(kube::text_at(entry.as_object(), {"name"}));
  }
  json::array entries;
  std::vector<std::string> foreign = names;
  for (const Object& one : outliving_objects(move, *objects, stateful_set, names)) {
    entries.push_back(Object{{"title", title_of(one)},
                             {"resource", resource_of(one)},
                             {"name", kube::key_of(one).name},
                             {"marks", ownership_marks(one)}});
    std::erase_if(foreign, [&one](const auto& name) { return title_of(one) == "Service " + name; });
  }
  std::set<std::string> homes{
      std::string(kube::annotation_of(stateful_set, "meta.helm.sh/release-namespace")),
      std::string(kube::label_of(stateful_set, "helm.toolkit.fluxcd.io/namespace"))};
  homes.erase("");
  return Object{{"objects", std::move(entries)},
                {"foreign", json::value_from(foreign)},
                {"keeper", keeper_of(stateful_set)},
                {"homes", json::array(homes.begin(), homes.end())},
                {"unread", std::move(unread)}};
}

std::vector<std::string> members_of(const Object& kept, std::string_view member) {
  std::vector<std::string> texts;
  for (const auto& entry : kube::array_at(kept, {"objects"})) {
    texts.emplace_back(kube::text_at(entry.as_object(), {member}));
  }
  return texts;
}

/// Of every revision: a rollback, even one that fails, makes a copy of an earlier one the newest.
Result<std::vector<Object>> read_helm_records(Move& move, const Object& kept) {
  std::vector<Object> records;
  for (const std::string& home : strings_in(kube::array_at(kept, {"homes"}))) {
    const auto text = kubectl_in(
        move,
        home,
        {"get", "secrets", "--selector=owner=helm,name=" + move.release, "--output=json"},
        "read Helm's record of " + move.release);
    RETURN_IF_ERROR(text);
    for (Object& secret : listed_in(*text)) {
      const auto record = helm_record(secret);
      if (!record) {
        return stopped("Helm's record in " + title_of(secret) + " cannot be read.");
      }
      // Flux keeps the records of releases in other namespaces beside each other.
      if (std::ranges::count(strings_in(kube::array_at(kept, {"homes"})),
                             kube::text_at(*record, {"namespace"})) > 0) {
        records.push_back(std::move(secret));
      }
    }
  }
  return records;
}

std::string without_record(const Move& move) {
  return "Helm has installed release " + move.release +
         ", but its record is in no Secret here. helm uninstall would delete the objects that are "
         "to be kept, so you will have to apply their files again afterwards.";
}

/// Helm reads helm.sh/resource-policy from its record, so no change of the objects would do.
Result<Done> rewrite_helm_records(Move& move,
                                  std::vector<Object> secrets,
                                  const std::vector<std::string>& titles) {
  for (Object& secret : secrets) {
    Object record = *helm_record(secret);
    const auto before = kube::text_at(record, {"manifest"});
    const std::string manifest = manifest_without(before, titles);
    if (manifest == before) {
      continue;
    }
    record["manifest"] = manifest;
    kube::make_at(secret, {"data"})["release"] =
        base64_encode(base64_encode(gzip(json::serialize(record))));
    const auto written = kubectl_in(move,
                                    kube::key_of(secret).namespace_,
                                    {"replace", "--filename=-"},
                                    "write Helm's record in " + title_of(secret),
                                    json::serialize(secret));
    RETURN_IF_ERROR(written);
  }
  return Done{};
}

/// An object that is gone is no error.
Result<Done> patch_marks(Move& move, const Object& entry, const Object& patch) {
  const std::string resource(kube::text_at(entry, {"resource"}));
  const std::string name(kube::text_at(entry, {"name"}));
  const auto patched = joining::patch_object(move, move.old.namespace_, resource, name, patch);
  if (patched) {
    return Done{};
  }
  const auto found = read_object(move, move.old.namespace_, resource, name);
  return found && found->empty() ? Result<Done>(Done{}) : patched.error();
}

Findings check_rights(Move& move, const Object& kept, const std::vector<Object>& records) {
  std::set<std::vector<std::string>> asked;
  for (const std::string& resource : members_of(kept, "resource")) {
    asked.insert({"auth", "can-i", "patch", resource, "--namespace=" + move.old.namespace_});
  }
  for (const Object& secret : records) {
    asked.insert(
        {"auth", "can-i", "update", "Secret", "--namespace=" + kube::key_of(secret).namespace_});
  }
  std::vector<Call> calls;
  calls.reserve(asked.size());
  for (const auto& words : asked) {
    calls.push_back({words, {}, kListLimit});
  }
  Findings found;
  auto call = calls.begin();
  for (const Answer& answer : move.world.kubectl.run(calls)) {
    const auto& words = (call++)->words;
    const std::string right = words[2] + " a " + words[3].substr(0, words[3].find('.')) +
                              ", which it takes to keep objects when the release is removed.";
    if (answer.out.starts_with("no")) {
      found.push_back({Finding::Grade::Blocks, kKeptCheck, "You may not " + right, {}, kKeptCheck});
    } else if (!answer.out.starts_with("yes")) {
      found.push_back(
          {Finding::Grade::Warning, kKeptCheck, "It is unknown whether you may " + right});
    }
  }
  return found;
}

/// Whoever has accepted that with --skip finds the failure in the list of what is left to do.
Result<Done> unless_accepted(Move& move, Result<Done> done, json::array& failed) {
  if (done || !done.is(ErrorKind::Invalid)) {
    return done;
  }
  if (!is_skipped(move, kKeptCheck)) {
    return stopped(done.error().message + " To go on without that, add --skip " + kKeptCheck + ".");
  }
  failed.emplace_back(done.error().message);
  return Done{};
}

/// Gives what it has had to leave undone.
Result<json::array> set_ownership(Move& move, bool of_release) {
  const Object kept = kube::object_at(move.progress, {"kept"});
  json::array failed;
  const auto records = read_helm_records(move, kept);
  if (records && records->empty() && !kube::array_at(kept, {"homes"}).empty()) {
    failed.emplace_back(without_record(move));
  }
  const auto titles = of_release ? std::vector<std::string>() : members_of(kept, "title");
  auto written = records ? rewrite_helm_records(move, *records, titles) : records.error();
  if (!written && records) {  // a write whose answer was lost is in conflict with its repetition
    const auto again = read_helm_records(move, kept);
    written = again ? rewrite_helm_records(move, *again, titles) : written;
  }
  const auto rewritten = unless_accepted(move, written, failed);
  RETURN_IF_ERROR(rewritten);
  for (const auto& entry : kube::array_at(kept, {"objects"})) {
    const Object& marks = kube::object_at(entry.as_object(), {"marks"});
    const auto patched = unless_accepted(
        move,
        patch_marks(move, entry.as_object(), of_release ? marks : without_marks(marks)),
        failed);
    RETURN_IF_ERROR(patched);
  }
  return failed;
}

}  // namespace

Findings check_take_out(Move& move, const Object& stateful_set, const json::array& services) {
  using enum Finding::Grade;
  const auto kept = plan_take_out(move, stateful_set, services);
  const auto records = kept ? read_helm_records(move, *kept) : kept.error();
  if (!records) {
    return {{Blocks, kKeptCheck, records.error().message, {}, kept ? kKeptCheck : ""}};
  }
  Findings found = check_rights(move, *kept, *records);
  if (records->empty() && !kube::array_at(*kept, {"homes"}).empty()) {
    found.push_back({Warning, kKeptCheck, without_record(move)});
  }
  for (const std::string& kinds : strings_in(kube::array_at(*kept, {"unread"}))) {
    found.push_back({Warning,
                     kKeptCheck,
                     "You may not list all of " + kinds +
                         ". Those of the release go with it, also if they are still needed."});
  }
  for (const std::string& name : strings_in(kube::array_at(*kept, {"foreign"}))) {
    found.push_back({Warning,
                     kKeptCheck,
                     "Service " + name +
                         " is no part of the release. If Argo CD or Flux keeps it, suspend that "
                         "first: it would lead the Service back to the old servers."});
  }
  std::string list;
  for (const std::string& title : members_of(*kept, "title")) {
    list += (list.empty() ? "" : ", ") + title;
  }
  if (!list.empty()) {
    found.push_back({Passed, kKeptCheck, "These will outlive the release: " + list + "."});
  }
  return found;
}

Result<Done> take_out_of_release(Move& move) {
  if (move.release.empty()) {
    return Done{};
  }
  // Recorded first: once its marks are gone, nothing shows that an object was the release's.
  if (!move.progress.contains("kept")) {
    const auto set = read_release_set(move);
    RETURN_IF_ERROR(set);
    auto kept = plan_take_out(move, *set, kube::array_at(move.progress, {"addresses", "services"}));
    RETURN_IF_ERROR(kept);
    move.progress["kept"] = std::move(*kept);
    const auto saved = save(move);
    RETURN_IF_ERROR(saved);
  }
  auto failed = set_ownership(move, false);
  RETURN_IF_ERROR(failed);
  kube::make_at(move.progress, {"kept"})["failed"] = std::move(*failed);
  return Done{};
}

Result<Done> put_into_release(Move& move) {
  const auto failed = set_ownership(move, true);
  RETURN_IF_ERROR(failed);
  return Done{};
}

Result<std::vector<Object>> read_kept_objects(Move& move) {
  const Object& kept = kube::object_at(move.progress, {"kept"});
  const auto names = members_of(kept, "name");
  if (names.empty()) {
    return std::vector<Object>();
  }
  std::vector<std::string> words{"get", "--ignore-not-found", "--output=json"};
  auto name = names.begin();
  for (const std::string& resource : members_of(kept, "resource")) {
    words.push_back(resource + "/" + *name++);
  }
  const auto text = kubectl_in(move, move.old.namespace_, words, "read the objects that are kept");
  RETURN_IF_ERROR(text);
  const json::value read = kube::parse_or_null(*text);
  if (!read.is_object() && !text->empty()) {
    return stopped("kubectl printed something else than the objects that are kept.");
  }
  const bool is_one = read.is_object() && !read.get_object().contains("items");
  return is_one ? std::vector<Object>(1, read.get_object()) : listed_in(*text);
}

}  // namespace baokeeper::plugin::moving
