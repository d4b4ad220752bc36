#include "policy_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

namespace baokeeper::mover::vault_checks {
namespace {

// test/contract/vault holds these against real servers. control_group is left out on purpose:
// OpenBao 2.7 refuses its usual form, and enforces the others, which Vault ignored.
constexpr std::string_view kRuleKeys[] = {"comment",
                                          "policy",
                                          "capabilities",
                                          "allowed_parameters",
                                          "denied_parameters",
                                          "required_parameters",
                                          "min_wrapping_ttl",
                                          "max_wrapping_ttl",
                                          "mfa_methods",
                                          "pagination_limit",
                                          "expiration",
                                          "list_scan_response_keys_filter_path"};
constexpr std::string_view kCapabilities[] = {
    "deny", "create", "read", "update", "delete", "list", "sudo", "patch", "scan"};

constexpr auto kNowhere = std::string_view::npos;
constexpr std::string_view kSigns = "{}[]=:,";

struct PolicyToken {
  std::size_t begin = 0;
  std::size_t end = 0;
  char sign = 0;  // 0: a word, a string or a here-document
};

/// Behind the string whose quote is at `at`. Quotes within ${...} do not end it.
std::size_t end_of_string(std::string_view text, std::size_t at) {
  int braces = 0;
  for (++at; at < text.size(); ++at) {
    if (text[at] == '\\') {
      ++at;
    } else if (text[at] == '{' && (braces > 0 || text[at - 1] == '$')) {
      ++braces;
    } else if (text[at] == '}' && braces > 0) {
      --braces;
    } else if (text[at] == '"' && braces == 0) {
      return at + 1;
    }
  }
  return kNowhere;
}

std::size_t end_of_here_document(std::string_view text, std::size_t at) {
  const std::size_t first = text.find_first_not_of("<-", at);
  std::size_t line = text.find('\n', at);
  if (line == kNowhere) {
    return kNowhere;
  }
  const std::string_view mark = text.substr(first, text.find_first_of("\r\n", first) - first);
  while (line != kNowhere) {
    const std::size_t begin = std::min(text.find_first_not_of(" \t", line + 1), text.size());
    if (text.substr(begin, text.find_first_of("\r\n", begin) - begin) == mark) {
      return begin + mark.size();
    }
    line = text.find('\n', line + 1);
  }
  return kNowhere;
}

std::optional<std::vector<PolicyToken>> tokens_of(std::string_view text) {
  std::vector<PolicyToken> tokens;
  for (std::size_t at = text.find_first_not_of(" \t\r\n"); at != kNowhere;) {
    const std::string_view rest = text.substr(at);
    std::size_t end = at + 1;
    if (rest.starts_with('#') || rest.starts_with("//")) {
      end = std::min(text.find('\n', at), text.size());
    } else if (rest.starts_with("/*")) {
      end = text.find("*/", at + 2);
      end += end == kNowhere ? 0 : 2;
    } else if (kSigns.find(rest.front()) != kNowhere) {
      tokens.push_back({at, end, rest.front()});
    } else {
      end = rest.starts_with('"') ? end_of_string(text, at)
            : rest.starts_with("<<")
                ? end_of_here_document(text, at)
                : std::min(text.find_first_of(" \t\r\n\"#/{}[]=:,", end), text.size());
      tokens.push_back({at, end});
    }
    if (end == kNowhere) {
      return std::nullopt;
    }
    at = text.find_first_not_of(" \t\r\n", end);
  }
  return tokens;
}

/// Walks the tokens once, and marks those that have to go. HCL's `path "a" { ... }` and JSON's
/// {"path": {"a": {...}}} come to the same chain of keys; a list adds nothing to it.
class PolicyReader {
 public:
  PolicyReader(std::string_view text, std::vector<PolicyToken> tokens)
      : text_(text), tokens_(std::move(tokens)), gone_(tokens_.size()) {}

  std::optional<MendedPolicy> mend() {
    const bool read = sign() == '{' ? value({}, 0) : members({}, 0);
    if (!read || at_ != tokens_.size()) {
      return std::nullopt;
    }
    std::size_t copied = 0;
    for (std::size_t index = 0; index < tokens_.size(); ++index) {
      if (gone_[index]) {
        // With the blanks before it. A comment stays, and so does the line's end that closes one.
        const std::string_view gap = text_.substr(copied, tokens_[index].begin - copied);
        mended_.text += gap.substr(0, gap.find_last_not_of(" \t") + 1);
        copied = tokens_[index].end;
      }
    }
    mended_.text += text_.substr(copied);
    return std::move(mended_);
  }

 private:
  using Chain = std::vector<std::string_view>;
  static constexpr char kEnd = '$';
  static constexpr int kDeepest = 32;

  char sign() const { return at_ < tokens_.size() ? tokens_[at_].sign : kEnd; }

  std::string_view word(std::size_t index) const {
    const std::string_view whole =
        text_.substr(tokens_[index].begin, tokens_[index].end - tokens_[index].begin);
    return whole.starts_with('"') ? whole.substr(1, whole.size() - 2) : whole;
  }

  /// Passes the comma behind the element that begins at `first`. One that goes takes a comma along.
  void finish(std::size_t first, bool goes) {
    const bool has_comma = sign() == ',';
    at_ += has_comma ? 1 : 0;
    if (!goes) {
      return;
    }
    mended_.removed.emplace(word(first));
    std::fill(
        gone_.begin() + static_cast<long>(first), gone_.begin() + static_cast<long>(at_), true);
    while (first > 0 && gone_[first - 1]) {
      --first;
    }
    if (!has_comma && first > 0 && tokens_[first - 1].sign == ',' &&
        (sign() == ']' || sign() == '}')) {
      gone_[first - 1] = true;
    }
  }

  bool members(const Chain& chain, int depth) {
    while (sign() == 0) {
      const std::size_t first = at_;
      Chain inner = chain;
      while (sign() == 0) {
        inner.push_back(word(at_++));
      }
      at_ += sign() == '=' || sign() == ':' ? 1 : 0;
      if (!value(inner, depth + 1)) {
        return false;
      }
      const bool of_rule = chain.size() == 2 && chain[0] == "path";
      finish(first, of_rule && std::ranges::count(kRuleKeys, word(first)) == 0);
    }
    return true;
  }

  bool elements(const Chain& chain, int depth) {
    // OpenBao reads nothing behind "deny".
    bool counts = chain.size() == 3 && chain[0] == "path" && chain[2] == "capabilities";
    while (sign() != ']') {
      const std::size_t first = at_;
      if (!value(chain, depth + 1)) {
        return false;
      }
      counts = counts && word(first) != "deny";
      finish(first, counts && std::ranges::count(kCapabilities, word(first)) == 0);
    }
    return true;
  }

  bool value(const Chain& chain, int depth) {
    const char opening = sign();
    if (depth > kDeepest || (opening != 0 && opening != '{' && opening != '[')) {
      return false;
    }
    ++at_;
    if (opening == 0) {
      return true;
    }
    const bool closed =
        opening == '{' ? members(chain, depth) && sign() == '}' : elements(chain, depth);
    at_ += closed ? 1 : 0;
    return closed;
  }

  std::string_view text_;
  std::vector<PolicyToken> tokens_;
  std::vector<bool> gone_;
  std::size_t at_ = 0;
  MendedPolicy mended_;
};

}  // namespace

std::optional<MendedPolicy> mend_policy(std::string_view text) {
  auto tokens = tokens_of(text);
  if (!tokens) {
    return std::nullopt;
  }
  return PolicyReader(text, std::move(*tokens)).mend();
}

}  // namespace baokeeper::mover::vault_checks
