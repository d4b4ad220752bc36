// What one declared mount needs. The choices are to enable it, to tune it, or to say how it
// differs: deleting a mount erases its data, so none is ever replaced. Pure.
#include "../decide_values.hpp"
#include "decide_drift.hpp"

#include "baokeeper/api/schema/paths.hpp"

#include <algorithm>

namespace baokeeper::management {
namespace {

constexpr const auto& kMountFields = schema::kDeclaredMount;

constexpr std::string_view kOptionPrefix = "options.";

/// Enabling a mount ignores or refuses it, so it takes a tune.
constexpr std::string_view kLockout = "user_lockout_config";

/// A tune keeps what it does not name. A zero means the server's own setting.
kube::Object whole_lockout(kube::Object given) {
  for (const auto* name :
       {"lockout_threshold", "lockout_duration", "lockout_counter_reset_duration"}) {
    given.emplace(name, "0");
  }
  given.emplace("lockout_disable", false);
  for (auto& field : given) {
    if (field.value().is_number()) {
      field.value() = kube::canonical_text(field.value());
    }
  }
  return given;
}

bool is_list_setting(std::string_view name) {
  return name.ends_with("_keys") || name.ends_with("_headers");
}

MountStep only_report(Outcome outcome) { return {.outcome = std::move(outcome)}; }

/// OpenBao takes kv-v2 and answers kv.
std::string_view type_of(const Item& item) {
  const std::string_view type = text_at(item.written, kMountFields.type);
  return type == "kv-v1" || type == "kv-v2" ? "kv" : type;
}

kube::Object options_as_texts(const Item& item) {
  kube::Object options = object_at(item.written, kMountFields.options);
  for (auto& option : options) {
    if (!option.value().is_string()) {
      option.value() = kube::canonical_text(option.value());
    }
  }
  return options;
}

kube::Object options_of(const Item& item) {
  kube::Object options = options_as_texts(item);
  if (const std::string_view type = text_at(item.written, kMountFields.type);
      type != type_of(item)) {
    options["version"] = type.substr(type.size() - 1);
  }
  return options;
}

/// What a tune would accept without changing it, or change for good.
std::string fixed_difference(const Item& item, const Mount& mount) {
  if (type_of(item) != mount.type()) {
    return fmt::format("is of type {}", mount.type());
  }
  const std::string version(kube::text_at(options_of(item), {"version"}));
  if (mount.kv_version() != 0 && !version.empty() &&
      version != std::to_string(mount.kv_version())) {
    return fmt::format("is of KV version {}", mount.kv_version());
  }
  for (const auto& [field, name] :
       {std::pair(&kMountFields.sealWrap, "seal_wrap"), std::pair(&kMountFields.local, "local")}) {
    const bool shown = kube::flag_at(mount.entry, {name});
    if (flag_at(item.written, *field, shown) != shown) {
      return fmt::format("has {}: {}", name_of(*field), shown);
    }
  }
  return {};
}

bool shows_setting(const Mount& mount, std::string_view name, const kube::json::value& wanted) {
  if (name == "options") {
    return wanted.is_object() &&
           shows_all(wanted.get_object(), kube::object_at(mount.entry, {name}));
  }
  if (name == kLockout) {
    return wanted.is_object() && std::ranges::all_of(wanted.get_object(), [&](const auto& field) {
             const std::string listed = "user_" + std::string(field.key());
             return means_same(field.value(), kube::at(mount.entry, {"config", kLockout, listed}));
           });
  }
  const auto& shown = mount.entry.contains(name) ? kube::at(mount.entry, {name})
                                                 : kube::at(mount.entry, {"config", name});
  if (name == "token_type" && wanted == "") {
    return shown == "default-service";
  }
  // The list has what is stored, and so 0 for the system's TTL.
  return means_same(name.ends_with("_ttl") && wanted == "system" ? 0 : wanted, shown);
}

kube::json::value reset_of(std::string_view name) {
  if (name == kLockout) {
    return whole_lockout({});
  }
  if (is_list_setting(name)) {
    return kube::json::array();
  }
  static const kube::Object kTexts{{"default_lease_ttl", "system"},
                                   {"max_lease_ttl", "system"},
                                   {"token_type", "default-service"},
                                   {"description", ""},
                                   {"listing_visibility", ""}};
  return kube::at(kTexts, {name});
}

kube::Object enable_request(const Item& item) {
  kube::Object config = mount_settings(item);
  kube::Object body{{"type", type_of(item)},
                    {"seal_wrap", flag_at(item.written, kMountFields.sealWrap)},
                    {"local", flag_at(item.written, kMountFields.local)}};
  for (const std::string_view name : {"description", "options"}) {
    if (const auto* value = config.if_contains(name)) {
      body[name] = *value;
      config.erase(name);
    }
  }
  config.erase(kLockout);
  body["config"] = std::move(config);
  return body;
}

}  // namespace

kube::Object mount_settings(const Item& item) {
  kube::Object settings = object_at(item.written, kMountFields.config);
  for (auto& setting : settings) {
    if (setting.key().ends_with("_ttl") && setting.value().is_number()) {
      setting.value() = kube::canonical_text(setting.value());  // enabling takes no number
    } else if (is_list_setting(setting.key())) {
      const auto words = words_of(setting.value());  // enabling takes "a,b" for one name
      setting.value() = kube::json::array(words.begin(), words.end());
    } else if (setting.key() == kLockout && setting.value().is_object()) {
      setting.value() = whole_lockout(setting.value().get_object());
    }
  }
  if (const auto& description = at(item.written, kMountFields.description);
      description.is_string()) {
    settings["description"] = description;
  }
  if (kube::Object options = options_of(item); !options.empty()) {
    settings["options"] = std::move(options);
  }
  return settings;
}

std::set<std::string> mount_fields(const Item& item) {
  std::set<std::string> fields;
  for (const auto& setting : mount_settings(item)) {
    fields.emplace(setting.key());
  }
  for (const auto& option : object_at(item.written, kMountFields.options)) {
    fields.insert(fmt::format("{}{}", kOptionPrefix, std::string_view(option.key())));
  }
  return fields;
}

OtherFields other_settings(const Item& item, const Line& line, const Mount& mount) {
  kube::Object shown = kube::object_at(mount.entry, {"config"});
  shown["description"] = kube::at(mount.entry, {"description"});
  shown["plugin_version"] = kube::at(mount.entry, {"plugin_version"});
  for (const auto& [name, option] : kube::object_at(mount.entry, {"options"})) {
    shown[fmt::format("{}{}", kOptionPrefix, std::string_view(name))] = option;
  }
  shown.erase(fmt::format("{}version", kOptionPrefix));
  for (const auto& [name, hash] : line.baseline) {
    shown.emplace(name, nullptr);  // OpenBao leaves out what is empty
  }
  const std::set<std::string> named = mount_fields(item);
  OtherFields others;
  for (const auto& [key, is] : shown) {
    if (const std::string name(key); name != "*" && !named.contains(name)) {
      const bool is_reset = !reset_of(name).is_null() && shows_setting(mount, name, reset_of(name));
      others.emplace(name, OtherField(name, is_reset ? kube::json::value() : is, ""))
          .first->second.has_left = line.fields.contains(name);
    }
  }
  return others;
}

kube::Object reset_of_mount(const Mount& mount) {
  kube::Object tune;
  for (const auto& [name, other] : other_settings({}, {}, mount)) {
    if (!other.is_usual && is_one_of(name, "default_lease_ttl max_lease_ttl token_type")) {
      tune[name] = reset_of(name);
    }
  }
  return tune;
}

MountStep decide_mount(const Item& item, const Line& line, const Mounts& mounts, bool corrects) {
  if (const kube::json::value version = kube::at(options_as_texts(item), {"version"});
      !version.is_null() && version != kube::at(options_of(item), {"version"})) {
    return only_report(
        {"ItemInvalid", "options.version: the type names another version. Remove one of the two."});
  }
  const Mount* mount = mounts.at(item.name);
  if (const Mount* moved = mounts.with_uuid(line.uuid); mount == nullptr && moved != nullptr) {
    return only_report(
        {"MountDiffers",
         fmt::format("Somebody has moved this mount to {}. Write that path, or move it back.",
                     moved->path)});
  }
  const bool writes = may_overwrite(item, line, corrects, mount != nullptr);
  if (mount == nullptr) {
    return writes ? MountStep{MountStep::Action::Enable, enable_request(item)}
                  : only_report(drifted("no longer has this mount"));
  }
  if (const std::string fixed = fixed_difference(item, *mount); !fixed.empty()) {
    return only_report(
        {"MountDiffers",
         fmt::format("The mount {}, and the operator never replaces one, because its data would be "
                     "lost. Declare it as it is, or use another path.",
                     fixed)});
  }
  MountStep step{MountStep::Action::Tune, mount_settings(item)};
  for (const std::string& name : line.fields) {
    if (auto reset = reset_of(name); !reset.is_null()) {
      step.body.emplace(name, std::move(reset));
    }
    // An empty value deletes an option. The version of a KV mount stays.
    if (name.starts_with(kOptionPrefix) && name != fmt::format("{}version", kOptionPrefix)) {
      kube::make_at(step.body, {"options"}).emplace(name.substr(kOptionPrefix.size()), "");
    }
  }
  for (const auto& setting : step.body) {
    if (!shows_setting(*mount, setting.key(), setting.value())) {
      step.differing.emplace_back(setting.key());
    }
  }
  const bool edited = line.applied != item.digest;
  if (step.differing.empty()) {
    return only_report(in_sync());
  }
  if (!edited && line.not_taken == std::set(step.differing.begin(), step.differing.end())) {
    return only_report(value_not_taken(step.differing));
  }
  if (const auto fields = edited_since_reported(item, line); !writes) {
    MountStep partial{.action = MountStep::Action::Tune, .is_partial = true};
    for (const std::string& name : step.differing) {
      if (fields.contains(name)) {
        partial.body[name] = step.body.at(name);
      }
    }
    if (!partial.body.empty()) {
      return partial;
    }
  }
  return writes
             ? step
             : only_report(drifted(fmt::format("has another {}", fmt::join(step.differing, ", "))));
}

}  // namespace baokeeper::management
