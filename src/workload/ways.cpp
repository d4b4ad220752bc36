#include "ways.hpp"

#include "baokeeper/api/raft/other_site.hpp"
#include "baokeeper/api/raft/standby.hpp"
#include "baokeeper/base/text.hpp"

#include <fmt/format.h>

#include <algorithm>

namespace baokeeper::workload {

api::Problem stalling(Reason reason,
                      std::string message,
                      Ways ways,
                      std::vector<std::string> subjects) {
  return {std::move(reason), std::move(message), true, {}, std::move(ways), std::move(subjects)};
}

api::Problem degrading(Reason reason,
                       std::string message,
                       Ways ways,
                       std::vector<std::string> subjects) {
  return {std::move(reason), std::move(message), false, {}, std::move(ways), std::move(subjects)};
}

std::string excerpt(std::string_view words, std::size_t limit, std::string_view end) {
  constexpr std::string_view kGap = " ... ";
  std::string text = trimmed(words);
  if (text.ends_with(':')) {
    text.pop_back();
  }
  if (!text.empty() && !std::string_view(".!?").contains(text.back())) {
    text += end;
  }
  std::ranges::replace(text, '\n', ' ');
  if (text.size() <= limit) {
    return text;
  }
  std::size_t head = (limit - kGap.size()) / 3;
  std::size_t tail = text.size() - (limit - kGap.size() - head);
  if (const auto blank = text.rfind(' ', head); blank != std::string::npos) {
    head = blank;
  }
  if (const auto blank = text.find(' ', tail - 1); blank != std::string::npos) {
    tail = blank + 1;
  }
  const auto continues_character = [&text](std::size_t at) { return (text[at] & 0xC0) == 0x80; };
  while (head > 0 && continues_character(head)) {
    --head;
  }
  while (continues_character(tail)) {
    ++tail;
  }
  return text.replace(head, tail - head, kGap);
}

Ways joined(Ways first, const Ways& more) {
  first.insert(first.end(), more.begin(), more.end());
  return first;
}

namespace way {

using api::Remedy;

api::WayOut wait(std::string when) { return {Remedy::Wait, {}, {}, std::move(when)}; }

api::WayOut repair(std::string object, std::string when) {
  return {Remedy::Repair, std::move(object), {}, std::move(when)};
}

api::WayOut read_log(const std::string& pod) { return {Remedy::ReadLog, "pod/" + pod}; }

api::WayOut bring_back(std::string object) { return {Remedy::BringBack, std::move(object)}; }

api::WayOut edit(std::string field, std::string when) {
  return {Remedy::EditSpec, std::move(field), {}, std::move(when)};
}

api::WayOut set(std::string field, const kube::json::value& value, std::string when) {
  return {Remedy::EditSpec, std::move(field), kube::json::serialize(value), std::move(when)};
}

api::WayOut annotate(std::string_view name, std::string value, std::string when) {
  return {Remedy::Annotate, std::string(name), std::move(value), std::move(when)};
}

api::WayOut remove(std::string objects, std::string when) {
  return {Remedy::Delete, std::move(objects), {}, std::move(when)};
}

api::WayOut create_secret(const std::string& name, std::string keys) {
  return keys.empty() ? repair({}, "Create Secret " + name)
                      : api::WayOut{Remedy::CreateSecret, "secret/" + name, std::move(keys)};
}

api::WayOut delete_pods(const std::vector<std::string>& pods, std::string when) {
  return remove(fmt::format("pod/{}", fmt::join(pods, " pod/")), std::move(when));
}

api::WayOut kill(const std::string& pod, std::string when) {
  return {Remedy::Delete, "pod/" + pod, "kill", std::move(when)};
}

api::WayOut wipe(const std::string& pod, std::string when) {
  return remove(fmt::format("pvc/data-{0} pod/{0}", pod), std::move(when));
}

api::WayOut replace(std::string pod, std::string when) {
  return {Remedy::Replace, std::move(pod), {}, std::move(when)};
}

api::WayOut recover(std::string when) { return {Remedy::Recover, {}, {}, std::move(when)}; }

api::WayOut restart(std::string when) { return {Remedy::Restart, {}, {}, std::move(when)}; }

api::WayOut create_login(std::string when) {
  return {Remedy::CreateLogin, {}, {}, std::move(when)};
}

api::WayOut run_bao(std::string arguments, std::string when) {
  return {Remedy::RunBao, {}, std::move(arguments), std::move(when)};
}

Ways to_other_site(const api::Cluster& cluster) {
  const auto peer = api::other_site(cluster);
  if (!peer || api::follows_peer(cluster)) {
    return {};
  }
  if (api::standby_status(cluster).value_or(api::StandbyStatus{}).has_diverged()) {
    return {{.action = Remedy::Rejoin,
             .when = fmt::format(
                 "To go on with the data of {}, which has led without these servers", peer->name)}};
  }
  return {{.action = Remedy::Recover,
           .subject = api::site_text(peer),
           .when = fmt::format("If these servers are gone for good and standby {} has followed "
                               "them until now, because it may have the newest data",
                               peer->name)}};
}

}  // namespace way
}  // namespace baokeeper::workload
