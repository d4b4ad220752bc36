#include "draft.hpp"

namespace baokeeper::plugin::chart {
namespace {

json::value& place_of(Object& object, std::string_view path) {
  const auto dot = path.find('.');
  return dot == std::string_view::npos
             ? object[path]
             : place_of(kube::make_at(object, {path.substr(0, dot)}), path.substr(dot + 1));
}

/// What a shell takes as it is. Anything else is left for the person to fill in.
std::string shell_word(std::string_view word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_.";
  const bool plain =
      word.find_first_not_of(kPlain) == std::string_view::npos && !looks_secret(word);
  return std::string(plain ? word : kFillIn);
}

std::string key_flag(const std::string& key, const SecretSource& from, const std::string& ns) {
  if (from.secret.empty()) {
    return " --from-file=" + shell_word(key) + "=FILE";
  }
  const std::string object =
      from.in_config_map()
          ? "configmap " + shell_word(from.secret.substr(from.secret.find('/') + 1))
          : "secret " + shell_word(from.secret);
  return " --from-file=" + shell_word(key) + "=<(kubectl get " + object +
         (ns.empty() ? "" : " -n " + shell_word(ns)) + " -o go-template='{{index .data \"" +
         shell_word(from.key) + (from.in_config_map() ? "\"}}')" : "\" | base64decode}}')");
}

/// A value that was made has no nodes of its own that could be marked.
std::optional<json::value> fitted_whole(const std::string& pattern,
                                        const json::value& value,
                                        const Node& from,
                                        Ledger& ledger) {
  Ledger inner;
  const Node made{&value, from.path, from.name};
  auto fit = fitted(pattern, made, inner);
  inner.carried(made);
  inner.sweep(made, {});
  if (inner.rows().empty()) {
    ledger.carried(from);
    return fit;
  }
  ledger.lost_or_absent(from, inner.rows().front().why);
  return std::nullopt;
}

/// Of a projected volume: the source that lists `file`, or else the only one that lists nothing.
SecretSource projected_source(const Node& volume,
                              const std::string& file,
                              const std::string& place) {
  std::vector<SecretSource> whole;
  for (const Node& source : volume["sources"].items()) {
    const Node object = either(source["secret"], source["configMap"]);
    const std::string name = (source["secret"] ? "" : "configmap/") + object["name"].text();
    for (const Node& item : object["items"].items()) {
      if (item["path"].text() == file) {
        return {name, item["key"].text(), place};
      }
    }
    if (object && !object["items"]) {
      whole.push_back({name, file, place});
    }
  }
  return whole.size() == 1 ? whole.front() : SecretSource{{}, {}, place};
}

}  // namespace

SecretSource Variable::source() const {
  return in_secret ? SecretSource{node["secretName"].text(), node["secretKey"].text(), node.path}
                   : SecretSource{{}, {}, "the value of " + node.path};
}

std::string Mount::name() const { return std::string(kube::text_at(volume, {"name"})); }

std::string Mount::key_of(std::string_view file) const {
  std::string inside = sub_path + std::string(file.substr(path.size()));
  inside.erase(0, inside.find_first_not_of('/'));
  for (const auto* kind : {"secret", "configMap"}) {
    for (const auto& item : kube::array_at(volume, {kind, "items"})) {
      if (const Node entry{&item, {}, {}}; entry["path"].text() == inside) {
        return entry["key"].text();
      }
    }
  }
  return inside;
}

void Draft::note_by_hand(std::string words) {
  made.by_hand.insert(words);
  note(std::move(words));
}

void Draft::note(std::string words) {
  if (std::ranges::count(made.notes, words) == 0) {
    made.notes.push_back(std::move(words));
  }
}

void Draft::cannot_move(std::string why) {
  if (made.immovable.empty()) {
    made.immovable = std::move(why);
  }
}

bool Draft::carry(const std::string& path, const Node& node) {
  auto fit = node ? fitted(path, node, ledger) : std::nullopt;
  if (fit) {
    place_of(spec, path) = std::move(*fit);
    origins[path] = node;
    ledger.carried(node);
  }
  return fit.has_value();
}

bool Draft::carry(const schema::Field& field, const Node& node) {
  return carry(path_of(field), node);
}

void Draft::carry(const Node& block, std::span<const Mapping> mappings) {
  for (const Mapping& mapping : mappings) {
    carry(mapping.field, block[mapping.key]);
  }
}

bool Draft::carry(const schema::Field& field, json::value value, const Node& from) {
  auto fit = fitted_whole(path_of(field), value, from, ledger);
  if (fit) {
    set(field, std::move(*fit));
    origins[path_of(field)] = from;
  }
  return fit.has_value();
}

bool Draft::append(const schema::Field& list, json::value item, const Node& from) {
  const auto fit = fitted_whole(path_of(list), json::array(1, item), from, ledger);
  if (!fit || fit->as_array().empty()) {
    return false;
  }
  json::value& place = put_at(spec, list);
  (place.is_array() ? place.get_array() : place.emplace_array()).push_back(fit->get_array()[0]);
  item_origins[path_of(list)].push_back(from);
  return true;
}

bool Draft::append(const schema::Field& list, const Node& item) {
  return item.value != nullptr && append(list, *item.value, item);
}

Node Draft::adopt(json::value value, const std::string& path) {
  roots.push_back({&adopted.emplace_back(std::move(value)), path, {}});
  return roots.back();
}

std::optional<std::string> Draft::rendered(const Node& node) {
  const auto result = render_template(node.text(), scope);
  if (!result) {
    ledger.lost(node, "Its template cannot be evaluated: " + result.error().message + ".");
    return std::nullopt;
  }
  if (result->guessed) {
    ledger.add({Fate::Lost,
                node.path,
                "Only Helm can evaluate a condition or a loop in its template, so import took the "
                "body once. Compare the result with helm template."});
  }
  read_by_templates.insert(read_by_templates.end(), result->read.begin(), result->read.end());
  return result->text;
}

Node Draft::structured(const Node& node) {
  if (!node || !node.value->is_string()) {
    return node;
  }
  const auto text = rendered(node);
  const auto documents = read_yaml(text.value_or(""));
  if (!documents || (!documents->empty() && documents->front().is_string())) {
    ledger.lost(node, "It is text that cannot be read as a map or a list of YAML.");
    return {};
  }
  ledger.carried(node);
  return documents->empty() ? Node() : adopt(documents->front(), node.path);
}

const Variable* Draft::variable(std::string_view names) const {
  for (const std::string& wanted : split_at(names, ' ')) {
    for (const Variable& one : variables) {
      if (wanted.front() == '*'
              ? one.name == "BAO" + wanted.substr(1) || one.name == "VAULT" + wanted.substr(1)
              : one.name == wanted) {
        return &one;
      }
    }
  }
  return nullptr;
}

Mount* Draft::mount_of(std::string_view file) {
  Mount* found = nullptr;
  for (Mount& mount : mounts) {
    if (!mount.path.empty() && (file == mount.path || file.starts_with(mount.path + "/")) &&
        (found == nullptr || mount.path.size() > found->path.size())) {
      found = &mount;
    }
  }
  return found;
}

std::string Draft::relocated(std::string_view file) {
  Mount* mount = mount_of(file);
  if (mount == nullptr) {
    return std::string(file);
  }
  mount->needed = true;
  return "/mnt/" + mount->name() + (mount->sub_path.empty() ? "" : "/" + mount->sub_path) +
         std::string(file.substr(mount->path.size()));
}

SecretSource Draft::file_source(std::string_view file, const Node& node) {
  const std::string place = "the file that " + node.path + " names";
  const Mount* mount = mount_of(file);
  if (mount == nullptr) {
    return {{}, {}, place};
  }
  ledger.carried(mount->node);
  if (const auto* projected = mount->volume.if_contains("projected")) {
    return projected_source({projected, {}, {}}, mount->key_of(file), place);
  }
  const std::string config_map(kube::text_at(mount->volume, {"configMap", "name"}));
  return {config_map.empty() ? std::string(kube::text_at(mount->volume, {"secret", "secretName"}))
                             : "configmap/" + config_map,
          mount->key_of(file),
          place};
}

std::string Draft::namespace_flag() const {
  return namespace_.empty() ? "" : " -n " + shell_word(namespace_);
}

Step Draft::secret_step(const std::string& secret,
                        const SecretKeys& keys,
                        std::string_view purpose) const {
  Step step{"Create Secret " + secret + " with " + std::string(purpose) + ".",
            "kubectl create secret generic " + secret + namespace_flag()};
  for (const auto& [key, from] : keys) {
    step.command += key_flag(key, from, old_namespace);
    if (from.secret.empty()) {
      step.words += " The FILE for " + shown(key) + " holds " + shown(from.place) + ".";
    }
  }
  return step;
}

void Draft::ask_for_secret(const std::string& secret,
                           const SecretKeys& keys,
                           std::string_view purpose) {
  made.steps.push_back(secret_step(secret, keys, purpose));
  made.secrets.push_back({secret, std::string(purpose), keys});
}

bool is_switched_on(Draft& draft, const Node& block, bool by_default) {
  const Node enabled = block["enabled"];
  if (has_placeholder(enabled.text())) {
    draft.note(enabled.path + " is a placeholder, which import takes for true.");
  }
  const bool on = enabled.flag(by_default) || has_placeholder(enabled.text());
  draft.ledger.carried(enabled);
  if (!on && block.members().size() > (enabled.value == nullptr ? 0U : 1U)) {
    draft.ledger.add({Fate::NoEffect, block.path, "It is switched off."});
  }
  if (!on) {
    draft.ledger.carried(block);
  }
  return on;
}

}  // namespace baokeeper::plugin::chart
