#include "reply.hpp"

#include "../world.hpp"

#include "baokeeper/base/approval.hpp"
#include "baokeeper/base/text.hpp"

#include <algorithm>
#include <charconv>

namespace baokeeper::plugin {
namespace {

/// Without the bullets of bao, and without kubectl's line about the exit code.
std::string as_one_line(std::string_view text) {
  std::string joined;
  while (!text.empty()) {
    const auto whole = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(whole.size() + 1, text.size()));
    auto line = trimmed_view(whole);
    line.remove_prefix(line.starts_with("* ") ? 2 : 0);
    if (!line.empty() && !line.starts_with("command terminated with exit code") &&
        !line.ends_with(" error occurred:")) {
      joined += (joined.empty() ? "" : " ") + printable(line);
    }
  }
  return joined;
}

}  // namespace

BaoReply bao_reply(const Answer& answer) {
  BaoReply reply;
  if (answer.ok() && awaits_approval(answer.out)) {
    reply.status = 202;
    reply.error = kAwaitsApproval;
    return reply;
  }
  if (answer.ok()) {
    auto parsed = kube::parse_or_null(answer.out);
    if (parsed.is_object()) {
      reply.body = std::move(parsed.get_object());
    } else if (trimmed_view(answer.out).starts_with('{')) {
      reply.error = "the answer was cut off";
      return reply;
    }
    reply.status = 200;
    return reply;
  }
  constexpr std::string_view kCode = "\nCode: ";
  std::string_view text = answer.err;
  if (const auto place = text.find(kCode); place != std::string_view::npos) {
    text.remove_prefix(place + kCode.size());
    std::from_chars(text.data(), text.data() + text.size(), reply.status);
    text.remove_prefix(std::min(text.find('\n'), text.size()));
  } else {
    reply.right = missing_right(answer);
  }
  reply.error = as_one_line(text);
  if (reply.error.empty()) {
    reply.error = reply.status != 0 ? "status " + std::to_string(reply.status)
                                    : "kubectl ended with code " + std::to_string(answer.code);
  }
  return reply;
}

std::vector<std::string> strings_in(const kube::json::array& list) {
  std::vector<std::string> strings;
  for (const auto& item : list) {
    if (item.is_string()) {
      strings.emplace_back(item.get_string());
    }
  }
  return strings;
}

}  // namespace baokeeper::plugin
