// Secret IDs, tokens and leases. The record has the accessor of each that a manifest has made. All
// keep the rights with which they were issued, so the operator looks for those that are still out.
#include "../../decide_values.hpp"
#include "../writes.hpp"

#include "baokeeper/base/duration.hpp"

namespace baokeeper::management {
namespace {

/// Each auth method has its own key for the role or user in a token's metadata.
bool is_token_of(const kube::Object& token, std::string_view mount, std::string_view name) {
  const auto is_name = [name](const auto& one) {
    return folded(meaning_of(one.value())) == folded(meaning_of(kube::json::string(name)));
  };
  return kube::text_at(token, {"path"}).starts_with(fmt::format("{}/", mount)) &&
         (name.empty() || kube::text_at(token, {"role"}) == name ||
          std::ranges::any_of(kube::object_at(token, {"meta"}), is_name));
}

/// The role's path, with its namespace.
std::string role_of(const Place& item) {
  const std::string endpoint = item.endpoint();
  return endpoint.substr(0, endpoint.rfind('/'));
}

/// Of a secret ID, an empty `accessor` stands for any.
async::Task<Result<bool>> has_credential(Pass& pass, Place item, Makes kind, std::string accessor) {
  if (kind == Makes::Token) {
    const auto token = co_await look_up_issued(pass, item.root(), std::move(accessor));
    CO_RETURN_IF_ERROR(token);
    co_return !token->empty();
  }
  const auto accessors = co_await pass.list(role_of(item) + "/secret-id");
  if (accessors.is(ErrorKind::Invalid)) {
    co_return false;  // there is no such role
  }
  CO_RETURN_IF_ERROR(accessors);
  co_return accessor.empty() ? !accessors->empty() : std::ranges::count(*accessors, accessor) > 0;
}

}  // namespace

Answer look_up_issued(Pass& pass, std::string root, std::string id, bool is_token) {
  kube::Object body{{is_token ? "accessor" : "lease_id", id}};
  const auto answer = co_await pass.look_up(
      root + (is_token ? "auth/token/lookup-accessor" : "sys/leases/lookup"), std::move(body));
  if (!answer &&
      (pass.stopped || (!answer.is(ErrorKind::Forbidden) && !answer.is(ErrorKind::Invalid)))) {
    co_return answer.error();
  }
  co_return answer ? kube::object_at(*answer, {"data"}) : kube::Object();
}

Problem find_issued(Pass& pass, Line item, Mount mount, api::WallTime time) {
  const bool is_entity = item.name.starts_with("identity/entity/");
  const bool is_token = is_entity || mount.path.starts_with("auth/");
  const std::string whole = item.kind == Kind::Write ? whole_of(mount, item.name) : "";
  const std::string path = whole.empty() ? item.name : whole;
  if (item.kind != Kind::Write ||
      !is_at(
          mount, path, "*", "role/+ roles/+ cel/role/+ users/+ groups/+ certs/+ entity/name/*")) {
    co_return std::nullopt;
  }
  // No token says which groups of a directory gave it its policies.
  const std::string name =
      is_at(mount, path, "*", "groups/+") ? "" : path.substr(path.rfind('/') + 1);
  const std::string folder = is_token ? "" : fmt::format("{}/creds/{}/", mount.path, name);
  auto& [listed_for, open] = pass.memory.issued[item.key()];
  time = std::chrono::floor<std::chrono::seconds>(time);
  if (listed_for != time) {
    auto all = co_await pass.list(
        item.root() + (is_token ? "auth/token/accessors" : "sys/leases/lookup/" + folder));
    CO_REFUSE_IF_ERROR(all, "list what it has issued");
    open = std::move(all).value();
    listed_for = time;
  }
  for (int count = 0; !open.empty(); open.pop_back()) {
    if (++count > kMostLookups) {
      co_return told("LeftBehind",
                     "The operator still looks for tokens or leases with its former rights.");
    }
    const auto one = co_await look_up_issued(pass, item.root(), folder + open.back(), is_token);
    CO_REFUSE_IF_ERROR(one, "look up what it has issued");
    const auto issued = parse_rfc3339(kube::text_at(*one, {"issue_time"}));
    const bool is_own = is_entity ? kube::at(*one, {"entity_id"}) == kube::json::value(item.uuid)
                                  : !is_token || is_token_of(*one, mount.path, name);
    if (issued && *issued < time + std::chrono::seconds{1} && is_own) {
      co_return told("LeftBehind",
                     "{} from before {} still have its former rights. Let them expire, or run bao "
                     "lease revoke{} -prefix {}, which also ends all others from that path.",
                     is_token ? "Tokens" : "Leases",
                     format_rfc3339(time),
                     item.ns.empty() ? "" : " -namespace=" + item.ns,
                     is_token ? kube::text_at(*one, {"path"}) : folder);
    }
  }
  pass.memory.issued.erase(item.key());
  co_return std::nullopt;
}

Effect read_credential(Pass& pass, WriteView& view) {
  // A batch token has no accessor.
  view.endpoint.readable = view.traits.makes != Makes::Token || !view.record.exists ||
                           view.record.pending || !view.record.made.empty();
  if (!view.record.exists || view.record.pending || !view.endpoint.readable) {
    co_return Done{};  // the role's other secret IDs are somebody else's
  }
  const auto found = co_await has_credential(pass, view.item, view.traits.makes, view.record.made);
  CO_RETURN_IF_ERROR(found);
  if (*found) {
    view.live = kube::Object{
        {view.traits.makes == Makes::Token ? "accessor" : "secret_id_accessor", view.record.made}};
  }
  co_return Done{};
}

Answer register_secret_id(Pass& pass, const WriteView& view, kube::Object body) {
  kube::Object question{{"secret_id", kube::at(body, {"secret_id"})}};
  auto known = co_await pass.look_up(role_of(view.item) + "/secret-id/lookup", std::move(question));
  if (!known && !known.is(ErrorKind::NotFound)) {
    co_return known.error();
  }
  const std::string accessor(known ? kube::text_at(*known, {"data", "secret_id_accessor"}) : "");
  if (!accessor.empty() && accessor != view.record.replaced) {
    co_return known;
  }
  // A new revision with the same value: OpenBao registers none twice.
  if (!accessor.empty()) {
    const auto destroyed = co_await end_credential(pass, view.item, view.traits.makes, accessor);
    CO_RETURN_IF_ERROR(destroyed);
  }
  co_return co_await pass.ask(view.item.endpoint(), std::move(body));
}

Effect end_credential(Pass& pass, Place item, Makes kind, std::string accessor) {
  auto found = co_await has_credential(pass, item, kind, accessor);
  if (found && *found) {
    kube::Object body{{kind == Makes::Token ? "accessor" : "secret_id_accessor", accessor}};
    const std::string path = kind == Makes::Token ? item.root() + "auth/token/revoke-accessor"
                                                  : role_of(item) + "/secret-id-accessor/destroy";
    const auto destroyed = co_await pass.write(path, std::move(body));
    CO_RETURN_IF_ERROR(destroyed);
    found = co_await has_credential(pass, item, kind, accessor);
  }
  CO_RETURN_IF_ERROR(found);
  if (*found) {
    co_return make_error(ErrorKind::Invalid, "OpenBao accepted the request, and still has it");
  }
  co_return Done{};
}

Problem end_former_credential(Pass& pass, WriteView& view) {
  Record record = view.record;
  const std::string former = std::exchange(record.replaced, {});
  if (former.empty() || record.pending) {
    co_return std::nullopt;
  }
  if (former != record.made) {
    const auto ended = co_await end_credential(pass, view.item, view.traits.makes, former);
    CO_REFUSE_IF_ERROR(ended, "end the one that this replaces");
  }
  const auto stored = co_await store_record(pass, view, std::move(record));
  CO_REFUSE_IF_ERROR(stored, "write its record");
  co_return std::nullopt;
}

}  // namespace baokeeper::management
