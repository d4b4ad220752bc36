// The Secrets and ConfigMaps that the new cluster needs in its namespace. Their values come from
// the old release or from the person, and reach kubectl only through its standard input.
#include "../import/readers/hcl_reader.hpp"
#include "move.hpp"

#include "baokeeper/base/base64.hpp"

#include <algorithm>
#include <fstream>
#include <optional>

namespace baokeeper::plugin::moving {
namespace {

using chart::Node;
using chart::SecretNeed;
using chart::SecretSource;

/// On what a move has made: the release that it is for.
constexpr std::string_view kMadeForAnnotation = "openbao.org/moved-from";
constexpr std::string_view kSkipSecrets = "Secrets";

using FoundValue = std::optional<Sensitive<std::string>>;

std::string made_for(const Move& move) { return move.old.namespace_ + "/" + move.release; }

FoundValue value_under(const Object& object, const std::string& key, bool encoded) {
  const std::string_view text = kube::text_at(object, {"data", key});
  auto value = encoded        ? base64_decode(text)
               : text.empty() ? base64_decode(kube::text_at(object, {"binaryData", key}))
                              : Result<std::string>(std::string(text));
  return value && !value->empty() ? FoundValue(std::move(value).value()) : std::nullopt;
}

/// A value that the release has in clear: in the HCL, or in a variable of its pods.
Result<FoundValue> value_in_release(Move& move, std::string_view place) {
  constexpr std::string_view kInHcl = "the value of config.";
  constexpr std::string_view kInVariable = "the value of server.extraEnvironmentVars.";
  const chart::OldServers& old = move.old;
  std::string text;
  if (place.starts_with(kInHcl)) {
    const auto map = read_object(move, old.namespace_, "configmap", old.stateful_set + "-config");
    RETURN_IF_ERROR(map);
    const auto hcl = chart::read_hcl(kube::text_at(*map, {"data", "extraconfig-from-values.hcl"}));
    const json::value tree = hcl ? *hcl : Object();
    text = Node{&tree, {}, {}}[place.substr(kInHcl.size())].text();
  } else if (place.starts_with(kInVariable)) {
    const auto set = read_object(move, old.namespace_, "statefulset", old.stateful_set);
    RETURN_IF_ERROR(set);
    const json::value tree = *set;
    const Node container = chart::server_container(Node{&tree, {}, {}}["spec.template"]);
    for (const Node& variable : container["env"].items()) {
      if (variable["name"].text() == chart::variable_name(place.substr(kInVariable.size()))) {
        text = variable["value"].text();
      }
    }
  }
  // Kubernetes or a start script puts something else in the place of a reference.
  const bool refers = text.starts_with('$') || chart::has_text(text, "$(");
  return text.empty() || refers ? FoundValue() : FoundValue(std::move(text));
}

/// Nothing where only the person has it.
Result<FoundValue> value_at_hand(Move& move, const SecretSource& source) {
  if (source.secret.empty()) {
    return value_in_release(move, source.place);
  }
  const auto object = read_object(move,
                                  move.old.namespace_,
                                  source.in_config_map() ? "configmap" : "secret",
                                  source.secret.substr(source.secret.find('/') + 1));
  RETURN_IF_ERROR(object);
  return value_under(*object, source.key, !source.in_config_map());
}

Result<Sensitive<std::string>> value_of_person(Move& move, const std::string& place) {
  constexpr std::size_t kLargest = std::size_t{1} << 20U;  // of a Secret
  auto typed = ask_hidden(move, "Enter " + place + ", or @FILE to read it from a file");
  RETURN_IF_ERROR(typed);
  const std::string& line = typed->reveal();
  if (line.empty() || line.starts_with("-----BEGIN")) {
    return stopped("The move needs " + place +
                   ". A value of several lines has to be in a file: answer with @FILE.");
  }
  if (!line.starts_with('@')) {
    return typed;
  }
  std::ifstream file(line.substr(1), std::ios::binary);
  std::string content(kLargest + 1, '\0');
  content.resize(static_cast<std::size_t>(file.read(content.data(), std::ssize(content)).gcount()));
  // The path is not repeated: it may be a password that begins with @.
  if (content.empty() || content.size() > kLargest) {
    return stopped(
        "The file with " + place +
        " cannot be read, is empty or is larger than 1 MiB. Check the path after the @.");
  }
  return Sensitive<std::string>(std::move(content));
}

/// What is to be done for one object.
struct Provision {
  Object present;            // in the new namespace
  Object wanted;             // empty where nothing is to be written
  chart::SecretKeys to_ask;  // keys that `wanted` still lacks
  std::string obstacle;      // whole sentences
  std::string warning;
};

Result<Done> plan_keys(Move& move, const SecretNeed& need, Provision& plan) {
  Object& data = kube::make_at(plan.wanted, {"data"});
  for (const auto& [key, source] : need.keys) {
    auto value = value_at_hand(move, source);
    RETURN_IF_ERROR(value);
    if (const FoundValue found = *value ? *value : value_under(plan.present, key, true)) {
      data[key] = base64_encode(found->reveal());
    } else {
      plan.to_ask.emplace_back(key, source);
    }
  }
  return Done{};
}

Result<Done> plan_copy(Move& move, const SecretNeed& need, Provision& plan) {
  const std::string title = need.kind + " " + need.name;
  const auto original = need.kind == "PersistentVolumeClaim"
                            ? Result<Object>(Object())
                            : read_object(move, move.old.namespace_, need.kind, need.name);
  RETURN_IF_ERROR(original);
  if (original->empty() || kube::text_at(*original, {"type"}).ends_with("service-account-token")) {
    if (plan.present.empty()) {
      plan.obstacle = title + " cannot be copied from namespace " + move.old.namespace_ +
                      ". Create it in namespace " + move.namespace_ + ": it is " + need.purpose +
                      ".";
    }
    return Done{};
  }
  for (const auto* member : {"type", "data", "binaryData"}) {
    if (const auto* value = original->if_contains(member)) {
      plan.wanted[member] = *value;
    }
  }
  if (!kube::array_at(*original, {"metadata", "ownerReferences"}).empty() ||
      !kube::annotation_of(*original, "cert-manager.io/certificate-name").empty()) {
    plan.warning = "A controller renews " + title + " in namespace " + move.old.namespace_ +
                   ", but not its copy. Have it write to namespace " + move.namespace_ + ", too.";
  }
  return Done{};
}

Result<Provision> plan_for(Move& move, const SecretNeed& need) {
  auto present = read_object(move, move.namespace_, need.kind, need.name);
  RETURN_IF_ERROR(present);
  Provision plan;
  plan.present = std::move(present).value();
  const auto planned =
      need.keys.empty() ? plan_copy(move, need, plan) : plan_keys(move, need, plan);
  RETURN_IF_ERROR(planned);
  if (plan.present.empty()) {
    return plan;
  }
  const auto has_all = [&plan](std::string_view member) {
    return kube::contains(kube::object_at(plan.present, {member}),
                          kube::object_at(plan.wanted, {member}));
  };
  const bool fits = plan.to_ask.empty() && has_all("data") && has_all("binaryData");
  const bool ours = kube::annotation_of(plan.present, kMadeForAnnotation) == made_for(move);
  if (!fits && !ours) {
    plan.obstacle = need.kind + " " + need.name + " exists in namespace " + move.namespace_ +
                    " with other content than " + need.purpose +
                    ", and the move does not overwrite it. Correct or delete it.";
  }
  if (fits || !ours) {
    plan.wanted.clear();
    plan.to_ask.clear();
  }
  return plan;
}

/// Those that the manifest still names: the person may have brought an edited one.
std::vector<SecretNeed> named_needs(const Move& move) {
  const std::string text = json::serialize(kube::object_at(move.manifest, {"spec"})) +
                           json::serialize(kube::object_at(move.progress, {"entrances"}));
  std::vector<SecretNeed> needs = move.secrets;
  std::erase_if(needs, [&text](const SecretNeed& need) {
    return !chart::has_text(text, "ame\":\"" + need.name + "\"");  // name, secretName, claimName
  });
  return needs;
}

Result<Done> write_provision(Move& move, const SecretNeed& need, Provision plan) {
  for (const auto& [key, source] : plan.to_ask) {
    const auto value = value_of_person(move, source.place);
    RETURN_IF_ERROR(value);
    kube::make_at(plan.wanted, {"data"})[key] = base64_encode(value->reveal());
  }
  // Create and replace fail where somebody else has written since the look; apply would not.
  Object object = plan.present;
  for (const auto& member : plan.wanted) {
    object[member.key()] = member.value();
  }
  object["apiVersion"] = "v1";
  object["kind"] = need.kind;
  kube::make_at(object, {"metadata"})["name"] = need.name;
  kube::make_at(object, {"metadata"})["namespace"] = move.namespace_;
  kube::make_at(object, {"metadata", "annotations"})[kMadeForAnnotation] = made_for(move);
  const std::string title = need.kind + " " + need.name;
  const auto written = kubectl_in(move,
                                  move.namespace_,
                                  {plan.present.empty() ? "create" : "replace", "--filename=-"},
                                  "write " + title,
                                  json::serialize(object));
  RETURN_IF_ERROR(written);
  say(move, title + " has " + need.purpose + ".");
  return Done{};
}

}  // namespace

Result<Sensitive<std::string>> secret_value(Move& move, const SecretSource& source) {
  const auto value = value_at_hand(move, source);
  RETURN_IF_ERROR(value);
  if (const FoundValue& found = *value; found) {
    return *found;
  }
  return value_of_person(move, source.place);
}

Findings check_secrets(Move& move) {
  using enum Finding::Grade;
  Findings findings;
  for (const SecretNeed& need : named_needs(move)) {
    const auto plan = plan_for(move, need);
    if (!plan) {
      findings.push_back({Blocks, "Secrets", plan.error().message});
    } else if (!plan->obstacle.empty()) {
      findings.push_back({Blocks, "Secrets", plan->obstacle, {}, std::string(kSkipSecrets)});
    } else if (!plan->warning.empty() && !plan->wanted.empty()) {
      findings.push_back({Warning, "Secrets", plan->warning});
    } else {
      std::string words = need.kind + " " + need.name +
                          (plan->wanted.empty() ? " has " : " will get ") + need.purpose + ".";
      for (const auto& [key, source] : plan->to_ask) {
        words += " You will be asked for " + source.place + ".";
      }
      findings.push_back({Passed, "Secrets", std::move(words)});
    }
  }
  return findings;
}

Result<Done> provide_secrets(Move& move) {
  for (const SecretNeed& need : named_needs(move)) {
    auto plan = plan_for(move, need);
    RETURN_IF_ERROR(plan);
    if (!plan->obstacle.empty() && !is_skipped(move, kSkipSecrets)) {
      return stopped(plan->obstacle + " To go on without that, add --skip Secrets.");
    }
    if (!plan->wanted.empty()) {
      const auto written = write_provision(move, need, std::move(plan).value());
      RETURN_IF_ERROR(written);
    }
  }
  return Done{};
}

}  // namespace baokeeper::plugin::moving
