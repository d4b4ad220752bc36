// Whether an item that fails is meant to take the place of one that has left. Only such a failure
// may keep a right alive.
#include "../../revocation/duty.hpp"
#include "withdrawal.hpp"

namespace baokeeper::management {
namespace {

using Words = std::set<std::string>;

constexpr std::string_view kPolicyNames = "policies token_policies allowed_policies";

Words words_in(const kube::Object& fields, std::string_view names) {
  Words words;
  for (const auto& field : fields) {
    if (is_one_of(field.key(), names)) {
      std::ranges::transform(words_of(field.value()), std::inserter(words, words.end()), folded);
    }
  }
  return words;
}

/// Each item that has left is held against each that fails, and there may be hundreds of both.
Answer read_once(Comparison& run, Place place, Answer reading) {
  if (!run.shown.contains(place)) {
    auto shown = co_await std::move(reading);
    if (!shown && !means_no_value(shown.error(), {})) {
      co_return shown;
    }
    run.shown[place] = shown ? std::move(shown).value() : kube::Object();
  }
  co_return run.shown.at(place);
}

async::Task<Result<Words>> policies_held(Comparison& run, Place item) {
  const bool is_part = item.name.starts_with("auth/") && item.name.ends_with("/policies");
  const std::string path = item.endpoint();
  const auto shown = co_await read_once(
      run, item, run.pass.read(is_part ? path.substr(0, path.rfind('/')) : path));
  CO_RETURN_IF_ERROR(shown);
  co_return words_in(*shown, kPolicyNames);
}

/// The item is to get another policy for this one, and would have neither meanwhile.
async::Task<Result<bool>> still_needs_policy(Comparison& run, Item item, std::string policy) {
  const Words wanted = words_in(object_at(item.written, schema::kDeclaredWrite.data), kPolicyNames);
  if (wanted.empty() || why_refused(item, false)) {
    co_return false;
  }
  const auto held = co_await policies_held(run, item);
  CO_RETURN_IF_ERROR(held);
  co_return held->contains(folded(policy)) && !std::ranges::includes(*held, wanted);
}

/// Whether the item has fewer policies than `line`, or lacks one that is neither renamed nor
/// misspelt.
async::Task<Result<bool>> withdraws_a_policy(Comparison& run, Item item, Line line) {
  const auto held = co_await policies_held(run, line);
  CO_RETURN_IF_ERROR(held);
  const Words wanted = words_in(object_at(item.written, schema::kDeclaredWrite.data), kPolicyNames);
  const Line* own = line_at(item, run.lines);
  if (wanted.size() < held->size()) {
    co_return true;
  }
  if (own != nullptr && own->outcome.reason == "PolicyMissing") {
    co_return false;
  }
  co_return std::ranges::any_of(*held, [&](const std::string& policy) {
    return !wanted.contains(policy) &&
           line_at({Kind::Policy, line.ns, policy}, run.left) == nullptr;
  });
}

/// The same user or role at another mount of its type, or at a misspelt path.
async::Task<Result<bool>> has_moved(Comparison& run, Item item, Line line) {
  const auto mounts = co_await run.mounts_of(line);
  if (!mounts) {
    co_return mounts.is(ErrorKind::NotFound) ? Result<bool>(false) : mounts.error();
  }
  const Mount* former = (*mounts)->serving(line.name);
  const Mount* next = (*mounts)->serving(item.name);
  if (former == nullptr || item.name.starts_with("auth/") != line.name.starts_with("auth/")) {
    co_return false;
  }
  const bool has_wrong_folder =
      next == former && line.name.starts_with("auth/") && !grants_access(*next, item.name);
  const std::string end =
      line.name.substr(has_wrong_folder ? line.name.rfind('/') : former->path.size());
  const bool fits = next == nullptr || next->type() == former->type();
  co_return (fits && folded(item.name).ends_with(folded(end)));
}

/// A group or an entity that keeps an alias, or just its members, has only got another name.
async::Task<Result<bool>> is_renamed(Comparison& run, Item item, Line line) {
  const auto shown = co_await read_once(run, line, read_identity(run, line));
  CO_RETURN_IF_ERROR(shown);
  for (const kube::Object& own : shown_aliases(*shown)) {
    for (const Alias& alias : declared_aliases(item).value_or(std::vector<Alias>())) {
      // Not by its mount, whose path may be the very mistake.
      if (folded(alias.name) == folded(kube::text_at(own, {"name"})) || alias.name.contains("${")) {
        co_return true;
      }
    }
  }
  constexpr std::string_view kFields = "member_entity_ids member_group_ids";
  kube::json::value data = object_at(item.written, schema::kDeclaredWrite.data);
  if (words_in(*shown, kFields).empty()) {
    co_return false;
  }
  if (const auto problem = co_await resolve_references(run, item, data)) {
    co_return problem->reason == "RefusedByOpenBao";  // a read has failed, so it may be
  }
  co_return words_in(data.get_object(), kFields) == words_in(*shown, kFields);
}

}  // namespace

Problem why_policy_waits(Comparison& run, Line policy, std::size_t declared) {
  for (const Line& other : std::span(run.lines).subspan(declared)) {
    if (other.kind != Kind::Write || !other.grants || other.ns != policy.ns ||
        other.outcome.reason != "DeletionWaits") {
      continue;
    }
    const auto held = co_await policies_held(run, other);
    CO_REFUSE_IF_ERROR(held, "find out who still has it");
    if (held->contains(folded(policy.name))) {
      co_return told(
          "DeletionWaits", "It has left the manifest, and is deleted with {}.", other.text());
    }
  }
  co_return std::nullopt;
}

async::Task<Result<bool>> may_replace(Comparison& run, Item item, bool is_new, Line line) {
  if (!line.grants || item.kind != Kind::Write) {
    co_return !line.grants;
  }
  if (line.kind == Kind::Policy) {
    co_return co_await still_needs_policy(run, std::move(item), line.name);
  }
  if (!is_new) {
    co_return false;
  }
  const std::size_t name = line.name.find("/name/");
  const bool is_of_its_kind = line.name.starts_with("identity/") && name != std::string::npos &&
                              item.name.starts_with(line.name.substr(0, name + 1));
  auto judging = is_of_its_kind ? is_renamed(run, item, line) : has_moved(run, item, line);
  const auto is_meant = co_await std::move(judging);
  // An entity is kept for its ID and its MFA keys, whatever its policies.
  if (!is_meant || !*is_meant || line.name.starts_with("identity/entity/")) {
    co_return is_meant;
  }
  const auto withdraws = co_await withdraws_a_policy(run, std::move(item), std::move(line));
  CO_RETURN_IF_ERROR(withdraws);
  co_return !*withdraws;
}

}  // namespace baokeeper::management
