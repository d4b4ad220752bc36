// Whether an item that fails is meant to take the place of one that has left. Only such a failure
// may keep a right alive.
#include "withdrawal.hpp"

namespace baokeeper::management {
namespace {

std::string last_part(const Place& item) {
  return folded(item.name.substr(item.name.rfind('/') + 1));
}

/// A role waits for the policy that it is to get, and would have neither meanwhile.
async::Task<Result<bool>> still_needs_policy(Pass& pass, Line role, std::string policy) {
  if (role.outcome.reason != "PolicyMissing" || role.applied.empty()) {
    co_return false;
  }
  const auto shown = co_await pass.find(role.endpoint());
  if (!shown) {
    co_return is_unsupported(shown.error()) ? Result<bool>(true) : shown.error();
  }
  co_return std::ranges::any_of(*shown, [&policy](const auto& field) {
    return field.key().contains("policies") &&
           std::ranges::count(words_of(field.value()), folded(policy), folded) > 0;
  });
}

/// A group or an entity that keeps an alias has only got another name.
async::Task<Result<bool>> takes_an_alias(Comparison& run, Item item, Line line) {
  const std::vector<Alias> wanted = declared_aliases(item).value_or(std::vector<Alias>());
  if (wanted.empty() || !line.name.starts_with(item.name.substr(0, item.name.find("/name/")))) {
    co_return false;
  }
  const auto shown = co_await read_identity(run, line);
  CO_RETURN_IF_ERROR(shown);
  for (const kube::Object& own : shown_aliases(*shown)) {
    for (const Alias& alias : wanted) {
      // Not by its mount, whose path may be the very mistake.
      if (folded(alias.name) == folded(kube::text_at(own, {"name"})) || alias.name.contains("${")) {
        co_return true;
      }
    }
  }
  co_return false;
}

}  // namespace

async::Task<Result<bool>> may_replace(Comparison& run, std::size_t index, Line line) {
  const Line other = run.lines[index];
  if (!line.grants) {
    co_return true;
  }
  if (line.kind == Kind::Policy) {
    co_return co_await still_needs_policy(run.pass, other, line.name);
  }
  if (other.kind != Kind::Write || !other.applied.empty()) {
    co_return false;
  }
  if (last_part(other) == last_part(line)) {
    co_return true;
  }
  if (!line.name.starts_with("identity/") || !other.name.starts_with("identity/")) {
    co_return false;
  }
  co_return co_await takes_an_alias(run, read_items(run.declared.object).at(index), line);
}

}  // namespace baokeeper::management
