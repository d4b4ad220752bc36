// What one declared policy needs. A write resets every setting that it leaves out, so it sends back
// those that the manifest does not name. Pure.
#include "../decide_values.hpp"
#include "decide_drift.hpp"

#include "baokeeper/api/schema/paths.hpp"
#include "baokeeper/base/base64.hpp"
#include "baokeeper/base/duration.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <array>

namespace baokeeper::management {
namespace {

/// All that a read shows and a write takes. `ttl` is none: each write would move the policy's end.
constexpr std::array<std::string_view, 4> kPolicySettings{"allow_slashes_in_identity_templates",
                                                          "allow_wildcards_in_identity_templates",
                                                          "cas_required",
                                                          "expiration"};

bool is_same_setting(const kube::json::value& wanted, const kube::json::value& shown) {
  if (wanted.is_string() && shown.is_string()) {
    const auto end = parse_rfc3339(wanted.get_string());
    if (const auto shown_end = parse_rfc3339(shown.get_string()); end && shown_end) {
      return *end == *shown_end;
    }
  }
  return means_same(wanted, shown) || (is_zero(wanted) && is_zero(shown));
}

}  // namespace

std::optional<Outcome> why_settings_are_invalid(const Item& item) {
  for (const auto& setting : object_at(item.written, schema::kDeclaredPolicy.config)) {
    if (std::ranges::count(kPolicySettings, std::string_view(setting.key())) == 0) {
      return told("UnknownField",
                  "config: a manifest cannot set {}. Write one of {}.",
                  std::string_view(setting.key()),
                  fmt::join(kPolicySettings, ", "));
    }
  }
  return std::nullopt;
}

bool has_expired(const Item& item, api::WallTime now) {
  const kube::Object& config = object_at(item.written, schema::kDeclaredPolicy.config);
  const auto end = parse_rfc3339(kube::text_at(config, {"expiration"}));
  return end && *end <= now;
}

PolicyStep decide_policy(const Item& item,
                         const Line& line,
                         const kube::json::value& rules,
                         const kube::Object& shown) {
  PolicyStep step{.body = {{"policy", rules}}};
  const std::string_view text = kube::text_at(step.body, {"policy"});
  const auto decoded = base64_decode(text);  // OpenBao takes that, too
  if (shown.empty() ||
      trimmed_view(kube::text_at(shown, {"policy"})) != trimmed_view(decoded ? *decoded : text)) {
    step.differing.emplace_back("rules");
  }
  const kube::Object& config = object_at(item.written, schema::kDeclaredPolicy.config);
  for (const std::string_view name : kPolicySettings) {
    const bool is_named = config.contains(name) || line.fields.contains(std::string(name));
    const kube::json::value& wanted = kube::at(is_named ? config : shown, {name});
    if (!is_same_setting(wanted, kube::at(shown, {name}))) {
      step.differing.emplace_back(name);
    }
    if (!is_zero(wanted)) {
      step.body[name] = wanted;
    }
  }
  if (kube::flag_at(shown, {"cas_required"}) || step.body.contains("cas_required")) {
    step.body["cas"] = kube::number_at(shown, {"version"}, -1);
  }
  return step;
}

Line whole_policy() { return {.fields = {kPolicySettings.begin(), kPolicySettings.end()}}; }

OtherFields other_settings(const Item& item, const Line& line, const kube::Object& shown) {
  OtherFields others;
  for (const std::string_view name : kPolicySettings) {
    if (!object_at(item.written, schema::kDeclaredPolicy.config).contains(name)) {
      others.emplace(name, OtherField(name, kube::at(shown, {name}), false))
          .first->second.has_left = line.fields.contains(std::string(name));
    }
  }
  return others;
}

}  // namespace baokeeper::management
